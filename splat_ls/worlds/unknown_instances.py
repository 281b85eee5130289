"""Finds the `count` or `for_each` in a called module that an argument leaves unknown until apply."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from splat_ls.module.module import Module
from splat_ls.module.resolve import repetition_of
from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.items import Block, PlacedAttribute, attributes_in
from splat_ls.text.record import Record
from splat_ls.value.value import Tristate
from splat_ls.worlds.call_failures import Evidence
from splat_ls.worlds.call_path import CallStep, InnerAttribute


class UnknownInstances(Record):
    """A `count`, `for_each` or `enabled` in a called module that's only known after apply."""

    repetition: InnerAttribute
    is_passed: bool
    """Whether the unknown value is the argument's. Otherwise, the argument only turns on code that has one."""


def left_unknown_by(argument: AttributeContext) -> UnknownInstances | None:
    """Returns the first `count`, `for_each` or `enabled` that an argument of a module call is to blame for."""
    unknown = _needing(argument)
    if unknown is None or _may_be_computed(argument):
        return unknown
    # `create = true` isn't to blame next to `topic = x.id`, nor after another switch.
    for placed in attributes_in(argument.placed.blocks[0]):
        other = AttributeContext(argument.module, placed)
        if _needing(other) and (_may_be_computed(other) or placed.start < argument.placed.start):
            return None
    return unknown


def _needing(argument: AttributeContext) -> UnknownInstances | None:
    """Returns the first repetition that may be known before apply if an argument has another value."""
    child = argument.child
    if child is None or not _deciders_that_read(child, argument.child_variable) or argument.inference.failures:
        return None
    called = argument.by_default.called
    if called is None or argument.by_default.reach is not Tristate.YES:
        return None
    call = CallStep(argument.placed.blocks[0])
    # `create = true` doesn't surely turn on an inner call with `for_each = yamldecode(…)`.
    evidence = Evidence.POSSIBLE if _may_be_computed(argument) else Evidence.CERTAIN
    for repetition in _unknown_repetitions(child, called, argument.child_variable, evidence):
        without_argument = call.called_by(argument.module.by_default, unknown=argument.placed.attribute.name)
        remaining = repetition.evaluated_from(without_argument)
        if not _has_unknown_instances(remaining):
            is_passed = _may_be_computed(argument) and remaining.inference.value.computed is Tristate.NO
            return UnknownInstances(repetition, is_passed)
    return None


def _may_be_computed(argument: AttributeContext) -> bool:
    if argument.inference.failures:
        return False  # It has a finding of its own: `topic = [x.id]` for a string.
    return argument.inference.value.computed_within is not Tristate.NO


def _unknown_repetitions(child: Module, called: Module, variable: str, evidence: Evidence) -> list[InnerAttribute]:
    """Returns those that read a variable. `called` is `child` with the arguments of a call."""
    distinct: dict[PlacedAttribute, InnerAttribute] = {}  # Many paths of calls can lead to the same attribute.
    for placed in _deciders_that_read(child, variable):
        reader = AttributeContext(called, placed)
        if not evidence.reaches(reader):
            continue
        if _has_unknown_instances(reader):
            distinct.setdefault(placed, InnerAttribute(placed))
        for repetition in _in_inner_call(reader, evidence):
            distinct.setdefault(repetition.placed, repetition)
    return list(distinct.values())


def _in_inner_call(argument: AttributeContext, evidence: Evidence) -> list[InnerAttribute]:
    """Returns the unknown repetitions in the module that an attribute is an argument for."""
    child = argument.child
    if child is None or not _may_be_computed(argument):
        return []
    called = argument.called
    if called is None:
        return []
    call = CallStep(argument.placed.blocks[0])
    find = partial(_unknown_repetitions, child, called, argument.child_variable, evidence)
    found = call.shared(argument.module, (_unknown_repetitions, argument.child_variable, evidence), find)
    return [repetition.behind(call) for repetition in found]


def _has_unknown_instances(attribute: AttributeContext) -> bool:
    if not repetition_of(attribute.placed) or attribute.inference.value.computed is not Tristate.YES:
        return False
    return not any(failure.is_certain for failure in attribute.inference.failures)


def _deciders_that_read(module: Module, variable: str) -> Sequence[PlacedAttribute]:
    def by_variable() -> dict[str, list[PlacedAttribute]]:
        readers: dict[str, list[PlacedAttribute]] = {}
        for placed in _deciders(module):
            for read in module.variables_read(placed):
                readers.setdefault(read, []).append(placed)
        return readers

    return (module.cached(_deciders_that_read, by_variable) or {}).get(variable, ())


def _deciders(module: Module) -> Iterator[PlacedAttribute]:
    """Yields each `count`, `for_each` and `enabled`, and the arguments that reach one in a called module."""
    for address in sorted(module.addresses):
        declaration = module.declaration(address)
        if declaration is None:
            continue  # It's declared twice.
        if repetition_argument := declaration.placed(declaration.repetition.value):
            yield repetition_argument
        if declaration.block.type == "module":
            yield from _deciding_arguments(module, declaration.block)


def _deciding_arguments(module: Module, call: Block) -> Iterator[PlacedAttribute]:
    child = module.child(call.labels[0])
    if child is None:
        return
    for argument in attributes_in(call):
        if _deciders_that_read(child, f"var.{argument.attribute.name}"):
            yield argument
