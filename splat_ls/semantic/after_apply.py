"""Finds a `count`, `for_each` or `enabled` that's only known after apply, also in a called module."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import partial

from splat_ls.module.declaration import Repetition
from splat_ls.module.module import Module
from splat_ls.module.resolve import REPEATED_BLOCKS, repetition_of
from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.items import PlacedAttribute, attributes_in
from splat_ls.value.value import Tristate


def is_unknown_by_default(attribute: AttributeContext) -> bool:
    """Returns whether a plan with the defaults definitely doesn't know an attribute's value."""
    return (
        attribute.inference.value.computed is not Tristate.NO
        and attribute.by_default.inference.value.computed is Tristate.YES
    )


def find_unknown_expansion(attribute: AttributeContext) -> tuple[str, Repetition] | None:
    """Returns the block in a called module whose `count`, `for_each` or `enabled` this argument makes unknown."""
    call, name = called_name(attribute.placed), attribute.placed.attribute.name
    child = attribute.module.child(call) if call else None
    if (
        not call
        or not child
        or attribute.inference.value.computed_within is Tristate.NO
        or attribute.inference.failures
    ):
        return None
    if name not in _deciding_arguments(child) or attribute.by_default.root.guard.reach is not Tristate.YES:
        return None
    if attribute.by_default.inference.value.computed_within is Tristate.NO:
        return None
    defaults = attribute.module.by_default
    return _compare(child, defaults.called(call), defaults.called(call, unknown=name), name)


def called_name(placed: PlacedAttribute) -> str | None:
    """Returns the name of the module call that an attribute is an argument of."""
    top = placed.blocks[0]
    return top.labels[0] if top.type == "module" and len(placed.blocks) == len(top.labels) == 1 else None


def _compare(child: Module, called: Module | None, without: Module | None, name: str) -> tuple[str, Repetition] | None:
    """Returns a block whose instances are unknown if a module is `called` with an argument, but not `without` it."""
    if called is None or without is None:
        return None
    for address, placed in _deciding_arguments(child).get(name, ()):
        if repetition := repetition_of(placed):
            if _is_unknown(called, placed) and not _is_unknown(without, placed):
                return address, repetition
        elif inner := child.child(call := address.removeprefix("module.")):
            is_reached = AttributeContext(called, placed).root.guard.reach is not Tristate.NO
            if is_reached and (
                found := _compare(inner, called.called(call), without.called(call), placed.attribute.name)
            ):
                return f"{address}.{found[0]}", found[1]
    return None


def _is_unknown(module: Module, placed: PlacedAttribute) -> bool:
    inference = module.inference(placed)
    return inference.value.computed is Tristate.YES and not any(each.is_certain for each in inference.failures)


def _deciding_arguments(module: Module) -> Mapping[str, Sequence[tuple[str, PlacedAttribute]]]:
    """Returns the attributes that decide about instances, here or in a called module, by the variables they read."""

    def compute() -> Mapping[str, Sequence[tuple[str, PlacedAttribute]]]:
        found: dict[str, list[tuple[str, PlacedAttribute]]] = {}
        for address in sorted(module.addresses):
            for placed in _candidates(module, address):
                for each in module.track_dependencies(partial(module.inference, placed))[1]:
                    if each.startswith("var."):
                        found.setdefault(each.removeprefix("var."), []).append((address, placed))
        return found

    return module.cached(_deciding_arguments, compute) or {}


def _candidates(module: Module, address: str) -> Iterator[PlacedAttribute]:
    block = module.declaration(address)
    if block is None or block.block.type not in REPEATED_BLOCKS:
        return
    if placed := block.placed(block.repetition.value):
        yield placed
    if block.block.type == "module" and (child := module.child(block.block.labels[0])):
        yield from (each for each in attributes_in(block.block) if each.attribute.name in _deciding_arguments(child))
