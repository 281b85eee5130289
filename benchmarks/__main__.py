"""Measures the command line and the language server, and prints Markdown tables.

See docs/contributing/maintenance.md.
"""

from __future__ import annotations

import argparse
import shutil
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

from benchmarks import check, idioms, inputs, parsing, server, small_module, with_findings
from benchmarks.versions import Version, install_commit, install_working_tree


def main() -> None:
    options = _parse_options()
    scale = 0.01 if options.smoke else 1
    runs = 1 if options.smoke else options.runs
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name).resolve()
        versions = [install_working_tree(folder / "installed")]
        if options.against:
            versions.append(install_commit(options.against, folder / "against"))

        _print_table(small_module.costs(folder / "small", versions, scale))
        if options.repository:
            _print_table(check.repositories(options.repository, versions, runs))
        files = list(_files_to_type_in(folder, options.file, scale))
        _print_table(server.typing(files, versions, scale))
        _print_table(server.large_calls(folder / "calls", versions, scale))
        _print_table(idioms.commands(folder / "idioms", versions[0], runs, scale))
        _print_table(idioms.menus(folder / "idioms", versions, scale))
        _print_table(parsing.costs(files, versions, runs))
        if options.callers:
            root, file = options.callers
            _print_table(server.callers((root / file).resolve(), root.resolve(), versions[0], scale))
        if options.generated or options.smoke:
            _print_generated(folder, versions, runs, scale)
        if options.smoke:
            called = folder / "generated" / "main.tf"
            _print_table(server.callers(called, called.parent, versions[0], scale))


def _parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m benchmarks", description=__doc__)
    add = parser.add_argument
    add("--repository", type=Path, nargs="+", action="extend", default=[], help="folders to time `check` and tflint in")
    add("--runs", type=int, default=3, help="how often to time each check and parse (default: %(default)s)")
    add("--file", type=Path, help="a real file to time keystrokes in; it isn't changed")
    add("--against", metavar="COMMIT", help="measure that commit too, in pairs with the working tree")
    add(
        "--callers", type=Path, nargs=2, metavar=("ROOT", "FILE"), help="a repository, and a shared module's file in it"
    )
    add("--generated", action="store_true", help="also measure growth, environments and many findings")
    add("--smoke", action="store_true", help="only show that it runs, with small inputs")
    options = parser.parse_args()
    if options.runs < 1:
        parser.error("--runs must be at least 1")
    if options.repository and not shutil.which("tflint"):
        parser.error("--repository needs tflint on PATH")
    return options


def _files_to_type_in(folder: Path, real_file: Path | None, scale: float) -> Iterator[Path]:
    if real_file:
        yield real_file.resolve()
    inputs.with_environments(folder / "six-environments", lines=round(3000 * scale), environments=6)
    yield folder / "six-environments" / "main.tf"
    inputs.one_file(folder / "generated", lines=round(50_000 * scale))
    yield folder / "generated" / "main.tf"


def _print_generated(folder: Path, versions: Sequence[Version], runs: int, scale: float) -> None:
    _print_table(with_findings.waits(folder / "findings", versions, scale))
    _print_table(check.generated(folder / "inputs", versions, runs, scale))
    _print_table(check.growth(folder / "growth", versions[0], scale))


def _print_table(rows: Iterator[Sequence[str]]) -> None:
    header = next(rows)
    print(f"| {' | '.join(header)} |\n{'|---' * len(header)}|")
    for row in rows:
        print(f"| {' | '.join(row)} |", flush=True)
    print()


if __name__ == "__main__":
    main()
