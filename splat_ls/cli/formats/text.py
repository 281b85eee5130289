"""The formats for people."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final
from unicodedata import combining, east_asian_width

from click import style

from splat_ls.cli.report import BYTE_ORDER_MARK, Report, escape_log_commands
from splat_ls.text.markup import visible

_COLOURS: Final = {"error": "red", "warning": "yellow", "information": "blue", "hint": "cyan"}
_MAX_WIDTH: Final = 120
"""How much of a source line is shown."""


def full(reports: Sequence[Report]) -> Iterator[str]:
    """Yields each finding with its source line, its fix, and the related declaration."""
    for report in reports:
        finding, number = report.finding, report.region.start.line
        gutter = " " * len(str(number))
        yield f"{_head(report)}: {style(visible(finding.message), bold=True)}"
        yield f"{gutter} |"
        line, carets = _excerpt(report)
        yield f"{number} | {line}"
        yield f"{gutter} | {style(carets, fg=_COLOURS[finding.severity.value])}"
        must_choose = finding.fixes and not finding.best_fix
        for fix in finding.fixes[: 2 if must_choose else 1]:
            yield f"{gutter} = {style('help', fg='green')}: {visible(fix.title)}"
        if report.origin:
            yield f"{gutter} = note: {finding.note} at {report.origin}"
        yield ""


def concise(reports: Sequence[Report]) -> Iterator[str]:
    for report in reports:
        yield f"{_head(report)}: {report.message}"


def statistics(reports: Sequence[Report]) -> Iterator[str]:
    """Yields how many findings each rule has, most first."""
    counts = Counter(report.finding.code for report in reports).most_common()
    for code, count in counts:
        yield f"{count:>{len(str(counts[0][1]))}}  {code}"


def summary(reports: Sequence[Report], files: int, *, has_baseline: bool) -> str:
    """Returns how many findings there are, and how to fix them."""
    if not reports:
        return f"No{' new' if has_baseline else ''} findings in {counted(files, 'file')}."
    safe = sum(report.finding.safe_fix is not None for report in reports)
    unsafe = sum(report.finding.best_fix is not None for report in reports) - safe
    found = f"{counted(len(reports), 'finding')} in {counted(len({report.path for report in reports}), 'file')}."
    if safe:
        more = f", {unsafe} more with `--unsafe`" if unsafe else ""
        return f"{found} {subject(safe, len(reports))} can be fixed with `splat-ls fix`{more}."
    return f"{found} {subject(unsafe, len(reports))} can be fixed with `splat-ls fix --unsafe`." if unsafe else found


def subject(number: int, total: int) -> str:
    """Returns how a sentence about some of the findings begins."""
    if number < total:
        return str(number)
    return "It" if total == 1 else "All"


def counted(number: int, noun: str) -> str:
    return f"{number:,} {noun}{'' if number == 1 else 's'}"


def _head(report: Report) -> str:
    severity = report.finding.severity
    label = style(f"{severity.value}[{report.finding.code}]", fg=_COLOURS[severity.value], bold=True)
    return f"{style(str(report.region), bold=True)}: {label}"


def _excerpt(report: Report) -> tuple[str, str]:
    """Returns the source line and the carets below the finding, cut around it if the line is long."""
    line, region = report.lines[0].removeprefix(BYTE_ORDER_MARK), report.region
    start, end = region.start.column - 1, region.end.column - 1
    if region.end.line != region.start.line:
        end = len(line)
    first = max(0, min(start - _MAX_WIDTH // 4, len(line) - _MAX_WIDTH))
    shown = line[first : first + _MAX_WIDTH]
    if not shown.isprintable():
        shown = "".join(character if character.isprintable() else " " for character in shown)
    if first:
        shown = f"…{shown[1:]}"
    if first + _MAX_WIDTH < len(line):
        shown = f"{shown[:-1]}…"
    before, marked = shown[: start - first], shown[start - first : end - first]
    return shown, " " * _width(before) + "^" * max(_width(marked), 1)


def _width(text: str) -> int:
    """Returns how many columns a text takes once it's printed."""
    text = escape_log_commands(text)
    if text.isascii():
        return len(text)
    return sum(0 if combining(character) else 1 + (east_asian_width(character) in "WF") for character in text)
