"""Formats changes as a patch for `git apply` or `patch -p1`."""

from __future__ import annotations

import os
from collections.abc import Mapping
from difflib import unified_diff
from io import StringIO
from typing import Final

import click

from splat_ls.workspace.patterns import relative_path

_ESCAPES: Final = {'"': r"\"", "\\": r"\\", "\t": r"\t", "\n": r"\n", "\r": r"\r"}


def patches(texts: Mapping[str, tuple[str, str]]) -> tuple[str, str]:
    """Returns `(folder to apply the patch in, patch)`. `texts` maps each path to `(old text, new text)`.

    The folder is normally the current one.
    If a file is outside it, a common ancestor is used, because Git rejects paths with `..`.
    """
    folders = [*map(os.path.dirname, texts)]
    drives = {os.path.splitdrive(folder)[0].lower() for folder in folders}
    if len(drives) > 1:
        raise click.UsageError("One patch can't change files on several drives.")
    if drives <= {os.path.splitdrive(os.getcwd())[0].lower()}:
        folders.append(os.getcwd())
    folder = os.path.commonpath(folders)
    return folder, "".join(patch(relative_path(path, folder), old, new) for path, (old, new) in texts.items())


def patch(path: str, old: str, new: str) -> str:
    """Returns the patch that changes a file from `old` to `new`. `path` is relative to where it's applied."""
    lines = unified_diff(_lines(old), _lines(new), _name("a", path), _name("b", path))
    return "".join(line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n" for line in lines)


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
