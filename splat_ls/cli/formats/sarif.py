"""SARIF 2.1.0, for GitHub's code scanning and other dashboards.

Source: the specification by OASIS, and GitHub's manual, "SARIF support for code scanning", for what it requires.
"""

from __future__ import annotations

import json
import os
import re
from collections.abc import Iterator, Sequence
from hashlib import sha256
from inspect import cleandoc
from pathlib import Path
from typing import Any, Final
from urllib.parse import quote

from splat_ls import __version__
from splat_ls.cli.problem import Problem, Problems
from splat_ls.cli.report import Region, Report, fingerprints, path_in_repository, repository
from splat_ls.lint.rule import LANGUAGE_MANUAL, Rule
from splat_ls.lint.settings import Severity
from splat_ls.rules import RULES

_SCHEMA: Final = "https://json.schemastore.org/sarif-2.1.0.json"
_LEVELS: Final = {Severity.ERROR: "error", Severity.WARNING: "warning"}


def sarif(reports: Sequence[Report], problems: Problems) -> Iterator[str]:
    driver = {
        "name": "splat-ls",
        "version": __version__,
        "informationUri": f"{LANGUAGE_MANUAL}/expressions/splat",
        "rules": [_rule(rule) for rule in RULES],
    }
    folder = repository()
    results = [
        {
            **_result(report, folder),
            "partialFingerprints": {"splat-ls/v1": sha256(repr(fingerprint).encode()).hexdigest()},
        }
        for report, fingerprint in zip(reports, fingerprints(reports, folder), strict=True)
    ]
    invocation = {
        "executionSuccessful": not problems.errors,
        "toolExecutionNotifications": [_notification(level, problem, folder) for level, problem in problems.by_level()],
    }
    run = {
        "tool": {"driver": driver},
        "invocations": [invocation],
        "columnKind": "unicodeCodePoints",
        "results": results,
    }
    yield from json.dumps({"$schema": _SCHEMA, "version": "2.1.0", "runs": [run]}, indent=2).split("\n")


def _rule(rule: Rule) -> dict[str, Any]:
    page = cleandoc(rule.__doc__ or "")
    return {
        "id": rule.code,
        "shortDescription": {"text": rule.summary},
        "fullDescription": {"text": " ".join(page.partition("\n\n")[0].split())},
        "help": {"text": page, "markdown": page},
        "helpUri": rule.url,
        "defaultConfiguration": {"level": _LEVELS.get(rule.severity, "note")},
    }


def _result(report: Report, folder: str) -> dict[str, Any]:
    finding = report.finding
    result: dict[str, Any] = {
        "ruleId": finding.code,
        "level": _LEVELS.get(finding.severity, "note"),
        "message": _message(report.message),
        "locations": [_location(report.region, folder)],
    }
    if report.notes:
        result["relatedLocations"] = _related_locations(report, folder)
    if finding.fixes:
        result["fixes"] = [_fix(report, folder)]
    return result


def _related_locations(report: Report, folder: str) -> list[dict[str, Any]]:
    """Returns the distinct locations of a finding's notes, because the schema rejects a file with duplicates.

    For example, if test.tfvars is a link to dev.tfvars, the notes for both files have the location in dev.tfvars.
    """
    locations = []
    for note in report.notes:
        location = {**_location(note.region, folder), "message": _message(f"{note.words} here")}
        if location not in locations:
            locations.append(location)
    return locations


def _notification(level: str, problem: Problem, folder: str) -> dict[str, Any]:
    notification: dict[str, Any] = {"level": level, "message": _message(str(problem))}
    if problem.path:
        location: dict[str, Any] = {"artifactLocation": {"uri": _uri(problem.path, folder)}}
        if problem.line:
            location["region"] = {"startLine": problem.line}
        notification["locations"] = [{"physicalLocation": location}]
    return notification


def _message(text: str) -> dict[str, str]:
    """Returns a SARIF message, escaped so that viewers don't fill in `{0}`, or turn `[text](url)` into a link."""
    # Only escape brackets if they could form a link, because a viewer might show the backslashes in every `[*]`.
    if "](" in text:
        text = re.sub(r"[\[\]\\]", r"\\\g<0>", text)
    return {"text": text.replace("{", "{{").replace("}", "}}")}


def _fix(report: Report, folder: str) -> dict[str, Any]:
    fix = report.finding.fixes[0]
    replacements = [
        {"deletedRegion": _region(report.region_of(edit.span)), "insertedContent": {"text": edit.text}}
        for edit in fix.edits
    ]
    change = {"artifactLocation": {"uri": _uri(report.path, folder)}, "replacements": replacements}
    return {"description": _message(fix.title), "artifactChanges": [change]}


def _location(region: Region, folder: str) -> dict[str, Any]:
    return {"physicalLocation": {"artifactLocation": {"uri": _uri(region.path, folder)}, "region": _region(region)}}


def _region(region: Region) -> dict[str, int]:
    start = region.start
    end = region.end
    return {"startLine": start.line, "startColumn": start.column, "endLine": end.line, "endColumn": end.column}


def _uri(path: str, folder: str) -> str:
    """Returns a file's URI, relative to `folder` if possible."""
    relative = path_in_repository(path, folder)
    # On Windows, a file on another drive has no relative path.
    if os.path.isabs(relative):
        return Path(relative).as_uri()
    return quote(relative, errors="surrogateescape")
