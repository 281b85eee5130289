"""Chooses what's worth showing of a node's type, its value, and its value by default."""

from __future__ import annotations

from dataclasses import dataclass

from splat_ls.intent.typos import attribute_names
from splat_ls.semantic.context import AttributeContext, Context
from splat_ls.syntax.nodes import Call, For, unwrap
from splat_ls.value.outline import Outline, enclosed
from splat_ls.value.shown import map_type_outline, type_outline, value_outline
from splat_ls.value.type import Kind
from splat_ls.value.value import Value


@dataclass(frozen=True, slots=True)
class Shape:
    """`value` holds for any caller, and `default` with defaults and tfvars. Both may have unknown parts."""

    type: Outline | None = None
    value: Outline | None = None
    default: Outline | None = None


def shape_of(context: Context) -> Shape:
    """Returns the type of a node, and the one of its two values that says more."""
    type_: Outline | None = type_of(context)
    if type_ == "any":
        type_ = None
    value = telling_value(context)
    default = telling_default(context)
    if default and str(default) != str(value) and not is_empty_for_lack_of_input(context):
        return Shape(type=type_, default=default)
    return Shape(type=type_, value=value)


def type_of(context: Context) -> Outline:
    """Returns the type of a node."""
    value = context.value()
    if _builds_map(context):
        return map_type_outline(value)
    return type_outline(value)


def telling_value(context: Context) -> Outline | None:
    """Returns the value of a node if it says more than its type, which `[(string), (string)]` doesn't."""
    value = context.value()
    if _builds_map(context) or _has_known_part(value):
        return value_outline(value)
    return None


def telling_default(context: Context) -> Outline | None:
    """Returns the value of a node with defaults and tfvars, if it says more than its type."""
    default = context.by_default.value()
    if default.length != context.value().length:
        return value_outline(default)  # For a switch, `[(string)]` says that it's on.
    if value := telling_value(context.by_default):
        return value
    if is_untyped(context.value()) and not is_untyped(default):
        return enclosed("(", type_of(context.by_default), ")")  # `concat(local.rules, var.untyped)`
    return None


def is_untyped(value: Value) -> bool:
    """Returns whether a value's type is `any`, `list(any)` or `map(any)`."""
    if value.is_sequence or (value.is_map and not value.resource_type and not attribute_names(value)):
        value = value.each
    return not value.type.kinds - {Kind.UNTYPED}


def is_empty_for_lack_of_input(context: Context) -> bool:
    """Returns whether a node is only empty by default because of a variable like `disks = []`, not of a switch."""
    if not _suggests_no_elements(context.by_default.value()):
        return False
    module = context.module
    variables = [address for address in module.addresses if address.startswith("var.")]
    collections = {address for address in variables if _has_empty_collection(module.by_default.value(address))}
    attribute = AttributeContext(module.without_defaults(collections), context.placed)
    return not _suggests_no_elements(Context(attribute, context.node, context.parents).value())


def _suggests_no_elements(value: Value) -> bool:
    """Returns whether a value is an empty collection, or what `one`, `join`, `length` or `alltrue` make of one."""
    return value.length == 0 or value.data in (None, "", 0) or value.data is True


def _has_empty_collection(value: Value) -> bool:
    if value.is_primitive:
        return False
    return value.length == 0 or value.is_null or any(map(_has_empty_collection, value.members))


def _builds_map(context: Context) -> bool:
    """Returns whether a node computes its keys. Its result is an object to the engine, but a map to people."""
    match context.node:
        case For(braces=True) | Call(name="zipmap"):
            return True
        case Call(name="merge", arguments=(argument,), expand=True):
            return isinstance(unwrap(argument), For)
        case Call(name="merge", arguments=arguments) if context.value().each.type.kind is not Kind.UNKNOWN:
            # `merge(local.fixed, { for … })`. With values of mixed types, it's an object with some more attributes.
            return any(isinstance(unwrap(argument), For) for argument in arguments)
    return False


def _has_known_part(value: Value) -> bool:
    if value.resource_type:
        return False  # An instance is shown by its type alone.
    if value.names and (value.instances or value.type.kind is Kind.MAP):
        return True  # The keys aren't in the type.
    return value.is_wholly_known or any(map(_has_known_part, value.members))
