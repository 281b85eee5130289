"""Selects the failures in a called module that the call causes, each with the argument that gets the finding."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from splat_ls.diagnose.blame import culprits
from splat_ls.diagnose.call_failures import Evidence, InnerFailure, failures_in_call
from splat_ls.diagnose.default_errors import is_absence, is_switched_off, is_text_for_number
from splat_ls.diagnose.error_site import ErrorSite
from splat_ls.diagnose.value_source import Source, weaker_variables
from splat_ls.module.module import Module
from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.items import Block, attributes_in
from splat_ls.syntax.nodes import AttributeStep, IndexStep
from splat_ls.value.failure import FailureKind


@dataclass(frozen=True, slots=True)
class CallProblem:
    """A failure in a called module. Its path starts with the call."""

    failure: InnerFailure
    variable: str
    """The name of the variable that's to blame."""

    @property
    def is_missing(self) -> bool:
        """Whether the call doesn't set that variable."""
        return self.failure.attribute.calls[0].block.attribute(self.variable) is None

    @property
    def argument(self) -> str:
        """The name of the argument that gets the finding."""
        return "source" if self.is_missing else self.variable

    @property
    def lacks_value(self) -> bool:
        """Whether a value is null or empty, or a splat is too short, rather than of the wrong shape."""
        site = self.failure.site
        is_short_splat = site.provenance is not None and not site.failure.kind.is_about_type
        return is_absence(site) or is_short_splat


def argument_problems(argument: AttributeContext) -> list[CallProblem]:
    """Returns the failures in a called module that an argument of the call is to blame for."""
    if argument.child is None:
        return []
    call = argument.placed.blocks[0]
    problems = argument.module.cached((_problems, call), lambda: list(_problems(argument.module, call))) or ()
    return [problem for problem in problems if problem.argument == argument.placed.attribute.name]


def is_wrong_splat_for_any_input(problem: CallProblem, argument: AttributeContext) -> bool:
    """Returns whether an argument holds a splat or `for` whose type the module refuses, whatever the variables are."""
    failure = problem.failure
    if not failure.site.failure.kind.is_about_type or not argument.inference.value.provenance_within:
        return False
    if failure.in_called_module.attribute.calls:
        return False  # An inner call may have no instances.
    return Evidence.CERTAIN.accepts(failure.recurs_from(argument.module))


def _problems(caller: Module, call: Block) -> Iterator[CallProblem]:
    placed = next((placed for placed in attributes_in(call) if placed.attribute.name == "source"), None)
    if placed is None:
        return  # It's an override.
    source = AttributeContext(caller.by_default, placed)
    child = source.child
    if child is None or not source.is_surely_evaluated:
        return
    splats = _splats_for_open_types(caller, call, child)
    evidence = Evidence.WRONG_TYPE if splats else Evidence.CERTAIN
    for failure in failures_in_call(source, evidence):
        if _arises_further_in(failure, caller, evidence):
            continue
        values = _failing_values(failure, caller, evidence)
        if values is None:
            continue
        for variable in culprits(failure, values, child, evidence):
            if failure.is_certain or variable in splats:
                yield CallProblem(failure, variable)
                break


def _splats_for_open_types(caller: Module, call: Block, child: Module) -> set[str]:
    """Returns the arguments that pass the result of a splat or `for` to a variable without an exact type.

    Their elements may not be known one by one, so that a failure for each of them is never certain.
    """
    names = set()
    for placed in attributes_in(call):
        variable = f"var.{placed.attribute.name}"
        has_open_type = child.declaration(variable) and not child.value(variable).type.is_exact
        if has_open_type and caller.inference(placed).value.provenance_within:
            names.add(placed.attribute.name)
    return names


def _arises_further_in(failure: InnerFailure, caller: Module, evidence: Evidence) -> bool:
    """Returns whether a failure isn't up to the call: the module fails anyway, or one of its own calls is to blame."""
    child = caller.child(failure.attribute.calls[0].name)
    assert child  # The path has been followed before.
    in_child = failure.in_called_module
    if evidence.accepts(in_child.recurs_from(child)):
        return True
    if not in_child.attribute.calls:
        return _has_wrong_type_by_default(in_child, child)
    return _failing_values(in_child, child, evidence) is not None or _arises_further_in(in_child, child, evidence)


def _has_wrong_type_by_default(failure: InnerFailure, module: Module) -> bool:
    """Returns whether a module can't take the type of its own default: `1 - var.on` with `default = false`."""
    in_call = failure.site.failure
    by_default = failure.recurs_from(module.by_default)
    if by_default is None or in_call.kind is not FailureKind.TYPE or by_default.kind is not FailureKind.TYPE:
        return False
    return by_default.actual.is_primitive and by_default.actual.type == in_call.actual.type


def _failing_values(failure: InnerFailure, caller: Module, evidence: Evidence) -> Module | None:
    """Returns the caller with the values that count for a failure. None if it only fails with placeholders."""
    site = failure.site
    if is_switched_off(site):
        weakest = Source.BLANK
    elif site.provenance or _is_null_collection(site):
        weakest = Source.OFF  # A switch makes `"logs/${one(x[*].id)}"` fail.
    else:
        weakest = Source.WRITTEN  # `name = var.name` with `default = null`: the caller's callers set it.
    arguments = attributes_in(failure.attribute.calls[0].block)
    variables = frozenset().union(*map(caller.variables_read, arguments))
    values = caller.without_defaults(weaker_variables(caller, variables, weakest))
    if is_text_for_number(site) or not evidence.accepts(failure.recurs_from(values)):
        return None
    return values


def _is_null_collection(site: ErrorSite) -> bool:
    """Returns whether a failure is like that of `length(var.names)`, but not `var.site.name`."""
    if site.failure.kind is not FailureKind.NULL or isinstance(site.step, AttributeStep | IndexStep):
        return False
    return site.failure.actual.is_collection
