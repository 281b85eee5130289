"""The assumptions under which a module is evaluated."""

from __future__ import annotations

from collections.abc import Mapping
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from functools import cached_property
from typing import Protocol

from splat_ls.evaluate.inference import Inference
from splat_ls.module.declaration import Declaration, tfvars_address
from splat_ls.module.known_instances import Instance
from splat_ls.module.resolve import Resolver
from splat_ls.module.variables import default_value, given_value, overridden_value, tfvars_value, variable_value
from splat_ls.syntax.items import Attribute, Block, PlacedAttribute
from splat_ls.value.value import Value


class _Caller(Protocol):
    def inference(self, placed: PlacedAttribute) -> Inference: ...
    def instance_inference(self, placed: PlacedAttribute, instance: Instance) -> Inference: ...


@dataclass(frozen=True)
class CallSite:
    """A `module` block in its module."""

    caller: _Caller
    block: Block
    instance: Instance | None = None
    """Without one, the arguments cover all instances."""

    @cached_property
    def arguments(self) -> Mapping[str, PlacedAttribute]:
        """The arguments by the address of their variable, such as `var.name`."""
        return {
            f"var.{attribute.name}": PlacedAttribute(attribute, start, blocks=(self.block,))
            for start, attribute in self.block.attributes
        }

    def value_for(self, variable: str) -> Value:
        argument = self.arguments[variable]
        if self.instance and self.instance.is_read_by(argument):
            return self.caller.instance_inference(argument, self.instance).value
        return self.caller.inference(argument).value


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
        if variable.is_broken:
            return overridden_value(variable)  # A `type` or `validation` may be missing.
        if self.call and variable.address in self.call.arguments:
            return given_value(variable, self.call.value_for(variable.address))
        if self.call:
            return default_value(variable)
        in_tfvars = module.declaration(tfvars_address(variable.address))
        if in_tfvars is None:
            return default_value(variable)
        written = in_tfvars.expression("value")
        return tfvars_value(variable, written) if written else overridden_value(variable)
