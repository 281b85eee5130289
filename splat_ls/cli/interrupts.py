"""Ends a command on Ctrl-C or SIGTERM, without leaving workers or temporary files behind."""

from __future__ import annotations

import os
import signal
from threading import Thread
from typing import NoReturn


class Interrupted(BaseException):
    """Raised on Ctrl-C or SIGTERM.

    It replaces KeyboardInterrupt, which click would turn into exit status 1, the status for findings.
    """

    def __init__(self, signal_number: int) -> None:
        self.signal_number = signal_number

    def end_process(self) -> NoReturn:
        """Ends the process with the signal it received, so that a shell also stops the loop or script around it."""
        if os.name == "posix":
            signal.signal(self.signal_number, signal.SIG_DFL)
            signal.raise_signal(self.signal_number)
        # This is only reached on Windows, or if splat-ls is process 1 of a container.
        # Process 1 survives `raise_signal`, because Linux only delivers the signal to it if it has a handler.
        os._exit(128 + self.signal_number)


def raise_on_signals() -> None:
    """Makes Ctrl-C and SIGTERM raise Interrupted."""

    def interrupt(number: int, _frame: object) -> NoReturn:
        raise Interrupted(number)

    for number in (signal.SIGINT, signal.SIGTERM):
        # Leave an ignored signal ignored. That's how a shell protects background jobs from Ctrl-C.
        if signal.getsignal(number) is not signal.SIG_IGN:
            signal.signal(number, interrupt)


def end_with_parent() -> None:
    """Makes a worker process end when its parent does, even if the parent is killed."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    Thread(target=_wait_for_parent, daemon=True).start()


def _wait_for_parent() -> NoReturn:
    from multiprocessing import parent_process  # noqa: PLC0415 (Only workers need it.)

    parent = parent_process()
    assert parent is not None
    parent.join()
    os._exit(2)
