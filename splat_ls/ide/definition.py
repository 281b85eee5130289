"""Finds the definition of a loop variable, or of an attribute that's read through a splat, loop, index or function.

Terraform's own language servers answer for plain references, such as `var.host.name`.
"""

from __future__ import annotations

from splat_ls.ide.attribute_keys import Key, Output, defining_keys
from splat_ls.ide.cursor import contexts_at, declared_variables, is_bare_key, is_plain_reference
from splat_ls.ide.value_path import path_through
from splat_ls.module.locations import locate, locate_node
from splat_ls.module.module import Module
from splat_ls.semantic.context import NodeContext
from splat_ls.syntax.nodes import AttributeStep, Traversal, Variable
from splat_ls.syntax.tree import Tree
from splat_ls.text.span import Offset, Span


def definitions(tree: Tree, module: Module, offset: Offset) -> list[tuple[str, Span]]:
    """Returns `(path, span)` for each definition of the name at `offset`, sorted by path."""
    for section_start, context in contexts_at(tree, module, Span(offset, offset)):
        if isinstance(context.node, Variable) and not is_bare_key(context):
            return _loop_variable(context, context.node.name)
        step = context.node
        # Skip a step if the cursor is just before its dot, because the cursor then belongs to the previous name.
        if not isinstance(step, AttributeStep) or offset == section_start + context.span().start:
            continue
        reference = context.parent
        assert isinstance(reference.node, Traversal)
        steps = reference.node.steps[: reference.node.steps.index(step) + 1]
        if is_plain_reference(reference, steps):
            return []
        found = defining_keys(reference.inside(reference.node.source), path_through(steps, ()))
        return sorted(set(filter(None, map(_location, found))))
    return []


def _loop_variable(use: NodeContext, name: str) -> list[tuple[str, Span]]:
    """Returns the location where the innermost loop that binds `name` declares it, or an empty list."""
    for loop in reversed(use.enclosing_loops):
        for variable in declared_variables(use, loop):
            if variable.name == name and (location := locate_node(use.module, use.placed, variable)):
                return [location]
    return []


def _location(found: Key | Output) -> tuple[str, Span] | None:
    if isinstance(found, Output):
        return locate(found.module, found.address)
    return locate_node(found.name.module, found.name.placed, found.name.node)
