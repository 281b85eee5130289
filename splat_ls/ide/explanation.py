"""Explains a splat, a `for` or a function around one: in words, in other code, and by its value or type."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import astuple, dataclass, replace
from typing import Final

from splat_ls.evaluate.inference import UNEXPECTED_TYPE, Expectation, infer
from splat_ls.evaluate.loops import body_scope
from splat_ls.fixes.replace import replace_node
from splat_ls.ide.call_sentence import call_sentence
from splat_ls.ide.loop_sentence import loop_sentence, variable_sentence
from splat_ls.ide.splat_sentence import own_source, splat_sentence
from splat_ls.lint.settings import Severity
from splat_ls.lint.validate_fix import valid_fixes
from splat_ls.lint.violations import Reported, violations
from splat_ls.rules import RULES
from splat_ls.semantic.context import Context, Splat, splats
from splat_ls.semantic.messages import as_code, describe
from splat_ls.semantic.type_errors import ErrorSite
from splat_ls.splat.from_for import from_for, is_over_one_value
from splat_ls.splat.site import Role
from splat_ls.splat.text import one_line
from splat_ls.splat.to_for import to_for
from splat_ls.syntax.nodes import Call, Conditional, Expression, For, TemplateFor, Traversal
from splat_ls.syntax.parser import parse_expression
from splat_ls.text.markup import visible
from splat_ls.value.guard import UNGUARDED
from splat_ls.value.shown import public_type, shown, shown_type
from splat_ls.value.type import Kind, Type
from splat_ls.value.value import Nullness, Tristate

_WIDTH: Final = 80
_WHOLE_MAP: Final = "A list with the whole map in it"
_MISREADINGS: Final = frozenset({"invalid-splat", "map-splat", "single-value-splat"})
"""The rules about a splat or `for` that doesn't do what it seems to, even if its inference has no failure."""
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
    found, sites = violations(context.attribute, RULES), failures_in(context)
    for each in found:
        violation, node = each.violation, each.violation.context.unwrapped.node
        site = next((site for site in sites if site.context.node is node), None)
        if violation.message.startswith("Fails"):  # Only with some values, which the message names.
            if isinstance(violation.subject, Splat) and node is context.node:
                said = replace(said, sentence=f"{said.sentence}. {violation.message}")
        elif isinstance(violation.subject, ErrorSite):
            if violation.subject in sites:
                return _explain_mistake(context, each, found, violation.subject)
        elif each.is_mistake and (site or (node is context.node and each.rule.code in _MISREADINGS)):
            return _explain_mistake(context, each, found, site)
    # The author has allowed for this failure, or its cause is reported elsewhere.
    if site := next((each for each in sites if _decides(each, context)), None):
        return Explanation(describe(site), is_mistake=True)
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


def failures_in(context: Context) -> list[ErrorSite]:
    """Returns the failures of a node and its parts, but not those of its use."""
    node, failures = context.node, context.attribute.inference.failures
    if context.guard.reach is Tristate.NO and isinstance(node, Expression):  # The inference omits them there.
        failures = infer(node, context.scope, UNGUARDED, Expectation(), None).failures
    inner = (each for each in failures if node.start <= each.node.start and each.node.end <= node.end)
    return [ErrorSite(context.attribute, each) for each in inner if each.summary != UNEXPECTED_TYPE]


def _decides(site: ErrorSite, context: Context) -> bool:
    """Returns whether a failure makes a node fail, with no `try`, `can` or conditional in between."""
    between = context.attribute.context_of(site.failure.node).parents[len(context.parents) :]
    return bool(context.value().error) or not any(
        isinstance(each, Conditional) or (isinstance(each, Call) and each.name in ("try", "can")) for each in between
    )


def _explain_mistake(
    context: Context, mistake: Reported, found: Sequence[Reported], site: ErrorSite | None
) -> Explanation:
    """Returns the message of a violation, and its best valid fix. `site` is the failure that it's about."""
    violation = mistake.violation
    sentence, splat = violation.message, violation.subject
    fails = mistake.is_mistake and _decides(site, context) if site else mistake.severity is Severity.ERROR
    if isinstance(splat, Splat) and splat.role is Role.MAP:
        source = splat.source_value
        kind = "an object" if source.type.kind is Kind.OBJECT and not source.instances else "a map"
        sentence = f"{as_code(own_source(splat))} is {kind}{'' if fails else ', not a list'}"
        sentence = sentence if splat.site.each_steps or fails else _WHOLE_MAP
        loop = replace_node(splat.context, to_for(splat.site.traversal, context.source_text, splat.context.scope))
        violation = replace(violation, fixes=[loop, *violation.fixes])
    if fails:
        sentence = f"Fails: {sentence[0].lower()}{sentence[1:]}"
    if mistake.rule.code == "legacy-splat-index" and isinstance(context.node, Traversal):
        same = visible(one_line(to_for(context.node, context.source_text, context.scope)))
        return Explanation(f"{sentence}, like this:", same, is_mistake=True)
    if fixes := valid_fixes(context.attribute, violation, found, RULES):
        return Explanation(f"{sentence}. Probably meant:", visible(fixes[0].replacement), is_mistake=True)
    return Explanation(sentence, is_mistake=True)


def _wrapped(splat: Splat) -> tuple[str, str]:
    """Returns the sentence and the equivalent for a map that's made a list on purpose."""
    source = splat.source_text
    if splat.source_value.null is Nullness.NEVER:
        return _WHOLE_MAP, f"[{source}]"
    return f"{_WHOLE_MAP}, or an empty list if it's null", f"{source} == null ? [] : [{source}]"


def _with_result(context: Context, sentence: str, equivalent: str | None) -> Explanation:
    value, equivalent = context.value(), equivalent and visible(one_line(equivalent))
    if known := shown(value, _WIDTH):
        return Explanation(sentence, equivalent, known)
    is_map = isinstance(context.node, For) and context.node.braces  # An object to the evaluator, but a map to people.
    type_ = shown_type(Type(Kind.MAP, public_type(value.each)) if is_map else public_type(value), _WIDTH)
    default = shown(context.by_default.value(), _WIDTH)
    return Explanation(sentence, equivalent, None, None if _VAGUE.fullmatch(type_) else type_, default)
