"""Recognizes the usual ways to handle a value that may be absent (Terraform manual, "Single Values as Lists")."""

from __future__ import annotations

from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.nodes import Call, literal_text
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.splats import Splat


def is_idiom(splat: Splat) -> bool:
    """Returns whether a splat seems to turn an optional value into a list on purpose.

    That's the case if it's an argument of a function such as `concat`, or if a loop iterates over a bare `x[*]`.
    """
    if splat.site.rest:
        # A legacy splat with an index isn't the idiom, because the consumer gets one element instead of the list.
        # For example, `length(x.*[0])` passes only the first element to `length`.
        return False
    context = splat.context
    if has_trait(context.consuming_function, Trait.TAKES_OPTIONAL):
        return True
    if splat.site.each_steps:
        return False  # An author who loops over `x[*].id` probably thinks that `x` is a list.
    return context.is_dynamic_for_each or context.consuming_loop is not None


def is_in_empty_join(context: NodeContext) -> bool:
    """Returns whether a node is in `join("", …)`, the idiom for one optional instance."""
    match context.consumer:
        case Call(name="join", arguments=(separator, *_)):
            return literal_text(separator) == ""
    return False
