"""Evaluates the steps of a traversal: attributes, indexes and splats."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from decimal import Decimal
from functools import partial
from itertools import takewhile
from typing import Final, TypeAlias

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.identifiers import is_name
from splat_ls.hcl.syntax.nodes import AttributeStep, IndexStep, LegacyIndexStep, Step, Traversal, literal_text
from splat_ls.hcl.value.convert import convert
from splat_ls.hcl.value.failure import EvaluationError, FailureKind, wrong_operand
from splat_ls.hcl.value.guard import UNREACHABLE, GuardKind
from splat_ls.hcl.value.state import EvalState
from splat_ls.hcl.value.type import MAPS, NUMBER, SEQUENCES, STRING, UNTYPED, Kind, Type, join_types
from splat_ls.hcl.value.value import (
    UNKNOWN,
    Nullness,
    Provenance,
    Value,
    after_apply,
    any_of,
    list_value,
    normalized,
    perhaps,
    repeated_value,
    tuple_value,
    unknown_value,
)

Apply: TypeAlias = Callable[[Value, Sequence[Step]], Value]
"""A callback that applies traversal steps to a value."""

_INVALID_INDEX: Final = "Invalid index"
_LISTS: Final = frozenset({Kind.LIST, Kind.TUPLE})


def attribute(value: Value, step: AttributeStep, state: EvalState) -> Value:
    """Returns `value.name`."""
    if value.is_null:
        raise EvaluationError("Attempt to get attribute from null value", FailureKind.NULL, value, operand=step)
    found = _member(value, normalized(step.name), step, state)
    if found is None:
        summary = "Missing map element" if value.type.kind is Kind.MAP else "Unsupported attribute"
        raise EvaluationError(summary, _missing(value) if value.is_map else FailureKind.TYPE, value, operand=step)
    if value.null is not Nullness.NEVER or not isinstance(value.data, dict):
        state.mark_may_fail()
    return found if value.is_map else _anything(value)


def _member(value: Value, name: str, step: Step, state: EvalState) -> Value | None:
    if value.has_schema and name not in (value.known_attributes or ()):
        state.report(EvaluationError("Unsupported attribute", FailureKind.UNLISTED, value, operand=step), state.guard)
    return value.member(name)


def _missing(value: Value) -> FailureKind:
    is_record = Kind.OBJECT in value.type.kinds and not value.is_instance_map
    return FailureKind.ATTRIBUTE if is_record else FailureKind.ELEMENT


def _anything(source: Value) -> Value:
    """Returns an unknown member of a `source` whose kind is uncertain. It's sensitive or computed if `source` is."""
    return source.inherited(unknown_value(computed=source.computed))


def index(value: Value, key: Value, step: IndexStep | LegacyIndexStep, state: EvalState) -> Value:
    """Returns `value[key]`."""
    if value.is_null:
        raise EvaluationError("Attempt to index null value", FailureKind.NULL, value, operand=step)
    key_type = _key_type(value)
    wanted = convert(key, key_type, state)
    if isinstance(step, IndexStep) and (key.is_null or (wanted is None and not key.is_primitive)):
        raise wrong_operand(_INVALID_INDEX, key, key_type, step.key)
    if wanted is None or not _takes_index(value, key):
        raise EvaluationError(_INVALID_INDEX, FailureKind.TYPE, value, operand=step)
    if value.null is not Nullness.NEVER or UNKNOWN in (value.data, wanted.data):
        state.mark_may_fail()
    found = _element(value, wanted, step, state)
    if found is None:
        kind = _missing(value) if isinstance(step, IndexStep) and literal_text(step.key) else FailureKind.ELEMENT
        raise EvaluationError(_INVALID_INDEX, kind, value, operand=step)
    return found.marked([found.sensitive, perhaps(key.sensitive)])


def _key_type(collection: Value) -> Type:
    if collection.is_sequence and collection.type.kinds & _LISTS:
        # Require a number even if `collection` may be either a list or a set, because no key works for a set.
        return NUMBER
    return STRING if collection.is_map else UNTYPED


def _element(collection: Value, key: Value, step: Step, state: EvalState) -> Value | None:
    """Returns `collection[key]`, or None if it definitely doesn't exist. `key` is already converted to the key type."""
    if collection.length == 0:
        return None
    if collection.is_map and isinstance(key.data, str):
        return _member(collection, key.data, step, state)
    if isinstance(key.data, (int, Decimal)):
        if isinstance(collection.data, tuple):
            is_inside = isinstance(key.data, int) and 0 <= key.data < len(collection.data)
            return collection.inherited(collection.data[int(key.data)]) if is_inside else None
        if key.data < 0 and _key_type(collection) == NUMBER:
            return None
    member = collection.each if collection.type.kinds else _anything(collection)
    return after_apply(member, key.computed)


def _takes_index(value: Value, key: Value) -> bool:
    """Returns whether `value` may be indexable with this type of key. Primitives and sets can't be indexed."""
    if key.type.kind is Kind.NUMBER and Kind.OBJECT in value.type.kinds:
        if value.possible_names:
            # Indexing an object with a number only works if the object has a numeric key.
            # For example, `{ "0" = "a" }[0]` works, but `{ id = "a" }[0]` fails.
            # As a simplification, any key that isn't an identifier is treated as numeric.
            return not all(map(is_name, value.possible_names))
        if value.has_schema:
            # A number can't index a resource, because all of its attribute names are identifiers.
            return False
    return not value.type.kinds or bool(value.type.kinds & (_LISTS | MAPS))


# ------------------------------------------------------------------------------------------ splats


def splat(source: Value, star: Step, steps: Sequence[Step], apply: Apply, state: EvalState) -> Value:
    """Returns the result of a splat that applies `steps` to each element of `source`.

    A source that isn't a sequence is treated as a tuple with one element, or as an empty tuple if it's null. A null
    list, set or tuple is an error.
    """
    state.record(star, source)
    kinds = source.type.kinds
    result: Value | None
    if source.is_null:
        if source.is_sequence and not source.type.untyped:
            raise EvaluationError("Splat of null value", FailureKind.NULL, source, operand=star)
        result = tuple_value(())
    elif source.is_sequence:
        result = _splat_of_many(source, star, steps, apply, state)
    elif kinds & SEQUENCES or not kinds:
        # The source may or may not be a sequence, so the elements are unknown. Apply the steps anyway, to find failures
        # inside their index expressions.
        _of_any(unknown_value(), steps, apply, state)
        state.mark_may_fail()
        result = repeated_value(_LISTS)
    elif source.null is Nullness.NEVER:
        result = tuple_value([apply(source, steps)])
    else:
        one = _of_any(replace(source, null=Nullness.NEVER), steps, apply, state)
        result = one and repeated_value(Kind.TUPLE, one)
    if result is None:
        return unknown_value()
    computed = any_of([result.computed, perhaps(source.computed) if Kind.SET in kinds else source.computed])
    provenance = Provenance(state.node, state.address) if isinstance(state.node, Traversal) else None
    return replace(result, sensitive=source.sensitive, computed=computed, origin=source.origin, provenance=provenance)


def _of_any(element: Value, steps: Sequence[Step], apply: Apply, state: EvalState) -> Value | None:
    """Applies steps to an element that may not exist. Returns None if they fail."""
    attempt = state.attempt(partial(apply, element, steps), state.guarded(GuardKind.ELEMENT))
    if not attempt.surely_succeeds:
        state.mark_may_fail()
    return attempt.value


def _splat_of_many(source: Value, star: Step, steps: Sequence[Step], apply: Apply, state: EvalState) -> Value | None:
    """Evaluates a splat on a sequence. A tuple gives a tuple, and a list or set gives a list."""
    if source.null is not Nullness.NEVER:
        state.mark_may_fail()
    result_kinds = {Kind.TUPLE if kind is Kind.TUPLE else Kind.LIST for kind in source.type.kinds}
    is_empty_list = source.data == () and result_kinds != {Kind.TUPLE}
    if not isinstance(source.data, tuple) or is_empty_list or state.is_exhausted():
        return _splat_by_type(source, result_kinds, steps, apply, state)
    # Apply the steps to each distinct member only once, because all instances of a block share one `Value` object.
    results: dict[Value, Value] = {}
    for position, member in enumerate(source.data):
        if member in results:
            continue
        try:
            results[member] = apply(source.inherited(member), steps)
        except EvaluationError as error:
            # Record nothing for a splat that's repeated, as in a loop, because no message names an element there.
            if len(state.visits[id(star)]) > 1:
                raise
            # Record the failing element if another element works, so that a message can name it.
            _, *later = dict.fromkeys(source.data[position:])
            others = (partial(apply, source.inherited(other), steps) for other in later)
            if results or any(map(state.succeeds, others)):
                error.iterations += ((star, position),)
            raise
    items = [results[member] for member in source.data]
    return _listed(items) if result_kinds == {Kind.LIST} else tuple_value(items)


def _splat_by_type(
    source: Value, result_kinds: set[Kind], steps: Sequence[Step], apply: Apply, state: EvalState
) -> Value | None:
    """Evaluates a splat by applying the steps once, to an arbitrary element. Returns None if the steps fail.

    This is used if the elements are unknown or the budget is used up. It also finds the result type for an empty list.
    """
    is_empty = source.data == ()
    if is_empty:
        member = state.attempt(partial(apply, source.each, steps), UNREACHABLE).value
    else:
        member = _of_any(source.each, steps, apply, state)

    # The engine checks the steps against the element type even if the list is empty.
    # This function only does that for the leading attribute steps, so a wrong index only gets a warning.
    # A certain failure would let `--unsafe` rewrite `var.hosts[*].name[0]` as `var.hosts[0].name`.
    # That code fails for `hosts = []`, whereas the splat gives `[]`.
    element_type = _sure_element_type(source.type)
    attributes = list(takewhile(lambda step: isinstance(step, AttributeStep), steps))
    if element_type and member is None:
        # The steps have failed above, but under a guard that requires an element. Repeat the leading attribute steps
        # without that guard, so that their failure is certain: `var.hosts[*].nmae` fails even if `var.hosts` is empty.
        apply(source.inherited(unknown_value(element_type, Nullness.NEVER)), attributes)
    has_type_if_empty = element_type is not None and len(attributes) == len(steps)

    if is_empty and result_kinds != {Kind.TUPLE}:
        if not has_type_if_empty and source.type.element != UNTYPED:
            state.mark_may_fail()
        return list_value((), member.type if has_type_if_empty and member else UNTYPED)
    if member is None:
        return None
    if source.type.untyped:
        # The result may also be a tuple, because the source may be an untyped null, and `null[*]` is an empty tuple.
        result_kinds = result_kinds | {Kind.TUPLE}
    result = repeated_value(frozenset(result_kinds), member)
    if has_type_if_empty:
        return result
    return replace(result, type=replace(result.type, element=replace(member.type, untyped=True)))


def _sure_element_type(sequence: Type) -> Type | None:
    """Returns the element type that a list or set has even when it's empty, such as `string` for `list(string)`.

    Returns None if an empty `sequence` may have no element type. For example, `[for …]` and `tolist([for …])` only get
    that type from their elements.
    """
    element = sequence.element
    if Kind.TUPLE in sequence.kinds or sequence.untyped or element is None:
        return None
    return None if element == UNTYPED or element.untyped else element


def _listed(items: list[Value]) -> Value:
    types = {item.type: None for item in items if item.type != UNTYPED}
    if len(types) > 1 and all(type_.is_exact for type_ in types):
        raise EvaluationError("Invalid nested splat expressions")
    element = join_types(types) if types else UNTYPED
    return list_value([replace(item, type=element) if item.type == UNTYPED else item for item in items], element)
