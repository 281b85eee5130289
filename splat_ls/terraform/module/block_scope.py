"""Name resolution: the scope and the reachability of an attribute, from the module and the blocks around it."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from typing import Final

from splat_ls.base.queries import ANY_EDIT
from splat_ls.base.record import Record, field
from splat_ls.hcl.evaluate.inference import Inference
from splat_ls.hcl.syntax.items import Block, PlacedAttribute, attributes_in
from splat_ls.hcl.value.guard import UNGUARDED, Guard, GuardKind
from splat_ls.hcl.value.number import UNKNOWN_NUMBER
from splat_ls.hcl.value.type import STRING, Kind
from splat_ls.hcl.value.value import Value, object_value, repeated_value, unknown_value
from splat_ls.terraform.index.declaration import Declaration, Repetition, block_address, owner_address
from splat_ls.terraform.index.template_file import TemplateCall
from splat_ls.terraform.module.instances import has_instances, iterator_value
from splat_ls.terraform.module.module import Module

REPEATED_BLOCKS: Final = frozenset({"resource", "data", "ephemeral", "module", "import", "provider", "action"})

_COUNT: Final = object_value({"index": UNKNOWN_NUMBER})


class BlockScope(Record):
    """The names and conditions that an attribute gets from its enclosing blocks."""

    bound: Mapping[str, Value] = field(default_factory=dict)
    """The values of `each`, `count`, iterators of `dynamic` blocks, or a template's variables, by name."""
    guard: Guard = field(default_factory=lambda: UNGUARDED)
    """The condition for the attribute to be evaluated: every enclosing block must have an instance."""


def repetition_of(placed: PlacedAttribute) -> Repetition | None:
    """Returns the `Repetition` if `placed` is a top-level block's `count`, `for_each` or `enabled`, otherwise None."""
    name = placed.attribute.name
    blocks = placed.blocks
    if blocks[0].type not in REPEATED_BLOCKS:
        return None
    if name == "enabled":
        repeats = len(blocks) == 2 and blocks[1].type == "lifecycle"
    else:
        repeats = len(blocks) == 1 and name in ("count", "for_each")
    return Repetition(name) if repeats else None


def repeating_blocks(placed: PlacedAttribute) -> tuple[Block, ...]:
    """Returns the enclosing blocks that can repeat an attribute, outermost first.

    The result runs from the top-level block to the innermost `dynamic` block whose iterator is in scope. It's empty for
    a local, and for a top-level block's `count`, `for_each` or `enabled`, which are only evaluated once.
    """
    if repetition_of(placed) or placed.blocks[0].type == "locals":
        return ()
    blocks = placed.blocks
    # Skip the block that directly contains the attribute, because a `dynamic` block doesn't repeat its own arguments,
    # such as `for_each`. The exception is `labels`, which can read the iterator.
    # An attribute in `content` is still repeated: only `content` is skipped, not the `dynamic` block around it.
    if placed.attribute.name != "labels":
        blocks = blocks[:-1]
    dynamic_depths = [depth for depth, block in enumerate(blocks, 1) if block.type == "dynamic"]
    return placed.blocks[: max(dynamic_depths, default=1)]


def repetition_arguments(module: Module, blocks: tuple[Block, ...]) -> Iterator[PlacedAttribute]:
    """Yields each `count`, `for_each` or `enabled` of `blocks`, a result of `repeating_blocks`, outermost first."""
    if blocks and (placed := _top_level_repetition(module, blocks[0])):
        yield placed
    for depth, block in enumerate(blocks[1:], 2):
        if block.type == "dynamic" and (for_each := block.attribute("for_each")):
            yield PlacedAttribute(for_each, start=0, blocks=blocks[:depth])


def scope_inside(
    module: Module, blocks: tuple[Block, ...], infer: Callable[[Module, PlacedAttribute], Inference]
) -> BlockScope:
    """Returns the scope inside `blocks`, a result of `repeating_blocks`. The scope covers all instances at once."""
    if blocks and isinstance(blocks[0], TemplateCall):
        return _template_scope(blocks[0], infer(module, blocks[0].caller))
    bound: dict[str, Value] = {}
    guard = UNGUARDED
    for placed in repetition_arguments(module, blocks):
        block = placed.blocks[-1]
        repetition = Repetition(placed.attribute.name)
        value = infer(module, placed).value
        guard = Guard(
            GuardKind.BLOCK, has_instances(repetition, value), outer=guard, condition=placed.attribute.recovered
        )
        if block.type == "dynamic":
            bound[block.iterator] = iterator_value(value)
        elif repetition is Repetition.FOR_EACH:
            bound["each"] = _each(block, for_each=value)
        elif repetition is Repetition.COUNT:
            bound["count"] = _COUNT
    return BlockScope(bound, guard)


def _template_scope(block: TemplateCall, inference: Inference) -> BlockScope:
    """Binds a template's variables to what its call passes. The conditions around the call also guard the template."""
    passed = inference.value_of(block.call.arguments[1]) or unknown_value()
    bound = {name: passed.member(name) or unknown_value() for name in block.template.variables}
    return BlockScope(bound, inference.guard_of(block.call))


def output_names(module: Module) -> list[str]:
    return [address.removeprefix("output.") for address in module.addresses if address.startswith("output.")]


def iterator_names(placed: PlacedAttribute) -> list[str]:
    """Returns the iterators of `dynamic` blocks that an attribute can read, outermost first."""
    return [block.iterator for block in repeating_blocks(placed) if block.type == "dynamic"]


def resource_of_self(module: Module, placed: PlacedAttribute) -> Declaration | None:
    """Returns the resource that `self` refers to in a nested block. None if the attribute doesn't use `self`."""
    is_nested_in_resource = len(placed.blocks) > 1 and len(placed.blocks[0].labels) == 2
    if not is_nested_in_resource or "self" not in placed.attribute.text or repetition_of(placed):
        return None
    return module.declaration(owner_address(placed))


def _each(block: Block, for_each: Value) -> Value:
    if block.type != "import" and for_each.type.kind in (Kind.LIST, Kind.TUPLE):
        # Treat a list as a map with unknown keys. Only `import` accepts a list for `for_each`. In other blocks the list
        # is a mistake, so don't conclude that `each.key` is a number.
        for_each = repeated_value(Kind.MAP, for_each.each)
    return iterator_value(for_each, key_type=STRING)


def _top_level_repetition(module: Module, block: Block) -> PlacedAttribute | None:
    if block.type not in REPEATED_BLOCKS:
        return None
    # A block such as `import` has no address to depend on. So look up `ANY_EDIT`, just to record that dependency.
    declaration = module.declaration(block_address(block) or ANY_EDIT)
    if declaration:
        # Read the argument from the declaration instead of `block`, because an override file may set it.
        return declaration.placed(declaration.repetition.value)
    return next(filter(repetition_of, attributes_in(block)), None)
