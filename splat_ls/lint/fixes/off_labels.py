"""Labels a fix with what its code does while an optional block `x` is off.

The label follows from the form of the new code. An analysis would miss some harm, and a bare title would look safe.
No label decides whether a fix is automatic. See `absent_values.py` for that.
"""

from __future__ import annotations

from splat_ls.base.record import replace
from splat_ls.hcl.value.value import Tristate
from splat_ls.lint.fixes.fix import Fix, WhileOff
from splat_ls.lint.heuristics.instance_keys import has_same_count
from splat_ls.lint.heuristics.switches import is_on
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import instances_of
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.optional_blocks import may_be_off
from splat_ls.terraform.semantic.references import whole_block
from splat_ls.terraform.semantic.splats import plain_splat


def labeled(fix: Fix | None, label: WhileOff, reader: NodeContext, block: Declaration | None) -> Fix | None:
    """Returns `fix` with `label`, unless `block` is surely on wherever the node `reader` is evaluated."""
    if fix is None or block is None:
        return fix
    is_surely_on = is_on(reader, block) or has_same_count(reader, block) or not may_be_off(reader.module, block)
    if is_surely_on and label is not WhileOff.LIST:  # A list changes the value while `block` is on too.
        return fix
    return replace(fix, while_off=label, block_address=block.address)


def null_while_off(fix: Fix | None, splat_node: NodeContext) -> Fix | None:
    """Labels a fix that gives null instead of the empty splat at `splat_node`, as `one(x[*].id)` does."""
    splat = plain_splat(splat_node)
    block = whole_block(splat_node, splat.site.source) if splat else None
    return labeled(fix, WhileOff.NULL, splat_node, block)


def labeled_index(fix: Fix | None, reader: NodeContext, block: Declaration | None) -> Fix | None:
    """Labels a fix that reads the instance of `block` at the node `reader`, as `x[0].id` does."""
    if block is None or is_caught(reader):
        return fix
    may_work = may_be_guarded(reader) and not fails_in_any_plan(reader, block)
    return labeled(fix, WhileOff.MAY_FAIL if may_work else WhileOff.FAILS, reader, block)


def is_caught(reader: NodeContext) -> bool:
    # Nothing catches the last argument of `try`, as in `try(var.id, x[0].id)`.
    call = reader.enclosing_try
    return call is not None and (call.name == "can" or reader.argument_and_fallback is not None)


def may_be_guarded(reader: NodeContext) -> bool:
    """Returns whether a `count`, a `for_each`, a condition or `try` may keep a node from being evaluated.

    For example, `var.cached ? x[0].id : ""` may be right, although nothing shows that `var.cached` turns `x` on.
    A test counts too, because a test chooses its own variables.
    """
    if reader.enclosing_try or reader.placed.blocks[0].type == "run":
        return True
    return any(guard.condition for guard in reader.guard)


def fails_in_any_plan(reader: NodeContext, block: Declaration) -> bool:
    """Returns whether any environment surely evaluates the node `reader` while `block` is off."""
    plans = (plan for plan in reader.module.all_plans if is_off(plan, block))
    readers = (AttributeContext(plan, reader.placed).context_of(reader.node) for plan in plans)
    return any(in_plan.guard.reach is Tristate.YES for in_plan in readers)


def is_off(module: Module, block: Declaration) -> bool:
    instances = instances_of(module, block)
    return instances.length == 0 or instances.is_null  # A block with `enabled = false` is null.
