"""Fits code, names and clauses into a sentence."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Final

from splat_ls.base.markup import code_span
from splat_ls.hcl.syntax.nodes import AttributeStep, Call, For, Object, Parentheses, Traversal, Tuple
from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.hcl.syntax.unparse import one_line
from splat_ls.lint.messages.reason import Reason
from splat_ls.lint.messages.shorten import truncated
from splat_ls.terraform.semantic.context import NodeContext

_MAX_CODE: Final = 40


def as_code(text: str) -> str:
    """Formats code for a sentence, on one line and in backticks.

    Long code keeps its start, so that it's recognizable: `merge(…)`, `[for …]`, `module…subnets[0].id`.
    """
    return code_span(_abridged(one_line(text)))


def _abridged(text: str) -> str:
    if len(text) <= _MAX_CODE:
        return text
    match parse_expression(text):
        case Call(name=name):
            return f"{name}(…)"
        case For(braces=braces):
            return "{ for … }" if braces else "[for …]"
        case Object() | Tuple() | Parentheses():
            return f"{text[0]}…{text[-1]}"
        case Traversal(source=source, steps=steps):
            # Drop whole steps from the middle, but keep the last attribute.
            head = _abridged(text[: source.end])
            starts = [source.end, *(step.start for step in steps if isinstance(step, AttributeStep))]
            start = next((at for at in starts if len(head) + len(text) - at <= _MAX_CODE), starts[-1])
            ends_in_attribute = isinstance(steps[-1], AttributeStep)
            if ends_in_attribute or len(text) - start <= _MAX_CODE:
                return head + text[start:] if start == source.end else f"{head}…{text[start + 1 :]}"
    return truncated(text, _MAX_CODE)


def short_code(text: str) -> str | None:
    """Returns code for use in a sentence, or None if it would have to be cut."""
    return as_code(text) if len(one_line(text)) <= _MAX_CODE else None


def attribute_name(context: NodeContext) -> str:
    """Returns the name of the attribute that a node is in, for use in a sentence: `local.ids`, `for_each`."""
    name = context.placed.attribute.name
    return as_code(f"local.{name}" if context.placed.blocks[0].type == "locals" else name)


def as_clause(sentence: Reason) -> str:
    """Returns a sentence for use inside another one."""
    text = str(sentence)
    return text[0].lower() + text[1:]


def capitalized(clause: str) -> str:
    """Returns a clause for use as a sentence."""
    return clause[:1].upper() + clause[1:]


def all_names(names: Sequence[str]) -> str:
    """Joins names for a sentence, as in "The module requires `a`, `b` and `c`".

    Every name is shown in full, because the names are missing arguments or template variables that the user has to add.
    """
    return listed(map(code_span, names))


def listed(words: Iterable[str], conjunction: str = "and") -> str:
    """Joins words for a sentence, as in "a, b and c"."""
    *others, last = words
    return f"{', '.join(others)} {conjunction} {last}" if others else last
