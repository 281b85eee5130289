"""Operators, and the conversion of operands."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from splat_ls.hcl.evaluate.narrowing import narrowed
from splat_ls.hcl.syntax.nodes import Binary, Expression, Unary
from splat_ls.hcl.value.convert import convert
from splat_ls.hcl.value.equality import are_equal
from splat_ls.hcl.value.failure import EvaluationError, wrong_operand
from splat_ls.hcl.value.guard import Guard, GuardKind, has_truth
from splat_ls.hcl.value.number import UNKNOWN_NUMBER, calculate
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import Attempt, EvalState
from splat_ls.hcl.value.type import BOOL, NUMBER, Type
from splat_ls.hcl.value.value import (
    FALSE,
    UNKNOWN,
    Nullness,
    Tristate,
    Value,
    any_of,
    bool_value,
    perhaps,
    unknown_value,
)

_UNKNOWN_BOOL: Final = unknown_value(BOOL, Nullness.NEVER, Tristate.NO)
_DECISIVE_OPERAND: Final = {"&&": False, "||": True}
"""For each logical operator, the operand value that decides the result regardless of the other operand."""


_ERRORS: Final = ("Invalid operand", "Operation failed")


def operand_value(node: Expression, type_: Type, errors: tuple[str, str], scope: Scope, state: EvalState) -> Value:
    """Evaluates a node and converts it to a primitive type.

    `errors` has two error summaries: the first for a value of the wrong type, and the second for null.
    """
    value = state.value(node, scope)
    converted = convert(value, type_, state)
    if converted is None or converted.is_null:
        state.fail(wrong_operand(errors[value.is_null], value, type_, node))
        return unknown_value(type_)
    if converted.null is not Nullness.NEVER:
        state.mark_may_fail()
    return converted


def unary(node: Unary, scope: Scope, state: EvalState) -> Value:
    """Returns the result of `-` or `!`."""
    result = UNKNOWN_NUMBER if node.operator == "-" else _UNKNOWN_BOOL
    value = operand_value(node.operand, result.type, _ERRORS, scope, state)
    if isinstance(value.data, bool):
        result = bool_value(not value.data)
    elif isinstance(value.data, (int, Decimal)) and value.data:
        result = calculate("-", 0, value.data) or result
    return _marked(result, value)


def _marked(result: Value, *operands: Value) -> Value:
    sensitive = any_of([operand.sensitive for operand in operands])
    computed = any_of([operand.computed_within for operand in operands])
    if any(operand.is_refined for operand in operands):
        computed = perhaps(computed)
    return result.with_marks(sensitive, computed if result.data is UNKNOWN else Tristate.NO)


def binary(node: Binary, scope: Scope, state: EvalState) -> Value:
    """Returns the result of an operator with two operands."""
    if node.operator in _DECISIVE_OPERAND:
        return _logical(node, scope, state)
    if node.operator not in ("==", "!="):
        left = operand_value(node.left, NUMBER, _ERRORS, scope, state)
        right = operand_value(node.right, NUMBER, _ERRORS, scope, state)
        return _marked(_result(node.operator, left, right), left, right)
    left = state.value(node.left, scope)
    right = state.value(node.right, scope)
    state.spend(min(left.size, right.size))
    equal = are_equal(left, right)
    compared = _marked(_UNKNOWN_BOOL if equal is None else bool_value(equal is (node.operator == "==")), left, right)
    # A comparison with null ignores nested values, so computed members don't make the result computed.
    is_null_test = equal is None and None in (left.data, right.data)
    computed = any_of([left.computed, right.computed]) if is_null_test else compared.computed
    return compared.with_marks(any_of((left.sensitive_within, right.sensitive_within)), computed)


def _result(operator: str, left: Value, right: Value) -> Value:
    is_comparison = operator[0] in "<>"
    a = left.data
    b = right.data
    if not isinstance(a, (int, Decimal)) or not isinstance(b, (int, Decimal)):
        return _UNKNOWN_BOOL if is_comparison else UNKNOWN_NUMBER
    if is_comparison:
        return bool_value({"<": a < b, "<=": a <= b, ">": a > b, ">=": a >= b}[operator])
    result = calculate(operator, a, b)
    if result is None:
        raise EvaluationError("Operation failed")
    return result


def _logical(node: Binary, scope: Scope, state: EvalState) -> Value:
    """Returns the result of `&&` or `||`.

    If either operand decides the result alone, the errors of the other operand are dropped.
    A null operand is an error, unless reading it as false lets one operand decide the result.
    So `null && true` is false and `null || true` is true, but `null || false` fails.
    This was observed in OpenTofu 1.11 and Terraform 1.15.
    """
    decisive = _DECISIVE_OPERAND[node.operator]
    left_guard = Guard(GuardKind.OPERAND, Tristate.YES, outer=state.guard, condition=node.right, truth=not decisive)
    left = state.attempt_value(node.left, scope, left_guard)
    left_truth = _truth(left, node.left, state)

    holds = has_truth(left_truth, not decisive) if left.value else Tristate.YES
    right_guard = Guard(GuardKind.OPERAND, holds, outer=state.guard, condition=node.left, truth=not decisive)
    right = state.attempt_value(node.right, narrowed(node.left, not decisive, scope), right_guard)
    right_truth = _truth(right, node.right, state)
    if right.value and left_truth.data is not decisive:
        # The right operand can also decide the result: `x[9].on && false` works even if `x[9]` doesn't exist. Update
        # `left_guard` in place, because the left operand's failures already refer to it.
        left_guard.holds = has_truth(right_truth, not decisive)

    if not all(operand.is_sure and operand.value and operand.value.null is Nullness.NEVER for operand in (left, right)):
        state.mark_may_fail()
    if decisive in (left_truth.data, right_truth.data):
        return _marked(bool_value(decisive), left_truth, right_truth)
    if (left.value and left_truth.data is UNKNOWN) or (right.value and right_truth.data is UNKNOWN):
        # Don't propagate errors here, because the unknown operand may turn out to decide the result alone.
        return _marked(_UNKNOWN_BOOL, left_truth, right_truth)
    for attempt, operand in ((left, node.left), (right, node.right)):
        if attempt.value is None:
            return state.propagate(attempt.error)
        if attempt.value.is_null:
            raise wrong_operand(_ERRORS[1], attempt.value, BOOL, operand)
    return _marked(bool_value(not decisive), left_truth, right_truth)


def _truth(operand: Attempt, node: Expression, state: EvalState) -> Value:
    """Converts an operand of `&&` or `||` to a bool. The result is unknown if the operand fails."""
    if operand.value is None:
        return unknown_value(BOOL)
    truth = convert(operand.value, BOOL, state)
    if truth is None:
        return state.fail(wrong_operand(_ERRORS[0], operand.value, BOOL, node))
    return FALSE.marked([truth.sensitive]) if truth.is_null else truth
