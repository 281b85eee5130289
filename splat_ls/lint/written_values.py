"""Limits the fixes that take the shape of a default or a value in tfvars for a type."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from splat_ls.fixes.fix import Applicability, Fix
from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.nodes import AttributeStep, Expression, Literal, ObjectItem, key_name, walk
from splat_ls.syntax.parser import parse_expression
from splat_ls.text.record import replace
from splat_ls.worlds.value_source import tfvars_files

_OWN_NAMES: Final = frozenset({"key", "value", "index", "", ", "})
"""What fixes write themselves: `each.key`, `disk.value`, `count.index`, and the separators of `join`."""


def advice_only(fixes: Sequence[Fix], attribute: AttributeContext) -> Iterator[Fix]:
    """Leaves fixes to the author, since a caller may pass another shape, and drops those that may quote tfvars."""
    module = attribute.module
    has_tfvars = bool(tfvars_files(module, module.variables_read(attribute.placed)))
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
