"""Predicts the findings of all environments from those of the first, so that an editor's findings don't flicker."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Sequence

from splat_ls.lint.finding import Finding
from splat_ls.syntax.items import PlacedAttribute
from splat_ls.text.record import Record
from splat_ls.text.span import Offset


class _LastCheck(Record):
    """An attribute's text, and its findings in the first environment and in all. Offsets count from its name."""

    text: str
    in_first: Sequence[Finding]
    in_all: Sequence[Finding]


class Forecast:
    """The last check in all environments of each attribute in a file that had findings. It outlasts edits."""

    def __init__(self) -> None:
        self._by_place: dict[Hashable, _LastCheck] = {}

    def predict(self, placed: PlacedAttribute, in_first: Sequence[Finding]) -> Sequence[Finding] | None:
        """Returns the findings to show until the other environments are checked, None if they'd probably change."""
        text = placed.attribute.text
        if last := self._by_place.get(_place(placed)):
            is_unchanged = last.text == text and _shifted(last.in_first, placed.start) == in_first
            return _shifted(last.in_all, placed.start) if is_unchanged else None
        if any(other.text == text for other in self._by_place.values()):
            return None  # Its block may have been renamed.
        if any(finding.depends_on_values for finding in in_first):
            return None  # "With dev.tfvars, …" may become "With dev.tfvars and prod.tfvars, …".
        return in_first

    def record(self, placed: PlacedAttribute, in_first: Sequence[Finding], in_all: Sequence[Finding]) -> None:
        self._by_place[_place(placed)] = _LastCheck(
            placed.attribute.text,
            in_first=_shifted(in_first, -placed.start),
            in_all=_shifted(in_all, -placed.start),
        )

    def forget(self, placed: PlacedAttribute) -> None:
        self._by_place.pop(_place(placed), None)

    def keep_only(self, attributes: Iterable[PlacedAttribute]) -> None:
        """Forgets the other attributes, which have been renamed or deleted."""
        if self._by_place:
            places = set(map(_place, attributes))
            self._by_place = {place: last for place, last in self._by_place.items() if place in places}


def _place(placed: PlacedAttribute) -> Hashable:
    """Returns a key for an attribute that outlasts an edit of its value."""
    return placed.blocks[0].type, placed.blocks[0].labels, placed.nesting, placed.attribute.name


def _shifted(findings: Iterable[Finding], by: Offset) -> list[Finding]:
    return [finding.shifted(by) for finding in findings]
