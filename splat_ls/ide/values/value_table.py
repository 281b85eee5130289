"""Lays out the values of an expression in several environments and instances, so that their differences show.

A row has environment names, instance keys and a value: `dev, prod ["web"] = 2`. A `Listing` holds the rows of one
environment, or of several with equal values. The listings share the table's lines evenly.
If a listing has more rows than lines, the instances whose value differs between environments have priority.
Long values wrap into any spare lines, and `difference.py` shortens the values that still don't fit.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from itertools import zip_longest
from typing import Final, TypeAlias

from splat_ls.base.markup import visible
from splat_ls.base.record import Record
from splat_ls.hcl.value.display import string_code
from splat_ls.hcl.value.pretty import Outline
from splat_ls.ide.values.difference import cut_rows, distinct_lines
from splat_ls.terraform.module.known_instances import InstanceKey, InstanceKeys, Keyless

_NAMES_WIDTH: Final = 32
_MIN_KEYS_WIDTH: Final = 40
_MIN_VALUE_WIDTH: Final = 33
_SHRINKING: Final = 0.85
"""The factor by which the maximum length of a value shrinks at each attempt to fit the table."""


class Words(Record):
    """A description in place of a value, such as "no instances"."""

    text: str

    def __str__(self) -> str:
        return f"({self.text})"


Cell: TypeAlias = "Outline | Words"


class Listing(Record):
    """The rows for one environment, or for several environments that have equal values."""

    environments: tuple[str, ...]
    cells: Mapping[InstanceKeys, Cell]
    """The value in each instance or iteration.

    If a single row stands for the whole listing, it's stored under `()`. An example is `dev = (no instances)`.
    """
    row_count: int = 1
    """The number of instances or iterations, including those that weren't evaluated."""
    may_have_more: bool = False
    """Whether counting stopped at a limit, so that `row_count` is a lower bound."""

    @property
    def is_complete(self) -> bool:
        return len(self.cells) == self.row_count and not self.may_have_more


def table_lines(listings: Sequence[Listing], skipped: int, *, width: int, height: int) -> list[str]:
    """Returns a row for each environment and instance that fits. `skipped` environments weren't evaluated."""
    if len(listings) + bool(skipped) > height:
        skipped += sum(len(listing.environments) for listing in listings[height - 1 :])
        listings = listings[: height - 1]
    footer = [f"# and {skipped} more"] if skipped else []

    names: list[str] = []
    keys: list[InstanceKeys] = []
    cells: list[Outline] = []
    notes: list[str] = []
    for listing, line_count in zip(listings, _line_counts(listings, height - len(footer)), strict=True):
        shown = _most_varied(listing.cells, line_count, listings)
        blanks = [""] * (line_count - 1)
        names += [_names(listing.environments), *blanks]
        keys += shown
        cells += [_outline(listing.cells[instance]) for instance in shown]
        notes += [*blanks, _note(listing, line_count)]

    width -= max(map(len, notes))
    spare = width - max(map(len, names)) - len("  = ") - max(len(str(cell)) for cell in cells)
    key_lines = _key_lines(keys, max(spare, _MIN_KEYS_WIDTH))
    columns = [_padded(column) for column in (names, key_lines) if any(column)]
    labels = [" ".join(parts) for parts in zip(*columns, strict=True)]
    margin = " " * len(f"{labels[0]} = ")
    values = _value_lines(cells, width=max(width - len(margin), _MIN_VALUE_WIDTH), height=height - len(footer))
    lines = []
    for label, (first, *rest), note in zip(labels, values, notes, strict=True):
        lines.append(f"{label} = {first}")
        lines += [margin + line for line in rest]
        lines[-1] += note
    return lines + footer


def _value_lines(cells: Sequence[Outline], *, width: int, height: int) -> list[list[str]]:
    """Returns the lines of each value. Long values wrap into the spare lines, and are cut until the table fits."""
    by_text = {str(cell): cell for cell in cells}
    length = max(map(len, by_text))
    # Values are cut to `length` characters. First shrink `length` until all values total at most `width * height`
    # characters, because no wrapping could make more text fit.
    while sum(min(len(str(cell)), length) for cell in cells) > width * height:
        length = int(length * _SHRINKING)
    while length > width:
        cut = cut_rows(by_text, length)
        values = [_wrapped(cut[str(cell)], width) for cell in cells]
        lines = [line for value in values for line in value]
        are_distinct = len(set(map(str, cut.values()))) == len(cut)
        if are_distinct and len(lines) <= height and max(map(len, lines)) <= width:
            return values
        length = int(length * _SHRINKING)
    return [[line] for line in distinct_lines(cells, width)]


def _wrapped(outline: Outline, width: int, *, label: str = "", end: str = "") -> list[str]:
    """Breaks a value between its entries. `label` comes before the value, and `end` after it."""
    whole = f"{label}{outline}{end}"
    if len(whole) <= width or isinstance(outline, str) or not outline.entries:
        return [whole]
    opener, closer = outline.around(["\n"]).split("\n")
    entries = outline.entries
    # Attach a final `…` to the closing bracket, so that it never starts a new line.
    if len(entries) > 1 and entries[-1].content == "…":
        entries = entries[:-1]
        closer = f", …{closer}"
    indent = "  " if label else " " * len(opener)
    lines: list[str] = []
    # `is_line_open` says whether the next entry may join the last line. A multiline entry never shares a line, so that
    # its end is easy to see.
    is_line_open = False
    for entry in entries:
        after = closer + end if entry is entries[-1] else ","
        own = _wrapped(entry.content, width - len(indent), label=entry.label(), end=after)
        if is_line_open and len(own) == 1 and len(f"{lines[-1]} {own[0]}") <= width:
            lines[-1] += f" {own[0]}"
        else:
            lines += [indent + line for line in own]
        is_line_open = len(own) == 1
    if label:
        return [label + outline.opener, *lines]
    return [opener + lines[0].lstrip(), *lines[1:]]


def _line_counts(listings: Sequence[Listing], height: int) -> list[int]:
    """Returns how many lines each listing gets. The `height` lines are distributed round-robin."""
    turns = sorted((turn, number) for number, listing in enumerate(listings) for turn in range(len(listing.cells)))
    counts = Counter(number for _, number in turns[:height])
    return [counts[number] for number in range(len(listings))]


def _most_varied(cells: Mapping[InstanceKeys, Cell], count: int, listings: Sequence[Listing]) -> list[InstanceKeys]:
    """Chooses `count` instances to show, and returns them in their original order.

    Instances whose value differs between environments have priority. Next comes the first instance with each value.
    """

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


def _outline(cell: Cell) -> Outline:
    return str(cell) if isinstance(cell, Words) else cell


def _key_lines(rows: Sequence[InstanceKeys], width: int) -> list[str]:
    """Returns the keys of each row, such as `["web"][0]`. Each level of keys gets a share of the width."""
    levels = list(zip_longest(*[map(_key_code, keys) for keys in rows], fillvalue=""))
    lengths = [max(map(len, codes)) for codes in levels]
    width -= len("[]") * len(levels)
    lines = [""] * len(rows)
    for codes, length in zip(levels, lengths, strict=True):
        left_by_others = width - (sum(lengths) - length)
        room = max(left_by_others, width // len(levels))
        for row, code in enumerate(distinct_lines(codes, room)):
            # Skip the padding that `zip_longest` has added to a row with fewer keys than the others.
            if code:
                lines[row] += f"[{code}]"
    return lines


def _key_code(key: InstanceKey) -> str:
    if isinstance(key, Keyless):
        return "…"
    return string_code(key) if isinstance(key, str) else str(key)


def _note(listing: Listing, line_count: int) -> str:
    more = listing.row_count - line_count
    if listing.may_have_more:
        return f" # and {more}+ more" if more else " # and maybe more"
    return f" # and {more} more" if more else ""


def _padded(column: Sequence[str]) -> list[str]:
    width = max(map(len, column))
    return [text.ljust(width) for text in column]
