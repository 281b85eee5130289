"""Decides whether `--unsafe` may apply a valid fix, by comparing the replaced node before and after it."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.diagnose.default_errors import missing_instance
from splat_ls.diagnose.error_site import error_sites, failures_at
from splat_ls.functions.signatures import Trait, has_trait
from splat_ls.intent.instance_keys import is_nested_block
from splat_ls.intent.key_order import has_sorted_keys, is_used_by_position
from splat_ls.intent.switches import is_switch
from splat_ls.lint.validation.ambiguity import has_other_reading
from splat_ls.lint.validation.trial import Trial
from splat_ls.module.declaration import Repetition
from splat_ls.module.resolve import REPEATED_BLOCKS
from splat_ls.semantic.context import Context
from splat_ls.semantic.readers import final_uses, is_kept_by_consumer, is_opaque, key_steps, parameter_for, readers
from splat_ls.semantic.references import block_reference, number_of, prefix, whole_block
from splat_ls.semantic.splats import evaluated_splats, splats
from splat_ls.syntax.nodes import (
    AttributeStep,
    Call,
    Conditional,
    Expression,
    For,
    IndexStep,
    ObjectItem,
    Step,
    Traversal,
    children,
    walk,
)
from splat_ls.value.failure import FailureKind
from splat_ls.value.type import SEQUENCES, Kind
from splat_ls.value.value import Tristate, Value


def may_do_harm(trial: Trial) -> bool:
    """Returns whether a fix can change behavior in a way that no failure would reveal."""
    before = trial.before
    after = trial.after
    return (
        _flips_can(before)
        or _conflicts_with_fallback(before, after)
        or _reshapes_try(after)
        or (_changes_shape(before, after) and _has_unchecked_reader(before))
        or _passes_nothing_to_resource(before, after)
        or _drops_elements(before, after)
        or _reorders(before, after)
        or _changes_working_reader(before, after)
        or _changes_each_key(before, after)
        or has_other_reading(before, after)
        or _relies_on_unknown_key(before)
        or _indexes_unknown_type(after)
        or _passes_unknown_as_list(before, after)
        or _hides_among_elements(before, after)
    )


def _flips_can(context: Context) -> bool:
    """Returns whether a fix turns a `can` from false to true, and so runs other code."""
    reference = block_reference(context)
    if reference and isinstance(reference.key, IndexStep):
        return False  # `can(x[0])` tests for an instance, and still does with the right key.
    return any(isinstance(parent, Call) and parent.name == "can" for parent in context.parents)


def _conflicts_with_fallback(before: Context, after: Context) -> bool:
    """Returns whether a fix gives `try(…, "none")` or a conditional another shape, or skips the fallback."""
    fallbacks = _fallbacks(before)
    if isinstance(after.node, Call) and after.node.name == "one" and before.enclosing_try:
        return bool(fallbacks)  # `one` returns null instead of failing, so `try` would skip them.
    new = after.value()
    if not new.is_collection:
        return False
    # `try(var.hosts.name, {})` wasn't written for a list.
    if new.is_sequence and _changes_shape(before, after):
        return not all(fallback.is_sequence for fallback in fallbacks)
    return any(fallback.is_primitive for fallback in fallbacks)


def _fallbacks(context: Context) -> list[Value]:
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
    return own or _fallbacks(context.outer.parent)  # `a ? "none" : (b ? x.id : null)`


def _reshapes_try(after: Context) -> bool:
    """Returns whether a fix nests a collection in an argument of `try`, where another argument has a single value.

    `try({ name = var.hosts.name }, { name = "none" })` has a string as its `name`, and would have a list.
    """
    if not after.value().is_collection:
        return False
    context = after
    while call := context.enclosing_try:
        context = after.attribute.context_of(call)
        arguments = [context.inside(argument) for argument in call.arguments]
        fixed = next(argument.value() for argument in arguments if argument.contains(after))
        if any(_has_collection_for_primitive(fixed, other.value()) for other in arguments):
            return True
    return False


def _has_collection_for_primitive(value: Value, other: Value) -> bool:
    """Returns whether a value, or a part of it, is a collection where another value has a string, number or bool."""
    if other.is_primitive:
        return value.is_collection and not other.is_null
    return any(_has_collection_for_primitive(*pair) for pair in _corresponding_members(value, other))


def _corresponding_members(value: Value, other: Value) -> Iterator[tuple[Value, Value]]:
    """Yields the members that two values have under the same name, or at the same position."""
    if value.names:
        for name, member in zip(value.names, value.members, strict=True):
            if other_member := other.member(name):
                yield member, other_member
    elif value.members and other.members:
        yield from zip(value.members, other.members, strict=False)
    elif value.is_collection:
        for member in value.members or [value.each]:
            yield member, other.each


def _changes_shape(before: Context, after: Context) -> bool:
    """Returns whether a fix writes a collection where the author may have expected something else."""
    new = after.value()
    if not new.is_collection:
        return False
    match before.node, after.node:
        case (For(), For()) | (_, Call(name="coalesce")):
            return False  # Only the loop variables are swapped, or null is replaced.
        case Traversal(), _:
            pass
        case _:
            return True
    # A traversal that fails has no type, so its splats have to tell which shape was meant.
    old_splats = splats(before)
    if old_splats and not old_splats[0].site.each_steps:
        return True  # `map[*]` works, and wraps the map in a list.
    if isinstance(after.node, For):
        return after.node.braces or not old_splats
    return not isinstance(after.node, Traversal) or len(splats(after)) > len(old_splats)


def _has_unchecked_reader(context: Context) -> bool:
    """Returns whether a value reaches code that relies on its shape, but that validation can't see."""
    uses = list(final_uses(context))
    if any(is_opaque(use) for use in uses):
        return True  # `jsonencode(x.id)`
    # Callers can only rely on an output that works today.
    outputs = [use for use in uses if use.consumer is None and use.placed.blocks[-1].type == "output"]
    if context.enclosing_try:
        return bool(outputs)  # It gives the fallback: `try(x.id, [])`.
    if context.attribute.by_default.inference.failures:
        return False
    return any(not failures_at(output) for output in outputs)


def _passes_nothing_to_resource(before: Context, after: Context) -> bool:
    """Returns whether a resource gets null or an empty value with the defaults, where the plan used to fail.

    That can mean anything: a firewall rule without targets applies to all hosts.
    """
    new = after.by_default
    if not _is_nothing(new):
        return False
    if not _reads_switch(before) and not _fails_for_nothing(before):
        return False  # `values(var.users)[*].mail` is empty if there are no users, as the author expects.
    return _reaches_resource(new)


def _is_nothing(context: Context) -> bool:
    value = context.value()
    return value.data in (None, "") or value.length == 0


def _reads_switch(context: Context) -> bool:
    """Returns whether a node reads from a block that has one instance or none, as if it had one."""
    reference = block_reference(context)
    return reference is not None and is_switch(context.module, reference.block)


def _fails_for_nothing(context: Context) -> bool:
    """Returns whether the defaults make a node or its consumer fail for a null, an empty list or a missing instance."""
    for site in error_sites(context.attribute.by_default):
        is_related = context.contains(site.context) or site.context.contains(context)
        if is_related and (site.failure.kind in (FailureKind.NULL, FailureKind.EMPTY) or missing_instance(site)):
            return True
    return False


def _reaches_resource(context: Context) -> bool:
    """Returns whether a null or empty value ends up in an argument of a resource, also in a called module."""
    for use in final_uses(context, passes_on=_passes_nothing_on):
        is_argument = use.consumer is None and use.placed.blocks[0].type in REPEATED_BLOCKS
        if not is_argument or use.guard.reach is Tristate.NO:
            continue
        if use.is_for_each:
            continue  # An empty `for_each` just creates nothing.
        called = use.attribute.called
        if called is None:
            return True
        if any(_reaches_resource(reader) for reader in readers(called, use.attribute.child_variable)):
            return True
    return False


def _passes_nothing_on(use: Context) -> bool:
    """Returns whether a null or empty value goes into its consumer's result, instead of being replaced."""
    if isinstance(use.consumer, Conditional) and use.guard.reach is Tristate.NO:
        return False  # `var.id != null ? var.id : "default"`
    if use.consuming_function in ("coalesce", "coalescelist"):
        return use.node is children(use.parent.node)[-1]  # Any other argument has a fallback.
    if is_kept_by_consumer(use):
        return True
    if has_trait(use.consuming_function, Trait.SERIALIZES):
        return True
    return isinstance(use.consumer, Expression) and _is_nothing(use.parent)  # `toset(…)`, `join(",", …)`


def _drops_elements(before: Context, after: Context) -> bool:
    """Returns whether a fix picks `[0]` of a list that may have more elements."""
    if any(isinstance(node, Step) and number_of(node) == 0 for node in walk(before.node)):
        return False  # The author has picked it: `x[*].id[0]`.
    for node, context in after.attribute.nodes(Traversal):
        for at, step in enumerate(node.steps):
            if number_of(step) == 0 and after.contains(context) and _may_have_several(context, prefix(node, at)):
                return True
    return False


def _may_have_several(context: Context, collection: Expression) -> bool:
    """Returns whether a list can have a second element. A switch can't, and a nested block rarely has."""
    if context.value(collection).length == 1 or is_nested_block(context, collection):
        return False
    block = whole_block(context, collection)
    return block is None or not is_switch(context.module, block)


def _reorders(before: Context, after: Context) -> bool:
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


def _changes_working_reader(before: Context, after: Context) -> bool:
    """Returns whether a fix takes a level of lists from a local that other code reads without failing."""
    match after.node:
        case Call(name="flatten" | "one") | Call(expand=True) if before.value().is_sequence:
            pass
        case _:
            return False
    uses = [use for use in final_uses(before) if use.attribute.identity != before.attribute.identity]
    for use in uses:
        if use.consuming_function == "length":
            return True  # It counts the teams in `local.users`, not the users, even next to a failure.
        if use.placed.attribute.name == "for_each":
            continue  # It's the readers of `each.value` that fail.
        if not _fails(use):
            return True  # `[for users in local.users : length(users)]`
    return bool(uses) and is_used_by_position(before)


def _fails(use: Context) -> bool:
    """Returns whether a use fails, or something in its consumer does, if only with the defaults."""
    whole = use.parent if use.consumer else use
    sites = (*error_sites(use.attribute), *error_sites(use.attribute.by_default))
    return any(whole.contains(site.context) or site.context.contains(whole) for site in sites)


def _changes_each_key(before: Context, after: Context) -> bool:
    """Returns whether a fix changes the keys of a map in `for_each`, in a block that reads `each.key`.

    After `{ for o in x : o.id => o }` becomes `{ for i, o in x : i => o }`, that's no longer the ID.
    """
    new_key = _key_code(after)
    if new_key is None or new_key == _key_code(before):
        return False  # Swapping the loop variables back, or adding `coalesce`, leaves the keys as they were meant.
    return before.is_for_each and before.value().is_map and any(key_steps(before))


def _key_code(context: Context) -> str | None:
    """Returns the `o.id` of `{ for o in x : o.id => o }`, None for other nodes."""
    match context.node:
        case For(braces=True, key=key):
            return context.one_line_of(key)
    return None


def _relies_on_unknown_key(before: Context) -> bool:
    """Returns whether a fix for `maps.name` only passes because the type of a map doesn't tell its keys."""
    for site in error_sites(before.attribute):
        actual = site.failure.actual
        if site.name and site.context.node is before.node and actual.is_sequence and actual.each.type.kind is Kind.MAP:
            return site.name not in (actual.each.names or ())
    return False


def _indexes_unknown_type(after: Context) -> bool:
    """Returns whether a fix has `values(x)[*].id["a"]` in it, which only passes because the type of `id` is unknown."""
    inside = [splat for splat in evaluated_splats(after.attribute) if after.contains(splat.context)]
    return any(splat.ends_in_untyped_index for splat in inside)


def _passes_unknown_as_list(before: Context, after: Context) -> bool:
    """Returns whether a fix turns `join(",", x.name)` into `x[0].name`, though nothing says that `name` is a list."""
    reference = block_reference(before)
    if reference is None or not isinstance(reference.key, AttributeStep) or after.value().type.kinds:
        return False
    parameter = parameter_for(after)
    return parameter is not None and bool(parameter.type.kinds & SEQUENCES)


def _hides_among_elements(before: Context, after: Context) -> bool:
    """Returns whether a fix puts a collection into one element of a `for_each`: `{ a = { ip = x[*].ip }, b = … }`.

    If the elements differ in type, that of `each.value.ip` is unknown, so no use of it fails.
    """
    new = after.value()
    if not isinstance(before.consumer, ObjectItem) or before.enclosing_loops or not new.is_collection:
        return False
    return any(use.is_for_each for use in final_uses(before))
