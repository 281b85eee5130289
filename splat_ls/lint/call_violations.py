"""The violations of an argument that breaks the module that it's passed to."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from splat_ls.diagnose.call_failures import CallProblem, Risk, argument_problem
from splat_ls.diagnose.messages import as_clause, as_code
from splat_ls.lint.rule import Violation
from splat_ls.lint.settings import Severity
from splat_ls.module.declaration import Repetition, owner_address
from splat_ls.semantic.context import AttributeContext


def switched_off_in_call(argument: AttributeContext) -> Iterator[Violation]:
    """Reports `enabled = false` if the module then reads an instance that doesn't exist."""
    if problem := argument_problem(argument, Risk.OFF):
        yield _violation(argument, _failure_message(problem))


def mismatch_in_call(argument: AttributeContext) -> Iterator[Violation]:
    """Reports `subnet = x[*].id` if the variable has no type, and the module uses it as a string."""
    if problem := argument_problem(argument, Risk.UNTYPED):
        severity = Severity.ERROR if problem.always_fails else Severity.WARNING
        violation = _violation(argument, _failure_message(problem), severity)
        yield replace(violation, operand=argument.root)  # `subnet = [x[*].id]` has a finding of its own.


def unknown_count_in_call(argument: AttributeContext) -> Iterator[Violation]:
    """Reports `topic = x.id` if the module has `count = var.topic != "" ? 1 : 0`."""
    match argument_problem(argument, Risk.COMPUTED):
        case CallProblem(address=address, repetition=Repetition.COUNT | Repetition.ENABLED as repetition):
            message = f"The `{repetition.value}` of {as_code(address)} in the module must be known before apply"
            yield _violation(argument, message)


def unknown_keys_in_call(argument: AttributeContext) -> Iterator[Violation]:
    """Reports `ids = x[*].id` if the module has `for_each = toset(var.ids)`."""
    match argument_problem(argument, Risk.COMPUTED):
        case CallProblem(address=address, repetition=Repetition.FOR_EACH):
            yield _violation(argument, f"The keys of {as_code(address)} in the module must be known before apply")


def _failure_message(problem: CallProblem) -> str:
    return f"This makes the module's {as_code(problem.address)} fail: {as_clause(problem.description)}"


def _violation(argument: AttributeContext, message: str, severity: Severity | None = None) -> Violation:
    root = argument.root
    return Violation(root, message, origin=owner_address(argument.placed), severity=severity, span=root.short_span)
