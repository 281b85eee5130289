"""Renders values and types as HCL, and redacts secrets."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from decimal import Decimal
from enum import Enum
from typing import Final

from splat_ls.base.markup import visible
from splat_ls.hcl.syntax.identifiers import is_name
from splat_ls.hcl.syntax.nodes import Call, For, Node, ObjectItem, Variable, children, literal_text
from splat_ls.hcl.value.equality import quoted
from splat_ls.hcl.value.number import number_text
from splat_ls.hcl.value.pretty import Entry, Group, Outline, enclosed, in_call, single_line
from splat_ls.hcl.value.type import SCALARS, Kind
from splat_ls.hcl.value.value import UNKNOWN, Nullness, Provenance, Tristate, Value, unknown_value

_UNKNOWN_WIDTH: Final = 24
"""The maximum width of a type that's shown in place of an unknown value, as in `{ id = (string) }`."""


class Detail(Enum):
    KEYS = "the value's top-level keys or attribute names, and its length"
    TYPE = "the attribute names in the value's type, at any depth"
    VALUE = "the whole value"


def may_show(value: Value, detail: Detail) -> bool:
    """Returns whether a detail of a value may be shown to the user. Ephemeral values are treated as sensitive."""
    if detail is Detail.KEYS:
        return value.has_schema or not value.is_secret
    if detail is Detail.TYPE:
        return not value.tainted_within
    return value.sensitive_within is Tristate.NO


def shown(value: Value, width: int) -> str | None:
    """Returns the value on one line of about `width` characters. None if it isn't all known or could be sensitive."""
    if not value.is_wholly_known or value.error is not None or not may_show(value, Detail.VALUE):
        return None
    return single_line(_data_outline(value), width)


def value_outline(value: Value) -> Outline | None:
    """Renders a value that may have unknown parts. Each unknown part is shown as its type: `{ id = (string) }`.

    None if the whole value is unknown, or if the value contains a secret.
    """
    if value.error is not None or not _has_public_data(value):
        return None
    if value.tainted_within and not may_show(value, Detail.VALUE):
        return None
    return _data_outline(value)


def type_outline(value: Value) -> Outline:
    """Renders a value's type in the style of a variable's `type`, with `any` for unknown parts.

    The type is simplified for readability. A tuple whose members have one type is shown as a list, an object with
    unknown keys as a map, and a resource instance as its resource type. The attributes of a secret are left out.
    """
    if value.resource_type:
        return visible(value.resource_type)
    if not may_show(value, Detail.TYPE):
        return _redacted_type(value, public_names=_names_in_loop(value))
    if value.is_null:
        return type_outline(unknown_value(value.type))
    if value.is_sequence:
        return _sequence_type(value)
    if value.is_map:
        return _mapping_type(value)
    return _scalar_type(value)


def map_type_outline(value: Value) -> Outline:
    """Renders an object's type as `map(…)`. This suits objects whose keys are data instead of fixed attribute names."""
    if may_show(value, Detail.TYPE):
        return in_call("map", type_outline(value.each))
    return in_call("map", _redacted_type(value.each, public_names=_names_in_loop(value)))


def attribute_type(value: Value, name: str) -> Outline:
    """Renders the type of the attribute `name`, which must be among `shown_names(value)`.

    If `value` is a join of objects, and only some have the attribute, the type is wrapped in `optional(…)`.
    """
    member = value.member(name)
    assert member
    return in_call("optional", type_outline(member)) if name in value.optional_names else type_outline(member)


def shown_names(value: Value) -> Sequence[str]:
    """Returns the attribute names to show for a value, including its optional attributes."""
    if value.possible_names is not None:
        return value.possible_names
    # Leave out the attributes that splat-ls only assumes to exist, such as a resource's `arn` and `self_link`.
    # `terraform/module/instances.py` adds those as computed values without a type.
    known = (value.known_attributes or {}).items()
    return [name for name, member in known if member.type.kinds or member.computed is Tristate.NO]


def _redacted_type(value: Value, public_names: Collection[str]) -> Outline:
    """Renders the type of a value that contains a secret. Keys may be secret too, so only `public_names` are shown."""
    if value.is_sequence:
        return in_call(_sequence_kind(value), _redacted_type(value.each, public_names))
    if not value.is_map:
        return _scalar_type(value)
    attributes = [
        Entry(_redacted_type(member, public_names), name=_key(name))
        for name in value.names or value.known_attributes or ()
        if name in public_names and (member := value.member(name))
    ]
    if attributes and value.sensitive is not Tristate.YES:
        if len(attributes) != value.length:
            attributes.append(Entry("…"))
        return Group("object({", attributes, "})")
    if value.type.element:
        return in_call("map", _redacted_type(value.each, public_names))
    return "object"


def _names_in_loop(value: Value) -> set[str]:
    """Returns the literal attribute names in the body of the `for` expression that produced `value`.

    These names are written in the code, so they aren't secret. In `[for u in x : { password = var.p }]`, the name
    `password` may be shown, even if `var.p` is sensitive.
    """
    match value.provenance_within:
        case Provenance(node=For(body=body)):
            return set(_written_names(body))
    return set()


def _written_names(node: Node) -> Iterator[str]:
    match node:
        case Call(name="sensitive"):
            return
        case ObjectItem(key=Variable(name=name)):
            yield name
        case ObjectItem(key=key) if text := literal_text(key):
            yield text
    for child in children(node):
        yield from _written_names(child)


def _scalar_type(value: Value) -> str:
    return str(value.type.kind.value) if value.type.kind in SCALARS else "any"


def _sequence_type(value: Value) -> Outline:
    element = value.each
    is_mixed = element.is_primitive and len(element.type.kinds) > 1
    if is_mixed and len(set(value.type.items or ())) > 1:
        # List each item's type if a tuple mixes primitive types, as in `[1, "a"]`.
        return Group("tuple([", [Entry(type_outline(item)) for item in value.members], "])")
    return in_call(_sequence_kind(value), type_outline(element))


def _sequence_kind(value: Value) -> str:
    if value.type.kind is Kind.SET:
        return "set"
    return "list or set" if Kind.SET in value.type.kinds else "list"


def _mapping_type(value: Value) -> Outline:
    if value.type.kind is Kind.MAP or value.is_instance_map:
        return in_call("map", type_outline(value.each))
    if names := value.possible_names:
        return Group("object({", _attribute_types(value, names), "})")
    # Known attributes without an element type come from a provider schema, as in a nested block of a resource.
    if value.type.element is None and value.known_attributes:
        return Group("object({", _attribute_types(value, shown_names(value)), "})")
    if value.type.element is None and value.type.kind is Kind.OBJECT:
        return "object"
    # Only some attributes are known. If the members have no common type, `map(any)` would say nothing, so list the
    # known attributes followed by `…`. An example is `merge(var.untyped, { port = 80 })`.
    if value.known_attributes and value.each.type.kind is Kind.UNKNOWN:
        return Group("object({", [*_attribute_types(value, shown_names(value)), Entry("…")], "})")
    return in_call("map", type_outline(value.each))


def _attribute_types(value: Value, names: Iterable[str]) -> list[Entry]:
    return [Entry(attribute_type(value, name), name=_key(name)) for name in sorted(names)]


def _has_public_data(value: Value) -> bool:
    if value.data is UNKNOWN or value.is_secret or value.resource_type:
        return False
    return value.is_null or value.null is Nullness.NEVER


def _data_outline(value: Value) -> Outline:
    if not _has_public_data(value):
        return f"({single_line(type_outline(value), _UNKNOWN_WIDTH)})"
    match value.data:
        case dict(attributes):
            return Group(
                "{", [Entry(_data_outline(member), name=_key(name)) for name, member in attributes.items()], "}"
            )
        case tuple(items):
            return _items_outline(items)
        case None | bool():
            return {None: "null", True: "true", False: "false"}[value.data]
        case int() | Decimal():
            return number_text(value.data)
    return string_code(str(value.data))


def _items_outline(items: Sequence[Value]) -> Outline:
    outlines = [_data_outline(item) for item in items]
    if len(items) > 2 and not items[0].is_wholly_known and len(set(map(str, outlines))) == 1:
        # Collapse unknown items that all look the same. For example, ten unknown strings become `[10 × (string)]`.
        return enclosed(f"[{len(items)} \N{MULTIPLICATION SIGN} ", outlines[0], "]")
    return Group("[", [Entry(outline) for outline in outlines], "]")


def _key(name: str) -> str:
    return name if is_name(name) else string_code(name)


def string_code(text: str) -> str:
    """Returns a string as an HCL literal on one line."""
    return visible(quoted(text).replace("${", "$${").replace("%{", "%%{"))
