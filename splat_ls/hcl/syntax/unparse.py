"""Renders the source and the steps of a traversal.

"Bracket syntax" means `[*]` and `[0]`, as opposed to the legacy `.*` and `.0`.

Replacing `.*` with `[*]` can change the meaning: `x.*.id[0]` is the first ID, but `x[*].id[0]` indexes each ID.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator
from itertools import pairwise
from typing import Final

from splat_ls.hcl.syntax.lexer import BLOCK_COMMENT, Token, lex
from splat_ls.hcl.syntax.nodes import (
    Binary,
    Conditional,
    Expression,
    FullSplatStep,
    IndexStep,
    LegacyIndexStep,
    LegacySplatStep,
    Template,
    Traversal,
    Unary,
    legacy_end,
)

_TRIVIA: Final = re.compile(rf"(?P<COMMENT>{BLOCK_COMMENT}|(?:\#|//)[^\r\n]*)|(?P<LINE_BREAK>\r?\n)")


def bracketed_step(traversal: Traversal, text: str, index: int) -> str:
    """Returns a step in bracket syntax, including the whitespace and comments before it."""
    step = traversal.steps[index]
    before = traversal.steps[index - 1].end if index else traversal.source.end
    gap = text[before : step.start]
    match step:
        case LegacyIndexStep(number=number):
            return f"{gap}[{number}]"
        case LegacySplatStep() | FullSplatStep(misspelt=True):
            return f"{gap}[*]"
        case IndexStep(dotted=True, key=key):
            return f"{gap}[{text[key.start : key.end]}]"
        case _:
            return gap + text[step.start : step.end]


def bracketed_steps(traversal: Traversal, text: str, start: int = 0, end: int | None = None) -> str:
    """Returns the steps `[start, end)` in bracket syntax, even where replacing `.*` changes the meaning."""
    return "".join(bracketed_step(traversal, text, index) for index in range(len(traversal.steps))[start:end])


def equivalent_steps(traversal: Traversal, text: str, start: int = 0, end: int | None = None) -> str:
    """Returns the steps `[start, end)` in bracket syntax, but keeps a `.*` where `[*]` would change the meaning."""
    if end is None:
        end = len(traversal.steps)
    written = ""
    index = start
    while index < end:
        is_legacy = isinstance(traversal.steps[index], LegacySplatStep)
        stop = legacy_end(traversal.steps, index) if is_legacy else index + 1
        if is_legacy and stop < len(traversal.steps):
            written += text[traversal.steps[index].start : traversal.steps[stop - 1].end]
        else:
            written += bracketed_steps(traversal, text, index, stop)
        index = stop
    return written


def equivalent(traversal: Traversal, text: str) -> str:
    """Returns a whole traversal in bracket syntax, but keeps a `.*` where `[*]` would change the meaning."""
    return text[traversal.start : traversal.source.end] + equivalent_steps(traversal, text)


def before_splat(source: Expression, text: str) -> str:
    """Returns the code of `source`, in parentheses if a following `[*]` wouldn't apply to the whole expression."""
    written = text[source.start : source.end]
    takes_splat = isinstance(source, Traversal) and any(isinstance(step, FullSplatStep) for step in source.steps)
    is_heredoc = isinstance(source, Template) and source.heredoc is not None
    if takes_splat or is_heredoc or isinstance(source, Binary | Conditional | Unary):
        return f"({written})"
    return written


def one_line(text: str) -> str:
    """Joins code into one line for a title or a hover. Comments at line ends are dropped, and objects get commas."""
    if "\n" not in text:
        return text.strip()
    text = f"({text}\n)"  # In parentheses, the only NEWLINE tokens are those between the items of objects.
    written = ""
    for previous, token in pairwise(lex(text, lenient=True)):
        gap = text[previous.end : token.start]
        if token.type == "NEWLINE":
            if previous.type not in ("LBRACE", "COMMA", "NEWLINE"):
                written += ","
            continue
        if "\n" in gap or previous.type == "NEWLINE":
            if token.text in (")", "]", "}"):
                written = written.removesuffix(",")
            is_tight = previous.text in ("(", "[") or token.text.startswith((")", "]", ".", "[*"))
            gap = "" if is_tight else " "
        written += gap + re.sub(r"\r?\n\s*", " ", token.text)
    return written[:-1].strip()


def keeps_comments(old: str, new: str) -> bool:
    """Returns whether the comments of `old` are also in `new`."""
    return ("#" not in old and "/" not in old) or _comments(old) <= _comments(new)


def _comments(text: str) -> Counter[str]:
    text = f"({text}\n)"
    tokens = list(tokens_with_trivia(text))
    # Also look inside splat tokens, because the lexer reads `[ /* all */ * ]` as one token.
    for splat in [token for token in tokens if token.type.endswith("SPLAT")]:
        tokens += _trivia(text, splat.start, splat.end)
    return Counter(token.text for token in tokens if token.type == "COMMENT")


def tokens_with_trivia(text: str) -> Iterator[Token]:
    """Yields the lexer's tokens, plus a COMMENT or LINE_BREAK token for each comment or line break that it skips."""
    at = 0
    for token in lex(text, lenient=True):
        yield from _trivia(text, at, token.start)
        yield token
        at = token.end
    yield from _trivia(text, at, len(text))


def _trivia(text: str, start: int, end: int) -> list[Token]:
    return [Token(str(found.lastgroup), *found.span(), found[0]) for found in _TRIVIA.finditer(text, start, end)]
