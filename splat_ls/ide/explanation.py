"""Explains a splat, a `for` or a function around one: in words, in other code, and by its value or type."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final

from splat_ls.ide.call_sentence import call_sentence
from splat_ls.ide.failure import general_failure, map_failure, splat_failure
from splat_ls.ide.loop_sentence import loop_sentence
from splat_ls.ide.splat_sentence import splat_sentence
from splat_ls.ide.wording import code
from splat_ls.rules.single_value_splat import kind_of_single
from splat_ls.semantic.context import Context, Splat, splats
from splat_ls.semantic.idioms import is_idiom
from splat_ls.splat.from_for import from_for, is_over_one_value
from splat_ls.splat.site import Role
from splat_ls.splat.text import one_line
from splat_ls.splat.to_for import to_for
from splat_ls.syntax.nodes import Call, For, Traversal
from splat_ls.syntax.parser import parse_expression
from splat_ls.text.markup import visible
from splat_ls.value.shown import shown, shown_type
from splat_ls.value.type import Kind, Type
from splat_ls.value.value import Nullness, Value

_WIDTH: Final = 80
_VAGUE: Final = re.compile(r"(\w+\()*(any|object)\)*")
_ADDRESSES: Final = frozenset({"depends_on", "ignore_changes", "replace_triggered_by"})
"""Arguments that take references, where a splat is never allowed."""


@dataclass(frozen=True, slots=True)
class Explanation:
    """What there is to say about an expression.

    `sentence` has code in backticks. If it ends in a colon, `equivalent` isn't the same but what it announces, such as
    what was probably meant. `value` is there if the module determines it, or else `type`, if that's known.
    """

    sentence: str
    equivalent: str | None = None
    value: str | None = None
    type: str | None = None

    @property
    def is_equivalent(self) -> bool:
        return not self.sentence.endswith(":")


def explain(context: Context) -> Explanation | None:
    """Returns what there is to say about a node, None if it's neither a splat or `for`, nor a function around one."""
    node = context.node
    if isinstance(node, Traversal) and (found := splats(context)):
        return _explain_splat(context, found)
    if isinstance(node, For):
        return _explain_loop(context, node)
    sentence = call_sentence(context) if isinstance(node, Call) else None
    return _with_result(sentence, None, context.value(node)) if sentence else None


def _explain_splat(context: Context, found: Sequence[Splat]) -> Explanation:
    node, value = found[0].site.traversal, context.value(context.node)
    if context.placed.attribute.name in _ADDRESSES:
        sentence = f"Fails: {code(context.placed.attribute.name)} takes no splats. Probably meant:"
        return Explanation(sentence, found[0].source_text)
    equivalent = visible(one_line(to_for(node, context.source_text, context.scope)))
    if wrong := next((each for each in found if each.role is Role.MAP), None):
        if is_idiom(wrong) and not (wrong.site.each_steps or wrong.source_value.instances):
            return _with_result(*_wrapped(wrong), value)
        return Explanation(map_failure(wrong), equivalent)
    if failure := splat_failure(found):
        sentence, meant = failure
        return Explanation(sentence, meant or equivalent if sentence.endswith(":") else None)
    return _with_result(splat_sentence(found), equivalent, value)


def _wrapped(splat: Splat) -> tuple[str, str]:
    """Returns the sentence and the equivalent for a map that's made a list on purpose."""
    source = splat.source_text
    if splat.source_value.null is Nullness.NEVER:
        return "A list with the whole map in it", f"[{source}]"
    return "A list with the whole map in it, or an empty list if it's null", f"{source} == null ? [] : [{source}]"


def _explain_loop(context: Context, loop: For) -> Explanation:
    value, splat = context.value(loop), from_for(loop, context.source_text, context.scope)
    equivalent = visible(one_line(splat)) if splat else None
    if is_over_one_value(loop, context.scope):
        source = context.one_line_of(loop.source)
        kind = kind_of_single(context.module, context.value(loop.source), source)
        fails = "Fails: " if value.error else ""
        return Explanation(f"{fails}{code(source)} is a single {kind}. Probably meant:", equivalent)
    if context.value(loop.source).data is None:
        return Explanation(f"Fails: {code(context.one_line_of(loop.source))} is null")
    if value.error:
        return Explanation(general_failure(value.error))
    written = parse_expression(splat) if splat else None
    if written and context.value(written).error:
        equivalent = None  # A splat is stricter about types.
    explanation = _with_result(loop_sentence(context), equivalent, value)
    if loop.braces and not explanation.value:  # An object to the evaluator, but a map to people.
        return replace(explanation, type=_shown_type(Type(Kind.MAP, value.each.type)))
    return explanation


def _with_result(sentence: str, equivalent: str | None, value: Value) -> Explanation:
    known = shown(value, _WIDTH)
    return Explanation(sentence, equivalent, known, None if known else _shown_type(value.type))


def _shown_type(type_: Type) -> str | None:
    """Returns a type, None if it says next to nothing."""
    written = shown_type(type_, _WIDTH)
    return None if _VAGUE.fullmatch(written) else written
