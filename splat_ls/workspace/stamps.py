"""Tells whether files and folders have changed, without reading them."""

from __future__ import annotations

import os
import time
from typing import Final

_TICK_SECONDS: Final = 2
"""The resolution of the coarsest modification times, which are those of FAT."""


class Stamps:
    """The paths that a cache depends on, each with its `stamp`."""

    def __init__(self) -> None:
        self._stamps: dict[str, object] = {}

    def watch(self, path: str) -> None:
        """Adds a path, which needn't exist. Call this before reading the path, so that no change is missed."""
        if path not in self._stamps:
            self._stamps[path] = stamp(path)

    def have_changed(self) -> bool:
        return any(stamp(path) != old for path, old in self._stamps.items())

    def clear(self) -> None:
        self._stamps.clear()


def stamp(path: str) -> object:
    """Returns a value that changes with a file's text or a folder's entries. None if the path doesn't exist."""
    try:
        status = os.stat(path)
    except (OSError, ValueError):
        return None
    # A recent stamp differs from later ones, because a second change in the same tick wouldn't change the times.
    is_recent = abs(time.time() - status.st_mtime) < _TICK_SECONDS
    return object() if is_recent else (status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns)
