"""Recognizes HCL identifiers, which consist of Unicode's ID_Start and ID_Continue characters, and hyphens.

Outside of strings and comments, a non-ASCII character is only valid in a name. For speed, the patterns therefore accept
every non-ASCII character. `name_length` does the exact check.
"""

from __future__ import annotations

import re
from typing import Final

PART: Final = r"[^\x00-,./:-@\[-^`{-\x7f]"
"""A character that can continue a name."""

NAME: Final = rf"[^\x00-@\[-^`{{-\x7f]{PART}*"
_NAME: Final = re.compile(NAME)


def is_name(text: str) -> bool:
    return bool(_NAME.fullmatch(text)) and name_length(text) == len(text)


def name_length(text: str) -> int:
    """Returns the length of the longest valid name at the start of `text`, which must match `NAME`."""
    if text.isascii() or text.replace("-", "_").isidentifier():
        return len(text)
    if not text[0].isidentifier():
        return 0
    return next(at for at, part in enumerate(text) if not _is_valid_part(part))


def strip_invalid(text: str) -> str:
    """Returns a match of `NAME` without the invalid characters at its ends. Returns `text` if nothing would be left."""
    invalid = "".join(part for part in text if not _is_valid_part(part))
    return text.strip(invalid) or text


def _is_valid_part(character: str) -> bool:
    return character == "-" or f"_{character}".isidentifier()
