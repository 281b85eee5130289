"""Recognizes a map of objects by its use in a `for_each`, where the value's own type is unknown.

The `for_each` of a resource takes a map or a set of strings, but no list. A string has no attributes.
So `local.repos` is a map of objects here, whatever the file contains:

    locals { repos = yamldecode(file("repos.yaml")) }

    resource "github_repository" "all" {
      for_each = local.repos
      name     = each.value.name
    }

The evaluator doesn't use this evidence, and no fix that rests on it may be automatic.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from functools import partial
from typing import Final

from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.syntax.nodes import Expression, unwrap
from splat_ls.terraform.index.declaration import Repetition, owner_address
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext
from splat_ls.terraform.semantic.element_reads import iterator_reads
from splat_ls.terraform.semantic.references import leading_address, resolved_path

_BLOCKS_WITHOUT_LISTS: Final = frozenset({"resource", "data", "ephemeral", "module"})
"""The blocks whose `for_each` refuses a list. A `dynamic` block and an `import` accept one."""


def block_iterating_over(module: Module, reference: Expression) -> str | None:
    """Returns the address of a block whose whole `for_each` is `reference`, and that reads from `each.value`.

    Returns None if there's no such block, or if `reference` is another kind of expression.
    """
    address = leading_address(unwrap(reference))
    if address is None:
        return None
    # Cache the search, because each splat of `address` would otherwise visit all the other splats.
    by_path = module.cached((_for_each_arguments, address), partial(_for_each_arguments, module, address))
    if not by_path:
        return None
    for for_each in by_path.get(resolved_path(module, reference), ()):
        if not module.is_replaced(for_each):
            return owner_address(for_each)
    return None


def _for_each_arguments(module: Module, address: str) -> Mapping[Hashable, Sequence[PlacedAttribute]]:
    """Returns each `for_each` that shows `address` or a part of it to be a map, by that value's `resolved_path`."""
    # Read the blocks as written, without their module, so that trying a fix in one block doesn't repeat the search.
    # Otherwise, 200 blocks that each have a splat of `address` take a minute to check.
    no_module = Module.of({})
    by_path: dict[Hashable, list[PlacedAttribute]] = {}
    for _, _, placed in module.mentioning_as_written(address):
        if placed.blocks[0].type not in _BLOCKS_WITHOUT_LISTS or repetition_of(placed) is not Repetition.FOR_EACH:
            continue
        value = placed.attribute.value
        if value is None or leading_address(unwrap(value)) != address:
            continue
        if any(iterator_reads(AttributeContext(no_module, placed).root)):
            by_path.setdefault(resolved_path(module, value), []).append(placed)
    return by_path
