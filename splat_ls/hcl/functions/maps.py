"""Functions on maps and objects."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.functions.sequences import ARRAY_OF, ARRAYS, array
from splat_ls.hcl.value.convert import convert
from splat_ls.hcl.value.failure import CALL_FAILED, INVALID_ARGUMENT, EvaluationError, FailureKind, wrong_operand
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import MAPS, STRING, UNTYPED, Kind, Type
from splat_ls.hcl.value.value import (
    Nullness,
    Tristate,
    Value,
    any_member,
    any_of,
    join_values,
    list_value,
    map_value,
    object_value,
    repeated_value,
    string_value,
    tuple_value,
    unknown_value,
)


def _keys(mapping: Value) -> Value:
    if not mapping.is_complete or len(mapping.type.kinds) != 1:
        key = unknown_value(STRING, Nullness.NEVER, Tristate.NO, mapping.computed)
        return repeated_value(frozenset(ARRAY_OF[kind] for kind in mapping.type.kinds & MAPS or MAPS), key)
    names = map(string_value, mapping.names or ())
    return tuple_value(names) if mapping.type.kind is Kind.OBJECT else list_value(names, STRING)


def _values(mapping: Value) -> Value:
    return array(mapping, mapping.members if mapping.is_complete else None)


def _lookup(mapping: Value, key: Value, *default: Value) -> Value:
    if mapping.type.kind is Kind.MAP and mapping.type.element:
        converted = [convert(fallback, mapping.type.element, EvalState()) for fallback in default]
        if None in converted:
            raise wrong_operand(INVALID_ARGUMENT, default[0], mapping.type.element, 2)
        default = tuple([value for value in converted if value])
    found = mapping.member(key.data) if isinstance(key.data, str) else mapping.each
    if found is None and not default:
        raise EvaluationError(CALL_FAILED, FailureKind.ELEMENT, mapping, operand=0)
    if found is None or (mapping.is_complete and isinstance(key.data, str)):
        return found or default[0]
    return join_values([found, *default])


def _merge(*mappings: Value) -> Value:
    """Returns a map if all arguments are maps of one type, else an object. Nulls are left out."""
    kinds = _merged_kinds([mapping.type for mapping in mappings])
    given = [mapping for mapping in mappings if not mapping.is_null]
    incomplete = [mapping for mapping in given if not mapping.is_complete]
    named = _merged_members(given)
    computed = any_of([mapping.computed for mapping in given])
    if not incomplete and kinds == {Kind.OBJECT}:
        return replace(object_value(named), computed=computed)
    if not incomplete and kinds == {Kind.MAP}:
        return replace(map_value(named, mappings[0].type.element or UNTYPED), computed=computed)

    element = any_member(given)
    if element:
        # Only mark `element` as computed if the members of the `incomplete` mappings are, because `Value.member` falls
        # back to `element` for the keys that aren't in `named`.
        # For example, in `merge(var.tags, { id = aws_vpc.a.id })`, `id` is computed, but the other tags aren't.
        unnamed = any_member(incomplete)
        element = replace(element, computed=unnamed.computed if unnamed else Tristate.NO)
    result = repeated_value(kinds, element, named)
    return replace(
        result,
        # `is_closed` means that `known_attributes` lists every possible key. That requires knowing the possible keys
        # of every argument. It doesn't matter if an argument may be null, because null adds no keys.
        is_closed=bool(result.known_attributes) and all(mapping.possible_names is not None for mapping in given),
        optional_names=_merged_optional(given),
        merged_map=_map_of_objects(given),
        computed=computed,
        element_computed=any_of([mapping.computed_within for mapping in given]),
    )


def _map_of_objects(mappings: Sequence[Value]) -> Value | None:
    """Returns the first mapping whose members are objects, also from inside another `merge`."""
    for mapping in mappings:
        if mapping.merged_map:
            return mapping.merged_map
        if mapping.is_instance_map or (mapping.is_map and mapping.each.type.kind is Kind.OBJECT):
            return mapping
    return None


def _merged_members(mappings: Sequence[Value]) -> dict[str, Value]:
    """Returns the merged value of each key whose name is known.

    An incomplete mapping may or may not override a key, so its value is joined with the earlier value.
    """
    named: dict[str, Value] = {}
    for mapping in mappings:
        if mapping.is_complete:
            named.update(zip(mapping.names or (), mapping.members, strict=True))
            continue
        own_names = mapping.names or mapping.known_attributes or ()
        for name in dict.fromkeys([*named, *own_names]):
            named[name] = join_values(filter(None, (named.get(name), mapping.member(name))))
    return named


def _merged_optional(mappings: Sequence[Value]) -> frozenset[str]:
    """Returns the keys that the merged object may lack: a mapping may have them, but no mapping surely does.

    For example, if `x` is either `{ a = 1, b = 2 }` or `{ c = 3 }`, then `merge(x, { a = 0 })` may lack `b` and `c`.
    """
    optional = frozenset(name for mapping in mappings for name in mapping.optional_names)
    for mapping in mappings:
        optional -= set(mapping.possible_names or ()) - mapping.optional_names
    return optional


def _merged_kinds(types: Sequence[Type]) -> frozenset[Kind]:
    if len(types) == 1 or (len(set(types)) == 1 and types[0].is_exact):
        return types[0].kinds & MAPS or MAPS
    is_object = any(type_.kind is Kind.OBJECT for type_ in types) or all(type_.is_exact for type_ in types)
    return frozenset({Kind.OBJECT}) if is_object else MAPS


def _zipmap(keys: Value, values: Value) -> Value:
    """Returns a map if `values` is a list, and an object if `values` is a tuple."""
    kinds = frozenset(Kind.MAP if kind is Kind.LIST else Kind.OBJECT for kind in values.type.kinds & ARRAYS or ARRAYS)
    if not keys.is_wholly_known or not values.is_complete or len(kinds) > 1:
        return replace(repeated_value(kinds, any_member([values])), computed=keys.computed_within)
    if len(keys.members) != len(values.members) or any(key.is_null for key in keys.members):
        raise EvaluationError(CALL_FAILED)
    found = {str(key.data): value for key, value in zip(keys.members, values.members, strict=True)}
    return object_value(found) if kinds == {Kind.OBJECT} else map_value(found, values.type.element or UNTYPED)


FUNCTIONS: Final[Mapping[str, Callable[..., Value]]] = {
    "keys": _keys,
    "lookup": _lookup,
    "merge": _merge,
    "values": _values,
    "zipmap": _zipmap,
}
