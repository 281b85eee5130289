"""Fixes that read the instance of an optional block `x`, such as one with `count = var.on ? 1 : 0`.

They repair both `x.id`, which lacks its index, and an `x[0].id` that fails while `x` is off.
Only the author knows what a reader should get while `x` is off. So each fix has a label from `off_labels.py`.
A fix that gives null or an empty list is only automatic where `absent_values.py` allows that.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from enum import IntEnum, auto
from itertools import islice
from operator import itemgetter
from typing import Final, TypeAlias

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
from splat_ls.hcl.value.value import Value
from splat_ls.lint.fixes.absent_values import Absent, applicability_of, unless_required
from splat_ls.lint.fixes.fix import Applicability, Caveat, Fix, WhileOff, as_unsafe, guess, with_applicability
from splat_ls.lint.fixes.nulls import null_fails_at, template_uses
from splat_ls.lint.fixes.off_labels import fails_in_any_plan, is_caught, is_off, labeled, labeled_index, may_be_guarded
from splat_ls.lint.fixes.replace import replace_node, with_replaced, without_brackets
from splat_ls.lint.heuristics.key_order import is_used_by_position
from splat_ls.lint.heuristics.switches import is_on
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.required_version import lacks_one_function
from splat_ls.terraform.module.values import instance_value
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.readers import final_uses, is_opaque
from splat_ls.terraform.semantic.references import BlockReference, block_reference, trigger_reference

_MAX_OPTIONAL_ITEMS: Final = 40
"""An item only gets a `concat` if its list has at most this many items that read a block with `count`.

Each such fix rewrites the whole list, so the time grows quadratically. For example, 80 items would take 4 s.
The limit leaves room for one item in each region of a cloud.
"""


class _Rank(IntEnum):
    """The order of the candidates."""

    INDEX_IN_TRY = auto()  # Only a failure makes `try` use its fallback.
    WITHOUT_BRACKETS = auto()
    GUARDED_INDEX = auto()
    WORKS_WHILE_OFF = auto()
    INDEX = auto()
    DOUBTFUL = auto()  # The fix may change the value while `x` is on, or gives what few authors want.
    FAILING_INDEX = auto()


_Ranked: TypeAlias = tuple[_Rank, Fix | None]


def optional_instance_fixes(reference: BlockReference) -> Iterator[Fix | None]:
    """Yields the candidates for `x.id` or `x[0].id`, best first."""
    context = reference.context
    candidates = [(_Rank.WITHOUT_BRACKETS, _without_brackets(reference)), *_fixes_for_off(reference)]
    if reference.lacks_index:
        # Always offer the index, because the caller's next candidate would turn one value into a list.
        candidates.append(_with_index(reference))
    for _, fix in sorted(candidates, key=itemgetter(0)):
        yield fix
    if reference.lacks_index and template_uses(context):
        splat = _labeled(replace_node(context, _as_splat(reference)), WhileOff.EMPTY, reference)
        yield guess(splat, "if the template takes a list")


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


def _labeled(fix: Fix | None, label: WhileOff, reference: BlockReference) -> Fix | None:
    return labeled(fix, label, reference.context, reference.block)


def _with_index(reference: BlockReference) -> _Ranked:
    """Returns the fix that writes `x[0].id`. It's automatic if something may keep it from failing."""
    context = reference.context
    block = reference.block
    fix = replace_node(context, f"{reference.block_code}[0]{reference.steps_code()}")
    fix = labeled_index(fix, context, block)
    fix = fix and replace(fix, is_validated_in_plan=not is_off(context.module.in_plan, block))
    if is_caught(context):
        return _Rank.INDEX_IN_TRY, as_unsafe(fix)
    if is_off(context.module, block):
        # No index passes validation if the `count` is always 0.
        return _Rank.FAILING_INDEX, fix and replace(fix, needs_validation=False)
    if fails_in_any_plan(context, block):
        return _Rank.FAILING_INDEX, fix
    if may_be_guarded(context):
        rank = _Rank.INDEX_IN_TRY if context.enclosing_try else _Rank.GUARDED_INDEX
        return rank, as_unsafe(fix)
    return _Rank.INDEX, fix


def _fixes_for_off(reference: BlockReference) -> Iterable[_Ranked]:
    """Returns the candidates that also work while the block is off."""
    context = reference.context
    if is_on(context, reference.block):
        return []
    if isinstance(context.consumer, Tuple):
        fix = _as_optional_item(reference, context.consumer)
        gives_empty_list = context.is_alone_in_brackets or context.outer.parent.consuming_function == "flatten"
        label = WhileOff.EMPTY if gives_empty_list else WhileOff.OMITTED
        # The index comes first in a joined list, because an omitted item often breaks the string.
        # For example, `join("", [x.arn, "/*"])` would give "/*".
        is_joined = any(use.consuming_function == "join" for use in final_uses(context))
        # The index also comes first for a list's only item, because few authors want `concat(x[*].id)`.
        is_doubtful = is_joined or context.is_alone_in_brackets
        return [(_Rank.DOUBTFUL if is_doubtful else _Rank.WORKS_WHILE_OFF, _labeled(fix, label, reference))]
    if context.consuming_function == "concat" or context.consuming_loop or context.is_dynamic_for_each:
        return _or_empty(reference)
    if _takes_null(context):
        return _as_one(reference)
    return _or_null(reference)


def _without_brackets(reference: BlockReference) -> Fix | None:
    """Returns the fix that writes `[x.id]` as `x[*].id`."""
    context = reference.context
    fix = _labeled(without_brackets(context, _as_splat(reference)), WhileOff.EMPTY, reference)
    return fix and with_applicability(fix, applicability_of(Absent.EMPTY, context.outer.parent, reference.block))


def _rank_of_null(null: NodeContext, block: Declaration) -> _Rank:
    is_wanted = applicability_of(Absent.NULL, null, block) is Applicability.UNSAFE
    return _Rank.WORKS_WHILE_OFF if is_wanted else _Rank.DOUBTFUL


def _as_optional_item(reference: BlockReference, items: Tuple) -> Fix | None:
    """Returns the fix that writes `[a, x.id]` as `concat([a], x[*].id)`."""
    item = reference.context.outer
    whole = item.parent
    if without_brackets(item, _as_splat(reference)):
        return None  # A list's only item needs no `concat`, unless a comment keeps the brackets.
    # Don't drop an item if positions matter, because each later item would move up.
    # For example, `element([x.id, a], count.index)` would give `a` to the first instance.
    if item.enclosing_try or is_used_by_position(whole):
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


def _or_empty(reference: BlockReference) -> Iterator[_Ranked]:
    """Yields the fix that writes a collection as `length(x) > 0 ? x[0].names : []`."""
    context = reference.context
    element = _element(reference)
    if not element.is_collection and context.consuming_function != "concat":
        return  # The value may be a list or a map, and the wrong empty value would fail.
    # Skip members of different types, because a conditional converts all members to one type.
    # For example, `true ? ["web", 80] : []` has the string `"80"`.
    members = element.type.members or ()
    if any(member != members[0] for member in members):
        return
    fix = _behind_condition(reference, context, otherwise="{}" if element.is_map else "[]")
    fix = _labeled(fix, WhileOff.EMPTY, reference)
    if fix and _may_convert(element, context):
        yield _Rank.DOUBTFUL, fix.with_warnings([Caveat.CONVERTS])
    else:
        yield _Rank.WORKS_WHILE_OFF, fix


def _may_convert(collection: Value, use: NodeContext) -> bool:
    """Returns whether `use` may notice that a conditional turns a tuple into a list, or an object into a map."""
    if collection.type.kind in (Kind.LIST, Kind.SET, Kind.MAP):
        return False
    # Members of unknown types may be converted. For example, `{ host = "cache", port = 6379 }` gets the port "6379".
    if not collection.each.type.is_exact:
        return True
    # A loop only sees the members, but `concat` gives a list if all of its arguments are lists.
    # For example, that replaces a resource with `triggers_replace = concat(module.x.names, var.names)`.
    if not isinstance(call := use.consumer, Call):
        return False
    others = [use.value(argument) for argument in call.arguments if argument is not use.outer.node]
    return not any(other.type.kind is Kind.TUPLE for other in others)


def _or_null(reference: BlockReference) -> Iterator[_Ranked]:
    """Yields the fix that writes `"id-${x.id}"` as `length(x) > 0 ? "id-${x[0].id}" : null`.

    The condition only goes around strings and calls with one argument, because other code has parts to lose.
    For example, `merge(x.tags, var.tags)` would lose `var.tags`.
    """
    whole = reference.context.outer
    while _is_built_from_one_value(whole):
        whole = whole.parent.outer
    if not _takes_null(whole) or isinstance(whole.consumer, Call | Conditional | Binary):
        return
    fix = _labeled(_behind_condition(reference, whole, otherwise="null"), WhileOff.NULL, reference)
    # Keep this fix out of the message for `x[0].id`, because the message then says which block has no instance.
    yield _rank_of_null(whole, reference.block), fix if reference.lacks_index else guess(fix, remark="")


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


def _as_one(reference: BlockReference) -> Iterator[_Ranked]:
    """Yields the fix that writes `one(x[*].id)`, and its older form for a module that can't use `one`."""
    context = reference.context
    with_one = _repair(reference, context, f"one({_as_splat(reference)})")
    rank = _rank_of_null(context, reference.block)
    # In code that works, `one` is only automatic for a string, number or bool.
    # The reason is that one sensitive part makes the whole result of `one` sensitive.
    # For example, an output may show the `host` of `x[0].login`, but not that of `one(x[*].login)`.
    if with_one and not reference.lacks_index and not _element(reference).is_primitive:
        with_one = with_one.with_warnings([Caveat.SENSITIVE])
    elif rank is _Rank.WORKS_WHILE_OFF:
        with_one = as_unsafe(with_one)
    fixes = [with_one]
    if lacks_one_function(context.module):
        indexed = f"{reference.block_code}[0]{reference.steps_code(skip=_key_length(reference))}"
        fixes.append(_repair(reference, context, f"try({indexed}, null)"))
    may_be_required = rank is _Rank.DOUBTFUL and not reference.lacks_index
    for fix in fixes:
        yield rank, _labeled(unless_required(fix, context) if may_be_required else fix, WhileOff.NULL, reference)


def _repair(reference: BlockReference, whole: NodeContext, code: str) -> Fix | None:
    """Returns the fix that replaces `whole`, which is `reference` or a node around `reference`."""
    return replace_node(whole, code, is_equivalent=not reference.lacks_index)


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
