"""Where `x[*]` is the usual way to make a list of a value that can be null (manual, "Single Values as Lists")."""

from __future__ import annotations

from typing import Final

from splat_ls.semantic.context import Splat
from splat_ls.syntax.nodes import Call, For, TemplateFor

_LIST_FUNCTIONS: Final = frozenset(
    {"coalescelist", "compact", "concat", "flatten", "length", "one", "tolist", "toset", "try"}
)


def is_idiom(splat: Splat) -> bool:
    """Returns whether a splat is where a list is wanted: looped over, or an argument of a function that takes lists."""
    if splat.site.rest:
        return False
    user = splat.context.consumer
    if isinstance(user, Call):
        return user.name in _LIST_FUNCTIONS
    if splat.site.each_steps:
        return False
    if user is None:
        block = splat.context.placed.blocks[-1]
        return block.type == "dynamic" and splat.context.placed.attribute.name == "for_each"
    return isinstance(user, For | TemplateFor) and user.source is splat.context.outer.node
