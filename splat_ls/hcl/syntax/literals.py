"""Recognizes plain literals without parsing them. They're most of a module's attributes."""

from __future__ import annotations

import re
from typing import Final

from splat_ls.base.span import RelOffset
from splat_ls.hcl.syntax.lexer import BLOCK_COMMENT

_GAP: Final = rf"(?:\s|(?:#|//)[^\n]*(?![^\n])|{BLOCK_COMMENT})"
_STRING: Final = r'"[^"{\\]*"'
_LIST: Final = rf"\[(?:{_GAP}|[,\d]|{_STRING})*\]"
_HEREDOC: Final = r"<<[^{]*"
_LITERAL: Final = re.compile(
    rf"{_GAP}*(?:(?:\d+|true|false|null|\{{{_GAP}*\}}|{_STRING}|{_LIST}){_GAP}*|{_HEREDOC})", re.ASCII
)
_SINGLE_TOKEN: Final = re.compile(r' *(?:"[^"{\\\r\n]*"|[0-9]+|[a-z]+)')


def surely_parses(text: str, value_start: RelOffset) -> bool:
    """Returns whether a value is a single plain string, number or word, and so can't have a syntax error.

    Parsing all such values would slow `check` by a fifth. `is_literal` is too loose for this purpose, because it also
    accepts the invalid `["a" "b"]`.
    """
    return _SINGLE_TOKEN.fullmatch(text, value_start) is not None


def may_spell_splat(text: str) -> bool:
    """Returns whether a text has a `.*` or `[*`. Most other stars are wildcards, as in `"s3:Get*"`."""
    return ".*" in text or "[*" in text


def is_literal(text: str, value_start: RelOffset) -> bool:
    """Returns whether a value is a plain literal. Comments are ignored.

    A plain literal is a whole number, `true`, `false`, `null`, `{}`, a string, a heredoc, or a list like `[1, "a"]`.
    A string or heredoc with a `{` isn't plain, because it may have an interpolation.

    The pattern is kept simple, so it misses some literals, such as `1.5`, `[true]` and strings with a backslash.
    Those are parsed like any other value.
    """
    return _LITERAL.fullmatch(text, value_start) is not None
