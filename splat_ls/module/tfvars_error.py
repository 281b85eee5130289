"""Finds the first mistake in a tfvars file."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Final, NamedTuple

from splat_ls.module.declaration import VALUES
from splat_ls.syntax.items import Attribute
from splat_ls.syntax.lexer import lex
from splat_ls.syntax.nodes import Traversal, Variable
from splat_ls.syntax.parser import unexpected_token
from splat_ls.syntax.tree import Tree
from splat_ls.text.span import Offset, RelOffset

_HEADER: Final = f"{VALUES} {{\n"


class TfvarsError(NamedTuple):
    """`line` counts from 1. `reason` never quotes the file, which may hold secrets."""

    line: int
    reason: str


def tfvars_error(path: str, text: str) -> TfvarsError | None:
    text = text.removeprefix("\ufeff")
    if path.endswith(".json"):
        return _json_error(text)
    for offset, reason in _hcl_errors(text):
        return TfvarsError(line=text.rstrip().count("\n", 0, offset) + 1, reason=reason)
    return None


def _json_error(text: str) -> TfvarsError | None:
    try:
        values = json.loads(text)
    except json.JSONDecodeError as error:
        return TfvarsError(line=error.lineno, reason="Invalid JSON")
    except (ValueError, RecursionError):
        return TfvarsError(line=1, reason="This JSON is too deeply nested, or has too long a number")
    if not isinstance(values, dict):
        return TfvarsError(line=1, reason="Expected a JSON object")
    return None


def _hcl_errors(text: str) -> Iterator[tuple[Offset, str]]:
    """Reads the text as the body of a block, like `parse_tfvars`, so no value is dropped without an error."""
    block = Tree.of(f"{_HEADER}{text}\n}}\n").sections[0].block
    assert block is not None
    names = set()
    previous_end = 0
    for start_in_block, attribute in block.attributes:
        start = start_in_block - len(_HEADER)
        yield from _stray_code(text, previous_end, start)
        if attribute.name in names:
            yield start, "This variable is already set"
        for offset, reason in _value_errors(attribute):
            yield start + offset, reason
        names.add(attribute.name)
        previous_end = start + len(attribute.text)
    yield from _stray_code(text, previous_end, len(text))


def _stray_code(text: str, start: Offset, end: Offset) -> Iterator[tuple[Offset, str]]:
    """Reports code between attributes, such as `size: 2` or a block."""
    for token in lex(text[start:end]):
        if token.type != "NEWLINE":
            yield start + token.start, "Expected `name = value`"


def _value_errors(attribute: Attribute) -> Iterator[tuple[RelOffset, str]]:
    value = attribute.value
    if value is None:
        token = unexpected_token(attribute.text, attribute.value_start)
        yield token.start, "Can't parse this value"
    source = value.source if isinstance(value, Traversal) else value
    if isinstance(source, Variable):  # `region = eu-west-1`, `domain = example.com`
        yield source.start, "References aren't allowed here, and strings need quotes"
