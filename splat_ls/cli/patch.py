"""Formats changes as a patch for `git apply` or `patch -p1`.

The patch is built from the edits, in three steps:

1. `_regions` finds the runs of lines that the edits touch. All other lines are unchanged.
2. `_compared` finds the unchanged lines in each region. For example, wrapping a list of ten lines in `toset(…)` is one
   edit, but only changes two lines.
3. `_hunks` groups the changed lines, and adds their context.
"""

from __future__ import annotations

import os
from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from io import StringIO
from itertools import accumulate
from typing import Final

import click

from splat_ls.base.record import Record
from splat_ls.base.span import Offset, TextEdit, apply_edits
from splat_ls.workspace.patterns import relative_path

_ESCAPES: Final = {'"': r"\"", "\\": r"\\", "\t": r"\t", "\n": r"\n", "\r": r"\r"}
_CONTEXT: Final = 3
"""The number of unchanged lines before and after a change."""


def patches(changes: Mapping[str, tuple[str, Sequence[TextEdit]]]) -> tuple[str, str]:
    """Returns `(folder to apply the patch in, patch)`. `changes` maps each path to `(old text, sorted edits)`.

    The folder is normally the current one.
    If a file is outside it, a common ancestor is used, because Git rejects paths with `..`.
    """
    folders = [*map(os.path.dirname, changes)]
    drives = {os.path.splitdrive(folder)[0].lower() for folder in folders}
    if len(drives) > 1:
        raise click.UsageError("One patch can't change files on several drives.")
    if drives <= {os.path.splitdrive(os.getcwd())[0].lower()}:
        folders.append(os.getcwd())
    folder = os.path.commonpath(folders)
    return folder, "".join(patch(relative_path(path, folder), old, edits) for path, (old, edits) in changes.items())


def patch(path: str, old: str, edits: Sequence[TextEdit]) -> str:
    """Returns the patch that makes sorted `edits` in a file. `path` is relative to where the patch is applied."""
    hunks = [*_hunks(_marked_lines(old, edits))]
    if not hunks:
        return ""
    lines = [f"--- {_name('a', path)}\n", f"+++ {_name('b', path)}\n", *hunks]
    return "".join(line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n" for line in lines)


class _Region(Record, frozen=False):
    """The old lines with the numbers `[start, end)`, counted from 0, and the edits in those lines."""

    start: int
    end: int
    edits: list[TextEdit]


def _marked_lines(text: str, edits: Sequence[TextEdit]) -> list[str]:
    """Returns all old and new lines of a file. Each starts with `-`, `+`, or a space if the line is unchanged."""
    lines = _lines(text)
    starts = list(accumulate(map(len, lines[:-1]), initial=0))
    marked = []
    done = 0
    for region in _regions(starts, edits):
        old = lines[region.start : region.end]
        new = apply_edits("".join(old), [edit.shifted(-starts[region.start]) for edit in region.edits])
        marked += [f" {line}" for line in lines[done : region.start]]
        marked += _compared(old, _lines(new))
        done = region.end
    return marked + [f" {line}" for line in lines[done:]]


def _regions(line_starts: Sequence[Offset], edits: Sequence[TextEdit]) -> list[_Region]:
    """Returns the runs of consecutive lines that the edits touch."""
    regions: list[_Region] = []
    for edit in edits:
        start = bisect_right(line_starts, edit.span.start) - 1
        # An edit that ends at the start of a line touches that line too, because the edit may join the two lines.
        end = bisect_right(line_starts, edit.span.end)
        if regions and start <= regions[-1].end:
            regions[-1].end = end
            regions[-1].edits.append(edit)
        else:
            regions.append(_Region(start, end, edits=[edit]))
    return regions


def _compared(old: Sequence[str], new: Sequence[str]) -> Iterator[str]:
    """Yields the marked lines of a region."""
    # Turn off `autojunk`, because it would show a frequent line, such as a closing brace, as changed.
    for tag, old_start, old_end, new_start, new_end in SequenceMatcher(a=old, b=new, autojunk=False).get_opcodes():
        if tag == "equal":
            yield from (f" {line}" for line in old[old_start:old_end])
        else:
            yield from (f"-{line}" for line in old[old_start:old_end])
            yield from (f"+{line}" for line in new[new_start:new_end])


def _hunks(marked: Sequence[str]) -> Iterator[str]:
    """Yields the header and the lines of each hunk. Changes whose contexts meet share a hunk."""
    hunks: list[range] = []
    for number, line in enumerate(marked):
        if line.startswith(" "):
            continue
        start = max(number - _CONTEXT, 0)
        if hunks and start <= hunks[-1].stop:
            start = hunks.pop().start
        hunks.append(range(start, min(number + 1 + _CONTEXT, len(marked))))

    old_before = list(accumulate([line[0] != "+" for line in marked], initial=0))
    new_before = list(accumulate([line[0] != "-" for line in marked], initial=0))
    for hunk in hunks:
        old = _line_range(old_before[hunk.start], old_before[hunk.stop])
        new = _line_range(new_before[hunk.start], new_before[hunk.stop])
        yield f"@@ -{old} +{new} @@\n"
        yield from marked[hunk.start : hunk.stop]


def _line_range(start: int, end: int) -> str:
    """Formats the lines `[start, end)` for a hunk's header, which counts from 1."""
    count = end - start
    if count == 0:
        return f"{start},0"  # An empty range names the line before it.
    if count == 1:
        return f"{start + 1}"
    return f"{start + 1},{count}"


def _lines(text: str) -> list[str]:
    """Splits a text after each newline, and nowhere else."""
    return StringIO(text, newline="\n").readlines()


def _name(side: str, path: str) -> str:
    """Returns a file name as Git writes it in a patch.

    A name with special characters is quoted, and a name with spaces is followed by a tab.
    """
    name = f"{side}/{path}"
    escaped = "".join(map(_escape, os.fsencode(name)))
    if escaped != name:
        name = f'"{escaped}"'
    if " " in name:
        name += "\t"
    return name


def _escape(byte: int) -> str:
    character = chr(byte)
    if character in _ESCAPES:
        return _ESCAPES[character]
    if character.isascii() and character.isprintable():
        return character
    return f"\\{byte:03o}"
