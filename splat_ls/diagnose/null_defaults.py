"""Finds the uses of a collection that's null unless the caller sets it."""

from __future__ import annotations

from splat_ls.diagnose.error_site import ErrorSite, failures_at
from splat_ls.diagnose.shared_cause import SharedCause
from splat_ls.diagnose.value_source import is_set_by_environment
from splat_ls.module.declaration import tfvars_address
from splat_ls.semantic.context import AttributeContext, Context
from splat_ls.semantic.references import canonical, local_of, resolved_path
from splat_ls.semantic.splats import Splat
from splat_ls.syntax.nodes import Call, Conditional, Expression, Traversal, Variable, walk
from splat_ls.value.value import Nullness, Tristate


def may_splat_null(splat: Splat) -> bool:
    """Returns whether the source is a list that's null unless a caller sets it, and nothing allows for that.

    A splat makes `[]` of any other null, but fails for one that has the type of a list.
    """
    source = splat.source_value
    context = splat.context
    if not source.is_sequence or context.enclosing_try:
        return False
    if is_set_by_environment(context.module, source.origin or ""):
        return False
    failures = [failure for failure in failures_at(context) if failure.operand is splat.star]
    if any(failure.is_certain for failure in failures):
        return True  # A plan with the defaults fails, whatever the conditions around the splat test.
    if not failures and context.module.declaration(tfvars_address(source.origin or "")):
        return False  # A tfvars file sets it, and not to null.
    return source.null is Nullness.DEFAULT and not _is_tested(splat)


def null_collection(site: ErrorSite, attribute: AttributeContext) -> Context | None:
    """Returns the `var.names` of `length(var.names)`, given the failure that its null default causes."""
    if not site.context.value().is_null:
        return None  # In `join(",", [var.name])`, only an element is null.
    for _, reference in attribute.nodes(Traversal):
        if not site.context.contains(reference):
            continue
        if _is_only_tested(reference, site.context):
            continue  # In `length(var.a == null ? var.b : [])`, the null that fails is `var.b`.
        if reference.value().is_collection and reference.by_default.value().is_null:
            return reference
    return None


def _is_only_tested(reference: Context, operand: Context) -> bool:
    """Returns whether a reference's value doesn't become that of an operand around it, with the defaults."""
    if reference.by_default.guard.reach is Tristate.NO:
        return True  # It's in the other branch.
    while reference.node is not operand.node:
        parent = reference.parent
        if isinstance(parent.node, Conditional) and parent.node.condition is reference.node:
            return True
        reference = parent
    return False


def null_cause(context: Context, null: Expression) -> SharedCause | None:
    """Returns the variable, or the attribute of one, that a null expression in an attribute is."""
    root, *steps = resolved_path(context.module, null)
    names = [step for step in steps if isinstance(step, str)]
    # Only `var.a.b` means the same everywhere, unlike `each.value.b` and `var.a[each.key]`.
    if root != canonical(context.module, Variable(0, 0, "var")) or names != steps or not names:
        return None
    if context.placed.blocks[0].type in ("run", "variables"):
        return None  # A test sets its own variables.
    return SharedCause(f"var.{names[0]}", tuple(names[1:]))


def _is_tested(splat: Splat) -> bool:
    """Returns whether a condition around a splat mentions its source, also through locals.

    The evaluator only narrows for `x != null`. But a warning is just as useless after `can(x[0])` or `local.has_x`.
    """
    module = splat.context.module
    tested = splat.site.source
    match tested:
        case Call(name="try", arguments=(first, *_)):
            tested = first  # `try(group.options, null)[*]`
    source = resolved_path(module, tested)
    waiting = [guard.condition for guard in splat.context.guard]
    seen = set()
    for condition in filter(None, waiting):
        for node in walk(condition):
            if isinstance(node, Traversal) and resolved_path(module, node)[: len(source)] == source:
                return True
            local = local_of(module, node)
            if local and local not in seen:
                seen.add(local)
                waiting.append(local.expression("value"))
    return False
