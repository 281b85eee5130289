"""Quotes the user's code in messages and hovers, so that editors don't render the code as Markdown."""

from __future__ import annotations

import re
from typing import Final

_INVISIBLE: Final = "[\x00-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ud800-\udfff\U000e0000-\U000e007f]"
"""Control characters, line ends, and invisible characters such as bidirectional overrides."""
_CODE_SPAN: Final = re.compile(r"(`+)(?P<code>.+?)\1")
_REFERENCE_OR_OPERATOR: Final = re.compile(r"[\w.\[\]*-]+|[+/%<>=!&|]{1,2}")


def visible(text: str) -> str:
    """Replaces line ends and invisible characters with HCL escapes, so they can't distort the surrounding text."""
    return text if text.isprintable() else re.sub(_INVISIBLE, lambda found: _escape(ord(found.group())), text)


def code_span(text: str) -> str:
    """Returns `text` as a Markdown code span. The delimiter is longer than any run of backticks in `text`."""
    fence = _fence(text, 1)
    gap = " " if text.startswith("`") or text.endswith("`") or (text[:1] == text[-1:] == " ") else ""
    return f"{fence}{gap}{visible(text)}{gap}{fence}"


def code_block(text: str) -> str:
    """Returns `text` as a Markdown block of Terraform code. The fence is longer than any run of backticks in `text`."""
    fence = _fence(text, 3)
    lines = "\n".join(map(visible, text.split("\n")))
    return f"{fence}terraform\n{lines}\n{fence}"


def _fence(text: str, least: int) -> str:
    """Returns a run of `least` or more backticks that's longer than any run in `text`."""
    return "`" * max(least, 1 + max(map(len, re.findall("`+", text)), default=0))


def _escape(code: int) -> str:
    short = {9: r"\t", 10: r"\n", 13: r"\r"}.get(code)
    return short or (f"\\u{code:04x}" if code <= 0xFFFF else f"\\U{code:08x}")


def with_names_only(message: str) -> str:
    """Replaces each code span in a message with `…`, except operators and plain references such as `hosts[0].ip`."""
    return _CODE_SPAN.sub(lambda span: span[0] if _REFERENCE_OR_OPERATOR.fullmatch(span["code"]) else "`…`", message)
