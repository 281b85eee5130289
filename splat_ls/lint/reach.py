"""Whether a plan evaluates code at all, so that a mistake in it matters."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from splat_ls.evaluate.evaluate import evaluate
from splat_ls.lint.finding import Finding
from splat_ls.lint.settings import Severity
from splat_ls.module.declaration import Repetition, block_address
from splat_ls.semantic.context import Context
from splat_ls.syntax.items import PlacedAttribute
from splat_ls.syntax.nodes import Binary, Call, Conditional, For, Node, TemplateFor, TemplateIf
from splat_ls.value.value import Tristate, Value

_CATCHING: Final = frozenset({"try", "can"})


def if_reached(finding: Finding, context: Context) -> Finding | None:
    """Returns a finding as it counts at its place: none in code that never runs.

    It's no error if something catches it, if the code doesn't run by default, or if only apply can tell.
    """
    if finding.is_static or finding.severity not in (Severity.ERROR, Severity.WARNING):
        return finding
    if is_reached(context) is Tristate.NO:
        return None
    is_error = finding.severity is Severity.ERROR
    if is_error and (is_caught(context) or _is_late(context) or is_reached(context.by_default) is Tristate.NO):
        return replace(finding, severity=Severity.WARNING)
    return finding


def is_caught(context: Context) -> bool:
    """Returns whether the code may fail without harm. From HCL 2.24 on, that's also so after `false &&`."""
    return any(
        (isinstance(parent, Call) and parent.name in _CATCHING)
        or (isinstance(parent, Binary) and parent.operator in ("&&", "||") and child is parent.right)
        for parent, child in _around(context)
    )


def is_reached(context: Context) -> Tristate:
    """Returns whether the code is evaluated."""
    answers = {*_instances(context), *(answer for answer, _ in _branches(context))}
    return next((each for each in (Tristate.NO, Tristate.UNKNOWN) if each in answers), Tristate.YES)


def _is_late(context: Context) -> bool:
    """Returns whether only apply can tell if the code is evaluated. A plan works then, whatever is in it."""
    return any(
        answer is Tristate.UNKNOWN and deciding.computed is Tristate.YES for answer, deciding in _branches(context)
    )


def _around(context: Context) -> list[tuple[Node, Node]]:
    """Returns the nodes around this one, outermost first, each with the one in it that leads here."""
    return list(zip(context.parents, (*context.parents, context.node)[1:], strict=True))


def _instances(context: Context) -> Iterator[Tristate]:
    """Yields whether each of the blocks around the code has instances."""
    module, placed = context.module, context.placed
    block = module.declaration(block_address(placed.blocks[0]) or "")
    is_repetition = len(placed.blocks) == 1 and placed.attribute.name in ("count", "for_each")
    if block and block.repetition is not Repetition.SINGLE and not is_repetition:
        yield _has_members(module.instances(block))
    for depth, inner in enumerate(placed.blocks[:-1], 1):
        for_each = inner.attribute("for_each") if inner.type == "dynamic" else None
        if for_each and for_each.value:
            scope = module.scope(PlacedAttribute(for_each, 0, placed.blocks[:depth]))
            yield _has_members(evaluate(for_each.value, scope))


def _branches(context: Context) -> Iterator[tuple[Tristate, Value]]:
    """Yields whether each of the nodes around the code evaluates what leads there, and the value that decides."""
    for depth, (parent, child) in enumerate(_around(context)):
        here = replace(context, node=parent, parents=context.parents[:depth])
        match parent:
            case Conditional(condition=condition, yes=yes) if child is not condition:
                yield _is(found := here.value(condition), child is yes), found
            case TemplateIf(condition=condition, then=then) if child is not condition:
                yield _is(found := here.value(condition), child in then), found
            case For(source=source, condition=condition) if child not in (source, condition):
                # The loop as a whole is empty if the condition never holds.
                yield _has_members(found := here.value(source if condition is None else parent)), found
            case For(source=source) | TemplateFor(source=source) if child is not source:
                yield _has_members(found := here.value(source)), found


def _is(condition: Value, wanted: bool) -> Tristate:
    if not isinstance(condition.data, bool):
        return Tristate.UNKNOWN
    return Tristate.YES if condition.data is wanted else Tristate.NO


def _has_members(value: Value) -> Tristate:
    if value.length is None:
        return Tristate.UNKNOWN
    return Tristate.YES if value.length else Tristate.NO
