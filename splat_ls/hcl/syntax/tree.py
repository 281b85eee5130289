"""Incremental parsing with Lark: after an edit, only the attributes whose text has changed are reparsed.

Lark can't reuse an old parse tree, so a file is parsed in two stages:

1. `scanner.py` scans the text into sections. A section is one top-level block, with the comments above it.
2. `parser.py` parses the expression of one attribute with Lark, the first time that `Attribute.value` is read.

`Tree.edited` rescans from the first section that the edit affects, and stops once a new section boundary lines up with
an old boundary. All other sections are reused. Inside the rescanned sections, an attribute with unchanged text keeps
its syntax tree. Offsets are relative to the enclosing attribute or section, so reused nodes need no updating.

The result always equals a full parse of the new text. tests/hcl/syntax/test_tree.py checks this with random edits.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Mapping
from functools import cached_property
from itertools import accumulate

from splat_ls.base.document import Document
from splat_ls.base.span import Offset, TextEdit
from splat_ls.hcl.syntax.items import PlacedAttribute, Section
from splat_ls.hcl.syntax.scanner import split


class Tree:
    """An immutable parsed file. Concatenating the texts of its sections gives the text of the document."""

    def __init__(self, document: Document) -> None:
        self.document = document

    @classmethod
    def of(cls, text: str) -> Tree:
        return cls(Document(text))

    @property
    def text(self) -> str:
        return self.document.text

    @cached_property
    def sections(self) -> tuple[Section, ...]:
        return tuple(split(self.text))

    @cached_property
    def broken_sections(self) -> list[Section]:
        """The sections with stray code or an unclosed block. Errors inside expressions aren't considered."""
        return [section for section in self.sections if section.is_broken]

    @cached_property
    def starts(self) -> list[Offset]:
        """The start offset of each section, followed by the length of the text."""
        return list(accumulate([len(section.text) for section in self.sections], initial=0))

    @cached_property
    def start_of(self) -> Mapping[Section, Offset]:
        """The start of each section, by section."""
        return dict(zip(self.sections, self.starts, strict=False))

    @cached_property
    def _reaches(self) -> list[Offset]:
        """For each section, the last offset that the scanner looked at. An edit beyond it leaves the section valid."""
        return [end + section.lookahead for end, section in zip(self.starts[1:], self.sections, strict=True)]

    def edited(self, edit: TextEdit) -> Tree:
        """Returns a new tree with `edit` applied. Unaffected sections and attributes are reused."""
        tree = Tree(self.document.edited(edit))
        shift = len(tree.text) - len(self.text)
        reached = (number for number, reach in enumerate(self._reaches) if reach >= edit.span.start)
        first = next(reached, len(self.sections))
        fresh, kept = self._split_again(tree.text, first, after_edit=bisect_right(self.starts, edit.span.end))

        # Derive `starts` and `_reaches` from the old tree's lists. Recomputing them from a few thousand sections would
        # take longer than the rest of this method.
        fresh_starts = list(accumulate([len(section.text) for section in fresh], initial=self.starts[first]))
        fresh_reaches = [end + section.lookahead for end, section in zip(fresh_starts[1:], fresh, strict=True)]
        tree.sections = (*self.sections[:first], *fresh, *self.sections[kept:])
        tree.starts = self.starts[:first] + fresh_starts + [start + shift for start in self.starts[kept + 1 :]]
        tree._reaches = self._reaches[:first] + fresh_reaches + [reach + shift for reach in self._reaches[kept:]]
        return tree

    def _split_again(self, text: str, first: int, after_edit: int) -> tuple[list[Section], int]:
        """Rescans the edited `text` from section `first` on, until a section boundary lines up with an old boundary.

        `after_edit` is the index of the first old section that starts after the edit. Returns the new sections, and the
        index of the first old section to keep after them.
        """
        edited = self.sections[first:after_edit]
        reuse = {placed.attribute.text: placed.attribute for section in edited for placed in section.attributes()}
        shift = len(text) - len(self.text)
        start = self.starts[first]
        fresh: list[Section] = []
        for section in split(text, start, reuse):
            kept = bisect_left(self.starts, start - shift, lo=after_edit)
            if kept < len(self.starts) and self.starts[kept] == start - shift:
                return fresh, kept
            fresh.append(section)
            start += len(section.text)
        return fresh, len(self.sections)

    def section_at(self, offset: Offset) -> int:
        """Returns the index of the section that contains `offset`. A boundary belongs to the later section."""
        return min(bisect_right(self.starts, offset) - 1, len(self.sections) - 1)

    def attribute_at(self, offset: Offset) -> tuple[int, PlacedAttribute] | None:
        """Returns `(section index, attribute)` for the attribute that contains `offset` or ends there, if any."""
        if not self.sections:
            return None
        for number in range(self.section_at(max(offset - 1, 0)), self.section_at(offset) + 1):
            for placed in self.sections[number].attributes_in_editor():
                span = placed.text_span.shifted(self.starts[number])
                if span.start <= offset <= span.end:
                    return number, placed
        return None
