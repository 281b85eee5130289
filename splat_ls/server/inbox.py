"""Tracks what the client is waiting for, so that background work can give way."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from threading import Event
from typing import Any, TypeVar

T = TypeVar("T")


class Inbox:
    """The messages that haven't been handled, and the requests that haven't been answered.

    pygls answers at once if a request's handler is a plain function, as for a hover or a completion.
    It runs a coroutine in a task instead, as for code actions and inlay hints.
    The event loop can then start background work before the task starts, or between the task's end and its answer.
    So such a request stays in the inbox until its answer has been sent.

    `message_waits` is set by the thread that reads standard input.
    TCP and Pyodide have no such thread, and pass None. Their inbox stays empty.
    """

    def __init__(self, message_waits: Event | None = None) -> None:
        self.message_waits = message_waits
        self._requests: list[asyncio.Task[object]] = []  # The oldest comes first.
        self._set_aside: dict[object, asyncio.Future[Any]] = {}  # By task: the result that the request waits for.

    @contextmanager
    def receiving(self) -> Iterator[None]:
        """Adds the task that pygls starts for a request. pygls has no public way to get that task."""
        if self.message_waits is None:
            yield
            return
        earlier = asyncio.all_tasks()
        yield
        for task in asyncio.all_tasks() - earlier:
            self._requests.append(task)
            # Callbacks run in order, so the callback in which pygls sends the answer comes first.
            task.add_done_callback(self._requests.remove)

    async def wait_aside(self, result: asyncio.Future[T]) -> T:
        """Awaits `result`. Until it's done, background work doesn't give way to the current request.

        That's for a request that waits for background work, or for the client.
        For example, inlay hints wait for the check of the open files.
        """
        task = asyncio.current_task()
        self._set_aside[task] = result
        try:
            return await result
        finally:
            del self._set_aside[task]

    @property
    def has_answer(self) -> bool:
        """Whether a request has its result, which only remains to be sent."""
        return any(self._set_aside.get(task, task).done() for task in self._requests)

    @property
    def is_waiting(self) -> bool:
        """Whether the running work should give way to a message, a request or an answer."""
        if self.message_waits and self.message_waits.is_set():
            return True
        for task in reversed(self._requests):
            if task is asyncio.current_task():
                # A request only gives way to newer requests. Otherwise, two light bulbs would interrupt each other.
                break
            if task not in self._set_aside:
                return True
        return self.has_answer
