"""Evaluates `for` expressions.

If the members of the source are known, the body is evaluated for each member. Otherwise, the body is evaluated once,
for an arbitrary member, and the result has an unknown length. That evaluation has an `ELEMENT` guard, because the
source may be empty.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final, Generic, TypeAlias, TypeVar

from splat_ls.base.record import Record, replace
from splat_ls.hcl.evaluate.narrowing import branch, narrowed
from splat_ls.hcl.evaluate.operators import operand_value
from splat_ls.hcl.syntax.nodes import Broken, Expression, For, TemplateFor, Variable
from splat_ls.hcl.value.failure import EvaluationError, wrong_operand
from splat_ls.hcl.value.guard import UNREACHABLE, Guard, GuardKind
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import BOOL, ITERABLE, NUMBER, STRING, Kind
from splat_ls.hcl.value.value import (
    NULL,
    Nullness,
    Provenance,
    Tristate,
    Value,
    any_of,
    join_values,
    number_value,
    object_value,
    perhaps,
    repeated_value,
    string_value,
    tuple_value,
    unknown_value,
)

T = TypeVar("T")
Member: TypeAlias = tuple[Value, Value]
"""The `(key, value)` of one iteration. In a list or tuple, the key is the index. In a set, it equals the value."""

_INVALID_KEY: Final = "Invalid object key"
_ANYTHING: Member = (unknown_value(), unknown_value())


class Iterations(Record, Generic[T], frozen=False):
    """The results of a loop's body."""

    results: list[T]
    is_exact: bool
    """Whether `results` has exactly one entry per iteration. If false, each entry stands for zero or more."""
    sensitive: Tristate
    computed: Tristate
    """Whether the number of results is only known after apply."""


def iterate(
    loop: For | TemplateFor, source: Value, body: Callable[[Scope], T], scope: Scope, state: EvalState
) -> Iterations[T]:
    """Evaluates a loop's body for each member of `source`, or only once if the members are unknown."""
    kinds = source.type.kinds
    if source.is_null or (kinds and not kinds & ITERABLE.kinds):
        summary = f"Iteration over {'null' if source.is_null else 'non-iterable'} value"
        raise wrong_operand(summary, source, ITERABLE, loop.source)
    if source.null is not Nullness.NEVER or not kinds or not kinds <= ITERABLE.kinds:
        state.mark_may_fail()
    computed = perhaps(source.length_computed) if Kind.SET in kinds else source.computed
    found: Iterations[T] = Iterations([], is_exact=True, sensitive=source.sensitive, computed=computed)
    condition = loop.condition if isinstance(loop, For) else None
    if isinstance(loop.body, Broken):
        condition = loop.body  # A hole may hide an `if`.

    def collect(inner: Scope) -> Value:
        found.results.append(body(inner))
        # Return a dummy value, because `_run` expects its callback to return a `Value`.
        return NULL

    # Even for an empty source, the engine evaluates the `if` condition once, with unknown loop variables.
    if condition and source.length == 0:
        inner = member_scope(loop, source, _ANYTHING, scope)
        truth = _run(partial(_condition_value, condition, inner, state), UNREACHABLE, state, is_reached=False)
        # If the condition fails, the loop can't be assumed to give an empty result.
        found.is_exact = truth is not None
        if truth:
            found.computed = any_of([computed, truth.computed])
    for position, (member, exists) in enumerate(loop_members(source, state)):
        earlier_failures = len(state.failures)
        inner = member_scope(loop, source, member, scope)
        guard = state.guard
        # `is_decided` is true if the body definitely runs for this member, or is definitely skipped.
        is_decided = exists
        if not exists:
            guard = Guard(GuardKind.ELEMENT, Tristate.UNKNOWN, guard, is_deferred=computed is Tristate.YES)
        if isinstance(loop.source, Broken):
            # Treat a broken source as a condition, because the source may be empty whenever the body would fail.
            # For example, `var.on` guards `web[0]` in `for zone in var.on ? var.zones : [] : web[0].id`.
            guard = Guard(GuardKind.CONDITION, Tristate.UNKNOWN, guard, condition=loop.source)
        if condition:
            test = partial(_condition_value, condition, inner, state)
            truth = _run(test, guard, state, is_reached=exists) or unknown_value()
            found.computed = any_of([found.computed, truth.computed])
            found.sensitive = any_of([found.sensitive, truth.sensitive])
            inner, guard = branch(condition, truth, True, inner, guard)
            is_decided = exists and guard.holds is not Tristate.UNKNOWN
        found.is_exact &= is_decided
        if not condition or guard.holds is not Tristate.NO:
            _run(partial(collect, inner), guard, state, is_reached=is_decided)
        state.add_iteration((loop.source, position if exists else None), first_failure=earlier_failures)
    return found


def _run(work: Callable[[], Value], guard: Guard, state: EvalState, *, is_reached: bool) -> Value | None:
    """Evaluates the condition or body of one iteration, and returns None if it fails.

    `is_reached` means that the loop definitely runs this code, so a failure makes the whole loop fail.
    """
    attempt = state.attempt(work, guard)
    if attempt.value is None and is_reached:
        # `propagate` doesn't raise, so the remaining iterations are still evaluated.
        state.propagate(attempt.error)
    if not attempt.surely_succeeds:
        state.mark_may_fail()
    return attempt.value


def body_scope(loop: For | TemplateFor, source: Value, scope: Scope) -> Scope:
    """Returns the scope of a loop's body, with the loop variables bound to an arbitrary member."""
    inner = member_scope(loop, source, _any_member(source), scope)
    condition = loop.condition if isinstance(loop, For) else None
    return inner if condition is None else narrowed(condition, True, inner)


def member_scope(loop: For | TemplateFor, source: Value, member: Member, scope: Scope) -> Scope:
    """Returns the scope in which a loop's variables are bound to one member."""
    key, value = member
    # If `source` is secret, make the loop variables secret too, such as `p` in `[for p in var.passwords : p]`.
    # Don't set their `sensitive` to YES, because the engine doesn't mark them as sensitive.
    # Instead, change NO to UNKNOWN and set `is_tainted`, which together make `Value.is_secret` true.
    if source.is_secret:
        key, value = (
            replace(part, sensitive=any_of([part.sensitive, Tristate.UNKNOWN]), is_tainted=True) for part in member
        )
    return scope.with_names({loop.value_name: value} | ({loop.key_name: key} if loop.key_name else {}))


def loop_members(source: Value, state: EvalState) -> Iterator[tuple[Member, bool]]:
    """Yields `((key, value), definitely_exists)` for each iteration.

    The members don't inherit the source's sensitivity, because the engine marks the loop's whole result instead.
    """
    if source.length is None:
        yield _any_member(source), False
        return
    unmarked = source.marked([Tristate.NO])
    names = source.names
    for position, member in enumerate(map(unmarked.inherited, source.members)):
        if state.is_exhausted():
            yield _any_member(source), False
            return
        if names:
            key = string_value(names[position])
        elif source.type.kind is Kind.SET:
            key = member
        else:
            key = number_value(position)
        yield (key, member), True


def _any_member(source: Value) -> Member:
    """Returns the `(key, value)` of an arbitrary iteration."""
    kinds = source.type.kinds
    each = source.marked([Tristate.NO]).each if kinds else unknown_value()
    if kinds == {Kind.SET}:
        return each, each
    if source.is_map:
        return replace(unknown_value(STRING, Nullness.NEVER, Tristate.NO), computed=source.computed), each
    is_list = source.is_sequence and Kind.SET not in kinds
    return (unknown_value(NUMBER, Nullness.NEVER, Tristate.NO) if is_list else unknown_value()), each


def _condition_value(condition: Expression, scope: Scope, state: EvalState) -> Value:
    return operand_value(condition, BOOL, ("Invalid 'for' condition", "Condition is null"), scope, state)


# ---------------------------------------------------------------------------------------- results


def for_expression(loop: For, scope: Scope, state: EvalState) -> Value:
    """Returns the tuple or object that a `for` makes."""
    source = state.value(loop.source, scope)

    def member(inner: Scope) -> Member:
        key = operand_value(loop.key, STRING, (_INVALID_KEY, _INVALID_KEY), inner, state) if loop.key else NULL
        value = state.value(loop.body, inner)
        state.spend_on(value)
        return key, value

    found = iterate(loop, source, member, scope, state)
    results = found.results
    if loop.key is not None:
        is_known = found.is_exact and all(isinstance(key.data, str) for key, _ in results)
        if not (is_known or loop.grouping or _is_unique(loop, source)):
            state.mark_may_fail()
        result = _object(loop, results, found.is_exact)
    elif found.is_exact:
        result = tuple_value([value for _, value in results])
    else:
        result = repeated_value(Kind.TUPLE, _any_result(results))
    computed = any_of([found.computed, result.computed])
    sensitive = any_of([found.sensitive, result.sensitive])
    return replace(result, sensitive=sensitive, computed=computed, provenance=Provenance(loop, state.address))


def _any_result(results: Sequence[Member]) -> Value | None:
    return join_values([value for _, value in results]) if results else None


def _is_unique(loop: For, source: Value) -> bool:
    """Returns whether the loop reuses the source's keys, as in `for k, v in x : k => …`, which rules out duplicates."""
    unique = {loop.key_name, loop.value_name} if source.type.kind is Kind.SET else {loop.key_name}
    return isinstance(loop.key, Variable) and loop.key.name in unique


def _object(loop: For, results: Sequence[tuple[Value, Value]], is_exact: bool) -> Value:
    """Builds the object from a loop's `(key, value)` results. With `...`, each key gets a tuple of all its values.

    `is_exact` says whether `results` has exactly one entry per iteration.
    """
    groups: dict[str, list[Value]] = {}
    for key, value in results:
        if isinstance(key.data, str):
            groups.setdefault(key.data, []).append(value)
    has_all_keys = all(isinstance(key.data, str) for key, _ in results)
    is_known = has_all_keys and is_exact
    if is_known and loop.grouping:
        found = object_value({name: tuple_value(group) for name, group in groups.items()})
    elif is_known:
        if len(groups) < len(results):
            raise EvaluationError("Duplicate object key", operand=loop.key)
        found = object_value({name: value for name, (value,) in groups.items()})
    elif loop.grouping:
        found = repeated_value(Kind.OBJECT, repeated_value(Kind.TUPLE, _any_result(results)))
    else:
        named = {name: join_values(group) for name, group in groups.items()} if has_all_keys else None
        found = repeated_value(Kind.OBJECT, _any_result(results), named)
    sensitive = any_of([key.sensitive for key, _ in results])
    computed = any_of([key.computed for key, _ in results])
    return found.with_marks(sensitive if is_exact else perhaps(sensitive), computed)
