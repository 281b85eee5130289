"""What's known before apply."""

from __future__ import annotations

import re
from typing import Final

from splat_ls.lint.reach import is_reached
from splat_ls.module.calls import called_module
from splat_ls.module.declaration import Repetition
from splat_ls.module.module import Module
from splat_ls.module.variables import fitting_value
from splat_ls.semantic.context import Context
from splat_ls.syntax.nodes import Expression
from splat_ls.value.type import MAPS, Kind
from splat_ls.value.value import Tristate, Value

_MAX_DEPTH: Final = 3
"""Modules in modules that are followed."""


def is_unknown_by_default(context: Context, value: Value) -> bool:
    """Returns whether a `count` or `for_each` is surely only known after apply if nobody sets a variable."""
    node = context.node
    assert isinstance(node, Expression)
    return value.computed is not Tristate.NO and context.by_default.value(node).computed is Tristate.YES


def repeated_too_late(context: Context, value: Value, repetition: Repetition) -> str | None:
    """Returns the block in a called module whose `count` or `for_each` isn't known before apply due to an argument."""
    call, name = context.placed.blocks[0].labels[0], context.placed.attribute.name
    child, defaults = context.module.child(call), context.module.by_default
    if child is None or value.computed_within is Tristate.NO or is_reached(context.by_default) is not Tristate.YES:
        return None
    variable = child.declaration(f"var.{name}")
    if variable is None or fitting_value(variable, value) is None:
        return None  # An argument of the wrong type is a mistake of its own.
    modules = child, called_module(defaults, call), called_module(defaults, call, unknown=name)
    return _late_block(*modules, name, repetition, _MAX_DEPTH)


def _late_block(
    child: Module, called: Module | None, without: Module | None, name: str, repetition: Repetition, depth: int
) -> str | None:
    """Returns the block that's repeated too late in a module that was called with an argument, but not `without` it."""
    if called is None or without is None:
        return None
    repeated = sorted(child.repeated_by.get(f"var.{name}", ()))
    for address in repeated:
        if _is_late(called, address, repetition) and not _is_late(without, address, repetition):
            return address
    for address in [each for each in repeated if depth and each.startswith("module.")]:
        call, inner = address.removeprefix("module."), child.child(address.removeprefix("module."))
        declaration = child.declaration(address) if inner else None
        for _, passed in declaration.block.attributes if declaration else ():
            if inner and re.search(rf"\bvar\.{re.escape(name)}(?![\w-])", passed.text):
                modules = inner, called_module(called, call), called_module(without, call)
                if found := _late_block(*modules, passed.name, repetition, depth - 1):
                    return f"{address}.{found}"
    return None


def _is_late(module: Module, address: str, repetition: Repetition) -> bool:
    block = module.declaration(address)
    if block is None or block.repetition is not repetition:
        return False
    value = module.repetition_value(block)
    fits = repetition is Repetition.COUNT or value.type.kinds <= MAPS | {Kind.SET}
    return fits and value.computed is Tristate.YES
