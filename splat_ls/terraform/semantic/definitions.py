"""Follows a value backward: to the locals, loops and `for_each` arguments that it comes from."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.base.record import Record, replace
from splat_ls.hcl.syntax.items import PlacedAttribute
from splat_ls.hcl.syntax.nodes import Expression, Traversal, Variable, children
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.index.file_names import is_linted
from splat_ls.terraform.module.block_scope import repeating_blocks
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.references import defining_local, local_of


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
