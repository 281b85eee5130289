"""Evaluates a called module with the arguments of its call, and finds the argument to blame for each failure."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from functools import partial

from splat_ls.diagnose.default_errors import missing_instance
from splat_ls.diagnose.error_site import ErrorSite, error_sites
from splat_ls.diagnose.messages import describe
from splat_ls.module.declaration import Repetition, owner_address
from splat_ls.module.module import Module
from splat_ls.module.resolve import repetition_of
from splat_ls.semantic.context import AttributeContext
from splat_ls.semantic.readers import dependents
from splat_ls.syntax.items import Block, PlacedAttribute, attributes_in
from splat_ls.value.equality import are_equal
from splat_ls.value.failure import Failure, FailureKind
from splat_ls.value.guard import GuardKind
from splat_ls.value.type import Kind
from splat_ls.value.value import Tristate, Value


class Risk(Enum):
    """A way in which an argument that fits its variable can still break the module."""

    OFF = "it switches a block off, or is an empty splat"
    COMPUTED = "it's only known after apply, and decides the instances of a block"
    UNTYPED = "it comes from a splat or `for`, and the variable leaves its type open"


@dataclass(frozen=True, slots=True)
class CallProblem:
    """A failure in a called module."""

    address: str
    """The declaration that fails, after any calls that lead there: `module.inner.local.id`."""
    repetition: Repetition | None = None
    """For `Risk.COMPUTED`, the argument that isn't known."""
    description: str = ""
    """For the other risks, the failure in words."""
    always_fails: bool = False
    """Whether it fails whatever the variables of the caller are."""


def argument_problem(argument: AttributeContext, risk: Risk) -> CallProblem | None:
    """Returns the first failure of a kind that an argument of a module call is to blame for."""
    child = argument.child
    if child is None or not _has_risk(argument, risk, child):
        return None
    called = argument.by_default.called
    if called is None:
        return None  # The call has an override, whose arguments aren't read.
    (call,) = argument.placed.blocks[0].labels
    without_argument = _called(argument.module.by_default, call, unknown=argument.placed.attribute.name)
    for failure in _failures(child, called, argument.child_variable, risk):
        if _is_to_blame(failure, risk, without_argument, child):
            return failure.as_problem(for_any_input=_called(argument.module, call))
    return None


def _called(caller: Module, call: str, unknown: str | None = None) -> Module:
    """Like `Module.called`, for a call that another variant of the caller has already followed."""
    called = caller.called(call, unknown)
    assert called  # Variants only differ in their values.
    return called


# --------------------------------------------------------------------------------- risky arguments


def _has_risk(argument: AttributeContext, risk: Risk, child: Module) -> bool:
    """Returns whether an argument could break the module in a plan with the caller's defaults."""
    variable = argument.child_variable
    if child.declaration(variable) is None:
        return False  # `source`, `count` and the like aren't passed on.
    if not _may_have(risk, argument, child):
        return False
    planned = argument.by_default
    if planned.reach is not Tristate.YES:
        return False
    if risk is Risk.OFF:
        return _switches_off(planned.inference.value, child, variable)  # Only this risk depends on the value itself.
    return True


def _may_have(risk: Risk, argument: AttributeContext, child: Module) -> bool:
    """Rules out a risk by the argument's general inference, since evaluating the called module is slow."""
    value = argument.inference.value
    if risk is Risk.OFF:
        may_be_switch = not value.type.kinds or bool(value.type.kinds & {Kind.BOOL, Kind.NUMBER})
        return may_be_switch or bool(value.provenance_within)
    if argument.inference.failures:
        return False  # It has a finding of its own: `topic = [x.id]` for a string.
    if risk is Risk.COMPUTED:
        return value.computed_within is not Tristate.NO
    if child.value(argument.child_variable).type.is_exact:
        return False  # The module's own findings cover every value of that type.
    return bool(value.provenance_within)


def _switches_off(value: Value, child: Module, variable: str) -> bool:
    """Returns whether a value is `false`, `0`, or an empty `x[*].id` or `[one(x[*].id)]`, unlike the default."""
    has_empty_splat = any(part.provenance and part.data in (None, "", ()) for part in (value, *value.members))
    if value.data not in (False, 0) and not has_empty_splat:
        return False
    return not are_equal(value, child.by_default.value(variable))


def _readers(child: Module, variable: str, risk: Risk) -> Sequence[PlacedAttribute]:
    """Returns the attributes that a risky value of a variable can break, or that pass it on to another module."""

    def find() -> list[PlacedAttribute]:
        if risk is Risk.OFF:
            return [placed for _, _, placed in dependents(child, variable)]
        candidates = _instance_deciders(child) if risk is Risk.COMPUTED else _evaluated_attributes(child)
        return [placed for placed in candidates if variable in child.variables_read(placed)]

    return child.cached((_readers, variable, risk), find) or ()


def _instance_deciders(module: Module) -> Sequence[PlacedAttribute]:
    """Returns each `count`, `for_each` and `enabled`, and the arguments that reach one in a called module."""

    def find() -> Iterator[PlacedAttribute]:
        for address in sorted(module.addresses):
            declaration = module.declaration(address)
            if declaration is None:
                continue  # It's declared twice.
            if repetition_argument := declaration.placed(declaration.repetition.value):
                yield repetition_argument
            if declaration.block.type == "module":
                yield from _deciding_arguments(module, declaration.block)

    return module.cached(_instance_deciders, lambda: list(find())) or ()


def _deciding_arguments(module: Module, call: Block) -> Iterator[PlacedAttribute]:
    """Yields the arguments of a call that reach a `count`, `for_each` or `enabled` in the called module."""
    child = module.child(call.labels[0])
    if child is None:
        return
    for argument in attributes_in(call):
        if _readers(child, f"var.{argument.attribute.name}", Risk.COMPUTED):
            yield argument


def _evaluated_attributes(module: Module) -> Iterator[PlacedAttribute]:
    """Yields the attributes that may refer to something, unless an override file may have replaced them."""
    for tree in module.files.values():
        for section in tree.sections:
            for placed in section.attributes():
                owner = module.declaration(owner_address(placed))
                if owner and not owner.is_overridden and "." in placed.attribute.text:
                    yield placed


# ---------------------------------------------------------------------------------------- failures


@dataclass(frozen=True, slots=True)
class _InnerFailure:
    """An attribute that fails in a called module, or in one that `calls` lead to from there."""

    placed: PlacedAttribute
    site: ErrorSite | None = None
    """None if the attribute is only known after apply."""
    calls: tuple[str, ...] = ()

    def attribute_in(self, called: Module) -> AttributeContext:
        """Returns the attribute as another variant of the called module evaluates it."""
        for call in self.calls:
            called = _called(called, call)
        return AttributeContext(called, self.placed)

    def recurs_in(self, called: Module) -> Failure | None:
        assert self.site
        return self.site.recurs_in(self.attribute_in(called))

    def is_certain_in(self, called: Module) -> bool:
        failure = self.recurs_in(called)
        return failure is not None and failure.is_certain

    def as_problem(self, for_any_input: Module) -> CallProblem:
        """`for_any_input` is the called module with the call's arguments, but without the caller's defaults."""
        path = "".join(f"module.{call}." for call in self.calls)
        address = path + (owner_address(self.placed) or self.placed.blocks[0].type)  # `check` has no address.
        if self.site is None:
            return CallProblem(address, repetition=repetition_of(self.placed))
        always_fails = not self.calls and self.is_certain_in(for_any_input)  # An inner call may have no instances.
        return CallProblem(address, description=describe(self.site), always_fails=always_fails)


def _failures(child: Module, called: Module, variable: str, risk: Risk) -> list[_InnerFailure]:
    """Returns the failures among the readers of a variable. `called` is `child` with the arguments of a call."""
    distinct: dict[Hashable, _InnerFailure] = {}  # Many paths of calls can lead to the same failure.
    for placed in _readers(child, variable, risk):
        reader = AttributeContext(called, placed)
        if reader.reach is Tristate.NO:
            continue
        for failure in (*_own_failures(reader, risk), *_passed_on_failures(reader, risk)):
            operand = failure.site.failure.operand if failure.site else None
            distinct.setdefault((failure.placed, operand), failure)
    return list(distinct.values())


def _own_failures(reader: AttributeContext, risk: Risk) -> list[_InnerFailure]:
    """Returns the failures of an attribute that an argument with this risk could cause."""
    if risk is Risk.COMPUTED:
        return [_InnerFailure(reader.placed)] if _has_unknown_instances(reader) else []
    is_relevant = _lacks_elements if risk is Risk.OFF else _has_wrong_type
    return [_InnerFailure(reader.placed, site) for site in error_sites(reader) if is_relevant(site)]


def _passed_on_failures(argument: AttributeContext, risk: Risk) -> list[_InnerFailure]:
    """Returns the failures in the module that an attribute is an argument for. Switches aren't followed that far."""
    child = argument.child
    if child is None or risk is Risk.OFF or not _may_have(risk, argument, child):
        return []
    called = argument.called
    if called is None:
        return []
    (call,) = argument.placed.blocks[0].labels
    variable = argument.child_variable
    all_variables = frozenset(f"var.{attribute.name}" for _, attribute in argument.placed.blocks[0].attributes)
    find = partial(_failures, child, called, variable, risk)
    failures = called.shared((_failures, variable, risk), find, all_variables)
    return [replace(failure, calls=(call, *failure.calls)) for failure in failures]


def _has_unknown_instances(attribute: AttributeContext) -> bool:
    if not repetition_of(attribute.placed) or attribute.inference.value.computed is not Tristate.YES:
        return False
    return not any(failure.is_certain for failure in attribute.inference.failures)


def _lacks_elements(site: ErrorSite) -> bool:
    """Returns whether a failure is like those of `x[0].id` and `"id-${one(x[*].id)}"` without instances."""
    return site.failure.is_certain and bool(site.provenance or missing_instance(site))


def _has_wrong_type(site: ErrorSite) -> bool:
    if site.failure.kind not in (FailureKind.TYPE, FailureKind.ATTRIBUTE):
        return False
    # A module may take several types on purpose: `try(tostring(var.id), var.id[0])`, `var.one ? upper(var.id) : ""`.
    guard = site.failure.guard
    return not guard.is_caught and guard.undecided <= {GuardKind.BLOCK, GuardKind.ELEMENT}


def _is_to_blame(failure: _InnerFailure, risk: Risk, without_argument: Module, child: Module) -> bool:
    """Returns whether a failure goes away once only the declared type of an argument is known."""
    if risk is Risk.COMPUTED:
        return not _has_unknown_instances(failure.attribute_in(without_argument))
    if risk is Risk.UNTYPED:
        return failure.recurs_in(without_argument) is None  # A type error counts even if it isn't certain.
    # `enabled = false` only makes `x[0]` certain to fail. If the module's own defaults do, the finding belongs there.
    return not failure.is_certain_in(without_argument) and not failure.is_certain_in(child.by_default)
