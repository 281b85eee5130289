"""Frees the modules that a run has finished with, so that memory doesn't grow with the size of the repository."""

from __future__ import annotations

import gc
import sys
from typing import Final

from splat_ls.workspace.workspace import Workspace

_CACHE_BUDGET: Final = 1_500_000
"""The memory that cached modules may use, as counted by `sys.getallocatedblocks`. That's about 130 MB.

Called modules stay cached up to this limit, because later modules often call them again.
"""


class Memory:
    def __init__(self) -> None:
        self._current_module = ""
        self._blocks_without_cache = sys.getallocatedblocks()

    def make_room(self, workspace: Workspace, folder: str) -> Workspace:
        """Frees the previous module if `folder` is another one, and returns the workspace to go on with.

        Called modules stay cached. Once they exceed `_CACHE_BUDGET`, the result is a new workspace without caches.
        """
        finished = self._current_module
        self._current_module = folder
        # Only free memory if there was a previous module, because garbage collection is slow.
        if finished in ("", folder):
            return workspace
        workspace.free_unless_called(finished)
        # Collect explicitly: modules have reference cycles, and `__main__.py` disables automatic collection.
        # Generation 0 is quick to collect, since it only has the objects created since the last collection.
        gc.collect(0)
        if sys.getallocatedblocks() - self._blocks_without_cache < _CACHE_BUDGET:
            return workspace
        workspace = workspace.snapshot()
        for path, text in workspace.open_texts().items():
            # Reopen each open file to free its parsed expressions, because `snapshot` keeps the trees of open files.
            # These add up, since `fix` leaves every changed file open. A new tree only parses expressions on demand.
            workspace.open(path, text)
        gc.collect()
        self._blocks_without_cache = sys.getallocatedblocks()
        return workspace
