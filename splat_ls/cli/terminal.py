"""Prints text that may contain code or file names, which mustn't send commands to a terminal or to a CI log.

`echo` adds colors and line breaks after it has escaped the text. So its callers have nothing to escape.
"""

from __future__ import annotations

from typing import TypeAlias

import click

from splat_ls.base.markup import visible
from splat_ls.base.record import Record


class Styled(Record):
    text: str
    color: str | None = None
    bold: bool | None = None


Line: TypeAlias = str | tuple[str | Styled, ...]


def echo(*lines: Line, err: bool = False) -> None:
    if lines:
        click.echo("\n".join(map(_rendered, lines)), err=err)


def escaped(text: str) -> str:
    """Escapes control characters, and `##[`, which starts a command anywhere in a GitHub log.

    The escape for `##[` is valid in JSON and HCL strings.
    """
    return visible(text).replace("##[", r"##\u005b")


def _rendered(text: Line | Styled) -> str:
    if isinstance(text, str):
        return escaped(text)
    if isinstance(text, Styled):
        return click.style(escaped(text.text), fg=text.color, bold=text.bold)
    return "".join(map(_rendered, text))
