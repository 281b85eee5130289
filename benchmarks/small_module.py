"""The cost of one small module, which is mostly that of starting."""

from __future__ import annotations

import shutil
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from statistics import median

from benchmarks.client import Client
from benchmarks.process import run
from benchmarks.versions import ROOT, Version, headings, in_pairs, ratio

_RUNS = 20


def costs(folder: Path, versions: Sequence[Version], scale: float) -> Iterator[Sequence[str]]:
    """Yields a table of median CPU times, header first. The module is the README's example."""
    shutil.copytree(ROOT / "tests" / "examples", folder)
    runs = max(round(_RUNS * scale), 1)
    yield "CPU time", *headings(versions), "tflint"
    checks = in_pairs(versions, runs, partial(_check, folder))
    yield "Checking the module", *map(_median, checks), *ratio(checks), _tflint(folder, runs)
    starts = in_pairs(versions, runs, partial(_start_server, folder))
    yield "The server, from start to first findings", *map(_median, starts), *ratio(starts), ""


def _check(folder: Path, version: Version) -> float:
    return run([*version.command, "check"], folder, statuses=(1,)).cpu_seconds


def _start_server(folder: Path, version: Version) -> float:
    with Client(folder / "main.tf", folder, version) as client:
        client.open()
        return client.cpu_seconds


def _tflint(folder: Path, runs: int) -> str:
    if not shutil.which("tflint"):
        return "Not on PATH"
    return _median([run(["tflint"], folder, statuses=(0, 2)).cpu_seconds for _ in range(runs)])  # 2 means findings.


def _median(seconds: Sequence[float]) -> str:
    return f"{median(seconds):.2f} s"
