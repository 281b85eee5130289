"""Completes an expression that ends too early, as it does at the cursor while people type."""

from __future__ import annotations

from itertools import pairwise
from typing import Final

from splat_ls.base.span import RelOffset
from splat_ls.hcl.syntax.lexer import INVALID, Token, lex

_CLOSERS: Final = {"LBRACK": "]", "LPAR": ")", "LBRACE": "}", "OPEN_QUOTE": '"', "INTERPOLATION": "}", "CONTROL": "}"}
_LOOPS: Final = {"LBRACK": " : null", "LBRACE": " : null => null"}
_CLOSING: Final = frozenset({"RBRACK", "RPAR", "RBRACE", "CLOSE_QUOTE", "CLOSE_SEQUENCE", "CLOSE_HEREDOC"})
_DIRECTIVES: Final = {"if": "%{ endif }", "for": "%{ endfor }"}


def finished(text: str, start: RelOffset = 0) -> str:
    """Appends the code that completes an expression: `f(a ? [b` becomes `f(a ? [b] : null)`.

    The expression begins at `start`. Earlier syntax errors aren't repaired, so the result may still not parse.
    """
    missing: list[str] = []
    end = Token(INVALID, len(text), len(text), "")
    for token, after in pairwise([*lex(text, start), end]):
        _read(token, after.text, missing)
    return text + "".join(reversed(missing))


def _read(token: Token, after: str, missing: list[str]) -> None:
    """Updates `missing`, the stack of texts to append, for one token. `after` is the text of the next token."""
    top = missing[-1] if missing else ""
    if token.type == "CONTROL":
        if after in _DIRECTIVES:
            missing.append(_DIRECTIVES[after])
        elif after.startswith("end") and top:
            missing.pop()
    if token.type in _CLOSERS:
        missing.append(_CLOSERS[token.type])
    if token.type in _LOOPS and after == "for":
        missing.append(_LOOPS[token.type])
    elif token.type == "OPEN_HEREDOC":
        missing.append(f"\n{token.text.strip('<-').strip()}\n")
    elif token.type == "QUESTION":
        missing.append(" : null")
    elif token.type == "COLON" and " : null" in top:
        missing.pop()
        if " => null" in top:
            # After its colon, a `for` in braces still needs `=> value`, as in `{ for o in x : o.name`.
            missing.append(" => null")
    elif (token.type == "ARROW" and " => null" in top) or (token.type in _CLOSING and top):
        missing.pop()
