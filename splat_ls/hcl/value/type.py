"""The types of values, which may be partly unknown.

UNKNOWN_TYPE means that splat-ls doesn't know the type. UNTYPED means that the value has no type in the engine either,
like a literal `null` (go-cty's `DynamicPseudoType`). As the target of a conversion, UNTYPED means `any`.

The *shape* of a tuple type is its length, and the shape of an object type is its attribute names.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from enum import Enum
from typing import Final

from splat_ls.base.record import Record, force_setattr, replace


class Kind(str, Enum):
    UNKNOWN = "unknown"
    UNTYPED = "any"
    """The kind of a literal `null`, and of the element type of `tolist([])`."""
    BOOL = "bool"
    NUMBER = "number"
    STRING = "string"
    LIST = "list"
    SET = "set"
    MAP = "map"
    TUPLE = "tuple"
    OBJECT = "object"


SCALARS: Final = frozenset({Kind.BOOL, Kind.NUMBER, Kind.STRING})
SEQUENCES: Final = frozenset({Kind.LIST, Kind.SET, Kind.TUPLE})
MAPS: Final = frozenset({Kind.MAP, Kind.OBJECT})
COLLECTIONS: Final = frozenset({Kind.LIST, Kind.SET, Kind.MAP})
_KINDS: Final[Mapping[Kind, frozenset[Kind]]] = {kind: frozenset({kind}) for kind in Kind if kind is not Kind.UNKNOWN}


class Type(Record):
    """A type, which may be partly unknown."""

    kind: Kind
    element: Type | None = None
    """The element type of a list, set or map.

    For a tuple or object of unknown shape, the type of an arbitrary member.
    """
    items: tuple[Type, ...] | None = None
    """The types of a tuple's members, if its length is known."""
    attributes: Mapping[str, Type] | None = None
    """The types of an object's attributes, sorted by name, if all names are known."""
    among: frozenset[Kind] = frozenset()
    """If `kind` is UNKNOWN, the kinds that it may turn out to be. Empty if any kind is possible."""
    untyped: bool = False
    """Whether the type may turn out to be UNTYPED, instead of what the other fields say.

    For example, an arbitrary member of `["a", null]` is a string or an untyped null.
    The element type of `tolist([for …])` has this flag too: if the loop returns `[]`, the element type is UNTYPED.
    """
    required: frozenset[str] = frozenset()
    """In a type constraint, the attributes that aren't optional. Comparing two types ignores this field."""
    kinds: frozenset[Kind] = frozenset()
    """The possible kinds: `{kind}`, or `among` if `kind` is UNKNOWN. Empty if any kind is possible."""
    is_exact: bool = False
    """Whether the type is fully known, including all nested types. Derived from the other fields."""

    def __post_init__(self) -> None:
        if self.untyped or self.kind is Kind.UNKNOWN:
            is_exact = False
        elif self.kind in COLLECTIONS:
            is_exact = self.element is not None and self.element.is_exact
        elif (members := self.members) is not None:
            is_exact = all(member.is_exact for member in members)
        else:
            is_exact = self.kind not in (Kind.TUPLE, Kind.OBJECT)
        force_setattr(self, "is_exact", is_exact)
        force_setattr(self, "kinds", _KINDS.get(self.kind, self.among))

    def __eq__(self, other: object) -> bool:
        return self is other or (isinstance(other, Type) and self._identity == other._identity)

    @property
    def _identity(self) -> object:
        return self.kind, self.element, self.items, self.attributes, self.among, self.untyped

    def __hash__(self) -> int:
        # Hash the shapes of a tuple's first three items. Hashing all items would be slow, and hashing no items would
        # make all tuples of the same length collide.
        return hash((self.kind, self.shape, self.among, *[item.shape for item in (self.items or ())[:3]]))

    @property
    def members(self) -> tuple[Type, ...] | None:
        """The member types of a tuple or object, or None if its shape is unknown."""
        if self.items is not None:
            return self.items
        return None if self.attributes is None else tuple(self.attributes.values())

    @property
    def shape(self) -> tuple[str, ...] | int | None:
        """An object's attribute names or the number of a tuple's items, or None if they aren't known."""
        if self.attributes is not None:
            return tuple(self.attributes)
        return None if self.items is None else len(self.items)

    def member(self, key: object) -> Type:
        """Returns the type of an attribute by its name, or of an item by its position."""
        if self.items is not None and isinstance(key, int) and key < len(self.items):
            return self.items[key]
        return (self.attributes or {}).get(str(key)) or self.element or UNKNOWN_TYPE

    def with_members(self, members: Iterable[Type]) -> Type:
        """Returns a tuple or object type with the same shape and the given member types."""
        if self.attributes is not None:
            return Type(self.kind, attributes=dict(zip(self.attributes, members, strict=True)))
        return Type(self.kind, items=tuple(members))


UNKNOWN_TYPE: Final = Type(Kind.UNKNOWN)
UNTYPED: Final = Type(Kind.UNTYPED)
BOOL: Final = Type(Kind.BOOL)
NUMBER: Final = Type(Kind.NUMBER)
STRING: Final = Type(Kind.STRING)
ITERABLE: Final = Type(Kind.UNKNOWN, among=SEQUENCES | MAPS)


def join_types(types: Iterable[Type]) -> Type:
    """Returns the join of `types`: a partly unknown type that describes a value of any of them."""
    given = list(dict.fromkeys(types))
    typed = [type_ for type_ in given if type_.kind is not Kind.UNTYPED]
    if not typed:
        return UNTYPED if given else UNKNOWN_TYPE
    result = typed[0] if len(typed) == 1 else _join_distinct(typed)
    is_untyped = len(typed) < len(given) or any(type_.untyped for type_ in typed)
    return replace(result, untyped=True) if is_untyped and not result.untyped else result


def _join_distinct(types: list[Type]) -> Type:
    kinds = frozenset(kind for type_ in types for kind in type_.kinds)
    first = types[0]
    if not all(type_.kinds for type_ in types):
        return UNKNOWN_TYPE
    if len(kinds) == 1 and first.shape is not None and all(type_.shape == first.shape for type_ in types):
        return first.with_members(map(join_types, zip(*[type_.members or () for type_ in types], strict=True)))
    return one_of(kinds, _member_type(types))


def one_of(kinds: frozenset[Kind], element: Type | None = None) -> Type:
    """Returns a type that has one of several kinds."""
    return Type(next(iter(kinds)), element) if len(kinds) == 1 else Type(Kind.UNKNOWN, element, among=kinds)


def _member_type(types: Iterable[Type]) -> Type | None:
    """Returns the join of the member types of all `types`. None if the members are unknown or there are no members."""
    members: list[Type] = []
    for type_ in types:
        if type_.members is not None:
            members.extend(type_.members)
        elif type_.element is not None:
            members.append(type_.element)
        elif type_.kinds - SCALARS:
            return None
    return join_types(members) if members else None
