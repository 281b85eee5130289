"""Names types as people do, and says where two of them differ."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Final

from splat_ls.base.record import Record
from splat_ls.hcl.value.convert import Fit, fit, missing_attribute
from splat_ls.hcl.value.type import MAPS, SEQUENCES, Kind, Type
from splat_ls.hcl.value.unify import unify
from splat_ls.hcl.value.value import Value
from splat_ls.lint.messages.phrases import as_code, listed

ANY_KEY: Final = "[…]"
"""Stands for any key of a map in a message. `[*]` would mislead, because a splat doesn't iterate over a map."""

_COLLECTION_NOUNS: Final = dict.fromkeys(SEQUENCES, "list") | dict.fromkeys(MAPS, "map")


def a_kind(type_: Type) -> str:
    """Returns the kind of a type with its article: `a list`, `an object`."""
    nouns = listed(_nouns(type_), conjunction="or")
    return f"an {nouns}" if nouns[0] == "o" else f"a {nouns}"


def plural_kind(type_: Type) -> str:
    """Returns the kind of a type in the plural: `lists`. Several possible kinds give `bools, lists or maps`."""
    return listed([f"{noun}s" for noun in _nouns(type_)], conjunction="or")


def _nouns(type_: Type) -> list[str]:
    """Returns the everyday nouns for a type. A tuple is called a list, and an object with arbitrary keys a map."""
    if type_.kind is Kind.SET or (type_.kind is Kind.OBJECT and type_.element is None):
        return [str(type_.kind.value)]
    if type_.kinds == MAPS | {Kind.SET}:
        # This is the type that `for_each` expects. Don't call the set a list, because `for_each` rejects lists.
        return ["map", "set"]
    return sorted({_COLLECTION_NOUNS.get(kind, str(kind.value)) for kind in type_.kinds}) or ["value"]


def is_same_collection(first: Type, second: Type) -> bool:
    """Returns whether two types can both be sequences, or both maps."""
    return any(first.kinds & kinds and second.kinds & kinds for kinds in (SEQUENCES, MAPS))


def contrast(expected: Type, actual: Value, name_kind: Callable[[Type], str] = a_kind) -> tuple[str, str]:
    """Returns phrases for the expected and the actual type, such as `("a list of strings", "a list of lists")`.

    Element types are only named as far as needed to show the difference.
    """
    wanted = name_kind(expected)
    given = name_kind(actual.type)
    if not is_same_collection(expected, actual.type):
        return wanted, given
    if name := missing_attribute(actual, expected):
        return f"{wanted} with {as_code(name)}", f"{given} without it"

    if misfit := _misfit(expected, actual):
        key, member = misfit
        inner_wanted, inner_given = contrast(expected.member(key), member, name_kind=plural_kind)
        if actual.is_map:
            # Use the same noun for both, because objects and maps convert to each other. Only their members differ.
            given = wanted
        return f"{wanted} of {inner_wanted}", f"{given} of {inner_given}"
    return wanted, given


def missing_names(expected: Type, actual: Value) -> str | None:
    """Lists the required attributes that an object lacks. Of four or more, it names two and counts the rest."""
    if not missing_attribute(actual, expected):
        return None
    names = [as_code(name) for name in sorted(expected.required.difference(actual.names or ()))]
    if len(names) > 3:
        return f"{names[0]}, {names[1]} and {len(names) - 2} more attributes"
    return listed(names)


class Difference(Record):
    """An attribute inside a value, such as `disks[*].size`, with its expected and its actual type."""

    path: str
    expected: str
    actual: str


def innermost_difference(expected: Type, actual: Value) -> Difference | None:
    """Returns the innermost attribute that doesn't fit, or None if no attribute is at fault.

    The attribute's path looks like `disks[*].size`. Its names come from `expected`, and it has no keys or indexes.
    """
    found = None
    path = ""
    while is_same_collection(expected, actual.type) and not missing_attribute(actual, expected):
        misfit = _misfit(expected, actual)
        if misfit is None:
            break
        key, actual = misfit
        is_attribute = expected.attributes is not None
        is_key = expected.kind is Kind.MAP
        expected = expected.member(key)
        if is_attribute:
            path += f".{key}"
            wanted, given = contrast(expected, actual)
            found = Difference(path.removeprefix("."), wanted, given) if wanted != given else None
        elif path:
            path += ANY_KEY if is_key else "[*]"
    return found


def _misfit(expected: Type, actual: Value) -> tuple[str | int, Value] | None:
    """Returns `(key or index, member)` for the first member that doesn't fit its expected type."""
    members = actual.members or (actual.each,)
    keys: Sequence[str | int] = actual.names or range(len(members))
    for key, member in zip(keys, members, strict=True):
        if fit(member, expected.member(key)) is not Fit.POSSIBLE:
            return key, actual.inherited(member)
    return None


def first_other_type(types: Sequence[Type]) -> int | None:
    """Returns the position of the first type that doesn't unify with the earlier ones."""
    if not types:
        return None
    common = types[0]
    for position, type_ in enumerate(types):
        unified = unify([common, type_])
        if unified is None:
            return position
        common = unified
    return None


def unshared_attribute(first: Type, second: Type) -> str | None:
    """For two types that don't unify, returns the path of an attribute that only one of them has."""
    if unify([first, second]) is not None:
        return None
    if first.attributes is not None and second.attributes is not None:
        if unshared := first.attributes.keys() ^ second.attributes.keys():
            return f".{min(unshared)}"
        for name, member in first.attributes.items():
            if path := unshared_attribute(member, second.attributes[name]):
                return f".{name}{path}"
    elif first.kinds & SEQUENCES and second.kinds & SEQUENCES:
        path = unshared_attribute(first.member(0), second.member(0))
        return path and f"[*]{path}"
    return None
