"""A language server process, and the few messages that the benchmark needs."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from time import perf_counter
from typing import Any

from benchmarks.process import SPLAT_LS


class Client:
    """An editor with one file."""

    def __init__(self, path: Path) -> None:
        command = [*SPLAT_LS, "serve"]
        self._process = subprocess.Popen(command, cwd=path.parent, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self._path = path
        self._version = 0

    def __enter__(self) -> Client:  # noqa: PYI034  (It isn't for subclasses.)
        return self

    def __exit__(self, *_: object) -> None:
        self._process.kill()
        self._process.communicate()

    def open(self) -> None:
        """Initializes the server, opens the file and waits for its findings."""
        params = {
            "rootUri": self._path.parent.as_uri(),
            "capabilities": {"textDocument": {"publishDiagnostics": {"versionSupport": True}}},
            "initializationOptions": {"diagnostics": {"delay": 0}},
        }
        self._send({"id": 1, "method": "initialize", "params": params})
        while self._read().get("id") != 1:
            pass
        self._send({"method": "initialized", "params": {}})
        document = {**self._document, "languageId": "terraform", "text": self._path.read_text("utf-8")}
        self._send({"method": "textDocument/didOpen", "params": {"textDocument": document}})
        self._wait_for_findings()

    def edit(self, line: int, start: int, end: int, text: str) -> float:
        """Replaces a part of a line, and returns the seconds until the file's findings arrive."""
        self._version += 1
        range_ = {"start": {"line": line, "character": start}, "end": {"line": line, "character": end}}
        params = {"textDocument": self._document, "contentChanges": [{"range": range_, "text": text}]}
        begun = perf_counter()
        self._send({"method": "textDocument/didChange", "params": params})
        self._wait_for_findings()
        return perf_counter() - begun

    @property
    def peak_megabytes(self) -> float:
        status = Path(f"/proc/{self._process.pid}/status").read_text("utf-8")
        return int(status.split("VmHWM:")[1].split()[0]) / 1024

    @property
    def _document(self) -> dict[str, object]:
        return {"uri": self._path.as_uri(), "version": self._version}

    def _wait_for_findings(self) -> None:
        while not self._document.items() <= self._read().get("params", {}).items():
            pass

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
