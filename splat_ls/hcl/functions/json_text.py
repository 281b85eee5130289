"""`jsonencode` and `jsondecode`."""

from __future__ import annotations

import json
from decimal import Decimal
from typing import Any, Final

from splat_ls.base.record import replace
from splat_ls.hcl.value.failure import CALL_FAILED, EvaluationError
from splat_ls.hcl.value.number import UNKNOWN_NUMBER, number_text, parse_number
from splat_ls.hcl.value.type import STRING
from splat_ls.hcl.value.value import (
    NULL,
    Nullness,
    Value,
    bool_value,
    object_value,
    string_value,
    tuple_value,
    unknown_value,
)

_MAX_BRACKETS: Final = 100
"""Text with more opening brackets than this isn't decoded, since deep nesting could exhaust the stack."""
_ESCAPES: Final = str.maketrans({char: f"\\u{ord(char):04x}" for char in "<>&\u2028\u2029"})


def encode(value: Value) -> Value:
    """Returns a value as JSON text."""
    if not value.is_wholly_known:
        return replace(unknown_value(STRING, Nullness.NEVER, computed=value.computed_within), is_refined=True)
    return string_value(_text(value))


def _text(value: Value) -> str:
    match value.data:
        case dict():
            return "{" + ",".join([f"{_quoted(name)}:{_text(member)}" for name, member in value.data.items()]) + "}"
        case tuple():
            return "[" + ",".join(map(_text, value.data)) + "]"
        case None | bool():
            return json.dumps(value.data)
        case int() | Decimal():
            return number_text(value.data)
    return _quoted(str(value.data))


def _quoted(text: str) -> str:
    return json.dumps(text, ensure_ascii=False).translate(_ESCAPES)


def decode(text: Value) -> Value:
    """Parses JSON text. Arrays become tuples."""
    if not isinstance(text.data, str):
        return unknown_value(computed=text.computed)
    if text.data.count("[") + text.data.count("{") > _MAX_BRACKETS:
        return unknown_value()
    try:
        return _value(json.loads(text.data, parse_int=_number, parse_float=_number, parse_constant=_number))
    except ValueError as error:
        raise EvaluationError(CALL_FAILED) from error


def _number(text: str) -> Value:
    return parse_number(text) or UNKNOWN_NUMBER


def _value(data: Any) -> Value:
    match data:
        case Value():
            return data
        case dict():
            return object_value({name: _value(member) for name, member in data.items()})
        case list():
            return tuple_value(map(_value, data))
        case str():
            return string_value(data)
    return NULL if data is None else bool_value(data)
