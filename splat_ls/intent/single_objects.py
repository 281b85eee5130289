"""Recognizes code that takes a single object for a list, or mistakes a nested block."""

from __future__ import annotations

from splat_ls.intent.typos import attribute_names
from splat_ls.module.expected_type import expectation
from splat_ls.schemas.table import argument_type
from splat_ls.semantic.context import NodeContext
from splat_ls.sources.declaration import called_name
from splat_ls.splat.from_for import from_for, is_over_one_value
from splat_ls.syntax.nodes import For, Object
from splat_ls.value.convert import Fit, fit
from splat_ls.value.type import SCALARS, SEQUENCES, Kind
from splat_ls.value.value import Value


def is_one_object(value: Value) -> bool:
    """Returns whether a value is an object with fixed attributes, not one that serves as a map."""
    if value.is_closed:
        return Kind.OBJECT in value.type.kinds  # `merge(host, { port = 22 })`
    return value.type.kind is Kind.OBJECT and not value.element and not value.is_instance_map


def is_loop_over_object(context: NodeContext) -> bool:
    """Returns whether a node is like `[for vpc in aws_vpc.main : vpc.id]`, which visits the object's attributes."""
    node = context.node
    if not isinstance(node, For):
        return False
    if not is_over_one_value(node, context.scope):
        return False  # In `{ web = { port = 80 } }`, it's the members that have the attribute.
    return from_for(node, context.source_text, context.scope) is not None  # The loop only reads that attribute.


def is_assigned_block(context: NodeContext) -> bool:
    """Returns whether a node is like the value of `root_block_device = { … }`, as Terraform 0.11 allowed it."""
    if not isinstance(context.node, Object) or context.consumer or called_name(context.placed):
        return False
    expected = expectation(context.module, context.placed).type
    return bool(expected.kinds & SEQUENCES) and expected.member(0).kind not in SCALARS


def intended_block(context: NodeContext) -> str | None:
    """Returns the nested block that has a resource's argument with the type that's written, if the resource doesn't.

    The `trusted_key_groups` of a distribution are read-only objects, and those in `default_cache_behavior` are IDs.
    """
    block, *nested = context.placed.blocks
    if nested or block.type != "resource" or len(block.labels) != 2:
        return None
    if expectation(context.module, context.placed).type.member(0).kind is not Kind.OBJECT:
        return None
    schema = context.module.schema(block)
    for name in attribute_names(schema):
        inner = argument_type(schema, [name, context.placed.attribute.name])
        if inner.member(0).kind in SCALARS and fit(context.attribute.root.value(), inner) is Fit.POSSIBLE:
            return name
    return None
