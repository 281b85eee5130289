"""Functions on lists, sets and tuples.

Each function handles both known and unknown arguments. If the members are known, it returns the exact result.
Otherwise, it works with `Value.each`, which describes an arbitrary member. An "array" is a list or a tuple.

The arguments have already been checked against the signature, so they're only null where the signature allows null.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from decimal import Decimal
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.functions.text import is_plain
from splat_ls.hcl.value.convert import convert
from splat_ls.hcl.value.equality import are_equal, unique
from splat_ls.hcl.value.failure import CALL_FAILED, INVALID_ARGUMENT, EvaluationError, FailureKind
from splat_ls.hcl.value.number import UNKNOWN_NUMBER
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import BOOL, SEQUENCES, UNTYPED, Kind, one_of
from splat_ls.hcl.value.unify import unify
from splat_ls.hcl.value.value import (
    FALSE,
    NULL,
    TRUE,
    Nullness,
    Tristate,
    Value,
    after_apply,
    any_member,
    any_of,
    join_values,
    list_value,
    number_value,
    repeated_value,
    tuple_value,
    unknown_value,
)
from splat_ls.hcl.value.widen import widened_to

ARRAYS: Final = frozenset({Kind.LIST, Kind.TUPLE})
ARRAY_OF: Final = {Kind.MAP: Kind.LIST, Kind.OBJECT: Kind.TUPLE, Kind.SET: Kind.LIST}
"""The kind of array that results from listing the members of a map, object or set."""


def array(source: Value, members: Sequence[Value] | None) -> Value:
    """Builds an array from `members`, which come from `source`.

    The result is a tuple if `source` is a tuple or object, and otherwise a list. If `members` is None, the result has
    an unknown number of the members of `source`.
    """
    kinds = frozenset(ARRAY_OF.get(kind, kind) for kind in source.type.kinds or ARRAYS)
    if members is None or len(kinds) > 1:
        return repeated_value(kinds, source.each)
    return tuple_value(members) if kinds == {Kind.TUPLE} else list_value(members, source.type.element or UNTYPED)


# ----------------------------------------------------------------- functions that return one value


def _length(of: Value) -> Value:
    if isinstance(of.data, str):
        return number_value(len(of.data)) if is_plain(of.data) else UNKNOWN_NUMBER
    computed = of.length_computed
    if of.is_complete and computed is Tristate.NO:
        return number_value(len(of.members))
    return replace(UNKNOWN_NUMBER, computed=computed, is_refined=of.type.kind is Kind.SET)


def _contains(sequence: Value, wanted: Value) -> Value:
    if wanted.is_null:
        # The result of searching for null is unknown, because older engines reject the call.
        return unknown_value(BOOL, Nullness.NEVER)
    answers = {are_equal(member, wanted) for member in sequence.members} if sequence.is_complete else {None}
    if True in answers:
        return TRUE
    computed = any_of([sequence.computed_within, wanted.computed_within])
    return unknown_value(BOOL, Nullness.NEVER, computed=computed) if None in answers else FALSE


def _index(sequence: Value, wanted: Value) -> Value:
    answers = [are_equal(member, wanted) for member in sequence.members] if sequence.is_complete else [None]
    possible = [position for position, answer in enumerate(answers) if answer is not False]
    if not possible:
        raise EvaluationError(CALL_FAILED)
    computed = any_of([sequence.computed_within, wanted.computed_within])
    return number_value(possible[0]) if answers[possible[0]] else replace(UNKNOWN_NUMBER, computed=computed)


def _element(of: Value, position: Value) -> Value:
    """Returns a member; indexes wrap around in both directions."""
    if isinstance(position.data, Decimal):
        raise EvaluationError(CALL_FAILED)
    if not of.is_complete or not isinstance(position.data, int):
        return after_apply(of.each, position.computed)
    return of.inherited(of.members[position.data % len(of.members)])


def _one(sequence: Value) -> Value:
    """Returns the only member, or null if the sequence is empty."""
    element = sequence.type.element if sequence.type.kind in (Kind.LIST, Kind.SET) else None
    null = NULL if element is None else replace(NULL, type=element)
    if not sequence.is_complete:
        return after_apply(join_values([sequence.each, null]), sequence.computed)
    if len(sequence.members) > 1:
        raise EvaluationError(INVALID_ARGUMENT, actual=sequence, operand=0)
    return sequence.members[0] if sequence.members else null


def _coalesce(*values: Value) -> Value:
    """Returns the first value that's neither null nor an empty string, converted to the arguments' common type."""
    common = unify([value.type for value in values])
    if common is None:
        raise EvaluationError(CALL_FAILED, FailureKind.TYPE)
    possible: list[Value] = []
    for value in values:
        converted = convert(value, common, EvalState())
        if converted is None or converted.is_null or converted.data == "":
            continue
        if not converted.type.is_exact and value.is_collection:
            possible.append(replace(widened_to(converted.type, value, join_values(values)), null=Nullness.NEVER))
            # Also consider the later arguments. The type of `value` is only partly known, so the real conversion to
            # `common` may fail, and the engine then skips the argument.
            continue
        possible.append(replace(converted, null=Nullness.NEVER))
        is_text = not converted.type.kinds or Kind.STRING in converted.type.kinds
        if converted.null is Nullness.NEVER and (isinstance(converted.data, str) or not is_text):
            break
    if not possible:
        raise EvaluationError(CALL_FAILED, FailureKind.EMPTY)
    return after_apply(join_values(possible), possible[0].computed)


def _coalesce_lists(*arrays: Value) -> Value:
    """Returns the first list or tuple that isn't empty, without converting it."""
    possible: list[Value] = []
    for sequence in arrays:
        if not sequence.is_null and sequence.length != 0:
            # Assume that an argument of unknown type is a list or tuple, because the call would fail otherwise.
            type_ = sequence.type if sequence.type.kinds else one_of(ARRAYS)
            possible.append(replace(sequence, type=type_, null=Nullness.NEVER))
            if sequence.is_complete:
                break
    if not possible or UNTYPED in [sequence.type for sequence in arrays]:
        raise EvaluationError(CALL_FAILED, FailureKind.NULL if possible else FailureKind.EMPTY)
    return replace(join_values(possible), computed=possible[0].computed)


# ---------------------------------------------------------------- functions that return a sequence


def _concat(*arrays: Value) -> Value:
    """Returns a list if all arguments are lists with a common type, else a tuple."""
    if not arrays:
        raise EvaluationError(CALL_FAILED)
    kinds = {sequence.type.kind for sequence in arrays}
    is_exact = all(sequence.type.is_exact for sequence in arrays)
    if Kind.TUPLE not in kinds and not (is_exact and kinds == {Kind.LIST}):
        return _some_of(arrays, arrays[0].type.kinds if len(arrays) == 1 else ARRAYS)
    common = unify([sequence.type for sequence in arrays]) if kinds == {Kind.LIST} else None
    element = common.element if common and common.kind is Kind.LIST else None
    if common and element:
        arrays = tuple([convert(sequence, common, EvalState()) or sequence for sequence in arrays])
    if not all(sequence.is_complete for sequence in arrays):
        return _some_of(arrays, Kind.LIST if element else Kind.TUPLE)
    members = [member for sequence in arrays for member in sequence.members]
    return list_value(members, element) if element else tuple_value(members)


def _some_of(arrays: Sequence[Value], kinds: Kind | frozenset[Kind]) -> Value:
    """Returns the concatenation of `arrays` as a sequence of unknown length."""
    element_computed = any_of([sequence.computed_within for sequence in arrays])
    return replace(repeated_value(kinds, any_member(arrays)), element_computed=element_computed)


def _flatten(sequence: Value) -> Value:
    """Flattens nested sequences of any depth into a tuple. Maps, objects and nulls are kept as elements."""
    members, is_complete = _flat(sequence)
    found = (
        tuple_value(members) if is_complete else repeated_value(Kind.TUPLE, join_values(members) if members else None)
    )
    return replace(found, computed=_flat_length_computed(sequence))


def _flat_length_computed(sequence: Value) -> Tristate:
    inner = [member for member in sequence.members or (sequence.each,) if member.is_sequence]
    return any_of([sequence.length_computed, *map(_flat_length_computed, inner)])


def _flat(sequence: Value) -> tuple[list[Value], bool]:
    """Returns `(flattened members, is_complete)`. If not `is_complete`, each member may occur any number of times."""
    is_complete = sequence.is_complete
    found: list[Value] = []
    members = (sequence.each,) if sequence.length is None else sequence.members
    for member in members:
        if member.is_null or (member.type.kinds and not member.type.kinds & SEQUENCES):
            found.append(member)
        elif member.is_sequence:
            inner, is_inner_complete = _flat(member)
            found += inner if member.null is Nullness.NEVER else [*inner, NULL]
            is_complete = is_complete and is_inner_complete
        else:
            found.append(unknown_value())
            is_complete = False
    return found, is_complete


def _reverse(sequence: Value) -> Value:
    return array(sequence, sequence.members[::-1] if sequence.is_complete else None)


def _slice(of: Value, start: Value, end: Value) -> Value:
    if not of.is_complete or not isinstance(start.data, int) or not isinstance(end.data, int):
        return array(of, None)
    if not 0 <= start.data <= end.data <= len(of.members):
        raise EvaluationError(INVALID_ARGUMENT)
    return array(of, of.members[start.data : end.data])


def _distinct(of: Value) -> Value:
    if of.is_wholly_known:
        return array(of, unique(of.members))
    return replace(array(of, None), computed=of.computed_within)


def _chunklist(of: Value, size: Value) -> Value:
    if not of.is_complete or not isinstance(size.data, int) or size.data < 0:
        return repeated_value(Kind.LIST, array(of, None))
    step = size.data or max(len(of.members), 1)
    return list_value([array(of, of.members[at : at + step]) for at in range(0, len(of.members), step)], of.type)


FUNCTIONS: Final[Mapping[str, Callable[..., Value]]] = {
    "chunklist": _chunklist,
    "coalesce": _coalesce,
    "coalescelist": _coalesce_lists,
    "concat": _concat,
    "contains": _contains,
    "distinct": _distinct,
    "element": _element,
    "flatten": _flatten,
    "index": _index,
    "length": _length,
    "one": _one,
    "reverse": _reverse,
    "slice": _slice,
}
