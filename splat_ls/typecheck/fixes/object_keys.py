"""Fixes for a misspelled key: in an object literal that's converted to a variable's type, or at the top of tfvars."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.base.span import TextEdit
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.syntax.nodes import Object, ObjectItem, key_name
from splat_ls.hcl.value.type import Type
from splat_ls.lint.fixes.fix import Fix
from splat_ls.lint.heuristics.typos import similar_names
from splat_ls.terraform.semantic.context import NodeContext


def undeclared_keys(literal: Object, type_: Type) -> Iterator[tuple[ObjectItem, str, str | None]]:
    """Yields `(item, name, meant)` for each key of `literal` that `type_` doesn't declare.

    `meant` is the declared but unset attribute that's one typo away from `name`. It's None unless there's exactly one.
    """
    declared = type_.attributes or {}
    items = {key_name(item): item for item in literal.items}
    unset = [name for name in declared if name not in items]
    for name, item in items.items():
        if name is not None and name not in declared:
            similar = similar_names(name, unset)
            meant = similar[0] if len(similar) == 1 else None
            yield item, name, meant


def rename_key(literal: NodeContext, item: ObjectItem, name: str) -> Fix:
    """Returns the fix that renames a key. A quoted key keeps its quotes, which JSON requires."""
    written = literal.placed.text_of(item.key)
    new = f'"{name}"' if written.startswith('"') else name
    return Fix(written.strip('"'), name, edits=(TextEdit(literal.span(item.key), new),))


def rename_entry(entry: PlacedAttribute, name: str) -> Fix:
    """Returns the fix that makes an entry in tfvars set another variable. In JSON, the name keeps its quotes."""
    new = f'"{name}"' if entry.attribute.text.startswith('"') else name
    return Fix(entry.attribute.name, name, edits=(TextEdit(entry.attribute.name_span.shifted(entry.start), new),))
