"""Exact arithmetic on numbers, which are stored as int or Decimal.

The engine uses 512-bit binary floats. If their rounding could affect a result, as in `0.1 + 0.2`, the result is
unknown.
"""

from __future__ import annotations

import re
from decimal import Context, Decimal, Inexact
from typing import Final, TypeAlias

from splat_ls.hcl.value.type import NUMBER
from splat_ls.hcl.value.value import Nullness, Tristate, Value, number_value, unknown_value

Number: TypeAlias = int | Decimal

UNKNOWN_NUMBER: Final = unknown_value(NUMBER, Nullness.NEVER, Tristate.NO)

_MAX_BITS: Final = 512
_MAX_DIGITS: Final = 150
_MAX_EXPONENT_LENGTH: Final = 4
_EXACT: Final = Context(prec=2 * _MAX_DIGITS, traps=[Inexact])
_NUMBER: Final = re.compile(r"[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([eE][+-]?[0-9]+)?")
_UNUSUAL_NUMBER: Final = re.compile(r"[+-]?([iI]nf(inity)?|[0-9]*(\.[0-9]*)?[pP][+-]?[0-9]+)")


def parse_number(text: str) -> Value | None:
    """Parses a number. Returns None if `text` isn't a number."""
    # This is a fast path for plain integers.
    if len(text) < _MAX_DIGITS and text.isascii() and text.isdecimal():
        return number_value(int(text))
    if _UNUSUAL_NUMBER.fullmatch(text):
        # The engine accepts infinity (`Inf`) and binary exponents (`1p4`), which aren't modeled here.
        return UNKNOWN_NUMBER
    if not _NUMBER.fullmatch(text):
        return None
    exponent = text.lower().partition("e")[2]
    if len(text) > _MAX_DIGITS or len(exponent) > _MAX_EXPONENT_LENGTH:
        return UNKNOWN_NUMBER
    number = Decimal(text)
    if number == 0 and text.startswith("-"):
        # Leave `-0` unknown, because the engine keeps its sign and Python's int doesn't.
        return UNKNOWN_NUMBER
    return exact_number(number)


def exact_number(number: Number) -> Value:
    """Wraps a number in a `Value`, which is unknown if the number has too many digits."""
    if isinstance(number, Decimal):
        if abs(number.adjusted()) > _MAX_DIGITS:
            return UNKNOWN_NUMBER
        number = int(number) if number == number.to_integral_value() else number.normalize(_EXACT)
    return number_value(number) if isinstance(number, Decimal) or number.bit_length() <= _MAX_BITS else UNKNOWN_NUMBER


def number_text(number: Number) -> str:
    return f"{number:f}" if isinstance(number, Decimal) else str(number)


def calculate(operator: str, left: Number, right: Number) -> Value | None:
    """Returns the result of an arithmetic operation, or None for `0 / 0`, which fails."""
    if right == 0 and operator in "/%":
        return None if operator == "/" and left == 0 else UNKNOWN_NUMBER
    if not (_is_binary(left) and _is_binary(right)):
        return UNKNOWN_NUMBER
    try:
        match operator:
            case "+":
                result = _EXACT.add(left, right)
            case "-":
                result = _EXACT.subtract(left, right)
            case "*":
                result = _EXACT.multiply(left, right)
            case "/":
                result = _EXACT.divide(left, right)
            case _:
                result = _EXACT.remainder(left, right)
    except Inexact:
        return UNKNOWN_NUMBER
    is_usual = result.is_finite() and not (result.is_zero() and result.is_signed())
    return exact_number(result) if is_usual else UNKNOWN_NUMBER


def _is_binary(number: Number) -> bool:
    """Returns whether a binary float can represent `number` exactly: true for 0.5, false for 0.1."""
    denominator = number.as_integer_ratio()[1]
    return denominator & (denominator - 1) == 0
