"""Explains a splat, a `for` or a function around one: in words, in other code, and by its value or type."""

from __future__ import annotations

import re
from dataclasses import astuple, dataclass, replace
from typing import Final

from splat_ls.evaluate.loops import body_scope
from splat_ls.ide.call_sentence import call_sentence
from splat_ls.ide.loop_sentence import loop_sentence, variable_sentence
from splat_ls.ide.mistake import find_caveat, find_mistake
from splat_ls.ide.splat_sentence import WHOLE_MAP, own_source, splat_sentence
from splat_ls.semantic.context import Context, Splat, splats
from splat_ls.semantic.messages import as_code
from splat_ls.splat.from_for import from_for, is_over_one_value
from splat_ls.splat.site import Role
from splat_ls.splat.text import one_line
from splat_ls.splat.to_for import to_for
from splat_ls.syntax.nodes import Call, For, TemplateFor, Traversal
from splat_ls.syntax.parser import parse_expression
from splat_ls.text.markup import visible
from splat_ls.value.shown import public_type, shown, shown_type
from splat_ls.value.type import Kind, Type
from splat_ls.value.value import Nullness

_WIDTH: Final = 80
_VAGUE: Final = re.compile(r"(\w+\()*(any|object)\)*")


@dataclass(frozen=True, slots=True)
class Explanation:
    """The content of a hover, or of `explain`.

    `sentence` has code in backticks, and may be empty. If it ends in a colon, it announces `equivalent`, such as a fix.
    `value` is there if the module determines it, or else `type`, and the `default` with defaults and tfvars.
    """

    sentence: str
    equivalent: str | None = None
    value: str | None = None
    type: str | None = None
    default: str | None = None
    is_mistake: bool = False


def explain(context: Context) -> Explanation | None:
    """Returns a node's mistake, or else its meaning. None unless it's a splat, a `for` or a function around one."""
    said = meaning(context)
    if said is None:
        return None
    if mistake := find_mistake(context):
        return Explanation(mistake.sentence, mistake.code and visible(one_line(mistake.code)), is_mistake=True)
    if caveat := find_caveat(context):
        return replace(said, sentence=f"{said.sentence}. {caveat}")
    return said if any(astuple(said)) else None


def meaning(context: Context) -> Explanation | None:
    """Returns what a splat, a `for` or a function around one gives if it doesn't fail."""
    match node := context.node:
        case Traversal() if found := splats(context):
            if wrapped := next((each for each in found if each.role is Role.MAP), None):
                if wrapped.site.each_steps or wrapped.site.rest or wrapped.site.outer:
                    return Explanation(f"{as_code(own_source(wrapped))} is a map, not a list")
                return _with_result(context, *_wrapped(wrapped))
            return _with_result(context, splat_sentence(found), to_for(node, context.source_text, context.scope))
        case For():
            splat = from_for(node, context.source_text, context.scope)
            written = parse_expression(splat) if splat else None
            # A splat is stricter about types.
            differs = is_over_one_value(node, context.scope) or (written and context.value(written).error)
            return _with_result(context, loop_sentence(context, node), None if differs else splat)
        case Call() if sentence := call_sentence(context, node):
            return _with_result(context, sentence, None)
    return None


def explain_variable(context: Context, loop: For | TemplateFor, name: str) -> Explanation:
    value = body_scope(loop, context.value(loop.source), context.scope).bound[name]
    type_ = shown_type(public_type(value), _WIDTH) if value.type.kinds else None
    return Explanation(variable_sentence(context, loop, name), type=type_)


def _wrapped(splat: Splat) -> tuple[str, str]:
    """Returns the sentence and the equivalent for a map that's made a list on purpose."""
    source = splat.source_text
    if splat.source_value.null is Nullness.NEVER:
        return WHOLE_MAP, f"[{source}]"
    return f"{WHOLE_MAP}, or an empty list if it's null", f"{source} == null ? [] : [{source}]"


def _with_result(context: Context, sentence: str, equivalent: str | None) -> Explanation:
    value, equivalent = context.value(), equivalent and visible(one_line(equivalent))
    if known := shown(value, _WIDTH):
        return Explanation(sentence, equivalent, known)
    is_map = isinstance(context.node, For) and context.node.braces  # An object to the evaluator, but a map to people.
    type_ = shown_type(Type(Kind.MAP, public_type(value.each)) if is_map else public_type(value), _WIDTH)
    default = shown(context.by_default.value(), _WIDTH)
    return Explanation(sentence, equivalent, None, None if _VAGUE.fullmatch(type_) else type_, default)
