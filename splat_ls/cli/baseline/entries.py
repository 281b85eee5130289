"""The entries of a baseline: what a finding stores, and which entries accept it in a later check.

One cause, such as a wrong local, can fail at several uses. Each use stores an `Entry`.
The entry lists the environments that fail, but only if the use's message names an environment.

An entry *fits* a use if all of these hold:

- The entry has the use's file.
- The entry has the use's rule, or one of its `other_codes`.
- The entry has the use's first line, in any spelling (see `stored_lines.py`). Line numbers don't matter.
- The entry has no `expression`, or either that or the use's `failing_code` has all tokens of the other.

Entries are counted, so two equal entries only go to two findings. They're handed out in three rounds, in source order:

1. An unchanged use claims the entry that it would store today. A claimed entry accepts nothing else.
2. A finding's first use takes a fitting entry that has the finding's current rule.
3. Every other use takes any fitting entry. The findings that already have an entry go first.

A finding is accepted if any of its uses has an entry, but only in the environments that those entries list.
An entry that lists no environment accepts them all.
A use that takes an entry in round 2 or 3 gets the environments of all unclaimed entries that fit.
That's because nothing shows which of several equal lines an unclaimed entry was written for.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from itertools import product

from splat_ls.base.record import Record
from splat_ls.cli.baseline.stored_lines import StoredLines, is_same_code, stored_text
from splat_ls.cli.report import Report
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.terraform.index.file_names import is_linted
from splat_ls.terraform.module.locations import FailingCode
from splat_ls.workspace.patterns import relative_path
from splat_ls.workspace.workspace import Workspace


class Entry(Record, order=True):
    """An accepted use of a finding.

    An entry only stores code and file names, because a message or a cause can change after a harmless edit.
    For example, another variable can get the blame once `var.a ? 1 : 0` becomes `var.b && var.a ? 1 : 0`.

    So an entry can hide a later mistake at the same place. For example:

    - The entry for "The module requires `a`" also accepts "The module requires `a` and `b`" at that call.
    - The entry for an unknown key in a tfvars object accepts any one unknown key there, such as `bar` instead of `foo`.
    """

    path: str
    """Relative to the baseline's folder."""

    code: str

    text: str
    """The use's line of code, as `stored_text` shortens it."""

    expression: str = ""
    """The use's `failing_code`, as `stored_text` shortens it."""

    environments: tuple[str, ...] = ()
    """The tfvars files that fail, relative to the module's folder. If empty, the entry accepts every environment."""


def entry_for(use: Report, folder: str) -> Entry:
    """Returns the entry that a new baseline in `folder` has for `use`."""
    finding = use.finding
    # Only store the environments if the message names one.
    # Any other finding is about what all environments share, such as a default or a type.
    # Adding an environment would bring such a finding back, although the mistake is the same.
    names_environment = not set(finding.parts.files).isdisjoint(finding.environments)
    return Entry(
        relative_path(use.path, folder),
        finding.code,
        stored_text(use.line),
        expression=stored_text(failing_code(use)),
        environments=finding.environments if names_environment else (),
    )


def failing_code(use: Report) -> str:
    """Returns the code that tells a use from the others on its line. That's usually the underline's first line."""
    finding = use.finding
    # For a failure in a child module, name the call, because the underline moves between `source` and the arguments.
    # For example, if two switches are off, `source` is underlined. Once one is on, the other's argument is underlined.
    # Add a misspelled name, because one argument can have a finding for each typo.
    if isinstance(finding.origin, FailingCode):
        return f"module.{finding.origin.calls[0]} {finding.typo_in_module or ''}".rstrip()
    if finding.cause or finding.as_cause:
        return use.document.text[finding.span.start : finding.span.end].partition("\n")[0]
    # A finding without a cause stores no code, because there are no causes to tell apart.
    # That includes every finding in a tfvars file, whose text may be secret.
    return ""


def without_line(entries: Counter[Entry], file: str, workspace: Workspace) -> Counter[Entry]:
    """Returns the `entries` of `file` whose line is gone. Only the text decides, so every checkout gets one answer.

    The result is empty for a tfvars file, because its entries store no lines.
    """
    tree = workspace.tree(file)
    if not is_linted(file) or not isinstance(tree, Tree):
        return Counter()
    stored = StoredLines(entry.text for entry in entries)
    present = {text for line in re.split(r"[\r\n]", tree.text) for text in stored.matching(line)}
    return Counter({entry: count for entry, count in entries.items() if entry.text not in present})


class Matching:
    """The result of handing out a baseline's entries to the uses of some findings.

    An entry can go to as many findings as its count. The uses of a finding share the entry.
    """

    def __init__(self, entries: Counter[Entry], reports: Sequence[Report], folder: str) -> None:
        self._entries = entries
        self._folder = folder
        self._stored_lines = StoredLines(entry.text for entry in entries)
        self._by_line: dict[tuple[str, str, str], list[Entry]] = defaultdict(list)
        for entry in sorted(entries):
            self._by_line[entry.path, entry.code, entry.text].append(entry)
        self._holders: dict[Entry, set[int]] = defaultdict(set)
        """Maps each entry to the `id` of each `Report` that has it."""
        self.by_use: dict[int, list[Entry]] = defaultdict(list)
        """Maps the `id` of each use's `Finding` to the entries that accept the use."""
        self._hand_out(reports)

    @property
    def taken(self) -> Counter[Entry]:
        """The entries that have a finding."""
        return Counter({entry: len(holders) for entry, holders in self._holders.items()})

    def entries_of(self, report: Report) -> list[Entry]:
        """Returns the entries that accept any use of a finding."""
        return [entry for use in (report.finding, *report.finding.other_uses) for entry in self.by_use[id(use)]]

    def _hand_out(self, reports: Sequence[Report]) -> None:
        # Go in source order, so that a line's only entry always goes to the same finding, however `reports` is sorted.
        in_order = sorted(reports, key=lambda report: report.finding.span)
        uses = [(report, use) for report in in_order for use in report.uses]
        for report, use in uses:
            entry = entry_for(use, self._folder)
            if self._hold(entry, report):
                self.by_use[id(use.finding)] = [entry]
        self.unclaimed = self._entries - self.taken
        """The entries that round 1 has left over."""

        # Other rules and later uses wait for round 3, so that they can't take the entry of a neighbor's first use.
        for report in in_order:
            self._take(report, [report.finding.code], report)

        # The accepted findings go first, because their spare entries would accept a new failure or a copy of the code.
        for report, use in sorted(uses, key=lambda pair: not self.entries_of(pair[0])):
            self._take(use, (use.finding.code, *use.finding.other_codes), report)

    def _take(self, use: Report, codes: Iterable[str], report: Report) -> None:
        """Lets `use`, which is a use of `report`, take an unclaimed entry with one of `codes`, unless it has one."""
        if self.by_use[id(use.finding)]:
            return
        path = relative_path(use.path, self._folder)
        keys = product([path], codes, self._stored_lines.matching(use.line))
        on_line = [entry for key in keys for entry in self._by_line[key] if entry in self.unclaimed]
        fitting = [entry for entry in on_line if is_same_code(entry.expression, failing_code(use))]
        if any(self._hold(entry, report) for entry in fitting):
            self.by_use[id(use.finding)] = fitting

    def _hold(self, entry: Entry, report: Report) -> bool:
        """Gives `entry` to `report` if the entry's count allows that. Returns whether `report` has the entry."""
        holders = self._holders[entry]
        if len(holders) < self._entries[entry]:
            holders.add(id(report))
        return id(report) in holders
