"""Lists the iterations of the loops around a node, as `known_instances` lists the instances of its blocks."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from splat_ls.base.record import Record
from splat_ls.hcl.evaluate.loops import body_scope, loop_members, member_scope
from splat_ls.hcl.syntax.nodes import Expression, For, TemplateFor, Tuple, reads_loop
from splat_ls.hcl.value.guard import has_truth
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.state import MAX_STEPS, EvalState
from splat_ls.hcl.value.value import Tristate
from splat_ls.terraform.module.known_instances import InstanceKeys, member_key
from splat_ls.terraform.semantic.context import NodeContext


class _Loop(Record):
    node: For | TemplateFor
    condition: Expression | None
    """The loop's `if` condition. None if there's no condition, or if the hovered node is inside it."""


class LoopsRead(Record):
    """The loops that can change a node's value, outermost first."""

    loops: tuple[_Loop, ...]
    code: Tuple
    """A synthetic tuple of all code that the value depends on: the node, and the loops' sources and conditions."""


def loops_read(context: NodeContext) -> LoopsRead:
    """Returns the enclosing loops whose variables a node depends on.

    Other loops only repeat the same value. For example, the body `b` of `[for a in x : [for b in y : b]]` doesn't
    depend on the outer loop.
    """
    node = context.expression
    loops = []
    code = [node]
    for loop in reversed(context.enclosing_loops):
        if not any(reads_loop(part, loop) for part in code):
            continue
        code.append(loop.source)
        condition = None
        if isinstance(loop, For) and loop.condition and node.start < loop.condition.start:
            condition = loop.condition
            code.append(condition)
        loops.append(_Loop(loop, condition))
    return LoopsRead(tuple(reversed(loops)), code=Tuple(node.start, node.end, tuple(code)))


def known_iterations(
    loops: Sequence[_Loop], scope: Scope, state: EvalState, budget: int
) -> Iterator[tuple[InstanceKeys, Scope]]:
    """Yields the keys and the scope of each iteration, until `state` has spent the budget.

    A loop whose members are unknown or secret has a single iteration, which covers all members and adds no key.
    """
    if not loops:
        yield (), scope
        return
    loop, *inner_loops = loops
    source = state.value(loop.node.source, scope)
    if source.length is None or source.is_secret:
        yield from known_iterations(inner_loops, body_scope(loop.node, source, scope), state, budget)
        return
    for position, ((key, member), _) in enumerate(loop_members(source, state)):
        inner = member_scope(loop.node, source, (key, member), scope)
        if loop.condition is None or not _is_dropped(loop.condition, inner, state):
            for keys, innermost in known_iterations(inner_loops, inner, state, budget):
                yield (member_key(key, position), *keys), innermost
        if MAX_STEPS - state.steps > budget:
            return


def _is_dropped(condition: Expression, scope: Scope, state: EvalState) -> bool:
    """Returns whether a loop's `if` is definitely false, so that the hover's table has no row for the iteration.

    A secret condition never drops a row. With `if name == var.secret`, the remaining rows would reveal the secret.
    """
    truth = state.value(condition, scope)
    return has_truth(truth, False) is Tristate.YES and not truth.is_secret
