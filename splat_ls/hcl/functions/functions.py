"""Evaluates a call to a built-in function.

`call_function` checks the arguments against the signature, runs the implementation, and propagates the arguments'
sensitivity to the result. Without an implementation, the result is an unknown value of the signature's result type.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Final

from splat_ls.base.record import replace
from splat_ls.hcl.functions import maps, networks, sequences, sets, text
from splat_ls.hcl.functions.arguments import checked_arguments
from splat_ls.hcl.functions.json_text import decode, encode
from splat_ls.hcl.functions.signatures import signature
from splat_ls.hcl.value.convert import convert
from splat_ls.hcl.value.failure import CALL_FAILED, INVALID_ARGUMENT, EvaluationError, wrong_operand
from splat_ls.hcl.value.number import exact_number
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import BOOL, NUMBER, STRING, UNTYPED, Kind, Type
from splat_ls.hcl.value.value import (
    FALSE,
    UNKNOWN,
    Nullness,
    Tristate,
    Value,
    any_of,
    bool_value,
    list_value,
    perhaps,
    repeated_value,
    string_value,
    unknown_value,
)

_CONVERSIONS: Final = {
    "tobool": BOOL,
    "tolist": Type(Kind.LIST, UNTYPED),
    "tomap": Type(Kind.MAP, UNTYPED),
    "tonumber": NUMBER,
    "toset": Type(Kind.SET, UNTYPED),
    "tostring": STRING,
}


def _is_sensitive(value: Value) -> Value:
    """Implements `issensitive`: false if `value.sensitive` is NO, and otherwise an unknown bool.

    `Value.sensitive` also covers ephemeral values, but `issensitive` doesn't. So the result is never known to be true.
    """
    return FALSE if value.sensitive is Tristate.NO else unknown_value(BOOL, Nullness.NEVER, Tristate.NO)


def _ephemeral_as_null(value: Value) -> Value:
    return unknown_value(value.type, sensitive=Tristate.YES) if value.sensitive_within is Tristate.YES else value


def _regex(pattern: Value, _text: Value) -> Value:
    """Returns an unknown string if the pattern has no capture groups. Otherwise, even the type is unknown."""
    has_groups = not isinstance(pattern.data, str) or "(" in pattern.data
    return unknown_value() if has_groups else unknown_value(STRING, Nullness.NEVER)


_MARKING: Final = {
    "ephemeralasnull": _ephemeral_as_null,
    "issensitive": _is_sensitive,
    "nonsensitive": lambda value: replace(value, sensitive=Tristate.NO),
    "sensitive": lambda value: replace(value, sensitive=Tristate.YES),
}
"""Functions that decide their result's sensitivity themselves, instead of inheriting it from the arguments."""


def _on_plain_data(name: str, function: Callable[..., Any]) -> Callable[..., Value | None]:
    """Wraps a function on plain Python data, so that it accepts and returns `Value` objects.

    The wrapper returns None if an argument isn't wholly known, or if `function` returns None.
    """

    def call(*arguments: Value) -> Value | None:
        found = signature(name)
        if found is None or not all(argument.is_wholly_known for argument in arguments):
            return None
        try:
            result = function(*[_data(argument) for argument in arguments])
        except ValueError as error:
            raise EvaluationError(CALL_FAILED) from error
        return None if result is None else _wrapped(result, found.result)

    return call


_FUNCTIONS: Final[Mapping[str, Callable[..., Value | None]]] = {
    **{name: _on_plain_data(name, function) for name, function in text.FUNCTIONS.items()},
    **{name: _on_plain_data(name, function) for name, function in networks.FUNCTIONS.items()},
    **sequences.FUNCTIONS,
    **maps.FUNCTIONS,
    **sets.FUNCTIONS,
    **_MARKING,
    "jsondecode": decode,
    "jsonencode": encode,
    "regex": _regex,
}
"""The implemented functions, by name, except for `try`, `can` and the `_CONVERSIONS`."""

_KEEPS_LENGTH: Final = frozenset({"formatlist", "sort"})
_AT_APPLY: Final = frozenset({"bcrypt", "timestamp", "uuid"})
"""Functions whose result is only known after apply."""

_MAY_RETURN_NULL: Final = frozenset({"templatefile", "templatestring", "yamldecode"})
"""Unimplemented functions that may return null.

An empty YAML document decodes to null. In OpenTofu, the template `${x}` renders as null if `x` is null.
"""

_TELLS_MORE: Final = frozenset({"coalesce", "coalescelist", "length", "lookup"})
"""Functions whose result may be known in a plan even if an argument is only known after apply."""


def call_function(name: str, arguments: Sequence[Value], state: EvalState) -> Value:
    """Returns the result of a call. If the function isn't implemented, that's an unknown value of its result type."""
    state.spend_on(*arguments)
    found = signature(name)
    parameters = found.parameters_for(len(arguments)) if found else None
    if found is None or parameters is None or _is_unpredictable(name, arguments):
        state.mark_may_fail()
        return unknown_value()
    given = checked_arguments(name, arguments, parameters, state)
    if name in _CONVERSIONS:
        converted = convert(given[0], _CONVERSIONS[name], state)
        if converted is None:
            raise wrong_operand(INVALID_ARGUMENT, given[0], _CONVERSIONS[name], 0)
        return converted
    result = _FUNCTIONS[name](*given) if name in _FUNCTIONS else None
    if not found.is_total and not (result and result.is_wholly_known and all(value.is_wholly_known for value in given)):
        state.mark_may_fail()
    if result is None:
        result = _unknown_result(name, found.result, given)
    elif result.data is UNKNOWN and name not in _TELLS_MORE:
        result = result.with_marks(result.sensitive, any_of([result.computed, *[value.computed for value in given]]))
    return result if name in _MARKING else _marked(result, given)


def _is_unpredictable(name: str, arguments: Sequence[Value]) -> bool:
    """Returns whether nothing can be inferred about a call's result.

    - A function whose name starts with `assume`, such as `assumeequal`, can make a computed value known before apply.
      `call_function` would otherwise conclude that a computed argument gives a computed result.
    - `merge` is erratic if an argument is an untyped null: `merge(null, [])` works, but `merge(null, ["a"])` fails.
    """
    return name.startswith("assume") or (name == "merge" and UNTYPED in [argument.type for argument in arguments])


def _unknown_result(name: str, type_: Type, arguments: Sequence[Value]) -> Value:
    within = any_of([argument.computed_within for argument in arguments])
    if name in _KEEPS_LENGTH:
        each = unknown_value(STRING, Nullness.NEVER, Tristate.NO, within)
        return replace(repeated_value(Kind.LIST, each), computed=any_of([argument.computed for argument in arguments]))
    computed = Tristate.YES if name in _AT_APPLY else within
    null = Nullness.MAYBE if name in _MAY_RETURN_NULL else Nullness.NEVER
    result = unknown_value(type_, null, Tristate.NO, computed)
    return replace(result, is_refined=True) if name == "format" else result


def _marked(result: Value, arguments: Sequence[Value]) -> Value:
    """Propagates the sensitivity of the arguments to `result`.

    A sensitive argument makes the result sensitive. But the result's sensitivity is unknown in two cases:

    - The argument may be null. For example, `merge(sensitive(null), { a = 1 })` isn't sensitive.
    - Only a part of the argument is sensitive. For example, `length([sensitive("a")])` isn't sensitive.
    """
    marks = [
        argument.sensitive if argument.null is Nullness.NEVER else perhaps(argument.sensitive) for argument in arguments
    ]
    inner = [perhaps(argument.sensitive_within) for argument in arguments]
    return result.marked([result.sensitive, *marks, *inner])


def _data(value: Value) -> Any:
    return [_data(member) for member in value.data] if isinstance(value.data, tuple) else value.data


def _wrapped(data: Any, type_: Type) -> Value:
    match data:
        case bool():
            return bool_value(data)
        case str():
            return string_value(data)
        case list():
            element = type_.element or STRING
            return list_value([_wrapped(member, element) for member in data], element)
    return exact_number(data)
