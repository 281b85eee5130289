"""Finds a `count`, `for_each` or `enabled` that's only known after apply."""

from __future__ import annotations

from splat_ls.semantic.context import AttributeContext
from splat_ls.value.value import Tristate


def is_unknown_by_default(attribute: AttributeContext) -> bool:
    """Returns whether a plan with the defaults definitely doesn't know an attribute's value."""
    if attribute.inference.value.computed is Tristate.NO:
        return False
    return attribute.by_default.inference.value.computed is Tristate.YES
