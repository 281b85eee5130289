"""Counts how many real mistakes splat-ls would have found. See docs/contributing/maintenance.md.

repairs.tsv lists public commits that repair a mistake. Its descriptions, and whether `validate` passes, are
model-labelled. A mistake is found if the changed code has a warning or error before the commit that's gone after it.
A finding can also vanish for another reason, so read what's printed.

If a row has a wrong name, the finding or its line must mention that name.
If it also has the right name, which the commit's author wrote instead, the finding's first fix is compared with it.

Exit status: 1 if a mistake that's expected to be found is missed, or if the benchmark can't run.
"""

from __future__ import annotations

import argparse
import csv
import os
import sys
from collections import Counter
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from enum import Enum
from functools import partial
from itertools import groupby
from pathlib import Path
from tempfile import TemporaryDirectory

from benchmarks.findings import Finding, warnings_and_errors
from benchmarks.process import run
from benchmarks.versions import Version, install_working_tree

_SHARED_FILE_NAMES = ("variables", "locals", "data.tf")
"""A file with one of these in its name is mostly read by other files, so that's where its mistakes show."""


class Kind(Enum):
    """The kind of a mistake, which decides what files are checked."""

    VALUE = "value"
    """A wrong type, shape, key or file."""
    NAME = "name"
    """A wrong name, argument or block, or any other mistake in a module's structure."""
    SYNTAX = "syntax"


@dataclass(frozen=True)
class Repair:
    """A row of repairs.tsv."""

    repository: str
    commit: str
    passes_validate: bool
    mistake: str
    is_expected: bool
    why_missed: str
    kind: Kind
    wrong_name: str | None
    right_name: str | None
    other_module: str | None
    """A folder that the commit doesn't change, but where the mistake shows, such as a module's caller."""


@dataclass(frozen=True)
class Outcome:
    repair: Repair
    found: Finding | None

    @property
    def is_lost(self) -> bool:
        return self.repair.is_expected and not self.found

    @property
    def first_fix(self) -> str | None:
        """How the first fix compares with the name that the author wrote. None if there's nothing to compare."""
        if not self.found or not self.repair.right_name:
            return None
        if not self.found.fixed:
            return "none"
        return "the author's" if self.found.fix_writes(self.repair.right_name) else "another"

    def __str__(self) -> str:
        repair = self.repair
        if self.found:
            verdict = "found" if repair.is_expected else "NEW"
            detail = self.found.message
        else:
            verdict = "LOST" if repair.is_expected else "missed"
            detail = repair.why_missed
        if self.first_fix:
            detail += f" | first fix: {self.first_fix}"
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

    _print_summary(outcomes)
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
            kind=Kind(row["kind"]),
            wrong_name=_optional(row["wrong name"]),
            right_name=_optional(row["right name"]),
            other_module=_optional(row["other module"]),
        )
        for row in csv.DictReader(lines, delimiter="\t", quoting=csv.QUOTE_NONE)
        if containing in "\t".join(row.values())
    ]


def _optional(cell: str) -> str | None:
    return None if cell == "-" else cell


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
        return [Outcome(repair, found=_repaired_finding(version, checkout, repair)) for repair in repairs]


def _repaired_finding(version: Version, checkout: Path, repair: Repair) -> Finding | None:
    """Returns a finding that a commit removes. Lines move and messages change, so a file's are counted by code."""
    commit = repair.commit
    diff = run(["git", "diff", "--name-only", "-z", f"{commit}^", commit], checkout)
    changed = [checkout / name for name in diff.stdout.split("\0") if name]
    before = _findings_at(version, checkout, f"{commit}^", changed, repair)
    if not before:
        return None
    after = _findings_at(version, checkout, commit, changed, repair)
    fewer = _counts(before) - _counts(after)
    candidates = [finding for finding in before if (finding.file, finding.code) in fewer]
    remaining = {finding.message for finding in after}
    gone = [finding for finding in candidates if finding.message not in remaining]
    on_the_name = [finding for finding in gone if repair.wrong_name and finding.underlined in repair.wrong_name]
    return next(iter(on_the_name or gone or candidates), None)


def _counts(findings: Sequence[Finding]) -> Counter[tuple[str, str]]:
    return Counter((finding.file, finding.code) for finding in findings)


def _findings_at(
    version: Version, checkout: Path, commit: str, changed: Sequence[Path], repair: Repair
) -> list[Finding]:
    # A clone may lack large files, which `checkout` complains about. Only the Terraform code has to be complete.
    run(["git", "checkout", "--force", "--detach", commit], checkout, statuses=(0, 1))
    run(["git", "diff", "--quiet", commit, "--", "*.tf", "*.tfvars"], checkout)
    files = {file for path in changed for file in _files_to_check(path, checkout, repair)}
    if repair.other_module:
        files.update(_module_files(checkout / repair.other_module))
    findings = warnings_and_errors(version, checkout, files)
    if repair.wrong_name:
        # Only findings about the wrong name count, because a commit may replace it with another wrong name.
        return [finding for finding in findings if finding.mentions(repair.wrong_name)]
    return findings


def _files_to_check(changed: Path, checkout: Path, repair: Repair) -> list[Path]:
    """Returns the files where a mistake may show if it's repaired in `changed`."""
    module = _nearest_module_files(changed, checkout)
    if repair.kind is Kind.VALUE:
        is_shared = changed.suffix != ".tf" or any(name in changed.name for name in _SHARED_FILE_NAMES)
        return [changed] if changed.exists() and not is_shared else module

    itself = [changed] if changed.exists() and changed.suffix in (".tf", ".tfvars") else []
    if repair.kind is Kind.SYNTAX:
        return itself

    # The whole module is searched, because a name is often repaired in another file, for example by declaring it.
    if repair.wrong_name:
        return itself + [file for file in module if repair.wrong_name.encode() in file.read_bytes()]
    return itself + module


def _nearest_module_files(changed: Path, checkout: Path) -> list[Path]:
    for folder in changed.parents:
        if folder.is_relative_to(checkout) and (files := _module_files(folder)):
            return files
    return []


def _module_files(folder: Path) -> list[Path]:
    return [file for file in folder.glob("*.tf") if file.exists()]  # A symbolic link may be broken.


def _print_summary(outcomes: Sequence[Outcome]) -> None:
    print(f"\nFound: {_shares(outcomes)}")
    for kind in Kind:
        if of_kind := [outcome for outcome in outcomes if outcome.repair.kind is kind]:
            print(f"  {kind.value}: {_shares(of_kind)}")
    if fixes := Counter(outcome.first_fix for outcome in outcomes if outcome.first_fix):
        print("First fix, where the author replaced the name:")
        for verdict, count in fixes.most_common():
            print(f"  {verdict}: {count} of {fixes.total()}")


def _shares(outcomes: Sequence[Outcome]) -> str:
    passing = [outcome for outcome in outcomes if outcome.repair.passes_validate]
    if not passing:
        return _share(outcomes)
    return f"{_share(outcomes)}, and {_share(passing)} among those that `validate` passes"


def _share(outcomes: Sequence[Outcome]) -> str:
    found = sum(outcome.found is not None for outcome in outcomes)
    return f"{found} of {len(outcomes)} ({found / len(outcomes):.0%})"


if __name__ == "__main__":
    main()
