"""Finds the blocks whose instances an override file decides. No automatic edit may rest on those instances.

An override file is often private, so other clones plan the same code with another `count`.
For example, with `count = 1` in an override, `x[0].id` only replaces `join(",", x[*].id)` in the clone that has it.

Findings, hovers and the order of quick fixes still follow the override, because this clone's plan does.
"""

from __future__ import annotations

from splat_ls.hcl.syntax.nodes import Traversal, mentions, walk
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.index.file_names import is_override
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import upstream
from splat_ls.terraform.semantic.references import blocks_in, leading_address


def has_overridden_count(module: Module, block: Declaration) -> bool:
    """Returns whether an override file sets a block's `count`, or a local or another `count` that it's computed from.

    The same goes for `for_each` and `enabled`.
    An override of a variable doesn't count, because an edit has to suit every value of that variable anyway.
    """
    waiting = [block]
    for declaration in waiting:
        name = "value" if declaration.block.type == "locals" else declaration.repetition.value
        if any(is_override(other.path) and name in other.arguments for other in module.written(declaration.address)):
            return True
        expression = declaration.expression(name)
        if expression is None:
            continue
        for node in walk(expression):
            source = module.declaration(leading_address(node))
            if source and source not in waiting:
                waiting.append(source)
    return False


def reads_overridden_count(code: NodeContext) -> bool:
    """Returns whether `has_overridden_count` holds for a block whose instances matter to `code`."""
    references = [part for part in upstream(code) if isinstance(part.node, Traversal)]
    blocks = {block for reference in references for block in blocks_in(reference, reference.node)}
    # Include the block around `code`, because that block's `count` can show which instance or element is meant.
    # For example, `x.id` becomes `x[count.index].id` if both blocks have the same `count`.
    owner = code.attribute.owner
    is_in_local = code.placed.blocks[0].type == "locals"
    if owner and not is_in_local and (blocks or mentions(code.node, "count") or mentions(code.node, "each")):
        blocks.add(owner)
    return any(has_overridden_count(code.module, block) for block in blocks)
