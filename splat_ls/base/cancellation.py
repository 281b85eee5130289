"""Lets the server interrupt a check, to answer a request.

An interruption is an exception that unwinds the check. The results that were finished stay in their caches, so the
server simply calls the check again later. For that to be safe, a cache must only store a result once it's complete.
"""

from __future__ import annotations

from collections.abc import Callable
from contextvars import ContextVar
from typing import Final, TypeVar

T = TypeVar("T")

_SHOULD_STOP: Final[ContextVar[Callable[[], bool] | None]] = ContextVar("should_stop", default=None)


class CheckInterrupted(BaseException):
    """Unwinds a check. It's a `BaseException`, so that `except Exception` doesn't report it as an internal error."""


def run_interruptibly(function: Callable[[], T], should_stop: Callable[[], bool]) -> T:
    """Returns the result of `function`, or raises `CheckInterrupted` if `should_stop` is true at a checkpoint."""
    token = _SHOULD_STOP.set(should_stop)
    try:
        return function()
    finally:
        _SHOULD_STOP.reset(token)


def checkpoint() -> None:
    """Marks a place where a check can be interrupted. Outside of `run_interruptibly`, nothing happens."""
    should_stop = _SHOULD_STOP.get()
    if should_stop and should_stop():
        raise CheckInterrupted
