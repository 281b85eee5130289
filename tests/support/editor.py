"""An editor without a window. It talks to the server in JSON, and counts places by itself."""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import Callable, Mapping
from itertools import count
from pathlib import Path
from threading import Event
from types import MappingProxyType
from typing import Any, Final, TypeAlias

from splat_ls.server.connection import Connection

Json: TypeAlias = Any

LITERALS: Final = {"codeActionLiteralSupport": {"codeActionKind": {"valueSet": ["quickfix"]}}}
CODECS: Final = {"utf-8": ("utf-8", 1), "utf-16": ("utf-16-le", 2), "utf-32": ("utf-32-le", 4)}
"""How a text is encoded, and how many bytes a code unit has."""


class Editor:
    """`options` are the settings that the server gets with `initialize`, and `settings` those that it can ask for.

    `folders` are the workspace folders with their own settings; without any, it's `root`. `workspace_edit` is what the
    editor can do with edits of several files, and `edits` has those that it was asked to make. `watches`: whether it
    can say which files change on the disk. `text_document` and `workspace` override capabilities.
    `has_root`: whether it has a workspace folder at all.
    With `message_waits`, the server schedules its work as it does over standard input.

    `findings` are the last ones of each file, by URI, and `checked` the version that they're for. `published` has the
    names of files in the order in which their findings came.
    """

    def __init__(
        self,
        root: Path,
        encoding: str = "utf-16",
        options: Json = None,
        settings: Json = None,
        hover_format: str = "markdown",
        folders: Mapping[str, Json] = MappingProxyType({}),
        workspace_edit: Json = None,
        *,
        watches: bool = True,
        poll_seconds: float | None = None,
        message_waits: Event | None = None,
        applies_edits: bool = True,
        refreshes_hints: bool = True,
        has_root: bool = True,
        text_document: Mapping[str, Json] = MappingProxyType({}),
        workspace: Mapping[str, Json] = MappingProxyType({}),
    ) -> None:
        self.root = root
        self.encoding = encoding
        self.settings = settings
        self.findings: dict[str, list[Json]] = {}
        self.checked: dict[str, int | None] = {}
        self.published: list[str] = []
        self.messages: list[str] = []
        self.message_types: list[int] = []
        self.registered: list[str] = []
        self.edits: list[Json] = []
        self.edit_reply: Json = {"result": {"applied": True}}
        self.hint_refreshes = 0
        self.on_answer: Callable[[], None] = lambda: None
        self.held_answers: list[Json] | None = None
        """If this is a list, the answers to requests for settings are put there instead of being sent."""
        self._request_ids = count()
        self._answers: dict[int, Json] = {}
        self.folders = {(root / name).as_uri(): settings for name, settings in folders.items()}
        self._heard = asyncio.Event()
        self._connection = Connection(self._receive, poll_seconds, message_waits)
        in_workspace = {
            "applyEdit": applies_edits,
            "configuration": True,
            "didChangeWatchedFiles": {"dynamicRegistration": watches},
            "inlayHint": {"refreshSupport": refreshes_hints},
            "workspaceEdit": workspace_edit,
            **workspace,
        }
        capabilities = {
            "general": {"positionEncodings": [encoding]},
            "textDocument": {
                "hover": {"contentFormat": [hover_format]},
                "codeAction": {**LITERALS, "isPreferredSupport": True},
                "publishDiagnostics": {"relatedInformation": True},
                **text_document,
            },
            "workspace": in_workspace,
        }
        opened = [{"uri": (root / name).as_uri(), "name": name} for name in folders] or None
        params = {
            "processId": None,
            "rootUri": root.as_uri() if has_root else None,
            "workspaceFolders": opened,
            "capabilities": capabilities,
        }
        self.can = self.ask("initialize", {**params, "initializationOptions": options})["capabilities"]
        self.tell("initialized", {})

    def open(self, name: str, text: str, language: str = "terraform") -> File:
        """Opens a file, or a new document if `name` is the URI of one."""
        file = File(self, name if ":" in name else (self.root / name).as_uri(), text)
        document = {"uri": file.uri, "languageId": language, "version": file.version, "text": text}
        self.tell("textDocument/didOpen", {"textDocument": document})
        return file

    def codes(self, name: str) -> list[str]:
        """Returns the codes of what's found in a file, open or not."""
        return [finding["code"] for finding in self.findings.get((self.root / name).as_uri(), [])]

    def file_changed(self, *names: str) -> None:
        """Says that files or folders have changed on the disk."""
        changes = [{"uri": (self.root / name).as_uri(), "type": 2} for name in names]
        self.tell("workspace/didChangeWatchedFiles", {"changes": changes})

    def tell(self, method: str, params: Json) -> None:
        self._send({"method": method, "params": params})

    def ask(self, method: str, params: Json) -> Json:
        return self._answers[self.request(method, params)]["result"]

    def request(self, method: str, params: Json) -> int:
        """Sends a request, and returns its ID."""
        number = next(self._request_ids)
        self._send({"id": number, "method": method, "params": params})
        return number

    async def run(self, command: str, *arguments: str) -> None:
        """Runs a command, and waits until it's done."""
        assert "error" not in await self.answer(self.start(command, *arguments))

    def start(self, command: str, *arguments: str) -> int:
        """Starts a command, and returns the request's ID."""
        return self.request("workspace/executeCommand", {"command": command, "arguments": arguments})

    async def answer(self, number: int) -> Json:
        await self.until(lambda: number in self._answers)
        return self._answers[number]

    async def until(self, condition: Callable[[], bool]) -> None:
        """Waits for messages that the server sends by itself."""
        while not condition():
            self._heard.clear()
            await asyncio.wait_for(self._heard.wait(), 60)

    def send_text(self, text: str) -> None:
        """Sends a message as it is, even if it isn't JSON."""
        self._connection.receive(text)

    def _send(self, message: Mapping[str, Json]) -> None:
        self.send_text(json.dumps({"jsonrpc": "2.0", **message}))

    def _receive(self, text: str) -> None:
        self._heard.set()
        message = json.loads(text)
        params = message.get("params")
        match message.get("method"):
            case None:
                self._answers[message["id"]] = message
                self.on_answer()
            case "textDocument/publishDiagnostics":
                self.findings[params["uri"]] = params["diagnostics"]
                self.checked[params["uri"]] = params.get("version")
                self.published.append(params["uri"].removeprefix(f"{self.root.as_uri()}/"))
            case "window/showMessage":
                self.messages.append(params["message"])
                self.message_types.append(params["type"])
            case "workspace/configuration":
                answers = [self.folders.get(item.get("scopeUri"), self.settings) for item in params["items"]]
                send = self._send if self.held_answers is None else self.held_answers.append
                send({"id": message["id"], "result": answers})
            case "client/registerCapability":
                self.registered += [each["method"] for each in params["registrations"]]
                self._send({"id": message["id"], "result": None})
            case "workspace/applyEdit":
                self.edits.append(params["edit"])
                self._send({"id": message["id"], **self.edit_reply})
            case "workspace/inlayHint/refresh":
                self.hint_refreshes += 1
                self._send({"id": message["id"], "result": None})
            case other:
                raise AssertionError(other)


class File:
    """An open file."""

    def __init__(self, editor: Editor, uri: str, text: str) -> None:
        self.uri = uri
        self.text = text
        self.version = 1
        self._editor = editor
        self._codec, self._unit = CODECS[editor.encoding]

    @property
    def findings(self) -> list[Json]:
        return self._editor.findings.get(self.uri, [])

    @property
    def checked(self) -> int | None:
        return self._editor.checked.get(self.uri)

    @property
    def codes(self) -> list[str]:
        return [finding["code"] for finding in self.findings]

    # ------------------------------------------------------------------------------------ changes

    def edit(self, *edits: tuple[int, int, str]) -> None:
        """Replaces what's between two offsets. Each edit is made in the text that the one before has left."""
        changes = []
        for start, end, new in edits:
            changes.append({"range": self.range(start, end), "text": new})
            self.text = self.text[:start] + new + self.text[end:]
        self.change(changes)

    def replace(self, old: str, new: str) -> None:
        start = self.text.index(old)
        self.edit((start, start + len(old), new))

    def change(self, changes: list[Json]) -> None:
        self.version += 1
        document = {"uri": self.uri, "version": self.version}
        self._editor.tell("textDocument/didChange", {"textDocument": document, "contentChanges": changes})

    def save(self) -> None:
        text = {"text": self.text} if self._editor.can["textDocumentSync"]["save"] == {"includeText": True} else {}
        self._editor.tell("textDocument/didSave", {"textDocument": {"uri": self.uri}, **text})

    def close(self) -> None:
        self._editor.tell("textDocument/didClose", {"textDocument": {"uri": self.uri}})

    # ---------------------------------------------------------------------------------- questions

    def ask(self, question: str, offset: int) -> Json:
        params = {"textDocument": {"uri": self.uri}, "position": self.position(offset)}
        return self._editor.ask(f"textDocument/{question}", params)

    def actions(self, offset: int, **context: Json) -> list[Json]:
        params = {"textDocument": {"uri": self.uri}, "range": self.range(offset, offset)}
        return self._editor.ask("textDocument/codeAction", {**params, "context": {"diagnostics": [], **context}}) or []

    def after(self, action: Json) -> str:
        """Returns the text with the edits of an action made."""
        text = self.text
        edits = [(self.span(edit["range"]), edit["newText"]) for edit in action["edit"]["changes"][self.uri]]
        for span, new in sorted(edits, key=lambda edit: edit[0].start, reverse=True):
            text = text[: span.start] + new + text[span.stop :]
        return text

    # ------------------------------------------------------------------------------------- places

    def position(self, offset: int) -> Json:
        lines = re.split(r"\r\n|\n|\r", self.text[:offset])
        return {"line": len(lines) - 1, "character": len(lines[-1].encode(self._codec, "replace")) // self._unit}

    def range(self, start: int, end: int) -> Json:
        return {"start": self.position(start), "end": self.position(end)}

    def span(self, range_: Json) -> slice:
        """Returns the offsets of a range."""
        places = [self.position(offset) for offset in range(len(self.text) + 1)]
        start, end = (max(at for at, each in enumerate(places) if each == range_[end]) for end in ("start", "end"))
        return slice(start, end)  # Between `\r` and `\n`, the next line seems to start, too.


async def checked(editor, file):
    """Returns the codes of the first findings that are published for the file's text."""
    await editor.until(lambda: file.checked == file.version)
    return file.codes


async def opened(editor, text, name="main.tf"):
    file = editor.open(name, text)
    await checked(editor, file)
    return file
