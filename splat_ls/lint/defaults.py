"""Code that fails unless somebody sets a variable."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from splat_ls.lint.finding import as_code
from splat_ls.lint.reach import is_caught, is_reached
from splat_ls.module.declaration import Declaration
from splat_ls.module.module import Module
from splat_ls.semantic.context import AttributeContext, Context
from splat_ls.syntax.nodes import Conditional
from splat_ls.value.shown import shown
from splat_ls.value.value import Tristate, Value

_WIDTH: Final = 20


def deciding_variables(context: Context, block: Declaration) -> tuple[str, ...]:
    """Returns the variables because of which code needs an instance that a block doesn't have by default.

    There are none if the code doesn't surely fail then, or if it always does. Nor if one of them is an empty list or
    map by default, because everybody sets these, or if they're alternatives, of which people have to set one.
    """
    defaults = context.module.by_default
    if is_caught(context):
        return ()
    is_missing, reads = defaults.track_dependencies(lambda: _is_missing(context, block, defaults))
    variables = {each for each in reads if each.startswith("var.")}
    if not is_missing:
        return ()
    for each in sorted(variables):
        if _is_missing(context, block, context.module.with_defaults(variables - {each})):
            variables.remove(each)
    values = [defaults.value(each) for each in variables]
    is_choice = any(isinstance(parent, Conditional) for parent in context.parents)
    unset = [each for each in values if each.data in (None, "")]
    if any(each.length == 0 for each in values) or (is_choice and len(unset) > 1):
        return ()
    return tuple(sorted(variables))


def _is_missing(context: Context, block: Declaration, module: Module) -> bool:
    here = replace(context, attribute=AttributeContext(module, context.placed))
    return module.instances(block).length == 0 and is_reached(here) is Tristate.YES


def described(module: Module, variables: tuple[str, ...]) -> str:
    """Returns what some variables are by default, as a part of a sentence."""
    return " and ".join(f"{as_code(each)} is {_state(module.by_default.value(each))}" for each in variables)


def _state(value: Value) -> str:
    if value.length == 0 or value.data == "":
        return "empty"
    text = shown(value, _WIDTH)
    return "not set" if text is None or "…" in text else text if value.data in (None, True, False) else as_code(text)
