"""Says in words what a function around a splat gives: `one`, `flatten` and `values`."""

from __future__ import annotations

from typing import Final

from splat_ls.ide.wording import elements
from splat_ls.semantic.context import Context, splats
from splat_ls.splat.site import Role
from splat_ls.syntax.nodes import Call, Expression, For, Traversal, unwrap
from splat_ls.value.type import MAPS, SCALARS
from splat_ls.value.value import Value

_ONE: Final = {0: "Null: there are no elements", 1: "The only element"}


def call_sentence(context: Context) -> str | None:
    """Returns what a function gives, None if it has nothing to do with a splat or a `for`."""
    call = context.node
    if not isinstance(call, Call) or len(call.arguments) != 1:
        return None
    argument = unwrap(call.arguments[0])
    if not (_is_list_maker(context, argument) or _is_source(context)):
        return None
    value = context.value(argument)
    if call.name == "one" and value.is_sequence and value.length is not None:
        return _ONE.get(value.length, f"Fails: there are {value.length} elements")
    if context.value(call).error:
        return None
    match call.name:
        case "one":
            return "The only element, or null" + (
                "" if _is_switch(context, argument) else ". Fails if there are several"
            )
        case "flatten":
            return _flatten(value)
        case "values" if value.instances:
            return "All instances, in the order of their keys"
        case "values":
            return "The values of the map, in the order of its keys"
        case _:
            return None


def _is_list_maker(context: Context, argument: Expression) -> bool:
    """Returns whether an argument is a `for`, or has a splat that does what it looks like."""
    found = splats(context.inside(argument))
    return isinstance(argument, For) or (bool(found) and all(each.role is not Role.MAP for each in found))


def _is_source(context: Context) -> bool:
    """Returns whether a splat or a `for` goes over the result."""
    match context.consumer:
        case Traversal(source=source) as user:
            return source is context.outer.node and bool(splats(context.inside(user)))
        case For(source=source):
            return source is context.outer.node
        case _:
            return False


def _is_switch(context: Context, argument: Expression) -> bool:
    """Returns whether there's one element or none."""
    if isinstance(argument, For):
        return elements(context, argument.source).is_switch
    first = splats(context.inside(argument))[0]
    return first.role is Role.SINGLE or elements(context, first.site.source).is_switch


def _flatten(value: Value) -> str:
    kinds = value.each.type.kinds
    if kinds and kinds <= SCALARS | MAPS:
        return "The list itself: there are no lists in it"
    return "One list with the elements of all inner lists"
