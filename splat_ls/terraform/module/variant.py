"""The assumptions under which a module is evaluated."""

from __future__ import annotations

from collections.abc import Mapping
from collections.abc import Set as AbstractSet
from enum import Enum
from functools import cached_property
from typing import Protocol

from splat_ls.base.record import Record, field
from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.evaluate.inference import Inference
from splat_ls.hcl.syntax.items import Attribute, Block, PlacedAttribute
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.value import Value, object_value, tuple_value
from splat_ls.terraform.index.declaration import Declaration, tfvars_address
from splat_ls.terraform.index.environments import Values
from splat_ls.terraform.module.block_scope import Resolver
from splat_ls.terraform.module.known_instances import Instance
from splat_ls.terraform.module.passwords import without_passwords
from splat_ls.terraform.module.variables import (
    default_value,
    given_value,
    overridden_value,
    tfvars_value,
    variable_value,
)


class World(Enum):
    """Where the variables of a module get their values."""

    ANY_CALLER = "nowhere: only their types are known"
    PLAN = "from tfvars and defaults"
    CALL = "from the arguments of a call, and defaults"


class Entries(Record):
    """Some members of the list or map that a call passes for a variable."""

    variable: str
    positions: tuple[int, ...]

    def of(self, whole: Value) -> Value:
        members = [whole.inherited(whole.members[position]) for position in self.positions]
        if whole.names is None:
            return tuple_value(members)
        names = [whole.names[position] for position in self.positions]
        return object_value(dict(zip(names, members, strict=True)))


class _Caller(Protocol):
    def inference(self, placed: PlacedAttribute) -> Inference: ...
    def instance_inference(self, placed: PlacedAttribute, instance: Instance) -> Inference: ...


class CallSite(Record, dict=True):
    """A `module` block, with the calling module that evaluates its arguments."""

    caller: _Caller
    block: Block
    instance: Instance | None = None
    """The instance of the call to evaluate. If None, the arguments cover all instances."""
    only: Entries | None = None
    """If set, one list or map argument is reduced to these members.

    `lint/failures/blame.py` repeats a failing call with fewer members, to find the member that causes the failure.
    """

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
        value = self.caller.inference(argument).value
        if self.only and self.only.variable == variable:
            return self.only.of(value)
        return value


class Variant(Record):
    """A set of assumptions about a module. `Variant()` assumes nothing, so its results hold for every caller."""

    is_plan: bool = False
    """Whether variables have values, and child modules get their arguments. It's also true in `World.CALL`."""
    environment: Values = field(default_factory=dict)
    """The values from an environment's tfvars file. They override the tfvars files that every plan loads."""
    call: CallSite | None = None
    """The call whose arguments set the variables. A called module ignores tfvars."""
    unknown_variables: AbstractSet[str] = frozenset()
    """The addresses of the variables that stay unknown even in a plan."""
    assumed: tuple[str, Value] | None = None
    """A variable's address, and the value to give it in a plan. If this is set, all other variables are unknown."""
    hides_passwords: bool = False
    """Whether the tfvars values that look like secrets are treated as unknown (see `passwords.py`)."""
    edits: tuple[tuple[PlacedAttribute, Attribute], ...] = ()
    """`(original, replacement)` for each attribute that `Module.with_edit` has replaced."""
    test_file: tuple[Block, ...] = ()
    """The top-level blocks of the test file that's being checked."""

    @property
    def world(self) -> World:
        if self.call:
            return World.CALL
        # A test file belongs to `ANY_CALLER`, because a test can set any variable.
        if self.is_plan and not self.test_file:
            return World.PLAN
        return World.ANY_CALLER

    def value_of(self, variable: Declaration, module: Resolver) -> Value:
        if self.is_plan and self.assumed and not self.test_file and not variable.is_broken:
            address, value = self.assumed
            return given_value(variable, value) if variable.address == address else variable_value(variable)
        if not self.is_plan or variable.address in self.unknown_variables:
            return variable_value(variable)
        if self.test_file:
            # Ignore the default and tfvars, because a test can set any variable.
            return overridden_value(variable)
        if variable.is_broken:
            # Treat the value as unknown, because the broken code may hide a `type` or `validation` that affects it.
            return overridden_value(variable)
        if self.call and variable.address in self.call.arguments:
            return given_value(variable, self.call.value_for(variable.address))
        if self.call:
            return default_value(variable)
        in_tfvars = module.declaration(tfvars_address(variable.address))
        if in_tfvars is None:
            return default_value(variable)
        written = in_tfvars.expression("value")
        if written is None:
            return overridden_value(variable)
        value = evaluate(written, Scope())
        return tfvars_value(variable, without_passwords(value, variable.address) if self.hides_passwords else value)
