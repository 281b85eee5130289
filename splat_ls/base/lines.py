"""Where the lines of a text start."""

from __future__ import annotations

import re
from bisect import bisect_right
from typing import Final

from splat_ls.base.record import Record
from splat_ls.base.span import Offset, TextEdit

# LSP's line ends. `str.splitlines` also splits at form feeds and U+2028, which editors don't.
_LINE_END: Final = re.compile(r"\r\n|\n|\r")
# A faster pattern for text without any `\r`.
_NEWLINE: Final = re.compile(r"\n")


class Lines(Record):
    """The start offset of each line.

    An edit moves all later lines. Instead of updating `starts` on every keystroke, the distance is kept in `shift`, and
    added when a line is looked up.
    """

    starts: list[Offset]
    first_shifted: int = 0
    """The first line whose entry in `starts` needs `shift` added."""
    shift: int = 0

    @classmethod
    def of(cls, text: str) -> Lines:
        line_end = _LINE_END if "\r" in text else _NEWLINE
        return cls([0, *[end.end() for end in line_end.finditer(text)]])

    def __len__(self) -> int:
        return len(self.starts)

    def start(self, line: int) -> Offset:
        if line < self.first_shifted:
            return self.starts[line]
        return self.starts[line] + self.shift

    def at(self, offset: Offset) -> int:
        """Returns the number of the line that `offset` is in."""
        line = bisect_right(self.starts, offset - self.shift, lo=self.first_shifted) - 1
        if line >= self.first_shifted:
            return line
        return bisect_right(self.starts, offset, hi=self.first_shifted) - 1

    def edited(self, edit: TextEdit) -> Lines:
        """Returns the lines after an edit. Neither the text nor the edit may contain a `\\r`."""
        first_removed = self.at(edit.span.start) + 1
        first_kept = self.at(edit.span.end) + 1
        added = [edit.span.start + found.end() for found in _NEWLINE.finditer(edit.text)]
        shift = edit.growth
        if first_removed == first_kept == self.first_shifted and not added:
            # The edit stays within the line of the previous edit, so only `shift` changes.
            return Lines(self.starts, self.first_shifted, self.shift + shift)
        starts = self.starts[: self.first_shifted] + [start + self.shift for start in self.starts[self.first_shifted :]]
        starts[first_removed:first_kept] = added
        return Lines(starts, first_shifted=first_removed + len(added), shift=shift)
