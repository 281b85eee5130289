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
from collections.abc import Hashable, Iterable, Iterator, Sequence
from functools import cache

from splat_ls.base.record import replace
from splat_ls.cli.baseline.entries import Entry, Matching, failing_code, without_line
from splat_ls.cli.baseline.storage import by_file, folder_of, read_baseline
from splat_ls.cli.report import Report, notes
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import in_file
from splat_ls.runner.grouping import by_cause, group_key
from splat_ls.runner.uses import files_with_uses, uses_in
from splat_ls.terraform.index.file_names import module_folder
from splat_ls.workspace.files import Unreadable
from splat_ls.workspace.patterns import relative_path
from splat_ls.workspace.workspace import Workspace


def filter_reports(
    path: str, reports: Sequence[Report], checked: Iterable[str], workspace: Workspace
) -> tuple[list[Report], int]:
    """Returns the findings that a baseline doesn't accept, and the number of its stale entries in the `checked` files.

    An entry is stale if its line is gone, and it accepts no finding.
    Raises OSError or ValueError if the baseline can't be read.
    """
    entries = read_baseline(path)
    folder = folder_of(path)
    # Group the entries by real path, because a linked file only has entries under one of its paths.
    entries_by_target: dict[str, list[Entry]] = {}
    for file, of_file in by_file(entries, folder).items():
        entries_by_target.setdefault(os.path.realpath(file), []).extend(of_file.elements())

    @cache
    def causes_in(file: str) -> tuple[dict[Hashable, Report], Matching]:
        """Returns `_causes` for `file`, and their entries. A file without entries isn't checked.

        The result doesn't depend on which files and rules this run checks.
        """
        of_target = entries_by_target.get(os.path.realpath(file), [])
        own = Counter(replace(entry, path=relative_path(file, folder)) for entry in of_target)
        causes = _causes(file, workspace) if own else {}
        return causes, Matching(own, list(causes.values()), folder)

    def entries_of_cause(report: Report) -> list[Entry]:
        in_module: list[Entry] = []
        in_child: list[Entry] = []
        unclaimed: list[Entry] = []
        for file, key in _uses_of(report, workspace):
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
    unused = entries - matching.taken
    new = []
    for report in reports:
        accepting = matching.entries_of(report)
        # Only look for more entries if they're needed, because `entries_of_cause` checks other files.
        if not accepting or _new_environments(report, accepting):
            accepting += entries_of_cause(report)
            for entry in accepting:
                del unused[entry]
        if not accepting:
            new.append(report)
        elif environments := _new_environments(report, accepting):
            new.append(_for_environments(report, environments, workspace))
    unused_in = by_file(unused, folder)
    stale = [without_line(unused_in[file], file, workspace) for file in checked if file in unused_in]
    return new, sum(map(Counter.total, stale))


def _causes(path: str, workspace: Workspace) -> dict[Hashable, Report]:
    """Maps the `group_key` of each shared cause in a file to one report.

    The report has all uses of the cause in the file, even those that settings or ignore comments hide.
    """
    tree = workspace.tree(path)
    if isinstance(tree, Unreadable):
        return {}
    causes = {}
    for uses in by_cause(uses_in(tree, workspace.module(path), RULES)):
        first, *others = sorted(in_file(uses), key=lambda use: use.span)
        assert first.cause
        finding = replace(first, other_uses=tuple(others))
        causes[group_key(uses[0][0], first.cause)] = Report.of(path, tree.document, finding)
    return causes


def _uses_of(report: Report, workspace: Workspace) -> Iterator[tuple[str, Hashable]]:
    """Yields `(path, key)` for each file that may have uses of a finding's cause.

    If the file does have uses, `_causes(path)[key]` is their report.
    """
    cause = report.finding.cause
    tree = workspace.tree(report.path)
    if cause is None or isinstance(tree, Unreadable):
        return
    section_start = tree.starts[tree.section_at(report.finding.anchor)]
    yield report.path, group_key(section_start, cause)
    for path, _, cause_there in files_with_uses(cause, workspace.module(report.path)):
        yield path, cause_there


def _for_environments(report: Report, environments: tuple[str, ...], workspace: Workspace) -> Report:
    """Returns a finding that's only new in `environments`, with a message that names those.

    The finding moves to the first use that fails in one of `environments`, because most formats show no notes.
    For example, GitHub would otherwise annotate the line that's accepted for dev, and not the line that fails in prod.
    """
    use = next(use.finding for use in report.uses if set(use.finding.environments).intersection(environments))
    finding = replace(use, parts=replace(use.parts, new_files=environments), severity=report.finding.severity)
    return Report.of(report.path, report.document, finding, notes(report.path, finding, workspace))


def _new_environments(report: Report, accepting: Sequence[Entry]) -> tuple[str, ...]:
    """Returns the environments that fail at any use of a finding, and that none of the `accepting` entries accepts."""
    if not all(entry.environments for entry in accepting):
        return ()
    failing = {name for use in report.uses for name in use.finding.environments}
    return tuple(sorted(failing.difference(*(entry.environments for entry in accepting))))
