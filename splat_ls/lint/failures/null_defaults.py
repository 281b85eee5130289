"""Finds the null variable that a failure comes from."""

from __future__ import annotations

from splat_ls.hcl.syntax.nodes import Conditional, Expression, Traversal, Variable
from splat_ls.hcl.value.value import Tristate
from splat_ls.lint.failures.failure_site import FailureSite
from splat_ls.lint.failures.shared_cause import SharedCause
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.references import canonical, resolved_path


def null_collection(site: FailureSite, attribute: AttributeContext) -> NodeContext | None:
    """Returns the null collection that causes a failure, such as `var.names` in `length(var.names)`."""
    if not site.context.value().is_null:
        # The collection itself must be null. `join(",", [var.name])` fails on a null element, which doesn't count.
        return None
    for _, reference in attribute.nodes(Traversal):
        if not site.context.contains(reference):
            continue
        if _is_only_tested(reference, site.context):
            # Skip a reference that doesn't supply the value, such as `var.a` in `length(var.a == null ? var.b : [])`.
            continue
        if reference.value().is_collection and reference.in_plan.value().is_null:
            return reference
    return None


def _is_only_tested(reference: NodeContext, operand: NodeContext) -> bool:
    """Returns whether `reference` is in a condition inside `operand`, or in a branch that the plan doesn't take."""
    if reference.in_plan.guard.reach is Tristate.NO:
        return True
    while reference.node is not operand.node:
        parent = reference.parent
        if isinstance(parent.node, Conditional) and parent.node.condition is reference.node:
            return True
        reference = parent
    return False


def null_cause(context: NodeContext, null: Expression) -> SharedCause | None:
    """Returns a `SharedCause` that groups all failures caused by the same null value.

    `null` is the expression whose value is null. Returns None unless `null` refers to a variable or to an attribute of
    a variable, such as `var.backup` or `var.backup.schedule`.
    """
    root, *steps = resolved_path(context.module, null)
    names = [step for step in steps if isinstance(step, str)]
    # Require a constant path such as `var.a.b`. `each.value.b` and `var.a[each.key]` differ from block to block.
    if root != canonical(context.module, Variable(0, 0, "var")) or names != steps or not names:
        return None
    if context.placed.blocks[0].type in ("run", "variables"):
        return None  # A test sets its own variables.
    return SharedCause(f"var.{names[0]}", tuple(names[1:]))
