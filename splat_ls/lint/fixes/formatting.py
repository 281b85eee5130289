"""Indents and aligns lines as `tofu fmt` does. Most spacing within a line stays as it's written."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby, pairwise
from typing import TypeAlias

from splat_ls.base.span import Span, TextEdit, apply_edits, difference
from splat_ls.hcl.syntax.lexer import CLOSING, OPENING, Token
from splat_ls.hcl.syntax.unparse import tokens_with_trivia

_Line: TypeAlias = Sequence[Token]


def keep_formatted(text: str, edits: tuple[TextEdit, ...]) -> tuple[TextEdit, ...]:
    """Extends `edits` so that `text`, a file or section, stays formatted. Unformatted text isn't reformatted.

    An edit can change the alignment of the `=` and the comments on neighboring lines.
    """
    edited = apply_edits(text, edits)
    result = formatted(edited)
    if result == edited or formatted(text) != text:
        return edits
    return (difference(text, result),)


def formatted(text: str, margin: str = "") -> str:
    """Returns code with its lines indented and aligned. All lines but the first start with `margin`."""
    lines = _lines(text)
    edits = []
    for line, level in zip(lines, _levels(lines), strict=True):
        if line and line is not lines[0]:
            line_start = text.rfind("\n", 0, line[0].start) + 1
            edits.append(TextEdit(Span(line_start, line[0].start), margin + "  " * level))
        for first, second in pairwise(line):
            # Write `in(a)`, `if(a)` and `if[a]` without a space, as `tofu fmt` does. `in [a]` keeps its space.
            if (first.text, second.text) in (("in", "("), ("if", "("), ("if", "[")):
                edits.append(TextEdit(Span(first.end, second.start), ""))
    text = apply_edits(text, edits)
    text = _aligned(text, _equals_sign)
    return _aligned(text, _trailing_comment)


def indentation_levels(text: str) -> list[int]:
    """Returns the level of indentation that each line should have."""
    return list(_levels(_lines(text)))


def _lines(text: str) -> Sequence[_Line]:
    """Returns the tokens of each line. A line break inside a heredoc or a block comment doesn't start a new line."""
    lines: list[list[Token]] = [[]]
    for token in tokens_with_trivia(text):
        if token.type in ("NEWLINE", "LINE_BREAK"):
            lines.append([])
        else:
            lines[-1].append(token)
    return lines


def _levels(lines: Sequence[_Line]) -> Iterator[int]:
    """Yields the indentation level of each line. A line adds one level, however many brackets it leaves open."""
    opened_on: list[int] = []
    for number, line in enumerate(lines):
        balance = _balance(line)
        if balance < 0:
            del opened_on[balance:]
        yield len(set(opened_on))
        opened_on += [number] * balance


def _balance(tokens: Sequence[Token]) -> int:
    """Returns how many more brackets are opened than closed."""
    return sum((token.type in OPENING) - (token.type in CLOSING) for token in tokens)


def _aligned(text: str, find: Callable[[_Line], int]) -> str:
    """Aligns a token, such as `=`, across consecutive lines. `find` returns its index in a line, or 0 for none."""
    edits: list[TextEdit] = []
    for _, lines in groupby(_lines(text), lambda line: find(line) > 0):
        gaps = [Span(line[at - 1].end, line[at].start) for line in lines if (at := find(line))]
        columns = {gap: gap.start - text.rfind("\n", 0, gap.start) for gap in gaps}
        widest = max(columns.values(), default=0)
        edits += [TextEdit(gap, " " * (widest - column + 1)) for gap, column in columns.items()]
    return apply_edits(text, edits)


def _equals_sign(line: _Line) -> int:
    """Returns the index of the `=` to align, 0 if there's none."""
    at = next((at for at, token in enumerate(line) if token.type == "EQUAL"), 0)
    if _balance(line[at:]):
        # The `=` isn't aligned if the value continues on the next line, as after `tags = {`.
        return 0
    return at


def _trailing_comment(line: _Line) -> int:
    """Returns the index of the line comment to align, 0 if there's none."""
    if line and line[-1].type == "COMMENT" and not line[-1].text.startswith("/*"):
        return len(line) - 1
    return 0
