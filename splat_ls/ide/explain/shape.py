"""Chooses what's worth showing of a node's type, its value, and its value by default."""

from __future__ import annotations

from dataclasses import dataclass, replace

from splat_ls.intent.typos import attribute_names
from splat_ls.module.declaration import tfvars_address
from splat_ls.semantic.context import AttributeContext, Context
from splat_ls.semantic.definitions import local_value, through_locals
from splat_ls.semantic.optional_collections import optional_collection
from splat_ls.semantic.references import address_length, exact_address, prefix
from splat_ls.splat.site import step_name
from splat_ls.syntax.nodes import Call, For, Traversal, unwrap
from splat_ls.value.outline import Group, Outline, in_call
from splat_ls.value.shown import map_type_outline, type_outline, value_outline
from splat_ls.value.type import Kind
from splat_ls.value.value import Value


@dataclass(frozen=True, slots=True)
class Shape:
    """`value` holds for any caller, and `default` with defaults and tfvars. Both may have unknown parts."""

    type: Outline | None = None
    value: Outline | None = None
    default: Outline | None = None
    is_type_by_default: bool = False
    """Whether the type is that of a written value, because the declared one says nothing."""


def shape_of(context: Context) -> Shape:
    """Returns the type of a node, and the one of its two values that says more."""
    type_: Outline | None = type_of(context)
    if type_ == "any":
        type_ = None
    elif type_ and _may_be_missing(context):
        type_ = in_call("optional", type_)
    value = telling_value(context)
    default = telling_default(context)
    if default and str(default) != str(value) and not is_empty_for_lack_of_input(context):
        shape = Shape(type=type_, default=default)
    else:
        shape = Shape(type=type_, value=value)
    if written := written_type(context):
        return replace(shape, type=written, is_type_by_default=True)
    return shape


def type_of(context: Context) -> Outline:
    """Returns the type of a node."""
    value = context.value()
    if _builds_map(context):
        return map_type_outline(value)
    # `[]` takes the type of the other result, unless that fails: `on ? toset(var.names) : []`.
    local = local_value(context) if exact_address(context.node) else None
    definition = through_locals(local) if local else context
    if optional := optional_collection(context.module, definition.node):
        collection = definition.value(optional.collection)
        if collection.type.kind is Kind.SET and value.is_sequence:
            value = replace(value, type=replace(collection.type, element=value.type.element))
    return type_outline(value)


def written_type(context: Context) -> Outline | None:
    """Returns the type that defaults or tfvars give a node whose own type says nothing. It has no key from tfvars."""
    if not is_untyped(context.value()):
        return None
    written = context.by_default
    if isinstance(type_of(written), Group):  # It has the names of attributes.
        written = without_tfvars(context)
    return None if is_untyped(written.value()) else type_of(written)


def without_tfvars(context: Context) -> Context:
    """Returns a node with the module's defaults, in which only the type is known of the variables that tfvars set."""
    module = context.module
    variables = module.variables_read(context.placed)
    in_tfvars = {variable for variable in variables if module.declaration(tfvars_address(variable))}
    return Context(AttributeContext(module.without_defaults(in_tfvars), context.placed), context.node, context.parents)


def telling_value(context: Context) -> Outline | None:
    """Returns the value of a node if it says more than its type, which `[(string), (string)]` doesn't."""
    value = context.value()
    if _may_be_missing(context):
        return None
    if _builds_map(context) or _has_known_part(value):
        return value_outline(value)
    return None


def telling_default(context: Context) -> Outline | None:
    """Returns the value of a node with defaults and tfvars, if it says more than its type."""
    default = context.by_default.value()
    if default.length != context.value().length:
        return value_outline(default)  # For a switch, `[(string)]` says that it's on.
    return telling_value(context.by_default)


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


def _may_be_missing(context: Context) -> bool:
    """Returns whether a node reads an attribute that only some elements have. Its value would say that all do."""
    node = context.node
    if not isinstance(node, Traversal) or len(node.steps) <= address_length(context, node):
        return False
    owner = context.value(prefix(node, len(node.steps) - 1))
    return step_name(node.steps[-1]) in owner.optional_names


def _has_known_part(value: Value) -> bool:
    if value.resource_type:
        return False  # An instance is shown by its type alone.
    if value.names and (value.instances or value.type.kind is Kind.MAP):
        return True  # The keys aren't in the type.
    return value.is_wholly_known or any(map(_has_known_part, value.members))
