"""`splat-ls convert`."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from typing import Final

import click

from splat_ls.cli.expression import Snippet
from splat_ls.conversions.conversions import Refusal, convert_to_for, convert_to_legacy, convert_to_splat
from splat_ls.fixes.layout import formatted
from splat_ls.syntax.nodes import For

_FORMS: Final = {"for": "a `for` expression", "splat": "a splat", "legacy": "a legacy splat"}
_CONVERSIONS: Final = {"for": convert_to_for, "splat": convert_to_splat, "legacy": convert_to_legacy}


def convert_command(*, expression: str, form: str, path: str) -> int:
    """Prints an expression in another form and returns the exit status."""
    if expression == "-":
        expression = sys.stdin.read()
    given = expression.strip()
    text = given
    snippet = Snippet(text, path)
    snippet.problems.print()
    while isinstance(result := _convert_next(snippet, form), str):
        text = result
        snippet = Snippet(text, path)
    if text == given:
        if not result and form == "splat":
            result = list(_why_no_splat(snippet))
        click.echo("\n".join(result) or f"Nothing here can be converted to {_FORMS[form]}.", err=True)
        return 1
    for refusal in result:
        click.echo(refusal, err=True)
    click.echo(formatted(text) if "\n" in text else text)
    return 0


def _convert_next(snippet: Snippet, form: str) -> str | list[str]:
    """Converts the next splat or `for`, and returns the new text of the whole expression.

    If nothing more can be converted, returns a list with a message for each refused conversion.
    """
    refusals = []
    for context in snippet.contexts:
        result = _CONVERSIONS[form](context)
        if isinstance(result, Refusal):
            if result.repair:
                click.echo(f"Repaired `{context.one_line_of()}`. {result.reason}.", err=True)
                return snippet.edited(result.repair.edits)
            refusals.append(f"Can't convert `{context.one_line_of()}`. {result.reason}.")
        elif result:
            return snippet.edited(result.edits)
    return refusals


def _why_no_splat(snippet: Snippet) -> Iterator[str]:
    """Yields why each `for` can't become a splat. Only call this if no `for` was converted or refused."""
    for context in snippet.contexts:
        match context.node:
            case For(braces=True):
                reason = "A splat can't build a map"
            case For(condition=condition) if condition:
                reason = "A splat can't filter"
            case For():
                reason = "A splat can only read attributes and indexes of a list's elements"
            case _:
                continue
        yield f"Can't convert `{context.one_line_of()}`. {reason}."
