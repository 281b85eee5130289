"""Recognizes valid fixes that change what other code does, in a way that no failure would reveal.

`before` is the expression that a fix replaces, and `after` is the replacement. In the examples, `x` is a resource with
`count` or `for_each`. In function names, "nothing" means null, `""` or an empty collection.
"""

from __future__ import annotations

from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.nodes import (
    Call,
    Conditional,
    Expression,
    For,
    ObjectItem,
    Traversal,
    Tuple,
    children,
)
from splat_ls.hcl.value.failure import FailureKind
from splat_ls.hcl.value.value import Tristate, Value
from splat_ls.lint.failures.absence import missing_instance
from splat_ls.lint.failures.failure_site import failure_sites, failures_at
from splat_ls.lint.heuristics.key_order import has_sorted_keys, is_used_by_position
from splat_ls.lint.heuristics.switches import is_on, is_switch
from splat_ls.runner.fix_validation.trial import changes_shape, flattens
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.module.block_scope import REPEATED_BLOCKS
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.readers import (
    final_uses,
    is_kept_by_consumer,
    is_opaque,
    uses_across_calls,
)
from splat_ls.terraform.semantic.references import block_reference, whole_block
from splat_ls.terraform.semantic.splats import evaluated_splats


def has_side_effects(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix changes a value that other code relies on."""
    return (
        _conflicts_with_fallback(before, after)
        or (changes_shape(before, after) and _has_unchecked_reader(before))
        or _passes_nothing_to_resource(before, after)
        or _reorders(before, after)
        or _changes_length_or_positions(before, after)
    )


def may_hide_missing_instance(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix for `x.id` would pass null or `[]` to a resource if a caller switched `x` off.

    If `x` has no instance, `one(x[*].id)` silently passes null, whereas `x[0].id` stops the plan.
    If `x` is already off in the module's own plan, that case is left to `_passes_nothing_to_resource`.
    """
    block = _switch_read_by(before)
    if block is None or is_on(before, block) or _is_nothing(after.in_plan):
        return False
    adds_splat = _contains_splat(after) and not _contains_splat(before)
    return adds_splat and _reaches_resource(after)


def _contains_splat(context: NodeContext) -> bool:
    return any(context.contains(splat.context) for splat in evaluated_splats(context.attribute))


def _conflicts_with_fallback(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether `after` bypasses the fallback of a `try` or conditional, or lacks the fallback's shape."""
    fallbacks = _fallbacks(before)
    if isinstance(after.node, Call) and after.node.name == "one" and before.enclosing_try:
        # `one` returns null for an empty list instead of failing, so `try` would no longer use its fallbacks.
        return bool(fallbacks)
    new = after.value()
    if not new.is_collection:
        return False
    # If the fix introduces a list, all fallbacks have to be lists too. For example, the `{}` in
    # `try(var.hosts.name, {})` shows that the author expects no list.
    if new.is_sequence and changes_shape(before, after):
        return not all(fallback.is_sequence for fallback in fallbacks)
    return any(fallback.is_primitive for fallback in fallbacks)


def _fallbacks(context: NodeContext) -> list[Value]:
    """Returns the other arguments of `try`, or the other result of a conditional, except for nulls."""
    node = context.outer.node
    match context.consumer:
        case Call(name="try", arguments=results):
            pass
        case Conditional(yes=yes, no=no):
            results = (yes, no)
        case _:
            return []
    values = [context.value(result) for result in results if result is not node]
    own = [value for value in values if not value.is_null]
    # If there are only nulls, look at the enclosing expression. In `a ? "none" : (b ? x.id : null)`, the fallback of
    # `x.id` is `"none"`.
    return own or _fallbacks(context.outer.parent)


def _has_unchecked_reader(context: NodeContext) -> bool:
    """Returns whether a value reaches code that may rely on the value's shape, and that validation can't check."""
    uses = list(final_uses(context))
    is_member = isinstance(context.consumer, ObjectItem | Tuple) and not context.enclosing_loops
    if is_member and any(use.is_for_each for use in uses):
        # The value is part of one entry of a `for_each`, as in `{ a = { ip = x[*].ip }, b = … }`.
        # Each entry is written out separately, so a fix only changes `a`.
        # If `a` and `b` then differ in type, `each.value.ip` has no single type for validation to check.
        return True
    if any(is_opaque(use) for use in uses):
        # The expected shape is unknown, as in `jsonencode(x.id)` or an argument of a remote module.
        return True
    if context.attribute.in_plan.inference.failures:
        return False  # The value fails today, so no caller of the module can be relying on it.
    # An output that works today counts as an unchecked reader, because validation can't check the module's callers.
    outputs = [use for use in uses if use.consumer is None and use.placed.blocks[-1].type == "output"]
    return any(not failures_at(output) for output in outputs)


def _passes_nothing_to_resource(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix hides a missing value by passing null or an empty value to a resource.

    An empty argument can be dangerous: a firewall rule without targets applies to all hosts.
    For example, if `x` has no instance in the plan, `x.id` fails, but its fix `one(x[*].id)` silently passes null.
    """
    new = after.in_plan
    if not _is_nothing(new):
        return False
    if not _switch_read_by(before) and not _fails_for_nothing(before):
        # The mistake isn't a missing value, so an empty result hides no problem.
        # For example, `values(var.users)[*].mail` repairs the splat of a map, and is rightly empty without users.
        return False
    return _reaches_resource(new)


def _is_nothing(context: NodeContext) -> bool:
    value = context.value()
    return value.data in (None, "") or value.length == 0


def _switch_read_by(context: NodeContext) -> Declaration | None:
    """Returns the block `x` that `x.id` or `[x.id]` refers to, if `x` has at most one instance."""
    if isinstance(context.node, Tuple) and len(context.node.items) == 1 and not _contains_splat(context):
        context = context.inside(context.node.items[0]).unwrapped
    reference = block_reference(context)
    return reference.block if reference and is_switch(context.module, reference.block) else None


def _fails_for_nothing(context: NodeContext) -> bool:
    """Returns whether the plan fails in or around a node because of a null, an empty list or a missing instance."""
    for site in failure_sites(context.attribute.in_plan):
        is_related = context.contains(site.context) or site.context.contains(context)
        if is_related and (site.failure.kind in (FailureKind.NULL, FailureKind.EMPTY) or missing_instance(site)):
            return True
    return False


def _reaches_resource(context: NodeContext) -> bool:
    """Returns whether a null or empty value ends up in an argument of a resource, also in a called module."""
    for use in uses_across_calls(context, passes_on=_passes_nothing_on):
        is_argument = use.consumer is None and use.placed.blocks[0].type in REPEATED_BLOCKS
        # Skip a `for_each`, because an empty one just creates nothing.
        if is_argument and not use.is_for_each and use.guard.reach is not Tristate.NO:
            return True
    return False


def _passes_nothing_on(use: NodeContext) -> bool:
    """Returns whether a null or empty value goes into its consumer's result, instead of being replaced."""
    if isinstance(use.consumer, Conditional) and use.guard.reach is Tristate.NO:
        # The branch isn't taken. For example, `var.id != null ? var.id : "default"` never returns a null `var.id`.
        return False
    if use.consuming_function in ("coalesce", "coalescelist"):
        # These functions skip an empty argument in favor of the next one, so only the last argument has no fallback.
        return use.node is children(use.parent.node)[-1]
    if is_kept_by_consumer(use):
        return True
    if has_trait(use.consuming_function, Trait.SERIALIZES):
        return True
    # Any other expression passes the value on if its result is null or empty too, as with `toset([])`.
    return isinstance(use.consumer, Expression) and _is_nothing(use.parent)


def _reorders(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix sorts a block's instances by key, where code relies on their positions."""
    if isinstance(after.node, For) and after.node.braces:
        return False  # `{ for k, o in x : k => o.id }` has no order.
    for node, context in after.attribute.nodes(Traversal):
        is_in_values = context.consuming_function == "values"
        if not after.contains(context) or not (is_in_values or context.consuming_loop):
            continue
        block = whole_block(context, node)
        if block and block.repetition is Repetition.FOR_EACH and not has_sorted_keys(context.module, block):
            return is_used_by_position(before)
    return False


def _changes_length_or_positions(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix flattens a local whose readers depend on its length or on the positions of its elements."""
    if not flattens(before, after):
        return False
    uses = [use for use in final_uses(before) if use.attribute.identity != before.attribute.identity]
    if any(use.consuming_function == "length" for use in uses):
        # Flattening changes the length. If `local.users` has a list for each team, `length(local.users)` is the number
        # of teams before the fix, and the number of users after it.
        return True
    return bool(uses) and is_used_by_position(before)
