"""Recognizes the old idioms that build a whole list just to read one element, such as `element(x[*].id, 0)`."""

from __future__ import annotations

from collections.abc import Sequence

from splat_ls.base.record import Record
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Call,
    Expression,
    Number,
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
from splat_ls.lint.heuristics.instance_keys import has_same_count
from splat_ls.lint.heuristics.switches import names_switch
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.references import number_of, whole_block
from splat_ls.terraform.semantic.splat_site import never_fails
from splat_ls.terraform.semantic.splats import Splat, splats


class OldIdiom(Record):
    """Code that gives the element at `index` of the first splat that has elements, or else `fallback`."""

    context: NodeContext
    splats: Sequence[Splat]
    index: str = "0"
    fallback: str | None = None
    """The code of the fallback, such as `""`."""
    is_fallback_computed: bool = False
    """Whether the fallback has a reference or a call, as `var.id` and `sensitive("a")` do."""


def old_idiom(context: NodeContext) -> OldIdiom | None:
    """Returns the idiom at a node. None for other nodes, or if an index could give another value."""
    match context.node:
        case Call(name="element", arguments=(list_, position), expand=False):
            match unwrap(position):
                case Number(text="0"):
                    return _first(context, list_)
                case Traversal(source=Variable(name="count")):
                    return _with_own_index(context, list_)
        case Call(name="join", arguments=(glue, list_), expand=False) if literal_text(unwrap(glue)) is not None:
            return _only_or_empty(context, list_)
        case Traversal(source=list_, steps=(index,)) if number_of(index) == 0 and isinstance(unwrap(list_), Call):
            return _first(context, list_)
    return None


def is_scalar(splat: Splat) -> bool:
    """Returns whether the elements of a splat are surely strings, numbers or bools."""
    return splat.context.value().each.is_primitive or _is_string(splat)


def _is_string(splat: Splat) -> bool:
    element = splat.context.value().each
    if element.type.kinds or not splat.site.each_steps:
        return element.type.kind is Kind.STRING
    # If the type is unknown, the name decides, but only for the names that providers nearly always give to strings.
    # For example, `role_arn` counts. `project_id` doesn't, because hundreds of such names have other types.
    name = step_name(splat.site.each_steps[-1]) or ""
    return name in ("id", "name", "arn") or name.endswith("_arn")


def _first(context: NodeContext, list_: Expression) -> OldIdiom | None:
    """Recognizes the first element of `x[*].a`, or that of `concat(x[*].a, y[*].a, [b])`."""
    if splat := _indexable_splat(context, list_):
        return OldIdiom(context, [splat])
    call = unwrap(list_)
    if not isinstance(call, Call) or call.name not in ("concat", "coalescelist") or call.expand:
        return None
    if len(call.arguments) < 2 or _may_convert_elements(context, call):
        return None
    fallback = _only_item(call.arguments[-1])
    lists = call.arguments[:-1] if fallback else call.arguments
    found = [splat for argument in lists if (splat := _indexable_splat(context, argument))]
    if len(found) < len(lists):
        return None
    # Refuse a collection, because `try` makes a whole collection unknown if one member is only known after apply.
    # For example, a plan knows the keys of `x[0].tags`, but not those of `try(x[0].tags, {})` if one tag holds an ID.
    if fallback is None:
        return OldIdiom(context, found) if all(map(is_scalar, found)) else None
    default = context.value(fallback)
    for splat in found:
        # An element of unknown type is assumed to be like its fallback: a string for `""`, but anything for null.
        is_like_fallback = default.is_primitive and not splat.context.value().each.type.kinds
        if default.is_collection or not (is_scalar(splat) or is_like_fallback):
            return None
    is_computed = any(isinstance(node, Variable | Call) for node in walk(fallback))
    return OldIdiom(context, found, fallback=context.placed.text_of(fallback), is_fallback_computed=is_computed)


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


def _may_convert_elements(context: NodeContext, call: Call) -> bool:
    """Returns whether `concat` may give all elements a common type, which `try` doesn't do.

    `concat` only converts if no argument is a tuple, and the splat of a resource is a tuple.
    For example, `concat(var.listeners[*].port, tolist([""]))` turns the ports into strings.
    """
    lists = [context.value(argument) for argument in call.arguments]
    if call.name != "concat" or any(list_.type.kind is Kind.TUPLE for list_ in lists):
        return False
    return any(list_.each.type.kind is not Kind.STRING for list_ in lists)


def _with_own_index(context: NodeContext, list_: Expression) -> OldIdiom | None:
    """Recognizes `element(x[*].a, count.index)`.

    The enclosing block must have the same `count` as `x`, so that the index of `element` never wraps around.
    """
    splat = _indexable_splat(context, list_)
    if splat is None or context.binds("count"):
        return None
    block = whole_block(context, splat.site.source)
    if block is None or not has_same_count(context, block):
        return None
    return OldIdiom(context, [splat], index="count.index")


def _only_or_empty(context: NodeContext, list_: Expression) -> OldIdiom | None:
    """Recognizes `join("", x[*].a)`, if `x` has one instance at most."""
    splat = _indexable_splat(context, list_)
    # The elements must be strings, because `join("", x[*].port)` also converts a number to a string.
    if splat is None or not names_switch(context, splat.site.source) or not _is_string(splat):
        return None
    # In `try` or `can`, the element must not be null, because `join` fails on null and the new code doesn't.
    # For example, `try(join("", x[*].name), "none")` gives "none" for a null name.
    if context.enclosing_try and context.value(list_).each.null is not Nullness.NEVER:
        return None
    return OldIdiom(context, [splat], fallback='""')


def _indexable_splat(context: NodeContext, node: Expression) -> Splat | None:
    """Returns the splat if `node` is like `x[*].a`, and `x[i].a` is definitely the same as `(x[*].a)[i]`."""
    found = splats(context.attribute.context_of(node).unwrapped)
    if len(found) != 1:
        return None
    splat = found[0]
    # Only attributes may follow the star, because an index can fail for some of the elements.
    # For example, `x[*].ips[0]` fails if any element has no IP, but `x[0].ips[0]` only reads the first element.
    if splat.site.rest or not all(isinstance(step, AttributeStep) for step in splat.site.each_steps):
        return None
    if splat.source_value.type.kind not in (Kind.LIST, Kind.TUPLE):
        return None  # A set has no index.
    # In `try` or `can`, the splat must work for every element, because the new code only reads one element.
    # For example, `try(element(x[*].tags.env, 0), "")` falls back if any element lacks the tag.
    if context.enclosing_try and not never_fails(splat.source_value, splat.site.each_steps):
        return None
    return splat
