"""Finds the uses of a collection that's null unless the caller sets it."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from splat_ls.diagnose.default_errors import default_errors
from splat_ls.diagnose.error_site import ErrorSite, failures_at
from splat_ls.module.declaration import tfvars_address
from splat_ls.semantic.context import AttributeContext, Context
from splat_ls.semantic.readers import dependents
from splat_ls.semantic.references import canonical, local_of, resolved_path
from splat_ls.semantic.splats import Splat, evaluated_splats
from splat_ls.syntax.nodes import Expression, Traversal, Variable, walk
from splat_ls.value.value import Nullness, Tristate


def may_splat_null(splat: Splat) -> bool:
    """Returns whether the source is a list that's null unless a caller sets it, and nothing allows for that.

    A splat makes `[]` of any other null, but fails for one that has the type of a list.
    """
    source = splat.source_value
    context = splat.context
    if not source.is_sequence or context.enclosing_try:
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
        declared = reference.value()
        if declared.is_collection and reference.by_default.value().is_null:
            return reference
    return None


@dataclass(frozen=True, slots=True)
class NullUse:
    """A use that fails for null. `collection` is the context's node, or the source of its splat."""

    context: Context
    collection: Expression

    @property
    def is_splat(self) -> bool:
        return self.collection is not self.context.node


def uses_of_same_null(use: NullUse) -> Iterator[NullUse]:
    """Yields the uses in a module that fail because of the same variable's default, in a fixed order.

    It yields none for a use that stands alone, such as one in a test file, which sets its own variables.
    """
    module = use.context.module
    path = resolved_path(module, use.collection)
    # Only `var.a.b` means the same everywhere, unlike `each.value.b`.
    root, *steps = path
    is_variable = root == canonical(module, Variable(0, 0, "var")) and all(isinstance(step, str) for step in steps)
    is_in_test = use.context.placed.blocks[0].type in ("run", "variables")
    if not is_variable or is_in_test:
        return
    for _, _, placed in dependents(module, f"var.{steps[0]}"):
        for other in _null_uses(AttributeContext(module, placed)):
            if resolved_path(module, other.collection) == path:
                yield other


def _null_uses(attribute: AttributeContext) -> Iterator[NullUse]:
    """Yields the uses like `var.disks[*].size` and `length(var.disks)`, which both fail for a list that's null."""
    for splat in evaluated_splats(attribute):
        if may_splat_null(splat) and splat.context.guard.reach is not Tristate.NO:
            yield NullUse(splat.context, splat.site.source)
    for site in default_errors(attribute):
        if reference := null_collection(site, attribute):
            yield NullUse(reference, reference.expression)


def _is_tested(splat: Splat) -> bool:
    """Returns whether a condition around a splat mentions its source, also through locals.

    The evaluator only narrows for `x != null`. But a warning is just as useless after `can(x[0])` or `local.has_x`.
    """
    module = splat.context.module
    source = resolved_path(module, splat.site.source)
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
