"""Splats that can't be checked, because the expression around them doesn't parse."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from splat_ls.syntax.lexer import INVALID, lex
from splat_ls.syntax.parser import TOO_DEEP, unexpected_token
from splat_ls.syntax.tree import Tree
from splat_ls.text.span import Offset

_STAR: Final = re.compile(r"\.\s*\*|\[\s*\*")


def unparsed_splats(tree: Tree) -> Iterator[tuple[Offset, str]]:
    """Yields where each value with a splat stops parsing, and why."""
    for start, section in zip(tree.starts, tree.sections, strict=False):
        for placed in section.attributes() if "*" in section.text else ():
            attribute = placed.attribute
            if "*" not in attribute.text or attribute.value is not None:
                continue
            code = (
                token.text
                for token in lex(attribute.text, attribute.value_start, lenient=True)
                if token.type not in ("TEXT", "STRING", INVALID)
            )
            if _STAR.search("".join(code)):
                token = unexpected_token(attribute.text, attribute.value_start)
                text = token.text[:1] if token.type == INVALID else token.text.strip()
                state = "too deeply nested" if token.type == TOO_DEEP else "incomplete"
                at = start + placed.start
                yield (at + token.start, f"unexpected `{text}`") if text else (at, f"the expression is {state}")
