"""Decides what the command line does with code that it can't parse or read.

A syntax error is a `syntax-error` finding, in a checked file and in a tfvars file that a checked module reads.
It's hidden like any other finding, with two exceptions, because broken code can hide the other findings:
`--select` doesn't leave it out (selection.py), and no baseline accepts it (baseline/storage.py).
`fix` prints the finding as a warning.

The rest has no finding:

    Code                                                        Result
    a checked file that can't be opened or decoded              error
    a checked module's broken JSON or override file             error
    a broken `--var-file`                                       error, as the option is read (options.py)
    a named, broken tfvars file that no module reads            error
    a checked module's tfvars file that can't be opened         error, but only a warning in `fix`
    valid code that's nested too deeply                         warning
    a broken file that a checked file depends on                warning
    a tfvars file that's too large, or whose finding is hidden  warning
    an excluded tfvars file, even a named one                   nothing

An error gives status 2. So does a warning with `--strict`. The summary counts the files that weren't read in full.
"""

from __future__ import annotations

import os
from collections.abc import Collection, Iterable
from typing import Final

from splat_ls.base.record import replace
from splat_ls.cli.problem import Problem, Problems
from splat_ls.cli.report import Report
from splat_ls.cli.selection import Selection
from splat_ls.hcl.syntax.parse_errors import ParseError, ParseErrorKind
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import comments_in
from splat_ls.runner.message import Message
from splat_ls.runner.syntax_error import InvalidSyntax
from splat_ls.runner.tfvars_checker import unreadable_tfvars
from splat_ls.terraform.index.data_tree import declaration_error, read_error
from splat_ls.terraform.index.file_names import is_linted, is_lock_file, is_module_file, is_override, module_folder
from splat_ls.workspace.files import Unreadable
from splat_ls.workspace.workspace import Workspace

_HOW_TO_SKIP: Final = "To skip this file, add it to the `exclude` setting"


def record_parse_errors(path: str, tree: Tree, errors: Iterable[ParseError], problems: Problems) -> None:
    """Records which code of a checked file stays unchecked. `check_file` has made the findings of the `errors`."""
    for error in errors:
        problems.with_syntax_errors.add(path)
        if error.kind not in (ParseErrorKind.READABLE, ParseErrorKind.CHARACTER):
            problems.coverage.unread.add(path)
        offsets = error.span.start, error.anchor
        if error.kind is ParseErrorKind.UNSUPPORTED and not comments_in(tree, RULES).hides(InvalidSyntax.code, offsets):
            problems.warn(error.reason, path, tree.document.line_at(error.span.start) + 1, unread_file=path)


def check_unreadable_inputs(path: str, workspace: Workspace, selection: Selection, problems: Problems) -> list[Report]:
    """Returns the syntax errors of the tfvars files that `path` depends on. Other unreadable files get a problem."""
    reports: list[Report] = []
    folder = module_folder(path)
    problems.coverage.unread.update(workspace.module(path).sources.read_errors)
    for file, error in workspace.read_errors(path).items():
        is_own = is_module_file(file) and module_folder(file) == folder
        # These files of the checked module get an error, unless they're excluded:
        # - A JSON file. It's never checked by itself, so nothing else would make the run fail.
        # - An override file. It could change any block, so the whole module is unknown.
        # An override file is only unreadable if its block structure is broken, as by a stray `}`.
        # A value that doesn't parse, such as `a = 1 2`, is an ordinary syntax error there.
        if is_own and (is_override(file) or not is_linted(file)) and not workspace.is_excluded(file):
            problems.error(error.reason, file, error.line)
        elif found := _syntax_error_in_tfvars(file, folder, workspace, selection):
            reports.append(found)
            problems.with_syntax_errors.add(file)
        else:
            problems.unreadable.append(Problem(error.reason, file, error.line, unread_file=file))
    return reports


def warn_of_broken_declarations(path: str, workspace: Workspace, skip: Collection[str], problems: Problems) -> None:
    """Warns of the declarations that don't parse, in a file's module and in the modules that it calls.

    A broken declaration hides the mistakes in its uses, and its own file may not be among the checked files.
    For example, `check main.tf` misses `var.host.nmae` if the variable's `type` in variables.tf lacks a `)`.
    `skip` has the files whose own check reports their syntax errors.
    """
    for file, tree in workspace.module(path).sources.revision.items():
        if file not in skip and is_linted(file) and (error := declaration_error(tree)):
            if not workspace.is_excluded(file):
                problems.unreadable.append(Problem(error.reason, file, error.line, unread_file=file))
            problems.coverage.unread.add(file)


def reject_unopened_tfvars(path: str, workspace: Workspace, problems: Problems) -> None:
    """Records an error for each tfvars file of a file's module that can't be opened, because no plan can use it."""
    for file in filter(_holds_values, workspace.read_errors(path)):
        content = workspace.tree(file)
        if isinstance(content, Unreadable) and content.is_refused:
            problems.error(f"{content.reason}. {_HOW_TO_SKIP}", file)


def reject_unreported_tfvars(named: Iterable[str], workspace: Workspace, problems: Problems) -> None:
    """Records an error for each broken file in `named` that the check hasn't reported, or a commit hook would pass.

    For example, no module reads a tfvars file that Git ignores.
    """
    reached = set(map(os.path.realpath, problems.coverage.unread))
    rejected = {os.path.realpath(error.path) for error in problems.errors if error.path}
    for file in named:
        real = os.path.realpath(file)
        is_reported = real in rejected or (real in reached and _is_opened(file, workspace))
        if not is_reported and not workspace.is_excluded(file) and (error := workspace.tfvars_error(file)):
            problems.error(error.reason, file, error.line)


def _syntax_error_in_tfvars(file: str, folder: str, workspace: Workspace, selection: Selection) -> Report | None:
    """Returns the finding of an unreadable input of the module in `folder`. None if it's hidden, or there's none."""
    if not _holds_values(file) or not _is_opened(file, workspace):
        return None
    tree = workspace.as_tfvars(file)
    error = read_error(tree)
    if error is None:
        return None  # The file is valid, and only beyond the limit of environments.
    settings = selection.applied(workspace.syntax_settings(file, folder))
    for _, finding in unreadable_tfvars(tree, error, settings, RULES):
        if finding.severity.reaches(selection.level):
            advised = Message(f"{error.reason}. {_HOW_TO_SKIP}")
            return Report.of(file, tree.document, replace(finding, parts=advised))
    return None


def _holds_values(file: str) -> bool:
    """Returns whether a module's input is a tfvars file."""
    # Don't test for `.tfvars`, because `var-files` can list any name, such as `prod.vars`.
    return not is_module_file(file) and not is_lock_file(file)


def _is_opened(file: str, workspace: Workspace) -> bool:
    """Returns False if a file is too large or can't be opened. Such a file may be valid, so it has no syntax error."""
    content = workspace.tree(file)
    return not isinstance(content, Unreadable) or content.is_invalid_text
