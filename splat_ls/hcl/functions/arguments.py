"""Checks a call's arguments against the function's signature and its other constraints."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.functions.signatures import Parameter, signature
from splat_ls.hcl.value.convert import Fit, convert, fit
from splat_ls.hcl.value.failure import CALL_FAILED, INVALID_ARGUMENT, EvaluationError, FailureKind, wrong_operand
from splat_ls.hcl.value.guard import GuardKind
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import BOOL, NUMBER, SEQUENCES, STRING, UNTYPED, Kind, Type
from splat_ls.hcl.value.value import Nullness, Value

_VERB: Final = re.compile(r"%%|%[-+# 0]*\d*(?:\.\d*)?(?:\[(\d{1,3})\])?([a-zA-Z])")
_VERB_TYPES: Final = {"t": BOOL, **dict.fromkeys("sq", STRING), **dict.fromkeys("bdoxXeEfgG", NUMBER)}


def checked_arguments(
    name: str, arguments: Sequence[Value], parameters: Sequence[Parameter], state: EvalState
) -> list[Value]:
    """Returns the arguments, converted to the types of the parameters. Raises EvaluationError if one is invalid."""
    given = [_converted(value, parameters[position], position, state) for position, value in enumerate(arguments)]
    if name in ("format", "formatlist"):
        _check_verbs(name, given, state)
    elif name in ("join", "sort", "sum"):
        if name == "sum":
            expect_argument(given[0], Type(Kind.LIST, NUMBER), 0, state)
        _refuse_null_elements(given[-1], len(given) - 1)
    elif name == "contains" and given[1].null is not Nullness.NEVER:
        # Searching for null fails before Terraform 1.16 and OpenTofu 1.13.
        state.mark_may_fail()
    if name in ("element", "sum") and given[0].length == 0:
        raise EvaluationError(CALL_FAILED, FailureKind.EMPTY, given[0], operand=0)
    return given


def check_count(name: str, arguments: Sequence[Value], state: EvalState) -> None:
    """Raises EvaluationError if a call without `...` has too few or too many arguments."""
    known = signature(name)
    if known is None:
        return
    if len(arguments) < len(known.parameters):
        raise EvaluationError("Not enough function arguments", FailureKind.COUNT)
    if len(arguments) > len(known.parameters) and known.rest is None:
        raise EvaluationError("Too many function arguments", FailureKind.COUNT)
    # The signature of `join` allows any number of lists, but `join` needs at least one.
    # An argument of unknown type is left alone, because a list in that place gets a type error instead.
    if name == "join" and len(arguments) == 1 and arguments[0].is_primitive:
        raise EvaluationError(CALL_FAILED)

    if name in ("format", "formatlist") and any(position >= len(arguments) for position, _ in _verbs(arguments[0])):
        error = EvaluationError(CALL_FAILED, FailureKind.COUNT)
        lengths = _list_lengths(arguments) if name == "formatlist" else set()
        if 0 in lengths:
            # With an empty list, nothing is formatted, so a missing argument is no error: `formatlist("%s-%s", [])`.
            return
        if None not in lengths:
            raise error
        state.report(error, state.guarded(GuardKind.ELEMENT))


def expect_argument(value: Value, expected: Type, position: int, state: EvalState) -> None:
    """Raises EvaluationError if an argument can never convert to `expected`.

    Some arguments only convert if they're empty: `join(",", [for x in var.names : [x]])` works if there are no names.
    For those, nothing is raised. The failure is recorded in `state` instead, on the condition that the argument has an
    element (`GuardKind.ELEMENT`).
    """
    result = fit(value, expected)
    if result is not Fit.POSSIBLE:
        error = wrong_operand(INVALID_ARGUMENT, value, expected, position)
        if result is Fit.NEVER:
            raise error
        state.report(error, state.guarded(GuardKind.ELEMENT))


def _converted(value: Value, parameter: Parameter, position: int, state: EvalState) -> Value:
    kinds = value.type.kinds
    allowed = parameter.type.among
    converted = value if allowed else convert(value, parameter.type, state)
    if converted is None or (value.is_null and not parameter.takes_null):
        raise wrong_operand(INVALID_ARGUMENT, value, parameter.type, position)
    if allowed and value.type != UNTYPED and kinds and not kinds & allowed:
        raise wrong_operand(CALL_FAILED, value, parameter.type, position)
    if parameter.type.element and converted is not value:
        expect_argument(value, parameter.type, position, state)
    fits = not allowed or value.type == UNTYPED or (bool(kinds) and kinds <= allowed)
    is_settled = parameter.takes_null or value.null is Nullness.NEVER
    if not (fits and is_settled):
        state.mark_may_fail()
    return converted if is_settled else replace(converted, null=Nullness.NEVER)


def _check_verbs(name: str, arguments: Sequence[Value], state: EvalState) -> None:
    """Checks each argument of `format` or `formatlist` against its verb, such as `%d`. `%v` accepts any value."""
    lengths = _list_lengths(arguments) if name == "formatlist" else set()
    if len(lengths - {None}) > 1:
        raise EvaluationError(CALL_FAILED)  # All lists must have the same length.
    if 0 in lengths:
        # With an empty list, nothing is formatted, so no verb can fail: `formatlist("%d %s", "x", [])` works.
        return
    may_be_empty = None in lengths
    for position, verb in _verbs(arguments[0]):
        if verb not in _VERB_TYPES or not 0 < position < len(arguments):
            continue
        value = arguments[position]
        expected = _VERB_TYPES[verb]
        if name == "formatlist" and value.type.kinds & SEQUENCES:
            expected = Type(Kind.LIST, expected)
        if value.is_null or fit(value, expected) is not Fit.POSSIBLE:
            error = wrong_operand(CALL_FAILED, value, expected, position)
            if not may_be_empty:
                raise error
            state.report(error, state.guarded(GuardKind.ELEMENT))
        if name == "formatlist" and value.is_sequence:
            # A null element fails even if `may_be_empty`, because an empty list beside `value` has the wrong length.
            _refuse_null_elements(value, position)


def formats_number(template: Value, position: int) -> bool:
    """Returns whether a format string has a verb such as `%02d` for the argument at a position."""
    return any(at == position and _VERB_TYPES.get(verb) == NUMBER for at, verb in _verbs(template))


def without_verbs(template: str) -> str:
    """Returns the fixed text of a format string, such as `web-` for `web-%02d`."""
    return _VERB.sub("", template)


def _verbs(template: Value) -> Iterator[tuple[int, str]]:
    """Yields `(argument position, verb letter)` for each verb of a known format string."""
    if not isinstance(template.data, str):
        return
    position = 0
    for number, verb in _VERB.findall(template.data):
        if verb:
            # A verb formats the next argument, unless it has an explicit position, as in `%[2]s`.
            position = int(number) if number else position + 1
            yield position, verb


def _list_lengths(arguments: Sequence[Value]) -> set[int | None]:
    """Returns the lengths of the arguments that may be lists, with None for an unknown length."""
    return {value.length for value in arguments if not (value.is_primitive or value.is_map or value.is_null)}


def _refuse_null_elements(value: Value, position: int) -> None:
    if null := next((member for member in value.members if member.is_null), None):
        raise EvaluationError(CALL_FAILED, FailureKind.NULL, value.inherited(null), operand=position)
