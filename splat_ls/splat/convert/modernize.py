"""Rewrites old idioms around splats in modern syntax, such as `element(x.*.id, 0)` as `x[0].id`.

`modern_idiom` alone decides what an idiom becomes, or why it stays.
The rule `legacy-idiom`, the list after `fix`, the hover and the menu only show its answer.
"""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.base.record import Record, replace
from splat_ls.base.span import Span
from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import (
    Binary,
    Call,
    Conditional,
    Keyword,
    Node,
    Number,
    Object,
    ObjectItem,
    Traversal,
    unwrap,
)
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.hcl.value.failure import FailureKind
from splat_ls.lint.failures.failure_site import failure_sites
from splat_ls.lint.fixes.fix import Effect, Fix
from splat_ls.lint.heuristics.switches import is_on, is_switch, names_switch
from splat_ls.lint.messages.phrases import as_clause
from splat_ls.splat.convert.bulk_limits import bulk_limits, is_resource_argument, is_surely_scalar
from splat_ls.splat.convert.conversion import Conversion, Refusal, rewrite
from splat_ls.splat.convert.old_idiom import OldIdiom, old_idiom, why_no_rewrite
from splat_ls.terraform.module.required_version import lacks_one_function, lacks_try_function
from splat_ls.terraform.module.values import instance_value
from splat_ls.terraform.module.variables import is_nullable
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.readers import final_uses, readers_in_child
from splat_ls.terraform.semantic.references import number_of, whole_block
from splat_ls.terraform.semantic.undeclared import undeclared_references


class Verdict(Record):
    """What an old idiom becomes, or why it stays."""

    idiom: OldIdiom
    form: Conversion | None = None
    """The modern form. None if no new code surely has the same value. With a `reason`, only the menu offers it."""
    reason: str | None = None
    """A clause that says why the idiom stays, such as "a comment would be lost"."""
    fix: Fix | None = None
    """The fix that `fix --unsafe` applies. None if there's a `reason`."""

    @property
    def is_old(self) -> bool:
        """Whether to call the code an old idiom.

        `(x[*].a)[0]` is only old where it's rewritten, because the manual recommends those parentheses elsewhere.
        """
        return self.fix is not None or not self.idiom.is_parenthesized

    @property
    def menu(self) -> Iterator[Conversion]:
        """The conversions that the author can choose from, best first."""
        if self.form:
            yield self.form
        if self.form and _needs_try(self.idiom):
            yield from _empty_string_as_one(self.idiom)


def modern_idiom(context: NodeContext) -> Verdict | None:
    """Returns the verdict on the old idiom at a node. None for other nodes."""
    verdict = _verdict(context)
    if verdict is None or verdict.fix is None or context.without_overrides is context:
        return verdict
    in_other_clones = _verdict(context.without_overrides)
    if in_other_clones and in_other_clones.fix == verdict.fix:
        return verdict
    return replace(verdict, fix=None, reason="a rewrite would rely on an override file, which other clones may lack")


def _verdict(context: NodeContext) -> Verdict | None:
    idiom = old_idiom(context)
    if idiom is None or context.attribute.takes_addresses:
        return None
    if reason := _mistake_in(context) or why_no_rewrite(idiom):
        return Verdict(idiom, reason=reason)
    writes_try = _needs_try(idiom)
    if writes_try and lacks_try_function(context.module):
        return Verdict(idiom, reason="`required_version` only allows versions without `try`")

    reads = [f"{splat.source_code}[{idiom.index}]{splat.each_code}" for splat in idiom.splats]
    arguments = ", ".join(filter(None, (*reads, idiom.fallback_code)))
    code = f"try({arguments})" if writes_try else reads[0] + idiom.later_steps
    limits = bulk_limits(idiom, writes_try=writes_try)
    warnings = [limit.warning for limit in limits if limit.warning]
    if writes_try:
        warnings.append(str(Effect.ADDS_TRY))
    form = Conversion(code, remark="; ".join(dict.fromkeys(warnings)), needs_warning=bool(limits))
    if limits:
        return Verdict(idiom, form, reason=limits[0].reason)
    fix = rewrite(context, form)
    if isinstance(fix, Refusal):
        return Verdict(idiom, form, reason=as_clause(fix.reason))
    # Skip an idiom in the fallback of another idiom, because the outer rewrite moves that fallback into `try`.
    outer_verdicts = (modern_idiom(context.attribute.context_of(parent)) for parent in context.parents)
    if any(verdict and verdict.fix and verdict.idiom.fallback for verdict in outer_verdicts):
        return Verdict(idiom, replace(form, needs_warning=True), reason="it's the fallback of another idiom")
    return Verdict(idiom, form, fix=replace(fix, remark=Effect.ADDS_TRY) if writes_try else fix)


def modern_idioms(attribute: AttributeContext) -> Iterator[Verdict]:
    """Yields the verdict on each old idiom in an attribute."""
    # The search for `*` is a fast path, because few attributes have a splat.
    if "*" in attribute.placed.attribute.text:
        verdicts = (modern_idiom(context) for _, context in attribute.nodes(Node))
        yield from (verdict for verdict in verdicts if verdict and verdict.is_old)


def _mistake_in(context: NodeContext) -> str | None:
    """Returns a reason if a part of a node is wrong for any input. A rewrite would only respell that mistake."""
    # Cache the mistakes, because one attribute can have a thousand idioms.
    reasons = context.attribute.cached(_mistake_in, _reasons_by_span)
    return reasons.get(Span(context.node.start, context.node.end))


def _reasons_by_span(attribute: AttributeContext) -> dict[Span, str]:
    """Computes `_mistake_in` for all nodes. The spans count from the attribute's start."""
    # An attribute that the provider's table lacks is no mistake, because the provider may be newer than the table.
    sites = [site for site in failure_sites(attribute) if site.failure.kind is not FailureKind.UNLISTED or site.is_typo]
    mistakes = [(site.context, "a part of it can fail, and a rewrite wouldn't repair that") for site in sites]
    # Name an undeclared reference, because a pasted file has no finding about that reference.
    for name in undeclared_references(attribute.placed, attribute.module):
        root = attribute.context_of(name.reference.root)
        mistakes.append((root, f"it reads `{name.written}`, for which splat-ls finds no declaration"))
    return {Span(node.start, node.end): reason for part, reason in mistakes for node in (*part.parents, part.node)}


def _needs_try(idiom: OldIdiom) -> bool:
    """Returns whether the new code has to keep the idiom's other choices."""
    first, *later = idiom.splats
    # Keep a choice that reads something, even if it's never taken, because the resource also waits for that choice.
    if later or idiom.is_fallback_computed:
        return True
    if idiom.fallback_code is None:
        return False
    # Only the resource's own `count` can show that the instance exists, because a condition doesn't protect an index.
    # For example, Terraform 1.9 evaluates both sides of `var.on && x[0].id != ""`.
    context = idiom.context
    block = whole_block(context, first.site.source)
    return not (block and is_resource_argument(context) and is_on(context.attribute.root, block))


def _empty_string_as_one(idiom: OldIdiom) -> Iterator[Conversion]:
    """Yields `one(x[*].a)` for an idiom that gives `""` while `x` is off."""
    context = idiom.context
    splat, *later = idiom.splats
    if later or idiom.fallback_code != '""' or not names_switch(context, splat.site.source):
        return
    if not lacks_one_function(context.module) and _accepts_null(context):
        yield Conversion(
            f"one({splat.source_code}[*]{splat.each_code})",
            remark='gives null instead of ""',
            may_add_sensitivity=not is_surely_scalar(splat),
        )


def _accepts_null(context: NodeContext) -> bool:
    """Returns whether a string only ends up as a whole argument or output, or in a function that takes null.

    Nearly any other use fails for null, as `"${local.arn}/*"` does, or changes its result, as `local.arn != ""` does.
    """
    for use in final_uses(context, passes_on=_passes_null_on):
        if use.consumer and use.consuming_function not in ("coalesce", "jsonencode", "yamlencode"):
            return False
        if use.is_for_each or (not use.consumer and not _child_accepts_null(use.attribute)):
            return False
    return True


def _child_accepts_null(argument: AttributeContext) -> bool:
    variable = argument.child.declaration(argument.child_variable) if argument.child else None
    if variable and not is_nullable(variable):
        return False
    return all(map(_accepts_null, readers_in_child(argument)))


def _passes_null_on(use: NodeContext) -> bool:
    """Returns whether null can go into a consumer's result.

    A list doesn't count, because many functions refuse a null element. For example, `join(",", [null])` fails.
    """
    match use.consumer:
        case Conditional(condition=operand) | ObjectItem(key=operand):
            return use.node is not operand
    return isinstance(use.consumer, Object) or use.consuming_function == "merge"


def length_check_as_one(context: NodeContext) -> Iterator[Conversion]:
    """Yields `one(x[*].a)` for `length(x) > 0 ? x[0].a : null`, if `x` has one instance at most.

    That code is no old idiom, because a test of the length isn't outdated.
    """
    conditional = context.node
    if not isinstance(conditional, Conditional):
        return
    match unwrap(conditional.condition), conditional.no:
        case (
            Binary(operator=">", left=Call(name="length", arguments=(counted,)), right=Number(text="0")),
            Keyword(name="null"),
        ):
            address = context.placed.text_of(counted).removesuffix("[*]")
        case _:
            return
    if lacks_one_function(context.module) or _mistake_in(context):
        return
    block = context.module.declaration(address)
    reference = unwrap(conditional.yes)
    if block is None or not is_switch(context.module, block) or not isinstance(reference, Traversal):
        return
    for position, step in enumerate(reference.steps):
        if number_of(step) == 0 and context.source_text[reference.start : step.start] == address:
            steps = equivalent_steps(reference, context.source_text, start=position + 1)
            element = apply_steps(instance_value(context.module, block), reference.steps[position + 1 :], context.scope)
            # Warn unless the element has no parts, because one sensitive part makes all of `one`'s result sensitive.
            # For example, the `host` of `one(module.db[*].login)` is sensitive if the `password` is.
            yield Conversion(f"one({address}[*]{steps})", may_add_sensitivity=not element.is_primitive)
