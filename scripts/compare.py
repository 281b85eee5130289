"""Shows what a change does to real code: `python -m scripts.compare COMMIT FOLDER…`.

Runs that commit and the working tree on each folder, and prints how their results differ. Lines with `-` come from the
commit, and lines with `+` from the working tree. The folders aren't changed.

Exit status: 0 no differences, 1 differences, 2 a version couldn't be run.
"""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from zipfile import ZipFile

import click

WORKING_TREE: Final = Path(__file__).resolve().parents[1]
PARTS: Final = ("findings", "fixes", "baseline")

_LAUNCHER: Final = "import sys; sys.path[0] = sys.argv.pop(1); from splat_ls.__main__ import main; main()"
"""Unlike `python -m`, this imports nothing from the current folder, which holds other people's code."""

_CHECK: Final = ("check", "--format", "concise", "--jobs", "1")
_FINDING: Final = re.compile(r"^.+:\d+:\d+: \w+\[[\w-]+\]: .*", re.MULTILINE)
_PROBLEM: Final = re.compile(r"^(?:error|warning): .*", re.MULTILINE)


class CompareError(click.ClickException):
    exit_code = 2


@dataclass(frozen=True, slots=True)
class Output:
    """The result of a command."""

    stdout: str
    stderr: str
    cpu_seconds: float

    @property
    def findings(self) -> list[str]:
        return _FINDING.findall(self.stdout)

    @property
    def problems(self) -> list[str]:
        """The messages about what couldn't be checked."""
        return _PROBLEM.findall(self.stderr)


@click.command(help=__doc__)
@click.argument("commit")
@click.argument("folders", nargs=-1, required=True, type=click.Path(exists=True, file_okay=False, path_type=Path))
@click.option("--only", "parts", type=click.Choice(PARTS), multiple=True, default=PARTS, help="Skip the other parts.")
def main(commit: str, folders: tuple[Path, ...], parts: tuple[str, ...]) -> None:
    differences = 0
    with TemporaryDirectory() as temporary:
        old_tree = Path(temporary)
        _export(commit, old_tree)
        for source in (old_tree, WORKING_TREE):
            _run(source, source, "rules")  # Compiles the bytecode, which would count as CPU time.
        for folder in folders:
            print(f"# {folder}", flush=True)
            if "findings" in parts:
                differences += _compare_findings(old_tree, folder)
            if "fixes" in parts:
                differences += _compare_fixes(old_tree, folder)
            if "baseline" in parts:
                differences += _compare_baseline(old_tree, folder)
            print()
    print(f"Differences: {differences}")
    sys.exit(1 if differences else 0)


def _compare_findings(old_tree: Path, folder: Path) -> int:
    old = _run(old_tree, folder, *_CHECK)
    new = _run(WORKING_TREE, folder, *_CHECK)
    print(f"CPU time of check: {old.cpu_seconds:.2f} s before, {new.cpu_seconds:.2f} s now")
    print(f"Findings: {len(old.findings)} before, {len(new.findings)} now")
    return _print_differences(old.findings + old.problems, new.findings + new.problems)


def _compare_fixes(old_tree: Path, folder: Path) -> int:
    old = _run(old_tree, folder, "fix", "--unsafe", "--diff")
    new = _run(WORKING_TREE, folder, "fix", "--unsafe", "--diff")
    old_hunks = list(_hunks(old.stdout))
    new_hunks = list(_hunks(new.stdout))
    print(f"Hunks of fix --unsafe: {len(old_hunks)} before, {len(new_hunks)} now")
    return _print_differences(old_hunks + old.problems, new_hunks + new.problems)


def _compare_baseline(old_tree: Path, folder: Path) -> int:
    """Prints the findings that come back although the commit's baseline has accepted their line."""
    with TemporaryDirectory() as temporary:
        baseline = os.path.join(temporary, "baseline.json")
        _run(old_tree, folder, *_CHECK, "--baseline", baseline, "--update-baseline")
        shown = _run(WORKING_TREE, folder, *_CHECK, "--baseline", baseline).findings
    accepted_lines = {_line_of(finding) for finding in _run(old_tree, folder, *_CHECK).findings}
    returned = [finding for finding in shown if _line_of(finding) in accepted_lines]
    print(f"Not hidden by the old baseline: {len(returned)} on accepted lines, {len(shown) - len(returned)} elsewhere")
    return _print_differences([], returned)


def _print_differences(old: list[str], new: list[str]) -> int:
    """Prints the entries that only one side has, with those of the same line together. Returns their number."""
    removed = [("-", entry) for entry in (Counter(old) - Counter(new)).elements()]
    added = [("+", entry) for entry in (Counter(new) - Counter(old)).elements()]
    for sign, entry in sorted(removed + added, key=lambda difference: _line_of(difference[1])):
        print(sign, entry)
    return len(removed) + len(added)


def _line_of(entry: str) -> tuple[str, int]:
    """Returns the path and line number that an entry starts with."""
    if location := re.match(r"(.+?):(\d+)", entry):
        return location[1], int(location[2])
    return entry, 0


def _hunks(patch: str) -> Iterator[str]:
    """Yields each run of changed lines below its `path:line`. Without context, a hunk doesn't depend on nearby ones."""
    for file_patch in re.split(r"^--- \"?a/", patch, flags=re.MULTILINE)[1:]:
        path, _, *lines = file_patch.split("\n")
        number = 0  # In the old text.
        hunk = ""
        for line in lines:
            if line.startswith("\\"):
                continue  # "No newline at end of file"
            if line.startswith(("-", "+")):
                hunk = hunk or f"{path.rstrip()}:{number}"
                hunk += f"\n    {line}"
            elif hunk:
                yield hunk
                hunk = ""
            if header := re.match(r"@@ -(\d+)", line):
                number = int(header[1])
            elif line.startswith((" ", "-")):
                number += 1


def _export(commit: str, target: Path) -> None:
    """Copies the files of a commit into a folder."""
    command = ["git", "archive", "--format=zip", commit]
    archive = subprocess.run(command, cwd=WORKING_TREE, capture_output=True, check=False)
    if archive.returncode != 0:
        raise CompareError(f"Can't read the commit {commit}: {os.fsdecode(archive.stderr).strip()}")
    with ZipFile(BytesIO(archive.stdout)) as files:
        files.extractall(target)


@cache
def _run(source: Path, folder: Path, *arguments: str) -> Output:
    """Runs the splat-ls of a source tree in a folder. The cache saves the baseline a second `check`."""
    start = _cpu_seconds()
    process = subprocess.run(
        [sys.executable, "-c", _LAUNCHER, source, *arguments],
        cwd=folder,
        env={**os.environ, "NO_COLOR": "1"},
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )
    has_failed = re.search(r"^(Traceback|Usage:) ", process.stderr, re.MULTILINE)
    if has_failed or process.returncode not in (0, 1, 2):
        version = "The working tree" if source == WORKING_TREE else "The commit"
        raise CompareError(f"{version} failed on {folder} with status {process.returncode}:\n{process.stderr}")
    return Output(process.stdout, process.stderr, cpu_seconds=_cpu_seconds() - start)


def _cpu_seconds() -> float:
    """Returns the CPU time of all finished child processes. Windows always reports 0."""
    times = os.times()
    return times.children_user + times.children_system


if __name__ == "__main__":
    main()
