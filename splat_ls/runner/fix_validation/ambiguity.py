"""Recognizes valid fixes that may not be what the author meant, because another fix would fit just as well.

`before` is the expression that a fix replaces, and `after` is the replacement. In the examples, `x` is a resource with
`count` or `for_each`.
"""

from __future__ import annotations

from splat_ls.base.plurals import is_plural
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Call,
    Conditional,
    IndexStep,
    ObjectItem,
    Traversal,
    Tuple,
    key_name,
    mentions,
    step_name,
)
from splat_ls.hcl.value.type import SEQUENCES
from splat_ls.lint.failures.failure_site import failure_sites, failures_at
from splat_ls.runner.fix_validation.trial import changes_shape
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.module.expected_type import expectation
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import iterations
from splat_ls.terraform.semantic.readers import final_uses, is_opaque, parameter_for, takes_collection
from splat_ls.terraform.semantic.references import block_reference
from splat_ls.terraform.semantic.splat_site import SplatRole
from splat_ls.terraform.semantic.splats import evaluated_splats, plain_splat, splats


def has_other_reading(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether the author may have meant something other than `after`."""
    return (
        _passes_list_for_one_value(before, after)
        or _may_read_key(before, after)
        or _may_lack_key(before, after)
        or _takes_key_of_outer_loop(before, after)
        or _indexes_unknown_type(after)
        or _passes_unknown_as_list(before, after)
    )


def guesses_shape(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix turns a traversal into a collection, although not all of its uses need a collection.

    For example, `x.id` becomes `x[*].id`, but the author may have forgotten the key of one instance instead.
    """
    if not isinstance(before.node, Traversal) or not changes_shape(before, after):
        return False
    return not all(takes_collection(use) for use in final_uses(after, passes_on=_is_one_of_results))


def _passes_list_for_one_value(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix for `map[*].id` passes all IDs to untyped code that seems to expect a single ID."""
    splat = plain_splat(before)
    new = after.value()
    if splat is None or not splat.source_value.is_map or not new.is_collection:
        return False
    for use in final_uses(before, passes_on=_is_one_of_results):
        match use.consumer:
            case Call(name="format", expand=False):
                # `format` usually inserts single values: `format("CN=%s", x[*].id)`.
                return True
            case ObjectItem() as item if f"_{key_name(item)}".endswith(splat.each_code.replace(".", "_")):
                # In `{ subnet_id = x[*].id }`, the key suggests a single `id`. A list would be called `subnet_ids`.
                return True
            case None if is_opaque(use) and not is_plural(use.placed.attribute.name):
                # The argument has an unknown type, but a singular name: `password = x[*].result`.
                return True
    return False


def _may_read_key(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether the `port` in `map[*].port` may be meant as a key of the map, not as an attribute of its values.

    `[*]` wraps a map in a list, so `.port` reads from the map itself, and a fix could break working code.
    For example, if `var.settings` is a `map(any)`, `var.settings[*].port` works when a caller passes `{ port = 80 }`.
    """
    for splat in splats(before):
        has_untyped_members = splat.role is SplatRole.MAP and not splat.source_value.each.type.kinds
        if has_untyped_members and splat.site.each_steps and not splat.source_value.is_instance_map:
            # `port` may be a key if the old code works in the plan, or if the fix doesn't make it work.
            still_fails = any(after.contains(site.context) for site in failure_sites(after.attribute.in_plan))
            return still_fails or not failures_at(before)
    return False


def _is_one_of_results(use: NodeContext) -> bool:
    """Returns whether `use` is an operand of a conditional or `try`. Both pass on the operand that they pick."""
    return isinstance(use.consumer, Conditional) or use.consuming_function == "try"


def _may_lack_key(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix reads all instances of a block, where a single instance would fit as well."""
    # If one instance gives a list too, a use that needs a list doesn't show that all instances are meant.
    uses = final_uses(after, passes_on=_is_one_of_results)
    if _one_instance_gives_list(before, after) and any(map(takes_collection, uses)):
        return True

    bracketed = None
    if isinstance(before.node, Tuple) and len(before.node.items) == 1:
        bracketed = before.inside(before.node.items[0])
    reference = block_reference(bracketed or before)
    if reference is None or reference.block.repetition is not Repetition.FOR_EACH:
        return False
    if block_reference(after) or not after.value().is_collection:
        return False  # The fix picks an instance, or joins them all into one value.

    is_repeated = any(iterations(before))
    if bracketed and is_repeated:
        # In a loop or a `for_each` block, brackets suggest one instance: `[x.id]` may mean `[x[each.value.pool].id]`.
        return True
    if _needs_all_instances(after):
        return False
    if is_repeated:
        # Each iteration may want one instance: `module.net[*].subnets` may mean `module.net[each.value.net].subnets`.
        return True
    # Inside a larger expression, a reference without a key or splat may mean one instance: `{ name = x.name }`.
    return isinstance(reference.key, AttributeStep) and before.consumer is not None


def _one_instance_gives_list(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix adds a splat to a traversal that can also be read as the list of one instance.

    `x.ips` may mean `x[0].ips` as well as `x[*].ips`.
    `x.ips[i]` may mean `x.*.ips[i]`, which is `x[i].ips`, as well as `x[*].ips[i]`.
    """
    if not isinstance(before.node, Traversal) or before.value().is_sequence or not changes_shape(before, after):
        return False
    last = before.node.steps[-1]
    ends_in_index = isinstance(last, IndexStep) and step_name(last) is None and after.value().is_sequence
    return ends_in_index or after.value().each.is_sequence


def _needs_all_instances(use: NodeContext) -> bool:
    """Returns whether the fixed code `use` is expected to be a list, as in `subnet_ids = values(x)[*].id`."""
    if use.consuming_loop:
        return True
    if parameter := parameter_for(use):
        return bool(parameter.type.kinds & SEQUENCES)
    if use.consumer:
        return False
    takes_list = bool(expectation(use.module, use.placed).type.kinds & SEQUENCES)
    # Each instance must be known to give a primitive value. If it may give a list, one instance could fill the
    # argument: `subnet_ids = values(x)[*].subnets` may have to be `subnet_ids = x[each.key].subnets`.
    return takes_list and use.value().each.is_primitive


def _takes_key_of_outer_loop(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix picks an instance by an outer loop's variable, although the inner loop may be meant.

    For example, `x.id` becomes `x[zone].id` in `[for zone in … : [for child in … : x.id]]`.
    """
    reference = block_reference(after)
    if reference is None:
        return False
    names = [name for loop in after.enclosing_loops[:-1] for name in loop.names]
    return any(mentions(reference.key, name) and not mentions(before.node, name) for name in names)


def _indexes_unknown_type(after: NodeContext) -> bool:
    """Returns whether a fix indexes each element of a splat, and is only valid because their type is unknown.

    For example, `values(x)[*].id["a"]` fails if `id` turns out to be a string.
    """
    inside = [splat for splat in evaluated_splats(after.attribute) if after.contains(splat.context)]
    return any(splat.ends_in_untyped_index for splat in inside)


def _passes_unknown_as_list(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix passes a value of unknown type to a function that expects a list.

    For example, `join(",", x.name)` becomes `join(",", x[0].name)`, although `name` may well be a string.
    """
    reference = block_reference(before)
    if reference is None or not isinstance(reference.key, AttributeStep) or after.value().type.kinds:
        return False
    parameter = parameter_for(after)
    return parameter is not None and bool(parameter.type.kinds & SEQUENCES)
