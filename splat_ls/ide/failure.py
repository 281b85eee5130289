"""Says in words why a splat or a loop fails."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from splat_ls.evaluate.evaluate import apply_steps
from splat_ls.ide.wording import code
from splat_ls.semantic.context import Splat
from splat_ls.splat.site import Role, element, step_name
from splat_ls.splat.text import equivalent_steps
from splat_ls.syntax.nodes import IndexStep, Traversal
from splat_ls.value.type import Kind
from splat_ls.value.value import Nullness, Value

_NULL: Final = "Attempt to get attribute from null value"


def map_failure(splat: Splat) -> str:
    """Returns what a splat does with a map, where the members were meant."""
    site, source = splat.site, splat.source_value
    name = code(splat.source_text if site.outer is None else _between(splat))
    if not site.each_steps:
        return "A list with the whole map in it. Probably meant:"
    kind = "an object" if source.type.kind is Kind.OBJECT and not source.instances else "a map"
    if apply_steps(source, site.traversal.steps[site.marker : site.each_end], splat.context.scope).error:
        return f"Fails: {name} is {kind}. Probably meant:"
    return f"{name} is {kind}, not a list. Probably meant:"


def _between(splat: Splat) -> str:
    site = splat.site
    return equivalent_steps(site.traversal, splat.context.source_text, site.start, site.marker).removeprefix(".")


def splat_failure(found: Sequence[Splat]) -> tuple[str, str | None] | None:
    """Returns why a traversal with splats fails, and what was probably meant if that can be told.

    None if it doesn't surely fail once there's an element.
    """
    first = found[0]
    site, text = first.site, first.context.source_text
    node = site.traversal
    failing, error = next(_failing_steps(first), (0, None))
    if error is None:
        return None
    step = node.steps[failing]
    name = step_name(step)
    marker = next((each for each in found if each.site.marker == failing), None)
    before = text[node.start : step.start]
    if failing >= site.each_end:
        return _index_failure(first, failing), None
    if marker:
        return f"Fails: {code(marker.source_text)} is null", None
    if name and "*" not in before:
        return f"Fails: {code(before)} has no {code(name)}", None
    if first.role is not Role.LIST:
        return general_failure(error), None
    before = equivalent_steps(node, text, site.marker + 1, failing)
    if name:
        problem = "is null" if error == _NULL else f"has no {code(name)}"
        reason = f"Fails: {code(before.removeprefix('.'))} {problem}"
        return reason if before else _element_failure(first.source_value, name), None
    if len(found) > 1 or not before:
        return general_failure(error), None
    index = equivalent_steps(node, text, failing, failing + 1)
    reason = f"{code(index)} applies to each {code(before.removeprefix('.'))}, not to the list"
    meant = f"{first.source_text}{index}{before}{equivalent_steps(node, text, failing + 1)}"
    return f"Fails: {reason}. Probably meant:", meant


def _failing_steps(splat: Splat) -> Iterator[tuple[int, str]]:
    """Yields the steps after which a traversal fails, or fails for any element, with the engine's summary."""
    site, scope = splat.site, splat.context.scope
    node, any_element = site.traversal, element(splat.source_value, splat.role)
    for index, step in enumerate(node.steps):
        error = splat.context.value(Traversal(node.start, step.end, node.source, node.steps[: index + 1])).error
        if error is None and splat.role is Role.LIST and site.marker < index < site.each_end:
            error = apply_steps(any_element, node.steps[site.marker + 1 : index + 1], scope).error
        if error:
            yield index, error


def _index_failure(splat: Splat, failing: int) -> str:
    """Returns why what follows a legacy splat fails."""
    node, count = splat.site.traversal, splat.source_value.length
    step = node.steps[failing]
    if failing == splat.site.each_end and isinstance(step, IndexStep) and count is not None:
        there = "there's only 1 element" if count == 1 else f"there are only {count} elements"
        return f"Fails: {there}" if count else "Fails: the list is empty"
    first = equivalent_steps(node, splat.context.source_text, splat.site.each_end, splat.site.each_end + 1)
    return f"Fails: {code(first)} applies to the whole list, like this:"


def _element_failure(source: Value, name: str) -> str:
    """Returns which elements lack an attribute."""
    for index, each in enumerate(source.members):
        if each.data is None and each.null is not Nullness.NEVER:
            return f"Fails: element {code(f'[{index}]')} is null"
    lacking = [index for index, each in enumerate(source.members) if each.member(name) is None]
    if source.type.kind is Kind.TUPLE and 0 < len(lacking) < len(source.members):
        return f"Fails: element {code(f'[{lacking[0]}]')} has no {code(name)}"
    return f"Fails: the elements have no {code(name)}"


def general_failure(error: str) -> str:
    """Returns the engine's summary as a sentence."""
    return f"Fails: {error[:1].lower()}{error[1:]}"
