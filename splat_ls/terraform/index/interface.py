"""Decides whether an edit of a module can matter to its callers."""

from __future__ import annotations

import operator
from collections.abc import Callable, Mapping, Sequence

from splat_ls.base.record import Record
from splat_ls.hcl.syntax.items import Attribute, Block
from splat_ls.hcl.syntax.lexer import lex
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.terraform.index.data_tree import may_declare_more


class Interface(Record):
    """A cache key for a module's code. Two keys are equal if their files have the same blocks and attributes.

    Comments and whitespace between the blocks and attributes are ignored.
    """

    trees: Mapping[str, Tree]
    is_same_attribute: Callable[[Attribute, Attribute], bool] = operator.is_
    """Compares two attributes. By default, both must be the same object, and equal text isn't enough.

    That's because cached values point at an attribute's nodes, and an attribute that's parsed again may get new nodes.
    An edit between attributes still gives an equal key, since `Tree.edited` reuses the unchanged `Attribute` objects.
    """

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, Interface) or list(self.trees) != list(other.trees):
            return False
        return all(self._has_same_code(tree, other.trees[path]) for path, tree in self.trees.items())

    def __hash__(self) -> int:
        return hash(tuple(self.trees))

    def _has_same_code(self, new: Tree, old: Tree) -> bool:
        if new is old:
            return True
        if may_declare_more(new) != may_declare_more(old):
            return False
        return self._are_same_blocks(_top_blocks(new), _top_blocks(old))

    def _are_same_blocks(self, new: Sequence[Block], old: Sequence[Block]) -> bool:
        return len(new) == len(old) and all(map(self._is_same_block, new, old))

    def _is_same_block(self, new: Block, old: Block) -> bool:
        if new is old:
            return True
        if new.type != old.type or new.labels != old.labels or len(new.attributes) != len(old.attributes):
            return False
        if new.is_broken != old.is_broken:
            return False
        for (_, new_attribute), (_, old_attribute) in zip(new.attributes, old.attributes, strict=True):
            if not self.is_same_attribute(new_attribute, old_attribute):
                return False
        return self._are_same_blocks(new.blocks, old.blocks)


def has_same_tokens(new: Attribute, old: Attribute) -> bool:
    """Returns whether two attributes only differ in comments and layout. In broken code, the layout matters."""
    return new.text == old.text or (_tokens(new) == _tokens(old) and new.value is not None)


def _tokens(attribute: Attribute) -> list[tuple[str, str]]:
    """Returns `(type, text)` for each token. Consecutive line breaks are collapsed into one."""
    line_break = ("NEWLINE", "")
    tokens: list[tuple[str, str]] = []
    for token in lex(attribute.text):
        if token.type != "NEWLINE":
            tokens.append((token.type, token.text))
        elif tokens[-1] != line_break:
            tokens.append(line_break)
    return tokens


def _top_blocks(tree: Tree) -> list[Block]:
    return [section.block for section in tree.sections if section.block]
