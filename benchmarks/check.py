"""The speed of `check`. Each public function yields a table, header first."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import median

from benchmarks import inputs
from benchmarks.process import SPLAT_LS, Run, run, versions

_CHECK = ("check", "--exit-zero", "--jobs", "1")
_CHECKED = (0, 2)
"""The status is 2 if a repository has a file that doesn't parse."""
_COSTS = ("Program", "CPU time", "Peak memory", "Function calls")
_RUNS = 3
# tflint skips the rest of a folder when it fails there, so beyond this share of folders its time says little.
_MAX_FAILED_SHARE = 0.25
_GROWTH = (
    ("Lines in one file", inputs.one_file, 100_000),
    (f"Lines in modules of {inputs.MODULE_LINES:,}", inputs.many_modules, 1_100_000),
    ("Findings in one local, with as many readers", inputs.findings_with_readers, 100),
    ("Locals in a chain", inputs.chain_of_locals, 5_000),
)


def repositories(folders: Sequence[Path], other_version: Path | None) -> Iterator[Sequence[str]]:
    yield "Repository", "Lines of `.tf`", *_COSTS
    for folder in folders:
        files = [path for path in folder.rglob("*.tf") if path.is_file()]
        lines = sum(path.read_bytes().count(b"\n") for path in files)
        for costs in _costs(folder, other_version):
            yield folder.resolve().name, f"{lines:,}", *costs
        yield folder.resolve().name, f"{lines:,}", *_tflint_costs(folder, len({path.parent for path in files}))


def generated(folder: Path, scale: float, other_version: Path | None) -> Iterator[Sequence[str]]:
    """Measures what environments and installed copies add to the same code."""
    yield "Generated code", *_COSTS
    lines = round(3000 * scale)
    for count in (0, 1, 6, 50):
        root = folder / f"environments-{count}"
        inputs.with_environments(root, lines, environments=count)
        for costs in _costs(root, other_version):
            yield f"{lines:,} lines, environments: {count}", *costs
    for count in (1, max(round(100 * scale), 2)):
        root = folder / f"copies-{count}"
        inputs.with_installed_copies(root, copies=count)
        for costs in _costs(root, other_version):
            yield f"Installed copies of {inputs.MODULE_LINES:,} lines: {count}", *costs


def growth(folder: Path, scale: float) -> Iterator[Sequence[str]]:
    yield "Input", "Size", "A tenth of it", "All of it", "Ratio of times"
    for name, generate, full_size in _GROWTH:
        size = max(round(full_size * scale), 10)
        runs = []
        for part in (size // 10, size):
            root = folder / generate.__name__ / str(part)
            generate(root, part)
            runs.append(run([*SPLAT_LS, "check", "--jobs", "1"], root, statuses=(1,)))  # Each input has findings.
        tenth, whole = runs
        yield name, f"{size:,}", _cost(tenth), _cost(whole), f"{whole.cpu_seconds / tenth.cpu_seconds:.1f}x"


def _costs(folder: Path, other_version: Path | None) -> Iterator[Sequence[str]]:
    """Yields the cells of each version. They take turns, so that a slow minute affects both."""
    programs = versions(other_version)
    runs: dict[str, list[Run]] = {name: [] for name in programs}
    for _ in range(_RUNS):
        for name, program in programs.items():
            runs[name].append(run([*program, *_CHECK], folder, statuses=_CHECKED))
    for name, program in programs.items():
        seconds = median(check.cpu_seconds for check in runs[name])
        megabytes = median(check.peak_megabytes for check in runs[name])
        yield name, f"{seconds:.1f} s", f"{megabytes:.0f} MB", f"{_function_calls(program, folder) / 1e6:.1f} million"


def _function_calls(program: Sequence[str], folder: Path) -> int:
    """Counts the function calls of `check`. Unlike times, they hardly differ from run to run."""
    python = program[: program.index("-m")]
    counted = run([*python, str(Path(__file__).with_name("count_calls.py")), *_CHECK], folder)
    return int(counted.output.split()[-1])


def _tflint_costs(folder: Path, modules: int) -> Sequence[str]:
    # The repository's own settings may need plugins that aren't installed.
    tflint = run(["tflint", "--recursive", f"--config={os.devnull}"], folder, statuses=(0, 1, 2))
    failed = tflint.output.count("Failed to run in ")
    is_comparable = failed <= _MAX_FAILED_SHARE * modules
    time = f"{tflint.cpu_seconds:.1f} s" if is_comparable else "Not comparable"
    return f"tflint, which fails in {failed} of {modules} folders", time, "", ""


def _cost(check: Run) -> str:
    return f"{check.cpu_seconds:.1f} s, {check.peak_megabytes:.0f} MB"
