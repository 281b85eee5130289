"""HCL's names: the specification's ID_Start and ID_Continue, and hyphens.

Outside of strings and comments, characters beyond ASCII can only belong to names. So the patterns take all of them,
which keeps searches quick, and `name_length` tells whether they really do.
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
    """Returns how much of a match of `NAME` is a name."""
    if text.isascii() or text.replace("-", "_").isidentifier():
        return len(text)
    if not text[0].isidentifier():
        return 0
    return next(at for at, part in enumerate(text) if part != "-" and not f"_{part}".isidentifier())
