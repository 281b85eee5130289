"""A server without a transport, for web workers and tests."""

from __future__ import annotations

from collections.abc import Callable
from threading import Event

from splat_ls.server.server import SplatServer


class Connection:
    """Handles the messages that are passed to `receive`, and calls `send` with each outgoing one. Messages are JSON.

    If an event loop is running, as in Pyodide, the server sends findings after a pause in typing.
    Without an event loop, the server doesn't wait for that pause.
    """

    def __init__(
        self, send: Callable[[str], object], poll_seconds: float | None = None, message_waits: Event | None = None
    ) -> None:
        self._protocol = SplatServer(poll_seconds=poll_seconds, message_waits=message_waits).protocol
        self._protocol.set_writer(_Writer(send), include_headers=False)

    def receive(self, message: str) -> None:
        self._protocol.receive(message)


class _Writer:
    """Adapts a callback to pygls's writer interface."""

    def __init__(self, send: Callable[[str], object]) -> None:
        self._send = send

    def write(self, data: bytes) -> None:
        self._send(data.decode())

    def close(self) -> None:
        pass
