"""Recognizes valid fixes that may change a plan that works today: its instance keys, or any value.

`before` is the expression that a fix replaces, and `after` is the replacement. In the examples, `x` is a resource with
`count` or `for_each`.
"""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.hcl.syntax.nodes import AttributeStep, For, ObjectItem, Tuple
from splat_ls.hcl.value.failure import ExpectedBy, FailureKind, Stops
from splat_ls.hcl.value.type import Kind
from splat_ls.lint.failures.failure_site import FailureSite, failure_sites, failures_at
from splat_ls.runner.fix_validation.trial import flattens
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.readers import final_uses, iterator_uses, readers_in_child
from splat_ls.terraform.semantic.references import block_reference
from splat_ls.terraform.semantic.splat_site import SplatRole
from splat_ls.terraform.semantic.splats import splats


def may_change_keys(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether `before` determines the instance keys of a block that works today.

    Such a block may already be deployed, so changing its keys could destroy real resources.
    """
    refusals = [failure for failure in failures_at(before) if failure.expected_by is ExpectedBy.ATTRIBUTE]
    if any(failure.kind is not FailureKind.COMPUTED for failure in refusals):
        # A value that the attribute rejects can't have created instances. An example is the `null` in
        # `for_each = var.on ? var.zones : null`.
        # A "known after apply" failure doesn't count, because `for_each = toset(x[*].id)` works once `x` is deployed.
        return False

    def works(use: NodeContext) -> bool:
        """Returns whether `use`'s attribute works without the fix. If not, it can't have led to any instances."""
        return not _is_repaired(use.attribute, after.module)

    uses = final_uses(before, passes_on=lambda use: _may_become_key(use) and works(use))
    return works(before) and any(_decides_instances(use, before) and works(use) for use in uses)


def may_change_outcome(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix changes a value that working code gets today.

    Deployed resources may rely on the result of a mistake. For example, the misspelled `try(host.enabeld, true)` is
    always true, and `length(var.sites[*])` is always 1 if `var.sites` is a map.
    """
    if _is_refused(before):
        return False
    if before.enclosing_try:
        return True
    if not _removes_nesting(before, after):
        # Outside `try`, only a fix that removes nesting can change a working value, as `[x[*].id]` to `x[*].id` does.
        # Any other fix either keeps the value of `before`, or replaces a `before` that fails and so has no value.
        return False
    if _is_repaired(before.attribute, after.module):
        # The attribute fails without the fix, so no code gets its value today. An example is `tags = merge([…])`.
        return False
    return not all(_needs_fix(use, after.module) for use in final_uses(before))


def breaks_default_plan(before: NodeContext, after: NodeContext) -> bool:
    """Returns whether a fix stops a plan that works today.

    Such a fix can pass validation, which ignores the failures that a placeholder causes. Suppose that a default of `[]`
    leaves `x` without instances. `x[*].id[0]` then works, because the splat has no element to apply `.id[0]` to. But
    the fix `x[0].id` fails.
    """
    return _surely_fails(after.attribute.in_plan) and not _surely_fails(before.attribute.in_plan)


def _surely_fails(attribute: AttributeContext) -> bool:
    return any(failure.is_certain for failure in attribute.failures)


def _decides_instances(use: NodeContext, origin: NodeContext) -> bool:
    """Returns whether `use` decides which instances a block has, either in this module or in a child module.

    `use` is one of the `final_uses` of `origin`.
    """
    repetition = repetition_of(use.placed)
    if repetition in (Repetition.COUNT, Repetition.ENABLED):
        # Any use in `count` or `enabled` matters, because a wrong shape may work there today. For example,
        # `count = length([x[*].id])` is always 1, but its fix `length(x[*].id)` can create more instances.
        return True
    if repetition is Repetition.FOR_EACH:
        # An invalid `for_each` has no instances, unless `try` catches the failure. For example,
        # `toset(try(var.sites[*].name, []))` works by using the fallback.
        return use.is_for_each and (not _lacks_keys(use) or origin.enclosing_try is not None)
    if use.consumer:
        return False
    # Follow an argument into the child module. For example, `ids = [x[*].id]` decides the instances of a block that has
    # `count = length(var.ids)`.
    for reader in readers_in_child(use.attribute):
        if any(_decides_instances(inner, reader) for inner in final_uses(reader, passes_on=_may_become_key)):
            return True
    return False


def _may_become_key(use: NodeContext) -> bool:
    """Returns whether a value can affect instance keys through its consumer.

    To be cautious, this is always true, except for code like the `b` in `for_each = { a = b }`.
    """
    match use.consumer:
        case For(braces=True, body=value) | ObjectItem(value=value) if value is use.node:
            return not all(whole.is_for_each for whole in final_uses(use.parent))
    return True


def _lacks_keys(for_each: NodeContext) -> bool:
    """Returns whether a `for_each` is surely invalid.

    A value that may be a set of strings counts as valid, such as `var.on ? toset(var.names) : []`.
    """
    value = for_each.value()
    if not value.is_sequence:
        return value.error is not None
    if Kind.SET not in value.type.kinds:
        return True
    return value.each.type.kind not in (Kind.STRING, Kind.UNKNOWN)


def _is_refused(context: NodeContext) -> bool:
    """Returns whether the engine refuses a reference even in `try`. An example is `x.id` if `x` has `count`."""
    reference = block_reference(context)
    if reference is None or not reference.is_checked_statically:
        return False
    has_key = not isinstance(reference.key, AttributeStep)
    takes_key = reference.block.repetition in (Repetition.COUNT, Repetition.FOR_EACH)
    return has_key != takes_key


def _removes_nesting(before: NodeContext, after: NodeContext) -> bool:
    if isinstance(before.node, Tuple):
        # The fix removes or flattens extra brackets, as in `[x[*].id]`.
        return True
    if any(splat.role is SplatRole.MAP and not splat.each_code for splat in splats(before)):
        # The fix replaces a bare `map[*]`, which wraps the map in a list.
        return True
    return flattens(before, after)


def _needs_fix(use: NodeContext, fixed: Module) -> bool:
    """Returns whether the code that consumes `use` fails without the fix. `fixed` is the module with the fix."""
    root = use.attribute.root
    if repetition_of(use.placed) is Repetition.FOR_EACH and _lacks_keys(root):
        # The whole `for_each` is invalid, like `toset(local.names)` with `names = [x[*].name]`: a set of lists.
        return True
    if use.is_for_each:
        # `for_each` accepts the value, so a wrong nesting only fails where `each.value` or the iterator is read.
        return any(_is_repaired(reader.attribute, fixed) for reader in iterator_uses(use))
    whole = use.parent if use.consumer else use
    sites = _plan_failures(use.attribute)
    is_involved = any(whole.contains(site.context) or site.context.contains(whole) for site in sites)
    return is_involved and _is_repaired(use.attribute, fixed)


def _is_repaired(attribute: AttributeContext, fixed: Module) -> bool:
    """Returns whether an attribute has fewer failures in the module with the fix."""
    with_fix = AttributeContext(fixed, fixed.current(attribute.placed))
    return len(list(_plan_failures(with_fix))) < len(list(_plan_failures(attribute)))


def _plan_failures(attribute: AttributeContext) -> Iterator[FailureSite]:
    """Yields the failures that stop a plan, assuming that the blocks and loops around them run at least once.

    Two worlds are searched. The plan has the failures that need a default or a tfvars value.
    The "any caller" world has the failures in blocks that the plan switches off. Other failures are yielded twice.
    """
    for site in (*failure_sites(attribute), *failure_sites(attribute.in_plan)):
        if site.failure.kind is FailureKind.COMPUTED:
            # Skip "known after apply" failures, because `for_each = toset(x[*].id)` works once `x` is deployed.
            continue
        # Keep a failure only if it happens whenever its loop or block runs. That excludes a failure that depends on a
        # condition (`Stops.IF_A_CONDITION_HOLDS`), because today's plan may take the other branch.
        if site.failure.stops >= Stops.WITH_ANY_ELEMENT:
            yield site
