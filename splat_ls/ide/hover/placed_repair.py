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
from splat_ls.lint.failures.failure_site import failure_sites
from splat_ls.lint.fixes.fix import MAX_LINE, Fix
from splat_ls.lint.fixes.replace import with_replaced
from splat_ls.lint.messages.shorten import truncated
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.splats import evaluated_splats

_MAX_OLD_CODE: Final = 70
"""This much of the replaced code is quoted, which is about one line of a hover."""


class PlacedRepair(Record):
    code: str
    place: str = ""
    """A phrase that names the code that `code` replaces. Empty if that's evident."""


def placed_repair(fix: Fix, code: str, hovered: NodeContext) -> PlacedRepair:
    """Returns what the hover on `hovered` shows for `fix`. `code` is the fix's replacement, perhaps as a `for`."""
    if fix.original == hovered.one_line_of():
        return PlacedRepair(code)
    instead = f"instead of {code_span(truncated(fix.original, _MAX_OLD_CODE))}"
    if not fix.touches(hovered.attribute.root):
        # The fix edits another attribute, which `fix.place` names: "in `local.ids`".
        return PlacedRepair(code, place=f"{instead} {fix.place}")

    all_loops = (*hovered.attribute.nodes(For), *hovered.attribute.nodes(TemplateFor))
    loops = [loop for _, loop in all_loops if fix.is_inside(loop)]
    for loop in loops:
        if whole := _with_repaired_source(fix, loop, hovered):
            return whole
    if not fix.touches(hovered):
        return PlacedRepair(code, place=instead)
    # Don't show the whole loop for a repair of its body, because the rest of the body may repeat the mistake.
    # For example, one fix of `[for o in x : o.nmae if o.nmae != ""]` leaves a loop that still fails.
    if any(map(hovered.contains, loops)):
        return PlacedRepair(code, place=instead)
    return PlacedRepair(code)


def _with_repaired_source(fix: Fix, loop: NodeContext, hovered: NodeContext) -> PlacedRepair | None:
    """If `fix` edits the source of `loop`, returns the repaired `loop` or `hovered`, whichever contains the other.

    Returns None if the hover is only about the source, or if the code is unfinished or doesn't fit on one line.
    """
    assert isinstance(loop.node, For | TemplateFor)
    source = loop.inside(loop.node.source)
    whole = hovered if hovered.contains(loop) else loop
    if not fix.is_inside(source) or source.contains(hovered) or not whole.contains(hovered):
        return None
    # Skip a source with an index after a legacy splat, because the hover compares that splat's meaning and repair.
    # For example, only that comparison shows what the `[0]` of `x.*.nics[0].ip` applies to.
    if any(splat.site.rest and source.contains(splat.context) for splat in evaluated_splats(loop.attribute)):
        return None
    # Skip a source that has one of several failures, because the repaired loop would still fail.
    # For example, `[for name in concat(x[*].nmae, y[*].nmae) : name]` needs two fixes.
    failing = [site.context for site in failure_sites(loop.attribute) if whole.contains(site.context)]
    if len(failing) > 1 and any(map(source.contains, failing)):
        return None
    # Show neither a `%{ for }` nor a heredoc, because their line breaks are part of the value.
    if whole.has_hole or isinstance(whole.node, TemplateFor) or "<<" in whole.text:
        return None
    code = one_line(with_replaced(whole, {edit.span: edit.text for edit in fix.edits}))
    if len(code) > MAX_LINE:
        return None
    return PlacedRepair(code, place="" if whole is hovered else "for the enclosing loop")
