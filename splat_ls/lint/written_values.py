"""Adapts a violation that an ordinary rule has found by taking a default or a value in tfvars for a type."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from splat_ls.diagnose.default_errors import describe_sources, tfvars_name
from splat_ls.diagnose.phrases import as_clause, as_code
from splat_ls.fixes.fix import Applicability, Fix
from splat_ls.module.declaration import tfvars_address
from splat_ls.module.module import Module
from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.nodes import AttributeStep, Expression, Literal, ObjectItem, key_name, walk
from splat_ls.syntax.parser import parse_expression

_OWN_NAMES: Final = frozenset({"key", "value", "index", "", ", "})
"""What fixes write themselves: `each.key`, `disk.value`, `count.index`, and the separators of `join`."""


def with_source(message: str, module: Module, variables: Sequence[str]) -> str:
    """Returns a message that starts by naming the defaults or files that it's about."""
    if not variables:
        return f"With the arguments of the module, {as_clause(message)}"
    if len(variables) == 1 and message.startswith(as_code(variables[0])):
        # "With its default, `var.subnets` is a map, not a list"
        file = tfvars_name(module, variables[0])
        return f"With its value in {file}, {message}" if file else f"With its default, {message}"
    return f"With {describe_sources(module, variables)}, {as_clause(message)}"


def advice_only(fixes: Sequence[Fix], attribute: AttributeContext) -> Iterator[Fix]:
    """Leaves fixes to the author, since a caller may pass another shape, and drops those that may quote tfvars."""
    module = attribute.module
    has_tfvars = any(module.declaration(tfvars_address(name)) for name in module.variables_read(attribute.placed))
    for fix in fixes:
        if has_tfvars and _has_new_name(fix):
            continue
        is_automatic = fix.is_safe or fix.applicability.is_automatic
        yield replace(fix, applicability=Applicability.MANUAL) if is_automatic else fix


def _has_new_name(fix: Fix) -> bool:
    """Returns whether a fix writes an attribute or a string that the replaced code lacks, as for a typo."""
    old = parse_expression(fix.original)
    new = parse_expression(fix.replacement)
    if old is None or new is None:
        return True
    return not _names(new) <= _names(old) | _OWN_NAMES


def _names(expression: Expression) -> set[str | None]:
    names: set[str | None] = set()
    for node in walk(expression):
        match node:
            case AttributeStep(name=name) | Literal(text=name):
                names.add(name)
            case ObjectItem():
                names.add(key_name(node))
    return names
