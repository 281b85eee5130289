"""Splats that can't be checked, because the code around them doesn't parse or exceeds a limit."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from splat_ls.syntax.items import Attribute, Block, Section
from splat_ls.syntax.lexer import INVALID, TOO_DEEP, lex
from splat_ls.syntax.parser import unexpected_token
from splat_ls.syntax.split import MAX_BLOCKS
from splat_ls.syntax.tree import Tree
from splat_ls.text.span import Offset, RelOffset, Span


def unparsed_splats(tree: Tree, *, skip: Collection[Offset] = ()) -> Iterator[tuple[Offset, str]]:
    """Yields where parsing stops, with a message. `skip` has the starts of attributes that are already reported."""
    code = tree.text.strip()
    if "\r" in code and "\n" not in code:
        # HCL sees a single line, so a comment at the top hides the whole file.
        yield 0, "The lines of this file end in CR, so it isn't checked. Save it with LF or CRLF"
        return
    for section, section_start in tree.start_of.items():
        for offset, message in _outside_attributes(section):
            yield section_start + offset, message
        for placed in section.attributes():
            start = section_start + placed.start
            if start not in skip and _has_unparsed_splat(placed.attribute):
                offset, message = _syntax_error(placed.attribute)
                yield start + offset, message


def _has_unparsed_splat(attribute: Attribute) -> bool:
    # Most values are never parsed, so the cheap test comes first.
    return "*" in attribute.text and attribute.value is None and _first_splat(attribute.text) is not None


def _syntax_error(attribute: Attribute) -> tuple[RelOffset, str]:
    token = unexpected_token(attribute.text, attribute.value_start)
    if token.type == TOO_DEEP:
        return 0, "This value is too deeply nested to be checked"
    message = "Can't parse this value, so its splats aren't checked"
    word = token.text[:1] if token.type == INVALID else token.text.strip()
    if word:
        return token.start, f"{message}: unexpected `{word}`"
    return 0, f"{message}: the expression is incomplete"


def _outside_attributes(section: Section) -> Iterator[tuple[RelOffset, str]]:
    """Reports code that belongs to no attribute, such as `value: var.hosts[*].id`."""
    if block := _too_deep_block(section):
        yield block.start, f"This block isn't checked, because it's nested more than {MAX_BLOCKS} levels deep"
    elif "*" in section.text:
        for gap in _gaps(section):
            offset = _first_splat(section.text[gap.start : gap.end])
            if offset is not None:
                yield gap.start + offset, "This splat isn't checked: expected `name = value` inside a block"


def _too_deep_block(section: Section) -> Block | None:
    level = [section.block] if section.block else []
    for _ in range(MAX_BLOCKS):
        level = [inner for block in level for inner in block.blocks]
        if not level:
            return None
    return level[0]


def _gaps(section: Section) -> Iterator[Span]:
    """Yields the spans before, between and after the attributes of a section."""
    start = 0
    for span in sorted(placed.text_span for placed in section.attributes()):
        yield Span(start, span.start)
        start = span.end
    yield Span(start, len(section.text))


def _first_splat(code: str) -> RelOffset | None:
    """Returns the offset of the first `.*` or `[*` that isn't part of a string or comment."""
    previous = INVALID
    for token in lex(code, lenient=True):
        is_unclosed = previous == "LBRACK" and token.text == "*"
        if is_unclosed or token.type in ("FULL_SPLAT", "LEGACY_SPLAT", "MISSPELT_SPLAT"):
            return token.start
        previous = token.type
    return None
