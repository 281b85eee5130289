"""Where `x[*]` is the usual way to make a list of a value that can be null (manual, "Single Values as Lists")."""

from __future__ import annotations

from typing import Final

from splat_ls.semantic.context import Splat
from splat_ls.syntax.nodes import Call

_LIST_FUNCTIONS: Final = frozenset(
    {"coalescelist", "compact", "concat", "flatten", "length", "one", "tolist", "toset", "try"}
)


def is_idiom(splat: Splat) -> bool:
    """Returns whether a splat is where a list is wanted: looped over, or an argument of a function that takes lists."""
    if splat.site.rest:
        return False
    context = splat.context
    if isinstance(context.consumer, Call):
        return context.consumer.name in _LIST_FUNCTIONS
    if splat.site.each_steps:
        return False
    if context.is_for_each:
        return context.placed.blocks[-1].type == "dynamic"
    return context.consuming_loop is not None
