"""Decides whether an edit of a module can matter to its callers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from splat_ls.syntax.items import Block
from splat_ls.syntax.tree import Tree


@dataclass(frozen=True, slots=True, eq=False)
class Interface:
    """Cache key: the blocks and attributes of some files, without the comments and whitespace between them."""

    trees: Mapping[str, Tree]

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Interface) or list(self.trees) != list(other.trees):
            return False
        return all(_has_same_code(tree, other.trees[path]) for path, tree in self.trees.items())

    def __hash__(self) -> int:
        return hash(tuple(self.trees))


def _has_same_code(new: Tree, old: Tree) -> bool:
    return new is old or _are_same_blocks(_top_blocks(new), _top_blocks(old))


def _top_blocks(tree: Tree) -> list[Block]:
    return [section.block for section in tree.sections if section.block]


def _are_same_blocks(new: Sequence[Block], old: Sequence[Block]) -> bool:
    return len(new) == len(old) and all(map(_is_same_block, new, old))


def _is_same_block(new: Block, old: Block) -> bool:
    if new is old:
        return True
    if new.type != old.type or new.labels != old.labels:
        return False
    # Equal text isn't enough, because the callers' values point at nodes. An edit keeps the attributes that it misses.
    new_attributes = [attribute for _, attribute in new.attributes]
    old_attributes = [attribute for _, attribute in old.attributes]
    return new_attributes == old_attributes and _are_same_blocks(new.blocks, old.blocks)
