"""The speed of `check`. Each public function yields a table, header first."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import median

from benchmarks import inputs
from benchmarks.process import Run, run
from benchmarks.versions import Version, headings, in_pairs, ratio

_CHECK = ("check", "--exit-zero", "--jobs", "1")
_CHECKED = (0, 2)
"""The status is 2 if a repository has a file that doesn't parse."""
# tflint skips the rest of a folder when it fails there, so beyond this share of folders its time says little.
_MAX_FAILED_SHARE = 0.25
_GROWTH = (
    ("Lines in one file", inputs.one_file, 100_000),
    (f"Lines in modules of {inputs.MODULE_LINES:,}", inputs.many_modules, 1_100_000),
    ("Findings in one local, with as many readers", inputs.findings_with_readers, 100),
    ("Locals in a chain", inputs.chain_of_locals, 5_000),
)


def repositories(folders: Sequence[Path], versions: Sequence[Version], runs: int) -> Iterator[Sequence[str]]:
    yield "Repository", "Lines of `.tf`", *headings(versions), "`tflint --recursive`", "Folders where tflint fails"
    for folder in folders:
        files = [path for path in folder.rglob("*.tf") if path.is_file()]
        lines = sum(path.read_bytes().count(b"\n") for path in files)
        modules = len({path.parent for path in files})
        yield folder.resolve().name, f"{lines:,}", *_costs(folder, versions, runs), *_tflint_costs(folder, modules)


def generated(folder: Path, versions: Sequence[Version], runs: int, scale: float) -> Iterator[Sequence[str]]:
    """Measures what environments and installed copies add to the same code."""
    roots: dict[str, Path] = {}
    lines = round(3000 * scale)
    for count in (0, 1, 6, 50):
        root = folder / f"environments-{count}"
        inputs.with_environments(root, lines, environments=count)
        roots[f"{lines:,} lines, environments: {count}"] = root
    for count in (1, max(round(100 * scale), 2)):
        root = folder / f"copies-{count}"
        inputs.with_installed_copies(root, copies=count)
        roots[f"Installed copies of {inputs.MODULE_LINES:,} lines: {count}"] = root

    yield "Generated code", *headings(versions), *(f"Function calls of {version.name}" for version in versions)
    for label, root in roots.items():
        yield label, *_costs(root, versions, runs), *(_function_calls(root, version) for version in versions)


def growth(folder: Path, version: Version, scale: float) -> Iterator[Sequence[str]]:
    yield "Input", "Size", "A tenth of it", "All of it", "Ratio of times"
    for name, generate, full_size in _GROWTH:
        size = max(round(full_size * scale), 10)
        runs = []
        for part in (size // 10, size):
            root = folder / generate.__name__ / str(part)
            generate(root, part)
            runs.append(run([*version.command, "check", "--jobs", "1"], root, statuses=(1,)))  # Each has findings.
        tenth, whole = runs
        yield name, f"{size:,}", _cost([tenth]), _cost([whole]), f"{whole.cpu_seconds / tenth.cpu_seconds:.1f}x"


def _costs(folder: Path, versions: Sequence[Version], runs: int) -> Sequence[str]:
    """Returns the cells under `headings`."""
    results = in_pairs(versions, runs, lambda version: run([*version.command, *_CHECK], folder, statuses=_CHECKED))
    seconds = [[check.cpu_seconds for check in checks] for checks in results]
    return *map(_cost, results), *ratio(seconds)


def _function_calls(folder: Path, version: Version) -> str:
    """Counts the function calls of `check`. Unlike times, they hardly differ from run to run."""
    counted = run([*version.python, str(Path(__file__).with_name("count_calls.py")), *_CHECK], folder)
    calls = int(counted.stdout.split()[-1])
    return f"{calls / 1e6:.1f} million"


def _tflint_costs(folder: Path, modules: int) -> Sequence[str]:
    # The repository's own settings may need plugins that aren't installed.
    tflint = run(["tflint", "--recursive", f"--config={os.devnull}"], folder, statuses=(0, 1, 2))
    failed = tflint.stderr.count("Failed to run in ")
    is_comparable = failed <= _MAX_FAILED_SHARE * modules
    time = f"{tflint.cpu_seconds:.1f} s" if is_comparable else "Not comparable"
    return time, f"{failed} of {modules}"


def _cost(checks: Sequence[Run]) -> str:
    seconds = median(check.cpu_seconds for check in checks)
    megabytes = median(check.peak_megabytes for check in checks)
    return f"{seconds:.1f} s, {megabytes:.0f} MB"
