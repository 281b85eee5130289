"""Makes clear which code a repair in a hover replaces.

People assume that a repair replaces the code that they hover over.
But the repair of `[for o in x[*].id : o.id]` is `x`, which only replaces the loop's source.
"""

from __future__ import annotations

from typing import Final

from splat_ls.base.markup import code_span
from splat_ls.base.record import Record
from splat_ls.hcl.syntax.nodes import For, TemplateFor
from splat_ls.hcl.syntax.unparse import one_line
from splat_ls.lint.fixes.fix import MAX_LINE, Fix
from splat_ls.lint.fixes.replace import with_replaced
from splat_ls.lint.messages.shorten import truncated
from splat_ls.terraform.semantic.context import NodeContext

_MAX_OLD_CODE: Final = 70
"""This much of the replaced code is quoted, which is about one line of a hover."""


class PlacedRepair(Record):
    code: str
    place: str = ""
    """A phrase that names the code that `code` replaces. Empty if that's evident."""


def placed_repair(fix: Fix, hovered: NodeContext) -> PlacedRepair | None:
    """Returns the repair to show if `fix` edits part of a loop, or code outside `hovered`. Otherwise, returns None."""
    if fix.original == hovered.one_line_of():
        return None
    instead = f"instead of {code_span(truncated(fix.original, _MAX_OLD_CODE))}"
    if loop := _repaired_loop(fix, hovered):
        return _with_whole_loop(fix, loop, hovered) or PlacedRepair(fix.replacement, place=instead)
    if not any(edit.span.touches(hovered.placed.text_span) for edit in fix.edits):
        # The fix edits another attribute, which `fix.place` names: "in `local.ids`".
        return PlacedRepair(fix.replacement, place=f"{instead} {fix.place}")
    if not any(edit.span.touches(hovered.span()) for edit in fix.edits):
        return PlacedRepair(fix.replacement, place=instead)
    return None


def _repaired_loop(fix: Fix, hovered: NodeContext) -> NodeContext | None:
    """Returns a loop that `fix` edits, if the hover is about that loop or depends on its source."""
    for node, loop in (*hovered.attribute.nodes(For), *hovered.attribute.nodes(TemplateFor)):
        assert isinstance(node, For | TemplateFor)
        if hovered.contains(loop) and _is_inside(fix, loop):
            return loop
        source = loop.inside(node.source)
        is_in_body = loop.contains(hovered) and not source.contains(hovered)
        if is_in_body and _is_inside(fix, source):
            return loop
    return None


def _is_inside(fix: Fix, context: NodeContext) -> bool:
    return all(context.span().contains(edit.span) for edit in fix.edits)


def _with_whole_loop(fix: Fix, loop: NodeContext, hovered: NodeContext) -> PlacedRepair | None:
    """Returns the repaired `loop` or the repaired `hovered`, whichever contains the other.

    Returns None if that code is unfinished, or doesn't fit on one line.
    """
    whole = hovered if hovered.contains(loop) else loop
    # Show neither a `%{ for }` nor a heredoc, because their line breaks are part of the value.
    if whole.has_hole or isinstance(whole.node, TemplateFor) or "<<" in whole.text:
        return None
    code = one_line(with_replaced(whole, {edit.span: edit.text for edit in fix.edits}))
    if len(code) > MAX_LINE:
        return None
    return PlacedRepair(code, place="" if whole is hovered else "for the enclosing loop")
