"""Runs `check`, and reads its findings together with the code that they're about."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from benchmarks.process import run
from benchmarks.versions import Version

_CHECK = ("check", "--jobs", "1", "--format", "json", "--level", "warning", "--exit-zero")
_NOT_IN_REFERENCE = re.compile(r"[^\w.-]")


@dataclass(frozen=True)
class Finding:
    file: str
    code: str
    message: str
    line: str
    """The text of the line where the finding starts."""
    underlined: str
    fixed: Sequence[str]
    """The code after each edit of the first fix. Empty if there's no fix."""

    def mentions(self, name: str) -> bool:
        """Returns whether the line or the message has a name. A message may shorten a long one to `…its_end`."""
        endings = tuple(re.findall("`…([^`]+)`", self.message))
        return _has_name(self.line, name) or _has_name(self.message, name) or name.endswith(endings)

    def fix_writes(self, name: str) -> bool:
        return any(_has_name(code, name) for code in self.fixed)


def warnings_and_errors(version: Version, folder: Path, files: Iterable[Path]) -> list[Finding]:
    names = sorted(str(file.relative_to(folder)) for file in files)
    if not names:
        return []
    check = run([*version.command, *_CHECK, *names], folder, statuses=(0, 2))  # 2: a file can't be checked.
    return [_finding(row) for row in json.loads(check.stdout)]


def _finding(row: dict[str, Any]) -> Finding:
    lines = Path(row["filename"]).read_text("utf-8", errors="replace").split("\n")
    start = row["location"]
    end = row["end_location"]
    line = lines[start["row"] - 1]
    end_in_line = end["column"] - 1 if end["row"] == start["row"] else len(line)
    edits = row["fix"]["edits"] if row["fix"] else []
    return Finding(
        file=row["filename"],
        code=row["code"],
        message=row["message"],
        line=line,
        underlined=line[start["column"] - 1 : end_in_line],
        fixed=[_edited_reference(lines, edit) for edit in edits],
    )


def _edited_reference(lines: Sequence[str], edit: dict[str, Any]) -> str:
    """Returns an edit's text with the rest of its reference: replacing `nmae` in `f(var.nmae)` gives `var.name`."""
    start = edit["location"]
    end = edit["end_location"]
    before = lines[start["row"] - 1][: start["column"] - 1]
    after = lines[end["row"] - 1][end["column"] - 1 :]
    prefix = _NOT_IN_REFERENCE.split(before)[-1]
    suffix = _NOT_IN_REFERENCE.split(after)[0]
    return f"{prefix}{edit['content']}{suffix}"


def _has_name(text: str, name: str) -> bool:
    """Returns whether a reference starts with a name. `a.b` is in `a.b.id`, but not in `a.bc` or `data.a.b`."""
    return re.search(rf"(?<![\w.-]){re.escape(name)}(?![\w-])", text) is not None
