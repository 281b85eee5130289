"""Runs background work on the event loop, without keeping requests waiting."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Iterator
from typing import Final

BATCH_SECONDS: Final = 0.01
"""How long a job runs before it pauses at its next `yield`."""

_PAUSE_RATIO: Final = 0.1
"""The length of a pause, relative to the batch before it.

pygls reads each line of a message in a thread, so a request needs several turns of the loop. With a short, fixed pause,
it could wait for one slow step after another.
"""


class Scheduler:
    """Runs one job at a time. A job is a generator that yields wherever it can be paused or abandoned."""

    def __init__(self) -> None:
        self._timer: asyncio.TimerHandle | None = None

    @property
    def is_idle(self) -> bool:
        return self._timer is None

    def start(self, job: Iterator[None], delay_seconds: float | None = None) -> None:
        """Abandons the current job for another. Without an event loop, nothing can wait, so it's completed at once."""
        if self._timer:
            self._timer.cancel()
        try:
            loop = asyncio.get_running_loop()
        except RuntimeError:
            for _ in job:
                pass
            return
        if delay_seconds is None:
            self._run_batch(job)
        else:
            self._timer = loop.call_later(delay_seconds, self._run_batch, job)

    def _run_batch(self, job: Iterator[None]) -> None:
        self._timer = None
        started = time.monotonic()
        for _ in job:
            elapsed = time.monotonic() - started
            if elapsed >= BATCH_SECONDS:
                self.start(job, delay_seconds=elapsed * _PAUSE_RATIO)
                return
