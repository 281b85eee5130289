"""Finds the variable of a child module that's to blame for a failure in that module.

The call is evaluated again with one variable unknown at a time. If the failure disappears, the variable *holds* the
failing value. If the failure only becomes uncertain, the variable merely makes the failing code reachable. Several
variables are often involved, so `culprits` ranks them.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from splat_ls.hcl.syntax.items import PlacedAttribute, attributes_in
from splat_ls.hcl.value.display import Detail
from splat_ls.hcl.value.equality import are_equal, quoted
from splat_ls.hcl.value.failure import Failure, FailureKind
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Tristate, Value
from splat_ls.lint.failures.absence import is_absence, is_switched_off
from splat_ls.lint.failures.failure_site import FailureSite
from splat_ls.lint.messages.redaction import may_quote
from splat_ls.runner.calls.call_failures import ChildFailure, Evidence
from splat_ls.runner.calls.call_path import ChildAttribute
from splat_ls.terraform.module.called_module import Entries
from splat_ls.terraform.module.inputs import variables_read
from splat_ls.terraform.module.known_instances import known_instances
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import value_at
from splat_ls.terraform.semantic.context import AttributeContext

_MAX_ENTRIES: Final = 100
"""`failing_entry` skips longer arguments, because each entry costs an evaluation of the call."""


def culprits(failure: ChildFailure, caller: Module, child: Module, evidence: Evidence) -> Iterator[str]:
    """Yields the names of the variables that a failure depends on, the likeliest cause first.

    Names can repeat, and can belong to variables that the call doesn't set.
    """
    call = failure.attribute.calls[0]
    in_child = failure.in_called_module
    called = call.called_by(caller)

    def without(name: str) -> Failure | None:
        """Returns the failure if it still happens while the variable `name` is unknown."""
        return in_child.recurs_from(call.called_by(caller, unknown=name))

    def holding_the_value(names: Iterable[str]) -> Iterator[str]:
        """Yields the variables that the failing value comes from, rather than those that only make it reachable."""
        return (name for name in names if without(name) is None)

    read = _variables_read(in_child.attribute, child)
    arguments = [placed.attribute.name for placed in attributes_in(call.block)]
    # An argument is `needed` if the failure depends on its value, and `changed` if it also differs from the default.
    needed = [name for name in arguments if name in read and not evidence.accepts(without(name))]
    values = {name: value_at(called, f"var.{name}") for name in needed}
    changed = [name for name in needed if not are_equal(values[name], value_at(child.in_plan, f"var.{name}"))]
    # For a failure in a nested call, ignore the value's origin, which would name a variable of another module.
    origin = None if in_child.attribute.calls else failure.site.failure.actual.origin
    origins = [name for name in read if origin == f"var.{name}"]

    # 1. An argument that matches the kind of failure, such as `create_nat = false` for a missing instance.
    yield from (name for name in changed if _is_evident_cause(values[name], failure))
    # 2. The argument that the failing value is a part of, such as `rules` if one of the rules has a misspelled key.
    yield from (name for name in origins if name in needed)
    if not is_absence(failure.site):
        # 3. A changed argument that holds a wrong value. The bools of step 4 only turn on the code that reads it.
        # A null, empty or missing value ranks below those bools, because such a value is normal while the code is off.
        yield from holding_the_value(changed)
    # 4. A changed bool. For example, `with_gateway = true` enables a block that indexes an empty default.
    yield from (name for name in changed if values[name].type.kind is Kind.BOOL)
    # 5. The variable that the failing value is a part of, even if the call omits it, such as a null `var.subnet`.
    yield from holding_the_value(origins)
    # 6. An argument that the value is derived from, such as `size = 0` for `range(var.size)[0]`. Changed arguments come
    # before those that only repeat the default.
    yield from holding_the_value(changed)
    yield from holding_the_value(needed)
    # 7. An omitted variable that the value is derived from, such as `size` with a default of 0.
    yield from holding_the_value(sorted(read.difference(arguments)))
    # 8. Any changed argument. For example, `mode = "spare"` selects a branch that indexes an empty local.
    yield from changed


def failing_entry(failure: ChildFailure, argument: AttributeContext) -> str | None:
    """Returns the index of the entry in a map or list argument that causes the failure, as code: `["db"]` or `[1]`.

    The call is evaluated with one entry at a time, and the first failing entry wins. Returns None if no entry or every
    entry fails. `argument.module` must be a plan, so that the caller's variables have values.
    """
    call = failure.attribute.calls[0]
    value = argument.inference.value
    positions = range(len(value.members))
    if not 1 < len(positions) <= _MAX_ENTRIES or value.type.kind is Kind.SET or not value.is_complete:
        return None
    if any(instance.is_read_by(argument.placed) for instance in known_instances(argument.module, argument.placed)[:1]):
        # Name no entry if the argument differs between the instances of the call, as in `rules = each.value`.
        return None
    child = argument.child
    # The failure was found in this child module.
    assert child
    if value_at(child, argument.child_variable).type.kind is Kind.OBJECT:
        # An object's attributes can't be tested one by one, because the omitted ones get defaults, which may fail too.
        return None
    # Ask `may_quote` about the value that the child module receives, because the child's variable may be sensitive.
    received = value_at(call.called_by(argument.module), argument.child_variable)
    if not may_quote(received, Detail.KEYS, argument):
        return None

    def fails_with(kept: Iterable[int]) -> bool:
        called = call.called_by(argument.module, only=Entries(argument.child_variable, tuple(kept)))
        return failure.in_called_module.recurs_from(called) is not None

    def works_without(position: int) -> bool:
        return not fails_with(other for other in positions if other != position)

    if fails_with([]):
        # The call fails even with an empty argument, so no entry is to blame.
        # For example, the argument is a map, but the child module needs a list.
        return None
    failing = [position for position in positions if fails_with([position])]
    if _is_lookup(failure.site):
        # Only blame an entry if removing it repairs the call, because entries can refer to each other. With
        # `var.nets[net.peer]` in the module, even a correct entry fails when it's passed without its peer.
        failing = [position for position in failing if works_without(position)]
    if not 0 < len(failing) < len(positions):
        return None
    first = failing[0]
    return f"[{quoted(value.names[first])}]" if value.names else f"[{first}]"


def _is_lookup(site: FailureSite) -> bool:
    """Returns whether the failure may be a lookup that found nothing, as in `map[key]` or `index(list, value)`."""
    return site.name is None and site.failure.kind in (FailureKind.ATTRIBUTE, FailureKind.ELEMENT, FailureKind.VALUE)


def _is_evident_cause(argument: Value, failure: ChildFailure) -> bool:
    """Returns whether an argument's value matches the kind of failure."""
    site = failure.site
    if site.failure.kind is FailureKind.COMPUTED:
        # For a "known after apply" failure, blame an argument that may contain such a value, like a resource's ID.
        return argument.computed_within is not Tristate.NO
    if site.failure.kind.is_about_type:
        # If the failing operation uses the result of a splat or `for`, blame an argument that contains the result of
        # any splat or `for`. For example, the call passes `id = aws_subnet.a[*].id`, and `upper(var.id)` fails.
        return argument.provenance_within is not None and site.provenance is not None
    # If the failing code reads a missing instance or the result of a splat or `for`, blame these arguments:
    # - `false` or 0, as in `create_nat = false`.
    # - A splat or `for` that has produced nothing, as in `ids = aws_eip.nat[*].id` when `nat` has no instances.
    has_empty_splat = any(part.provenance and part.data in (None, "", ()) for part in (argument, *argument.members))
    is_off = argument.data in (False, 0) or has_empty_splat
    return is_off and (is_switched_off(site) or site.provenance is not None)


def _variables_read(attribute: ChildAttribute, module: Module) -> set[str]:
    """Returns the names of the variables of `module` that `attribute` may depend on.

    If `attribute` is in a module that `module` calls, every variable that the call's block reads is included.
    """
    readers: Sequence[PlacedAttribute] = [attribute.placed]
    if attribute.calls:
        readers = list(attributes_in(attribute.calls[0].block))
    return {variable.removeprefix("var.") for placed in readers for variable in variables_read(module, placed)}
