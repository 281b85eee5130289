"""Recognizes loops that only read a part of each element, such as `[for o in x : o.a]`."""

from __future__ import annotations

from splat_ls.hcl.evaluate.evaluate import evaluate, loop_scope
from splat_ls.hcl.syntax.nodes import (
    Expression,
    For,
    Keyword,
    Parentheses,
    Traversal,
    Variable,
    mentions,
    step_name,
    unwrap,
)
from splat_ls.hcl.syntax.unparse import equivalent_steps
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.type import Kind

COUNTERS = frozenset({"i", "idx", "index"})
"""Names for a loop's key variable that suggest a number, and therefore a list as the source."""


def is_over_one_value(loop: For, scope: Scope) -> bool:
    """Returns whether a `for` mistakes a single object for a list.

    That's assumed if the body reads an attribute that the object itself has, but that some of its members lack.
    For example, `[for o in var.host : o.name]` is such a mistake if `var.host` is `{ name = "web" }`.
    The loop visits the member `"web"`, which has no `name`.
    """
    source = evaluate(loop.source, scope)
    if loop.braces or source.type.kind is not Kind.OBJECT or source.is_instance_map or source.element is not None:
        return False
    body = unwrap(loop.body)
    if not isinstance(body, Traversal) or steps_from(body.source, loop, text="") != "":
        return False
    name = step_name(body.steps[0])
    if name is None or name not in (source.names or source.known_attributes or ()):
        return False
    members = source.members or (source.each,)
    return not all(member.is_map and member.member(name) is not None for member in members)


def loop_steps(node: For, text: str, scope: Scope) -> str | None:
    """Returns a loop's body as the steps after a splat, such as `.a`. None if a splat can't express the loop."""
    keeps_all = node.condition is None or (isinstance(node.condition, Keyword) and node.condition.name == "true")
    if node.braces or not keeps_all:
        return None
    body = unwrap(node.body)
    if not isinstance(body, For):
        return steps_from(body, node, text)

    # Nested loops become nested splats: `[for o in x : [for p in o.nics : p.ip]]` is `x[*].nics[*].ip`.
    inner_scope = loop_scope(node, scope)
    outer_steps = steps_from(unwrap(body.source), node, text)
    inner_steps = loop_steps(body, text, inner_scope)
    if outer_steps is None or inner_steps is None or "[*]" in outer_steps:
        return None
    # The inner body must not use an outer loop variable, because a splat has no name for the outer element.
    # For example, the body `p.ips[o.zone]` can't be converted.
    if any(mentions(body.body, name) for name in set(node.names) - set(body.names)):
        return None
    inner_source = evaluate(body.source, inner_scope)
    if inner_source.is_map or inner_source.is_single:
        return None
    return f"{outer_steps}[*]{inner_steps}"


def steps_from(expression: Expression, loop: For, text: str) -> str | None:
    """Returns the code of the steps that `expression` applies to the loop's value variable: `.a.b` for `o.a.b`.

    The result is "" for the variable itself, and None if the expression can't be written as such steps. Parentheses are
    dropped, so `(o.a).b` gives `.a.b`. But `(o.a[*].b)[0]` gives None, because its parentheses end a splat.
    """
    match expression:
        case Variable(name=name):
            return "" if name == loop.value_name else None
        case Parentheses(inner=inner):
            return steps_from(inner, loop, text)
        case Traversal(source=source, steps=steps):
            before = steps_from(source, loop, text)
            if before is None or "*" in before or any(mentions(step, name) for step in steps for name in loop.names):
                return None
            return before + equivalent_steps(expression, text)
        case _:
            return None
