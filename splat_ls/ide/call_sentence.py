"""Describes the result of `one`, `join`, `flatten` or `values` around a splat."""

from __future__ import annotations

from splat_ls.fixes.mismatch import has_at_most_one
from splat_ls.ide.wording import elements
from splat_ls.semantic.context import Context, splats
from splat_ls.semantic.messages import as_code
from splat_ls.splat.site import Role
from splat_ls.syntax.nodes import Call, Expression, For, Traversal, literal_text, unwrap


def call_sentence(context: Context, call: Call) -> str | None:
    """Returns what a function gives if it doesn't fail, None if it has nothing to do with a splat or a `for`."""
    if len(call.arguments) != (2 if call.name == "join" else 1):
        return None
    argument = unwrap(call.arguments[-1])
    if not (_is_list_maker(context, argument) or _is_source(context)):
        return None
    value, found = context.value(argument), splats(context.inside(argument))
    is_optional = bool(found) and not found[0].site.rest and has_at_most_one(found[0])
    is_optional |= isinstance(argument, For) and elements(context, argument.source).is_switch
    count = elements(context, argument).count
    match call.name:
        case "one" | "join" if count == 1:
            return "The only element"
        case "one" if count == 0:
            return "Null: there are no elements"
        case "one":
            return "The only element, or null" + ("" if is_optional else ". Fails if there are several")
        case "join" if is_optional:
            return "The only element, or an empty string if there's none"
        case "join":
            separator = (
                "nothing" if literal_text(call.arguments[0]) == "" else as_code(context.one_line_of(call.arguments[0]))
            )
            return f"All elements in one string, with {separator} between them"
        case "flatten" if value.each.is_single or value.each.is_map:
            return "The list itself: there are no lists in it"
        case "flatten":
            return "One list with the elements of all inner lists"
        case "values" if value.instances:
            return "All instances, in the order of their keys"
        case "values":
            return "The values of the map, in the order of its keys"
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
