"""Follows a value backward: to the locals, loops and `for_each` arguments that it comes from."""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum
from itertools import islice
from typing import TypeAlias

from splat_ls.base.record import Record, replace
from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.syntax.nodes import (
    Call,
    Conditional,
    Expression,
    For,
    IndexStep,
    Traversal,
    Variable,
    children,
    step_name,
    walk,
)
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.index.file_names import is_linted
from splat_ls.terraform.module.block_scope import repeating_blocks
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.optional_collections import is_empty_collection, optional_collection
from splat_ls.terraform.semantic.references import defining_local, local_of, prefix, resolved_path


class Iteration(Record):
    """A `for`, a `dynamic` block or a block with `for_each`, as the code inside it sees it."""

    source: NodeContext
    """The collection that's iterated over."""
    names: tuple[str, ...]
    """The names that the iteration binds: loop variables, an iterator, or `each`."""
    key_code: str | None
    """The code for the current key, such as `k` or `each.key`. None for a `for` with only one variable."""
    element_code: str
    """The code for the current element, such as `v` or `each.value`."""

    @property
    def is_block(self) -> bool:
        return not self.source.parents


class _Any(Enum):
    """A step to an arbitrary part of a collection."""

    ELEMENT = "any element"
    KEY = "any key"


class _IndexInto(Record):
    """A step that indexes a collection with the value so far, such as the step from `k` to `var.sites[k]`."""

    collection: tuple[object, ...]
    """The collection's `resolved_path`."""


_Path: TypeAlias = list[str | _Any | _IndexInto]
"""The steps that lead from a value to one of its parts. A string reads the attribute of that name."""


def iterations(context: NodeContext) -> Iterator[Iteration]:
    """Yields the iterations around a node, innermost first."""
    for loop in reversed(context.enclosing_loops):
        source = context.attribute.context_of(loop.source)
        yield Iteration(source, loop.names, key_code=loop.key_name, element_code=loop.value_name)

    blocks = repeating_blocks(context.placed)
    for depth in range(len(blocks), 0, -1):
        block = blocks[depth - 1]
        name = "each" if depth == 1 else block.iterator
        for start, attribute in block.attributes:
            if attribute.name == "for_each" and attribute.recovered:
                for_each = AttributeContext(context.module, PlacedAttribute(attribute, start, blocks[:depth]))
                yield Iteration(for_each.root, (name,), key_code=f"{name}.key", element_code=f"{name}.value")


def binding_iteration(context: NodeContext) -> Iteration | None:
    """Returns the iteration that binds a node's first name, such as the `each` of `each.value.id`."""
    match context.node:
        case Variable(name=name) | Traversal(source=Variable(name=name)):
            return next((iteration for iteration in iterations(context) if name in iteration.names), None)
    return None


def argument_context(module: Module, declaration: Declaration, name: str) -> NodeContext | None:
    """Returns the value of a declaration's argument. None if it's missing, doesn't parse, or is in JSON."""
    placed = declaration.placed(name)
    if placed is None or placed.attribute.recovered is None or not is_linted(declaration.path):
        return None
    if declaration.block.type == "locals":
        # Fill in the local's offset within its section, so that a fix can edit the local.
        # `Declaration.placed` leaves that offset at 0, because evaluation doesn't need it.
        placed = replace(placed, start=declaration.start)
    return AttributeContext(module, placed).root.unwrapped


def through_locals(context: NodeContext) -> NodeContext:
    """Follows `local.x` to the expression that defines it, through any aliases. Other nodes are only unwrapped."""
    context = context.unwrapped
    local = defining_local(context.module, context.node)
    if local is None:
        return context
    return argument_context(context.module, local, "value") or context


def upstream(context: NodeContext) -> Iterator[NodeContext]:
    """Yields the expressions that a node's value may be built from, nearest first, starting with the node itself."""
    waiting = [context]
    seen = set()
    for current in waiting:
        if current.identity in seen:
            continue
        seen.add(current.identity)
        if isinstance(current.node, Expression):
            yield current
        waiting += [current.inside(child) for child in children(current.node)]
        if iteration := binding_iteration(current):
            waiting.append(iteration.source)
        elif local := local_value(current):
            waiting.append(local)


def local_value(reference: NodeContext) -> NodeContext | None:
    """Returns the expression that defines the local in `reference`.

    For example, given `locals { x = [1, 2] }`, the result for `local.x[0]` is `[1, 2]`.
    """
    local = local_of(reference.module, reference.node)
    if local is None:
        return None
    return argument_context(reference.module, local, "value")


def passed_filters(reference: NodeContext) -> Iterator[tuple[NodeContext, str, list[str]]]:
    """Yields `(condition, loop variable, attribute names)` for each `if` of a `for` that a node's value has passed.

    For example, `each.value.hosts` gives `(s.public, "s", ["hosts"])` in a block with
    `for_each = { for k, s in var.sites : k => s if s.public }`.
    """
    waiting: list[tuple[NodeContext, _Path]] = [(reference, [])]
    for context, path in islice(waiting, 100):  # The limit ends a cycle of locals.
        loop = context.consuming_loop
        names = [step for step in path if isinstance(step, str)]
        if isinstance(loop, For) and loop.condition and path == [_Any.ELEMENT, *names]:
            yield context.attribute.context_of(loop.condition), loop.value_name, names
        waiting += _copied_from(through_locals(context), path)


def _copied_from(context: NodeContext, path: _Path) -> Iterator[tuple[NodeContext, _Path]]:
    """Follows the part of a node's value at `path` one step backward, and yields `(node, path)` for the same part.

    For example, the `hosts` of `each.value` is at the path `[_Any.ELEMENT, "hosts"]` of the block's `for_each`.
    """
    iteration = binding_iteration(context)
    match context.node, path:
        case _ if iteration and context.text == iteration.element_code:
            yield iteration.source, [_Any.ELEMENT, *path]
        case _, [indexed, *rest] if iteration and context.text == iteration.key_code:
            # A key only stands for its element in its own collection, as in `[for k, s in var.sites : var.sites[k]]`.
            is_own = indexed == _IndexInto(resolved_path(context.module, iteration.source.expression))
            yield iteration.source, [_Any.ELEMENT, *rest] if is_own else [_Any.KEY, *path]
        case Traversal(steps=(*earlier, last)) as node, _:
            owner = prefix(node, len(earlier))
            yield context.inside(owner), [step_name(last) or _Any.ELEMENT, *path]
            # Don't follow the index of a collection that a loop variable names, because that name may be shadowed.
            # For example, two loops can each have their own `group.sites`.
            has_loop_variable = any(binding_iteration(context.inside(part)) for part in walk(owner))
            if isinstance(last, IndexStep) and not has_loop_variable:
                yield context.inside(last.key), [_IndexInto(resolved_path(context.module, owner)), *path]
        case (For(key=kept), [_Any.KEY, *rest]) | (For(body=kept, grouping=False), [_, *rest]) if kept:
            yield context.inside(kept), rest  # In brackets, `key` is None: the keys are new positions.
        case Call(name="toset", arguments=(inner,), expand=False), [_, *rest]:
            yield context.inside(inner), [_Any.ELEMENT, *rest]  # The keys of a set are its elements.
        case Call(name="merge", arguments=arguments, expand=False), [str(name), *_]:
            if source := _merged_from([context.inside(argument) for argument in arguments], name):
                yield source, path
        case Call(name=name, arguments=(inner, *others), expand=False), _ if has_trait(name, Trait.KEEPS_ELEMENTS):
            # Don't follow a key, because functions such as `values` renumber the elements.
            # Other arguments must be empty, because their elements haven't passed the filter: `concat(x, var.more)`.
            if path[:1] != [_Any.KEY] and all(is_empty_collection(context.module, other) for other in others):
                yield context.inside(inner), path
        case node, _ if optional := optional_collection(context.module, node):
            yield context.inside(optional.collection), path


def _merged_from(arguments: list[NodeContext], name: str) -> NodeContext | None:
    """Returns the argument of `merge` that surely gives an attribute, like `s` in `merge(s, { key = k }).hosts`."""
    candidates = [argument for argument in arguments if _may_have(argument, name)]
    if not candidates:
        return None
    # The last candidate must surely have the attribute, because an earlier one gives the attribute otherwise.
    # For example, the `a` of `merge(var.sites, local.filtered)` may come from `var.sites`.
    last = candidates[-1]
    is_sure = last.value().possible_names is not None and not isinstance(through_locals(last).node, Conditional)
    return last if is_sure or len(candidates) == 1 else None


def _may_have(argument: NodeContext, name: str) -> bool:
    names = argument.value().possible_names
    return names is None or name in names
