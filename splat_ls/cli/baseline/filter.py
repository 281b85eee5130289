"""Decides which findings a baseline accepts.

`entries.py` hands out the entries of a finding's own file. A finding also gets entries through its cause:

- It gets the entries of the cause's uses in the module's other files.
- If the cause has an entry in a child module, the finding needs an entry too, but the line needn't fit.
  The finding gets each unclaimed entry in its module whose `expression` is its `failing_code`, such as `module.app`.
  So a call stays accepted if its underline moves to another argument, but a call without an entry is new.

A finding is new if it gets no entry, or if it fails in an environment that none of its entries accepts.
"""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Hashable, Sequence
from functools import cache

from splat_ls.base.record import replace
from splat_ls.cli.baseline.entries import Entry, Matching, failing_code
from splat_ls.cli.baseline.storage import by_file, folder_of, read_baseline
from splat_ls.cli.linter import Linter
from splat_ls.cli.report import Report
from splat_ls.terraform.index.file_names import module_folder
from splat_ls.workspace.patterns import relative_path


def new_reports(path: str, reports: Sequence[Report], linter: Linter) -> list[Report]:
    """Returns the findings that a baseline doesn't accept. Raises OSError or ValueError if it can't be read."""
    entries = read_baseline(path)
    folder = folder_of(path)
    # Group the entries by real path, because a linked file only has entries under one of its paths.
    entries_by_target: dict[str, list[Entry]] = {}
    for file, of_file in by_file(entries, folder).items():
        entries_by_target.setdefault(os.path.realpath(file), []).extend(of_file.elements())

    @cache
    def causes_in(file: str) -> tuple[dict[Hashable, Report], Matching]:
        """Returns `Linter.causes` for `file`, and their entries. A file without entries isn't checked.

        The result doesn't depend on which files and rules this run checks.
        """
        of_target = entries_by_target.get(os.path.realpath(file), [])
        own = Counter(replace(entry, path=relative_path(file, folder)) for entry in of_target)
        causes = linter.causes(file) if own else {}
        return causes, Matching(own, list(causes.values()), folder)

    def entries_of_cause(report: Report) -> list[Entry]:
        in_module: list[Entry] = []
        in_child: list[Entry] = []
        unclaimed: list[Entry] = []
        for file, key in linter.uses_of(report):
            causes, matching = causes_in(file)
            of_cause = matching.entries_of(causes[key]) if key in causes else []
            if module_folder(file) == module_folder(report.path):
                in_module += of_cause
                unclaimed += matching.unclaimed
            else:
                in_child += of_cause
        if in_child:
            call = failing_code(report)
            in_module += [entry for entry in unclaimed if entry.expression == call]
        return in_module

    matching = Matching(entries, reports, folder)
    new = []
    for report in reports:
        accepting = matching.entries_of(report)
        # Only look for more entries if they're needed, because `entries_of_cause` checks other files.
        if not accepting or _new_environments(report, accepting):
            accepting += entries_of_cause(report)
        if not accepting:
            new.append(report)
        elif environments := _new_environments(report, accepting):
            new.append(_for_environments(report, environments, linter))
    return new


def _for_environments(report: Report, environments: tuple[str, ...], linter: Linter) -> Report:
    """Returns a finding that's only new in `environments`, with a message that names those.

    The finding moves to the first use that fails in one of `environments`, because most formats show no notes.
    For example, GitHub would otherwise annotate the line that's accepted for dev, and not the line that fails in prod.
    """
    use = next(use.finding for use in report.uses if set(use.finding.environments).intersection(environments))
    finding = replace(use, parts=replace(use.parts, new_files=environments), severity=report.finding.severity)
    return Report.of(report.path, report.document, finding, linter.notes(report.path, finding))


def _new_environments(report: Report, accepting: Sequence[Entry]) -> tuple[str, ...]:
    """Returns the environments that fail at any use of a finding, and that none of the `accepting` entries accepts."""
    if not all(entry.environments for entry in accepting):
        return ()
    failing = {name for use in report.uses for name in use.finding.environments}
    return tuple(sorted(failing.difference(*(entry.environments for entry in accepting))))
