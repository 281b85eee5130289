"""Fits code, names and clauses into a sentence."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from splat_ls.semantic.context import NodeContext
from splat_ls.splat.render import one_line
from splat_ls.syntax.nodes import Call, For, Object, Parentheses, Tuple
from splat_ls.syntax.parser import parse_expression
from splat_ls.text.markup import code_span

_MAX_CODE: Final = 40
_MAX_START: Final = 14


def as_code(text: str) -> str:
    """Formats code for a sentence, on one line and in backticks.

    Long code keeps its start, so that it's recognizable: `merge(…)`, `[for …]`, `module…subnets[0].id`.
    """
    text = one_line(text)
    if len(text) <= _MAX_CODE:
        return code_span(text)
    match parse_expression(text):
        case Call(name=name):
            return code_span(f"{name}(…)")
        case For(braces=braces):
            return "`{ for … }`" if braces else "`[for …]`"
        case Object() | Tuple() | Parentheses():
            return code_span(f"{text[0]}…{text[-1]}")
    word_starts = [at for at in range(1, len(text)) if text[at].isalpha() and text[at - 1] in ' .(["_-']
    head = max((at for at in word_starts if at <= _MAX_START), default=_MAX_START)
    earliest = len(text) + 1 + head - _MAX_CODE
    tail = next((at for at in word_starts if at >= earliest), earliest)
    return code_span(f"{text[:head].rstrip('._-')}…{text[tail:]}")


def short_code(text: str) -> str | None:
    """Returns code for use in a sentence, or None if it would have to be cut."""
    return as_code(text) if len(one_line(text)) <= _MAX_CODE else None


def attribute_name(context: NodeContext) -> str:
    """Returns the name of the attribute that a node is in, for use in a sentence: `local.ids`, `for_each`."""
    name = context.placed.attribute.name
    return as_code(f"local.{name}" if context.placed.blocks[0].type == "locals" else name)


def as_clause(sentence: str) -> str:
    """Returns a sentence for use inside another one."""
    return sentence[0].lower() + sentence[1:]


def all_names(names: Sequence[str]) -> str:
    """Joins names for a sentence, as in "The module requires `a`, `b` and `c`".

    Every name is shown in full, because the names are missing arguments or template variables that the user has to add.
    """
    *others, last = map(code_span, names)
    return f"{', '.join(others)} and {last}" if others else last
