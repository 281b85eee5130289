"""`--update-baseline`: accepts the current findings, and drops the entries that are obsolete."""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import product

from splat_ls.base.record import replace
from splat_ls.cli.baseline.entries import Entry, Matching, entry_for, without_line
from splat_ls.cli.baseline.storage import DamagedBaselineError, by_file, folder_of, read_baseline, write_baseline
from splat_ls.cli.linter import Linter, quiet_workspace
from splat_ls.cli.report import Report
from splat_ls.cli.selection import Selection
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.lint.settings import Settings
from splat_ls.rules import RULES
from splat_ls.runner.tfvars_checker import check_tfvars
from splat_ls.terraform.index.file_names import is_linted, module_folder
from splat_ls.terraform.module.module import Module
from splat_ls.workspace.call_graph import descendants
from splat_ls.workspace.effective_settings import Overrides
from splat_ls.workspace.files import VarFile, is_missing
from splat_ls.workspace.workspace import Workspace


def update_baseline(path: str, reports: Sequence[Report], checked: Iterable[str], linter: Linter) -> None:
    """Adds findings to a baseline, and only drops the entries that this run shows to be obsolete.

    The entries of a file that wasn't checked stay, unless the file has been deleted.
    For example, `check a.tf --update-baseline` keeps the entries of b.tf. `_still_needed` covers the checked files.
    """
    folder = folder_of(path)
    old = _old_entries(path, linter)
    matching = Matching(old, reports, folder)
    entries: Counter[Entry] = Counter()
    for report in reports:
        # Use a set, because the equal uses of a finding share one entry.
        entries.update({_updated_entry(use, matching.by_use[id(use.finding)], linter, folder) for use in report.uses})
    checked_files = set(checked)
    checked_modules = set(map(module_folder, checked_files))
    kept: Counter[Entry] = Counter()
    in_shared_tfvars: dict[str, Counter[Entry]] = {}
    # Leave out the old entries that were just written again, or each update would raise their counts.
    # `taken` can lack such an entry, because two uses of a finding may both hold the first entry that fits.
    for file, unmatched in by_file(old - (matching.taken | entries), folder).items():
        sources = _checked_through(file, checked_modules, linter.workspace)
        if sources and checked_files.issuperset(sources):
            doubtful = unmatched - without_line(unmatched, file, linter.workspace)
            needed = _still_needed(doubtful, sources, linter, folder)
            kept.update(needed)
            is_shared = not is_linted(file) and linter.workspace.module_of_tfvars(file) not in checked_modules
            if is_shared and doubtful != needed:
                in_shared_tfvars[file] = doubtful
        elif not _is_deleted(file):
            kept.update(unmatched)
    if in_shared_tfvars:
        kept |= _of_other_modules(in_shared_tfvars, checked_modules, linter, folder)
    write_baseline(path, entries + kept)


def _old_entries(path: str, linter: Linter) -> Counter[Entry]:
    """Returns the entries of the baseline that's about to be replaced. A missing or damaged baseline has none."""
    try:
        return read_baseline(path)
    except FileNotFoundError:
        # Never replace a file that wasn't read. `write_text` resolves some paths that `open` refuses.
        # For example, `open` refuses a link to `missing/../main.tf`, but `write_text` would replace `main.tf`.
        if os.path.lexists(os.path.realpath(path)):
            raise
        # Require an existing folder, because `write_text` could otherwise create a file that `path` doesn't lead to.
        # For example, if `ci` links to `missing/..`, `write_text` resolves `ci/old.json` to the target of `old.json`.
        if not os.path.isdir(os.path.dirname(path) or os.curdir):
            raise
    except DamagedBaselineError:
        linter.problems.warn(f"{path} was damaged, so none of its entries were kept")
    return Counter()


def _updated_entry(use: Report, earlier: Sequence[Entry], linter: Linter, folder: str) -> Entry:
    """Returns the entry for `use`, which replaces the `earlier` entries that accept `use`.

    The entry keeps the `earlier` environments if this run may miss findings, because those may still fail.
    For example, nothing fails with a prod.tfvars that's encrypted or doesn't parse.
    """
    entry = entry_for(use, folder)
    accepted = [old.environments for old in earlier]
    if not entry.environments or accepted in ([], [entry.environments]) or not _may_miss_findings(use.path, linter):
        return entry
    if not all(accepted):
        return replace(entry, environments=())
    return replace(entry, environments=tuple(sorted(set(entry.environments).union(*accepted))))


def _checked_through(file: str, checked: Iterable[str], workspace: Workspace) -> list[str]:
    """Returns the files that must be checked to get the findings in `file`.

    That's `file` itself, except for a tfvars file, which is checked along with the files of the modules that read it.
    Those are the file's own module, and the modules to which `--var-file` or `var-files` give the file.
    Only the module folders in `checked` count. `_of_other_modules` covers the others.
    """
    if is_linted(file):
        return [file]
    own = workspace.module_of_tfvars(file)
    readers = [module for module in checked if module == own or file in workspace.var_files(module)]
    return [path for module in readers for path in workspace.linted_files(module) if not workspace.is_excluded(path)]


def _of_other_modules(
    unmatched: Mapping[str, Counter[Entry]], checked: Iterable[str], linter: Linter, folder: str
) -> Counter[Entry]:
    """Returns the entries that the variables of other modules still need. `unmatched` has them by tfvars file.

    Every module counts, because another run can give a file to any of them with `--var-file`.
    For example, `check app --var-file vars/prod.tfvars --update-baseline` keeps the file's entries for the module `db`.
    `checked` has the folders of the checked modules.
    """
    entries = sum(unmatched.values(), Counter[Entry]())
    sources = {file: _checked_through(file, checked, linter.workspace) for file in unmatched}
    modules = {module_folder(paths[0]) for paths in sources.values()}
    # The current folder and the baseline's folder count as named, because other runs may have checked all of them.
    roots = sorted({root for module in modules for root in linter.caller_index.roots(module, os.getcwd(), folder)})
    linter.caller_index.scan(roots)
    files = linter.caller_index.files(roots)
    # Use a new workspace without this run's `--exclude`, because another run may check the excluded modules.
    var_files = tuple(VarFile(file, linter.workspace.as_tfvars(file).text) for file in unmatched)
    config = linter.workspace.all_settings.overrides.config
    root_modules = frozenset(map(module_folder, files))
    workspace = quiet_workspace(Overrides(config=config, var_files=var_files, root_modules=root_modules))
    by_module: dict[Module, list[str]] = {}
    for path in sorted(files):
        by_module.setdefault(workspace.module(path), []).append(path)
    # Keep all entries if a module has a broken block, because that block may hide a variable.
    if any(module.sources.index.may_declare_more for module in by_module):
        return entries
    reports: list[Report] = []
    for (module, paths), file in product(by_module.items(), unmatched):
        typed_in = set(paths).difference(sources[file])
        if typed_in and not workspace.is_excluded(file):
            reports += _as_last_var_file(file, module, workspace.settings(paths[0]), typed_in)
    return Matching(entries, reports, folder).taken


def _as_last_var_file(file: str, module: Module, settings: Settings, typed_in: Collection[str]) -> Iterator[Report]:
    """Yields the findings of one of a module's tfvars files, as if no other file replaced its values."""
    trees = dict(module.sources.index.trees)
    trees[file] = trees.pop(file)
    for finding, _ in check_tfvars(file, module.edited(trees.copy), settings, RULES, typed_in):
        yield Report.of(file, trees[file].document, finding)


def _still_needed(unmatched: Counter[Entry], sources: Sequence[str], linter: Linter, folder: str) -> Counter[Entry]:
    """Returns the `unmatched` entries of a checked file that must stay, because their findings may still exist.

    A run can miss a finding because some code can't be read, or because of `--select`, `--ignore` or `--level`.
    `sources` are the files to check for those findings: the file itself, or for a tfvars file, its module's files.
    """
    if any(_may_miss_findings(file, linter) for file in sources):
        return unmatched
    if linter.selection == Selection():
        return Counter()
    unselected = Counter(entry for entry in unmatched.elements() if not linter.selection.includes(entry.code))
    # Check again without the options, and keep the entries of the findings that the options hide.
    # An entry's code can't always tell which those are.
    # For example, `--level` filters by severity, and `fix` may have moved a finding to another rule.
    shown = {(report.finding.code, report.region) for file in sources for report in linter.check(file).reports}
    all_reports = [report for file in sources for report in linter.check(file, selection=Selection()).reports]
    hidden = [report for report in all_reports if (report.finding.code, report.region) not in shown]
    return unselected | Matching(unmatched, hidden, folder).taken


def _may_miss_findings(file: str, linter: Linter) -> bool:
    return _depends_on_an_error(file, linter) or _depends_on_unreadable_code(file, linter.workspace)


def _depends_on_an_error(file: str, linter: Linter) -> bool:
    """Returns whether the run had an error in a file's module, in a module that it calls, or at a whole folder.

    Some types may then be unknown, so findings can be missing.
    """
    paths = {error.path for error in linter.problems.errors if error.path}
    if not paths:
        return False
    # A folder that can't be opened counts for every file, because the folder's content is unknown.
    # For example, the folder may hold a module's caller, its child or its environments.
    # `isfile` is also false for the paths inside such a folder. A missing path hides nothing.
    if not all(os.path.isfile(path) or is_missing(path) for path in paths):
        return True
    failed = set(map(module_folder, paths))
    module = module_folder(file)
    return module in failed or not failed.isdisjoint(descendants(linter.workspace, module))


def _depends_on_unreadable_code(file: str, workspace: Workspace) -> bool:
    """Returns whether a file's findings depend on a file, block or value that can't be read.

    An excluded tfvars file doesn't count, or a module with an encrypted file could never drop an entry.
    """
    if workspace.read_errors(file) or workspace.has_damaged_manifest(file):
        return True
    trees = [workspace.tree(file), *workspace.module(file).sources.revision.values()]
    sections = [section for tree in trees if isinstance(tree, Tree) for section in tree.sections]
    if any(section.is_broken for section in sections):
        # `read_errors` misses a broken block in a test file, because test files aren't part of the module.
        return True
    return any(placed.attribute.value is None for section in sections for placed in section.attributes())


def _is_deleted(file: str) -> bool:
    """Returns whether a file is certainly gone. A file in an unreadable folder may still exist."""
    try:
        os.lstat(file)
    except OSError as error:
        return isinstance(error, FileNotFoundError | NotADirectoryError)
    return False
