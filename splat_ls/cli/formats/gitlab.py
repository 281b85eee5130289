"""Code quality reports for GitLab.

Source: GitLab's manual, "Code Quality report format".
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from hashlib import sha256
from typing import Final

from splat_ls.cli.report import Report, fingerprints, path_in_repository, repository
from splat_ls.lint.settings import Severity
from splat_ls.workspace.patterns import relative_path

_SEVERITIES: Final = {Severity.ERROR: "critical", Severity.WARNING: "major"}


def gitlab(reports: Sequence[Report]) -> Iterator[str]:
    folder = repository()
    issues = [
        {
            "description": _description(report, folder),
            "check_name": report.finding.code,
            "fingerprint": sha256(repr(fingerprint).encode()).hexdigest(),
            "severity": _SEVERITIES.get(report.finding.severity, "minor"),
            "location": {"path": path_in_repository(report.path, folder), "lines": {"begin": report.region.start.line}},
        }
        for report, fingerprint in zip(reports, fingerprints(reports, folder), strict=True)
    ]
    yield from json.dumps(issues, indent=2).split("\n")


def _description(report: Report, folder: str) -> str:
    """Returns a finding's message.

    For a link, the link's path comes first, because several modules can link to the same file.
    """
    path = relative_path(report.path, folder)
    if path == path_in_repository(report.path, folder):
        return report.message
    return f"{path}: {report.message}"
