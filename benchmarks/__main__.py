"""Measures the command line and the language server, and prints Markdown tables. See docs/performance.md."""

from __future__ import annotations

import argparse
import shutil
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

from benchmarks import check, comparison, inputs, server, with_findings
from benchmarks.process import install


def main() -> None:
    options = _parse_options()
    scale = 0.01 if options.smoke else 1
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name).resolve()
        install(folder / "installed")
        if options.repository:
            _print_table(check.repositories(options.repository, options.other_version))
        if not options.compare:
            generated = folder / "generated" / "main.tf"
            inputs.one_file(generated.parent, lines=round(50_000 * scale))
            deployed = folder / "six-environments" / "main.tf"
            inputs.with_environments(deployed.parent, lines=round(3000 * scale), environments=6)
            files = [path.resolve() for path in (options.file, deployed, generated) if path]
            _print_table(server.typing(files, scale))
            _print_table(with_findings.waits(folder / "findings", scale, options.other_version))
            if options.callers:
                root, file = options.callers
                _print_table(server.callers((root / file).resolve(), root.resolve(), scale))
            elif options.smoke:
                _print_table(server.callers(generated, generated.parent, scale))
            _print_table(check.growth(folder / "growth", scale))
            _print_table(check.generated(folder / "inputs", scale, options.other_version))
        if options.compare or options.smoke:
            _print_table(comparison.compare(folder / "comparison", limit=1 if options.smoke else None))


def _parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m benchmarks", description=__doc__)
    add = parser.add_argument
    add("--repository", type=Path, nargs="+", action="extend", default=[], help="folders to time `check` and tflint in")
    add(
        "--other-version",
        type=Path,
        metavar="PROGRAM",
        help="the splat-ls of another virtual environment, to measure next to this one",
    )
    add("--file", type=Path, help="a real file to time keystrokes in; it isn't changed")
    add(
        "--callers", type=Path, nargs=2, metavar=("ROOT", "FILE"), help="a repository, and a shared module's file in it"
    )
    add("--compare", action="store_true", help="count the failing modules that each tool reports instead")
    add("--smoke", action="store_true", help="only show that it runs, with small inputs and the installed tools")
    options = parser.parse_args()

    needed = set(comparison.PEERS) if options.compare else set()
    if options.repository:
        needed.add("tflint")
    if missing := [tool for tool in sorted(needed) if not shutil.which(tool)]:
        parser.error(f"not on PATH: {', '.join(missing)}")
    return options


def _print_table(rows: Iterator[Sequence[str]]) -> None:
    header = next(rows)
    print(f"| {' | '.join(header)} |\n{'|---' * len(header)}|")
    for row in rows:
        print(f"| {' | '.join(row)} |", flush=True)
    print()


if __name__ == "__main__":
    main()
