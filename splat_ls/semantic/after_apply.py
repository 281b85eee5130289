"""Finds a `count`, `for_each` or `enabled` that's only known after apply."""

from __future__ import annotations

from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.items import Block, PlacedAttribute
from splat_ls.value.value import Tristate


def is_unknown_by_default(attribute: AttributeContext) -> bool:
    """Returns whether a plan with the defaults definitely doesn't know an attribute's value."""
    if attribute.inference.value.computed is Tristate.NO:
        return False
    return attribute.by_default.inference.value.computed is Tristate.YES


def called_name(placed: PlacedAttribute) -> str | None:
    """Returns the name of the module call that an attribute is an argument of."""
    match placed.blocks:
        case (Block(type="module", labels=(name,)),):
            return name
    return None
