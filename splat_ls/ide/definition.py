"""Finds where an attribute is defined that's read through a splat, a loop, an index or a function.

Terraform's own language servers answer for plain references, such as `var.host.name`.
"""

from __future__ import annotations

from splat_ls.ide.cursor import contexts_at, is_plain_reference
from splat_ls.module.locations import locate, locate_node
from splat_ls.module.module import Module
from splat_ls.semantic.attribute_keys import Key, Output, defining_keys
from splat_ls.semantic.value_path import path_through
from splat_ls.syntax.nodes import AttributeStep, Traversal
from splat_ls.syntax.tree import Tree
from splat_ls.text.span import Offset, Span


def definitions(tree: Tree, module: Module, offset: Offset) -> list[tuple[str, Span]]:
    """Returns the path and span of each place that defines the attribute at `offset`, in the order of the files."""
    for section_start, context in contexts_at(tree, module, Span(offset, offset)):
        step = context.node
        if not isinstance(step, AttributeStep) or offset == section_start + context.span().start:
            continue  # Before its dot, the cursor is at the end of the previous name.
        reference = context.parent
        assert isinstance(reference.node, Traversal)
        steps = reference.node.steps[: reference.node.steps.index(step) + 1]
        if is_plain_reference(reference, steps):
            return []
        found = defining_keys(reference.inside(reference.node.source), path_through(steps, ()))
        return sorted(set(filter(None, map(_location, found))))
    return []


def _location(found: Key | Output) -> tuple[str, Span] | None:
    if isinstance(found, Output):
        return locate(found.module, found.address)
    return locate_node(found.name.module, found.name.placed, found.name.node)
