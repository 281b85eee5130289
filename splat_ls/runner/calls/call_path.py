"""Identifies an attribute of a child module by the path of module calls that leads to the attribute.

The path can be followed from any variant of the caller, to evaluate the same attribute with different module arguments.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import TypeVar

from splat_ls.base.record import Record, replace
from splat_ls.hcl.syntax.items import Block, PlacedAttribute
from splat_ls.hcl.syntax.nodes import Node
from splat_ls.terraform.index.declaration import owner_address
from splat_ls.terraform.module.called_module import Entries, called_module
from splat_ls.terraform.module.calls import shared
from splat_ls.terraform.module.known_instances import InstanceKeys
from splat_ls.terraform.module.locations import FailingCode
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext

T = TypeVar("T")


class CallStep(Record):
    """A module call, or one of its instances."""

    block: Block
    instance: InstanceKeys | None = None

    @property
    def name(self) -> str:
        return self.block.labels[0]

    def called_by(self, caller: Module, unknown: str | None = None, only: Entries | None = None) -> Module:
        """Returns the child module with the arguments of this call.

        `unknown` names a variable to leave unknown. `only` reduces a list or map argument to some of its members.

        Precondition: `called_module` has already found the child, for `caller` or another variant of `caller`.
        """
        called = called_module(caller, self.name, unknown=unknown, keys=self.instance, only=only)
        assert called  # `called_module` has found the child before, and all variants of `caller` have the same calls.
        return called

    def shared(self, caller: Module, key: Hashable, compute: Callable[[], T]) -> T:
        """Returns `compute()`, cached for all calls that pass the same arguments to the child module."""
        variables = frozenset(f"var.{attribute.name}" for _, attribute in self.block.attributes)
        return shared(self.called_by(caller), key, compute, variables)


class ChildAttribute(Record):
    """An attribute, and the path of module calls that leads to it."""

    placed: PlacedAttribute
    calls: tuple[CallStep, ...] = ()
    """The outermost call comes first. Empty if the attribute is in the current module."""

    @property
    def address(self) -> str:
        """The address of the attribute's declaration, prefixed with the calls: `module.inner.local.id`."""
        path = "".join(f"module.{call.name}." for call in self.calls)
        # For a block without an address, such as `check`, use the block's type.
        return path + (owner_address(self.placed) or self.placed.blocks[0].type)

    @property
    def in_called_module(self) -> ChildAttribute:
        """The same attribute, with a path that starts inside the first call's child module."""
        return replace(self, calls=self.calls[1:])

    def behind(self, call: CallStep) -> ChildAttribute:
        """Returns the same attribute, with `call` prepended to its path."""
        return replace(self, calls=(call, *self.calls))

    def code_of(self, node: Node) -> FailingCode:
        return FailingCode.of(tuple(call.name for call in self.calls), self.placed, node)

    def for_any_caller(self, module: Module) -> AttributeContext:
        """Returns the attribute in a context where variables only have types. `module` is the outermost caller."""
        for call in self.calls:
            child = module.child(call.name)
            assert child  # The path has been followed before.
            module = child
        return AttributeContext(module, self.placed)

    def evaluated_from(self, module: Module) -> AttributeContext:
        """Returns the attribute in a context where variables have the values that `calls` pass down.

        `module` is a variant of the outermost caller.
        """
        for call in self.calls:
            module = call.called_by(module)
        return AttributeContext(module, self.placed)
