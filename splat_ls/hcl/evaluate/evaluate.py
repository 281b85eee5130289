"""An abstract interpreter for HCL expressions. It follows Terraform and OpenTofu, but needs no state or providers.

Evaluation and type inference are one pass. Known operands give a known result: `upper("a")` is `"A"`. Unknown operands
give an unknown result that still has a type: `upper(var.name)` is an unknown string.

An operation that definitely fails raises `EvaluationError`. `EvalState.value` records the error as a `Failure`, and
recovers with an unknown value, so that one mistake causes no cascading errors.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.evaluate.access import attribute, index, splat
from splat_ls.hcl.evaluate.call import call
from splat_ls.hcl.evaluate.conditional import conditional
from splat_ls.hcl.evaluate.loops import body_scope, for_expression
from splat_ls.hcl.evaluate.objects import object_expression
from splat_ls.hcl.evaluate.operators import binary, unary
from splat_ls.hcl.evaluate.template import template
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Broken,
    Call,
    Conditional,
    Expression,
    For,
    FullSplatStep,
    IndexStep,
    Keyword,
    LegacyIndexStep,
    LegacySplatStep,
    Number,
    Object,
    Parentheses,
    Step,
    Template,
    TemplateFor,
    Traversal,
    Tuple,
    Unary,
    Variable,
    has_hole,
    leading_names,
    legacy_end,
)
from splat_ls.hcl.value.guard import UNGUARDED, Guard
from splat_ls.hcl.value.number import UNKNOWN_NUMBER, parse_number
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import UNKNOWN_TYPE, Kind
from splat_ls.hcl.value.value import (
    FALSE,
    NULL,
    TRUE,
    Nullness,
    Tristate,
    Value,
    number_value,
    repeated_value,
    tuple_value,
    unknown_value,
)

_KEYWORDS: Final = {"true": TRUE, "false": FALSE, "null": NULL}


def evaluate(expression: Expression, scope: Scope) -> Value:
    """Returns the value of an expression, which may be partly or wholly unknown."""
    return _finished(lambda state: state.value(expression, scope))


def apply_steps(value: Value, steps: Sequence[Step], scope: Scope) -> Value:
    """Applies the steps of a traversal, such as `[0].id`, to a value. Indexes are evaluated in `scope`."""
    return _finished(lambda state: _stepped(value, steps, scope, state))


def loop_scope(loop: For | TemplateFor, scope: Scope) -> Scope:
    """Returns the scope of a loop's body, with the loop variables bound to an arbitrary member of the loop's source."""
    return body_scope(loop, evaluate(loop.source, scope), scope)


def new_state(guard: Guard = UNGUARDED, address: str | None = None) -> EvalState:
    return EvalState(_value, guard, address)


def _finished(work: Callable[[EvalState], Value]) -> Value:
    """Runs `work` in a new state. If `work` definitely fails, returns an unknown value with `error` set."""
    state = new_state()
    attempt = state.attempt(partial(work, state), UNGUARDED)
    value = attempt.value or Value(UNKNOWN_TYPE, error=attempt.error)
    return replace(value, is_truncated=True) if state.is_truncated else value


def _value(node: Expression, scope: Scope, state: EvalState) -> Value:
    match node:
        case Traversal(source=source, steps=steps):
            if isinstance(source, Variable):
                return _reference(source, steps, scope, state)
            return _stepped(state.value(source, scope), steps, scope, state)
        case Template():
            return template(node, scope, state)
        case Call():
            return call(node, scope, state)
        case Number(text=text):
            return parse_number(text) or UNKNOWN_NUMBER
        case Keyword(name=name):
            return _KEYWORDS[name]
        case Variable():
            return _reference(node, (), scope, state)
        case Parentheses(inner=inner):
            return state.value(inner, scope)
        case Tuple(items=items):
            value = tuple_value([state.value(item, scope) for item in items])
            return repeated_value(Kind.TUPLE, value.each) if has_hole(items) else value
        case Object():
            return object_expression(node, scope, state)
        case For():
            return for_expression(node, scope, state)
        case Conditional():
            return conditional(node, scope, state)
        case Broken():
            state.mark_may_fail()
            return unknown_value(computed=Tristate.UNKNOWN)
        case _:
            return unary(node, scope, state) if isinstance(node, Unary) else binary(node, scope, state)


# -------------------------------------------------------------------------------------- traversals


def _reference(root: Variable, steps: Sequence[Step], scope: Scope, state: EvalState) -> Value:
    """Resolves a reference such as `var.hosts[0].name`, and applies its remaining steps."""
    names = leading_names(root, steps)
    bound = scope.bound.get(root.name)
    found = scope.lookup(names) if bound is None else (bound, 1)
    if found is None:
        state.mark_may_fail()
    value, count = found or (unknown_value(), len(names))
    state.is_truncated |= value.is_truncated
    # The lookup has consumed `count` names: the root, and `count - 1` steps.
    applied = count - 1
    for length in range(count, len(names) + 1):
        # Mark a prefix of the reference as non-null if an enclosing condition guarantees that. For example, under
        # `var.a.b != null`, mark `var.a.b` before applying the `.c` of `var.a.b.c`.
        if names[:length] in scope.not_null:
            value = _stepped(value, steps[applied : length - 1], scope, state)
            value = replace(value, null=Nullness.NEVER)
            applied = length - 1
    return _stepped(value, steps[applied:], scope, state)


def _stepped(value: Value, steps: Sequence[Step], scope: Scope, state: EvalState) -> Value:
    """Applies steps in order. `[*]` maps all later steps over the elements; `.*` only maps `.name` and `.0`."""
    state.spend(1)
    for position, step in enumerate(steps):
        match step:
            case AttributeStep():
                value = attribute(value, step, state)
            case LegacyIndexStep(number=number):
                value = index(value, number_value(number), step, state)
            case IndexStep(key=key):
                value = index(value, state.value(key, scope), step, state)
            case FullSplatStep():
                return splat(value, step, steps[position + 1 :], partial(_stepped, scope=scope, state=state), state)
            case LegacySplatStep():
                end = legacy_end(steps, position)
                value = splat(
                    value, step, steps[position + 1 : end], partial(_stepped, scope=scope, state=state), state
                )
                return _stepped(value, steps[end:], scope, state)
    return value
