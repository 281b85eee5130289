"""Counts how many real mistakes splat-ls would have found. See docs/performance.md.

repairs.tsv lists public commits that repair a mistake of type, shape, key or file. Its descriptions, and whether
`validate` passes, are model-labelled. A mistake is found if the changed code has a warning or error before the commit
that's gone after it. A finding can also vanish for another reason, so read what's printed.

Exit status: 1 if a mistake that's expected to be found is missed, or if the benchmark can't run.
"""

from __future__ import annotations

import argparse
import csv
import json
import os
import sys
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from itertools import groupby
from pathlib import Path
from tempfile import TemporaryDirectory

from benchmarks.process import run
from benchmarks.versions import Version, install_working_tree

_CHECK = ("check", "--jobs", "1", "--format", "json", "--level", "warning", "--exit-zero")
_SHARED_FILE_NAMES = ("variables", "locals", "data.tf")
"""A file with one of these in its name is mostly read by other files, so that's where its mistakes show."""


@dataclass(frozen=True)
class Repair:
    """A row of repairs.tsv."""

    repository: str
    commit: str
    passes_validate: bool
    mistake: str
    is_expected: bool
    why_missed: str


@dataclass(frozen=True)
class Finding:
    file: str
    code: str
    message: str


@dataclass(frozen=True)
class Outcome:
    repair: Repair
    found: Finding | None

    @property
    def is_lost(self) -> bool:
        return self.repair.is_expected and not self.found

    def __str__(self) -> str:
        repair = self.repair
        if self.found:
            verdict = "found" if repair.is_expected else "NEW"
            detail = self.found.message
        else:
            verdict = "LOST" if repair.is_expected else "missed"
            detail = repair.why_missed
        return f"{verdict:6} {repair.repository} {repair.commit[:10]} | {repair.mistake} | {detail}"


def main() -> None:
    parser = argparse.ArgumentParser(
        prog="python -m benchmarks.repairs", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("clones", help="the path of each clone, as in '../clones/{owner}/{name}'; they aren't changed")
    parser.add_argument("--only", default="", metavar="TEXT", help="only take the rows that contain this")
    options = parser.parse_args()
    repairs = _read_repairs(containing=options.only)
    if not repairs:
        parser.error(f"no row contains {options.only!r}")
    _require_clones(options.clones, repairs)

    by_repository = [list(group) for _, group in groupby(repairs, key=lambda repair: repair.repository)]
    outcomes: list[Outcome] = []
    with TemporaryDirectory() as installed, ThreadPoolExecutor(os.cpu_count()) as pool:
        version = install_working_tree(Path(installed))
        for of_repository in pool.map(partial(_replay, version, options.clones), by_repository):
            print(*of_repository, sep="\n", flush=True)
            outcomes += of_repository

    print(f"\nFound: {_share(outcomes)}")
    if passing := [outcome for outcome in outcomes if outcome.repair.passes_validate]:
        print(f"Found among those that `validate` passes: {_share(passing)}")
    sys.exit(1 if any(outcome.is_lost for outcome in outcomes) else 0)


def _read_repairs(containing: str) -> list[Repair]:
    lines = Path(__file__).with_suffix(".tsv").read_text("utf-8").split("\n")
    return [
        Repair(
            repository=row["repository"],
            commit=row["commit"],
            passes_validate=row["validate"] == "passes",
            mistake=row["mistake"],
            is_expected=row["expected"] == "found",
            why_missed=row["why missed"],
        )
        for row in csv.DictReader(lines, delimiter="\t", quoting=csv.QUOTE_NONE)
        if containing in "\t".join(row.values())
    ]


def _require_clones(pattern: str, repairs: Sequence[Repair]) -> None:
    """Ends with the commands that make the missing clones. Only a mirror has the commits of pull requests."""
    commands = []
    for repository in dict.fromkeys(repair.repository for repair in repairs):
        clone = _clone_path(pattern, repository)
        if not clone.is_dir():
            commands.append(f"git clone --mirror https://github.com/{repository} {clone}")
    if commands:
        sys.exit("\n".join(["Some clones are missing. Run:", *commands]))


def _clone_path(pattern: str, repository: str) -> Path:
    owner, name = repository.split("/")
    return Path(pattern.replace("{owner}", owner).replace("{name}", name)).resolve()


def _replay(version: Version, pattern: str, repairs: Sequence[Repair]) -> list[Outcome]:
    """Checks the repairs of one repository, in a temporary checkout."""
    clone = _clone_path(pattern, repairs[0].repository)
    with TemporaryDirectory() as name:
        checkout = Path(name).resolve()
        run(["git", "clone", "--shared", "--no-checkout", str(clone), "."], checkout)
        return [Outcome(repair, found=_repaired_finding(version, checkout, repair.commit)) for repair in repairs]


def _repaired_finding(version: Version, checkout: Path, commit: str) -> Finding | None:
    """Returns a finding that a commit removes. Lines move and messages change, so a file's are counted by code."""
    diff = run(["git", "diff", "--name-only", "-z", f"{commit}^", commit], checkout)
    changed = [checkout / name for name in diff.stdout.split("\0") if name]
    before = _findings_at(version, checkout, f"{commit}^", changed)
    if not before:
        return None
    after = _findings_at(version, checkout, commit, changed)
    fewer = _counts(before) - _counts(after)
    candidates = [finding for finding in before if (finding.file, finding.code) in fewer]
    gone = [finding for finding in candidates if finding not in after]
    return next(iter(gone or candidates), None)


def _counts(findings: Sequence[Finding]) -> Counter[tuple[str, str]]:
    return Counter((finding.file, finding.code) for finding in findings)


def _findings_at(version: Version, checkout: Path, commit: str, changed: Sequence[Path]) -> list[Finding]:
    # A clone may lack large files, which `checkout` complains about. Only the Terraform code has to be complete.
    run(["git", "checkout", "--force", "--detach", commit], checkout, statuses=(0, 1))
    run(["git", "diff", "--quiet", commit, "--", "*.tf", "*.tfvars"], checkout)
    files = {str(file.relative_to(checkout)) for path in changed for file in _files_to_check(path, checkout)}
    if not files:
        return []
    check = run([*version.command, *_CHECK, *sorted(files)], checkout, statuses=(0, 2))  # 2: a file doesn't parse.
    return [Finding(row["filename"], row["code"], row["message"]) for row in json.loads(check.stdout)]


def _files_to_check(changed: Path, checkout: Path) -> list[Path]:
    """Returns the changed file, or the files of the nearest module if they read it."""
    is_shared = changed.suffix != ".tf" or any(name in changed.name for name in _SHARED_FILE_NAMES)
    if changed.exists() and not is_shared:
        return [changed]
    for folder in changed.parents:
        if folder.is_relative_to(checkout) and (files := list(folder.glob("*.tf"))):
            return files
    return []


def _share(outcomes: Sequence[Outcome]) -> str:
    found = sum(outcome.found is not None for outcome in outcomes)
    return f"{found} of {len(outcomes)} ({found / len(outcomes):.0%})"


if __name__ == "__main__":
    main()
