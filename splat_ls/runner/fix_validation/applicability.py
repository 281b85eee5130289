"""Decides whether a valid fix may be applied automatically, by comparing the old expression with the new one."""

from __future__ import annotations

from splat_ls.base.record import replace
from splat_ls.lint.fixes.fix import Applicability, Fix
from splat_ls.runner.fix_validation.ambiguity import guesses_shape, has_other_reading
from splat_ls.runner.fix_validation.side_effects import has_side_effects, may_hide_missing_instance
from splat_ls.runner.fix_validation.trial import Trial
from splat_ls.runner.fix_validation.working_plans import breaks_default_plan, may_change_keys, may_change_outcome
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.module.block_scope import repetition_of


def downgrade_applicability(fix: Fix, trial: Trial) -> Fix:
    """Downgrades the applicability of a valid fix if it has side effects, is ambiguous, or may change a plan."""
    before = trial.before
    after = trial.after
    changes_keys = may_change_keys(before, after)
    if changes_keys:
        # Warn that instance keys may change. The warning replaces `fix.remark`, the text in parentheses in the title.
        # In a `count`, keep an existing remark instead, because it helps the author to choose between fixes.
        # For example, `count = length(x.*.nics[0])` gets these two:
        #     Use `x[0].nics` (may change instance keys)
        #     Use `x[*].nics[0]` (for each element)
        remark = fix.remark if repetition_of(before.placed) is Repetition.COUNT else ""
        fix = replace(fix, remark="changes the keys" if before.is_for_each else remark or "may change instance keys")
    if not fix.applicability.is_opt_in:
        return fix
    if has_side_effects(before, after) or has_other_reading(before, after) or breaks_default_plan(before, after):
        return replace(fix, applicability=Applicability.MANUAL)
    may_change_plan = changes_keys or may_change_outcome(before, after) or may_hide_missing_instance(before, after)
    if may_change_plan or guesses_shape(before, after):
        return replace(fix, applicability=Applicability.UPDATE)
    return fix
