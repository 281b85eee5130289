"""Lists the instances of blocks one by one, where `count` or `for_each` is known.

An inference covers all instances at once, so it misses a failure that only some of them have.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from itertools import islice
from typing import Final, TypeAlias

from splat_ls.base.record import Record, field
from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.evaluate.inference import Inference
from splat_ls.hcl.syntax.items import Block, PlacedAttribute
from splat_ls.hcl.syntax.nodes import Node, mentions
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Tristate, Value, number_value, object_value, string_value
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.module.block_scope import BlockScope, repeating_blocks, repetition_arguments
from splat_ls.terraform.module.calls import shared_for_attribute
from splat_ls.terraform.module.instances import has_instances, known_count
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import infer_attribute, inference_of, look_up


class Keyless(Record):
    """Identifies a member by its position if its key is secret, or isn't a known string or integer."""

    position: int


InstanceKey: TypeAlias = str | int | Keyless
InstanceKeys: TypeAlias = tuple[InstanceKey, ...]
"""Identifies an instance, with one key for each repeated block around it, outermost first.

For example, `("web", 0)` is the first iteration of a `dynamic` block over a list, inside `aws_instance.vm["web"]`.
"""

MAX_LISTED: Final = 100
"""The most instances to evaluate one by one. The rest are only covered by the inference of all instances at once."""


class Instance(Record):
    """One instance of the blocks around an attribute: the top-level block, and any `dynamic` blocks."""

    keys: InstanceKeys = ()
    bound: Mapping[str, Value] = field(default_factory=dict)
    """The values of `each`, `count` and the iterators in this instance, by name."""

    def is_read_by(self, placed: PlacedAttribute) -> bool:
        """Returns whether an attribute uses `each`, `count` or an iterator."""
        attribute = placed.attribute
        # Search the text first, which avoids parsing most attributes.
        names = [name for name in self.bound if name in attribute.text]
        return any(attribute.recovered and mentions(attribute.recovered, name) for name in names)


def known_instances(module: Module, placed: PlacedAttribute) -> Sequence[Instance]:
    """For the blocks around an attribute, returns the instances that definitely exist."""
    return instances_in(module, repeating_blocks(placed))


def instances_in(module: Module, blocks: tuple[Block, ...]) -> Sequence[Instance]:
    """Returns the instances that definitely exist.

    `blocks` are the blocks that can repeat an attribute, outermost first. Get them from `repeating_blocks`.
    """
    return module.cached((Instance, blocks), partial(_instances_in, module, blocks)) or ()


def _instances_in(module: Module, blocks: tuple[Block, ...]) -> list[Instance]:
    repetitions = list(repetition_arguments(module, blocks))
    instances = _instances(module, repetitions, outer=Instance())
    return list(islice((instance for instance in instances if len(instance.keys) == len(repetitions)), MAX_LISTED))


def instance_inferences(module: Module, placed: PlacedAttribute) -> Sequence[Inference]:
    """Returns the inference of an attribute in each known instance.

    The result is empty if the attribute doesn't read `each`, `count` or the iterator of a `dynamic` block.
    """
    instances = known_instances(module, placed)
    if not instances or not instances[0].is_read_by(placed):
        return ()

    def infer_each() -> list[Inference]:
        return [instance_inference(module, placed, instance) for instance in instances]

    return shared_for_attribute(module, Instance, infer_each, placed)


def instance_inference(module: Module, placed: PlacedAttribute, instance: Instance) -> Inference:
    """Returns the inference of an attribute in one of the `known_instances` of its blocks."""
    # Look up the instances just to record the dependencies of `count` or `for_each`. Otherwise, an environment
    # with a different `each.value` would wrongly reuse the result.
    known_instances(module, placed)
    return infer_attribute(module, module.current(placed), BlockScope(instance.bound))


def instances_read(module: Module, placed: PlacedAttribute, node: Node) -> list[Instance]:
    """Returns the instances in which `node` can have different values.

    Starting with the innermost block, repetitions are ignored until one binds a name that `node` uses.
    For example, `each.key` in a `dynamic "ingress"` block gets one `Instance` per resource instance, not per `ingress`.

    If a block's instances are unknown, one `Instance` with an empty `bound` stands for them all.
    """
    arguments = repetition_arguments(module, repeating_blocks(placed))
    repetitions = [repetition for repetition in arguments if repetition.attribute.name != "enabled"]
    while repetitions and not mentions(node, _bound_name(repetitions[-1])):
        repetitions.pop()
    return list(islice(_instances(module, repetitions, outer=Instance()), MAX_LISTED))


def _bound_name(repetition: PlacedAttribute) -> str:
    block = repetition.blocks[-1]
    if block.type == "dynamic":
        return block.iterator
    return "count" if repetition.attribute.name == "count" else "each"


def _instances(module: Module, repetitions: Sequence[PlacedAttribute], outer: Instance) -> Iterator[Instance]:
    if not repetitions:
        yield outer
        return
    repetition, *inner_repetitions = repetitions
    deciding = inference_of(module, repetition).value
    if repetition.attribute.recovered and outer.is_read_by(repetition):
        deciding = evaluate(repetition.attribute.recovered, Scope(partial(look_up, module), outer.bound))
    is_listed = False
    for key, bound in _bindings(repetition, deciding):
        is_listed = True
        yield from _instances(module, inner_repetitions, Instance((*outer.keys, key), {**outer.bound, **bound}))
    if not is_listed and has_instances(Repetition(repetition.attribute.name), deciding) is not Tristate.NO:
        yield Instance(outer.keys)


def _bindings(repetition: PlacedAttribute, deciding: Value) -> Iterator[tuple[InstanceKey, Mapping[str, Value]]]:
    """Yields the key and the bound names of each instance of a block, such as `(0, {"count": …})`.

    `repetition` is the block's `count`, `for_each` or `enabled` argument, and `deciding` is that argument's value.
    """
    if deciding.is_secret:
        # Listing the instances could reveal the secret, because the keys that are built below aren't marked as secret.
        return
    block = repetition.blocks[-1]
    match Repetition(repetition.attribute.name):
        case Repetition.ENABLED if has_instances(Repetition.ENABLED, deciding) is Tristate.YES:
            yield 0, {}
        case Repetition.COUNT:
            for index in range(known_count(deciding) or 0):
                yield index, {"count": object_value({"index": number_value(index)})}
        case Repetition.FOR_EACH if block.type == "dynamic":
            yield from ((key, {block.iterator: iterator}) for key, iterator in _iterators(deciding))
        case Repetition.FOR_EACH if deciding.is_map or deciding.type.kind is Kind.SET:
            yield from ((key, {"each": iterator}) for key, iterator in _iterators(deciding))


def _iterators(source: Value) -> Iterator[tuple[InstanceKey, Value]]:
    """Yields the key of each member of a `for_each`, and the value of `each` for it."""
    if not source.is_complete:
        return
    names = source.names
    for position, member in enumerate(map(source.inherited, source.members)):
        if names:
            yield names[position], object_value({"key": string_value(names[position]), "value": member})
        elif source.type.kind is Kind.SET:
            yield member_key(member, position), object_value({"key": member, "value": member})
        else:
            yield position, object_value({"key": number_value(position), "value": member})


def member_key(key: Value, position: int) -> InstanceKey:
    """Converts a member's key to an `InstanceKey`. For a set, pass the member itself as `key`."""
    if isinstance(key.data, str | int) and key.type.kind is not Kind.BOOL and not key.is_secret:
        return key.data
    return Keyless(position)
