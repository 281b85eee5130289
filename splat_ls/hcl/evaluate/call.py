"""Evaluates function calls.

`try`, `can` and `convert` need their arguments unevaluated, so they're implemented here. For any other function, the
arguments are evaluated, expanded if there's a `...`, and passed to `call_function`.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.evaluate.type_constraint import conformed, value_of_type
from splat_ls.hcl.functions.arguments import check_count, expect_argument
from splat_ls.hcl.functions.functions import call_function
from splat_ls.hcl.syntax.nodes import Call, Expression, has_hole
from splat_ls.hcl.value.failure import CALL_FAILED, EvaluationError, FailureKind, wrong_operand
from splat_ls.hcl.value.guard import UNREACHABLE, GuardKind
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import BOOL, SCALARS, SEQUENCES, one_of
from splat_ls.hcl.value.value import (
    FALSE,
    TRUE,
    Nullness,
    Tristate,
    Value,
    join_values,
    repeated_value,
    unknown_value,
)

_NEED_ARGUMENTS: Final = frozenset({"coalesce", "coalescelist", "concat", "max", "min"})


def call(node: Call, scope: Scope, state: EvalState) -> Value:
    name = node.name
    if name == "try" and not node.expand:
        return _try(node.arguments, scope, state)
    if name == "can" and (len(node.arguments) == 1 or has_hole(node.arguments)):
        return _can(node.arguments[0], scope, state)
    if name == "convert" and len(node.arguments) == 2 and not node.expand:
        return _convert(state.value(node.arguments[0], scope), node.arguments[1], state)
    arguments = [state.value(argument, scope) for argument in node.arguments]
    if has_hole(node.arguments):
        return unknown_value()
    if node.expand:
        result = _call_expanded(name, arguments, state)
    else:
        result = call_function(name, arguments, state)
        # Check the number of arguments last, because a type error explains more. In `format("%s:%s", var.list)`, the
        # mistake is passing a list, not omitting an argument.
        check_count(name, arguments, state)
    provenance = next((argument.provenance_within for argument in arguments if argument.provenance_within), None)
    return replace(result, provenance=provenance) if provenance and not result.provenance_within else result


def _convert(value: Value, constraint: Expression, state: EvalState) -> Value:
    """Returns the result of `convert`, whose second argument is a type."""
    state.mark_may_fail()
    typed = value_of_type(constraint)
    if typed is None:
        return unknown_value()
    expect_argument(value, typed.type, 0, state)
    return conformed(value, constraint, typed, state) or typed


def _try(arguments: Sequence[Expression], scope: Scope, state: EvalState) -> Value:
    """Evaluates `try`: returns the first argument that doesn't fail, without converting it."""
    possible: list[Value] = []
    for argument in arguments:
        guard = state.guarded(GuardKind.CATCH, Tristate.UNKNOWN if possible else Tristate.YES)
        if argument is arguments[-1] and not possible:
            # A failure of the last argument isn't caught if all earlier arguments definitely fail.
            guard = state.guard
        attempt = state.attempt_value(argument, scope, guard)
        if attempt.value:
            state.spend_on(attempt.value)
            possible.append(_all_or_nothing(attempt.value))
            if attempt.is_sure:
                return _first_of(possible)
    if not possible:
        return state.propagate(CALL_FAILED)
    state.mark_may_fail()
    return _first_of(possible)


def _first_of(possible: Sequence[Value]) -> Value:
    """Returns the result of `try`, given the values of the arguments that may succeed."""
    result = join_values(possible)
    if possible[0].null is Nullness.DEFAULT:
        # If the first value is null by default, the result is null by default too, because `try` doesn't skip nulls.
        # For example, `try(each.value.options, [])` is null if the optional attribute `options` isn't set.
        return replace(result, null=Nullness.DEFAULT)
    return result


def _all_or_nothing(value: Value) -> Value:
    """Marks a result of `try` as computed if any part of it is computed.

    In a plan, the engine's `try` does the same. So even the length of `try([aws_vpc.a.id], [])` is computed.
    """
    computed = value.computed_within
    if computed is Tristate.NO:
        return value
    if value.is_null or not value.type.kinds or value.type.kinds <= SCALARS:
        return replace(value, computed=computed)
    named = value.data if isinstance(value.data, dict) else value.known_attributes
    found = repeated_value(value.type.kinds, value.each, named)
    return replace(
        found,
        is_closed=bool(found.known_attributes and value.possible_names),
        null=value.null,
        sensitive=value.sensitive,
        computed=computed,
        origin=value.origin,
        provenance=value.provenance,
    )


def _can(argument: Expression, scope: Scope, state: EvalState) -> Value:
    attempt = state.attempt_value(argument, scope, state.guarded(GuardKind.CATCH, Tristate.YES))
    if attempt.value is None:
        return FALSE
    if attempt.is_sure and attempt.value.computed_within is Tristate.YES:
        # If the argument is only known after apply, the result has to wait for apply too, as in `can(aws_vpc.main.id)`.
        # That's only certain if the argument can't fail, because a failure gives `false` during the plan.
        return unknown_value(BOOL, Nullness.NEVER, Tristate.NO, computed=Tristate.YES)
    return TRUE if attempt.is_sure else unknown_value(BOOL, Nullness.NEVER, Tristate.NO)


def _call_expanded(name: str, arguments: Sequence[Value], state: EvalState) -> Value:
    """Returns the result of a call whose last argument is followed by `...`."""
    *first, last = arguments
    kinds = last.type.kinds
    if last.is_null or (kinds and not kinds & SEQUENCES):
        raise wrong_operand("Invalid expanding argument value", last, one_of(SEQUENCES), len(first))
    if last.is_complete:
        if not first and not last.members and name in _NEED_ARGUMENTS:
            raise EvaluationError(CALL_FAILED, FailureKind.EMPTY, last, operand=0)
        return call_function(name, [*first, *map(last.inherited, last.members)], state)
    state.mark_may_fail()
    # The length of `last` is unknown, so call the function with zero, one and two elements, and join the results.
    # The guard `UNREACHABLE` hides the failures of the first two calls, to avoid duplicates.
    # The guard `ELEMENT` makes the failures of the third call uncertain, because `last` may be empty.
    possible = []
    for count, guard in enumerate([UNREACHABLE, UNREACHABLE, state.guarded(GuardKind.ELEMENT)]):
        expanded = first + [last.each] * count
        if result := state.attempt(partial(call_function, name, expanded, state), guard).value:
            possible.append(result)
    return join_values(possible) if possible else unknown_value()
