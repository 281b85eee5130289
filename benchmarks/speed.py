"""The speed of `check` and of the server. Each public function yields a table, header first."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import median, quantiles
from time import perf_counter
from typing import NamedTuple

from benchmarks.client import Client
from benchmarks.process import SPLAT_LS, run


class Scale(NamedTuple):
    runs: int
    keystrokes: int
    lines: int


FULL = Scale(runs=5, keystrokes=200, lines=50_000)
SMOKE = Scale(runs=1, keystrokes=4, lines=500)
_CHECK = (*SPLAT_LS, "check", "--exit-zero")
_FMT = ("tofu", "fmt", "-check", "-recursive")
_REFERENCE = re.compile(r"[^#]*= .*?\b(var|local)\.\w+")


def repositories(folders: Sequence[Path], scale: Scale) -> Iterator[Sequence[str]]:
    yield "Repository", "Lines of `.tf`", "`splat-ls check`", f"`{' '.join(_FMT)}`", "Ratio", "Goal"
    for folder in folders:
        lines = sum(path.read_bytes().count(b"\n") for path in folder.rglob("*.tf") if path.is_file())
        # Both exit with 2 after a file that doesn't parse, and `fmt` with 3 after one that isn't formatted.
        pairs = [(run(_CHECK, folder, (0, 2)), run(_FMT, folder, (0, 2, 3))) for _ in range(scale.runs)]
        ours, peer = (median(each.seconds for each in runs) for runs in zip(*pairs, strict=True))
        yield folder.resolve().name, f"{lines:,}", f"{ours:.2f} s", f"{peer:.2f} s", f"{ours / peer:.2f}x", "1.5x"


def server(folder: Path, real_file: Path | None, scale: Scale) -> Iterator[Sequence[str]]:
    yield "File", "Lines", "Start to first findings", "Keystroke, median", "p95", "Peak memory", "Goal"
    if real_file:
        path = real_file.resolve()
        yield f"{path.parent.name}/{path.name}", *_typing(path, scale.keystrokes), "p95 30 ms, 100 MB"
    _write_modules(folder, 1, scale.lines)
    yield "generated", *_typing(folder / "0" / "main.tf", scale.keystrokes), "p95 100 ms, 100 MB"


def growth(folder: Path, scale: Scale) -> Iterator[Sequence[str]]:
    sizes = scale.lines // 5, scale.lines * 2
    yield "`check --jobs 1`", *(f"{lines:,} lines" for lines in sizes), "Ratio", "Goal"
    for name, limit in (("in one file", sizes[1]), ("in modules of 100 lines", 100)):
        costs = []
        for lines in sizes:
            root, each = folder / f"{limit}-{lines}", min(lines, limit)
            _write_modules(root, lines // each, each)
            runs = [run([*_CHECK, "--jobs", "1"], root) for _ in range(scale.runs)]
            costs.append(sorted(runs, key=lambda cost: cost.cpu_seconds)[scale.runs // 2])
        cells = (f"{cost.cpu_seconds:.2f} s of CPU, {cost.peak_megabytes:.0f} MB" for cost in costs)
        yield name, *cells, f"{costs[1].cpu_seconds / costs[0].cpu_seconds:.1f}x", "10x"


def _typing(path: Path, keystrokes: int) -> Sequence[str]:
    """Types a letter at the end of a reference and deletes it again, in places spread evenly over a file."""
    lines = path.read_text("utf-8").split("\n")
    places = [(number, found.end()) for number, line in enumerate(lines) if (found := _REFERENCE.match(line))]
    if not places:
        raise SystemExit(f"{path} has no reference to a variable or local to type in.")
    start = perf_counter()
    with Client(path) as client:
        client.open()
        first, times = perf_counter() - start, []
        for number in range(0, keystrokes, 2):
            line, column = places[number * len(places) // keystrokes]
            times += [client.edit(line, column, column, "x"), client.edit(line, column, column + 1, "")]
        delays = (f"{seconds * 1000:.0f} ms" for seconds in (median(times), quantiles(times, n=20)[-1]))
        return f"{len(lines) - 1:,}", f"{first:.2f} s", *delays, f"{client.peak_megabytes:.0f} MB"


def _write_modules(folder: Path, modules: int, lines: int) -> None:
    """Writes modules of about as many lines each. Every copy of the template gets names of its own."""
    template = Path(__file__).with_name("stage.tf").read_text("utf-8") + "\n"
    copies = max(round(lines / template.count("\n")), 1)
    for module in range(modules):
        path = folder / str(module) / "main.tf"
        path.parent.mkdir(parents=True)
        path.write_text("".join(template.replace("NN", f"{module}_{copy}") for copy in range(copies)), "utf-8")
