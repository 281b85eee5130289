"""Installs the versions of splat-ls to measure, and compares them in pairs."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from typing import TypeVar
from zipfile import ZipFile

from benchmarks.process import run

T = TypeVar("T")

ROOT = Path(__file__).parents[1]


@dataclass(frozen=True)
class Version:
    """An installed splat-ls. In a checkout, it would build its parse tables at each start."""

    name: str
    folder: Path

    @property
    def python(self) -> Sequence[str]:
        """The command of a Python that imports this version."""
        return "env", f"PYTHONPATH={self.folder}", sys.executable

    @property
    def command(self) -> Sequence[str]:
        return *self.python, str(self.folder / "bin" / "splat-ls")


def install_working_tree(folder: Path) -> Version:
    _install(ROOT, folder)
    return Version("splat-ls", folder)


def install_commit(commit: str, folder: Path) -> Version:
    """Installs a commit of this repository. It gets the same libraries as the working tree."""
    folder.mkdir()
    archive = folder / "source.zip"
    run(["git", "archive", f"--output={archive}", commit], ROOT)
    with ZipFile(archive) as files:
        files.extractall(folder / "source")
    _install(folder / "source", folder / "installed")
    return Version(commit, folder / "installed")


def in_pairs(versions: Sequence[Version], runs: int, measure: Callable[[Version], T]) -> list[list[T]]:
    """Returns the measurements of each version. The versions take turns, so that a slow minute affects both."""
    results: dict[Version, list[T]] = {version: [] for version in versions}
    for number in range(runs):
        order = reversed(versions) if number % 2 else versions
        for version in order:
            results[version].append(measure(version))
    return list(results.values())


def headings(versions: Sequence[Version]) -> list[str]:
    """Returns a table's heading for each version, and one for the cell of `ratio`."""
    names = [version.name for version in versions]
    return names if len(names) == 1 else [*names, "Ratio of times"]


def ratio(seconds: Sequence[Sequence[float]]) -> list[str]:
    """Returns a cell with the median ratio of the pairs from `in_pairs`, or no cell if there's only one version."""
    if len(seconds) == 1:
        return []
    ratios = [ours / theirs for ours, theirs in zip(*seconds, strict=True)]
    return [f"{median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f})"]


def _install(source: Path, target: Path) -> None:
    run(
        [sys.executable, "-m", "pip", "install", "--no-deps", "--no-build-isolation", f"--target={target}", "."], source
    )
