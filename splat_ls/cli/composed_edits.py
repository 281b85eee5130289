"""Combines the edits of two rounds of fixes into edits of the original text."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from splat_ls.base.record import Record
from splat_ls.base.span import Span, TextEdit


def composed(first: Sequence[TextEdit], second: Sequence[TextEdit], result: str) -> tuple[TextEdit, ...]:
    """Returns the sorted edits that do the same as applying `first`, and then `second`.

    `first` and `second` must be sorted, and `result` is the text after both.
    An edit of `second` that touches the new code of an edit of `first` is merged with that edit.
    """
    # Compare the edits in the middle text, which is the result of `first`, and which the spans of `second` refer to.
    changes = [_Change(edit.span, second_growth=edit.growth) for edit in second]
    shift = 0
    for edit in first:
        start = edit.span.start + shift
        changes.append(_Change(Span(start, start + len(edit.text)), first_growth=edit.growth))
        shift += edit.growth

    edits = []
    first_shift = 0
    second_shift = 0
    for change in _merged(changes):
        old_start = change.span.start - first_shift
        new_start = change.span.start + second_shift
        first_shift += change.first_growth
        second_shift += change.second_growth
        old_end = change.span.end - first_shift
        new_end = change.span.end + second_shift
        edits.append(TextEdit(Span(old_start, old_end), result[new_start:new_end]))
    return tuple(edits)


class _Change(Record, order=True):
    """A part of the middle text of `composed`, and how much longer the first and the second edits make that part."""

    span: Span
    first_growth: int = 0
    second_growth: int = 0


def _merged(changes: Iterable[_Change]) -> list[_Change]:
    """Sorts changes, and merges those that touch each other."""
    merged: list[_Change] = []
    for change in sorted(changes):
        if merged and merged[-1].span.touches(change.span):
            previous = merged[-1]
            merged[-1] = _Change(
                Span(previous.span.start, max(previous.span.end, change.span.end)),
                first_growth=previous.first_growth + change.first_growth,
                second_growth=previous.second_growth + change.second_growth,
            )
        else:
            merged.append(change)
    return merged
