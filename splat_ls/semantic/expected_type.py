"""What the place of a value takes."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Final

from splat_ls.module.module import Module
from splat_ls.schemas.table import argument_type
from splat_ls.syntax.items import PlacedAttribute
from splat_ls.syntax.nodes import Expression, Object, Parentheses, Tuple, Variable, literal_text
from splat_ls.text.span import Span
from splat_ls.value.convert import convert
from splat_ls.value.state import EvalState
from splat_ls.value.type import BOOL, MAPS, NUMBER, SEQUENCES, STRING, UNKNOWN_TYPE, Kind, Type, either_type
from splat_ls.value.value import Value

_KEYED: Final = Type(Kind.UNKNOWN, among=MAPS | {Kind.SET})
_REPEATABLE: Final = Type(Kind.UNKNOWN, among=MAPS | SEQUENCES)
_CONDITIONS: Final = frozenset({"assert", "precondition", "postcondition", "validation"})
REPEATED_BLOCKS: Final = frozenset({"resource", "data", "ephemeral", "module"})


@dataclass(frozen=True, slots=True)
class Item:
    """The smallest part of an attribute whose value can be judged alone, and the type that its place takes."""

    node: Expression
    type: Type
    outer: Item | None = None
    """The item that this one is a part of."""


def item_around(module: Module, placed: PlacedAttribute, span: Span) -> Item | None:
    """Returns the innermost item of tuples and objects that holds `span`, which counts from the attribute's start.

    None if the attribute doesn't parse.
    """
    node = placed.attribute.value
    item = Item(node, attribute_type(module, placed)) if node else None
    while item and (inner := _inner_item(item.node, item.type, span)):
        item = replace(inner, outer=item)
    return item


def _inner_item(node: Expression, type_: Type, span: Span) -> Item | None:
    match node:
        case Parentheses(inner=inner) if inner.start <= span.start and span.end <= inner.end:
            return Item(inner, type_)
        case Tuple(items=items):
            types = type_.items if type_.items and len(type_.items) == len(items) else None
            for place, item in enumerate(items):
                if item.start <= span.start and span.end <= item.end:
                    return Item(item, types[place] if types else _element(type_))
        case Object(items=pairs):
            for pair in pairs:
                if pair.value.start <= span.start and span.end <= pair.value.end:
                    return Item(pair.value, _attribute(type_, pair.key))
    return None


def _element(type_: Type) -> Type:
    is_known = type_.element is not None and type_.element.kind is not Kind.UNTYPED
    return type_.element if is_known and type_.element else UNKNOWN_TYPE


def _attribute(type_: Type, key: Expression) -> Type:
    name = key.name if isinstance(key, Variable) else literal_text(key)
    return (type_.attributes or {}).get(name or "", _element(type_))


def attribute_type(module: Module, placed: PlacedAttribute) -> Type:
    """Returns the type that an attribute's value is converted to, unknown if it stays as it is or nobody can tell.

    What the functions and operators in it take is the evaluator's business.
    """
    name, top, inner = placed.attribute.name, placed.blocks[0], placed.blocks[-1]
    if name == "for_each":
        return _REPEATABLE if inner.type == "dynamic" else _KEYED
    if name == "condition" and inner.type in _CONDITIONS:
        return BOOL
    if name == "error_message" and inner.type in _CONDITIONS:
        return STRING
    if top.type not in REPEATED_BLOCKS or not top.labels:
        return UNKNOWN_TYPE
    if name == "count" and top is inner:
        return NUMBER
    if top.type == "module":
        child = module.child(top.labels[0])
        return child.value(f"var.{name}").type if child and top is inner else UNKNOWN_TYPE
    around = [block.labels[0] if block.type == "dynamic" else block.type for block in placed.blocks[1:]]
    return argument_type(module.schema(top), [each for each in (*around, name) if each != "content"])


def fits(value: Value, wanted: Type) -> bool:
    """Returns whether a value may be converted to what a place takes."""
    if wanted.among:
        return not value.type.kinds or bool(wanted.among & value.type.kinds)
    return wanted.kind is Kind.UNKNOWN or convert(value, _without_optional(wanted, value.type), EvalState()) is not None


def _without_optional(wanted: Type, given: Type) -> Type:
    """Returns a type without the attributes that a value doesn't have. They may be optional."""
    if wanted.attributes is not None and given.attributes is not None:
        shared = [name for name in wanted.attributes if name in given.attributes]
        inner = {name: _without_optional(wanted.attributes[name], given.attributes[name]) for name in shared}
        return replace(wanted, attributes=inner)
    element = either_type(given.members) if given.members else given.element
    return replace(wanted, element=_without_optional(wanted.element, element)) if wanted.element and element else wanted
