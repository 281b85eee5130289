"""A document's text, and the conversion between its offsets and an editor's lines and columns."""

from __future__ import annotations

import re
from enum import Enum
from functools import cached_property
from typing import Final

from splat_ls.base.lines import Lines
from splat_ls.base.record import Record
from splat_ls.base.span import Offset, Span, TextEdit, apply_edits

_LONE_RETURN: Final = re.compile(r"\r(?!\n)")


class Encoding(Enum):
    """The unit of an editor's columns. VS Code uses UTF-16, Neovim UTF-8, Emacs can use UTF-32."""

    UTF8 = "utf-8"
    UTF16 = "utf-16"
    UTF32 = "utf-32"

    def width(self, text: str) -> int:
        """Returns the number of code units in `text`."""
        if text.isascii() or self is Encoding.UTF32:
            return len(text)
        if self is Encoding.UTF8:
            return len(text.encode("utf-8", "replace"))  # A surrogate stands for one invalid byte.
        return len(text) + sum(character > "\uffff" for character in text)


class Position(Record):
    """A zero-based line and column. The column is measured in the code units of an `Encoding`."""

    line: int
    column: int


class Document:
    """An immutable text with its lines."""

    def __init__(self, text: str) -> None:
        self.text = text

    @cached_property
    def _lines(self) -> Lines:
        return Lines.of(self.text)

    @cached_property
    def first_surrogate(self) -> Offset | None:
        """The first invalid byte or half of a letter. An editor may keep, replace or convert such a byte."""
        try:
            self.text.encode()  # This is much faster than a search, and runs after each keystroke.
        except UnicodeEncodeError as error:
            return error.start
        return None

    @cached_property
    def first_lone_return(self) -> Offset | None:
        """The first `\\r` without a `\\n` after it. That ends a line in LSP, but not in Neovim."""
        found = _LONE_RETURN.search(self.text)
        return found.start() if found else None

    @property
    def has_ambiguous_positions(self) -> bool:
        """Whether editors differ in how they count the lines or columns of this text."""
        return self.first_surrogate is not None or self.first_lone_return is not None

    def line_at(self, offset: Offset) -> int:
        """Returns the number of the line that `offset` is in, counted from 0."""
        return self._lines.at(offset)

    def line_span(self, line: int) -> Span:
        """Returns a line without its line end."""
        start = self._lines.start(line)
        if line + 1 == len(self._lines):
            return Span(start, len(self.text))
        end = self._lines.start(line + 1)
        return Span(start, end - (2 if self.text.endswith("\r\n", start, end) else 1))

    def position(self, offset: Offset, encoding: Encoding) -> Position:
        line = self.line_at(offset)
        return Position(line, encoding.width(self.text[self._lines.start(line) : offset]))

    def offset(self, position: Position, encoding: Encoding) -> Offset:
        """Returns the offset of a position, clamped to the end of its line or of the document."""
        if position.line >= len(self._lines):
            return len(self.text)
        span = self.line_span(position.line)
        line = self.text[span.start : span.end]
        if encoding is Encoding.UTF32 or line.isascii():
            return min(span.start + position.column, span.end)
        units = 0
        for at, character in enumerate(line, span.start):
            if units >= position.column:
                return at
            units += encoding.width(character)
        return span.end

    def edited(self, edit: TextEdit) -> Document:
        document = Document(apply_edits(self.text, [edit]))
        # Update the line starts incrementally, unless there's a `\r`: the edit could then create or split a `\r\n`.
        if "\r" not in self.text and "\r" not in edit.text:
            document._lines = self._lines.edited(edit)
        return document


def normalized(text: str) -> str:
    """Removes what an editor may change when it loads a file: a BOM, the kind of line ending, and a final newline."""
    return text.removeprefix("\ufeff").replace("\r\n", "\n").rstrip("\n")
