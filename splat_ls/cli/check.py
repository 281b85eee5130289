"""`splat-ls check`."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from importlib import import_module
from typing import BinaryIO, Final, TypeAlias

import click

from splat_ls.cli.formats.text import concise, counted, full, statistics, summary
from splat_ls.cli.links import Links
from splat_ls.cli.linter import Linter, Selection
from splat_ls.cli.options import given_paths
from splat_ls.cli.parallel import check_files
from splat_ls.cli.report import Report, echo
from splat_ls.cli.targets import STDIN, STDIN_NAME, find_files
from splat_ls.lint.settings import Severity

Format: TypeAlias = "Callable[[Sequence[Report]], Iterable[str]]"

_FOR_PEOPLE: Final[Mapping[str, Format]] = {"full": full, "concise": concise}
_FOR_PROGRAMS: Final = {"json": "ruff_json", "sarif": "sarif", "github": "github", "gitlab": "gitlab"}
"""Each format is a function in a file of the same name, which is only imported if it's asked for."""


def check_command(
    *,
    paths: tuple[str, ...],
    files_from: BinaryIO | None,
    stdin_filename: str | None,
    force_exclude: bool,
    with_ignored: bool,
    whole_modules: bool,
    select: tuple[str, ...],
    ignore: tuple[str, ...],
    jobs: int | None,
    baseline: str | None,
    update_baseline: bool,
    output_format: str,
    only_count: bool,
    level: str,
    fail_level: str,
    exit_zero: bool,
) -> int:
    """Prints the findings in files and returns the exit status."""
    if update_baseline and not baseline:
        raise click.UsageError("--update-baseline needs --baseline FILE.")
    linter = Linter(Selection(select, ignore, Severity(level)))
    paths = given_paths(paths, files_from, stdin_filename)
    files = find_files(
        linter,
        paths,
        force_exclude=force_exclude,
        with_ignored=with_ignored,
        stdin_name=stdin_filename or STDIN_NAME,
        whole_modules=whole_modules,
    )
    links = Links(linter, files)
    # Only this process has read standard input.
    reports = links.merge(check_files(linter, links.files, 1 if STDIN in paths else jobs))
    is_for_people = output_format in _FOR_PEOPLE
    last = None
    if baseline:
        reports, last = _without_accepted(linter, baseline, reports, files, update=update_baseline)
    if lines := list(_format(output_format, only_count=only_count)(reports)):
        echo("\n".join(lines))
    linter.print_problems()
    if files and (last or reports or not linter.errors):
        echo(last or summary(reports, len(files), has_baseline=baseline is not None), err=not is_for_people)
    if linter.errors:
        return 2
    fails = any(report.finding.severity.reaches(Severity(fail_level)) for report in reports)
    return int(fails and not exit_zero)


def _without_accepted(
    linter: Linter, baseline: str, reports: list[Report], files: Sequence[str], *, update: bool
) -> tuple[list[Report], str | None]:
    """Returns the findings that a baseline doesn't have, and the summary if it was written."""
    from splat_ls.cli.baseline import new_reports, write_baseline  # noqa: PLC0415 (It takes 10 ms.)

    try:
        if not update and os.path.exists(baseline):
            return new_reports(baseline, reports), None
        write_baseline(baseline, reports, files, linter)
    except (OSError, ValueError) as error:
        cause = error.strerror if isinstance(error, OSError) else error
        raise click.BadParameter(f"{baseline}: {cause}.", param_hint="--baseline") from error
    return [], f"Wrote {counted(len(reports), 'finding')} to {baseline}."


def _format(name: str, *, only_count: bool) -> Format:
    if only_count and name != "json":
        return statistics
    if name in _FOR_PEOPLE:
        return _FOR_PEOPLE[name]
    function = "json_statistics" if only_count else _FOR_PROGRAMS[name]
    found: Format = getattr(import_module(f"splat_ls.cli.formats.{_FOR_PROGRAMS[name]}"), function)
    return found
