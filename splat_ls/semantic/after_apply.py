"""Finds a `count`, `for_each` or `enabled` that's only known after apply."""

from __future__ import annotations

from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.items import PlacedAttribute
from splat_ls.value.value import Tristate


def is_unknown_by_default(attribute: AttributeContext) -> bool:
    """Returns whether a plan with the defaults definitely doesn't know an attribute's value."""
    return (
        attribute.inference.value.computed is not Tristate.NO
        and attribute.by_default.inference.value.computed is Tristate.YES
    )


def called_name(placed: PlacedAttribute) -> str | None:
    """Returns the name of the module call that an attribute is an argument of."""
    top = placed.blocks[0]
    return top.labels[0] if top.type == "module" and len(placed.blocks) == len(top.labels) == 1 else None
