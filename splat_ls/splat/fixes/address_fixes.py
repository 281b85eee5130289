"""Fixes for a splat in an argument that takes addresses, such as `depends_on`.

The engines don't evaluate these arguments, so validation can't try a fix. Only what they surely accept is proposed:
a list that's written out, with a plain reference for each item.
"""

from __future__ import annotations

from typing import Final

from splat_ls.hcl.syntax.nodes import AttributeStep, Tuple
from splat_ls.lint.fixes.fix import Fix, guess
from splat_ls.lint.fixes.indexes import index_first
from splat_ls.lint.fixes.replace import replace_node
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.semantic.references import address_length, leading_address, number_of, prefix
from splat_ls.terraform.semantic.splats import Splat

_OWN_INDEX: Final = {Repetition.COUNT: "[count.index]", Repetition.FOR_EACH: "[each.key]"}


def as_address(splat: Splat) -> Fix | None:
    """Returns the fix that replaces a splat with an address."""
    context = splat.context
    node = splat.site.traversal
    match context.placed.attribute.name:
        case "ignore_changes":
            # Only the author knows whether the other attributes of the elements may be ignored too.
            return guess(_as_item(splat, splat.source_code), "ignores more changes")
        case "depends_on" if leading_address(node):
            whole_block = prefix(node, address_length(context, node) or 1)
            return _as_item(splat, context.placed.text_of(whole_block))
        case "replace_triggered_by" if trigger := _trigger(splat):
            # Say so if the trigger drops an attribute, because a change of any other attribute then counts too.
            is_wider = trigger == splat.source_code and bool(splat.site.each_steps)
            return _as_item(splat, trigger, remark="on any change" if is_wider else "")
    return None


def _as_item(splat: Splat, address: str, remark: str = "") -> Fix | None:
    """Returns the fix that makes `address` an item of the argument's list, in place of the splat."""
    outer = splat.context.outer
    match outer.parents:
        case ():
            return replace_node(outer, f"[{address}]", remark=remark)  # `depends_on = x[*].id`
        case (Tuple(),):
            return replace_node(outer, address, remark=remark)
    return None  # The engines refuse a call such as `concat(…)` here, with or without a splat.


def _trigger(splat: Splat) -> str | None:
    """Returns the reference for `replace_triggered_by` that a splat stands for. None if that isn't evident.

    An instance's key is never dropped. With the whole block, a change of one instance would replace every dependent.
    """
    steps = splat.site.traversal.steps
    block = splat.context.module.declaration(leading_address(splat.site.traversal))
    if block is None or block.block.type != "resource":
        return None  # Only resources can be triggers.
    if splat.site.marker > 1:
        return splat.source_code  # The splat is inside one instance: `x[count.index].nics[*].ip`.
    match [at for at in range(splat.site.marker + 1, len(steps)) if not isinstance(steps[at], AttributeStep)]:
        case []:
            return splat.source_code
        case [at]:
            is_own_index = splat.steps_code(at, at + 1) == _OWN_INDEX.get(block.repetition)
            # A number only picks an instance after `.*`. In `x[*].nics[0].ip`, it picks a NIC.
            is_position = at == splat.site.each_end and number_of(steps[at]) is not None
            if is_own_index or (is_position and block.repetition is Repetition.COUNT):
                fix = index_first(splat, at)
                return fix.replacement if fix else None
    return None
