"""Failures: the errors that Terraform or OpenTofu would raise, recorded as data.

A failure isn't a finding yet, because a plan may never reach it. Each failure has a guard, which is the path condition
of the failing node. `Failure.stops` summarizes the guard:

    upper([])                        ALWAYS
    [for h in var.hosts : h.nmae]    WITH_ANY_ELEMENT        the list may be empty
    var.on ? upper([]) : ""          IF_A_CONDITION_HOLDS
    try(upper([]), "")               NEVER

WITH_ANY_ELEMENT means "if the collection has at least one element". Likewise, WITH_ANY_INSTANCE means "if the block has
at least one instance", which depends on its `count` or `for_each`.
"""

from __future__ import annotations

from collections.abc import Hashable
from enum import Enum, IntEnum
from typing import Final, TypeAlias

from splat_ls.base.record import Record
from splat_ls.hcl.syntax.nodes import Expression, Node
from splat_ls.hcl.value.guard import Guard, GuardKind
from splat_ls.hcl.value.type import Type
from splat_ls.hcl.value.value import Tristate, Value

CALL_FAILED: Final = "Error in function call"
INVALID_ARGUMENT: Final = "Invalid function argument"

Iteration: TypeAlias = tuple[Node, int | None]
"""A loop's source or a splat's star, and the position of the member. The position is None for an arbitrary member."""


class FailureKind(Enum):
    TYPE = "an operand has the wrong type"
    ATTRIBUTE = "an object has no such attribute"
    UNLISTED = "the bundled provider schema has no such attribute, but a newer provider may have it"
    COUNT = "a call has too few or too many arguments"
    ELEMENT = "a collection has no such index or key"
    NULL = "an operand is null, or has a null element"
    EMPTY = "an operand is empty"
    VALUE = "an operand has the right type, but a wrong value"
    COMPUTED = "the instances of a block are only known after apply"

    @property
    def is_about_type(self) -> bool:
        return self in (FailureKind.TYPE, FailureKind.ATTRIBUTE, FailureKind.UNLISTED, FailureKind.COUNT)


class ExpectedBy(Enum):
    """Where the expected type of a failing operand comes from."""

    OPERATION = "a traversal step, function or operator"
    OTHER_RESULT = "the other result of a conditional"
    ATTRIBUTE = "the attribute that the value is assigned to; the expression itself is valid"


class Stops(IntEnum):
    """When a failure stops a plan, from never to always."""

    NEVER = 0
    IF_A_CONDITION_HOLDS = 1
    WITH_ANY_ELEMENT = 2
    WITH_ANY_INSTANCE = 3
    ALWAYS = 4


class EvaluationError(Exception):
    """Raised by an operation that definitely fails. `EvalState` records it as a `Failure` and goes on.

    The parameters match the fields of `Failure`. Built-in functions have no access to syntax nodes, so they pass an
    argument's position as `operand`.
    """

    def __init__(
        self,
        summary: str,
        kind: FailureKind = FailureKind.VALUE,
        actual: Value | None = None,
        expected: Type | None = None,
        operand: Node | int | None = None,
        expected_by: ExpectedBy = ExpectedBy.OPERATION,
    ) -> None:
        self.summary = summary
        self.kind = kind
        self.actual = actual
        self.expected = expected
        self.operand = operand
        self.expected_by = expected_by
        self.iterations: tuple[Iteration, ...] = ()


class Failure(Record, eq=False):
    """An error that the engine would raise, and its location."""

    kind: FailureKind
    summary: str
    """The engine's error summary, such as "Invalid index"."""
    node: Expression
    """The operation that fails."""
    operand: Node
    """The step, argument or other part of `node` that's at fault. If no single part is at fault, `node` itself."""
    actual: Value
    """The operand's value. If the operand is a step such as `.id`, the value that the step is applied to."""
    expected: Type | None
    guard: Guard
    """The conditions under which the failure happens."""
    expected_by: ExpectedBy
    is_uniform: bool = True
    """Whether the operation fails in every iteration of a loop, and in every instance of the block."""
    iterations: tuple[Iteration, ...] = ()
    """The iterations that fail, innermost first. A splat is only listed if its steps work for another element."""
    failing_instances: tuple[int, ...] = ()
    """If only some instances of the block fail, their positions among the instances that were evaluated.

    For example, with `for_each = { a = { size = 1 }, b = {} }`, `each.value.size` only fails in the instance `b`.
    That's one of two reasons for `is_uniform` to be false. The other is a loop in which only some iterations fail.
    """

    @property
    def is_in_some_instances(self) -> bool:
        return bool(self.failing_instances)

    @property
    def operation(self) -> Hashable:
        """A key that identifies the failing operand across loop iterations and across inferences of the attribute."""
        return id(self.node), id(self.operand)

    @property
    def stops(self) -> Stops:
        if self.kind is FailureKind.UNLISTED or self.guard.is_caught or self.guard.reach is Tristate.NO:
            return Stops.NEVER
        if self.guard.open_conditions:
            return Stops.IF_A_CONDITION_HOLDS
        undecided = self.guard.undecided
        # `ARM_TYPE` ranks with `ELEMENT`: ordinary input fails, and only an edge case such as a null list works.
        if undecided & {GuardKind.ELEMENT, GuardKind.ARM_TYPE}:
            return Stops.WITH_ANY_ELEMENT
        return Stops.WITH_ANY_INSTANCE if undecided else Stops.ALWAYS

    @property
    def is_certain(self) -> bool:
        return self.stops is Stops.ALWAYS


def wrong_operand(
    summary: str, actual: Value, expected: Type, operand: Node | int, expected_by: ExpectedBy = ExpectedBy.OPERATION
) -> EvaluationError:
    """Returns the error for an operand that's null, or doesn't convert to the expected type."""
    kind = FailureKind.NULL if actual.is_null else FailureKind.TYPE
    return EvaluationError(summary, kind, actual, expected, operand, expected_by)
