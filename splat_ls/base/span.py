"""Spans and text edits, measured in code points."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TypeAlias

from splat_ls.base.record import Record

Offset: TypeAlias = int
"""Code points from the start of a document, unless its owner names another start, as `Finding` does."""

RelOffset: TypeAlias = int
"""Code points from the start of the enclosing attribute or section."""


class Span(Record, order=True):
    """The half-open range `[start, end)`."""

    start: Offset
    end: Offset

    def shifted(self, by: int) -> Span:
        return Span(self.start + by, self.end + by)

    def contains(self, other: Span) -> bool:
        return self.start <= other.start and other.end <= self.end

    def touches(self, other: Span) -> bool:
        """Returns whether the spans overlap or share a border."""
        return self.start <= other.end and other.start <= self.end


class TextEdit(Record, order=True):
    """Replaces the text in `span` by `text`."""

    span: Span
    text: str

    def shifted(self, by: int) -> TextEdit:
        return TextEdit(self.span.shifted(by), self.text)

    @property
    def growth(self) -> int:
        """How much longer the edit makes a text. Negative if the text gets shorter."""
        return len(self.text) - (self.span.end - self.span.start)


def apply_edits(text: str, edits: Iterable[TextEdit]) -> str:
    """Returns `text` with all edits applied. Their spans refer to the original text, and must not overlap."""
    parts = []
    at = 0
    for edit in sorted(edits):
        parts += [text[at : edit.span.start], edit.text]
        at = edit.span.end
    return "".join([*parts, text[at:]])


def difference(old: str, new: str) -> TextEdit:
    """Returns the edit that turns `old` into `new`, without their common prefix and suffix."""
    prefix = common_prefix_length(old, new)
    suffix = common_prefix_length(old[prefix:][::-1], new[prefix:][::-1])
    return TextEdit(Span(prefix, len(old) - suffix), new[prefix : len(new) - suffix])


def common_prefix_length(first: str, second: str) -> int:
    shorter = min(len(first), len(second))
    return next((at for at in range(shorter) if first[at] != second[at]), shorter)
