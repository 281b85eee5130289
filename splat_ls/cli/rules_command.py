"""`splat-ls rules`."""

from __future__ import annotations

import json
from collections.abc import Iterator
from inspect import cleandoc

import click

from splat_ls.rules import RULES


def rules_command(*, output_format: str) -> None:
    """Prints all rules."""
    formats = {"text": _text, "json": _json, "markdown": _markdown}
    click.echo("\n".join(formats[output_format]()))


def _markdown() -> Iterator[str]:
    """Yields the lines of a Markdown table of the rules."""
    yield "| Rule | Severity | What it finds |"
    yield "|---|---|---|"
    yield from (f"| `{rule.code}` | {rule.severity.value} | {rule.summary} |" for rule in RULES)


def _text() -> Iterator[str]:
    yield from (f"{rule.code:<20}  {rule.severity.value:<11}  {rule.summary}" for rule in RULES)


def _json() -> Iterator[str]:
    rules = [
        {
            "code": rule.code,
            "severity": rule.severity.value,
            "summary": rule.summary,
            "url": rule.url,
            "page": cleandoc(rule.__doc__ or ""),
        }
        for rule in RULES
    ]
    yield json.dumps(rules, indent=2)
