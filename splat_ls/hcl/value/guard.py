"""Reachability: the conditions under which a node is evaluated.

Guards form a linked list from the innermost construct outward. In `[for h in var.hosts : h.on ? h.ip : null]`, `h.ip`
has a CONDITION guard (`h.on` is true) inside an ELEMENT guard (`var.hosts` isn't empty).
"""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum
from typing import Final

from splat_ls.base.record import Record
from splat_ls.hcl.syntax.nodes import Expression
from splat_ls.hcl.value.value import Tristate, Value


class GuardKind(Enum):
    BLOCK = "a block must have at least one instance"
    ELEMENT = "a collection must have at least one element"
    CONDITION = "the condition of a conditional, or the `if` of a loop, must select the node"
    ARM_TYPE = "the arm that a conditional doesn't choose must keep its type, which it can lose by failing"
    OPERAND = "the other operand of `&&` or `||` must not decide the result alone"
    CATCH = "`try` or `can` catches the node's failures"


class Guard(Record, frozen=False, eq=False):
    """A construct around a node that decides whether the node is evaluated, or whether its failure matters."""

    kind: GuardKind
    holds: Tristate
    """Whether this guard lets evaluation through. `reach` also considers the outer guards."""
    outer: Guard | None = None
    condition: Expression | None = None
    """The expression that decides whether the guard holds. For a block, that's its `count` or `for_each`."""
    truth: bool = True
    """The value that a boolean `condition` must have for the guard to hold."""
    is_deferred: bool = False
    """Whether the guard depends on a value that's only known after apply."""

    def __iter__(self) -> Iterator[Guard]:
        """Yields this guard and the outer ones."""
        guard: Guard | None = self
        while guard:
            yield guard
            guard = guard.outer

    @property
    def reach(self) -> Tristate:
        """Whether the guarded node is evaluated."""
        answers = [guard.holds for guard in self]
        if Tristate.NO in answers:
            return Tristate.NO
        return Tristate.UNKNOWN if Tristate.UNKNOWN in answers else Tristate.YES

    @property
    def is_caught(self) -> bool:
        return any(guard.kind is GuardKind.CATCH for guard in self)

    @property
    def undecided(self) -> set[GuardKind]:
        """The kinds of the guards that may or may not hold."""
        return {guard.kind for guard in self if guard.holds is Tristate.UNKNOWN}

    @property
    def open_conditions(self) -> set[GuardKind]:
        """The kinds in `undecided` that an author writes to avoid a failure."""
        return self.undecided & {GuardKind.CONDITION, GuardKind.OPERAND, GuardKind.CATCH}


UNGUARDED: Final = Guard(GuardKind.BLOCK, Tristate.YES)
UNREACHABLE: Final = Guard(GuardKind.CONDITION, Tristate.NO)


def has_truth(condition: Value, truth: bool) -> Tristate:
    """Returns whether `condition` equals `truth`. Strings such as "true" are converted to bools, as in the engine."""
    if condition.data not in (True, False, "true", "false", "1", "0"):
        return Tristate.UNKNOWN
    return Tristate.YES if (condition.data in (True, "true", "1")) is truth else Tristate.NO


def has_elements(collection: Value) -> Tristate:
    if collection.length is None:
        return Tristate.UNKNOWN
    return Tristate.YES if collection.length else Tristate.NO
