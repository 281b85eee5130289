"""Equality of values, and the construction of sets in the engine's order."""

from __future__ import annotations

from collections.abc import Iterable
from decimal import Decimal
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.value.number import number_text
from splat_ls.hcl.value.type import Kind, Type
from splat_ls.hcl.value.value import UNKNOWN, Nullness, Value, any_of, join_values, list_value, repeated_value

_ESCAPES: Final = str.maketrans(
    {"\\": r"\\", '"': r"\"", "\n": r"\n", "\r": r"\r", "\t": r"\t"} | {code: f"\\x{code:02x}" for code in range(9)}
)


def quoted(text: str) -> str:
    """Returns the text in quotes, with escapes."""
    return f'"{text.translate(_ESCAPES)}"'


def are_equal(left: Value, right: Value) -> bool | None:
    """Returns the result of `left == right`, or None if it's unknown.

    Values of different types are only equal if both are null.
    """
    if left.is_null or right.is_null:
        if left.data is right.data:
            return True
        return False if Nullness.NEVER in (left.null, right.null) else None
    is_typed = left.type.is_exact and right.type.is_exact
    if is_typed and left.is_wholly_known and right.is_wholly_known:
        return left.type == right.type and _plain(left) == _plain(right)
    may_both_be_null = Nullness.NEVER not in (left.null, right.null)
    if is_typed and left.type != right.type and not may_both_be_null:
        return False
    return None


def _plain(value: Value) -> object:
    """Converts a wholly known value to plain Python data, so that values of the same type can be compared with `==`."""
    if isinstance(value.data, tuple):
        return [_plain(member) for member in value.data]
    if isinstance(value.data, dict):
        return {name: _plain(member) for name, member in value.data.items()}
    return value.data


def set_value(members: Iterable[Value], element: Type) -> Value:
    """Returns a sorted set without duplicates. The members must already have the type `element`.

    The set is sensitive or computed if any member is. If there are several members and any is unknown, the set's length
    is unknown too, because the unknown member may be a duplicate.
    """
    given = tuple(members)
    sensitive = any_of([value.sensitive_within for value in given])
    computed = any_of([value.computed_within for value in given])
    if len(given) > 1 and not all(value.is_wholly_known for value in given):
        found = repeated_value(Kind.SET, join_values(given))
    else:
        found = list_value(sorted(unique(given), key=_key), element)
    return replace(found, type=Type(Kind.SET, element), sensitive=sensitive, computed=computed)


def unique(values: Iterable[Value]) -> list[Value]:
    """Removes duplicates. The values must be wholly known and have the same type."""
    return list({_text(value): value for value in values}.values())


def _key(value: Value) -> tuple[int, object]:
    """Returns the sort key that gives the members of a set the engine's order."""
    if value.is_null:
        return 2, ""
    is_scalar = isinstance(value.data, (str, bool, int, Decimal))
    return 0, value.data if is_scalar else _text(value)


def _text(value: Value) -> str:
    match value.data:
        case None:
            return "~"
        case bool():
            return "T" if value.data else "F"
        case str():
            return quoted(value.data)
        case dict() if value.type.kind is Kind.MAP:
            return "{" + "".join([f"{quoted(name)}:{_text(member)};" for name, member in value.data.items()]) + "}"
        case tuple() | dict():
            start, end = "<>" if value.type.kind in (Kind.TUPLE, Kind.OBJECT) else "[]"
            return start + "".join([f"{_text(member)};" for member in value.members]) + end
    return "?" if value.data is UNKNOWN else number_text(value.data)
