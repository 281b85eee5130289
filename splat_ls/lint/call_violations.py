"""Reports the failures inside a child module at the arguments of its `module` block."""

from __future__ import annotations

from collections.abc import Collection, Hashable, Sequence

from splat_ls.failures.absence import is_absence
from splat_ls.failures.shared_cause import cause_at
from splat_ls.failures.unexpected_failures import unexpected_failures
from splat_ls.lint.reported import ReportedViolation, at_argument
from splat_ls.lint.rule import Rule
from splat_ls.lint.violations import explain_failures, violations_in_module, with_fix_locations
from splat_ls.lint.wrong_shapes import (
    ChildCause,
    is_built_from_wrong_shape,
    local_module,
    wrong_shape_in,
)
from splat_ls.module.module import Module
from splat_ls.module.variant import World
from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.items import attributes_in
from splat_ls.text.record import replace
from splat_ls.value.failure import FailureKind
from splat_ls.worlds.blamed_failures import (
    BlamedFailure,
    argument_failures,
    blamed_failures,
    is_wrong_splat_for_any_input,
)
from splat_ls.worlds.call_failures import ChildFailure


def call_violations(argument: AttributeContext, rules: Sequence[Rule], off: Collection[str]) -> list[ReportedViolation]:
    """Returns the violations that an argument gets for failures in the child module.

    The list is empty for an attribute outside a `module` block. `off` has the codes of the disabled rules.
    """
    if argument.placed.attribute.has_invalid_splat:
        return []
    return [reported for reported in _in_called_module(argument, rules) if reported.rule.code not in off]


def _in_called_module(argument: AttributeContext, rules: Sequence[Rule]) -> list[ReportedViolation]:
    """Returns the violations at an argument: the first of each group of failures."""
    failures = argument_failures(argument)
    if not failures or unexpected_failures(argument) or is_built_from_wrong_shape(argument.root, rules):
        return []  # `subnet = [x[*].id]` has a finding of its own.
    by_address = sorted(failures, key=_address_if_unknown)
    errors_first = sorted(by_address, key=lambda blamed: not is_wrong_splat_for_any_input(blamed, argument))
    found: dict[Hashable, ReportedViolation] = {}
    for blamed in errors_first:
        child_cause = _cause_reported_in_child(blamed.failure, argument.module, rules)
        group = _group_of(blamed, child_cause)
        if group not in found:
            for _, inner in explain_failures([blamed.site_in(argument.module)], rules):
                found[group] = at_argument(inner, blamed, argument, child_cause)
                if _is_module_at_fault(blamed.failure, argument.module, rules):
                    found[group] = replace(found[group], child_violation=with_fix_locations(inner).violation)
    return sorted(found.values(), key=lambda reported: reported.child_code is not None)


def _is_module_at_fault(failure: ChildFailure, caller: Module, rules: Sequence[Rule]) -> bool:
    """Returns whether to suggest a fix in the child module, rather than blame the argument.

    If one caller passes a list where the module expects a map, adding `toset` in the module would break other callers.
    """
    if is_absence(failure.site):
        return True  # It should cope with `create = false`.
    failing_module = failure.attribute.for_any_caller(caller).module
    return _cause_reported_at_failure(failure, failing_module, rules) is not None


def _address_if_unknown(blamed: BlamedFailure) -> str:
    """Sort key: orders the "known after apply" failures by the address of their block.

    One argument can make both a `count` and a `for_each` unknown, but only the first failure is reported. The order
    thus decides the rule code, which has to match the code in existing baselines.
    """
    failure = blamed.failure
    return failure.attribute.address if failure.site.failure.kind is FailureKind.COMPUTED else ""


def _group_of(blamed: BlamedFailure, child_cause: ChildCause | None) -> Hashable:
    """Returns a key that's equal for the failures that share one finding at an argument."""
    if child_cause is None and blamed.failure.site.failure.kind is FailureKind.COMPUTED:
        return FailureKind.COMPUTED  # `ids = [x.id]` is one mistake, however many blocks take it for their keys.
    if child_cause is None:
        return blamed.lacks_value  # One finding for a wrong shape, and one for a missing value.
    if blamed.variable is None:
        return World.ANY_CALLER  # One finding is enough to say that the module is broken.
    return child_cause.cause  # A comment in the module hides this cause, and mustn't hide the others.


def _cause_reported_in_child(failure: ChildFailure, caller: Module, rules: Sequence[Rule]) -> ChildCause | None:
    """Returns the cause of the innermost finding that a failure gets when the called modules are checked themselves."""
    call = failure.attribute.calls[0].name
    child = local_module(caller, [call])
    if child is None:
        return None  # An installed module has no findings.
    in_child = failure.in_called_module
    if in_child.attribute.calls:
        found = _cause_reported_in_child(in_child, child, rules) or _cause_reported_at_call(in_child, child, rules)
    else:
        found = _cause_reported_at_failure(in_child, child, rules)
    if found is None:
        return None
    cause = replace(found.cause, calls=(call, *found.cause.calls), has_repair=False, is_here=False)
    return replace(found, cause=cause)


def _cause_reported_at_failure(failure: ChildFailure, module: Module, rules: Sequence[Rule]) -> ChildCause | None:
    attribute = AttributeContext(module, failure.attribute.placed)
    for reported in violations_in_module(attribute, rules, off=()):
        violation = reported.violation
        if reported.is_mistake and failure.site.failure.operation in violation.operations:
            return ChildCause(violation.cause or cause_at(violation.context), reported.rule.code)
    return wrong_shape_in(attribute.context_of(failure.site.context.node), rules)


def _cause_reported_at_call(failure: ChildFailure, module: Module, rules: Sequence[Rule]) -> ChildCause | None:
    call = failure.attribute.calls[0].block
    for blamed in blamed_failures(module, call):
        if blamed.failure.identity != failure.identity:
            continue
        placed = next(placed for placed in attributes_in(call) if placed.attribute.name == blamed.argument)
        argument = AttributeContext(module, placed).root
        for _, reported in explain_failures([blamed.site_in(module)], rules):
            return wrong_shape_in(argument, rules) or ChildCause(cause_at(argument), reported.rule.code)
    return None
