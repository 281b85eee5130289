"""Tells where the null of `one(…)` would only move a failure."""

from __future__ import annotations

from splat_ls.fixes.defaults import refuses_null
from splat_ls.semantic.context import NodeContext
from splat_ls.semantic.readers import final_uses
from splat_ls.syntax.nodes import Conditional, Object, ObjectItem


def template_uses(context: NodeContext) -> list[NodeContext]:
    """Returns the objects that pass a value to a template as an attribute, also through locals."""
    uses = final_uses(context, passes_on=_keeps_attribute)
    return [use for use in uses if use.consuming_function in ("templatefile", "templatestring")]


def null_fails_at(context: NodeContext) -> bool:
    """Returns whether a node goes into a string, a template or a function that refuses null.

    The readers of a local don't count, because they may only run if the local isn't null.
    """
    if context.is_in_string or refuses_null(context):
        return True
    return any(use.attribute.identity == context.attribute.identity for use in template_uses(context))


def _keeps_attribute(use: NodeContext) -> bool:
    """Returns whether a node's consumer builds or picks an object. In `concat(x.id, …)`, a list is meant instead."""
    return isinstance(use.consumer, ObjectItem | Object | Conditional) or use.consuming_function == "merge"
