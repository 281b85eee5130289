"""The violations of an argument that breaks the module that it's passed to."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.diagnose.call_problems import CallProblem
from splat_ls.diagnose.messages import describe
from splat_ls.diagnose.phrases import as_clause, as_code
from splat_ls.diagnose.unknown_instances import left_unknown_by
from splat_ls.lint.rule import Violation
from splat_ls.lint.settings import Severity
from splat_ls.module.declaration import Repetition, owner_address
from splat_ls.module.resolve import repetition_of
from splat_ls.semantic.context import AttributeContext


def call_violation(problem: CallProblem, argument: AttributeContext, severity: Severity) -> Violation:
    """Returns the violation for a failure in the module that an argument is to blame for."""
    address = as_code(problem.failure.attribute.in_called_module.address)
    reason = as_clause(describe(problem.failure.site))
    if problem.is_missing and problem.lacks_value:
        message = f"Without {as_code(problem.variable)}, the module's {address} fails: {reason}"
    elif problem.is_missing:  # Another value may fail, too: `concat([{ nmae = "a" }], var.env)`.
        message = f"With the default of {as_code(problem.variable)}, the module's {address} fails: {reason}"
    else:
        message = f"This makes the module's {address} fail: {reason}"
    return _violation(argument, message, severity)


def unknown_count_in_call(argument: AttributeContext) -> Iterator[Violation]:
    """Reports `topic = x.id` if the module has `count = var.topic != "" ? 1 : 0`."""
    unknown = left_unknown_by(argument)
    if unknown and repetition_of(unknown.placed) is not Repetition.FOR_EACH:
        subject = f"The `{unknown.placed.attribute.name}` of {as_code(unknown.address)}"
        yield _violation(argument, f"{subject} in the module must be known before apply")


def unknown_keys_in_call(argument: AttributeContext) -> Iterator[Violation]:
    """Reports `ids = x[*].id` if the module has `for_each = toset(var.ids)`."""
    unknown = left_unknown_by(argument)
    if unknown and repetition_of(unknown.placed) is Repetition.FOR_EACH:
        yield _violation(argument, f"The keys of {as_code(unknown.address)} in the module must be known before apply")


def _violation(argument: AttributeContext, message: str, severity: Severity | None = None) -> Violation:
    root = argument.root
    return Violation(root, message, origin=owner_address(argument.placed), severity=severity, span=root.short_span)
