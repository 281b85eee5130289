"""Lays out the values of an expression in several environments and instances, so that their differences show."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from os.path import commonprefix
from typing import Final, TypeAlias

from splat_ls.module.known_instances import MAX_LISTED, InstanceKeys
from splat_ls.text.markup import visible
from splat_ls.text.record import Record, replace
from splat_ls.value.outline import Entry, Group, Outline, single_line
from splat_ls.value.shown import string_code

_NAMES_WIDTH: Final = 32
_KEYS_WIDTH: Final = 30
_MIN_VALUE_WIDTH: Final = 40


class Words(Record):
    """A description in place of a value, such as "no instances"."""

    text: str

    def __str__(self) -> str:
        return f"({self.text})"


Cell: TypeAlias = "Outline | Words"


class Listing(Record):
    """The values in some equal environments. Without instances to tell apart, the only key is `()`."""

    environments: tuple[str, ...]
    cells: Mapping[InstanceKeys, Cell]
    instance_count: int = 1
    """It includes the instances that weren't evaluated."""

    @property
    def is_complete(self) -> bool:
        return len(self.cells) == self.instance_count < MAX_LISTED


def table_lines(listings: Sequence[Listing], skipped: int, *, width: int, height: int) -> list[str]:
    """Returns a line for each environment and instance that fits. `skipped` environments weren't evaluated."""
    if len(listings) + bool(skipped) > height:
        skipped += sum(len(listing.environments) for listing in listings[height - 1 :])
        listings = listings[: height - 1]
    footer = [f"# and {skipped} more"] if skipped else []

    names: list[str] = []
    keys: list[Cell] = []
    cells: list[Cell] = []
    notes: list[str] = []
    for listing, line_count in zip(listings, _line_counts(listings, height - len(footer)), strict=True):
        shown = _most_varied(listing.cells, line_count, listings)
        blanks = [""] * (line_count - 1)
        names += [_names(listing.environments), *blanks]
        keys += map(_keys_code, shown)
        cells += [listing.cells[instance] for instance in shown]
        notes += [*blanks, _note(listing, line_count)]

    columns = [_padded(column) for column in (names, _distinct_lines(keys, _KEYS_WIDTH)) if any(column)]
    labels = [" ".join(parts) for parts in zip(*columns, strict=True)]
    room = width - len(f"{labels[0]} = ") - max(map(len, notes))
    values = _distinct_lines(cells, max(room, _MIN_VALUE_WIDTH))
    return [f"{label} = {value}{note}" for label, value, note in zip(labels, values, notes, strict=True)] + footer


def _line_counts(listings: Sequence[Listing], height: int) -> list[int]:
    """Deals out the lines to the listings, one at a time."""
    turns = sorted((turn, number) for number, listing in enumerate(listings) for turn in range(len(listing.cells)))
    counts = Counter(number for _, number in turns[:height])
    return [counts[number] for number in range(len(listings))]


def _most_varied(cells: Mapping[InstanceKeys, Cell], count: int, listings: Sequence[Listing]) -> list[InstanceKeys]:
    """Chooses some instances, in their order. Those that differ between environments are kept, repeated values not."""

    def is_same_everywhere(instance: InstanceKeys) -> bool:
        return len({str(listing.cells[instance]) for listing in listings if instance in listing.cells}) == 1

    first_with = {str(cell): instance for instance, cell in reversed(list(cells.items()))}
    firsts = set(first_with.values())
    chosen = sorted(cells, key=lambda instance: (is_same_everywhere(instance), instance not in firsts))[:count]
    return [instance for instance in cells if instance in chosen]


def _names(environments: Sequence[str]) -> str:
    count = len(environments)
    while count > 1 and len(", ".join(environments[:count])) > _NAMES_WIDTH:
        count -= 1
    names = visible(", ".join(environments[:count]))
    return names if count == len(environments) else f"{names} and {len(environments) - count} more"


def _keys_code(keys: InstanceKeys) -> str:
    return "".join(f"[{string_code(key) if isinstance(key, str) else key}]" for key in keys)


def _note(listing: Listing, line_count: int) -> str:
    more = listing.instance_count - line_count
    if listing.instance_count == MAX_LISTED:
        return f" # and {more}+ more"
    return f" # and {more} more" if more else ""


def _padded(column: Sequence[str]) -> list[str]:
    width = max(map(len, column))
    return [text.ljust(width) for text in column]


def _distinct_lines(cells: Sequence[Cell], width: int) -> list[str]:
    """Returns each cell in about `width` characters. Different cells never look the same."""
    outlines = [str(cell) if isinstance(cell, Words) else cell for cell in cells]
    if any(len(str(outline)) > width for outline in outlines):
        outlines = _without_common_attributes(outlines)
    lines = {str(outline): _cut(outline, width) for outline in outlines}
    lines = _told_apart(lines, width)
    return [lines[str(outline)] for outline in outlines]


def _without_common_attributes(outlines: Sequence[Outline]) -> list[Outline]:
    """Leaves out the attributes that all of several different maps have: `{ Env = "dev", … }`."""
    maps = [outline for outline in outlines if isinstance(outline, Group) and outline.opener == "{"]
    if len(set(map(str, maps))) < 2:
        return list(outlines)
    common = set.intersection(*({(entry.name, str(entry.content)) for entry in map_.entries} for map_ in maps))
    shortened: dict[Outline, Outline] = {}
    for map_ in maps:
        own = [entry for entry in map_.entries if (entry.name, str(entry.content)) not in common]
        if len(own) < len(map_.entries):
            shortened[map_] = replace(map_, entries=[*own, Entry("…")])
    return [shortened.get(outline, outline) for outline in outlines]


def _cut(outline: Outline, width: int) -> str:
    line = single_line(outline, width)
    is_empty = isinstance(outline, Group) and line == outline.around(["…"])  # Its first entry is too long.
    return _excerpt(str(outline), start=0, width=width) if is_empty or len(line) > width else line


def _told_apart(lines: Mapping[str, str], width: int) -> dict[str, str]:
    """Maps whole texts to their lines. Where lines are equal, they start shortly before the texts differ instead."""
    distinct = dict(lines)
    for line, count in Counter(lines.values()).items():
        if count > 1:
            texts = [text for text in lines if lines[text] == line]
            start = max(len(commonprefix(texts)) - width // 2, 0)  # noqa: RUF071 (these aren't paths)
            distinct |= _told_apart({text: _excerpt(text, start=start, width=width) for text in texts}, width)
    return distinct


def _excerpt(text: str, *, start: int, width: int) -> str:
    end = start + width - 1
    before = "…" if start else ""
    after = "…" if end < len(text) else ""
    return before + text[start:end] + after
