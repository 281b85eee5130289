"""Cuts long values to a line each, and keeps the way to what differs: `{ workers = { max_count = 5, … }, … }`."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from os.path import commonprefix
from typing import Final

from splat_ls.value.outline import Group, Outline

_WORD: Final = re.compile(r"\\.|[^\W_]+|.")
"""A part of a string that's better not cut: an escape, or a run of letters and digits."""
_MIN_WIDTH: Final = len('"…a word…"')
_MIN_ROOM: Final = 30
"""The least room that a second cut entry needs. In less, it would be mostly `…`."""
_WIDENING: Final = 8
"""How many characters are added at a time, until equal lines differ."""


def distinct_lines(outlines: Sequence[Outline], width: int) -> list[str]:
    """Returns each outline in `width` characters. Lines only get wider if different values would look the same."""
    by_text = {str(outline): outline for outline in outlines}
    lines = {text: _cut(outline, outlines, width) for text, outline in by_text.items()}
    for texts in _same_lines(lines):  # Dev and test may only differ in another attribute than dev and prod.
        alike = [by_text[text] for text in texts]
        lines |= {text: _cut(by_text[text], alike, width) for text in texts}
    for room in range(width + _WIDENING, 3 * width, _WIDENING):
        for texts in _same_lines(lines):
            lines |= {text: _cut(by_text[text], outlines, room) for text in texts}
    return [lines[str(outline)] for outline in outlines]


def _same_lines(lines: Mapping[str, str]) -> list[list[str]]:
    """Returns the groups of texts that are cut to the same line."""
    repeated = [line for line, count in Counter(lines.values()).items() if count > 1]
    return [[text for text in lines if lines[text] == line] for line in repeated]


def _cut(outline: Outline, rows: Sequence[Outline], width: int) -> str:
    """Returns the parts of an outline that fit: first those that tell it from the other rows, then more that vary."""
    if len(str(outline)) <= width:
        return str(outline)
    if isinstance(outline, str):
        return _excerpt(outline, rows, max(width, _MIN_WIDTH)) if outline.startswith('"') else outline

    alike = [row for row in rows if isinstance(row, Group)]
    keys = _varying_keys(outline, alike)
    kept: dict[str | int, str] = {}
    for key in keys:
        content = outline.contents[key]
        still_alike = [row for row in alike if str(row.contents.get(key)) == str(content)]
        if kept and len(still_alike) == len(alike):
            continue  # It distinguishes no more rows than the kept entries do.
        room = width - len(_only(outline, {**kept, key: ""}))
        least_room = _MIN_ROOM if kept else _MIN_WIDTH
        if room >= min(len(str(content)), least_room):
            kept[key] = _cut(content, [row.contents[key] for row in alike if key in row.contents], room)
        alike = still_alike
    for key in keys:  # Fills the rest of the line with whole entries.
        with_entry = {**kept, key: str(outline.contents[key])}
        if len(_only(outline, with_entry)) <= width:
            kept = with_entry
    return _only(outline, kept)


def _varying_keys(group: Group, rows: Sequence[Group]) -> list[str | int]:
    """Returns the positions or names at which the rows differ. Short attributes with many values come first."""
    texts = {key: {f"{key} = {row.contents.get(key)}" for row in rows} for key in group.contents}
    varying = [key for key in texts if len(texts[key]) > 1] or list(texts)

    def rank(key: str | int) -> float:
        if isinstance(key, int):
            return key
        width = max(map(len, texts[key]))
        return width / len(texts[key])  # `size = 5` tells as many rows apart as a long `description`.

    return sorted(varying, key=rank)


def _only(group: Group, kept: Mapping[str | int, str]) -> str:
    """Returns a group with only some entries. Since positions matter in a list, each gap there gets a `…`."""
    texts = []
    for key in sorted(kept):
        if isinstance(key, int) and key > 0 and key - 1 not in kept:
            texts.append("…")
        texts.append(kept[key] if isinstance(key, int) else f"{key} = {kept[key]}")
    if len(kept) < len(group.entries) and len(group.entries) - 1 not in kept:
        texts.append("…")
    return group.around(texts)


def _excerpt(string: str, rows: Sequence[Outline], width: int) -> str:
    """Returns the words around the place where a string differs from the most similar one: `"…/prod/index.html"`."""
    text = string[1:-1]
    room = width - len('"……"')
    others = [row[1:] for row in rows if isinstance(row, str) and row != string]
    difference = max((len(commonprefix([text, other])) for other in others), default=0)  # noqa: RUF071 (no paths)
    words = list(_WORD.finditer(text))
    start = max(min(difference - room // 2, len(text) - room), 0)
    start = min((word.start() for word in words if start <= word.start() <= difference), default=start)
    end = max((word.end() for word in words if difference < word.end() <= start + room), default=start + room)
    before = "…" if start else ""
    after = "…" if end < len(text) else ""
    return f'"{before}{text[start:end]}{after}"'
