"""The assumptions under which a module is evaluated."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from collections.abc import Set as AbstractSet
from enum import Enum
from functools import cached_property
from typing import TypeAlias

from splat_ls.base.record import Record, field
from splat_ls.hcl.syntax.items import Attribute, Block, PlacedAttribute
from splat_ls.hcl.value.value import Value
from splat_ls.terraform.index.environments import Values

Evaluate: TypeAlias = Callable[[PlacedAttribute], Value]
"""Returns the value of an argument of a module call, in the calling module."""


class World(Enum):
    """Where the variables of a module get their values."""

    ANY_CALLER = "nowhere: only their types are known"
    PLAN = "from tfvars and defaults"
    CALL = "from the arguments of a call, and defaults"


class CallSite(Record, dict=True):
    """A `module` block, as the child module sees it."""

    block: Block
    evaluate: Evaluate

    @cached_property
    def arguments(self) -> Mapping[str, PlacedAttribute]:
        """The arguments by the address of their variable, such as `var.name`."""
        return {
            f"var.{attribute.name}": PlacedAttribute(attribute, start, blocks=(self.block,))
            for start, attribute in self.block.attributes
        }

    def value_for(self, variable: str) -> Value:
        return self.evaluate(self.arguments[variable])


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
