"""The `for` of a splat that has a mistake: either what the splat means, or its repair.

`other_forms` doesn't serve here, because a conversion has to keep a value, and a failing splat has none.
"""

from __future__ import annotations

from splat_ls.lint.failures.failure_site import FailureSite, failure_sites
from splat_ls.lint.fixes.fix import Fix
from splat_ls.lint.rule import PartialFix, Violation
from splat_ls.rules import RULES
from splat_ls.runner.fix_validation.validate_fix import valid_fixes
from splat_ls.splat.convert.conversion import Refusal, rewrite
from splat_ls.splat.convert.forms import loop_for_mixed_results
from splat_ls.splat.convert.to_for import to_for
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.splats import splats


def splat_loop(context: NodeContext) -> str:
    """Returns the `for` that does what a splat does. Like the splat, it wraps a map instead of visiting its members."""
    # Take the shapes from the plan, because only a value shows whether an untyped variable is a list.
    # Write the loop for any caller, so that it also checks for nulls that this plan doesn't have.
    found = splats(context.in_plan)
    wrapping = [splat.site.marker for splat in found if splat.source_value.is_map or splat.source_value.is_single]
    return to_for(found[0].site.traversal, context.source_text, context.scope, wrapping=wrapping, with_values_call=True)


def mixed_results(context: NodeContext) -> FailureSite | None:
    """Returns the failure of a splat whose results differ in type, in the first environment that has the failure.

    For example, in `hosts[*].disk[*].size`, a null `disk` gives `[]`, and another `disk` gives `[20]`.
    These tuples have different types, so they can't form a list.
    """
    for environment in context.module.environments.values():
        attribute = AttributeContext(environment, context.placed)
        for site in (*failure_sites(attribute), *failure_sites(attribute.in_plan)):
            if site.failure.node is context.node and site.has_mixed_results:
                return FailureSite(attribute, site.failure)
    return None


def loop_fix(site: FailureSite) -> Fix | None:
    """Returns the fix for `mixed_results`. A `for` gives a tuple, so the engines say "Consider using a for expression".

    The rule that reports the failure can't propose this fix, because `typecheck/` doesn't import `splat/`.
    """
    context = site.context
    candidate = rewrite(context, loop_for_mixed_results(context, splat_loop(context)))
    if isinstance(candidate, Refusal):
        return None
    violation = Violation(site, "", fixes=[candidate], partial_fix=PartialFix.IF_WORKING)
    (fixes,) = valid_fixes(site.attribute, [violation], RULES)
    return next(iter(fixes), None)
