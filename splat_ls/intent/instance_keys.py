"""Infers the intended instance key of a reference."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from splat_ls.functions.signatures import Trait, has_trait
from splat_ls.intent.switches import is_0_or_1, is_on
from splat_ls.module.module import Module
from splat_ls.module.resolve import repeating_blocks
from splat_ls.semantic.context import AttributeContext, NodeContext
from splat_ls.semantic.definitions import Iteration, argument_context, iterations, through_locals
from splat_ls.semantic.optional_collections import optional_collection
from splat_ls.semantic.references import canonical, definition, exact_address, prefix, whole_block
from splat_ls.sources.declaration import Declaration, Repetition
from splat_ls.splat.from_for import steps_from
from splat_ls.splat.site import splat_sites, step_name
from splat_ls.syntax.items import attributes_in
from splat_ls.syntax.nodes import (
    Call,
    Conditional,
    Expression,
    For,
    IndexStep,
    Traversal,
    Variable,
    has_splat,
    unwrap,
    walk,
)
from splat_ls.text.plurals import is_plural
from splat_ls.value.equality import quoted

_MAX_STEPS: Final = 10
"""How many blocks and local values in a row are followed."""


def own_keys(context: NodeContext, collection: Expression) -> Iterator[str]:
    """Yields the keys of the element that belongs to the instance, loop or condition around a node, best first."""
    module = context.module
    block = whole_block(context, collection)
    if block is None:
        if canonical(module, counted_list(context)) == canonical(module, collection):
            yield "count.index"  # `count = length(var.hosts)`
        return

    has_one_instance = module.instances(block).length == 1
    if block.repetition is Repetition.COUNT:
        if has_same_count(context, block):
            yield "count.index"
        if has_one_instance or is_on(context, block):
            yield "0"
    elif block.repetition is Repetition.FOR_EACH:
        for iteration in iterations(context):
            if key := _key_in_step(iteration, block):
                yield key
        if has_one_instance:
            yield from known_keys(module, block)


def likely_keys(context: NodeContext, collection: Expression) -> Iterator[str]:
    """Yields the keys that the code around a node suggests for a collection, though they may not exist."""
    if key := _key_of_neighbors(context, collection):
        yield key
        return
    block = whole_block(context, collection)
    if block is None:
        return
    # Two blocks often repeat in step, although their `count` or `for_each` is spelled differently.
    if _may_share_keys(context, block):
        yield "each.key"
    if _may_share_numbers(context, block):
        yield "count.index"


def _may_share_numbers(context: NodeContext, block: Declaration) -> bool:
    """Returns whether a block and the one around a node both number their instances with `count`."""
    ours = own_repetition(context, Repetition.COUNT)
    theirs = block.expression("count")
    if ours is None or theirs is None:
        return False
    # `count = var.on ? 1 : 0` doesn't number anything.
    return not is_0_or_1(context.module, ours) and not is_0_or_1(context.module, theirs)


def _may_share_keys(context: NodeContext, block: Declaration) -> bool:
    """Returns whether a block and the one around a node take keys of the same form from the same collection.

    One over `var.subnets` has other keys than one over `var.route_tables`. So has `"${disk.name}-${role}" => …`.
    """
    theirs = argument_context(context.module, block, "for_each")
    ours = next((iteration.source for iteration in iterations(context) if iteration.names == ("each",)), None)
    if ours is None or theirs is None:
        return False
    our_keys = _default_keys(ours)
    if our_keys and our_keys <= _default_keys(theirs):
        return True  # Two variables whose defaults both have "eu" and "us".
    return not _key_origins(ours).isdisjoint(_key_origins(theirs))


def _default_keys(for_each: NodeContext) -> set[str]:
    """Returns the keys that a `for_each` is known to have with the defaults."""
    default = for_each.in_plan.value()
    return set(default.names or [member.data for member in default.members if isinstance(member.data, str)])


def _key_origins(for_each: NodeContext) -> set[object]:
    """Returns the collections whose keys, or some of them, a `for_each` has."""
    module = for_each.module
    origins = set(_key_sources(module, for_each.expression, allows_filters=True))
    source = through_locals(for_each)
    match source.node:
        case For(key=key) as loop if key:
            # `{ for o in var.hosts : o.name => … }`, whatever the variable's name, the values and the filter.
            steps = steps_from(unwrap(key), loop, source.source_text)
            if steps is not None:
                origins.add((canonical(module, loop.source), steps))
    return origins


def _key_of_neighbors(context: NodeContext, collection: Expression) -> str | None:
    """Returns the key with which all other references in a block index a collection: `x[each.value.network]`."""
    block = context.placed.blocks[0]
    if block.type == "locals" or not isinstance(collection, Traversal):
        return None
    at = len(collection.steps)
    wanted = canonical(context.module, collection)
    keys = set()
    for placed in attributes_in(block):
        for node, other in AttributeContext(context.module, placed).nodes(Traversal):
            match node.steps[at:]:
                case (IndexStep(key=key), *_) if canonical(context.module, prefix(node, at)) == wanted:
                    if node is not context.node and _binds_same_names(key, context, other):
                        keys.add(other.one_line_of(key))
    return keys.pop() if len(keys) == 1 else None


def _binds_same_names(key: Expression, here: NodeContext, there: NodeContext) -> bool:
    """Returns whether a key can be copied to another place. That of `[for k in … : x[k]]` can't leave its loop."""
    names = [node.name for node in walk(key) if isinstance(node, Variable)]
    return all(here.binds(name) == there.binds(name) for name in names)


def known_keys(module: Module, block: Declaration) -> list[str]:
    """Returns the keys of a block's instances as code, if they're known. Secret keys never are."""
    names = module.instances(block).names or ()
    return [quoted(name).replace("${", "$${").replace("%{", "%%{") for name in names]


def own_repetition(context: NodeContext, repetition: Repetition) -> Expression | None:
    """Returns the `count` or `for_each` of the block around a node, if the node is evaluated for its instances."""
    blocks = repeating_blocks(context.placed)
    return blocks[0].expression(repetition.value) if blocks else None


def is_nested_block(context: NodeContext, collection: Expression) -> bool:
    """Returns whether a list is a nested block of a resource, like `root_block_device`. Most occur only once."""
    if not isinstance(collection, Traversal):
        return False
    name = step_name(collection.steps[-1]) or ""
    if is_plural(name) and not name.endswith(("details", "options", "settings")):
        return False  # There are many `routes`, but `metadata_options` occurs once.
    owner = context.value(prefix(collection, len(collection.steps) - 1))
    if has_splat(collection):
        return owner.each.has_schema  # `x[*].root_block_device`
    return owner.has_schema and context.value(collection).each.is_map


# -------------------------------------------------------------------------------------------- count


def has_same_count(context: NodeContext, block: Declaration) -> bool:
    """Returns whether the block around a node has as many instances as another one."""
    counted = counted_list(context)
    if counted and whole_block(context, counted) is block:
        return True  # `count = length(aws_instance.web)`
    module = context.module
    ours = definition(module, own_repetition(context, Repetition.COUNT))
    theirs = definition(module, block.expression("count"))
    return ours is not None and canonical(module, ours) == canonical(module, theirs)


def counted_list(context: NodeContext) -> Expression | None:
    """Returns `x` if the block around a node has `count = length(x)` or `count = length(x[*].a)`."""
    match definition(context.module, own_repetition(context, Repetition.COUNT)):
        case Call(name="length", arguments=(argument,)):
            if isinstance(argument, Traversal) and (sites := splat_sites(argument)) and not sites[0].rest:
                return sites[0].source
            return argument
    return None


# ----------------------------------------------------------------------------------------- for_each


def _key_in_step(iteration: Iteration, block: Declaration) -> str | None:
    """Returns the code of an iteration's key, if it iterates over all or some keys of a block with `for_each`."""
    module = iteration.source.module
    ours = _key_sources(module, iteration.source.expression, allows_filters=True)
    theirs = _key_sources(module, block.expression("for_each"), allows_filters=False)
    if set(ours).isdisjoint(theirs):
        return None
    if iteration.names != ("each",) and iteration.source.value().is_sequence:
        return iteration.element_code  # `for zone in var.zones`, and the block has `toset(var.zones)`.
    return iteration.key_code


def _key_sources(module: Module, node: Expression | None, *, allows_filters: bool) -> Iterator[object]:
    """Yields an expression, and those that it takes its keys from, in canonical form."""
    for _ in range(_MAX_STEPS):
        node = definition(module, node)
        yield canonical(module, node)
        match node:
            case Call(name=name, arguments=(inner,)) if has_trait(name, Trait.KEEPS_KEYS):
                node = inner
            case For(key=Variable(name=name)) if name == node.key_name and (allows_filters or not node.condition):
                node = node.source  # `{ for key, site in var.sites : key => site.name }`
            case Conditional() if allows_filters and (optional := optional_collection(module, node)):
                node = optional.collection  # `var.on ? var.sites : {}`
            case _ if (block := module.declaration(exact_address(node))) and "for_each" in block.arguments:
                node = block.expression("for_each")  # `for_each = aws_vpc.site`
            case _:
                return
