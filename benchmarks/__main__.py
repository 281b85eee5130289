"""Measures the command line and the language server, and prints Markdown tables. See docs/performance.md."""

from __future__ import annotations

import argparse
import shutil
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

from benchmarks import comparison, speed
from benchmarks.process import install


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m benchmarks", description=__doc__)
    add = parser.add_argument
    add("--repository", type=Path, nargs="+", action="extend", default=[], help="folders to time `check` in")
    add("--file", type=Path, help="a real file to time keystrokes in; it isn't changed")
    add("--compare", action="store_true", help="count the failing modules that each tool reports instead")
    add("--smoke", action="store_true", help="only show that it runs, with small inputs and the installed tools")
    options = parser.parse_args()
    needed = comparison.PEERS if options.compare else ["tofu"] if options.repository else []
    if missing := [tool for tool in needed if not shutil.which(tool)]:
        parser.error(f"not on PATH: {', '.join(missing)}")
    scale = speed.SMOKE if options.smoke else speed.FULL
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name).resolve()
        install(folder / "installed")
        if options.repository:
            _print_table(speed.repositories(options.repository, scale))
        if not options.compare:
            _print_table(speed.server(folder / "server", options.file, scale))
            _print_table(speed.growth(folder / "growth", scale))
        if options.compare or options.smoke:
            _print_table(comparison.compare(folder / "comparison", limit=1 if options.smoke else None))


def _print_table(rows: Iterator[Sequence[str]]) -> None:
    header = next(rows)
    print(f"| {' | '.join(header)} |\n{'|---' * len(header)}|")
    for row in rows:
        print(f"| {' | '.join(row)} |", flush=True)
    print()


if __name__ == "__main__":
    main()
