"""The speed of `check`. Each public function yields a table, header first."""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import median

from benchmarks import inputs
from benchmarks.process import SPLAT_LS, Run, run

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
    """Measures CPU time, which depends less than wall time on the number of cores and on other programs."""
    programs: dict[str, Sequence[str]] = {"`splat-ls check`": SPLAT_LS}
    if other_version:
        programs["Other version"] = ["env", "-u", "PYTHONPATH", str(other_version.absolute())]  # See `install`.
    yield "Repository", "Lines of `.tf`", *programs, "`tflint --recursive`", "Folders where tflint fails"
    for folder in folders:
        files = [path for path in folder.rglob("*.tf") if path.is_file()]
        lines = sum(path.read_bytes().count(b"\n") for path in files)
        seconds: dict[str, list[float]] = {name: [] for name in programs}
        for _ in range(_RUNS):
            for name, program in programs.items():
                # The status is 2 if the repository has a file that doesn't parse.
                seconds[name].append(run([*program, "check", "--exit-zero"], folder, statuses=(0, 2)).cpu_seconds)
        medians = [f"{median(times):.1f} s" for times in seconds.values()]
        modules = len({path.parent for path in files})
        yield folder.resolve().name, f"{lines:,}", *medians, *_time_tflint(folder, modules)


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


def environments(folder: Path, scale: float) -> Iterator[Sequence[str]]:
    yield "Environments", "`check`", "Against none"
    costs = {}
    for count in (0, 1, 5, 6, 50):
        root = folder / str(count)
        inputs.with_environments(root, lines=round(3000 * scale), environments=count)
        costs[count] = run([*SPLAT_LS, "check", "--jobs", "1"], root, statuses=(1,))
        yield str(count), _cost(costs[count]), f"{costs[count].cpu_seconds / costs[0].cpu_seconds:.1f}x"


def _time_tflint(folder: Path, modules: int) -> tuple[str, str]:
    """Returns the cells for tflint's CPU time and for the folders where it fails."""
    # The repository's own settings may need plugins that aren't installed.
    tflint = run(["tflint", "--recursive", f"--config={os.devnull}"], folder, statuses=(0, 1, 2))
    failed = tflint.output.count("Failed to run in ")
    is_comparable = failed <= _MAX_FAILED_SHARE * modules
    time = f"{tflint.cpu_seconds:.1f} s" if is_comparable else "Not comparable"
    return time, f"{failed} of {modules}"


def _cost(check: Run) -> str:
    return f"{check.cpu_seconds:.1f} s, {check.peak_megabytes:.0f} MB"
