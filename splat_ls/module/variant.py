"""The assumptions under which a module is evaluated."""

from __future__ import annotations

from collections.abc import Set as AbstractSet
from dataclasses import dataclass

from splat_ls.module.declaration import Declaration, tfvars_address
from splat_ls.module.resolve import Resolver
from splat_ls.module.variables import default_value, given_value, overridden_value, tfvars_value, variable_value
from splat_ls.syntax.items import Attribute, Block, PlacedAttribute
from splat_ls.value.value import Value


@dataclass(frozen=True, slots=True)
class CallSite:
    """A `module` block in its module."""

    caller: Resolver
    block: Block

    def argument(self, variable: str) -> Value | None:
        """Returns the value that the call passes for `var.name`, None if it passes none."""
        attribute = self.block.attribute(variable.removeprefix("var."))
        if attribute is None:
            return None
        return self.caller.inference(PlacedAttribute(attribute, start=0, blocks=(self.block,))).value


@dataclass(frozen=True, slots=True)
class Variant:
    """Without any assumption, values hold for every caller."""

    is_plan: bool = False
    """Whether it's one particular plan, in which variables have values and calls pass their arguments."""
    call: CallSite | None = None
    """The call whose arguments take the place of tfvars."""
    unknown_variables: AbstractSet[str] = frozenset()
    """The addresses of the variables of which even a plan only knows the type."""
    edits: tuple[tuple[PlacedAttribute, Attribute], ...] = ()
    """Attributes and their replacements."""
    test_file: tuple[Block, ...] = ()
    """The top-level blocks of the test file that's being checked."""

    def value_of(self, variable: Declaration, module: Resolver) -> Value:
        if not self.is_plan or variable.address in self.unknown_variables:
            return variable_value(variable)
        if self.test_file:
            return overridden_value(variable)  # A test can set any variable.
        if self.call:
            argument = self.call.argument(variable.address)
            return given_value(variable, argument) if argument else default_value(variable)
        in_tfvars = module.declaration(tfvars_address(variable.address))
        if in_tfvars and (written := in_tfvars.expression("value")):
            return tfvars_value(variable, written)
        return default_value(variable)
