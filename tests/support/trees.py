"""Makes trees comparable."""

from typing import Any

from splat_ls.hcl.syntax.items import Block
from splat_ls.hcl.syntax.parse_errors import parse_errors, section_errors
from splat_ls.hcl.syntax.tree import Tree


def shape(block: Block | None) -> Any:
    if block is None:
        return None
    attributes = [(start, attribute.text, attribute.name) for start, attribute in block.attributes]
    offsets = block.start, block.body_start, block.body.end
    return block.type, block.labels, offsets, attributes, [*map(shape, block.blocks)]


def sections(tree: Tree) -> list[Any]:
    return [(section.text, section.shares_last_line, shape(section.block)) for section in tree.sections]


def all_parse_errors(tree):
    """Yields the syntax errors of a whole file."""
    return parse_errors(tree, {section: section_errors(section) for section in tree.sections})
