"""Decides where an old idiom may be rewritten in bulk. The code may be deployed, so no plan may change.

These limits take the place of fix validation, which only notices the failures that the evaluator knows of.
`tests/engine/test_modernized_plans.py` compares the plans in both engines.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from splat_ls.base.markup import code_span
from splat_ls.base.queries import ANY_EDIT
from splat_ls.base.record import Record, replace
from splat_ls.hcl.syntax.items import attribute_key
from splat_ls.hcl.syntax.nodes import Binary, Call, Conditional, For, Keyword, Node, step_name
from splat_ls.hcl.value.failure import Stops
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Tristate, Value
from splat_ls.lint.failures.failure_site import failure_sites
from splat_ls.lint.heuristics.switches import is_switch
from splat_ls.splat.convert.old_idiom import (
    IN_TRY,
    MAY_BE_COLLECTION,
    MAY_NOT_BE_STRING,
    OldIdiom,
    if_several,
    seems_scalar,
)
from splat_ls.terraform.index.declaration import called_name, owner_address
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.providers import schema_of
from splat_ls.terraform.module.required_version import sign_of_old_module
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.readers import readers, repetition_readers
from splat_ls.terraform.semantic.references import whole_block
from splat_ls.terraform.semantic.splats import Splat

_PLACES: Final = frozenset({"resource", "data", "module", "locals", "output", "check"})
"""The top-level blocks in which the plans have been compared. Providers and test files aren't among them."""

_OTHER_ORDER: Final = "could change the order in which resources are created"


class Limit(Record):
    """A reason why only the author may rewrite an idiom."""

    reason: str
    """A clause that can follow "The idiom stays, because"."""
    warning: str = ""
    """A few words for the title of the conversion. Empty if other warnings cover the risk, such as that of `try`."""


def bulk_limits(idiom: OldIdiom, *, writes_try: bool) -> list[Limit]:
    """Returns why the new code for `idiom` needs the author's decision. The list is empty if no plan changes."""
    context = idiom.context
    limits = list(_limits_of_place(idiom))
    for splat in idiom.splats:
        limits += _limits_of_index(splat, idiom.index)
        if idiom.is_join and not is_surely_scalar(splat):
            limits.append(Limit(MAY_NOT_BE_STRING, warning="if it's a string"))
    if writes_try:
        limits += _limits_of_try(idiom)
    # Skip the remaining tests once the idiom stays, because those tests are slow and add no warning.
    if limits:
        return limits
    for environment in context.module.environments.values():
        attribute = context.attribute.in_environment(environment)
        if reason := _why_not_in_environment(replace(context, attribute=attribute), writes_try=writes_try):
            return [Limit(reason)]
    return []


def is_surely_scalar(splat: Splat) -> bool:
    """Returns whether the elements of a splat are surely strings, numbers or bools."""
    if splat.context.value().each.type.kinds:
        return seems_scalar(splat)
    # Only trust the name of a managed resource's own attribute, because other values can hold any data.
    # For example, the `id` of `terraform_data.account[*].output.id` can be the number 5.
    block = whole_block(splat.context, splat.site.source)
    is_own_attribute = block is not None and block.block.type == "resource" and len(splat.site.each_steps) == 1
    return is_own_attribute and seems_scalar(splat)


def _limits_of_place(idiom: OldIdiom) -> Iterator[Limit]:
    context = idiom.context
    if sign_of_old_module(context.module):
        yield Limit("the module may be for Terraform 0.11", warning="needs Terraform 0.12")
    # Skip broken or pasted code, because its meaning is only a guess.
    if context.placed.attribute.value is None or context.placed.is_fragment:
        yield Limit("the code around it has a syntax error")
    if (block_type := context.placed.blocks[0].type) not in _PLACES:
        yield Limit(f"the rule doesn't edit `{block_type}` blocks")
    # Skip an overridden block, because the new code may rely on a `count` that the override replaces.
    if (owner := context.attribute.owner) and owner.is_overridden:
        yield Limit(f"an override file changes `{owner.address}`")
    # Skip unreachable code, because it has no failures to look at, and the engines check more of the new code.
    # For example, `false ? join("", x[*].gone) : ""` is valid, but `false ? x[0].gone : ""` isn't.
    if context.guard.reach is Tristate.NO:
        yield Limit("it's unreachable or part of a cycle, so splat-ls can't check it")
    if context.enclosing_try:
        yield Limit(IN_TRY)
    if idiom.index == "count.index" and not is_resource_argument(context):
        yield Limit("an index here could fail `plan -refresh-only`", warning="can fail `plan -refresh-only`")


def _why_not_in_environment(idiom: NodeContext, *, writes_try: bool) -> str | None:
    """Returns a reason that may depend on the tfvars of an environment."""
    if any(idiom.contains(site.context) for site in failure_sites(idiom.attribute.in_plan)):
        return "it fails with the defaults or a tfvars file"
    if _is_in_failing_code(idiom):
        return "the code around it can fail, and a rewrite could hide that"
    if writes_try and _is_in_typed_use(idiom):
        return "the code around it may need its type, which `try` would hide from the plan"
    return _why_readers_may_notice(idiom.attribute)


def _why_readers_may_notice(attribute: AttributeContext) -> str:
    """Returns why code that reads an attribute could notice a rewrite, or "" if no code could."""
    # Cache the answer, because hundreds of idioms can share hundreds of readers.
    key = _why_readers_may_notice, attribute_key(attribute.placed)
    module = attribute.module
    reason = module.cached(key, lambda: _follow_readers(AttributeContext(module, attribute.placed)))
    return "the code that reads it may have a cycle" if reason is None else reason


def _follow_readers(attribute: AttributeContext) -> str:
    """Computes `_why_readers_may_notice`, by following the attribute's value through locals and called modules."""
    address = owner_address(attribute.placed)
    # Depend on the attribute's own block, so that an edit of that block frees the cached answer.
    attribute.module.record(address or ANY_EDIT)
    found: Iterable[NodeContext] = ()
    if address and attribute.placed.blocks[0].type == "locals":
        found = readers(attribute.module, address)
    elif repetition := next(repetition_readers(attribute), None):
        # Keep an idiom that decides a block's instances, because a plan must know those instances.
        # For example, `count = local.id != null ? 1 : 0` plans if `id` is a `join`, but not if `id` is a `try`.
        part = "a `dynamic` block" if repetition.is_dynamic_for_each else f"the `{repetition.placed.attribute.name}`"
        return f"{part} of {_owner_name(repetition)} may depend on it"
    elif child := attribute.in_plan.called or attribute.child:
        found = readers(child, attribute.child_variable)
    for reader in found:
        if _is_in_failing_code(reader):
            return f"{_owner_name(reader)} reads it and can fail, which a rewrite could hide"
        if _is_in_typed_use(reader):
            return f"{_owner_name(reader)} reads it, and may need its type in the plan"
        if reason := _why_readers_may_notice(reader.attribute):
            return reason
    return ""


def _owner_name(reader: NodeContext) -> str:
    return code_span(owner_address(reader.placed) or reader.placed.blocks[0].type)


def _is_in_failing_code(context: NodeContext) -> bool:
    """Returns whether a node is part of an operand that can make a plan fail.

    Such code needs its repair first, because a rewrite can remove the finding and keep the failure.
    For example, `coalesce(var.id, join("", x[*].id))` is reported while `x` is off, but not with `try` for `join`.
    """
    sites = [*failure_sites(context.attribute), *failure_sites(context.attribute.in_plan)]
    return any(site.failure.stops > Stops.NEVER and site.context.contains(context) for site in sites)


def _is_in_typed_use(context: NodeContext) -> bool:
    """Returns whether `_needs_type` holds for a node, or for any node around it."""
    return _needs_type(context) or (bool(context.parents) and _is_in_typed_use(context.parent))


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


def _limits_of_index(splat: Splat, index: str) -> Iterator[Limit]:
    context = splat.context
    block = whole_block(context, splat.site.source)
    if block and block.block.type == "module" and index == "0":
        yield Limit(f"an index would only wait for one output of `{block.address}`, which {_OTHER_ORDER}")
    if block is None or block.block.type not in ("resource", "data"):
        yield Limit("it's only rewritten if the splat reads a `resource` or `data` block directly")
        return
    if block is context.attribute.owner:
        yield Limit(f"`{block.address}` refers to itself")
    if splat.source_value.length == 0:
        yield Limit(f"`{block.address}` never has an instance")
    if index == "0" and not is_switch(context.module, block):
        yield Limit(if_several(splat, f"an index {_OTHER_ORDER}"))
    # Require a name after the star, because the engines refuse `x[0]["id"]`, but not `element(x[*], 0)["id"]`.
    if not splat.site.each_steps:
        yield Limit("it gives a whole instance instead of an attribute")
        return
    # Require a name that the provider's table has, because the engines only check the name after an index.
    # For example, `aws_iam_role_policy.x[*].arn` passes `validate`, but `aws_iam_role_policy.x[0].arn` doesn't.
    schema = schema_of(context.module, block.block)
    name = step_name(splat.site.each_steps[0])
    if schema.has_schema and name not in (schema.known_attributes or ()):
        reason = f"an index would fail `validate` if the block has no `{name}`, which splat-ls can't rule out"
        yield Limit(reason, warning="can fail `validate`")


def _limits_of_try(idiom: OldIdiom) -> Iterator[Limit]:
    # Only allow one name, because `try(x[0].tags.Name, "")` would hide a missing tag.
    if any(len(splat.site.each_steps) > 1 for splat in idiom.splats):
        yield Limit("`try` would hide a missing nested attribute", warning="hides a missing attribute")
    if not all(map(is_surely_scalar, idiom.splats)):
        yield Limit(MAY_BE_COLLECTION)
    # Keep `coalescelist` if a later argument may be sensitive, because `try` could make the result visible.
    # For example, `coalescelist(x[*].id, [var.token])[0]` is sensitive even if `x` is on.
    first, *later = idiom.splats
    is_later_sensitive = any(splat.context.value().sensitive_within is Tristate.YES for splat in later)
    if first.context.consuming_function == "coalescelist" and (idiom.is_fallback_computed or is_later_sensitive):
        reason = "the result of `coalescelist` is sensitive if any argument is, and `try` wouldn't keep that"
        yield Limit(reason, warning="may stop being sensitive")
