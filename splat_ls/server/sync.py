"""Applies an editor's changes, and knows whether the server still has the editor's text.

A change only names a range, so after one lost change, every later position may be wrong. An open file is therefore
either *in step* with the editor or not. Anything unexpected puts the file out of step, until its whole text arrives:
in a change without a range, on reopening, or with a save. `edit_guard.py` makes no edits in the meantime.

A text can hold parts of letters, as surrogates. U+DC80 to U+DCFF each stand for a byte that isn't valid UTF-8.
"""

from __future__ import annotations

import re
import time
from collections import defaultdict, deque
from collections.abc import Callable, Sequence
from typing import Final

from lsprotocol import types

from splat_ls.base.document import Document, normalized
from splat_ls.base.span import Offset, Span, TextEdit, difference
from splat_ls.server.file import File
from splat_ls.server.notices import Notices
from splat_ls.server.to_lsp import Mapper
from splat_ls.workspace.files import encode_text
from splat_ls.workspace.workspace import Workspace

_SURROGATES: Final = re.compile("[\ud800-\udfff]+")
_INVALID_BYTES: Final = re.compile("[\udc80-\udcff]+")

_LATE_SAVE_SECONDS: Final = 1.0
"""How long after a change a save may still carry the text from before that change."""


class DocumentSync:
    """Keeps the open files of a workspace in step. `on_edit` is called after each change of a text."""

    def __init__(self, workspace: Workspace, notices: Notices, on_edit: Callable[[File, TextEdit], None]) -> None:
        self._workspace = workspace
        self._notices = notices
        self._on_edit = on_edit
        self._out_of_step: set[str] = set()  # Paths.
        self._unknown_versions: set[str] = set()  # Paths.
        self._replaced: defaultdict[str, _ReplacedTexts] = defaultdict(_ReplacedTexts)  # By path.

    def is_in_step(self, path: str) -> bool:
        return path not in self._out_of_step

    def version(self, file: File) -> int | None:
        """Returns the editor's version of a file. None if the file is closed, or if its last change may be lost.

        A save restores the text, but doesn't tell the version, and editors refuse an edit for an older version.
        """
        return None if file.path in self._unknown_versions else file.version

    def lose_change(self, path: str) -> None:
        """Records that the editor may have changed a file in an unknown way."""
        self._put_out_of_step(path)
        self._unknown_versions.add(path)

    def reset(self, path: str) -> None:
        """Records that a file has just been opened or closed, so that its earlier changes no longer matter."""
        self._out_of_step.discard(path)
        self._unknown_versions.discard(path)
        self._replaced.pop(path, None)
        self._notices.forget_no_edits(path)

    def change(self, file: File, version: int, changes: Sequence[types.TextDocumentContentChangeEvent]) -> None:
        file.version = version
        self._unknown_versions.discard(file.path)
        self._replaced[file.path].add(file.tree.text)
        try:
            for change in changes:
                if isinstance(change, types.TextDocumentContentChangePartial):
                    self._replace_range(file, change)
                else:
                    self._replace_text(file, change.text)
        except Exception:
            self._put_out_of_step(file.path)
            raise

    def save(self, file: File, text: str) -> None:
        """Brings a file back in step with the `text` that the editor has saved."""
        is_unexpected = normalized(text) != normalized(file.tree.text)
        if is_unexpected and self._replaced[file.path].take(text):
            return  # The save is merely late, so `text` is older than the server's text.
        # Saves arrive in order, so no later save can carry an older text.
        self._replaced.pop(file.path, None)
        if not self.is_in_step(file.path) or file.tree.document.has_ambiguous_positions:
            self._replace_text(file, text)
        elif is_unexpected:
            # Trust neither text until the next save, because either can be out of date.
            # The editor may have failed to report a change, or the user may have typed during a slow write.
            self.lose_change(file.path)

    def _put_out_of_step(self, path: str) -> None:
        self._out_of_step.add(path)
        # Forget the earlier texts, because the lost change may be an undo that has brought one of them back.
        self._replaced.pop(path, None)

    def _replace_range(self, file: File, change: types.TextDocumentContentChangePartial) -> None:
        mapper = file.mapper
        start = _offset(mapper, change.range.start)
        end = max(start, _offset(mapper, change.range.end))
        edit = TextEdit(Span(start, end), change.text)
        if joined := _joined_letter(mapper.document, edit):
            edit = joined
        elif not _fits(mapper, change.range):
            self._put_out_of_step(file.path)
        # Apply even a change that doesn't fit, so that findings and hovers follow the typing as well as they can.
        self._apply(file, edit)

    def _replace_text(self, file: File, text: str) -> None:
        # Skip an unchanged text, so that its findings stay cached.
        # For example, the Neovim plugin sends the whole text before each fix-all.
        if text != file.tree.text:
            self._apply(file, difference(file.tree.text, text))
        self._out_of_step.discard(file.path)
        # Forget the earlier texts, because a whole text may make up for changes that the editor didn't report.
        self._replaced.pop(file.path, None)
        if not file.tree.document.has_ambiguous_positions:
            self._notices.forget_no_edits(file.path)

    def _apply(self, file: File, edit: TextEdit) -> None:
        self._workspace.change(file.path, edit)
        self._on_edit(file, edit)


class _ReplacedTexts:
    """The texts of a file that changes have just replaced.

    A save with such a text is merely late, and no sign of a lost change.
    For example, Helix writes in the background, so its save can arrive after the next key.

    An undo that the editor didn't report looks the same. So a text only excuses one save, and only for a moment.
    """

    def __init__(self) -> None:
        self._entries: deque[tuple[float, int]] = deque()  # `(time of the change, hash of the text)`, oldest first.

    def add(self, text: str) -> None:
        self._drop_expired()
        self._entries.append((time.monotonic(), hash(text)))

    def take(self, text: str) -> bool:
        """Returns whether `text` was just replaced. Forgets `text` and all older texts."""
        self._drop_expired()
        while self._entries:
            _, replaced = self._entries.popleft()
            if replaced == hash(text):
                return True
        return False

    def _drop_expired(self) -> None:
        earliest = time.monotonic() - _LATE_SAVE_SECONDS
        while self._entries and self._entries[0][0] < earliest:
            self._entries.popleft()


def _offset(mapper: Mapper, position: types.Position) -> Offset:
    """Like `Mapper.offset`, but the column just after a line's end is between its `\\r` and `\\n`.

    In a file with mixed line endings, Neovim counts the `\\r` as the last column of its line.
    For example, joining two lines there only deletes the `\\n`.
    If another editor means the line's end instead, the server gets the same lines, or a lone `\\r` that stops edits.
    """
    offset = mapper.offset(position)
    is_after_end = position.character == mapper.position(offset).character + 1
    return offset + 1 if is_after_end and mapper.document.text.startswith("\r\n", offset) else offset


def _joined_letter(document: Document, edit: TextEdit) -> TextEdit | None:
    """If `edit` inserts the rest of a letter, returns an edit that replaces the letter's first part with both parts.

    Neovim cuts a long paste into chunks of bytes. For example, one change ends with `e3 81`, and the next starts with
    `ae`. Together, those bytes are `の`.

    Returns None if a lone `\\r` or an earlier invalid byte makes positions ambiguous.
    """
    at = edit.span.start
    if at != edit.span.end or not _SURROGATES.match(edit.text) or document.first_lone_return is not None:
        return None
    first_part = _SURROGATES.search(document.text)
    # Accept a position inside `first_part` too, because in UTF-16, Neovim counts `e3 81` as one column.
    if first_part is None or not first_part.start() < at <= first_part.end():
        return None
    # Join UTF-16's surrogate pairs first, because the second half of a pair can look like an invalid byte.
    text = (first_part[0] + edit.text).encode("utf-16-le", "surrogatepass").decode("utf-16-le", "surrogatepass")
    text = _INVALID_BYTES.sub(lambda found: encode_text(found[0]).decode("utf-8", "surrogateescape"), text)
    return TextEdit(Span(*first_part.span()), text)


def _fits(mapper: Mapper, range_: types.Range) -> bool:
    """Returns whether a range surely means the same to the editor and to the server."""
    document = mapper.document
    if document.has_ambiguous_positions or range_.start > range_.end:
        return False
    # Only the end may be after the last line, which is how some editors say "to the end of the text".
    if range_.start.line > document.line_at(len(document.text)):
        return False
    # A position inside a letter is rounded up to the letter's end.
    return all(mapper.position(mapper.offset(position)) <= position for position in (range_.start, range_.end))
