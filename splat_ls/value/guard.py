"""Reachability: the conditions under which a node is evaluated."""

from __future__ import annotations

from collections.abc import Iterator
from enum import Enum
from typing import Final

from splat_ls.syntax.nodes import Expression
from splat_ls.text.record import Record
from splat_ls.value.value import Tristate, Value


class GuardKind(Enum):
    BLOCK = "the instances of a block"
    ELEMENT = "the elements of a collection"
    CONDITION = "a conditional, or the `if` of a loop"
    OPERAND = "the other operand of `&&` or `||`"
    CATCH = "`try` or `can`"


class Guard(Record, frozen=False, eq=False):
    """One construct around a node that decides whether it's evaluated, or whether its failure matters.

    `holds` is whether this guard lets evaluation through, which it does if `condition` is `truth`. `is_deferred` is
    whether only apply can tell.
    """

    kind: GuardKind
    holds: Tristate
    outer: Guard | None = None
    condition: Expression | None = None
    truth: bool = True
    is_deferred: bool = False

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


UNGUARDED: Final = Guard(GuardKind.BLOCK, Tristate.YES)
UNREACHABLE: Final = Guard(GuardKind.CONDITION, Tristate.NO)


def has_truth(condition: Value, truth: bool) -> Tristate:
    """Returns whether a condition is `truth`. Strings convert, as they do in the engine."""
    if condition.data not in (True, False, "true", "false", "1", "0"):
        return Tristate.UNKNOWN
    return Tristate.YES if (condition.data in (True, "true", "1")) is truth else Tristate.NO


def has_elements(collection: Value) -> Tristate:
    if collection.length is None:
        return Tristate.UNKNOWN
    return Tristate.YES if collection.length else Tristate.NO
