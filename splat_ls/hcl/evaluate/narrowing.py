"""Works out whether the code under a condition runs, and which references can't be null there."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Binary,
    Expression,
    Keyword,
    Traversal,
    Unary,
    Variable,
    unwrap,
    walk,
)
from splat_ls.hcl.value.guard import Guard, GuardKind, has_truth
from splat_ls.hcl.value.scope import Names, Scope
from splat_ls.hcl.value.value import Tristate, Value


def branch(condition: Expression, value: Value, truth: bool, scope: Scope, outer: Guard) -> tuple[Scope, Guard]:
    """Returns the scope and guard for code that only runs if `condition` equals `truth`.

    `value` is the result of evaluating `condition`.
    """
    guard = Guard(GuardKind.CONDITION, has_truth(value, truth), outer, condition, truth, value.computed is Tristate.YES)
    return narrowed(condition, truth, scope), guard


def narrowed(condition: Expression, truth: bool, scope: Scope) -> Scope:
    """Returns `scope`, extended with the references that can't be null when `condition` equals `truth`."""
    found = frozenset(_not_null(condition, truth))
    return replace(scope, not_null=scope.not_null | found) if found else scope


def is_tested_by_block(guard: Guard) -> bool:
    """Returns whether a guard's condition shares a reference with the `count` or `for_each` of an enclosing block.

    For example, that's true for `var.on ? a : b` in a block with `count = var.on ? 1 : 0`.
    """
    tested = _references(guard.condition)
    return any(tested & _references(outer.condition) for outer in guard if outer.kind is GuardKind.BLOCK)


def _references(condition: Expression | None) -> set[Names]:
    nodes = walk(condition) if condition else ()
    return {names for node in nodes if isinstance(node, Traversal) for names in _names(node)}


def _not_null(condition: Expression, truth: bool) -> Iterator[Names]:
    """Yields the references that can't be null when `condition` equals `truth`.

    For example, yields `x` if `x != null` is true, or if `x == null` is false.
    """
    match unwrap(condition):
        case Unary(operator="!", operand=operand):
            yield from _not_null(operand, not truth)
        case Binary(operator="&&" | "||" as operator, left=left, right=right) if truth is (operator == "&&"):
            yield from _not_null(left, truth)
            yield from _not_null(right, truth)
        case Binary(operator="==" | "!=" as operator, left=left, right=right) if truth is (operator == "!="):
            for operand, other in ((left, right), (right, left)):
                if isinstance(other, Keyword) and other.name == "null":
                    yield from _names(operand)


def _names(reference: Expression) -> Iterator[Names]:
    match unwrap(reference):
        case Variable(name=name):
            yield (name,)
        case Traversal(source=Variable(name=name), steps=steps):
            names = [step.name for step in steps if isinstance(step, AttributeStep)]
            if len(names) == len(steps):
                yield (name, *names)
