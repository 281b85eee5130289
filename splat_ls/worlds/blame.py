"""Finds the variable of a called module that's to blame for a failure there."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from splat_ls.failures.absence import is_absence, is_switched_off
from splat_ls.failures.failure_site import FailureSite
from splat_ls.failures.quoting import may_quote
from splat_ls.module.module import Module
from splat_ls.module.variant import Entries
from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.items import PlacedAttribute, attributes_in
from splat_ls.value.equality import are_equal, quoted
from splat_ls.value.failure import Failure, FailureKind
from splat_ls.value.shown import Detail
from splat_ls.value.type import Kind
from splat_ls.value.value import Tristate, Value
from splat_ls.worlds.call_failures import ChildFailure, Evidence
from splat_ls.worlds.call_path import ChildAttribute

_MAX_ENTRIES: Final = 100
"""In a longer argument, no entry is named. Each takes an evaluation."""


def culprits(failure: ChildFailure, caller: Module, child: Module, evidence: Evidence) -> Iterator[str]:
    """Yields the names of the variables that a failure needs, the likeliest cause first. The call may not set them."""
    call = failure.attribute.calls[0]
    in_child = failure.in_called_module
    called = call.called_by(caller)

    def without(name: str) -> Failure | None:
        return in_child.recurs_from(call.called_by(caller, unknown=name))

    def holding_the_value(names: Iterable[str]) -> Iterator[str]:
        """Yields the variables that the failing value comes from. A switch only leads to it."""
        return (name for name in names if without(name) is None)

    read = _variables_read(in_child.attribute, child)
    arguments = [placed.attribute.name for placed in attributes_in(call.block)]
    needed = [name for name in arguments if name in read and not evidence.accepts(without(name))]
    values = {name: called.value(f"var.{name}") for name in needed}
    changed = [name for name in needed if not are_equal(values[name], child.in_plan.value(f"var.{name}"))]
    origin = None if in_child.attribute.calls else failure.site.failure.actual.origin  # Not one in another module.
    origins = [name for name in read if origin == f"var.{name}"]

    # `create_nat = false` leaves no instance, whatever `zones` is.
    yield from (name for name in changed if _is_evident_cause(values[name], failure))
    # The typo is in `rules`, although `name` goes into the keys of the instances.
    yield from (name for name in origins if name in needed)
    if not is_absence(failure.site):
        yield from holding_the_value(changed)  # `create = true` only leads to the typo.
    # `with_gateway = true` reaches `element(var.ranges, 0)`, which is empty by default.
    yield from (name for name in changed if values[name].type.kind is Kind.BOOL)
    # The call lacks `subnet`, whose null fails. `names` only creates the instances.
    yield from holding_the_value(origins)
    # `size = 0` leaves `range(var.size)` empty. An argument that only repeats the default comes second.
    yield from holding_the_value(changed)
    yield from holding_the_value(needed)
    # The call lacks `size`, whose default is 0.
    yield from holding_the_value(sorted(read.difference(arguments)))
    # `mode = "spare"` leads an installed module to `local.spares[0]` of its own empty list.
    yield from changed


def failing_entry(failure: ChildFailure, argument: AttributeContext) -> str | None:
    """Returns the `["db"]` or `[1]` of the first entry of an argument that fails alone, unless all of them do.

    `argument` is evaluated for a plan.
    """
    call = failure.attribute.calls[0]
    value = argument.inference.value
    positions = range(len(value.members))
    if not 1 < len(positions) <= _MAX_ENTRIES or value.type.kind is Kind.SET or not value.is_complete:
        return None
    if any(instance.is_read_by(argument.placed) for instance in argument.module.known_instances(argument.placed)[:1]):
        return None  # With `rules = each.value`, each instance of the call has other entries.
    child = argument.child
    assert child  # The failure is in there.
    if child.value(argument.child_variable).type.kind is Kind.OBJECT:
        return None  # An attribute that's left out gets its default, which may fail too.
    received = call.called_by(argument.module).value(argument.child_variable)  # The variable may be sensitive.
    if not may_quote(received, Detail.KEYS, argument):
        return None

    def fails_with(kept: Iterable[int]) -> bool:
        called = call.called_by(argument.module, only=Entries(argument.child_variable, tuple(kept)))
        return failure.in_called_module.recurs_from(called) is not None

    def works_without(position: int) -> bool:
        return not fails_with(other for other in positions if other != position)

    if fails_with([]):
        return None  # The argument is wrong as a whole, like a map for a splat.
    failing = [position for position in positions if fails_with([position])]
    if _is_lookup(failure.site):
        # With `var.nets[net.peer]`, an entry also fails alone because it lacks its peer.
        failing = [position for position in failing if works_without(position)]
    if not 0 < len(failing) < len(positions):
        return None
    first = failing[0]
    return f"[{quoted(value.names[first])}]" if value.names else f"[{first}]"


def _is_lookup(site: FailureSite) -> bool:
    """Returns whether a computed key, or a function such as `index`, may have found nothing."""
    return site.name is None and site.failure.kind in (FailureKind.ATTRIBUTE, FailureKind.ELEMENT, FailureKind.VALUE)


def _is_evident_cause(argument: Value, failure: ChildFailure) -> bool:
    """Returns whether an argument is unknown, a splat of the wrong type, or switches off what's then missing."""
    site = failure.site
    if site.failure.kind is FailureKind.COMPUTED:
        return argument.computed_within is not Tristate.NO  # `create = true` isn't to blame next to `topic = x.id`.
    if site.failure.kind.is_about_type:
        return argument.provenance_within is not None and site.provenance is not None
    has_empty_splat = any(part.provenance and part.data in (None, "", ()) for part in (argument, *argument.members))
    is_off = argument.data in (False, 0) or has_empty_splat
    return is_off and (is_switched_off(site) or site.provenance is not None)


def _variables_read(attribute: ChildAttribute, module: Module) -> set[str]:
    """Returns the names of a module's variables that an attribute can depend on, maybe through a call."""
    readers: Sequence[PlacedAttribute] = [attribute.placed]
    if attribute.calls:
        readers = list(attributes_in(attribute.calls[0].block))
    return {variable.removeprefix("var.") for placed in readers for variable in module.variables_read(placed)}
