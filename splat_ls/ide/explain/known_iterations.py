"""Lists the iterations of the loops around a node, as `known_instances` lists the instances of its blocks."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from splat_ls.evaluate.loops import body_scope, loop_members, member_scope
from splat_ls.module.known_instances import InstanceKeys, member_key
from splat_ls.semantic.context import NodeContext
from splat_ls.syntax.nodes import Expression, For, TemplateFor, Tuple, reads_loop
from splat_ls.text.record import Record
from splat_ls.value.guard import has_truth
from splat_ls.value.scope import Scope
from splat_ls.value.state import MAX_STEPS, EvalState
from splat_ls.value.value import Tristate


class _Loop(Record):
    node: For | TemplateFor
    condition: Expression | None
    """Its `if`, unless the hovered node is a part of that."""


class LoopsRead(Record):
    """The loops that can change a node's value, outermost first."""

    loops: tuple[_Loop, ...]
    code: Tuple
    """The node, and the sources and conditions of these loops."""


def loops_read(context: NodeContext) -> LoopsRead:
    """Leaves out the loops that only repeat a value, like the outer one of `[for a in x : [for b in y : b]]`."""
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

    If the members of a source are unknown or secret, one iteration without a key covers all.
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
    """Returns whether an `if` is false. The rows that `if name == var.secret` leaves would give the secret away."""
    truth = state.value(condition, scope)
    return has_truth(truth, False) is Tristate.YES and not truth.is_secret
