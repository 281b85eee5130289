"""Decides whether a valid fix may be applied automatically, and whether it needs a warning."""

from __future__ import annotations

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.nodes import Traversal
from splat_ls.lint.fixes.fix import Applicability, Effect, Fix, KeyWarning
from splat_ls.lint.heuristics.key_order import lists_by_key
from splat_ls.lint.heuristics.moves import moves_of
from splat_ls.runner.fix_validation.ambiguity import guesses_shape, has_other_reading
from splat_ls.runner.fix_validation.side_effects import has_side_effects, may_hide_missing_instance
from splat_ls.runner.fix_validation.trial import Trial
from splat_ls.runner.fix_validation.working_plans import breaks_default_plan, may_change_keys, may_change_outcome
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.references import whole_block


def downgrade_applicability(fix: Fix, trial: Trial) -> Fix:
    """Downgrades the applicability of a valid fix if it has side effects, is ambiguous, or may change a plan."""
    before = trial.before
    after = trial.after
    changes_keys = may_change_keys(before, after)
    if changes_keys:
        fix = _with_key_warning(fix, before)
    if not fix.applicability.is_opt_in:
        return fix
    if has_side_effects(before, after) or has_other_reading(before, after) or breaks_default_plan(before, after):
        return replace(fix, applicability=Applicability.MANUAL)
    may_change_plan = changes_keys or may_change_outcome(before, after) or may_hide_missing_instance(before, after)
    if may_change_plan or guesses_shape(before, after):
        return replace(fix, applicability=Applicability.UPDATE)
    return fix


def warn_about_own_keys(fix: Fix, trial: Trial) -> Fix:
    """Warns about keys as `downgrade_applicability` does, but only for a fix inside `count`, `for_each` or `enabled`.

    This is for an editor's messages, where following the readers of a local would slow down typing.
    """
    if repetition_of(trial.before.placed) and may_change_keys(trial.before, trial.after):
        return _with_key_warning(fix, trial.before)
    return fix


def warn_about_order(fix: Fix, trial: Trial) -> Fix:
    """Leaves a fix to the author, with a warning, if `moved` blocks show that the fix changes an order that matters.

    For example, `values(x)[*].id` swaps two IDs if `x[0]` has moved to `x["public"]`, and `x[1]` to `x["private"]`.
    """
    count = _count_reordered_lists(trial.after)
    if count == 0 or count <= _count_reordered_lists(trial.before):
        return fix
    if fix.applicability.is_opt_in:
        fix = replace(fix, applicability=Applicability.MANUAL)
    return fix.with_warnings([KeyWarning.SORTED])


def _count_reordered_lists(code: NodeContext) -> int:
    """Counts the places in `code` that list a block's instances in another order than its `moved` blocks show."""
    count = 0
    for node, reference in code.attribute.nodes(Traversal):
        if not code.contains(reference):
            continue
        moves = moves_of(code.module, whole_block(reference, node))
        if moves.values_may_reorder and lists_by_key(reference):
            count += 1
    return count


def _with_key_warning(fix: Fix, replaced: NodeContext) -> Fix:
    if fix.is_equivalent:
        return fix  # The same value gives the same keys.
    if fix.remark is Effect.KEEPS_KEYS:
        # That remark is about the keys of a map, but it would seem to contradict the warning.
        fix = replace(fix, remark="")
    return fix.with_warnings([KeyWarning.CHANGED if replaced.is_for_each else KeyWarning.MAY_CHANGE])
