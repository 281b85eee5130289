"""Follows a value forward: to the references that read it, and to where it ends up."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from itertools import chain

from splat_ls.base.span import Offset
from splat_ls.hcl.functions.signatures import Parameter, Trait, has_trait, signature
from splat_ls.hcl.syntax.items import PlacedAttribute, attributes_in
from splat_ls.hcl.syntax.nodes import (
    Binary,
    Call,
    Conditional,
    For,
    Object,
    ObjectItem,
    TemplateFor,
    Traversal,
    Tuple,
    Variable,
    step_name,
)
from splat_ls.hcl.value.type import MAPS, SEQUENCES
from splat_ls.hcl.value.value import Tristate
from splat_ls.terraform.index.declaration import Repetition, called_name, owner_address
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.expected_type import expectation
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.definitions import binding_iteration
from splat_ls.terraform.semantic.references import exact_address, leading_address


def readers(module: Module, address: str) -> Iterator[NodeContext]:
    """Yields the traversals in a module that start with an address, such as `local.ids[0]` for `local.ids`."""
    for _, _, placed in module.mentioning(address):
        yield from _references(AttributeContext(module, placed), address)


def readers_in_child(argument: AttributeContext) -> Iterator[NodeContext]:
    """Yields the traversals in the child module that read the variable that `argument` sets."""
    if child := argument.child:
        yield from readers(child, argument.child_variable)


def variable_uses(loop: NodeContext, name: str) -> Iterator[NodeContext]:
    """Yields the uses of one of a loop's variables."""
    assert isinstance(loop.node, For | TemplateFor)
    return _bound_uses(loop.attribute, name, source=loop.inside(loop.node.source))


def iterator_uses(for_each: NodeContext) -> Iterator[NodeContext]:
    """Yields the uses of the name that a `for_each` binds: `each`, or the iterator of a `dynamic` block."""
    block = for_each.placed.blocks[-1]
    name = block.iterator if block.type == "dynamic" else "each"
    for placed in iterating_attributes(for_each.placed):
        yield from _bound_uses(AttributeContext(for_each.module, placed), name, source=for_each.attribute.root)


def key_steps(for_each: NodeContext) -> Iterator[NodeContext]:
    """Yields the `.key` of each `each.key` in the block that a `for_each` repeats."""
    for use in iterator_uses(for_each):
        match use.consumer:
            case Traversal(steps=(step, *_)) if step_name(step) == "key":
                yield use.attribute.context_of(step)


def _bound_uses(attribute: AttributeContext, name: str, source: NodeContext) -> Iterator[NodeContext]:
    """Yields the uses of `name`, a variable of the loop or block that iterates over `source`. Skips shadowed uses."""
    for variable, use in attribute.nodes(Variable):
        # Skip the bare key of an object, because such a key is a string.
        # For example, only the second `user` in `{ user = user }` is a use.
        is_key = isinstance(use.consumer, ObjectItem) and use.consumer.key is variable
        if variable.name != name or is_key:
            continue
        iteration = binding_iteration(use)
        if iteration and iteration.source.identity == source.identity:
            yield use


def _references(attribute: AttributeContext, address: str) -> Iterator[NodeContext]:
    if attribute.takes_addresses:
        return
    for node, parents in attribute.placed.attribute.traversals.get(address, ()):
        yield NodeContext(attribute, node, parents)


def dependents(
    module: Module, address: str, passes_on: Callable[[PlacedAttribute], bool] = lambda _: True
) -> Iterator[tuple[str, Offset, PlacedAttribute]]:
    """Yields `(path, section_start, attribute)` for each attribute that reads an address, directly or indirectly.

    The search is breadth-first. It only continues to an attribute's readers if `passes_on(attribute)` is true.
    """
    waiting = [address]
    seen: set[tuple[str, Offset]] = set()
    for current in waiting:
        for path, start, placed in module.mentioning(current):
            location = (path, start + placed.start)
            if location in seen or not any(_references(AttributeContext(module, placed), current)):
                continue
            seen.add(location)
            yield path, start, placed
            following = readable_address(placed)
            if following and passes_on(placed):
                waiting.append(following)


def affected_attributes(
    attribute: AttributeContext, passes_on: Callable[[PlacedAttribute], bool] = lambda _: True
) -> Iterator[PlacedAttribute]:
    """Yields the attributes whose inference can change when `attribute` changes.

    These are the `dependents` of `attribute`. If `attribute` or a dependent is a `for_each`, the other attributes of
    that block are included too, because they can read `each`.
    """
    yield from iterating_attributes(attribute.placed)
    address = readable_address(attribute.placed)
    if address is None:
        return
    for _, _, placed in dependents(attribute.module, address, passes_on):
        if placed != attribute.placed:
            yield placed
            yield from iterating_attributes(placed)


def decides_instances(attribute: AttributeContext) -> bool:
    """Returns whether an attribute is a `count`, `for_each` or `enabled`, or can affect such an argument."""
    return any(repetition_of(placed) for placed in chain([attribute.placed], affected_attributes(attribute)))


def for_each_readers(attribute: AttributeContext) -> Iterator[NodeContext]:
    """Yields the value of each `for_each` that is `attribute` or reads `attribute`, also in `dynamic` blocks.

    OpenTofu's `enabled` counts too, because `enabled` also refuses a sensitive value. `count` doesn't.
    """
    return (root for root in repetition_readers(attribute) if repetition_of(root.placed) is not Repetition.COUNT)


def repetition_readers(attribute: AttributeContext) -> Iterator[NodeContext]:
    """Like `for_each_readers`, but also yields the value of each `count`.

    The search follows locals, the arguments of module calls, and an argument of `terraform_data` that's read back.
    Any output of a called module is assumed to depend on each argument of the call.
    """
    waiting = [attribute]
    seen = set()
    for current in waiting:
        if current.identity in seen:
            continue
        seen.add(current.identity)
        if current.root.is_for_each or repetition_of(current.placed):
            yield current.root
        elif address := readable_address(current.placed):
            name = current.placed.attribute.name
            waiting += [use.attribute for use in readers(current.module, address) if name in use.text]
        elif call := called_name(current.placed):
            waiting += [use.attribute for use in readers_in_child(current)]
            waiting += [use.attribute for use in readers(current.module, f"module.{call}")]


def iterating_attributes(for_each: PlacedAttribute) -> Iterator[PlacedAttribute]:
    """Yields the other attributes of the block that a `for_each` repeats, in source order.

    Yields nothing if the given attribute isn't a block's `for_each`.
    """
    *outer, block = for_each.blocks
    if for_each.attribute.name != "for_each" or block.type == "locals":
        return
    for placed in sorted(attributes_in(block, tuple(outer)), key=lambda placed: placed.start):
        if placed.start != for_each.start:
            yield placed


def readable_address(placed: PlacedAttribute) -> str | None:
    """Returns the address whose value depends on this attribute, or None if there's no such address.

    For example, that's `local.ids` for the local `ids`, and `aws_instance.web` for that resource's `count`.
    It's None for an ordinary argument such as `ami`, because `aws_instance.web.ami` isn't inferred from the argument.
    The arguments of `terraform_data` are an exception: its `output` is inferred from its `input`.
    """
    if placed.blocks[0].type == "locals" or repetition_of(placed) or _is_stored(placed):
        return owner_address(placed)
    return None


def direct_uses(context: NodeContext) -> Iterator[NodeContext]:
    """Like `final_uses`, but follows a value only through locals, not through expressions such as `concat(x, y)`."""
    return final_uses(context, passes_on=lambda _: False)


def final_uses(context: NodeContext, passes_on: Callable[[NodeContext], bool] | None = None) -> Iterator[NodeContext]:
    """Yields the nodes at which a value is consumed, following it through locals and expressions that pass it on.

    `passes_on(use)` decides whether to follow the value into the consumer of `use`. It defaults to
    `is_kept_by_consumer`.
    """
    passes_on = passes_on or is_kept_by_consumer
    waiting = [context]
    seen = set()
    while waiting:
        use = waiting.pop().outer
        address = f"local.{use.placed.attribute.name}"
        if use.consumer:
            if passes_on(use):
                waiting.append(use.parent)
            else:
                yield use
        elif use.placed.blocks[0].type != "locals":
            yield use
        elif address not in seen:
            seen.add(address)
            # A local that selects a part of the value, like `first = local.ids[0]`, is a use itself. Its readers are
            # still followed, because they receive that part.
            if use.attribute is not context.attribute and picks_part(use):
                yield use
            waiting += readers(use.module, address)


def uses_across_calls(context: NodeContext, passes_on: Callable[[NodeContext], bool]) -> Iterator[NodeContext]:
    """Like `final_uses`, but follows the argument of a module call to its uses in the called module.

    Of a module's calls with identical arguments, only one is followed, because the others have the same uses.
    For example, ten levels of three such calls each have 59,049 paths. `MAX_NESTED_CALLS` limits the other calls.
    """
    # Each entry has a node, and the arguments of the calls that lead to that node.
    waiting: list[tuple[NodeContext, Hashable]] = [(context, ())]
    seen = set()
    for start, outer_calls in waiting:
        for use in final_uses(start, passes_on):
            called = None if use.consumer or repetition_of(use.placed) else use.attribute.called
            if called is None:
                yield use
                continue
            calls = outer_calls, use.placed.blocks[0].attribute_texts
            variable = use.attribute.child_variable
            if use.guard.reach is not Tristate.NO and (calls, variable) not in seen:
                seen.add((calls, variable))
                waiting += [(reader, calls) for reader in readers(called, variable)]


def picks_part(reader: NodeContext) -> bool:
    """Returns whether a node is a reference with more steps after its address."""
    node = reader.unwrapped.node
    return leading_address(node) is not None and exact_address(node) is None


def is_kept_by_consumer(use: NodeContext) -> bool:
    """Returns whether a value's consumer just passes it on, as in `concat(x, y)`, `on ? x : y` or `{ a = x }`.

    Functions that sort, such as `toset`, are an exception, so that `final_uses` stops at them. For example,
    `needs_original_order` has to see the call in `toset(x[*].id)` to know that a fix may reorder the IDs.
    """
    match use.consumer:
        case Call(name=name):
            return has_trait(name, Trait.KEEPS_ELEMENTS, Trait.FLATTENS) and not has_trait(name, Trait.SORTS)
        case Conditional(condition=condition):
            return use.node is not condition
        case For(body=body):
            return use.node is body
    return isinstance(use.consumer, Tuple | Object | ObjectItem)


def whole_sum(term: NodeContext) -> NodeContext:
    """Returns the whole sum that a node is a term of: `a + (b + c)` for `b`. Outside a sum, returns the node."""
    match term.consumer:
        case Binary(operator="+"):
            return whole_sum(term.outer.parent)
    return term


def parameter_for(argument: NodeContext) -> Parameter | None:
    """Returns the parameter of a built-in function that a node is passed to."""
    call = argument.consumer
    if not isinstance(call, Call) or (known := signature(call.name)) is None:
        return None
    parameters = known.parameters_for(len(call.arguments))
    return parameters[call.arguments.index(argument.outer.node)] if parameters else None


def takes_collection(use: NodeContext) -> bool:
    """Returns whether the code around a node requires a list, set or map."""
    match use.consumer:
        case For() | TemplateFor():
            return use.consuming_loop is not None
        case Traversal() | Call(expand=True):
            return True
        case Call():
            # The parameter has to require a collection, as in `join`. `jsonencode` accepts anything.
            parameter = parameter_for(use)
            return parameter is not None and bool(parameter.type.kinds & (SEQUENCES | MAPS))
        case None:
            return bool(expectation(use.module, use.placed).type.kinds & (SEQUENCES | MAPS))
    return False


def is_opaque(use: NodeContext) -> bool:
    """Returns whether the expected type at `use` is unknown, as in `jsonencode` or an argument of a remote module.

    A local or an output doesn't count, because it expects nothing itself. It only hands the value to its readers.
    """
    if isinstance(use.consumer, Call):
        return has_trait(use.consumer.name, Trait.SERIALIZES) or signature(use.consumer.name) is None
    if use.consumer or use.placed.blocks[0].type in ("locals", "output"):
        return False
    if use.attribute.takes_addresses:
        return False  # An attribute such as `depends_on` only names a block, and doesn't read the block's value.
    expected = expectation(use.module, use.placed).type
    if not expected.kinds:
        return True
    # A collection type is opaque if its element type is unknown, as in `list(any)`.
    return expected.element is not None and not expected.element.kinds


def _is_stored(placed: PlacedAttribute) -> bool:
    """Returns whether an attribute belongs to `terraform_data`, whose arguments can be read back unchanged."""
    return len(placed.blocks) == 1 and placed.blocks[0].labels[:1] == ("terraform_data",)
