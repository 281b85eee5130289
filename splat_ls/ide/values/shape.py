"""Chooses what's worth showing of a node's type, its value for any caller, and its values in plans."""

from __future__ import annotations

from functools import partial

from splat_ls.base.record import Record, replace
from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.syntax.nodes import (
    Binary,
    Call,
    Conditional,
    For,
    IndexStep,
    Node,
    Object,
    TemplateFor,
    Traversal,
    Tuple,
    reads_loop,
    step_name,
    unwrap,
    walk,
)
from splat_ls.hcl.value.display import map_type_outline, type_outline, value_outline
from splat_ls.hcl.value.pretty import Group, Outline, in_call
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Value
from splat_ls.ide.values.plans import Planned, Plans, common_value, ends_up_secret, first_environment, may_be_missing
from splat_ls.ide.values.value_table import Cell, Words
from splat_ls.lint.heuristics.typos import attribute_names
from splat_ls.lint.messages.phrases import as_clause
from splat_ls.terraform.index.declaration import tfvars_address
from splat_ls.terraform.module.inputs import variables_read
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.definitions import local_value, through_locals
from splat_ls.terraform.semantic.optional_collections import optional_collection
from splat_ls.terraform.semantic.references import exact_address, is_literal_index, whole_block
from splat_ls.terraform.semantic.splat_site import SplatRole
from splat_ls.terraform.semantic.splats import Splat, plain_splat


class Shape(Record):
    """The type and the values that an explanation shows. The values may have unknown parts."""

    type: Outline | None = None
    value: Outline | None = None
    """The value for any caller."""
    planned: Planned | None = None
    """The values with defaults and tfvars."""
    is_type_by_default: bool = False
    """Whether `type` comes from a default or from tfvars, because the declared type is as vague as `any`."""
    reads_tfvars: bool = False
    """Whether a tfvars file sets any of the node's variables. Only set together with `is_type_by_default`."""


def shape_of(context: NodeContext) -> Shape:
    """Returns the type of a node, and its values in plans if they say more than its value for any caller."""
    type_: Outline | None = type_of(context)
    if type_ == "any":
        type_ = None
    elif type_ and may_be_missing(context, context.scope):
        type_ = in_call("optional", type_)
    # Show no value for a secret. Also hide a type that lists attributes, because it would reveal the secret's keys.
    if ends_up_secret(context):
        return Shape(type=None if isinstance(type_, Group) else type_)
    shape = Shape(type=type_, value=telling_value(context))
    plans = Plans(context)
    may_say_more = not common_value(context).is_wholly_known or plans.picks_one_element
    if may_say_more and (planned := planned_values(plans.without_placeholders())):
        shape = Shape(type=type_, planned=planned)
    # Only take the type from a plan if all environments have the same values.
    # `written_type` only reads the first environment, and different values may have different types.
    is_alike = shape.planned is None or len(shape.planned.listings) == 1
    if is_alike and (written := written_type(context)):
        return replace(shape, type=written, is_type_by_default=True, reads_tfvars=plans.reads_tfvars)
    return shape


def values_of(context: NodeContext) -> Shape:
    """Like `shape_of`, but omits the type, which HashiCorp's language server already shows.

    The result is empty if the values would just repeat the node's code.
    """
    if not is_worth_evaluating(context):
        return Shape()
    # Only show an object or tuple if some plan knows all of it. `{ name = var.name, id = aws_vpc.main.id }` would have
    # a gap at `id`, and the user can still hover over `name` for the known part.
    if isinstance(context.node, Object | Tuple) and not any(value.is_wholly_known for value in Plans(context).values):
        return Shape()
    shape = shape_of(context)
    return Shape(value=shape.value, planned=shape.planned)


def is_worth_evaluating(context: NodeContext) -> bool:
    """Returns whether a node has a value that can say more than its code."""
    node = context.node
    if context.placed.blocks[-1].type == "variable":
        return False  # `type = list(string)` only looks like a call.
    if context.attribute.takes_addresses:
        return False
    if isinstance(node, Call) and has_trait(node.name, Trait.SERIALIZES):
        return False  # `jsonencode({ … })` would show its argument again, with escapes.
    # Look for loop variables separately, because `is_more_than_literal` is false for `"${name}-${zone}"`.
    return is_more_than_literal(node) or any(reads_loop(node, loop) for loop in context.enclosing_loops)


def is_more_than_literal(node: Node) -> bool:
    """Returns whether a node contains a traversal, call, loop, conditional or binary operator.

    For example, the result is true for `[var.name]`, and false for `["a"]`.
    It's also false for a bare loop variable, as in `"${name}"`. Inside a loop, check `reads_loop` too.
    """
    return any(isinstance(part, Traversal | Call | For | TemplateFor | Conditional | Binary) for part in walk(node))


def type_of(context: NodeContext) -> Outline:
    """Returns the type of a node."""
    value = context.value()
    if _builds_map(context):
        return map_type_outline(value)
    # Show `on ? toset(var.names) : []` as a set, because the engine converts `[]` to the type of the other branch.
    local = local_value(context) if exact_address(context.node) else None
    definition = through_locals(local) if local else context
    if optional := optional_collection(context.module, definition.node):
        collection = definition.value(optional.collection)
        if collection.type.kind is Kind.SET and value.is_sequence:
            value = replace(value, type=replace(collection.type, element=value.type.element))
    return type_outline(value)


def written_type(context: NodeContext) -> Outline | None:
    """Returns the type that an untyped node has in a plan. The type never contains keys from tfvars."""
    if not is_untyped(context.value()):
        return None
    context = first_environment(context)
    written = context.in_plan
    # A `Group` lists attribute names, which could reveal keys from tfvars. In that case, only use the defaults.
    if isinstance(type_of(written), Group):
        written = without_tfvars(context)
    return None if is_untyped(written.value()) else type_of(written)


def without_tfvars(context: NodeContext) -> NodeContext:
    """Returns a node's context in a plan that only uses defaults. Variables that tfvars set are unknown."""
    module = context.module
    variables = variables_read(module, context.placed)
    in_tfvars = {variable for variable in variables if module.declaration(tfvars_address(variable))}
    return NodeContext(AttributeContext(module.with_unknown(in_tfvars), context.placed), context.node, context.parents)


def telling_value(context: NodeContext) -> Outline | None:
    """Returns the value of a node for any caller, if it says more than its type."""
    return _telling_outline(context, common_value(context))


def planned_values(plans: Plans) -> Planned | None:
    """Returns the values of a node with defaults and tfvars, if they say more than its value for any caller."""
    return _as_written(plans) or plans.show(partial(_planned_cell, plans.context))


def counted(number: int, noun: str) -> Words:
    return Words(f"{number or 'no'} {noun}{'' if number == 1 else 's'}")


def _as_written(plans: Plans) -> Planned | None:
    """Returns the values of the resource argument that a splat reads, if the splat's value isn't fully known.

    For `aws_subnet.private[*].cidr_block`, these are the values of `cidr_block = …` in `aws_subnet.private`.
    For `aws_subnet.private[*].tags.Name`, they're only the `Name` in each value of `tags = …`.

    These values are only displayed. No finding or conversion may rely on them, because a provider can change them.
    For example, a provider may store a name in lower case.
    """
    splat = plain_splat(plans.context)
    argument = _splatted_argument(splat) if splat else None
    if splat is None or argument is None or all(value.is_wholly_known for value in plans.values):
        return None
    inner_steps = tuple(splat.site.each_steps[1:])
    # Give up on a computed key, because the argument is evaluated in the resource's block, not in the reader's.
    # For example, the `count.index` of `x[*].ips[count.index]` isn't the index of an instance of `x`.
    if any(isinstance(step, IndexStep) and not is_literal_index(step) for step in inner_steps):
        return None
    written = Plans(argument, budget=plans.budget, steps=inner_steps).without_placeholders()
    # Don't pass `argument` for a part of its value, because `_telling_outline` treats the value of a `for` as a map.
    # For example, with `tags = { for … }`, `tags.Name` is a string.
    view = partial(_telling_outline, splat.context if inner_steps else argument)
    # Give up if no value is worth showing. Nulls don't count: with `ipv6_cidr_block = null`, the provider sets a value.
    if not any(view(value) for value in written.values if not value.is_null):
        return None
    table = written.table(view)
    # The label says "each instance" so that one instance's value isn't mistaken for the result of the splat.
    # For example, if three instances all set the argument to `["sg-1"]`, the table shows `["sg-1"]` only once.
    label = "As written in each instance"
    if table.label != "Value":
        label += f", {as_clause(table.label)}"
    return replace(table, label=label, is_written=True)


def _splatted_argument(splat: Splat) -> NodeContext | None:
    """Returns the expression of the resource argument that a splat reads.

    For `aws_subnet.a[*].tags` or `values(aws_subnet.a)[*].tags`, that's the code after `tags =` in `aws_subnet.a`.
    """
    context = splat.context
    if splat.role is SplatRole.MAP or not splat.site.each_steps:
        return None
    source = splat.site.source
    if isinstance(source, Call) and source.name == "values" and source.arguments:
        source = source.arguments[0]
    resource = whole_block(context, source)
    # Module calls are excluded, because a splat reads their outputs, which are unrelated to their arguments.
    # Overridden resources are excluded, because an override file may replace the argument in `resource.block`.
    if resource is None or resource.block.type not in ("resource", "data") or resource.is_overridden:
        return None
    attribute = resource.block.attribute(step_name(splat.site.each_steps[0]) or "")
    if attribute is None or attribute.value is None:
        return None
    return AttributeContext(context.module, PlacedAttribute(attribute, start=0, blocks=(resource.block,))).root


def _telling_outline(context: NodeContext, value: Value) -> Outline | None:
    """Returns the outline of `value`, or None if it says no more than the type, like `[(string), (string)]`."""
    return value_outline(value) if _builds_map(context) or _has_known_part(value) else None


def _planned_cell(context: NodeContext, value: Value) -> Cell | None:
    """Returns the cell for a value in a plan: its outline, or else its length if that's only known in the plan."""
    if outline := _telling_outline(context, value):
        return outline
    if not value.is_sequence or value.length in (None, context.value().length) or value_outline(value) is None:
        return None
    splat = plain_splat(context)
    are_instances = whole_block(context, splat.site.source if splat else context.expression) is not None
    return counted(len(value.members), "instance" if are_instances else "element")


def is_untyped(value: Value) -> bool:
    """Returns whether a value's type is `any`, `list(any)` or `map(any)`."""
    if value.is_sequence or (value.is_map and not value.resource_type and not attribute_names(value)):
        value = value.each
    return not value.type.kinds - {Kind.UNTYPED}


def _builds_map(context: NodeContext) -> bool:
    """Returns whether a node builds its keys from data, like `{ for h in var.hosts : h.name => h.ip }`.

    To the engine, the result is an object. But authors use it as a map, so its type is shown as `map(…)`.
    """
    match context.node:
        case For(braces=True) | Call(name="zipmap"):
            return True
        case Call(name="merge", arguments=(argument,), expand=True):
            return isinstance(unwrap(argument), For)
        case Call(name="merge", arguments=arguments) if context.value().each.type.kind is not Kind.UNKNOWN:
            # A merge with a `for` is a map if its values have one type: `merge(local.fixed, { for … })`.
            # With values of mixed types, it's treated as an object.
            return any(isinstance(unwrap(argument), For) for argument in arguments)
    return False


def _has_known_part(value: Value) -> bool:
    if value.resource_type:
        return False  # An instance is shown by its type alone.
    if value.names and (value.is_instance_map or value.type.kind is Kind.MAP):
        return True  # A map's keys are worth showing, because its type doesn't list them.
    return value.is_wholly_known or any(map(_has_known_part, value.members))


def value_noun(context: NodeContext) -> str:
    """Returns the noun for the type of a node: `string`, `list`, `object`, or just `value`."""
    value = context.value()
    if value.resource_type or value.is_closed:
        return "object"
    outer_type = str(type_of(context)).partition("(")[0]
    return {"any": "value", "tuple": "list", "list or set": "collection"}.get(outer_type, outer_type)
