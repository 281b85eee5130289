"""Recognizes the old idioms that build a whole list just to read one element, such as `element(x[*].id, 0)`.

Users read the reasons in this file. Each reason is a clause that can follow "The idiom stays, because".
A reason that rests on a missing type or `count` says that splat-ls doesn't know it.
"""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import Final

from splat_ls.base.record import Record
from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Call,
    Conditional,
    Expression,
    Traversal,
    Tuple,
    Variable,
    literal_text,
    step_name,
    unwrap,
    walk,
)
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Nullness
from splat_ls.lint.heuristics.instance_keys import has_same_count, own_repetition
from splat_ls.lint.heuristics.switches import is_switch, names_switch, size_while_on
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.references import canonical, exact_address, number_of, whole_block
from splat_ls.terraform.semantic.splat_site import never_fails
from splat_ls.terraform.semantic.splats import Splat, splats

IN_TRY: Final = "a rewrite could change what the `try` or `can` around it catches"
MAY_NOT_BE_STRING: Final = "`join` turns a number or bool into a string, and splat-ls doesn't know the value's type"
MAY_BE_COLLECTION: Final = "`try` could make a whole list or map unknown, and splat-ls doesn't know the value's type"
_OTHER_COUNT: Final = "it's only rewritten if the splat reads a block with the same `count` expression as this one"


class OldIdiom(Record):
    """Code that gives the element at `index` of the first splat that has elements, or else the fallback."""

    context: NodeContext
    outline: str
    """The idiom without its splats, such as `element(concat(…), 0)`."""
    splats: Sequence[Splat]
    index: str = "0"
    combiner: Call | None = None
    """The `concat` or `coalescelist` around the splats."""
    fallback: Expression | None = None
    """The `b` of `concat(x[*].a, [b])`."""
    is_join: bool = False
    is_parenthesized: bool = False
    """Whether the code is `(x[*].a)[0]` of a block, which plain `fix` writes for `x.*.a[0]`."""
    later_steps: str = ""
    """The `.b` of `(x[*].a)[0].b`."""

    @property
    def fallback_code(self) -> str | None:
        if self.fallback:
            return self.context.placed.text_of(self.fallback)
        return '""' if self.is_join else None

    @property
    def is_fallback_computed(self) -> bool:
        """Whether the fallback has a reference or a call, as `var.id` and `sensitive("a")` do."""
        return self.fallback is not None and any(isinstance(node, Variable | Call) for node in walk(self.fallback))


def old_idiom(context: NodeContext) -> OldIdiom | None:
    """Returns the idiom at a node, whether or not it can be rewritten. None for other nodes."""
    match context.node:
        case Call(name="element", arguments=(list_, position), expand=False):
            position = unwrap(position)
            index = exact_address(position) or context.one_line_of(position)
            # Any other index makes the call ordinary code, because only `element` can wrap around.
            if index in ("0", "count.index"):
                return _one_element(context, list_, index=index)
        case Traversal(source=list_, steps=(step,)) if number_of(step) == 0 and isinstance(unwrap(list_), Call):
            return _one_element(context, list_, index="0")
        case Traversal(source=list_, steps=(step, *_)) if number_of(step) == 0:
            found = _splats_of(context, [list_])
            if found and whole_block(context, found[0].site.source):
                later_steps = context.source_text[step.end : context.node.end]
                return OldIdiom(context, "(…)[0]", found, is_parenthesized=True, later_steps=later_steps)
        case Call(name="join", arguments=(glue, *lists), expand=False) if found := _splats_of(context, lists):
            separator = literal_text(unwrap(glue))
            # A separator makes the call ordinary code, unless the list never has a second element.
            # For example, `join(",", x[*].id)` is only an idiom if `x` has `count = var.on ? 1 : 0`.
            is_single = len(found) == 1 and names_switch(context, found[0].site.source)
            if len(found) == len(lists) and (separator == "" or (separator and is_single)):
                return OldIdiom(context, f"join({context.one_line_of(glue)}, …)", found, is_join=True)
    return None


def why_no_rewrite(idiom: OldIdiom) -> str | None:
    """Returns why an index could give another value than `idiom`. None if the value stays the same."""
    if idiom.index == "count.index" and idiom.combiner:
        return f"`count.index` picks from the result of `{idiom.combiner.name}`, not from one splat"
    if idiom.is_join and len(idiom.splats) > 1:
        return "a `join` is only rewritten if it has one list"
    if reason := next(filter(None, map(_why_not_indexable, idiom.splats)), None):
        return reason
    if idiom.index == "count.index":
        return _why_not_own_element(idiom.splats[0])
    if idiom.is_join:
        return _why_not_only_string(idiom.splats[0])
    return _why_not_first(idiom, idiom.combiner) if idiom.combiner else None


def if_several(splat: Splat, consequence: str) -> str:
    """Says that `consequence` holds if a splat has several elements, and whether splat-ls knows that it has."""
    block = whole_block(splat.context, splat.site.source)
    clause = f"`{block.address}` has several instances" if block else "the list has several elements"
    source = splat.source_value
    if source.length and source.length > 1 and not source.is_secret:
        return f"{clause}, so {consequence}"
    return f"{consequence} if {clause}, which splat-ls can't rule out"


def seems_scalar(splat: Splat) -> bool:
    """Returns whether the type or the name of a splat's elements suggests strings, numbers or bools."""
    return splat.context.value().each.is_primitive or _seems_string(splat)


def _seems_string(splat: Splat) -> bool:
    element = splat.context.value().each
    if element.type.kinds or not splat.site.each_steps:
        return element.type.kind is Kind.STRING
    # If the type is unknown, the name decides, but only for the names that providers nearly always give to strings.
    # For example, `role_arn` counts. `project_id` doesn't, because hundreds of such names have other types.
    name = step_name(splat.site.each_steps[-1]) or ""
    return name in ("id", "name", "arn") or name.endswith("_arn")


def _one_element(context: NodeContext, list_: Expression, index: str) -> OldIdiom | None:
    """Recognizes an element of `x[*].a`, or an element of `concat(x[*].a, y[*].a, [b])`."""
    if found := _splats_of(context, [list_]):
        return OldIdiom(context, f"element(…, {index})", found, index=index)
    match call := unwrap(list_):
        case Call(name="concat" | "coalescelist", arguments=(first, *_, last), expand=False):
            fallback = _only_item(last)
            # Without a fallback, `count.index` runs through several lists, and such code has no newer form.
            if _splats_of(context, [first]) and (index == "0" or fallback):
                found = _splats_of(context, call.arguments)
                is_element = isinstance(context.node, Call)
                outline = f"element({call.name}(…), {index})" if is_element else f"{call.name}(…)[0]"
                return OldIdiom(context, outline, found, index=index, combiner=call, fallback=fallback)
    return None


def _splats_of(context: NodeContext, lists: Sequence[Expression]) -> list[Splat]:
    """Returns the outermost splat of each list that's written as a splat."""
    return [splat for list_ in lists for splat in splats(context.attribute.context_of(unwrap(list_)))[:1]]


def _only_item(node: Expression) -> Expression | None:
    """Returns the `b` of `[b]`, `tolist([b])` or `list(b)`."""
    match unwrap(node):
        case (
            Tuple(items=(item,))
            | Call(name="tolist", arguments=(Tuple(items=(item,)),), expand=False)
            | Call(name="list", arguments=(item,), expand=False)
        ):
            return item
    return None


def _why_not_own_element(splat: Splat) -> str | None:
    """Returns why `element(x[*].a, count.index)` doesn't become `x[count.index].a`."""
    context = splat.context
    block = whole_block(context, splat.site.source)
    if block and _has_same_size(context, block):
        return None
    # Only mention wrapping if the index can pass the end. For example, it's always 0 with `count = var.on ? 1 : 0`.
    reader = context.attribute.owner
    size = size_while_on(context.module, own_repetition(context, Repetition.COUNT))
    if block is None or size is None or (reader and is_switch(context.module, reader)):
        return _OTHER_COUNT
    match size:
        case Call(name="length", arguments=(counted,)) if whole_block(context, counted) is block:
            return _OTHER_COUNT
    ours = evaluate(size, context.scope).data
    theirs = splat.source_value.length
    if isinstance(ours, int | Decimal) and theirs:
        if ours <= theirs:
            return _OTHER_COUNT
        # A condition may keep the index in range, as in `count.index < 2 ? element(…) : ""`.
        if not any(isinstance(parent, Conditional) for parent in context.parents):
            return f"`{block.address}` has fewer instances than this block, so the index wraps around"
    return f"the index wraps around if `{block.address}` has too few instances, which splat-ls can't rule out"


def _has_same_size(context: NodeContext, block: Declaration) -> bool:
    """Returns whether the block around a node has as many instances as `block`, while both are on.

    The index of `element(x[*].a, count.index)` then never wraps around.
    While only the enclosing block is on, both `element` and an index fail.
    For example, `count = var.on ? var.n : 0` has the same size as `count = var.n`.
    """
    if context.binds("count"):
        return False
    module = context.module
    ours = size_while_on(module, own_repetition(context, Repetition.COUNT))
    theirs = size_while_on(module, block.expression("count"))
    return has_same_count(context, block) or (ours is not None and canonical(module, ours) == canonical(module, theirs))


def _why_not_indexable(splat: Splat) -> str | None:
    """Returns why `x[i].a` may differ from `(x[*].a)[i]`."""
    # Only attributes may follow the star, because an index can fail for some of the elements.
    # For example, `x[*].ips[0]` fails if any element has no IP, but `x[0].ips[0]` only reads the first element.
    if splat.site.rest or not all(isinstance(step, AttributeStep) for step in splat.site.each_steps):
        return "the splat also has an index, a key in brackets or a second star"
    # Require a list, because a set or a single value has no index.
    if splat.source_value.type.kind not in (Kind.LIST, Kind.TUPLE):
        block = whole_block(splat.context, splat.site.source)
        if block and "count" not in block.arguments:
            return f"`{block.address}` has no `count`"
        return "the splat's source isn't known to be a list"
    # In `try` or `can`, the splat must work for every element, because the new code only reads one element.
    # For example, `try(element(x[*].tags.env, 0), "")` falls back if any element lacks the tag.
    if splat.context.enclosing_try and not never_fails(splat.source_value, splat.site.each_steps):
        return IN_TRY
    return None


def _why_not_only_string(splat: Splat) -> str | None:
    """Returns why `join("", x[*].a)` may differ from `try(x[0].a, "")`."""
    context = splat.context
    if not names_switch(context, splat.site.source):
        return if_several(splat, "`join` gives more than the first value")
    if context.value().each.type.kind in (Kind.NUMBER, Kind.BOOL):
        return "`join` turns the value into a string, and an index doesn't"
    if not _seems_string(splat):
        return MAY_NOT_BE_STRING
    # In `try` or `can`, the element must not be null, because `join` fails on null and the new code doesn't.
    # For example, `try(join("", x[*].name), "none")` gives "none" for a null name.
    if context.enclosing_try and context.value().each.null is not Nullness.NEVER:
        return IN_TRY
    return None


def _why_not_first(idiom: OldIdiom, combiner: Call) -> str | None:
    """Returns why `concat(x[*].a, y[*].a, [b])[0]` may differ from `try(x[0].a, y[0].a, b)`."""
    context = idiom.context
    if len(idiom.splats) + bool(idiom.fallback) < len(combiner.arguments):
        return f"`{combiner.name}` also gets a list that isn't a splat"
    if _may_convert_elements(context, combiner):
        return "`concat` may convert the elements to another type"
    # Refuse a collection, because `try` makes a whole collection unknown if one member is only known after apply.
    # For example, a plan knows the keys of `x[0].tags`, but not those of `try(x[0].tags, {})` if one tag holds an ID.
    default = idiom.fallback and context.value(idiom.fallback)
    for splat in idiom.splats:
        element = splat.context.value().each
        if element.is_collection or (default and default.is_collection):
            return "`try` could make the whole list or map unknown in a plan"
        # An element of unknown type is assumed to be like its fallback: a string for `""`, but anything for null.
        is_like_fallback = default and default.is_primitive and not element.type.kinds
        if not (seems_scalar(splat) or is_like_fallback):
            return MAY_BE_COLLECTION
    return None


def _may_convert_elements(context: NodeContext, call: Call) -> bool:
    """Returns whether `concat` may give all elements a common type, which `try` doesn't do.

    `concat` only converts if no argument is a tuple, and the splat of a resource is a tuple.
    For example, `concat(var.listeners[*].port, tolist([""]))` turns the ports into strings.
    """
    lists = [context.value(argument) for argument in call.arguments]
    if call.name != "concat" or any(list_.type.kind is Kind.TUPLE for list_ in lists):
        return False
    return any(list_.each.type.kind is not Kind.STRING for list_ in lists)
