"""Fixes that read the instance of an optional block `x`, such as one with `count = var.on ? 1 : 0`.

They repair both `x.id`, which lacks its index, and an `x[0].id` that fails while `x` is off.
Each fix keeps the value while `x` is on. Only the author knows what a reader should get while `x` is off.
So no automatic fix leaves a gap in a string, a null in a list, or a null in a block that still exists.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import islice
from typing import Final

from splat_ls.base.record import replace
from splat_ls.base.span import Span, TextEdit
from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import (
    Binary,
    Call,
    Conditional,
    Object,
    ObjectItem,
    Template,
    Traversal,
    Tuple,
)
from splat_ls.hcl.syntax.unparse import keeps_comments
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Tristate, Value
from splat_ls.lint.fixes.fix import Caveat, Fix, as_unsafe, guess
from splat_ls.lint.fixes.nulls import null_fails_at, template_uses
from splat_ls.lint.fixes.replace import replace_node, with_replaced, without_brackets
from splat_ls.lint.heuristics.key_order import is_used_by_position
from splat_ls.lint.heuristics.switches import is_on
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.required_version import lacks_one_function
from splat_ls.terraform.module.values import instance_value, instances_of
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.readers import final_uses, is_opaque, picks_part
from splat_ls.terraform.semantic.references import BlockReference, block_reference, trigger_reference

_MAX_OPTIONAL_ITEMS: Final = 40
"""An item only gets a `concat` if its list has at most this many items that read a block with `count`.

Each such fix rewrites the whole list, so the time grows quadratically. For example, 80 items would take 4 s.
The limit leaves room for one item in each region of a cloud.
"""


def optional_instance_fixes(reference: BlockReference) -> Iterator[Fix | None]:
    """Yields the candidates for `x.id` or `x[0].id`, best first."""
    context = reference.context
    if not reference.lacks_index:
        yield _without_brackets(reference)
        yield from _fixes_for_off(reference)
        return

    index = _with_index(reference)
    is_failing = index is not None and Caveat.FAILS_WHEN_OFF in index.warnings
    if context.enclosing_try and not is_failing:
        yield as_unsafe(index)  # Only a failure makes `try` use its fallback.
    yield _without_brackets(reference)
    if _may_be_guarded(context) and not is_failing:
        yield as_unsafe(index)
    # Always offer the index, because the caller's next candidate would turn one value into a list.
    for fix in filter(None, _fixes_for_off(reference)):
        if Caveat.OPTIONAL in fix.warnings and not is_failing:
            yield index  # An index comes before a doubtful null, because few authors want that null.
        yield fix
    yield index
    if index and _is_off(context.module, reference.block):
        yield replace(index, needs_validation=False)  # No index passes validation if the `count` is always 0.
    if template_uses(context):
        yield guess(replace_node(context, _as_splat(reference)), "if the template takes a list")


def index_edits(attribute: AttributeContext, block: Declaration) -> Iterator[TextEdit]:
    """Yields the edits that add `[0]` to each reference to `block` that lacks its index."""
    for _, context in attribute.nodes(Traversal):
        reference = block_reference(context) or trigger_reference(context)
        if reference and reference.block.address == block.address and reference.lacks_index:
            end = context.span(reference.instances).end
            yield TextEdit(Span(end, end), "[0]")


def _as_splat(reference: BlockReference) -> str:
    """Returns the reference with a star for its key: `x[*].id`."""
    return f"{reference.block_code}[*]{reference.steps_code(skip=_key_length(reference))}"


def _key_length(reference: BlockReference) -> int:
    """Returns 1 for `x[0].id`, and 0 for `x.id`. A block with OpenTofu's `enabled` never takes a key."""
    return 0 if reference.lacks_index or reference.block.repetition is Repetition.ENABLED else 1


def _element(reference: BlockReference) -> Value:
    """Returns the value of the reference while the block is on."""
    context = reference.context
    steps = reference.node.steps[reference.at + _key_length(reference) :]
    return apply_steps(instance_value(context.module, reference.block), steps, context.scope)


def _with_index(reference: BlockReference) -> Fix | None:
    """Returns the fix that writes `x[0].id`, with a warning if that code surely fails in any environment."""
    context = reference.context
    fix = replace_node(context, f"{reference.block_code}[0]{reference.steps_code()}")
    if fix is None:
        return None
    # Nothing catches the last argument of `try`, as in `try(var.id, x[0].id)`.
    call = context.enclosing_try
    is_caught = call is not None and (call.name == "can" or context.argument_and_fallback is not None)
    if not is_caught and any(_fails_in(plan, reference) for plan in context.module.all_plans):
        fix = fix.with_warnings([Caveat.FAILS_WHEN_OFF])
    return replace(fix, is_validated_in_plan=not _is_off(context.module.in_plan, reference.block))


def _is_off(module: Module, block: Declaration) -> bool:
    return instances_of(module, block).length == 0


def _fails_in(plan: Module, reference: BlockReference) -> bool:
    if not _is_off(plan, reference.block):
        return False
    in_plan = AttributeContext(plan, reference.context.placed).context_of(reference.node)
    return in_plan.guard.reach is Tristate.YES


def _may_be_guarded(context: NodeContext) -> bool:
    """Returns whether a `count`, a `for_each` or a condition may keep a node from being evaluated.

    For example, `var.cached ? x[0].id : ""` may be right, although nothing shows that `var.cached` turns `x` on.
    A test counts too, because a test chooses its own variables.
    """
    return context.placed.blocks[0].type == "run" or any(guard.condition for guard in context.guard)


def _fixes_for_off(reference: BlockReference) -> Iterable[Fix | None]:
    """Returns the candidates that also work while the block is off."""
    context = reference.context
    if is_on(context, reference.block):
        return []
    if isinstance(context.consumer, Tuple):
        return [_with_gap_warning(_as_optional_item(reference, context.consumer), context)]
    if context.consuming_function == "concat" or context.consuming_loop or context.is_dynamic_for_each:
        return [_or_empty(reference)]
    if _takes_null(context):
        return _as_one(reference)
    return [_or_null(reference)]


def _without_brackets(reference: BlockReference) -> Fix | None:
    """Returns the fix that writes `[x.id]` as `x[*].id`."""
    context = reference.context
    return _automatic(_with_gap_warning(without_brackets(context, _as_splat(reference)), context))


def _with_gap_warning(fix: Fix | None, item: NodeContext) -> Fix | None:
    """Adds "if it's optional" if a list's item ends in a string, because `fix` then leaves a gap in that string.

    For example, `join("/", ["users", x.name, "keys"])` would give "users/keys".
    """
    if fix and any(use.consuming_function == "join" for use in final_uses(item)):
        return fix.with_warnings([Caveat.OPTIONAL])
    return fix


def _automatic(fix: Fix | None) -> Fix | None:
    return fix if fix and Caveat.OPTIONAL in fix.warnings else as_unsafe(fix)


def _as_optional_item(reference: BlockReference, items: Tuple) -> Fix | None:
    """Returns the fix that writes `[a, x.id]` as `concat([a], x[*].id)`."""
    item = reference.context.outer
    whole = item.parent
    # Don't drop an item if positions matter, because each later item would move up.
    # For example, `element([x.id, a], count.index)` would give `a` to the first instance.
    if item.is_alone_in_brackets or item.enclosing_try or is_used_by_position(whole):
        return None
    if whole.consuming_function == "flatten":
        return _repair(reference, item, _as_splat(reference))
    references = filter(None, (block_reference(whole.inside(other).unwrapped) for other in items.items))
    counted = (other for other in references if other.block.repetition is Repetition.COUNT)
    if any(islice(counted, _MAX_OPTIONAL_ITEMS, None)):
        return None

    # Cut the text of the list, instead of joining its items, so that its line breaks and comments stay.
    before = item.source_text[items.start + 1 : item.node.start]
    after = item.source_text[item.node.end : items.end - 1]
    arguments = _as_splat(reference)
    if item.node is not items.items[0]:
        arguments = f"[{re.sub(', *$', '', before)}], {arguments}"
    elif not keeps_comments(before, ""):
        arguments = before + arguments
    if item.node is not items.items[-1]:
        arguments += ", [" + re.sub(r"^\s*,(?: +(?![ #/]))?", "", after) + "]"
    elif not keeps_comments(after, ""):
        arguments += after
    match whole.parents:
        case (*_, Call(name="concat", expand=False)):
            # Reuse an enclosing `concat`, so that the fixes of several items don't nest their calls.
            return _repair(reference, whole.parent, with_replaced(whole.parent, {whole.span(): arguments}))
    return _repair(reference, whole, f"concat({arguments})")


def _or_empty(reference: BlockReference) -> Fix | None:
    """Returns the fix that writes a collection as `length(x) > 0 ? x[0].names : []`."""
    context = reference.context
    element = _element(reference)
    if not element.is_collection and context.consuming_function != "concat":
        return None  # The value may be a list or a map, and the wrong empty value would fail.
    # Skip members of different types, because a conditional converts all members to one type.
    # For example, `true ? ["web", 80] : []` has the string `"80"`.
    members = element.type.members or ()
    if any(member != members[0] for member in members):
        return None
    fix = _behind_condition(reference, context, otherwise="{}" if element.is_map else "[]")
    # The conditional turns a tuple into a list, and `concat` only gives a list if all of its arguments are lists.
    # For example, that replaces a resource with `triggers_replace = concat(module.x.names, var.names)`.
    if fix and isinstance(call := context.consumer, Call) and element.type.kind is Kind.TUPLE:
        others = [context.value(argument) for argument in call.arguments if argument is not context.outer.node]
        if not any(other.type.kind is Kind.TUPLE for other in others):
            return replace(fix, remark="may change the result of `concat`")
    return fix


def _or_null(reference: BlockReference) -> Fix | None:
    """Returns the fix that writes `"id-${x.id}"` as `length(x) > 0 ? "id-${x[0].id}" : null`.

    The condition only goes around strings and calls with one argument, because other code has parts to lose.
    For example, `merge(x.tags, var.tags)` would lose `var.tags`.
    """
    whole = reference.context.outer
    while _is_built_from_one_value(whole):
        whole = whole.parent.outer
    if not _takes_null(whole) or isinstance(whole.consumer, Call | Conditional | Binary):
        return None
    fix = _behind_condition(reference, whole, otherwise="null")
    fix = _with_null_warning(fix, whole, reference.block)
    # Keep this fix out of the message for `x[0].id`, because the message then says which block has no instance.
    return fix if reference.lacks_index else guess(fix, remark="")


def _is_built_from_one_value(part: NodeContext) -> bool:
    """Returns whether the consumer of a node is a string, or a call without other arguments."""
    consumer = part.consumer
    return isinstance(consumer, Template) or (isinstance(consumer, Call) and len(consumer.arguments) == 1)


def _behind_condition(reference: BlockReference, whole: NodeContext, otherwise: str) -> Fix | None:
    """Returns the fix that only evaluates `whole` while the block is on.

    The condition isn't a copy of the block's own condition, because that may be sensitive, or read a shadowed name.
    """
    if reference.block.repetition is not Repetition.COUNT or reference.context.enclosing_try:
        return None
    edits = index_edits(whole.attribute, reference.block)
    indexed = with_replaced(whole, {edit.span: edit.text for edit in edits if whole.span().contains(edit.span)})
    return _repair(reference, whole, f"length({reference.block_code}) > 0 ? {indexed} : {otherwise}")


def _as_one(reference: BlockReference) -> Iterator[Fix | None]:
    """Yields the fix that writes `one(x[*].id)`, and its older form for a module that can't use `one`."""
    context = reference.context
    fix = _repair(reference, context, f"one({_as_splat(reference)})")
    fix = _with_null_warning(fix, context, reference.block)
    # In code that works, `one` is only automatic for a string, number or bool.
    # The reason is that one sensitive part makes the whole result of `one` sensitive.
    # For example, an output may show the `host` of `x[0].login`, but not that of `one(x[*].login)`.
    if fix and not reference.lacks_index and not _element(reference).is_primitive:
        yield fix.with_warnings([Caveat.SENSITIVE])
    else:
        yield _automatic(fix)
    if lacks_one_function(context.module):
        indexed = f"{reference.block_code}[0]{reference.steps_code(skip=_key_length(reference))}"
        yield _with_null_warning(_repair(reference, context, f"try({indexed}, null)"), context, reference.block)


def _repair(reference: BlockReference, whole: NodeContext, code: str) -> Fix | None:
    """Returns the fix that replaces `whole`, which is `reference` or a node around `reference`."""
    return replace_node(whole, code, is_equivalent=not reference.lacks_index)


def _with_null_warning(fix: Fix | None, null: NodeContext, block: Declaration) -> Fix | None:
    """Adds "if it's optional", unless the null that `fix` writes at the node `null` only ends in outputs.

    A reader that's off together with `block` never gets that null, so such a reader needs no warning.
    """

    def keeps_null(use: NodeContext) -> bool:
        is_whole = use.contains(null) or not picks_part(use)
        # A test turns null into an answer that may be wrong. For example, `one(x[*].id) != ""` is then true.
        is_tested = isinstance(use.consumer, Binary) or use.consuming_function == "contains"
        return is_whole and not is_tested and _takes_null(use) and not is_opaque(use)

    for use in final_uses(null, passes_on=keeps_null):
        is_output = use.consumer is None and use.placed.blocks[-1].type == "output" and keeps_null(use)
        if not is_output and not is_on(use, block):
            return fix and fix.with_warnings([Caveat.OPTIONAL])
    return fix


def _takes_null(use: NodeContext) -> bool:
    """Returns whether null may stand for "no value" at a node. In a list or a string, it doesn't."""
    use = use.outer
    match use.consumer:
        case None:
            is_required = use.placed.attribute.name in ("for_each", "condition", "error_message")
            return use.placed.blocks[0].type == "locals" or not (is_required or repetition_of(use.placed))
        case ObjectItem(key=operand) | Conditional(condition=operand) if operand is use.node:
            return False
        case Call(arguments=(_,)):
            # A conversion such as `toset` passes null on, but `jsonencode` writes the text "null".
            return not null_fails_at(use) and not is_opaque(use) and _takes_null(use.parent)
        case Call() | Conditional() | Object() | ObjectItem() | Binary(operator="==" | "!="):
            return not null_fails_at(use)
    return False
