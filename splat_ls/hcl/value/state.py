"""The state of one evaluation: the values and failures so far, and the guards around the current node.

An expression may succeed even though a part of it fails, such as an argument of `try`. That part runs in an *attempt*.
The code that calls `EvalState.attempt` decides whether to `propagate` the attempt's error.

An operation has three ways to signal an error:

- If it definitely fails, it raises `EvaluationError`, or calls `fail` with that error. Both record a `Failure`.
- If it fails whenever a given guard holds, it calls `report`, which records a `Failure` with that guard.
  For example, `join(",", var.lists)` fails for a list of lists, but only if `var.lists` has an element.
- If too little is known to rule out an error, it calls `mark_may_fail`.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Final, TypeAlias

from splat_ls.base.record import Record, field, replace
from splat_ls.hcl.syntax.nodes import Binary, Call, Expression, Node
from splat_ls.hcl.value.failure import EvaluationError, Failure, Iteration
from splat_ls.hcl.value.guard import UNGUARDED, Guard, GuardKind
from splat_ls.hcl.value.placeholder import is_placeholder_in_code
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.type import BOOL, NUMBER
from splat_ls.hcl.value.value import Tristate, Value, unknown_value

MAX_STEPS: Final = 100_000
"""The budget of one evaluation, roughly in nodes.

Beyond it, a loop's body is evaluated once, for an arbitrary element.
"""

Visit: TypeAlias = tuple[Value, Guard]
"""A node's value and guard in one evaluation of the node. For the `*` of a splat, the value is the splat's source."""


class Attempt(Record):
    """The outcome of `EvalState.attempt`."""

    value: Value | None
    """The result, or None if the code definitely fails."""
    error: str = ""
    """The engine's error summary, if the code definitely fails."""
    is_sure: bool = True
    """Whether the outcome is certain. False if there's a `value`, but the code may also fail."""

    @property
    def surely_succeeds(self) -> bool:
        return self.is_sure and self.value is not None


def _unknown(_expression: Expression, _scope: Scope, _state: EvalState) -> Value:
    return unknown_value()


class EvalState(Record, frozen=False):
    evaluate: Callable[[Expression, Scope, EvalState], Value] = _unknown
    """Returns the value of one node, or raises EvaluationError. Call it through `value`, which records the outcome."""
    guard: Guard = field(default_factory=lambda: UNGUARDED)
    address: str | None = None
    """The address of the local or output being evaluated, or None for any other attribute."""
    node: Expression | None = None
    visits: dict[int, list[Visit]] = field(default_factory=dict)
    """All evaluations of each node, keyed by `id(node)`. A node in a loop has one visit per iteration."""
    failures: list[Failure] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)
    """The summaries of the errors that make the current attempt fail."""
    risks: int = 0
    """The number of operations in the current attempt that may fail."""
    taints: int = 0
    """The number of sensitive or tainted values so far. A value is *tainted* if it derives from a sensitive value.

    If the number rises while a node is evaluated, the node's value is tainted too.
    """
    steps: int = MAX_STEPS
    """The remaining budget."""
    is_truncated: bool = False
    """Whether details were lost because `MAX_STEPS` or `MAX_SIZE` was exceeded."""

    def value(self, node: Expression, scope: Scope) -> Value:
        """Evaluates a node. If it fails, that's recorded and the value is unknown."""
        self.steps -= 1
        outer = self.node
        errors_before = len(self.errors)
        taints_before = self.taints
        self.node = node
        try:
            value = self.evaluate(node, scope, self)
        except EvaluationError as error:
            value = self.fail(error)
        self.node = outer
        if self.taints > taints_before:
            # Taint the result, because a subexpression had a sensitive or tainted value.
            value = replace(value, is_tainted=True)
        if value.tainted_within:
            self.taints += 1
        self.is_truncated |= value.is_truncated
        if len(self.errors) > errors_before:
            # Attach the error to the recorded visit only. The returned value has no error, so evaluation continues.
            self.record(node, replace(value, error=self.errors[errors_before]))
        else:
            self.record(node, value)
        return value

    def record(self, node: Node, value: Value) -> None:
        self.visits.setdefault(id(node), []).append((value, self.guard))

    # ---------------------------------------------------------------------------------- guards

    def guarded(self, kind: GuardKind, holds: Tristate = Tristate.UNKNOWN) -> Guard:
        """Returns a new guard inside the current one."""
        return Guard(kind, holds, self.guard)

    def attempt_value(self, node: Expression, scope: Scope, guard: Guard) -> Attempt:
        return self.attempt(partial(self.value, node, scope), guard)

    def attempt(self, work: Callable[[], Value], guard: Guard) -> Attempt:
        """Evaluates guarded code. Its failures are recorded, but the caller decides whether they propagate."""
        outer = self.guard, self.errors, self.risks
        self.guard = guard
        self.errors = []
        self.risks = 0
        try:
            value = work()
        except EvaluationError as error:
            value = self.fail(error)
        attempt = Attempt(None, self.errors[0]) if self.errors else Attempt(value, is_sure=not self.risks)
        self.guard, self.errors, self.risks = outer
        return attempt

    def succeeds(self, work: Callable[[], Value]) -> bool:
        """Returns whether `work` gives a value. Nothing of that evaluation is recorded."""
        outer = self.visits, self.failures, self.steps, self.taints, self.is_truncated
        self.visits = {}
        self.failures = []
        attempt = self.attempt(work, self.guard)
        self.visits, self.failures, self.steps, self.taints, self.is_truncated = outer
        return attempt.value is not None

    # -------------------------------------------------------------------------------- failures

    def fail(self, error: EvaluationError) -> Value:
        """Records that the current node definitely fails, and returns an unknown value to go on with."""
        if self._parses_placeholder(error):
            self.mark_may_fail()
            return unknown_value()
        # Drop the traceback, to avoid a reference cycle: `error` -> traceback -> stack frame -> `error`.
        # The cycle would keep the whole stack, and an outdated `Module`, in the server's memory.
        self.report(error.with_traceback(None), self.guard)
        return self.propagate(error.summary)

    def _parses_placeholder(self, error: EvaluationError) -> bool:
        """Returns whether `error` is about text that's replaced before the plan, as in `tonumber("<SIZE>")`."""
        if self.guard.is_caught:
            return False  # The code is prepared for any text, as in a validation's `can(tonumber(var.size))`.
        match self.node:
            case Binary(operator="+"):
                return False  # The author probably wants to join strings: `"your-" + var.name`.
            case Call(name="jsondecode", arguments=(text,)):
                value, _ = self.visits[id(text)][-1]
                return is_placeholder_in_code(value)
        return error.expected in (NUMBER, BOOL) and error.actual is not None and is_placeholder_in_code(error.actual)

    def propagate(self, summary: str) -> Value:
        """Lets the current node fail with an error that's already recorded, and returns an unknown value."""
        self.errors.append(summary)
        return unknown_value()

    def report(self, error: EvaluationError, guard: Guard) -> None:
        """Records that the current node fails if a guard holds."""
        self.mark_may_fail()
        node = self.node
        operand = error.operand
        if node is None:
            return
        if isinstance(operand, int):
            operand = node.arguments[min(operand, len(node.arguments) - 1)] if isinstance(node, Call) else None
        actual = error.actual or unknown_value()
        failure = Failure(
            error.kind,
            error.summary,
            node,
            operand or node,
            actual,
            error.expected,
            guard,
            error.expected_by,
            iterations=error.iterations,
        )
        self.failures.append(failure)

    def add_iteration(self, iteration: Iteration, first_failure: int) -> None:
        """Records that the failures from the index `first_failure` on have happened in `iteration`."""
        for number, failure in enumerate(self.failures[first_failure:], first_failure):
            self.failures[number] = replace(failure, iterations=(*failure.iterations, iteration))

    def mark_may_fail(self) -> None:
        """Records that an operation fails for some values. `try`, `can` and conditionals take that into account."""
        self.risks += 1

    # ---------------------------------------------------------------------------------- budget

    def spend(self, steps: int) -> None:
        self.steps -= steps

    def spend_on(self, *values: Value) -> None:
        """Charges the budget for visiting every nested part of `values`."""
        self.steps -= sum([value.size for value in values]) // 2

    def is_exhausted(self) -> bool:
        """Returns whether the budget is used up, and if so sets `is_truncated`. The caller must then stop iterating."""
        self.is_truncated |= self.steps < 0
        return self.steps < 0
