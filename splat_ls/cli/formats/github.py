"""Annotations for GitHub Actions.

Source: GitHub's manual, "Workflow commands for GitHub Actions".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from click import format_filename

from splat_ls.cli.report import Report, path_in_repository, repository
from splat_ls.lint.settings import Severity

_COMMANDS: Final = {Severity.ERROR: "error", Severity.WARNING: "warning"}


def github(reports: Sequence[Report]) -> Iterator[str]:
    """Yields a workflow command for each finding.

    The message repeats the location, because the job's log shows nothing but the message.
    """
    folder = repository()
    for report in reports:
        finding = report.finding
        region = report.region
        start = region.start
        end = region.end
        path = _escaped(format_filename(path_in_repository(report.path, folder)))
        path = path.replace(":", "%3A").replace(",", "%2C")
        # GitHub only allows columns if the annotation starts and ends on the same line.
        columns = f",col={start.column},endColumn={end.column}" if start.line == end.line else ""
        command = _COMMANDS.get(finding.severity, "notice")
        place = f"file={path},line={start.line},endLine={end.line}{columns}"
        yield f"::{command} title={finding.code},{place}::{_escaped(f'{region}: {finding.code}: {report.message}')}"


def _escaped(text: str) -> str:
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A")
