"""Says where a fix edits, if that isn't the underlined code. Whoever pasted the advice there would break it."""

from __future__ import annotations

from splat_ls.failures.phrases import as_code
from splat_ls.fixes.fix import Applicability, Fix
from splat_ls.fixes.replace import WITHOUT_BRACKETS
from splat_ls.semantic.context import NodeContext
from splat_ls.syntax.nodes import Call, For, Node, Template, Tuple
from splat_ls.text.record import replace


def with_place(fix: Fix, subject: NodeContext) -> Fix:
    """Returns a fix with the words for its place, unless it replaces the node that a finding underlines."""
    if fix.applicability is Applicability.GUESS:
        return fix  # It's only in a menu, which applies it.
    if fix.original in (subject.one_line_of(), subject.unwrapped.one_line_of(), subject.outer.one_line_of()):
        return fix
    if fix.remark == WITHOUT_BRACKETS and subject.is_alone_in_brackets:
        return replace(fix, place=fix.remark, remark="")
    has_inner_call = isinstance(subject.unwrapped.node, Call)
    for parent in reversed(subject.parents):
        code = subject.one_line_of(parent)
        if code == fix.original:
            if isinstance(parent, Call) and has_inner_call:
                # In `element(concat(a, b), 0)`, "the whole call" could be either.
                return replace(fix, place=f"for the {as_code(parent.name)} call")
            return replace(fix, place=f"for the whole {_noun(parent)}")
        if len(code) > len(fix.original):
            break
        has_inner_call = has_inner_call or isinstance(parent, Call)
    return replace(fix, place=f"instead of {as_code(fix.original)}")


def _noun(node: Node) -> str:
    match node:
        case Call():
            return "call"
        case For():
            return "loop"
        case Template():
            return "string"
        case Tuple():
            return "list"
    return "expression"
