"""A language server process, and the few messages that the benchmark needs."""

from __future__ import annotations

import json
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from time import perf_counter
from typing import Any

BARE = """
from lsprotocol.types import PublishDiagnosticsParams
from pygls.lsp.server import LanguageServer

server = LanguageServer("bare", "1")

@server.feature("textDocument/didOpen")
@server.feature("textDocument/didChange")
def publish_nothing(params):
    document = params.text_document
    server.text_document_publish_diagnostics(PublishDiagnosticsParams(document.uri, [], document.version))

server.start_io()
"""
"""Keeps the text of open documents, and finds nothing in them."""


class Client:
    def __init__(self, command: Sequence[str]) -> None:
        self._process = subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
        )
        self._last = 0

    @classmethod
    def ours(cls) -> Client:
        return cls([sys.executable, "-m", "splat_ls", "serve"])

    @classmethod
    def bare_pygls(cls) -> Client:
        return cls([sys.executable, "-c", BARE])

    def __enter__(self) -> Client:  # noqa: PYI034  (It isn't for subclasses.)
        return self

    def __exit__(self, *_: object) -> None:
        self._process.kill()
        self._process.communicate()

    def notify(self, method: str, params: object) -> None:
        self._send({"method": method, "params": params})

    def request(self, method: str, params: object) -> Any:
        self._last += 1
        self._send({"id": self._last, "method": method, "params": params})
        return self.wait(lambda message: message.get("id") == self._last and "method" not in message)

    def initialize(self, root: Path) -> None:
        options = {"diagnostics": {"delay": 0}}
        params = {"processId": None, "rootUri": root.as_uri(), "capabilities": {}, "initializationOptions": options}
        self.request("initialize", params)

    def open(self, path: Path) -> None:
        document = {"uri": path.as_uri(), "languageId": "terraform", "version": 0, "text": path.read_text("utf-8")}
        self.notify("textDocument/didOpen", {"textDocument": document})

    def published(self, path: Path, version: int) -> None:
        """Waits for the findings in a version of a file."""
        wanted = (path.as_uri(), version)
        self.wait(
            lambda message: (
                message.get("method") == "textDocument/publishDiagnostics"
                and (message["params"]["uri"], message["params"].get("version")) == wanted
            )
        )

    def type(self, path: Path, version: int) -> float:
        """Types a character, and returns how many seconds it takes until its findings are there."""
        at = {"line": 15, "character": 14}
        document = {"uri": path.as_uri(), "version": version}
        change = {"range": {"start": at, "end": at}, "text": "x"}
        start = perf_counter()
        self.notify("textDocument/didChange", {"textDocument": document, "contentChanges": [change]})
        self.published(path, version)
        return perf_counter() - start

    def wait(self, wanted: Any) -> Any:
        while not wanted(message := self._read()):
            pass
        return message

    @property
    def megabytes(self) -> float:
        """The memory in use, on Linux."""
        status = Path(f"/proc/{self._process.pid}/status").read_text("utf-8")
        return int(status.split("VmRSS:")[1].split()[0]) / 1024

    def _send(self, message: dict[str, object]) -> None:
        assert self._process.stdin
        body = json.dumps({"jsonrpc": "2.0", **message}).encode()
        self._process.stdin.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
        self._process.stdin.flush()

    def _read(self) -> Any:
        assert self._process.stdout
        length = 0
        while line := self._process.stdout.readline().strip():
            if line.lower().startswith(b"content-length:"):
                length = int(line.split(b":")[1])
        return json.loads(self._process.stdout.read(length))
