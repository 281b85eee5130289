"""Resolves references: to blocks and their instances, and through locals."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from typing import Final

from splat_ls.base.record import Record
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Call,
    Expression,
    IndexStep,
    LegacyIndexStep,
    Node,
    Number,
    Step,
    Traversal,
    Unary,
    Variable,
    leading_names,
    step_name,
    unwrap,
    walk,
)
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.hcl.syntax.used_names import address_of
from splat_ls.hcl.value.type import Kind
from splat_ls.terraform.index.declaration import Declaration, Repetition
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.splats import Splat

_NOT_BLOCKS: Final = frozenset({"var", "local", "each", "self", "count", "path", "terraform", "tofu", "output", "run"})


class BlockReference(Record):
    """A traversal that applies a step to a whole block, like the `[0]` of `aws_instance.web[0].id`."""

    context: NodeContext
    node: Traversal
    block: Declaration
    at: int
    """The position in `node.steps` of the first step after the block, such as `[0]`, `.id` or `[*]`."""
    is_direct: bool
    """Whether `node` starts with the block's own address. False for `local.servers[0]` and `(aws_instance.web)[0]`."""

    @property
    def key(self) -> Step:
        return self.node.steps[self.at]

    @property
    def instances(self) -> Expression:
        """The traversal up to the key."""
        return prefix(self.node, self.at)

    @property
    def lacks_index(self) -> bool:
        """Whether the reference is like `x.id`, although `x` has `count`."""
        return self.block.repetition is Repetition.COUNT and isinstance(self.key, AttributeStep)

    @property
    def is_checked_statically(self) -> bool:
        """Whether the engine checks the key against the block's `count` or `for_each` before it evaluates anything.

        `try` can't catch an error from that check. For example, `try(aws_instance.web.id, "")` fails if `web` has
        `count`.

        The check only covers a literal key right after the block's own address, and doesn't cover module calls.
        So `try` does catch the same mistake in `local.servers.id` or `module.web.id`.
        """
        number = number_of(self.key)
        # A negative index isn't a literal, because HCL parses `-1` as a negation.
        is_literal = step_name(self.key) is not None or (number is not None and number >= 0)
        return self.is_direct and is_literal and self.block.block.type != "module"

    @property
    def is_numeric(self) -> bool:
        """Whether the key is a number.

        If the key is a loop variable of unknown type, defaults and tfvars decide. For example, the `i` of
        `for i, v in var.untyped` is a number if the default is a list.
        """
        if not isinstance(self.key, IndexStep):
            return isinstance(self.key, LegacyIndexStep)
        index = self.context.attribute.context_of(self.key.key)
        if isinstance(index.node, Variable):
            return index.likely_kinds() == {Kind.NUMBER}
        return index.value().type.kind is Kind.NUMBER

    @property
    def block_code(self) -> str:
        return self.context.source_text[self.node.start : self.key.start].rstrip()

    def steps_code(self, skip: int = 0, end: int | None = None) -> str:
        """Returns the code of `node.steps[at + skip : end]`. For `aws_instance.web[0].id`, `skip=1` gives `.id`."""
        return equivalent_steps(self.node, self.context.source_text, self.at + skip, end)


def block_reference(context: NodeContext) -> BlockReference | None:
    """Returns a node as a `BlockReference`. None if it doesn't refer to a block, or has no step after the address."""
    node = context.node
    if not isinstance(node, Traversal) or context.attribute.takes_addresses:
        return None
    key_index = address_length(context, node)
    is_direct = key_index > 0
    # A local can be an alias for a block, and the key then follows the local's name.
    # For example, `local.servers[0]` with `servers = aws_instance.web`.
    if isinstance(node.source, Variable) and node.source.name == "local":
        key_index = 1
    if key_index >= len(node.steps):
        return None
    block = whole_block(context, prefix(node, key_index))
    if block is None:
        return None
    return BlockReference(context, node, block, at=key_index, is_direct=is_direct)


def trigger_reference(context: NodeContext) -> BlockReference | None:
    """Like `block_reference`, but for the address of a resource in `replace_triggered_by`."""
    node = context.node
    if not isinstance(node, Traversal) or not context.attribute.takes_triggers:
        return None
    address, steps = split_address(node)
    block = context.module.declaration(address)
    if not steps or block is None or block.block.type != "resource":
        return None
    return BlockReference(context, node, block, at=len(node.steps) - len(steps), is_direct=True)


def whole_block(context: NodeContext, node: Expression) -> Declaration | None:
    """Returns the resource, data source or module call that an expression names as a whole. Follows locals."""
    found = definition(context.module, node)
    if isinstance(found, Traversal) and address_length(context, found):
        return context.module.declaration(exact_address(found))
    return None


def blocks_in(context: NodeContext, code: Node) -> Iterator[Declaration]:
    """Yields the block of each reference in `code` to a resource, data source or module call."""
    for node in walk(code):
        if isinstance(node, Traversal):
            # Cut the reference down to its address: `aws_instance.web[0].id` becomes `aws_instance.web`.
            # `or 1` does the same for `local.web[0].id`, because `local.web` may stand for a block.
            length = min(address_length(context, node) or 1, len(node.steps))
            if block := whole_block(context, prefix(node, length)):
                yield block


def prefix(node: Traversal, count: int) -> Expression:
    """Returns a traversal with only its first steps."""
    if count == 0:
        return node.source
    return Traversal(node.start, node.steps[count - 1].end, node.source, node.steps[:count])


def leading_address(node: Node | None) -> str | None:
    """Returns the address that a traversal starts with, such as the `local.hosts` of `local.hosts[0].name`."""
    address, _ = split_address(node)
    return address


def exact_address(node: Node | None) -> str | None:
    """Returns the address if a node is exactly an address, like `local.hosts`. None for `local.hosts[0]`."""
    address, later_steps = split_address(node)
    return None if later_steps else address


def split_address(node: Node | None) -> tuple[str | None, Sequence[Step]]:
    """Returns the address that a node starts with, and the steps after it."""
    match node:
        case Traversal(source=Variable() as root, steps=steps) if found := address_of(leading_names(root, steps)):
            address, name_count = found
            return address, steps[name_count - 1 :]  # The first name isn't a step.
    return None, ()


def definition(module: Module, node: Expression | None) -> Expression | None:
    """Follows `local.x` to the expression that defines it, through any aliases. Other nodes are only unwrapped."""
    if node is None:
        return None
    node = unwrap(node)
    local = defining_local(module, node)
    if local is None:
        return node
    written = local.expression("value")
    return unwrap(written) if written else None


def defining_local(module: Module, node: Node) -> Declaration | None:
    """Returns the declaration that defines the value of `local.x`, following aliases like `x = local.y`.

    Returns None for any other node, and for aliases that form a cycle.
    """
    local = local_of(module, node)
    if local is None or exact_address(node) is None:
        return None

    # `Module.cached` detects a cycle, and then returns None for every local in it.
    return module.cached((_after_renames, local.address), partial(_after_renames, module, local.address))


def _after_renames(module: Module, address: str) -> Declaration | None:
    local = module.declaration(address)
    written = local.expression("value") if local else None
    renamed = defining_local(module, unwrap(written)) if written else None
    return renamed or local


def local_of(module: Module, node: Node | None) -> Declaration | None:
    """Returns the local that a traversal starts with."""
    match node:
        case Traversal(source=Variable(name="local")):
            return module.declaration(leading_address(node))
    return None


def resolved_path(module: Module, node: Expression) -> tuple[object, ...]:
    """Returns a key that's equal for references to the same value.

    For example, with the local `vm = var.vm`, `local.vm["id"]` and `var.vm.id` have the same key.
    """
    node = unwrap(node)
    if not isinstance(node, Traversal):
        return (canonical(module, node),)
    steps = [step_name(step) or canonical(module, step) for step in node.steps]
    local = defining_local(module, prefix(node, 1))
    if local is None:
        return (*resolved_path(module, node.source), *steps)
    target = module.cached((_path_of_alias, local.address), partial(_path_of_alias, module, local.address))
    return (*(target or [local.address]), *steps[1:])


def _path_of_alias(module: Module, address: str) -> tuple[object, ...] | None:
    """Returns the resolved path of a local that's only a reference, like `vm = var.vm`. None for other locals.

    Call this through `Module.cached`, which stops the recursion on a cycle like `vm = local.vm.disks`.
    """
    local = module.declaration(address)
    written = local.expression("value") if local else None
    if written is None or not isinstance(unwrap(written), Traversal):
        return None
    return resolved_path(module, written)


def canonical(module: Module, part: object) -> object:
    """Returns a key for comparing whole expressions. `part` is a node, or the value of a node's field.

    The key ignores layout and redundant parentheses. Each reference in `part` is compared by its `resolved_path`.
    """
    if isinstance(part, Expression):
        part = unwrap(part)
    match part:
        case Traversal():
            return resolved_path(module, part)
        case Node():
            contents = [getattr(part, name) for name in part.__struct_fields__ if name not in ("start", "end")]
            return type(part), canonical(module, tuple(contents))
        case tuple():
            return tuple([canonical(module, item) for item in part])
    return part


def address_length(context: NodeContext, node: Traversal) -> int:
    """Returns how many steps belong to the address of a block, 0 if the traversal doesn't begin with one."""
    if not isinstance(node.source, Variable) or node.source.name in _NOT_BLOCKS or context.binds(node.source.name):
        return 0
    return 2 if node.source.name in ("data", "resource", "ephemeral") else 1


def is_block_type(splat: Splat) -> bool:
    """Returns whether a star is written instead of a block's name: `aws_subnet.*.id`, `data.aws_ami[*].id`."""
    if splat.site.marker >= address_length(splat.context, splat.site.traversal):
        return False
    # `module` and `data` are keywords. Any other name only counts if a block of that type exists, because it could
    # also be a loop variable in a snippet that lacks its loop.
    return splat.source_text in ("module", "data") or bool(blocks_of_type(splat.context.module, splat.source_text))


def blocks_of_type(module: Module, block_type: str) -> list[str]:
    """Returns the addresses that start with a type, such as `aws_subnet`."""
    return [address for address in module.addresses if address.startswith(f"{block_type}.")]


def number_of(step: Step) -> int | None:
    """Returns a step's index if it's a literal integer, as in `[0]`, `.0` or `[-1]`."""
    match step:
        case LegacyIndexStep(number=number):
            return number
        case IndexStep(key=Number(text=text)) if text.isdecimal():
            return int(text)
        case IndexStep(key=Unary(operator="-", operand=Number(text=text))) if text.isdecimal():
            return -int(text)
    return None


def is_literal_index(step: Step) -> bool:
    """Returns whether a step's index is written out, as in `[0]` or `["eu"]`."""
    return number_of(step) is not None or step_name(step) is not None


def indexed_list(index: NodeContext) -> tuple[Expression, Expression] | None:
    """Given the `index` in `x[index]` or `element(x, index)`, returns `(x, the whole expression)`."""
    match index.outer.parents[-2:]:
        case Traversal() as node, IndexStep() as step:
            at = node.steps.index(step)
            return prefix(node, at), prefix(node, at + 1)
        case *_, Call(name="element", arguments=(items, _)) as call:
            return items, call
    return None
