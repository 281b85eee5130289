"""Widening: approximates the conversion of a value to a common type that's only partly known.

For example, `on ? [for h in var.hosts : { ip = h.ip }] : []` may be a tuple or a list, and the engine may convert its
elements. An unknown result would lose the fact that each element has an `ip`. Widening keeps that structure, and only
forgets the facts that a conversion could change.
"""

from __future__ import annotations

from functools import partial

from splat_ls.base.record import replace
from splat_ls.hcl.value.type import (
    COLLECTIONS,
    MAPS,
    SCALARS,
    SEQUENCES,
    UNKNOWN_TYPE,
    Kind,
    Type,
    join_types,
    one_of,
)
from splat_ls.hcl.value.unify import beside_unknown
from splat_ls.hcl.value.value import UNKNOWN, Value, any_of, perhaps


def widened(value: Value, peers: Value, *, may_coerce: bool = False) -> Value:
    """Returns a value that describes `value` both before and after its type is unified with other values' types.

    `peers` is the join of all values being unified, including `value`.

    Unification usually picks the most general type. `may_coerce` means that the engine may pick a narrower type
    instead. That happens to members when their collections differ in kind, such as a tuple and a set.
    For example, `true ? ["1"] : toset([2])` turns `"1"` into a number. Coercion can also drop an object's attributes.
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
    """Widens a value that's definitely converted to `common`.

    If `common` is a list, set or map, the result gets that kind.
    """
    result = widened(value, peers)
    if common.kind not in COLLECTIONS:
        return result
    return replace(result, type=Type(common.kind, result.type.element, untyped=common.untyped))


def _has_type_of(value: Value, peers: Value) -> bool:
    if peers.resource_type and peers.data is UNKNOWN:
        # All instances of a resource type have the same type, even if no schema is bundled for their provider.
        # The exception is `terraform_data`, whose type depends on its `input`. The test of `peers.data` excludes it,
        # because it's the only resource that splat-ls stores as a dict of attribute values.
        return True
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
    # Members may be lost: a set drops duplicates, and a conversion to another object type drops attributes.
    may_lose_members = Kind.SET in kinds or (may_coerce and Kind.OBJECT in kinds)
    if value.length == 0:
        result = value
        element_type = peers.each.type
    elif value.length and not may_lose_members:
        # Widen each distinct member only once, because all instances of a block share one `Value` object.
        distinct = {member: widen(member) for member in dict.fromkeys(value.members)}
        result = _with_members(value, [distinct[member] for member in value.members])
        element_type = join_types(member.type for member in distinct.values())
    else:
        named = {name: widen(member) for name in value.possible_names or () if (member := value.member(name))}
        result = replace(value, data=UNKNOWN, element=widen(value.each), known_attributes=named or None)
        result = replace(result, is_closed=bool(named), has_schema=False, resource_type=None)
        element_type = result.each.type
        if Kind.SET in kinds:
            # The result may be a set. A set is sensitive if any member is. A set is also computed if any member is,
            # because that member may turn out to be a duplicate.
            result = result.marked([value.sensitive, perhaps(value.sensitive_within)])
            result = replace(result, computed=any_of([value.computed, perhaps(value.computed_within)]))
    # `untyped=True` means "`element_type`, or no type at all". An empty collection such as `tolist([])` may have no
    # element type. For simplicity, the flag is set even if `value` has members: it only makes the type less precise.
    type_ = one_of(kinds, replace(element_type, untyped=True))
    return replace(result, type=replace(type_, untyped=value.type.untyped))


def _collection_kinds(value: Value, peers: Value) -> frozenset[Kind]:
    if value.is_map:
        return ((peers.type.kinds or MAPS) & MAPS) | {Kind.MAP}
    kinds = peers.type.kinds or beside_unknown(value.type).kinds
    if Kind.TUPLE in kinds:
        kinds |= {Kind.LIST}
    # A sequence keeps its kind, or becomes a list or set. Unification never turns a list or set into a tuple.
    return value.type.kinds | (kinds & SEQUENCES & COLLECTIONS)


def _with_members(value: Value, members: list[Value]) -> Value:
    if value.names is None:
        return replace(value, data=tuple(members))
    return replace(value, data=dict(zip(value.names, members, strict=True)))
