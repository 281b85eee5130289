"""Widening: keeps the structure of a value whose common type with other values is only partly known.

`on ? [for …] : []` is a tuple or a list, and the engine may convert its elements. They still have their attributes.
"""

from __future__ import annotations

from functools import partial

from splat_ls.text.record import replace
from splat_ls.value.type import COLLECTIONS, MAPS, SCALARS, SEQUENCES, UNKNOWN_TYPE, Kind, Type, join_types, one_of
from splat_ls.value.unify import beside_unknown
from splat_ls.value.value import UNKNOWN, Value, any_of, perhaps


def widened(value: Value, peers: Value, *, may_coerce: bool = False) -> Value:
    """Returns a value that covers `value` both before and after its type is unified with that of its peers.

    `peers` covers all values that take part, including this one. Their common type is usually the most general one.
    But inside collections of different kinds, the engine `may_coerce` one value to the type of another: that turns
    `"1"` into a number in `true ? ["1"] : toset([2])`, and can drop attributes.
    """
    if not value.type.kinds or _has_type_of(value, peers):
        return value
    if value.is_null:
        return replace(value, type=UNKNOWN_TYPE)
    if value.is_primitive:
        return _primitive(value, peers, may_coerce=may_coerce)
    if not value.is_collection:
        return replace(value, type=UNKNOWN_TYPE, element=None)
    if peers.type.shape is not None and peers.length == value.length:
        # Objects with the same attributes, or tuples of the same length, are unified member by member.
        members = list(map(partial(widened, may_coerce=may_coerce), value.members, peers.members))
        type_ = peers.type.with_members(member.type for member in members)
        return replace(_with_members(value, members), type=replace(type_, untyped=value.type.untyped))
    return _collection(value, peers, may_coerce=may_coerce or _may_mix_kinds(peers))


def widened_to(common: Type, value: Value, peers: Value) -> Value:
    """Widens a value that's definitely converted to a common type, of which only the kind may be known."""
    result = widened(value, peers)
    if common.kind not in COLLECTIONS:
        return result
    return replace(result, type=Type(common.kind, result.type.element, untyped=common.untyped))


def _has_type_of(value: Value, peers: Value) -> bool:
    if peers.resource_type and peers.data is UNKNOWN:
        return True  # Their provider gives them one type, even if it has no table.
    if value.has_schema:
        return peers.known_attributes is value.known_attributes
    return peers.type.is_exact and peers.type == value.type


def _may_mix_kinds(peers: Value) -> bool:
    kinds = peers.type.kinds
    return not kinds or (len(kinds) > 1 and bool(kinds & COLLECTIONS))


def _primitive(value: Value, peers: Value, *, may_coerce: bool) -> Value:
    if peers.type.kind in SCALARS:
        return value
    kinds = SCALARS if may_coerce else value.type.kinds | {Kind.STRING}
    if kinds == {Kind.STRING}:
        return value
    return replace(value, type=replace(one_of(kinds), untyped=value.type.untyped), data=UNKNOWN)


def _collection(value: Value, peers: Value, *, may_coerce: bool) -> Value:
    """Widens a value that may become a list, set or map, in which all members have one type."""
    widen = partial(widened, peers=peers.each, may_coerce=may_coerce)
    kinds = _collection_kinds(value, peers)
    # A set drops duplicates, and a conversion to another object type drops attributes.
    may_lose_members = Kind.SET in kinds or (may_coerce and Kind.OBJECT in kinds)
    if value.length == 0:
        result = value
        element_type = peers.each.type
    elif value.length and not may_lose_members:
        # The instances of a block are all the same object.
        distinct = {member: widen(member) for member in dict.fromkeys(value.members)}
        result = _with_members(value, [distinct[member] for member in value.members])
        element_type = join_types(member.type for member in distinct.values())
    else:
        named = {name: widen(member) for name in value.possible_names or () if (member := value.member(name))}
        result = replace(value, data=UNKNOWN, element=widen(value.each), known_attributes=named or None)
        result = replace(result, is_closed=bool(named), has_schema=False, resource_type=None)
        element_type = result.each.type
        if Kind.SET in kinds:
            # A set takes over the marks of its members, and its length depends on their values.
            result = result.marked([value.sensitive, perhaps(value.sensitive_within)])
            result = replace(result, computed=any_of([value.computed, perhaps(value.computed_within)]))
    type_ = one_of(kinds, replace(element_type, untyped=True))  # If it's empty, its elements may have no type.
    return replace(result, type=replace(type_, untyped=value.type.untyped))


def _collection_kinds(value: Value, peers: Value) -> frozenset[Kind]:
    if value.is_map:
        return ((peers.type.kinds or MAPS) & MAPS) | {Kind.MAP}
    kinds = peers.type.kinds or beside_unknown(value.type).kinds
    if Kind.TUPLE in kinds:
        kinds |= {Kind.LIST}
    return value.type.kinds | (kinds & SEQUENCES & COLLECTIONS)  # Nothing becomes a tuple.


def _with_members(value: Value, members: list[Value]) -> Value:
    if value.names is None:
        return replace(value, data=tuple(members))
    return replace(value, data=dict(zip(value.names, members, strict=True)))
