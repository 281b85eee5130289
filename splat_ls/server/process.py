"""Runs the language server as a process: sets up its log and its transport, and ends it when the editor ends.

The transport is standard input and output, or TCP.
"""

from __future__ import annotations

import logging
import os
import sys
import threading
import time
from collections.abc import Callable
from functools import partial
from typing import BinaryIO, Final, cast

from splat_ls.server.server import SplatServer

POLL_SECONDS: Final = 1.5
"""How often the server looks for changed files, and checks that the editor is still running."""


def serve(address: tuple[str, int] | None = None) -> None:
    """Serves an editor until it sends `exit`, disconnects or terminates.

    With `address`, a `(host, port)`, the server listens on TCP instead of using standard input and output.
    """
    # Hide pygls's warnings, because it logs one for every request that an editor cancels.
    logging.getLogger("pygls").setLevel(logging.ERROR)
    # Hide pygls's traceback for a message with invalid UTF-8, because `SplatServer` reads that message anyway.
    logging.getLogger("pygls.server").addFilter(lambda _: not isinstance(sys.exc_info()[1], UnicodeDecodeError))
    if address:
        server = SplatServer(on_editor=_watch, poll_seconds=POLL_SECONDS)
        # Let pygls log the port that it listens on.
        logging.getLogger("pygls.server").setLevel(logging.INFO)
        server.start_tcp(*address)
    else:
        message_waits = threading.Event()
        server = SplatServer(on_editor=_watch, poll_seconds=POLL_SECONDS, message_waits=message_waits)
        server.start_io(cast("BinaryIO", _Input(message_waits)))
    if server.protocol.exit_status:
        sys.exit(server.protocol.exit_status)


def log_to(file: str | None, level: str) -> None:
    """Writes the log to a file or, by default, to standard error."""
    logging.basicConfig(filename=file, level=level.upper(), format="%(asctime)s %(levelname)s %(name)s: %(message)s")


class _Input:
    """Wraps standard input, and sets `message_waits` whenever a part of a message has been read.

    pygls reads in a separate thread, so the event can be set during a check.
    The next read clears the event, because pygls only reads again once it has handled the previous part.
    """

    def __init__(self, message_waits: threading.Event) -> None:
        self._message_waits = message_waits
        self.read = partial(self._receive, sys.stdin.buffer.read)
        self.readline = partial(self._receive, sys.stdin.buffer.readline)

    def _receive(self, read: Callable[[int], bytes], size: int = -1) -> bytes:
        self._message_waits.clear()
        data = read(size)
        self._message_waits.set()
        return data


def _watch(editor: int) -> None:
    """Starts a thread that ends the server when the process with the ID `editor` ends.

    Waiting for standard input to close isn't enough, because other programs can keep it open.

    Nothing is watched if the editor's process isn't visible, as from inside a container.
    Windows is skipped too, because the probe `os.kill(pid, 0)` would end the editor.
    """
    if os.name == "posix" and _is_running(editor):
        threading.Thread(target=_end_after, args=(editor,), daemon=True).start()


def _end_after(process_id: int) -> None:
    while _is_running(process_id):
        time.sleep(POLL_SECONDS)
    os._exit(1)


def _is_running(process_id: int) -> bool:
    try:
        os.kill(process_id, 0)
    except ProcessLookupError:
        return False
    except PermissionError:
        pass  # The process exists, but belongs to another user.
    return True
