"""Text from the user's code in sentences, so that no editor takes it for Markdown."""

from __future__ import annotations

import re
from typing import Final

_INVISIBLE: Final = "[\x00-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ud800-\udfff\U000e0000-\U000e007f]"
"""Control characters, line ends, and what changes the direction of the text around it."""
_CODE_SPAN: Final = re.compile(r"(`+)(?P<code>.+?)\1")
_REFERENCE_OR_OPERATOR: Final = re.compile(r"[\w.\[\]*-]+|[+/%<>=!&|]{1,2}")


def visible(text: str) -> str:
    """Returns text on one line, with escapes like HCL's for characters that would change how the rest looks."""
    return text if text.isprintable() else re.sub(_INVISIBLE, lambda found: _escape(ord(found.group())), text)


def code_span(text: str) -> str:
    """Returns code as a part of a sentence: in more backticks than there are in it (CommonMark, "Code spans")."""
    fence = _fence(text, 1)
    gap = " " if text.startswith("`") or text.endswith("`") or (text[:1] == text[-1:] == " ") else ""
    return f"{fence}{gap}{visible(text)}{gap}{fence}"


def code_block(text: str, language: str) -> str:
    """Returns code on lines of its own, which nothing in it can end."""
    fence = _fence(text, 3)
    lines = "\n".join(map(visible, text.split("\n")))
    return f"{fence}{language}\n{lines}\n{fence}"


def _fence(text: str, least: int) -> str:
    """Returns more backticks than there are in a row in `text`."""
    return "`" * max(least, 1 + max(map(len, re.findall("`+", text)), default=0))


def _escape(code: int) -> str:
    short = {9: r"\t", 10: r"\n", 13: r"\r"}.get(code)
    return short or (f"\\u{code:04x}" if code <= 0xFFFF else f"\\U{code:08x}")


def with_names_only(message: str) -> str:
    """Elides each piece of code in a message that isn't an operator or a plain reference, such as `hosts[0].ip`."""
    return _CODE_SPAN.sub(lambda span: span[0] if _REFERENCE_OR_OPERATOR.fullmatch(span["code"]) else "`…`", message)
