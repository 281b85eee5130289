"""The `fix` command that the summary of `check` or `fix` recommends."""

from __future__ import annotations

import os
import shlex
from collections.abc import Sequence
from pathlib import PurePath
from typing import Final

from splat_ls.cli.options import FileOptions
from splat_ls.cli.report import Report, shown_path
from splat_ls.cli.targets import STDIN
from splat_ls.terraform.index.file_names import is_unnamed_pipe

_MAX_PATHS: Final = 5
"""More paths are replaced by a word to fill in. Their common folder won't do, because it may have unchecked files."""


def recommended_fix(reports: Sequence[Report], paths: Sequence[str], options: FileOptions) -> str:
    """Returns a command that gets the same findings as a check of `paths`, and leaves unchecked files alone."""
    targets = [STDIN] if STDIN in paths else _paths_to_fix(reports, paths)
    return command_line(["splat-ls", "fix"], options, targets)


def command_line(command: Sequence[str], options: FileOptions, targets: list[str]) -> str:
    """Returns `command`, followed by the options that choose rules, files and values, and then by `targets`."""
    words = list(command)
    if options.select:
        words += ["--select", ",".join(options.select)]
    if options.ignore:
        words += ["--ignore", ",".join(options.ignore)]
    # Repeat even an empty `--exclude`, because it overrides the setting `exclude`.
    if options.exclude is not None:
        words += ["--exclude", ",".join(options.exclude)]
    if options.extend_exclude:
        words += ["--extend-exclude", ",".join(options.extend_exclude)]
    if options.force_exclude:
        words.append("--force-exclude")
    if options.with_ignored:
        words.append("--no-gitignore")
    if options.config:
        words += ["--config", shown_path(options.config)]
    var_files = ["FILE" if is_unnamed_pipe(file.path) else shown_path(file.path) for file in options.var_files]
    for var_file in _abridged(var_files, "FILE..."):
        words += ["--var-file", var_file]
    if options.stdin_filename:
        words += ["--stdin-filename", options.stdin_filename]
    if targets != [os.curdir]:
        words += _abridged(targets, "PATH...")
    return shlex.join(words)


def _abridged(paths: list[str], stand_in: str) -> list[str]:
    return paths if len(paths) <= _MAX_PATHS else [stand_in]


def _paths_to_fix(reports: Sequence[Report], paths: Sequence[str]) -> list[str]:
    """Returns a path for each fixable file: the folder in `paths` that contains the file, or else the file itself.

    Repeating `paths` isn't enough. Given a tfvars file, `check` covers the file's whole module, but `fix` doesn't.
    If `envs` only holds tfvars, `check envs` reports findings in `main.tf`, but `fix envs` changes nothing.
    """
    given = set(map(os.path.abspath, paths))
    targets = set()
    for file in {report.path for report in reports if report.finding.best_fix}:
        folders = map(str, PurePath(file).parents)
        targets.add(next((folder for folder in folders if folder in given), file))
    return sorted(map(shown_path, targets))
