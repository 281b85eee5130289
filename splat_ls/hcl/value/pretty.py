"""Lays out a nested value or type in limited space, such as a hover.

An outline is a tree of bracketed groups, with strings as its leaves. `single_line` fits an outline on one line, and
`lay_out` on several. If space runs out, nested groups shrink to `{ … }` before any outer entries are left out.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cached_property
from textwrap import wrap
from typing import Final, TypeAlias

from splat_ls.base.record import Record, replace

_INDENT: Final = "  "
_MIN_HEIGHT: Final = 4
"""The minimum height for a multi-line layout. With fewer lines, the brackets would use most of the space."""
_MAX_PADDED_NAME: Final = 32
"""Names are padded to at most this width, so that one long name doesn't use up the room for all values."""

Outline: TypeAlias = "Group | str"


class Entry(Record):
    """An attribute of an object, or an element of a sequence if `name` is empty."""

    content: Outline
    name: str = ""

    def label(self, padding: int = 0) -> str:
        return f"{self.name:{padding}} = " if self.name else ""


class Group(Record, eq=False, dict=True):
    """Entries between brackets, such as `list(object({` and `}))`."""

    opener: str
    entries: Sequence[Entry]
    closer: str

    @cached_property
    def padding(self) -> int:
        """The width that names are padded to, so that the `=` signs line up in a multi-line layout."""
        longest = max((len(entry.name) for entry in self.entries), default=0)
        return min(longest, _MAX_PADDED_NAME)

    @property
    def height(self) -> int:
        """The number of lines when the group is expanded: one per entry, and two for the brackets."""
        return len(self.entries) + 2

    @cached_property
    def contents(self) -> Mapping[str | int, Outline]:
        """The entries by their name, or else by their position."""
        return {entry.name or position: entry.content for position, entry in enumerate(self.entries)}

    @cached_property
    def _line(self) -> str:
        return self.around([f"{entry.label()}{entry.content}" for entry in self.entries])

    def __str__(self) -> str:
        """Returns the whole group on one line. The text is cached, because hover tables compare groups repeatedly."""
        return self._line

    def around(self, texts: Sequence[str]) -> str:
        gap = " " if texts and self.opener.endswith("{") else ""
        return f"{self.opener}{gap}{', '.join(texts)}{gap}{self.closer}"


def in_call(function: str, argument: Outline) -> Outline:
    """Returns `function(argument)`."""
    return enclosed(f"{function}(", argument, ")")


def enclosed(before: str, inner: Outline, after: str) -> Outline:
    """Adds a prefix and a suffix to an outline. In a group, they become part of the opener and the closer."""
    if isinstance(inner, str):
        return before + inner + after
    return replace(inner, opener=before + inner.opener, closer=inner.closer + after)


def single_line(outline: Outline, width: int) -> str:
    """Renders an outline on one line, abbreviated to about `width` characters."""
    whole = str(outline)
    if len(whole) <= width:
        return whole
    if isinstance(outline, str):
        return f'{whole[: max(width - 2, 1)]}…"' if whole.startswith('"') else whole

    # Start with the shortest form of each entry. If all entries fit, expand them into the spare room, left to right.
    texts: list[str] = []
    for entry in outline.entries:
        texts.append(entry.label() + _shortest(entry.content))
        if len(outline.around(texts)) > width:
            return _first_entries(outline, width)
    for position, entry in enumerate(outline.entries):
        spare = width - len(outline.around(texts))
        texts[position] = entry.label() + single_line(entry.content, len(_shortest(entry.content)) + spare)
    return outline.around(texts)


def lay_out(outline: Outline, *, width: int, height: int) -> str:
    """Renders an outline on one line if it fits, and otherwise with one entry per line, in at most `height` lines."""
    if isinstance(outline, str):
        # A string may be up to three times as long as `width`, because the text can wrap when it's displayed.
        return single_line(outline, width * 3)
    if len(str(outline)) <= width or height < _MIN_HEIGHT:
        return single_line(outline, width)
    if outline.height > height:
        return "\n".join(_crowded_lines(outline, width, height))
    return "\n".join(_lines(outline, width, _groups_to_expand(outline, width, height)))


def _shortest(outline: Outline) -> str:
    if isinstance(outline, str):
        return outline
    return min(str(outline), outline.around(["…"]), key=len)


def _first_entries(group: Group, width: int) -> str:
    """Returns the entries that fit on a line, followed by `…`."""
    texts: list[str] = []
    for entry in group.entries:
        room = width - len(group.around([*texts, entry.label(), "…"]))
        if len(_shortest(entry.content)) > room:
            break
        if entry.name:
            # Keep an attribute's value short, to leave room for more attribute names.
            texts.append(entry.label() + _shortest(entry.content))
        else:
            # Give an element all the room, because one whole element says more than `{ … }, { … }`.
            texts.append(single_line(entry.content, room))
    return group.around([*texts, "…"])


def _groups_to_expand(root: Group, width: int, height: int) -> set[Group]:
    """Chooses the groups to show with one entry per line.

    Groups that are too wide for one line are expanded breadth-first, as long as `height` allows.
    """
    expanded = set()
    spare_lines = height - 1
    waiting = deque([(root, width)])
    while waiting:
        group, width = waiting.popleft()
        extra_lines = group.height - 1
        if extra_lines > spare_lines:
            continue
        spare_lines -= extra_lines
        expanded.add(group)
        for entry in group.entries:
            if isinstance(entry.content, Group) and len(str(entry.content)) > _room(entry, group, width):
                waiting.append((entry.content, width - len(_INDENT)))
    return expanded


def _lines(group: Group, width: int, expanded: Collection[Group]) -> Iterator[str]:
    yield group.opener
    for entry in group.entries:
        if isinstance(entry.content, Group) and entry.content in expanded:
            lines = list(_lines(entry.content, width - len(_INDENT), expanded))
        else:
            lines = [single_line(entry.content, _room(entry, group, width))]
        lines[0] = entry.label(group.padding) + lines[0]
        if group.opener.endswith("["):
            lines[-1] += ","
        yield from (_INDENT + line for line in lines)
    yield group.closer


def _room(entry: Entry, group: Group, width: int) -> int:
    """Returns the width that's left for the content of an entry on its own line."""
    return width - len(f"{_INDENT}{entry.label(group.padding)},")


def _crowded_lines(group: Group, width: int, height: int) -> list[str]:
    """Lays out a group that's taller than `height`. A final comment names or counts the omitted entries."""
    count, comment = _overflow(group.entries, width, height - 2)
    *lines, closer = _lines(replace(group, entries=group.entries[:count]), width, expanded=())
    return [*lines, *comment, closer]


def _overflow(entries: Sequence[Entry], width: int, height: int) -> tuple[int, list[str]]:
    """Returns the number of entries to show, and the lines of the comment about the omitted entries."""
    margin = f"{_INDENT}# "
    for count in range(height - 1, 0, -1):
        names = ", ".join(entry.name for entry in entries[count:] if entry.name)
        comment = wrap(names, width, initial_indent=f"{margin}and ", subsequent_indent=margin, break_on_hyphens=False)
        if comment and count + len(comment) <= height:
            return count, comment
    count = height - 1
    return count, [f"{margin}and {len(entries) - count} more"]
