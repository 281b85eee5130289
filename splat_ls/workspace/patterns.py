"""Globs in the syntax of `.gitignore`."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable
from contextlib import suppress
from functools import cache


class Patterns:
    """Globs that are relative to a folder. As in Git, invalid ones match nothing."""

    def __init__(self, folder: str, lines: Iterable[str]) -> None:
        # Import late, because it takes 30 ms, and checking a single file doesn't need pathspec.
        from pathspec import GitIgnoreSpec  # noqa: PLC0415

        self._folder = folder
        self._globs: list[tuple[str, GitIgnoreSpec]] = []
        for line in lines:
            with suppress(ValueError, re.error):
                self._globs.append((line, GitIgnoreSpec.from_lines([line])))
        self._all = GitIgnoreSpec.from_lines(line for line, _ in self._globs)

    def excludes(self, path: str) -> bool:
        """Returns whether `path` or a folder above it is excluded. This method is for the setting `exclude`.

        A folder's path must end in a slash.
        """
        return self._all.match_file(self._relative(path))

    def excludes_entry(self, path: str) -> bool | None:
        """Returns whether the last glob that matches `path` excludes it, or None if no glob matches.

        This method is for `.gitignore` files. Unlike `excludes`, it skips a glob that only matches a parent folder,
        because Git decides about each folder separately. So the caller must also ask about each parent of `path`.
        For example, `!build/` doesn't re-include `build/a.tf` in Git, although pathspec matches that glob to the file.
        """
        relative = self._relative(path)
        parent = relative[: relative.rstrip("/").rfind("/") + 1]
        for line, glob in reversed(self._globs):
            if "/" not in line.rstrip("/ "):
                is_excluded = glob.check_file(relative.removeprefix(parent)).include
            elif "**" in line or glob.check_file(parent).include is None:
                # Use the glob if it doesn't match the parent. As an exception, always use a glob with `**`, because
                # Git can match it to both a folder and the folder's files: `a/**` matches `a/b/` and `a/b/c.tf`.
                is_excluded = glob.check_file(relative).include
            else:
                continue
            if is_excluded is not None:
                return is_excluded
        return None

    def _relative(self, path: str) -> str:
        relative = relative_path(path, self._folder)
        return f"{relative}/" if path.endswith(os.sep) else relative


@cache
def exclude_patterns(folder: str, globs: tuple[str, ...]) -> Patterns:
    """Compiles the setting `exclude`. Unlike in Git, `./vendor` means the same as `/vendor`."""
    return Patterns(folder, [re.sub(r"^(!?)\./", r"\1/", glob) for glob in globs])


def relative_path(path: str, folder: str) -> str:
    """Returns a path as seen from `folder`, with slashes on every system."""
    # On Windows, a path on another drive has no relative form, so it stays absolute.
    with suppress(ValueError):
        path = os.path.relpath(path, folder)
    return path.replace(os.sep, "/")
