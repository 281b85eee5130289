"""Reads type constraints, such as the `type` of a variable, and converts values to them."""

from __future__ import annotations

from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.nodes import (
    Call,
    Expression,
    Keyword,
    Literal,
    Object,
    ObjectItem,
    Template,
    Tuple,
    Variable,
)
from splat_ls.hcl.value.convert import all_or_none, convert
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import BOOL, MAPS, NUMBER, SEQUENCES, STRING, UNKNOWN_TYPE, UNTYPED, Kind, Type
from splat_ls.hcl.value.value import (
    NULL,
    Nullness,
    Tristate,
    Value,
    any_of,
    join_values,
    object_value,
    repeated_value,
    tuple_value,
    unknown_value,
)

_SCALARS: Final = {"string": STRING, "number": NUMBER, "bool": BOOL, "any": UNKNOWN_TYPE}
_COLLECTIONS: Final = {"list": Kind.LIST, "set": Kind.SET, "map": Kind.MAP}


def value_of_type(expression: Expression) -> Value | None:
    """Returns an unknown, nullable value of the type that `expression` declares, or None if it isn't a valid type."""
    match expression:
        case Variable(name=name) | Template(parts=(Literal(text=name),)) if name in _SCALARS:
            return unknown_value(_SCALARS[name])
        case Variable(name=name) | Template(parts=(Literal(text=name),)) if name in _COLLECTIONS:
            return _nullable(repeated_value(_COLLECTIONS[name], unknown_value()))
        case Call(name=name, arguments=(argument,)) if name in _COLLECTIONS:
            element = value_of_type(argument)
            return None if element is None else _nullable(repeated_value(_COLLECTIONS[name], element))
        case Call(name="tuple", arguments=(Tuple(items=items),)):
            members = all_or_none([value_of_type(item) for item in items])
            return None if members is None else _nullable(tuple_value(members))
        case Call(name="object", arguments=(Object(items=items),)):
            return _object_of_type(items)
    return None


def _object_of_type(items: tuple[ObjectItem, ...]) -> Value | None:
    attributes: dict[str, Value] = {}
    for item in items:
        name = _name(item.key)
        value = _attribute(item.value)
        if not name or value is None or name in attributes:
            return None
        attributes[name] = value
    # `_attribute` changes the nullness of every optional attribute. So those that still have MAYBE are required.
    required = frozenset(name for name, value in attributes.items() if value.null is Nullness.MAYBE)
    whole = object_value(attributes)
    return _nullable(replace(whole, type=replace(whole.type, required=required)))


def _nullable(value: Value) -> Value:
    return replace(value, null=Nullness.MAYBE, sensitive=Tristate.UNKNOWN)


def _name(key: Expression) -> str | None:
    match key:
        case Variable(name=name) | Keyword(name=name) | Template(parts=(Literal(text=name),)):
            return name
    return None


def _attribute(written: Expression) -> Value | None:
    """Returns an unknown value for one attribute of an `object(…)` type, or None if the attribute's type is invalid.

    An `optional(…)` attribute with a non-null default is never null. Any other optional attribute is null by default.
    """
    match written:
        case Call(name="optional", arguments=(type_, *default)):
            value = value_of_type(type_)
            is_null = not default or (isinstance(default[0], Keyword) and default[0].name == "null")
            return value and replace(value, null=Nullness.DEFAULT if is_null else Nullness.NEVER)
    return value_of_type(written)


def conformed(value: Value, constraint: Expression, typed: Value, state: EvalState) -> Value | None:
    """Converts `value` to a type constraint and fills in optional attributes, as the engine does for a variable.

    `typed` is `value_of_type(constraint)`. Returns None if the value definitely doesn't fit.
    """
    if value.error is not None:
        return None
    if value.is_null:
        return replace(NULL, type=typed.type, provenance=value.provenance)
    found: Value | None = typed
    if typed.type == UNKNOWN_TYPE:
        found = value
    elif value.type.kinds:
        match constraint:
            case Call(name=name, arguments=(element,)) if name in _COLLECTIONS and typed.element:
                found = _collection(value, element, typed, state)
            case Variable(name=name) if name in _COLLECTIONS:
                found = convert(value, Type(typed.type.kind, UNTYPED), state)  # A bare `list` is `list(any)`.
            case Call(name="object", arguments=(Object(items=items),)) if typed.names is not None:
                found = _object(value, items, typed, state)
            case Call(name="tuple", arguments=(Tuple(items=items),)) if (
                value.length == len(items) and value.is_sequence
            ):
                parts = zip(value.members, items, typed.members, strict=True)
                members = all_or_none([conformed(member, item, of_item, state) for member, item, of_item in parts])
                found = None if members is None else tuple_value(members)
            case _:
                found = convert(value, typed.type, state)
    if found is None or found is value:
        return found
    state.is_truncated |= value.is_truncated or found.is_truncated
    computed = any_of([value.computed, found.computed])
    return replace(
        found,
        null=value.null,
        sensitive=value.sensitive,
        is_tainted=value.is_tainted,
        computed=computed,
        origin=value.origin,
        provenance=value.provenance,
    )


def _collection(value: Value, element: Expression, typed: Value, state: EvalState) -> Value | None:
    wanted = typed.type
    if not value.type.kinds & (MAPS if wanted.kind is Kind.MAP else SEQUENCES):
        return None
    if len(value.type.kinds) != 1 or value.length is None:
        member = conformed(value.each, element, typed.each, state)
        return member and repeated_value(wanted.kind, member)
    found = all_or_none([conformed(member, element, typed.each, state) for member in value.members])
    if found is None:
        return None
    if not found:
        # If an empty collection doesn't convert, retry with a plain `{}` or `[]`, which has no element type.
        # The retry is needed because `convert`, unlike the engine, treats optional attributes as required.
        # For example, `convert` can't turn an empty `map(object({}))` into a `map(object({ a = optional(string) }))`.
        empty = object_value({}) if value.is_map else tuple_value(())
        return convert(value, wanted, state) or convert(empty, wanted, state)
    names = value.names
    whole = tuple_value(found) if names is None else object_value(dict(zip(names, found, strict=True)))
    state.is_truncated |= whole.is_truncated
    return convert(whole, Type(wanted.kind, UNTYPED), state)


def _object(value: Value, items: tuple[ObjectItem, ...], typed: Value, state: EvalState) -> Value | None:
    if not value.type.kinds & MAPS:
        return None
    found = {name: _member(value, name, item.value, typed, state) for item in items if (name := _name(item.key))}
    named = {name: member for name, member in found.items() if member}
    return object_value(named) if len(named) == len(items) else None


def _member(value: Value, name: str, constraint: Expression, declared_object: Value, state: EvalState) -> Value | None:
    """Returns the attribute `name` of `value`, converted to `constraint`. Returns None if it doesn't fit.

    An optional attribute that's missing or null gets its default.
    """
    given = value.member(name)
    declared = declared_object.member(name) or unknown_value()
    if not (isinstance(constraint, Call) and constraint.name == "optional"):
        return given and conformed(given, constraint, declared, state)

    type_, *default = constraint.arguments
    possible = []
    if given and not given.is_null:
        possible.append(replace(given, null=Nullness.NEVER) if default else given)
    # If the keys of `value` are unknown, `member` returns a value even though the attribute may not exist.
    may_be_missing = given is None or value.names is None
    is_null = given is not None and given.is_null
    may_be_null = given is not None and given.null is not Nullness.NEVER
    if default and (may_be_missing or may_be_null):
        possible.append(state.value(default[0], Scope()))
    elif may_be_missing or is_null:
        possible.append(NULL)
    results = all_or_none([conformed(candidate, type_, declared, state) for candidate in possible])
    return join_values(results) if results else None
