"""Describes which code a fix replaces, if that isn't the underlined code.

Without a phrase such as "for the whole call", a user might paste the replacement over the underlined code.
"""

from __future__ import annotations

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.nodes import Call, For, Node, Template, Tuple
from splat_ls.lint.fixes.fix import Applicability, Effect, Fix
from splat_ls.lint.messages.phrases import as_code
from splat_ls.terraform.semantic.context import NodeContext


def with_place(fix: Fix, subject: NodeContext) -> Fix:
    """Returns `fix` with its `place` set, unless it replaces exactly `subject`, the underlined node."""
    if fix.applicability is Applicability.GUESS:
        # A guess needs no `place`: it only appears in an editor's menu, and the editor makes the edit.
        return fix
    if fix.original in (subject.one_line_of(), subject.unwrapped.one_line_of(), subject.outer.one_line_of()):
        return fix
    if fix.remark is Effect.REMOVES_BRACKETS and subject.is_alone_in_brackets:
        return replace(fix, place=str(fix.remark), remark="")
    has_inner_call = isinstance(subject.unwrapped.node, Call)
    for parent in reversed(subject.parents):
        code = subject.one_line_of(parent)
        if code == fix.original:
            if isinstance(parent, Call) and has_inner_call:
                # Name the function if calls are nested. In `element(concat(a, b), 0)`, "the whole call" is ambiguous.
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
