"""The set operations, and `setproduct`."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from itertools import product
from math import prod
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.value.convert import all_or_none, convert
from splat_ls.hcl.value.equality import are_equal, set_value
from splat_ls.hcl.value.failure import CALL_FAILED, EvaluationError, FailureKind
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import UNKNOWN_TYPE, UNTYPED, Kind, Type
from splat_ls.hcl.value.unify import unify
from splat_ls.hcl.value.value import Value, any_member, any_of, list_value, repeated_value, tuple_value

_MAX_PRODUCT: Final = 1000
"""The maximum number of rows that `setproduct` computes. A larger result is unknown."""


def _union(*sets: Value) -> Value:
    element, alike = _alike(sets)
    if not all(set_.is_complete for set_ in alike):
        return _some(alike)
    return set_value([member for set_ in alike for member in set_.members], element)


def _select(*sets: Value, keep: bool) -> Value:
    """Returns the intersection of the sets if `keep` is true, and otherwise the first set minus the others."""
    element, (first, *others) = _alike(sets)
    if not all(set_.is_wholly_known for set_ in (first, *others)):
        return _some([first])
    kept = [one for one in first.members if all(_has(other, one) is keep for other in others)]
    return set_value(kept, element)


def _has(members: Value, wanted: Value) -> bool:
    return any(are_equal(member, wanted) for member in members.members)


def _alike(sets: Sequence[Value]) -> tuple[Type, list[Value]]:
    """Returns the common element type of the sets, and the sets converted to that element type."""
    types = [set_.type.element or UNKNOWN_TYPE for set_ in sets if set_.data != () or set_.type.element != UNTYPED]
    common = unify(types) if types else UNTYPED
    converted = all_or_none([convert(set_, Type(Kind.SET, common), EvalState()) for set_ in sets])
    if common is None or (common == UNTYPED and len(set(types)) > 1) or converted is None:
        raise EvaluationError(CALL_FAILED, FailureKind.TYPE)
    return common, converted


def _some(sets: Sequence[Value]) -> Value:
    """Returns a set of unknown length whose members come from `sets`."""
    return replace(repeated_value(Kind.SET, any_member(sets)), computed=any_of([set_.computed_within for set_ in sets]))


def _setproduct(*sequences: Value) -> Value:
    """Returns the Cartesian product: a set if any argument is a set, and otherwise a list."""
    if len(sequences) < 2:
        raise EvaluationError(CALL_FAILED)
    kinds = _product_kinds(sequences)
    lists = all_or_none([convert(sequence, Type(Kind.LIST, UNTYPED), EvalState()) for sequence in sequences])
    if lists is None:
        return repeated_value(kinds)
    is_known = len(kinds) == 1 and all(factor.is_complete for factor in lists)
    if not is_known or prod(len(factor.members) for factor in lists) > _MAX_PRODUCT:
        row = tuple_value([factor.each for factor in lists])
        computed = row.computed_within if Kind.SET in kinds else any_of([factor.computed for factor in lists])
        return replace(repeated_value(kinds, row), computed=computed)
    element = Type(Kind.TUPLE, items=tuple([factor.type.element or UNKNOWN_TYPE for factor in lists]))
    rows = [tuple_value(row) for row in product(*[factor.members for factor in lists])]
    return set_value(rows, element) if kinds == {Kind.SET} else list_value(rows, element)


def _product_kinds(sequences: Sequence[Value]) -> frozenset[Kind]:
    given = {sequence.type.kind for sequence in sequences}
    if Kind.SET in given:
        return frozenset({Kind.SET})
    if Kind.UNKNOWN in given:
        return frozenset({Kind.LIST, Kind.SET})
    return frozenset({Kind.LIST})


FUNCTIONS: Final[Mapping[str, Callable[..., Value]]] = {
    "setintersection": partial(_select, keep=True),
    "setproduct": _setproduct,
    "setsubtract": partial(_select, keep=False),
    "setunion": _union,
}
