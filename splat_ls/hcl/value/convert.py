"""Type conversion of values, as in `tolist`, function arguments and the results of a conditional.

`convert` builds the converted value. `fit` only checks whether a value can convert, and also recognizes values that
only convert when they're empty.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal
from enum import Enum
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.value.equality import set_value
from splat_ls.hcl.value.number import number_text, parse_number
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import MAPS, SCALARS, SEQUENCES, STRING, UNKNOWN_TYPE, UNTYPED, Kind, Type, join_types
from splat_ls.hcl.value.unify import convertible, unify
from splat_ls.hcl.value.value import (
    UNKNOWN,
    Value,
    any_of,
    bool_value,
    list_value,
    map_value,
    object_value,
    repeated_value,
    string_value,
    tuple_value,
    unknown_value,
)
from splat_ls.hcl.value.widen import widened

_TAKES: Final = {
    **dict.fromkeys(SCALARS, SCALARS),
    **dict.fromkeys((Kind.LIST, Kind.SET), SEQUENCES),
    **dict.fromkeys((Kind.MAP, Kind.OBJECT), MAPS),
    Kind.TUPLE: frozenset({Kind.TUPLE}),
}
"""For each target kind, the kinds that can be converted to it."""


def convert(value: Value, wanted: Type, state: EvalState) -> Value | None:
    """Converts `value` to `wanted`. Returns None if the conversion definitely fails.

    If `wanted` is UNTYPED, the value is returned unchanged.
    """
    given = value.type
    # This is a fast path for the most common case.
    if given is wanted and given.is_exact:
        return value
    if wanted == UNTYPED or (wanted == given and given.is_exact):
        return value
    if given.is_exact and wanted.is_exact and not convertible(given, wanted):
        return None
    if value.is_null:
        element = given.element or unify(given.members or ()) or UNTYPED
        return replace(value, type=Type(wanted.kind, element) if wanted.element == UNTYPED else wanted)
    if len(given.kinds) != 1 or wanted.kind is Kind.UNKNOWN:
        found = _loosely(value, wanted, state)
    elif given.kind not in _TAKES[wanted.kind]:
        return None
    elif wanted.kind in SCALARS:
        found = _to_scalar(value, wanted, state)
    elif wanted.kind in (Kind.LIST, Kind.SET, Kind.MAP):
        found = _to_collection(value, wanted, state)
    else:
        found = _to_structure(value, wanted, state)
    if found is None or found is value:
        return found
    sensitive = any_of([value.sensitive, found.sensitive]) if wanted.kind is Kind.SET else value.sensitive
    was_set = value.type.kind is Kind.SET and wanted.kind is Kind.LIST
    computed = any_of([value.length_computed if was_set else value.computed, found.computed])
    return replace(
        found,
        null=value.null,
        sensitive=sensitive,
        is_tainted=value.is_tainted,
        computed=computed,
        element_computed=value.element_computed,
        is_refined=value.is_refined,
        origin=value.origin,
        provenance=value.provenance or found.provenance,
    )


class Fit(Enum):
    """Whether a value converts to a type."""

    POSSIBLE = "the value converts, or too little is known to rule that out"
    ONLY_EMPTY = "the types don't match, but an empty collection or an untyped null would still convert"
    NEVER = "the value definitely doesn't convert"


def fit(value: Value, wanted: Type) -> Fit:
    """Checks a value against an expected type."""
    takes = _accepted_kinds(wanted)
    if not takes or not value.type.kinds or value.is_null:
        return Fit.POSSIBLE
    is_primitive = value.type.kind in SCALARS and wanted.kind in SCALARS
    if not takes & value.type.kinds or (is_primitive and convert(value, wanted, EvalState()) is None):
        # Despite the mismatch, the value fits if it turns out to be an untyped null, which converts to any type.
        return Fit.ONLY_EMPTY if value.type.untyped else Fit.NEVER
    if is_primitive or not value.type.kinds <= takes:
        # A primitive has no members to check. If only some of the value's possible kinds are accepted, be cautious
        # and skip its members too.
        return Fit.POSSIBLE
    if missing_attribute(value, wanted):
        return Fit.NEVER
    if value.length is None:
        if wanted.element is None or fit(value.each, wanted.element) is Fit.POSSIBLE:
            return Fit.POSSIBLE
        # The elements don't fit. With an exact type, even an empty collection fails: a `list(object(…))` never converts
        # to a `list(string)`. But an empty `[for …]` has no element type, so it converts.
        return Fit.NEVER if value.type.is_exact else Fit.ONLY_EMPTY
    members = zip(value.names or range(value.length), value.members, strict=True)
    fits = {fit(member, wanted.member(key)) for key, member in members}
    if Fit.NEVER in fits:
        return Fit.NEVER
    return Fit.ONLY_EMPTY if Fit.ONLY_EMPTY in fits else Fit.POSSIBLE


def _accepted_kinds(wanted: Type) -> frozenset[Kind] | None:
    if wanted.among == {Kind.LIST, Kind.SET}:
        # `terraform/module/providers.py` gives a resource argument the type "list or set" if its kind may differ
        # between provider versions. Accept tuples too, because a tuple converts to both kinds.
        return SEQUENCES
    return wanted.among or _TAKES.get(wanted.kind)


def missing_attribute(value: Value, wanted: Type) -> str | None:
    """Returns the name of an attribute that `wanted` requires and `value` definitely lacks, or None."""
    return None if value.names is None else min(wanted.required.difference(value.names), default=None)


def _loosely(value: Value, wanted: Type, state: EvalState) -> Value | None:
    """Approximates a conversion in which the kind of `value` or of `wanted` is uncertain."""
    takes = _TAKES.get(wanted.kind)
    if takes and value.type.kinds and not value.type.kinds & takes:
        return None
    if not (wanted == STRING and value.type.kinds and value.type.kinds <= SCALARS):
        state.mark_may_fail()
    if wanted.kind in (Kind.LIST, Kind.SET, Kind.MAP) and wanted.element == UNTYPED:
        return repeated_value(wanted.kind, widened(value.each, value.each) if value.type.kinds else None)
    return unknown_value(wanted)


def _to_scalar(value: Value, wanted: Type, state: EvalState) -> Value | None:
    data = value.data
    if value.type.kind is wanted.kind:
        return value
    if data is UNKNOWN:
        if wanted != STRING:
            state.mark_may_fail()
        return unknown_value(wanted)
    if isinstance(data, (int, Decimal)):
        return string_value(str(data).lower() if isinstance(data, bool) else number_text(data))
    if wanted.kind is Kind.NUMBER:
        return parse_number(str(data))
    truth = {"true": True, "1": True, "false": False, "0": False}.get(str(data))
    return None if truth is None else bool_value(truth)


def _to_collection(value: Value, wanted: Type, state: EvalState) -> Value | None:
    """Converts to a list, set or map. The members of a tuple or object are converted to their common type."""
    goal = wanted.element or UNKNOWN_TYPE
    if value.data is UNKNOWN:
        return _unknown_collection(value, wanted.kind, goal, state)
    if goal == UNTYPED and value.type.kind in (Kind.TUPLE, Kind.OBJECT) and value.members:
        common = unify([member.type for member in value.members])
        is_mixed = common == UNTYPED and any(member.type != UNTYPED for member in value.members)
        if common is None or (is_mixed and wanted.kind is not Kind.MAP):
            return None
        goal = common
    members = _all_converted(value.members, goal, state)
    if members is None:
        return None
    element = _element_type(members, goal, value.type.element or UNTYPED)
    if element is None:
        return None
    if element.is_exact:
        # Convert again, now to the common element type. The members may still have different types if `goal` contains
        # UNTYPED, which stands for Terraform's `any`.
        members = _all_converted(members, element, state)
        if members is None or any(member.type != element for member in members):
            return None
    if wanted.kind is Kind.MAP:
        return map_value(dict(zip(value.names or (), members, strict=True)), element)
    return list_value(members, element) if wanted.kind is Kind.LIST else set_value(members, element)


def _element_type(members: Iterable[Value], goal: Type, given: Type) -> Type | None:
    """Returns the common type of members that have been converted to `goal`, or None if their types conflict.

    `given` is the element type before the conversion. It's the fallback if neither `goal` nor any member has a type.
    """
    types = list(dict.fromkeys(member.type for member in members if member.type != UNTYPED))
    if not types:
        return given if goal == UNTYPED else goal
    if len(types) == 1 or not all(type_.is_exact for type_ in types):
        return join_types(types)
    return None if goal == UNTYPED else unify(types)


def _all_converted(values: Iterable[Value], wanted: Type, state: EvalState) -> list[Value] | None:
    return all_or_none([convert(value, wanted, state) for value in values])


def all_or_none(values: Sequence[Value | None]) -> list[Value] | None:
    """Returns the results of several conversions, or None if any of them failed."""
    converted = [value for value in values if value]
    return converted if len(converted) == len(values) else None


def _unknown_collection(value: Value, kind: Kind, goal: Type, state: EvalState) -> Value:
    """Converts a value of unknown length to a list, set or map.

    `goal` is the wanted element type. For `any`, as in `list(any)`, the element type comes from the members of `value`.
    There may be no members, as in `tolist([for …])` over an empty list. The result then has no element type, and
    `Type.untyped` records that possibility.
    """
    is_open = goal == UNTYPED and value.type.kind in (Kind.TUPLE, Kind.OBJECT)
    each = value.each
    if is_open and not each.type.is_exact and each.type.kind not in SCALARS:
        state.mark_may_fail()  # The members may have no common type.
    member = widened(each, each) if is_open else convert(each, goal, state)
    if member is None:
        state.mark_may_fail()
        return repeated_value(kind)
    element = replace(member.type, untyped=member.type.untyped or is_open)
    found = replace(repeated_value(kind, member), type=Type(kind, element))
    if kind is not Kind.SET:
        return found
    return replace(found, sensitive=each.sensitive_within, computed=value.computed_within)


def _to_structure(value: Value, wanted: Type, state: EvalState) -> Value | None:
    """Converts to a tuple or object type. Attributes that `wanted` doesn't have are dropped."""
    if wanted.members is None or value.data is UNKNOWN:
        state.mark_may_fail()
        return unknown_value(wanted)
    if wanted.attributes is None:
        if len(value.members) != len(wanted.members):
            return None
        pairs = zip(value.members, wanted.members, strict=True)
        items = all_or_none([convert(item, goal, state) for item, goal in pairs])
        return None if items is None else tuple_value(items)
    attributes = {}
    for name, goal in wanted.attributes.items():
        member = value.member(name)
        converted = member and convert(member, goal, state)
        if converted is None:
            return None
        attributes[name] = converted
    return object_value(attributes)
