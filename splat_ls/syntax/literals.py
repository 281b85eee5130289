"""Recognizes plain literals without parsing them. They're most of a module's attributes."""

from __future__ import annotations

import re
from typing import Final

from splat_ls.text.span import RelOffset

_GAP: Final = r"(?:\s|(?:#|//)[^\n]*(?![^\n])|/\*(?:[^*]|\*(?!/))*\*/)"
_STRING: Final = r'"[^"{\\]*"'
_LIST: Final = rf"\[(?:{_GAP}|[,\d]|{_STRING})*\]"
_HEREDOC: Final = r"<<[^{]*"
_LITERAL: Final = re.compile(
    rf"{_GAP}*(?:(?:\d+|true|false|null|\{{{_GAP}*\}}|{_STRING}|{_LIST}){_GAP}*|{_HEREDOC})", re.ASCII
)


def is_literal(text: str, value_start: RelOffset) -> bool:
    """Returns whether a value is a number, keyword or plain text, a list of those, or `{}`. Comments don't matter."""
    return _LITERAL.fullmatch(text, value_start) is not None
