"""Finds the arguments that override files replace. The engines never evaluate a replaced argument.

Source: Terraform's manual, "Override Files".
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import dropwhile

from splat_ls.hcl.syntax.items import Block, PlacedAttribute
from splat_ls.terraform.index.declaration import Declaration, generated_type, nested_blocks
from splat_ls.terraform.index.file_names import is_override


def is_replaced(placed: PlacedAttribute, written: Sequence[Declaration]) -> bool:
    """Returns whether a later override replaces an attribute.

    `written` lists all declarations of the block or local that `placed` belongs to, in the engine's reading order.
    """
    from_own = list(dropwhile(lambda declaration: declaration.block is not placed.blocks[0], written))
    overrides = [later for later in from_own[1:] if is_override(later.path) and later.block is not placed.blocks[0]]
    return any(_replaces(override.block, placed) for override in overrides)


def _replaces(override: Block, placed: PlacedAttribute) -> bool:
    name = placed.attribute.name
    if len(placed.blocks) == 1:
        return override.attribute(name) is not None
    nested = placed.blocks[1]
    # `lifecycle` is merged argument by argument. Any other nested block is replaced as a whole.
    if nested.type == "lifecycle":
        if name == "replace_triggered_by":
            return False  # Both engines ignore that argument in an override file.
        return any(lifecycle.attribute(name) for lifecycle in nested_blocks(override, "lifecycle"))
    return generated_type(nested) in _nested_types(override)


def _nested_types(block: Block) -> Iterator[str]:
    """Yields the types of a block's nested blocks, and the names of its attributes.

    Attributes are included because a nested block in a JSON file, such as `"ingress": { … }`, is read as an attribute.
    """
    yield from map(generated_type, block.blocks)
    yield from (attribute.name for _, attribute in block.attributes)
