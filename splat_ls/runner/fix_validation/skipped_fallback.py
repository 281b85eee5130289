"""Warns about a fix that keeps `try` from using its fallback.

The warning doesn't change the fix's rank or applicability.
Otherwise, the next candidate would move up, and `--unsafe` might apply that candidate.
"""

from __future__ import annotations

from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.syntax.nodes import Expression
from splat_ls.hcl.value.scope import Scope
from splat_ls.lint.fixes.fix import Caveat, Fix
from splat_ls.lint.heuristics.switches import is_on
from splat_ls.runner.fix_validation.trial import Trial
from splat_ls.terraform.semantic.optional_blocks import may_be_off, while_off
from splat_ls.terraform.semantic.references import blocks_in


def warn_about_fallback(fix: Fix, trial: Trial) -> Fix:
    """Adds "skips the fallback" if the fixed argument of `try` is null or empty while a block is off.

    For example, if `x` is off, `try(one(x[*].id), "none")` is null instead of `"none"`.
    """
    before = trial.before
    old = before.argument_and_fallback
    new = trial.after.argument_and_fallback
    if old is None or new is None:
        return fix
    old_argument, fallback = old
    new_argument, _ = new
    for block in dict.fromkeys(blocks_in(trial.after, trial.after.node)):
        if may_be_off(before.module, block) and not is_on(before, block):
            scope = while_off(before.attribute.context_of(old_argument), block).scope
            if _loses_fallback(old_argument, new_argument, fallback, scope):
                return fix.with_warnings([Caveat.SKIPS_FALLBACK])
    return fix


def _loses_fallback(old_argument: Expression, new_argument: Expression, fallback: Expression, scope: Scope) -> bool:
    """Returns whether the fix makes `try` return null or an empty collection instead of the value of `fallback`."""
    result = evaluate(new_argument, scope)
    if not result.is_null and result.length != 0:
        return False
    # Don't blame a fix that leaves the result as it was, because `try` already skips the fallback.
    # For example, `try(x[*].nmae, var.names)` gives `[]` with or without its typo.
    if result.data == evaluate(old_argument, scope).data:
        return False
    # A null fallback, or one that's as empty as the result, only stands for "nothing". So no value is lost.
    # Examples are `try(x[*].id, null)` and `try(x[*].id, [])`.
    lost = evaluate(fallback, scope)
    are_both_empty = lost.length == result.length == 0
    return not lost.is_null and not are_both_empty
