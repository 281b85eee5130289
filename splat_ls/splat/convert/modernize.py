"""Rewrites old idioms around splats in modern syntax, such as `element(x.*.id, 0)` as `x[0].id`.

`modern_idiom` alone decides what an idiom becomes, and whether that's sure enough for an edit in bulk.
The menu, the rule `legacy-idiom` and "Convert all old idioms" only show its answer.
"""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import Binary, Call, Conditional, Keyword, Number, Object, ObjectItem, Traversal, unwrap
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.lint.heuristics.switches import is_on, is_switch, names_switch
from splat_ls.splat.convert.bulk_limits import is_resource_argument, why_menu_only
from splat_ls.splat.convert.conversion import Conversion
from splat_ls.splat.convert.old_idiom import OldIdiom, is_scalar, old_idiom
from splat_ls.terraform.module.required_version import lacks_one_function
from splat_ls.terraform.module.values import instance_value
from splat_ls.terraform.module.variables import is_nullable
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.readers import final_uses, readers_in_child
from splat_ls.terraform.semantic.references import number_of, whole_block


def modern_idiom(context: NodeContext) -> Iterator[Conversion]:
    """Yields the modern forms of an old idiom, best first. Only the first form is ever applied in bulk.

    Yields nothing for other nodes, or if the first form could change the value.
    """
    if isinstance(context.node, Conditional):
        yield from _length_check_as_one(context, context.node)
        return
    idiom = old_idiom(context)
    if idiom is None:
        return
    reads = [f"{splat.source_code}[{idiom.index}]{splat.each_code}" for splat in idiom.splats]
    if not _needs_try(idiom):
        yield Conversion(reads[0], why_menu_only=why_menu_only(idiom, writes_try=False))
        return
    arguments = ", ".join([*reads, idiom.fallback] if idiom.fallback else reads)
    # Label the `try`, because `try` forgets all that a plan knows of an unknown value.
    # For example, a plan knows that `join("", x[*].id) != null`, but not that `try(x[0].id, "") != null`.
    yield Conversion(
        f"try({arguments})", remark="a plan may know less", why_menu_only=why_menu_only(idiom, writes_try=True)
    )
    yield from _empty_string_as_one(idiom)


def _needs_try(idiom: OldIdiom) -> bool:
    """Returns whether the new code has to keep the idiom's other choices."""
    first, *later = idiom.splats
    # Keep a choice that reads something, even if it's never taken, because the resource also waits for that choice.
    if later or idiom.is_fallback_computed:
        return True
    if idiom.fallback is None:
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
    if later or idiom.fallback != '""' or not names_switch(context, splat.site.source):
        return
    if not lacks_one_function(context.module) and _accepts_null(context):
        yield Conversion(
            f"one({splat.source_code}[*]{splat.each_code})",
            remark='gives null instead of ""',
            may_add_sensitivity=not is_scalar(splat),
            why_menu_only="It changes the value",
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


def _length_check_as_one(context: NodeContext, conditional: Conditional) -> Iterator[Conversion]:
    """Yields `one(x[*].a)` for `length(x) > 0 ? x[0].a : null`, if `x` has one instance at most."""
    match unwrap(conditional.condition), conditional.no:
        case (
            Binary(operator=">", left=Call(name="length", arguments=(counted,)), right=Number(text="0")),
            Keyword(name="null"),
        ):
            address = context.placed.text_of(counted).removesuffix("[*]")
        case _:
            return
    if lacks_one_function(context.module):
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
            yield Conversion(
                f"one({address}[*]{steps})",
                may_add_sensitivity=not element.is_primitive,
                why_menu_only="A test of the length isn't outdated",
            )
