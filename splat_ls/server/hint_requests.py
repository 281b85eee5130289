"""Answers requests for inlay hints, and tells the editor when its hints are out of date."""

from __future__ import annotations

import asyncio
from collections import deque
from collections.abc import Callable, Iterator
from functools import partial
from typing import TypeAlias

from lsprotocol import types

from splat_ls.base.span import Offset, Span
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.ide.inlay_hints import InlayHint, inlay_hint
from splat_ls.server import to_lsp
from splat_ls.server.file import File
from splat_ls.server.inbox import Inbox
from splat_ls.server.notices import Notices
from splat_ls.server.scheduler import Scheduler
from splat_ls.workspace.workspace import Workspace

_Answer: TypeAlias = asyncio.Future[list[InlayHint]]


class InlayHints:
    """Computes hints in the background, because Neovim requests all of a file's hints after each keystroke."""

    def __init__(self, workspace: Workspace, notices: Notices, inbox: Inbox, refresh: Callable[[], None]) -> None:
        self._workspace = workspace
        self._notices = notices
        self._inbox = inbox
        self._scheduler = Scheduler(inbox)
        self._refresh = refresh
        self._jobs: deque[tuple[Iterator[None], _Answer]] = deque()  # One for each unanswered request.
        self._is_paused = False
        self._fingerprints: dict[File, object] = {}
        """The last `_fingerprint` of each file for which the editor has requested hints."""

    async def find(self, file: File, range_: types.Range) -> list[types.InlayHint]:
        """Returns the hints in a range. An edit of the file cancels the request, and the editor then asks again."""
        self._fingerprints.setdefault(file, self._fingerprint(file))
        if not self._workspace.settings(file.path).shows_inlay_hints:
            return []
        tree = file.tree
        mapper = file.mapper
        answer: _Answer = asyncio.get_running_loop().create_future()

        def step(section_start: Offset, placed: PlacedAttribute) -> InlayHint | None:
            if file.tree is not tree:
                answer.cancel()
                return None
            return self._hint(file, section_start, placed)

        def job() -> Iterator[None]:
            hints = []
            for section_start, placed in _attributes_ending_in(tree, mapper.span(range_)):
                hint = yield from self._scheduler.run_step(partial(step, section_start, placed))
                if hint:
                    hints.append(hint)
                yield
                if answer.cancelled():
                    return
            if not answer.cancelled():
                answer.set_result(hints)

        self._jobs.append((job(), answer))
        if not self._is_paused:
            self._scheduler.start(self._run_jobs())
        return [to_lsp.inlay_hint(hint, mapper) for hint in await self._inbox.wait_aside(answer)]

    def pause(self) -> None:
        """Stops computing hints after an edit, so that the findings are ready sooner."""
        self._is_paused = True
        self._scheduler.stop()

    def resume(self) -> None:
        """Continues computing hints. It's called once the findings of the open files are published."""
        self._is_paused = False
        # `_fingerprints` is empty if the editor hasn't requested any hints.
        if self._fingerprints:
            self._scheduler.start(self._run_jobs(), delay_seconds=0)

    def _run_jobs(self) -> Iterator[None]:
        while self._jobs:
            job, answer = self._jobs[0]
            try:
                # Don't use `yield from`: `pause` discards this generator, which would then close `job` too.
                for _ in job:
                    yield
            except Exception as error:  # noqa: BLE001 (The request needs an answer even after an internal error.)
                self._notices.add_crash("Inlay hints are missing", error)
                self._notices.flush()
                if not answer.cancelled():
                    answer.set_result([])
            self._jobs.popleft()
        self._refresh_if_stale()

    def _refresh_if_stale(self) -> None:
        """Asks the editor to request its hints again, if the `_fingerprint` of an open file has changed."""
        old = self._fingerprints
        self._fingerprints = {file: self._fingerprint(file) for file in old if file.is_open}
        if any(fingerprint != old[file] for file, fingerprint in self._fingerprints.items()):
            self._refresh()

    def _hint(self, file: File, section_start: Offset, placed: PlacedAttribute) -> InlayHint | None:
        try:
            return inlay_hint(file.module.for_file(file.tree), section_start, placed)
        except RecursionError:
            # No warning is needed, because the check of the file already reports that the value is too deeply nested.
            return None
        except Exception as error:  # noqa: BLE001 (After an internal error, the other hints are still shown.)
            self._notices.add_crash(f"An inlay hint in {file.path} is missing", error)
            self._notices.flush()
            return None

    def _fingerprint(self, file: File) -> object:
        """Returns a value that changes when a file's hints need a refresh.

        The value covers the setting `inlayHints.enable`, and the other files that the file's module reads.
        The file's own text isn't included, because editors request new hints after each edit anyway.
        """
        if not self._workspace.settings(file.path).shows_inlay_hints:
            return None
        sources = file.module.sources
        other_files = [(path, tree) for path, tree in sources.revision.items() if path != file.path]
        return other_files, sources.environments.candidates


def _attributes_ending_in(tree: Tree, span: Span) -> Iterator[tuple[Offset, PlacedAttribute]]:
    """Yields `(section start, attribute)` for each attribute that ends in `span`."""
    for section in tree.sections[tree.section_at(span.start) : tree.section_at(span.end) + 1]:
        section_start = tree.start_of[section]
        for placed in section.attributes():
            if span.start <= section_start + placed.text_span.end <= span.end:
                yield section_start, placed
