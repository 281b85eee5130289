"""Fixes that convert an invalid `for_each` to a map or set.

The fix depends on the elements:

- Objects are keyed by one or two of their string attributes: `{ for o in var.hosts : o.name => o }`.
- Strings that are known before apply become a set: `toset(var.names)`.
- A set of numbers is keyed by those numbers: `{ for o in toset(var.ports) : o => o }`.
- Other elements, such as the IDs of new resources, can't be keys, so they become the values of a map. The map is keyed
  by resource name, as in `{ a = x.a.id, b = x.b.id }`, or by position, as in `{ for i, o in x : i => o.id }`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from splat_ls.base.record import Record, replace
from splat_ls.base.span import TextEdit
from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.identifiers import is_name
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Call,
    Expression,
    For,
    IndexStep,
    Node,
    Object,
    Traversal,
    Tuple,
    Variable,
    key_name,
    literal_text,
    reads_loop,
    unwrap,
)
from splat_ls.hcl.value.display import Detail, may_show
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Tristate, Value
from splat_ls.lint.fixes.fix import Fix, as_unsafe, guess
from splat_ls.lint.fixes.replace import element_name, replace_node
from splat_ls.lint.heuristics.key_order import numeric_key_uses
from splat_ls.lint.heuristics.nesting import is_nested_by_other_mistake
from splat_ls.terraform.index.declaration import block_address
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.definitions import through_locals
from splat_ls.terraform.semantic.readers import dependents, key_steps
from splat_ls.terraform.semantic.references import BlockReference, block_reference
from splat_ls.terraform.semantic.self_references import is_evaluated_on_destroy
from splat_ls.terraform.semantic.splat_site import SplatRole
from splat_ls.terraform.semantic.splats import plain_splat, splats

_KEY_NAMES: Final = ("key", "name", "id")


def with_known_keys(context: NodeContext) -> Iterator[Fix | None]:
    """Yields the fixes that make a set of strings or a map whose keys are known before apply, best first."""
    value = context.value()
    element = value.each
    # Offer nothing for a sensitive value, because keys must not be derived from it.
    if value.sensitive_within is Tristate.YES:
        return
    if element.is_sequence and is_nested_by_other_mistake(context):
        return
    splat = plain_splat(context.unwrapped)
    if splat and not splat.each_code and splat.role is SplatRole.UNKNOWN and splat.in_plan.source_value.is_map:
        # The default of `var.untyped[*]` is a map, which `for_each` accepts as it is.
        yield replace_node(context, splat.source_code)
    match context.unwrapped.node:
        case Call(name="toset", arguments=(lists,)) if element.is_sequence:
            yield as_unsafe(replace_node(context, f"flatten({context.placed.text_of(lists)})", lists))
            return
    if names := _string_attributes(element):
        yield from _by_attribute(context, names)
        return
    if value.type.kind in (Kind.LIST, Kind.TUPLE) and _takes_key_for_position(context):
        yield _by_position(context, context.expression)
        return
    is_known = value.computed is element.computed is Tristate.NO
    if is_known and element.type.kind in (Kind.STRING, Kind.UNKNOWN):
        yield as_unsafe(replace_node(context, f"toset({context.text})"))
        return
    # Only key a set by its numbers, because the author of a list may want its duplicates.
    # For example, two disks can have the same size.
    is_set_of_numbers = is_known and element.type.kind is Kind.NUMBER and value.type.kind is Kind.SET
    # Skip a block that's still read by an index, because a number would silently become a key.
    # For example, with the keys 1, 2 and 3, the old `x[1]` would mean the first instance instead of the second.
    if is_set_of_numbers and not any(map(_may_be_index, _references_to_block(context))):
        name = element_name(context)
        by_number = replace_node(context, f"{{ for {name} in {context.text} : {name} => {name} }}")
        # Replace `each.key` too, because a key is a string. For example, `each.key == 0` would never be true.
        yield by_number and _with_values_for_keys(by_number, context)
    # The remaining fixes build a map with new keys, as in `{ for i, o in x : i => o.id }`. That works even for computed
    # elements, because `for_each` only needs to know the keys before apply.
    # Skip an `import` block: its `id` must be known before apply too, so `id = each.value` would still fail.
    # Also skip a block whose instances are read by key, because the new keys would break those references.
    if context.placed.blocks[0].type == "import" or _is_used_by_key(context):
        return

    inner = _without_wrappers(context.expression)
    fix = _by_name(context, inner) if isinstance(inner, Tuple) else _by_position(context, inner)
    if fix and not value.is_map:
        fix = _with_values_for_keys(fix, context)
    yield fix


def _takes_key_for_position(for_each: NodeContext) -> bool:
    """Returns whether the block uses `each.key` as a position in the list, as in `format("web-%02d", each.key)`."""
    uses = numeric_key_uses(for_each)
    if any(isinstance(use.consumer, IndexStep) for use in uses):
        # A key that indexes a list, as in `var.zones[each.key]`, is a position.
        return True
    # Other numeric uses only suggest a position if the elements aren't numbers themselves.
    # With `for_each = ["80", "443"]`, `tonumber(each.key)` is a port.
    return bool(uses) and not _holds_numbers(for_each)


def _holds_numbers(for_each: NodeContext) -> bool:
    default = for_each.in_plan.value()
    texts = [member.data for member in default.members if isinstance(member.data, str)]
    if texts:
        return all(text.isdecimal() for text in texts)
    return default.each.type.kind is Kind.NUMBER


def _with_values_for_keys(fix: Fix, for_each: NodeContext) -> Fix | None:
    """Extends `fix` to replace the block's `each.key` with `each.value`.

    With a set, `each.key` is the element. `fix` makes a map with new keys, so only `each.value` is still the element.
    None if the block uses `each.key` in a place where the engine forbids `each.value`.
    """
    steps = list(key_steps(for_each))
    if any(_can_only_read_key(step.placed) for step in steps):
        return None
    if not steps:
        return fix
    edits = [TextEdit(step.span(), ".value") for step in steps]
    return replace(fix, edits=tuple(sorted([*fix.edits, *edits])), place="and `each.value` for `each.key`")


def _can_only_read_key(placed: PlacedAttribute) -> bool:
    """Returns whether the engine allows `each.key` in an attribute, but not `each.value`."""
    _, *nested = placed.blocks
    if nested and nested[0].type == "lifecycle":
        return placed.attribute.name == "replace_triggered_by"
    return is_evaluated_on_destroy(placed)


def _is_used_by_key(context: NodeContext) -> bool:
    """Returns whether any code refers to an instance of the enclosing block by its key."""
    return any(use.is_direct and isinstance(use.key, IndexStep) for use in _references_to_block(context))


def _may_be_index(reference: BlockReference) -> bool:
    """Returns whether a reference is like `x[1]`, `x.1` or `x[var.untyped]`, but not like `x["443"]`."""
    if isinstance(reference.key, IndexStep):
        return reference.context.value(reference.key.key).type.kind is not Kind.STRING
    return reference.is_numeric


def _references_to_block(context: NodeContext) -> Iterator[BlockReference]:
    """Yields the references that apply a step to the enclosing block, also through a local."""
    address = block_address(context.placed.blocks[0])
    for _, _, placed in dependents(context.module, address or ""):
        for _, reader in AttributeContext(context.module, placed).nodes(Traversal):
            if (reference := block_reference(reader)) and reference.block.address == address:
                yield reference


def _string_attributes(element: Value) -> list[str]:
    """Returns the attributes of an object that can be keys: strings that are known before apply."""
    if element.type.kind is not Kind.OBJECT or not may_show(element, Detail.KEYS):
        return []
    members = zip(element.names or (), element.members, strict=True)
    return [name for name, member in members if member.type.kind is Kind.STRING and member.computed is Tristate.NO]


def _by_attribute(context: NodeContext, names: Sequence[str]) -> Iterator[Fix | None]:
    """Yields the fixes that turn a list of objects into a map, keyed by one or two of the attributes in `names`."""
    element = element_name(context)
    evident = [name for name in _KEY_NAMES if name in names]
    source = through_locals(context).node
    is_flattened = isinstance(source, Call) and source.name == "flatten"
    if "key" not in names and (pair := _attributes_of_nested_loops(source, names)):
        key = "/".join(f"${{{element}.{name}}}" for name in pair)
        yield replace_node(context, f'{{ for {element} in {context.text} : "{key}" => {element} }}')
    for name in evident[:1] or names:
        fix = replace_node(context, f"{{ for {element} in {context.text} : {element}.{name} => {element} }}")
        if is_flattened and name != "key":
            # A flattened list usually comes from nested loops, so an attribute such as `name` may repeat.
            # An attribute named `key` is assumed to be unique.
            yield guess(fix, "if it's unique")
        else:
            yield fix


def _attributes_of_nested_loops(rows: Node, names: Sequence[str]) -> tuple[str, str] | None:
    """Returns two attributes that together identify a row: one from the outer loop, and one from the inner loop.

    None unless `rows` is like `flatten([for team in … : [for user in … : { … }]])`.
    """
    match rows:
        case Call(name="flatten", arguments=(For(body=For(body=Object(items=items)) as inner) as outer,)):
            # Prefer attributes that are probably unique. In `{ role = user.role, user = user.name }`, that's `user`.
            best_first = sorted(items, key=lambda item: not _identifies_element(item.value))
            values = {name: item.value for item in best_first for name in names if key_name(item) == name}
            of_outer = [name for name, value in values.items() if reads_loop(value, outer)]
            of_inner = [name for name, value in values.items() if reads_loop(value, inner) and name not in of_outer]
            if of_outer and of_inner:
                return of_outer[0], of_inner[0]
    return None


def _identifies_element(value: Expression) -> bool:
    """Returns whether a value is a loop's variable, or its `key`, `name` or `id`."""
    match unwrap(value):
        case Traversal(source=Variable(), steps=(AttributeStep(name=name),)):
            return name in _KEY_NAMES
    return isinstance(unwrap(value), Variable)


def _by_name(context: NodeContext, brackets: Tuple) -> Fix | None:
    """Returns the fix that writes `[x.a.id, x.b.id]` as `{ a = x.a.id, b = x.b.id }`."""
    items = {_name_of(unwrap(item)): item for item in brackets.items}
    # Each item needs a unique name.
    # `x[0].id` has no name, and both items of `[x["eu"].id, y["eu"].id]` would be named `eu`.
    if None in items or len(items) < len(brackets.items):
        return None
    pairs = [f"{name} = {context.placed.text_of(item)}" for name, item in items.items()]
    return replace_node(context, f"{{ {', '.join(pairs)} }}")


def _name_of(item: Expression) -> str | None:
    """Returns `b` for `a.b.id`, and `k` for `a.b["k"].id`."""
    match item:
        case Traversal(source=Variable(name="data" | "ephemeral" | "resource")):
            steps = item.steps[1:]
        case Traversal(source=Variable()):
            steps = item.steps
        case _:
            return None
    match steps:
        case (AttributeStep(name=block_name), AttributeStep(), *_):
            return block_name
        case (AttributeStep(), IndexStep(key=key), *_) if (name := literal_text(key)) and is_name(name):
            return name
    return None


class _Loop(Record):
    """A list as a loop: `[for key, element in source : body if condition]`."""

    source: Expression
    element: str
    body: str
    key: str | None = None
    condition: Expression | None = None


def _as_loop(context: NodeContext, node: Expression) -> _Loop:
    """Returns the parts of a `for` or a splat. Any other list `x` is treated as `[for o in x : o]`."""
    if isinstance(node, For) and not node.grouping:
        body = context.placed.text_of(node.body)
        return _Loop(node.source, node.value_name, body, key=node.key_name, condition=node.condition)
    element = element_name(context)
    match splats(context.attribute.context_of(node)):
        case (splat,) if not splat.site.rest:
            return _Loop(splat.site.source, element, body=element + splat.each_code)
    return _Loop(node, element, body=element)


def _by_position(context: NodeContext, node: Expression) -> Fix | None:
    """Returns the fix that keys each element by its index, or by the key that it already has in a map.

    None for a set, or if the number of elements isn't known before apply.
    """
    loop = _as_loop(context, node)
    source = loop.source
    value = context.value(source)
    if value.type.kind is Kind.SET or value.length_computed is not Tristate.NO:
        return None
    match source:
        # For `values(x)[*].id`, loop over `x` itself, so that the new map has the keys of `x`.
        # Don't do that if the author wrote `for i, o in values(x)`, because `i` must stay a position.
        case Call(name="values", arguments=(map_,)) if not loop.key:
            source = map_
            value = context.value(source)

    key = loop.key or ("k" if value.is_map else "i")
    if key == loop.element:
        key = element_name(context)
    text_of = context.placed.text_of
    condition = f" if {text_of(loop.condition)}" if loop.condition else ""
    return replace_node(
        context, f"{{ for {key}, {loop.element} in {text_of(source)} : {key} => {loop.body}{condition} }}"
    )


def _without_wrappers(node: Expression) -> Expression:
    """Returns the `x` of `toset(sort(x))`, which has the same elements."""
    match unwrap(node):
        case Call(name=name, arguments=(inner,)) if has_trait(name, Trait.CONVERTS) or name in ("distinct", "sort"):
            return _without_wrappers(inner)
    return unwrap(node)
