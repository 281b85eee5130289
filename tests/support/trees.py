"""Makes trees comparable."""

from typing import Any

from splat_ls.hcl.syntax.items import Block
from splat_ls.hcl.syntax.tree import Tree


def shape(block: Block | None) -> Any:
    if block is None:
        return None
    attributes = [(start, attribute.text, attribute.name) for start, attribute in block.attributes]
    return block.type, block.labels, block.start, block.body_start, attributes, [*map(shape, block.blocks)]


def sections(tree: Tree) -> list[Any]:
    return [(section.text, shape(section.block)) for section in tree.sections]
