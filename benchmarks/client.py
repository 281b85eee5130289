"""A language server process, and the few messages that the benchmark needs."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from queue import Queue
from threading import Thread
from time import perf_counter, sleep
from typing import Any

from benchmarks.versions import Version


class Client:
    """An editor with one file."""

    def __init__(self, path: Path, root: Path, version: Version) -> None:
        command = [*version.command, "serve"]
        self._process = subprocess.Popen(command, cwd=root, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self._path = path
        self._root = root
        self._version = 0
        self._requests = 0
        self._received: Queue[bytes] = Queue()
        self._reader = Thread(target=self._read)
        self._reader.start()

    def __enter__(self) -> Client:  # noqa: PYI034  (It isn't for subclasses.)
        return self

    def __exit__(self, *_: object) -> None:
        self._process.kill()
        self._reader.join()
        self._process.communicate()

    def open(self) -> None:
        """Initializes the server, opens the file and waits for its findings."""
        capabilities = {
            "publishDiagnostics": {"relatedInformation": True},
            "codeAction": {
                "codeActionLiteralSupport": {"codeActionKind": {"valueSet": ["quickfix"]}},
                "dataSupport": True,
                "resolveSupport": {"properties": ["edit"]},
            },
        }
        params = {
            "rootUri": self._root.as_uri(),
            "capabilities": {"textDocument": capabilities},
            "initializationOptions": {"diagnostics": {"delay": 0}},
        }
        self._request("initialize", params)
        self._send({"method": "initialized", "params": {}})
        document = {**self._document, "languageId": "terraform", "text": self._path.read_text("utf-8")}
        self._send({"method": "textDocument/didOpen", "params": {"textDocument": document}})
        self._wait_for_findings()

    def edit(self, line: int, start: int, end: int, text: str) -> float:
        """Replaces a part of a line, and returns the seconds until the file's findings arrive."""
        begun = perf_counter()
        self.change(line, start, end, text)
        self._wait_for_findings()
        return perf_counter() - begun

    def change(self, line: int, start: int, end: int, text: str) -> None:
        """Replaces a part of a line, without waiting."""
        self._version += 1
        range_ = {"start": {"line": line, "character": start}, "end": {"line": line, "character": end}}
        params = {"textDocument": self._document, "contentChanges": [{"range": range_, "text": text}]}
        self._send({"method": "textDocument/didChange", "params": params})

    def hover(self, line: int, column: int) -> float:
        """Returns the seconds until a hover is answered."""
        params = {"textDocument": self._document, "position": {"line": line, "character": column}}
        begun = perf_counter()
        self._request("textDocument/hover", params)
        return perf_counter() - begun

    def move_cursor(self, line: int, column: int) -> None:
        """Asks for code actions, as VS Code does for its light bulb."""
        self.code_actions(line, column, {"triggerKind": 2})

    def code_actions(self, line: int, column: int, context: dict[str, object]) -> float:
        """Returns the seconds until a request for code actions is answered."""
        position = {"line": line, "character": column}
        context = {"diagnostics": [], **context}
        params = {"textDocument": self._document, "range": {"start": position, "end": position}, "context": context}
        begun = perf_counter()
        self._request("textDocument/codeAction", params)
        return perf_counter() - begun

    def wait_until_idle(self) -> None:
        before = None
        while (now := self.cpu_seconds) != before:
            before = now
            sleep(0.5)  # The server itself pauses after a long step.

    @property
    def cpu_seconds(self) -> float:
        threads = Path(f"/proc/{self._process.pid}/task").glob("*/schedstat")
        return sum(int(path.read_text("utf-8").split()[0]) for path in threads) / 1e9

    @property
    def peak_megabytes(self) -> float:
        status = Path(f"/proc/{self._process.pid}/status").read_text("utf-8")
        return int(status.split("VmHWM:")[1].split()[0]) / 1024

    @property
    def _document(self) -> dict[str, object]:
        return {"uri": self._path.as_uri(), "version": self._version}

    def _wait_for_findings(self) -> None:
        while not self._document.items() <= self._receive().get("params", {}).items():
            pass

    def _request(self, method: str, params: object) -> None:
        self._requests += 1
        self._send({"id": self._requests, "method": method, "params": params})
        while self._receive().get("id") != self._requests:
            pass

    def _send(self, message: dict[str, object]) -> None:
        assert self._process.stdin
        body = json.dumps({"jsonrpc": "2.0", **message}).encode()
        self._process.stdin.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
        self._process.stdin.flush()

    def _receive(self) -> Any:
        message = json.loads(self._received.get(timeout=120))
        if "error" in message:
            raise SystemExit(f"A request failed: {message['error']}")
        return message

    def _read(self) -> None:
        """Reads all the time, because a server that waits on a full pipe would seem idle."""
        assert self._process.stdout
        length = 0
        for line in self._process.stdout:
            if line.lower().startswith(b"content-length:"):
                length = int(line.split(b":")[1])
            elif not line.strip():
                self._received.put(self._process.stdout.read(length))
