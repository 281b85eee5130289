"""Recognizes code that takes a single object for a list."""

from __future__ import annotations

from splat_ls.functions.signatures import Trait, has_trait
from splat_ls.module.declaration import Declaration, Repetition, called_name
from splat_ls.module.expected_type import expectation
from splat_ls.semantic.context import Context
from splat_ls.semantic.readers import parameter_for
from splat_ls.semantic.references import whole_block
from splat_ls.splat.from_for import from_for, is_over_one_value
from splat_ls.syntax.nodes import For, Object, Traversal
from splat_ls.value.type import SCALARS, SEQUENCES, Kind
from splat_ls.value.value import Value


def is_one_object(value: Value) -> bool:
    """Returns whether a value is an object with fixed attributes, not one that serves as a map."""
    if value.is_closed:
        return Kind.OBJECT in value.type.kinds  # `merge(host, { port = 22 })`
    return value.type.kind is Kind.OBJECT and not value.element and not value.instances


def is_loop_over_object(context: Context) -> bool:
    """Returns whether a node is like `[for vpc in aws_vpc.main : vpc.id]`, which visits the object's attributes."""
    node = context.node
    if not isinstance(node, For) or not is_one_object(context.value(node.source)):
        return False
    if not is_over_one_value(node, context.scope):
        return False  # In `{ web = { port = 80 } }`, it's the members that have the attribute.
    return from_for(node, context.source_text, context.scope) is not None  # The loop only reads that attribute.


def enabled_block_as_list(context: Context) -> Declaration | None:
    """Returns the block with `enabled` that a node uses as if it still had `count`: `length(aws_instance.app)`."""
    if not isinstance(context.node, Traversal) or not _is_used_as_list(context):
        return None
    block = whole_block(context, context.node)
    if block is None or block.repetition is not Repetition.ENABLED:
        return None
    if context.consuming_loop and is_loop_over_object(context.outer.parent):
        return None  # The whole loop is reported, since a splat can replace it.
    return block


def _is_used_as_list(context: Context) -> bool:
    function = context.consuming_function
    if has_trait(function, Trait.TAKES_OPTIONAL):
        return function != "try"  # That also takes one object or null.
    if has_trait(function, Trait.USES_POSITIONS) and (parameter := parameter_for(context)):
        return bool(parameter.type.kinds & SEQUENCES)  # `element(x, 0)`, but not `index(all, x)`
    return context.is_for_each or context.consuming_loop is not None


def is_assigned_block(context: Context) -> bool:
    """Returns whether a node is like the value of `root_block_device = { … }`, as Terraform 0.11 allowed it."""
    if not isinstance(context.node, Object) or context.consumer or called_name(context.placed):
        return False
    expected = expectation(context.module, context.placed).type
    return bool(expected.kinds & SEQUENCES) and expected.member(0).kind not in SCALARS
