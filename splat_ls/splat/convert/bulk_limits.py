"""Decides where an old idiom may be rewritten in bulk. The code may be deployed, so no plan may change.

These limits take the place of fix validation, which only notices the failures that the evaluator knows of.
`tests/engine/test_modernized_plans.py` compares the plans in both engines.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from splat_ls.base.queries import ANY_EDIT
from splat_ls.hcl.syntax.nodes import Binary, Call, Conditional, For, Keyword, Node
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Tristate, Value
from splat_ls.lint.heuristics.switches import is_switch
from splat_ls.splat.convert.old_idiom import OldIdiom, is_scalar
from splat_ls.terraform.index.declaration import called_name, owner_address
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.required_version import lacks_try_function
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.readers import final_uses, readers_in_child, repetition_readers
from splat_ls.terraform.semantic.references import whole_block
from splat_ls.terraform.semantic.splats import Splat

_PLACES: Final = frozenset({"resource", "data", "module", "locals", "output", "check"})
"""The top-level blocks in which the plans have been compared. Providers and test files aren't among them."""


def why_menu_only(idiom: OldIdiom, *, writes_try: bool) -> str | None:
    """Returns why the new code for `idiom` needs the author's decision. None if every plan stays the same."""
    context = idiom.context
    if context.placed.blocks[0].type not in _PLACES:
        return "No plan has been compared in this kind of block"
    if context.enclosing_try:
        return "The new code may change which failures `try` or `can` catches"
    if idiom.index == "count.index" and not is_resource_argument(context):
        return "The instance may not exist yet"
    for splat in idiom.splats:
        if reason := _why_no_index(splat, idiom.index):
            return reason
    if writes_try and (reason := _why_no_try(idiom)):
        return reason
    # Cache the answer, because a map can have hundreds of idioms and as many readers.
    if context.attribute.cached(_has_demanding_reader, _has_demanding_reader):
        return "A reader may depend on what a plan knows of the value"
    return None


def _has_demanding_reader(attribute: AttributeContext) -> bool:
    """Returns whether a value decides a block's instances, or reaches code for which `_needs_type` holds.

    For example, `count = local.id != null ? 1 : 0` plans if `id` is a `join`, but not if `id` is a `try`.
    """
    # Depend on the attribute's own block, so that an edit of that block frees the cached answer.
    attribute.module.record(owner_address(attribute.placed) or ANY_EDIT)
    return any(repetition_readers(attribute)) or _reaches_typed_use(attribute.root)


def _reaches_typed_use(context: NodeContext) -> bool:
    """Follows a value through all expressions, locals and called modules, until `_needs_type` holds."""
    uses = final_uses(context, passes_on=lambda use: not _needs_type(use))
    return any(_needs_type(use) or any(map(_reaches_typed_use, readers_in_child(use.attribute))) for use in uses)


def _needs_type(use: NodeContext) -> bool:
    """Returns whether a plan knows less of a consumer's result if `use` holds a `try` that's only known after apply.

    Such a `try` has no type, and may be null.
    For example, all of `flatten([try(x[0].id, ""), "a"])` is then unknown, so the plan replaces the readers of "a".
    """
    match use.consumer:
        case Call(name="flatten" | "formatlist"):
            return True
        case Binary(left=Keyword(name="null")) | Binary(right=Keyword(name="null")):
            return True
        case For(condition=condition):
            return condition is not None and use.consuming_loop is not None
        case Conditional(yes=yes, no=no):
            return _mixes_types(use, [yes, no])
        case Call(name="tomap" | "tolist" | "toset" | "coalesce", arguments=arguments):
            return _mixes_types(use, arguments)
        case None if called_name(use.placed):
            return _mixes_types(use, [use.outer.node])  # The variable's type may be `map(any)`.
    return False


def _mixes_types(context: NodeContext, nodes: Sequence[Node]) -> bool:
    """Returns whether the values of `nodes` hold both strings and numbers or bools.

    The engines only give such members a common type once all types are known, and the apply can then fail.
    For example, the port of `tomap({ id = try(…), port = 80 })` is 80 in the plan, but "80" in the apply.
    """
    kinds = {kind for node in nodes for world in (context, context.in_plan) for kind in _kinds_in(world.value(node))}
    return Kind.STRING in kinds and not kinds.isdisjoint({Kind.NUMBER, Kind.BOOL})


def _kinds_in(value: Value) -> frozenset[Kind]:
    return value.type.kinds.union(*map(_kinds_in, set(value.members)))


def is_resource_argument(context: NodeContext) -> bool:
    """Returns whether a node is in an argument of a managed resource, outside `lifecycle`, `count` and `for_each`.

    `plan -refresh-only` and `import` skip such an argument.
    They evaluate all other code, such as locals and data sources, even before a new instance exists.
    """
    block_types = [block.type for block in context.placed.blocks]
    return block_types[0] == "resource" and "lifecycle" not in block_types and not repetition_of(context.placed)


def _why_no_index(splat: Splat, index: str) -> str | None:
    context = splat.context
    block = whole_block(context, splat.site.source)
    # A module doesn't count, because `module.net[0].id` only waits for that output.
    if block is None or block.block.type not in ("resource", "data"):
        return "The source isn't a resource or a data source"
    if block is context.attribute.owner:
        return "The block refers to itself"
    # Require a name after the star, because the engines refuse `x[0]["id"]`, but not `element(x[*], 0)["id"]`.
    if not splat.site.each_steps:
        return "The idiom gives a whole instance"
    if splat.source_value.length == 0:
        return "The block never has an instance"
    if index == "0" and not is_switch(context.module, block):
        return "The new code only waits for one of the instances"
    return None


def _why_no_try(idiom: OldIdiom) -> str | None:
    context = idiom.context
    if lacks_try_function(context.module):
        return "The module's Terraform has no `try`"
    if any(_needs_type(context.attribute.context_of(node)) for node in (*context.parents, context.node)):
        return "The code around the idiom depends on its type"
    for splat in idiom.splats:
        # Only allow one name, because `try(x[0].tags.Name, "")` would hide a missing tag.
        if len(splat.site.each_steps) > 1:
            return "`try` would hide a missing attribute"
        if not is_scalar(splat):
            return "The value may be a collection, which `try` can make unknown"
    # `coalescelist` makes its result sensitive if any argument is, but `try` doesn't.
    # For example, `coalescelist(x[*].id, [var.token])[0]` is sensitive even if `x` is on.
    first, *later = idiom.splats
    is_later_sensitive = any(splat.context.value().sensitive_within is Tristate.YES for splat in later)
    if first.context.consuming_function == "coalescelist" and (idiom.is_fallback_computed or is_later_sensitive):
        return "The result may stop being sensitive"
    return None
