"""Type convertibility and unification, following the engine's rules.

Unification finds the common type that several values are converted to, as in `tolist`, `coalesce` and conditionals. For
example, a number and a string unify to a string.

`unify_exact` handles exact (fully known) types. `unify` also handles partly known types, such as "list or set". It
unifies each combination of their possible kinds, and joins the results.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import product
from math import prod
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.value.type import (
    COLLECTIONS,
    MAPS,
    SCALARS,
    SEQUENCES,
    STRING,
    UNKNOWN_TYPE,
    UNTYPED,
    Kind,
    Type,
    join_types,
    one_of,
)

_MAX_TYPES: Final = 50
"""The maximum number of distinct types to compare pairwise. With more, the common type is unknown."""

_MAX_COMBINATIONS: Final = 16


def convertible(given: Type, wanted: Type) -> bool:
    """Returns whether the type `given` can convert to `wanted`. Both types must be exact.

    A specific value may still fail: string converts to number, but `"a"` doesn't.
    """
    if wanted in (UNTYPED, given) or given == UNTYPED:
        return True
    element = given.element or UNTYPED
    goal = wanted.element or UNTYPED
    match given.kind, wanted.kind:
        case (Kind.LIST | Kind.SET, Kind.LIST | Kind.SET) | (Kind.MAP, Kind.MAP):
            return convertible(element, goal)
        case (Kind.TUPLE, Kind.LIST | Kind.SET) | (Kind.OBJECT, Kind.MAP):
            members = given.members or ()
            common = unify_exact(members) if goal == UNTYPED and members else goal
            is_mixed = common == UNTYPED and given.kind is Kind.TUPLE and any(member != UNTYPED for member in members)
            return common is not None and not is_mixed and all(convertible(member, common) for member in members)
        case (Kind.TUPLE, Kind.TUPLE) if given.shape == wanted.shape:
            return all(map(convertible, given.members or (), wanted.members or ()))
        case (Kind.OBJECT | Kind.MAP, Kind.OBJECT):
            have = given.attributes
            goals = wanted.attributes or {}
            if have is None:
                return all(convertible(element, goal) for goal in goals.values())
            return all(name in have and convertible(have[name], goal) for name, goal in goals.items())
    return {given.kind, wanted.kind} <= SCALARS and STRING in (given, wanted)


# ------------------------------------------------------------------------------------- exact types


def unify_exact(types: Iterable[Type]) -> Type | None:
    """Returns the common type of exact types, or None if they conflict.

    A result of UNTYPED means that there's no type to convert to, so each value keeps its own type. For example, a list
    and a literal `null` unify to UNTYPED, whereas a string and a literal `null` unify to a string.
    """
    distinct = tuple(dict.fromkeys(types))
    if len(distinct) < 2:
        return distinct[0] if distinct else None
    kinds = {type_.kind for type_ in distinct} - {Kind.UNTYPED}
    if len(kinds) == 1 and not kinds <= SCALARS:
        return UNTYPED if UNTYPED in distinct else _unify_alike(distinct)
    if kinds >= {Kind.OBJECT, Kind.TUPLE}:
        return None
    for structure, collection in ((Kind.OBJECT, Kind.MAP), (Kind.TUPLE, Kind.LIST)):
        if kinds == {structure, collection}:
            own = _as_collection([type_ for type_ in distinct if type_.kind is structure])
            found = own and unify_exact([own if type_.kind is structure else type_ for type_ in distinct])
            if found and found.kind is collection:
                return found
    if len(distinct) > _MAX_TYPES:
        return UNKNOWN_TYPE
    return next((goal for goal in sorted(distinct, key=_generality) if _all_convert(distinct, goal)), None)


def _unify_alike(types: Sequence[Type]) -> Type | None:
    """Unifies types of the same non-scalar kind. Tuples or objects of the same shape are unified member by member."""
    first = types[0]
    if first.kind in COLLECTIONS:
        element = unify_exact([type_.element or UNTYPED for type_ in types])
        goal = element and Type(first.kind, element)
        return goal if goal and _all_convert(types, goal) else None
    if all(type_.shape == first.shape for type_ in types):
        members = [unify_exact(column) for column in zip(*[type_.members or () for type_ in types], strict=True)]
        found = [member for member in members if member is not None]
        if len(found) < len(members):
            return None
        goal = first.with_members(found)
        if _all_convert(types, goal):
            return goal
    return _as_collection(types)


def _as_collection(types: Sequence[Type]) -> Type | None:
    """Unifies tuple types as a list, or object types as a map. Returns None if their members conflict."""
    element = unify_exact([member for type_ in types for member in type_.members or ()])
    goal = element and Type(Kind.LIST if types[0].kind is Kind.TUPLE else Kind.MAP, element)
    return goal if goal and _all_convert(types, goal) else None


def _all_convert(types: Iterable[Type], goal: Type) -> bool:
    return all(convertible(type_, goal) for type_ in types)


_GENERAL_FIRST: Final = (
    (Kind.STRING, Kind.LIST, Kind.MAP),
    (Kind.TUPLE, Kind.OBJECT, Kind.NUMBER, Kind.BOOL),
    (Kind.SET,),
    (Kind.UNTYPED,),
)


def _generality(of: Type) -> tuple[int, ...]:
    """Returns a sort key that puts more general types first, such as string before number."""
    rank = next(position for position, kinds in enumerate(_GENERAL_FIRST) if of.kind in kinds)
    return (rank, *_generality(of.element)) if of.element else (rank,)


# ----------------------------------------------------------------------------- partly known types

_LIST_OR_SET: Final = one_of(frozenset({Kind.LIST, Kind.SET}))
_BESIDE_UNKNOWN: Final = {
    Kind.BOOL: {Kind.BOOL, Kind.STRING},
    Kind.NUMBER: {Kind.NUMBER, Kind.STRING},
    Kind.SET: {Kind.SET, Kind.LIST},
    Kind.TUPLE: {Kind.TUPLE, Kind.LIST, Kind.SET},
    Kind.OBJECT: {Kind.OBJECT, Kind.MAP},
}
"""For each kind, the possible kinds after unification with an unknown type. Kinds that aren't listed don't change."""


def unify(types: Iterable[Type]) -> Type | None:
    """Returns the common type of `types`, which may be partly unknown. Returns None if they definitely conflict.

    A result of UNTYPED means that each value keeps its own type, as in `unify_exact`.
    """
    given = tuple(types)
    if len(given) == 1:
        return given[0]
    if all(type_.is_exact for type_ in given):
        return unify_exact(given)

    options = []
    for type_, count in Counter(given).items():
        options.append(_alternatives(type_))
        if count > 1 and not type_.is_exact:
            # Add a repeated inexact type twice, because the real types may differ. Of two values of type "list or set",
            # the first may be a list and the second a set.
            options.append(_alternatives(type_))
    if prod(map(len, options)) > _MAX_COMBINATIONS:
        return UNKNOWN_TYPE

    possible = []
    for combination in product(*options):
        common = _unify_partly(combination)
        if common == UNTYPED:
            possible.append(join_types(combination))
        elif common is not None:
            possible.append(common)
    return join_types(possible) if possible else None


def _alternatives(of: Type) -> list[Type]:
    """Splits a type into one type for each possible kind: "list or set" gives a list type and a set type."""
    if of.kind is not Kind.UNKNOWN or not of.among:
        return [replace(of, untyped=False), UNTYPED] if of.untyped else [of]
    untyped = [UNTYPED] if of.untyped else []
    return [*(Type(kind, None if kind in SCALARS else of.element) for kind in of.among), *untyped]


def _unify_partly(types: Sequence[Type]) -> Type | None:
    """Unifies types that have one kind each, or are wholly unknown."""
    decided = [type_ for type_ in types if type_.kind is not Kind.UNKNOWN]
    kinds = {type_.kind for type_ in types}
    if len(decided) < len(types):
        return UNKNOWN_TYPE if UNTYPED in types or not decided else beside_unknown(_unify_partly(decided))
    if all(type_.is_exact for type_ in types):
        return unify_exact(types)
    if Kind.UNTYPED in kinds:
        return UNTYPED
    if kinds in ({Kind.TUPLE}, {Kind.OBJECT}):
        return _unify_structures(types)
    if kinds == {Kind.SET, Kind.TUPLE}:
        sets = [type_ for type_ in types if type_.kind is Kind.SET]
        return sets[0] if len(sets) == 1 else Type(Kind.SET)
    for kind, others in ((Kind.SET, set()), (Kind.LIST, {Kind.TUPLE}), (Kind.MAP, {Kind.OBJECT})):
        if kinds <= {kind, *others}:
            return _unify_as_collection(kind, types)
    return _LIST_OR_SET if kinds <= SEQUENCES else None


def beside_unknown(common: Type | None) -> Type:
    """Returns the result of unifying `common` with a wholly unknown type."""
    if common is None or common == UNTYPED:
        return UNKNOWN_TYPE
    # A list or map with nested elements may lose its kind, because the engine can convert it to the other value's type.
    # For example, if the unknown `x` turns out to be `toset([{}])`, then `on ? tolist([{ a = [] }]) : x` is a set.
    is_flat = common.element is not None and common.element.kind in SCALARS
    if common.kind is Kind.MAP and not is_flat:
        return one_of(MAPS)
    if common.kind is Kind.LIST and not is_flat:
        return _LIST_OR_SET
    return one_of(frozenset(possible for kind in common.kinds for possible in _BESIDE_UNKNOWN.get(kind, (kind,))))


def _unify_structures(types: Sequence[Type]) -> Type | None:
    """Unifies tuples or objects: member by member if they have the same shape, else as a list or map."""
    first = types[0]
    collection = Kind.LIST if first.kind is Kind.TUPLE else Kind.MAP
    if any(type_.shape is None for type_ in types):
        return one_of(frozenset({first.kind, collection}))
    if any(type_.shape != first.shape for type_ in types):
        return _unify_as_collection(collection, types)
    members = [unify(column) for column in zip(*[type_.members or () for type_ in types], strict=True)]
    found = [member for member in members if member is not None]
    return first.with_members(found) if len(found) == len(members) else None


def _unify_as_collection(kind: Kind, types: Sequence[Type]) -> Type | None:
    """Unifies `types` as a list, set or map (`kind`) whose element type is the common type of all their members."""
    collections = [type_ for type_ in types if type_.kind is kind]
    structures = [type_ for type_ in types if type_.kind is not kind]
    if kind is Kind.MAP and any(type_.element == UNTYPED or not type_.is_exact for type_ in collections):
        # If a map's element type is missing or inexact, the result may be a map or an object. Unified with `tomap({})`,
        # `{ a = 1 }` becomes a map, but `{ a = 1, b = [] }` stays an object.
        return one_of(MAPS)
    if any(type_.members is None and type_.element is None for type_ in types):
        return Type(kind)

    members = [type_.element for type_ in types if type_.element]
    members += [member for type_ in structures for member in type_.members or ()]
    is_nested = all(member.kind not in SCALARS for member in members)
    may_have_members = any(type_.members != () for type_ in structures)
    if is_nested and collections and may_have_members:
        # The engine takes two rounds here: it converts the tuples or objects to `kind`, and then unifies the result
        # with `collections`. That may drop attributes of non-scalar members, so leave the element type unknown.
        # For example, `false ? tolist([{}]) : [{ a = 1, b = [] }]` loses `a` and `b`, and gives `tolist([{}])`.
        has_sequences = any(member.kind in SEQUENCES for member in members)
        has_maps = any(member.kind in MAPS for member in members)
        # If the members mix sequences and maps, fall through, so that `unify(members)` detects the conflict.
        if not (has_sequences and has_maps):
            return one_of(MAPS) if kind is Kind.MAP else Type(kind)
    element = unify(members)
    # Conflicting members aren't a definite failure if a tuple or object has an unknown length, because it may be empty.
    # For example, `tolist(["a"])` unifies with `[for name in var.names : [name]]` if `var.names` is empty.
    can_be_empty = any(type_.members is None for type_ in structures)
    return Type(kind, element) if element or can_be_empty else None
