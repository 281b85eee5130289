"""Tells a splat that takes a map for a list from one that wraps the map on purpose."""

from __future__ import annotations

from enum import Enum

from splat_ls.diagnose.type_errors import is_repaired_by, type_errors
from splat_ls.intent.idioms import is_idiom
from splat_ls.semantic.context import AttributeContext, Context
from splat_ls.semantic.readers import iterating_attributes, variable_uses
from splat_ls.semantic.references import number_of
from splat_ls.semantic.splats import Splat
from splat_ls.splat.site import Role
from splat_ls.syntax.nodes import AttributeStep, Call, IndexStep, Traversal


class MapUse(Enum):
    MISTAKE = "the code expects the map's elements"
    DETOUR = "the code takes the map out of the list again"
    IDIOM = "a list with the map in it is what's wanted"


def map_use(splat: Splat) -> MapUse | None:
    """Returns what the code does with the splat of a map, None for any other splat."""
    if splat.role is not Role.MAP:
        return None
    if splat.site.each_steps:
        return MapUse.MISTAKE
    match splat.context.consumer:
        case Call(name="merge", expand=True):
            return MapUse.IDIOM  # `merge(module.site[*]...)`
    # `concat(var.rule[*], …)` allows for a null map. The instances of a block are never null.
    if is_idiom(splat) and not splat.source_value.instances and not _breaks_content(splat):
        return MapUse.IDIOM
    if _is_unwrapped(splat.context):
        return MapUse.DETOUR
    return MapUse.MISTAKE


def _breaks_content(splat: Splat) -> bool:
    """Returns whether a `dynamic` block over `var.users[*]` takes the whole map for one user."""
    context = splat.context
    if not context.is_for_each:
        return False
    for placed in iterating_attributes(context.placed):
        sites = type_errors(AttributeContext(context.module, placed))
        if any(is_repaired_by(site, context, splat.source_code) for site in sites):
            return True
    return False


def _is_unwrapped(context: Context) -> bool:
    """Returns whether the consumer of `map[*]` takes the map out of the list, and uses it as a map."""
    if loop := context.consuming_loop:
        # `[for all in x[*] : keys(all)]`
        uses = variable_uses(context.outer.parent, loop.value_name)
        return any(_is_used_as_map(use) for use in uses)

    match context.consumer:
        case Call(name="element", arguments=(_, index)) if context.value(index).data != 0:
            return False  # `element(x[*], count.index)` means an instance.
        case Call(name="one" | "element") | Traversal(steps=(IndexStep(),)):
            following = context.outer.parent.consumer
            # `one(x[*]).id` means an instance, too.
            return not (isinstance(following, Traversal) and isinstance(following.steps[0], AttributeStep))
        case Traversal(steps=(first, IndexStep(), *_)):
            return number_of(first) == 0  # `(x[*])[0]["a"]`
    return False


def _is_used_as_map(use: Context) -> bool:
    match use.consumer:
        case Call(name="keys" | "values") | Traversal(steps=(IndexStep(), _, *_)):
            return True
    return use.consuming_loop is not None
