"""Recognizes an index that comes too late, as in `x.id[count.index]` for `x[count.index].id`.

That slip is usually the legacy idiom `x.*.id[count.index]` without its star.
In the examples, `x` is a list, a map, or a block with `count` or `for_each`.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from enum import Enum

from splat_ls.base.plurals import is_plural
from splat_ls.base.record import Record
from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Expression,
    IndexStep,
    LegacyIndexStep,
    Step,
    Traversal,
    step_name,
    unwrap,
)
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Value
from splat_ls.lint.heuristics.instance_keys import keys_of_neighbors, likely_keys, own_keys
from splat_ls.lint.heuristics.switches import names_switch
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import iterations
from splat_ls.terraform.semantic.references import canonical, is_literal_index, number_of
from splat_ls.terraform.semantic.skipped_key import SkippedKey


class Likelihood(Enum):
    """How likely it is that an index is meant for the collection, rather than for the attribute that it follows."""

    PROBABLE = "the attribute takes no such index, or code rarely gives it that index"
    AMBIGUOUS = "the index suits both the collection and the attribute"
    POSSIBLE = "the attribute's type is unknown, and nothing links the index to the collection"


class LateIndex(Record):
    at: int
    """The number of the index among the traversal's steps."""
    likelihood: Likelihood


def late_index(skipped: SkippedKey) -> LateIndex | None:
    """Returns the later index that may belong directly after the collection."""
    context = skipped.context
    node = skipped.node
    at = skipped.at
    collection = skipped.collection

    def value_before(number: int) -> Value:
        return apply_steps(skipped.element, node.steps[at:number], context.scope)

    # Only consider an index that directly follows an attribute, because either of two indexes may be the late one.
    # For example, `x.ips[0][1]` may mean `x[0].ips[1]` as well as `x[1].ips[0]`.
    candidates = [number for number in range(at + 1, len(node.steps)) if _indexes_attribute(node, number)]
    source = context.value(collection)
    is_plain_map = source.is_map and not source.is_instance_map
    if is_plain_map:
        # Never take a position for a key, because a map's type allows any key, and validation can't object.
        # For example, `var.sites.name[0]` doesn't mean `var.sites[0].name`.
        candidates = [number for number in candidates if not _is_position(context, node.steps[number])]
    for number in candidates:
        if _takes_no_such_index(context, value_before(number), node.steps[number]):
            return LateIndex(number, Likelihood.PROBABLE)

    if own := _own_index(context, collection, skipped.steps):
        number = node.steps.index(own)
        return LateIndex(number, _likelihood_of_own_index(skipped, own, attribute=value_before(number)))

    if is_plain_map and not _is_iterated(context, collection):
        # Move any key that a map may have, because code outside a loop over the map usually picks one element.
        # For example, `local.stages.tags[var.stage]` means `local.stages[var.stage].tags`.
        for number in candidates:
            index = node.steps[number]
            if not is_literal_index(index) or step_name(index) in (source.names or ()):
                return LateIndex(number, Likelihood.PROBABLE)

    # Any other index is only in doubt at the end, because an index before an attribute usually picks a nested block.
    # For example, the `[0]` of `x.address[0]` may be late, but the `[0]` of `x.identity[0].id` is hardly ever late.
    last = len(node.steps) - 1
    if last not in candidates or value_before(last).type.kinds:
        return None
    # Don't prefer a number other than 0 for a switch, because validation can't tell that `x[1]` never exists.
    lacks_instance = number_of(node.steps[last]) not in (0, None) and names_switch(context, collection)
    if _is_probably_single(node, last) and not lacks_instance:
        return LateIndex(last, Likelihood.PROBABLE)
    return LateIndex(last, Likelihood.POSSIBLE)


def has_own_index(context: NodeContext, collection: Expression) -> bool:
    """Returns whether a node already uses the reader's own computed key into `collection`, but at a later step."""
    steps: list[Step] = []
    # Include the steps after parentheses, because `(x.id)[i]` has the same value as `x.id[i]`.
    for node in (context.expression, context.consumer):
        if isinstance(node, Traversal):
            steps += [step for step in node.steps if step.start >= collection.end]
    return _own_index(context, collection, steps) is not None


def _likelihood_of_own_index(skipped: SkippedKey, index: IndexStep, attribute: Value) -> Likelihood:
    """Returns how likely it is that the reader's own key comes too late. `attribute` is the value before the key."""
    context = skipped.context
    steps = skipped.node.steps
    name = step_name(steps[steps.index(index) - 1])
    # Go by the name if the type is unknown, because an attribute with a singular name is rarely a collection.
    # For example, `x.id[count.index]` reads one ID, but `x.ips[count.index]` may pick one of the addresses.
    if name and not is_plural(name) and not attribute.type.kinds:
        return Likelihood.PROBABLE
    # Move the key of a reader that's surely in step with the collection, because code rarely has that key twice.
    # For example, with `count = length(x)`, `x.ips[count.index]` means `x[count.index].ips`.
    # A switch doesn't count, because its only instance may hold the list that the index is meant for.
    is_in_step = _key_code(context, index) in _matching_keys(context, skipped.collection)
    if is_in_step and not names_switch(context, skipped.collection):
        return Likelihood.PROBABLE
    return Likelihood.AMBIGUOUS


def _own_index(context: NodeContext, collection: Expression, steps: Sequence[Step]) -> IndexStep | None:
    """Returns the first of `steps` whose index is the reader's own computed key into `collection`.

    For example, that's the `[count.index]` of `x.ips[count.index]`, if the enclosing block has the same `count` as `x`.
    """
    # Skip a literal index, because even a collection with only one element may hold lists.
    # For example, `x.ips[0]` means `x[0].ips[0]` if `x` has `count = 1`.
    computed = [step for step in steps if isinstance(step, IndexStep) and not is_literal_index(step)]
    if not computed:
        return None
    keys = _matching_keys(context, collection)
    keys |= _with_synonyms(context, likely_keys(context, collection, keys_of_neighbors(context, collection).exact))
    return next((step for step in computed if _key_code(context, step) in keys), None)


def _matching_keys(context: NodeContext, collection: Expression) -> set[str]:
    """Returns the code of the reader's keys, if the reader repeats over `collection`, or as `collection` does."""
    module = context.module
    keys = set(own_keys(context, collection))
    for iteration in iterations(context):
        if iteration.key_code and canonical(module, iteration.source.node) == canonical(module, collection):
            keys.add(iteration.key_code)  # The `i` of `for i, o in x`.
    return _with_synonyms(context, keys)


def _with_synonyms(context: NodeContext, keys: Iterable[str]) -> set[str]:
    """Adds the other name of each key that comes from a set, whose keys and elements are the same values.

    For example, `x.id[each.value]` is `x.id[each.key]` in a block with `for_each = toset(var.zones)`.
    """
    found = set(keys)
    for iteration in iterations(context):
        if iteration.key_code is None or iteration.source.value().type.kind is not Kind.SET:
            continue
        names = {iteration.key_code, iteration.element_code}
        if not found.isdisjoint(names):
            found |= names
    return found


def _key_code(context: NodeContext, index: IndexStep) -> str:
    return context.one_line_of(unwrap(index.key))


def _is_iterated(context: NodeContext, collection: Expression) -> bool:
    wanted = canonical(context.module, collection)
    return any(canonical(context.module, iteration.source.node) == wanted for iteration in iterations(context))


def _is_probably_single(node: Traversal, index_at: int) -> bool:
    """Returns whether the attribute before the index at step number `index_at` is probably no collection."""
    name = step_name(node.steps[index_at - 1]) or ""
    if name == "id":
        return True
    # Any other singular name only counts before a literal number, because a map or list may have such a name.
    # For example, `x.address[0]` means `x[0].address`, but `x.data["token"]` and `x.result[count.index]` are common.
    return not is_plural(name) and number_of(node.steps[index_at]) is not None


def _indexes_attribute(node: Traversal, number: int) -> bool:
    is_index = isinstance(node.steps[number], IndexStep | LegacyIndexStep)
    return is_index and isinstance(node.steps[number - 1], AttributeStep)


def _is_position(context: NodeContext, index: Step) -> bool:
    return not isinstance(index, IndexStep) or context.value(index.key).type.kind is Kind.NUMBER


def _takes_no_such_index(context: NodeContext, attribute: Value, index: Step) -> bool:
    """Returns whether `index` can't be meant for the value `attribute`."""
    if attribute.is_primitive:
        return True
    if not attribute.is_map or number_of(index) is None:
        return False
    # Ask the evaluator whether an object takes a number, because some objects have numeric keys.
    # For example, `x.disk[0].size` fails, but `x.numbered[0]` works for `{ for i, ip in var.ips : i => ip }`.
    return apply_steps(attribute, (index,), context.scope).error is not None
