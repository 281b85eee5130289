"""Evaluates conditionals: `a ? b : c`, and `%{ if a }` in a template.

The results `b` and `c` are called *arms*. The engine evaluates both arms, and converts the chosen arm to their common
type. It ignores errors in the other arm. If the condition is unknown, splat-ls joins both outcomes.
"""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from splat_ls.base.record import Record, replace
from splat_ls.hcl.evaluate.narrowing import branch, narrowed
from splat_ls.hcl.evaluate.operators import operand_value
from splat_ls.hcl.syntax.nodes import (
    Binary,
    Call,
    Conditional,
    Expression,
    FullSplatStep,
    IndexStep,
    LegacyIndexStep,
    LegacySplatStep,
    Template,
    Traversal,
    Tuple,
    Unary,
    Variable,
    children,
    has_splat,
    unwrap,
)
from splat_ls.hcl.value.convert import convert
from splat_ls.hcl.value.failure import EvaluationError, ExpectedBy, FailureKind
from splat_ls.hcl.value.guard import GuardKind
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import Attempt, EvalState
from splat_ls.hcl.value.type import BOOL, NUMBER, STRING, UNKNOWN_TYPE, UNTYPED, Kind, Type
from splat_ls.hcl.value.unify import unify
from splat_ls.hcl.value.value import UNKNOWN, Nullness, Tristate, Value, after_apply, join_values, unknown_value
from splat_ls.hcl.value.widen import widened, widened_to

_INCONSISTENT: Final = "Inconsistent conditional result types"


class Arm(Record):
    """One of the two results of a conditional."""

    attempt: Attempt
    type_on_failure: Type
    """The type that the engine gives the arm if it fails, or UNTYPED if the arm then has no type."""


def conditional(node: Conditional, scope: Scope, state: EvalState) -> Value:
    truth = condition_value(node.condition, scope, state)
    yes = state.attempt_value(node.yes, *branch(node.condition, truth, True, scope, state.guard))
    no = state.attempt_value(node.no, *branch(node.condition, truth, False, scope, state.guard))
    result = choose(truth, Arm(yes, _type_on_failure(node.yes)), Arm(no, _type_on_failure(node.no)), state)
    if yes.value and no.value and not (yes.is_sure and no.is_sure) and _are_inconsistent(yes.value, no.value):
        # The arms' types conflict. But if the unchosen arm fails, it can lose its type, and the engine then finds no
        # conflict. So the conflict is only certain if both arms succeed.
        # Assume that a plain splat succeeds, because its source is rarely null: `on ? "" : x[*].id` is an error.
        keeps_types = (yes.is_sure or _is_plain_splat(node.yes)) and (no.is_sure or _is_plain_splat(node.no))
        # If the condition tests for null, the author expects a null, so even a plain splat only gets a warning.
        # For example, `x == null ? "" : x[*].id` works if `x` is a null list: the splat fails, and `""` is chosen.
        # As a simplification, a null test of any reference counts, not just of the splat's source.
        tests_null = any(narrowed(node.condition, outcome, scope) is not scope for outcome in (True, False))
        is_sure = keeps_types and not tests_null
        error = _inconsistent(yes.value, no.value)
        state.report(error, state.guard if is_sure else state.guarded(GuardKind.ARM_TYPE))
        return unknown_value()
    return result


def condition_value(node: Expression, scope: Scope, state: EvalState) -> Value:
    return operand_value(node, BOOL, ("Incorrect condition type", "Null condition"), scope, state)


def _inconsistent(yes: Value, no: Value) -> EvaluationError:
    return EvaluationError(_INCONSISTENT, FailureKind.TYPE, yes, no.type, expected_by=ExpectedBy.OTHER_RESULT)


def _are_inconsistent(yes: Value, no: Value) -> bool:
    return yes.type != no.type and unify([replace(arm.type, untyped=False) for arm in (yes, no)]) is None


def _is_plain_splat(node: Expression) -> bool:
    """Returns whether a node is a splat without any index or call. Such a splat is assumed to fail only on null."""
    node = unwrap(node)
    can_fail = any(isinstance(child, IndexStep | LegacyIndexStep | Call) for child in children(node))
    return has_splat(node) and not can_fail


def _type_on_failure(node: Expression) -> Type:
    """Returns the type that the engine gives an expression that fails: `1 + x` is still a number."""
    match unwrap(node):
        case Unary(operator=operator) | Binary(operator=operator):
            return NUMBER if operator in ("+", "-", "*", "/", "%") else BOOL
        case Template():
            return STRING
        case Tuple(items=items):
            if len(items) == 1:
                return Type(Kind.TUPLE, items=(_type_on_failure(items[0]),))
            # With several items, their types are unknown, because it isn't known which item fails.
            return Type(Kind.TUPLE, items=(UNKNOWN_TYPE,) * len(items))
        case Variable() | Call():
            return UNTYPED
        case Traversal(steps=steps):
            has_parts = any(isinstance(step, (FullSplatStep, LegacySplatStep)) for step in steps[:-1])
            return UNKNOWN_TYPE if has_parts else UNTYPED
    return UNKNOWN_TYPE


def choose(truth: Value, yes: Arm, no: Arm, state: EvalState) -> Value:
    """Returns the result of a conditional whose condition has the value `truth`. Both arms affect the result's type."""
    state.spend_on(*[arm.attempt.value for arm in (yes, no) if arm.attempt.value])
    results = []
    if truth.data is not False:
        results.append(_chosen(yes.attempt, no, state))
    if truth.data is not True:
        results.append(_chosen(no.attempt, yes, state))
    if not any(results):
        if yes.attempt.value and no.attempt.value:
            raise _inconsistent(yes.attempt.value, no.attempt.value)
        failed = no if truth.data is False else yes
        return state.propagate(failed.attempt.error or _INCONSISTENT)

    result = join_values(filter(None, results))
    if truth.data is UNKNOWN and not _is_same(result):
        result = after_apply(result, truth.computed)
        if result.type.kinds <= {Kind.LIST, Kind.TUPLE} and result.length is not None:
            # If both arms have the same length, a plan knows that length even if the condition is computed. For
            # example, `on ? ["a"] : ["b"]` always has one element.
            result = replace(result, computed=Tristate.NO)
    return result.marked([truth.sensitive, result.sensitive, _mark(yes.attempt), _mark(no.attempt)])


def _mark(arm: Attempt) -> Tristate:
    """Returns whether an arm makes the result sensitive. A sensitive arm does so even if it isn't chosen."""
    return arm.value.sensitive if arm.value and arm.is_sure else Tristate.UNKNOWN


def _is_same(result: Value) -> bool:
    """Returns whether the join of both arms is a known scalar or null, which means that the arms are equal."""
    return result.is_null or isinstance(result.data, (str, int, Decimal))


def _chosen(arm: Attempt, other: Arm, state: EvalState) -> Value | None:
    """Returns the conditional's result assuming that `arm` is chosen, or None if the arm or its conversion fails."""
    value = arm.value
    if not arm.surely_succeeds:
        state.mark_may_fail()
    if value is None:
        return None
    result = _adapted(value, other, state)
    if result and value.is_complete and value.length == 0 and result.length != 0:
        # Keep an empty arm empty. `_adapted` can lose the length if the other arm fails and so has an unknown type.
        # For example, if `x` is null, the loop in `x == null ? [] : [for o in x : o]` fails, and the result is empty.
        is_alike = result.is_map if value.is_map else result.is_sequence
        if is_alike:
            return replace(result, data=value.data, element=None, known_attributes=None, is_closed=False)
    return result


def _adapted(value: Value, other: Arm, state: EvalState) -> Value | None:
    """Converts the chosen arm's value to the common type of both arms. Returns None if their types conflict."""
    attempt = other.attempt
    other_type = attempt.value.type if attempt.value else other.type_on_failure
    if UNTYPED in (value.type, other_type):
        # An untyped null gets the other arm's type, and any other value is unchanged. In `on ? null : "a"`, the null
        # becomes a null string.
        return replace(value, type=other_type) if value.is_null else value
    are_exact = value.type.is_exact and other_type.is_exact
    if are_exact and value.type == other_type:
        return value

    converted = _unified(value, other_type, state)
    # If the other arm may fail, its type is uncertain: a failed arm can lose all or part of its type.
    is_other_type_certain = attempt.is_sure and other_type != UNKNOWN_TYPE
    if not (is_other_type_certain and converted and are_exact):
        state.mark_may_fail()
    if is_other_type_certain and (converted is None or converted.type.is_exact):
        # The conversion definitely fails, or has an exact type. For example, `on ? 1 : "a"` converts 1 to "1".
        return converted
    if converted and attempt.value and not value.is_null and value.is_collection:
        # The common type is uncertain, so widen the collection to keep its structure. In `on ? [1] : var.untyped`,
        # `[1]` stays a sequence, but the 1 may become a string.
        peers = join_values([value, attempt.value])
        return widened_to(converted.type, value, peers) if is_other_type_certain else widened(value, peers)
    if is_other_type_certain:
        return converted
    # The other arm may fail, so join the three possible results:
    # - `value`, if the other arm loses its type.
    # - `converted`, if the other arm keeps its type.
    # - `with_other_kind`, if the other arm keeps its kind, such as "list", but not the types of its members.
    with_other_kind = _unified(value, Type(other_type.kind, among=other_type.among), state)
    return join_values([value, *filter(None, (converted, with_other_kind))])


def _unified(value: Value, other: Type, state: EvalState) -> Value | None:
    """Converts `value` to the common type of `value.type` and `other`. Returns None if that definitely fails."""
    common = unify([value.type, other])
    if common is None:
        return None
    members = value.type.members or ()
    takes_other_kind = common.kind is other.kind and common.kind is not value.type.kind
    if takes_other_kind and len(set(members)) > 1:
        own_element = unify(members)
        if own_element and own_element != common.element:
            # The members differ in type, and need two conversions: to `own_element`, and then to `common.element`. As
            # an observed quirk, the engine fails on some such values and accepts others. splat-ls doesn't predict
            # which, so the result is unknown, and may fail.
            # Fails: `true ? [[1], ["a"]] : tolist([tolist([true])])`
            # Works: `true ? [[1], []] : tolist([["a"]])`
            state.mark_may_fail()
            return replace(unknown_value(common, Nullness.NEVER), sensitive=value.sensitive)
    return convert(value, common, state)
