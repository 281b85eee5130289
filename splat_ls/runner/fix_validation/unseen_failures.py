"""Recognizes fixes that fail in the engines, although the evaluator finds nothing wrong with them."""

from __future__ import annotations

from splat_ls.hcl.syntax.nodes import Call
from splat_ls.hcl.value.value import Tristate
from splat_ls.lint.fixes.nulls import template_uses
from splat_ls.runner.fix_validation.trial import Trial
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.semantic.self_references import has_self, self_reference_keys


def refers_to_own_block(trial: Trial) -> bool:
    """Returns whether the fixed code refers to its own block in a way that makes a dependency cycle.

    Any self-reference is a cycle, except in a `provisioner`, `connection` or `module` block. In those blocks, a
    reference to a block `x` with `count` or `for_each` must use a key that the author has already written.
    For example, `x[0].nmae` can become `x[0].name`. But `x.name` can't become `x[count.index].name` or `x[*].name`,
    because the instances of `x` would then depend on each other.
    """
    keys = set(self_reference_keys(trial.after))
    if not keys:
        return False
    block = trial.before.attribute.owner
    # A self-reference is always inside a declaration.
    assert block
    if not has_self(trial.after) and block.block.type != "module":
        return True
    if block.repetition in (Repetition.SINGLE, Repetition.ENABLED):
        return False
    return None in keys or not keys.issubset(self_reference_keys(trial.before))


def passes_null_to_template(trial: Trial) -> bool:
    """Returns whether `one(…)` or `try(…, null)` gives null to a template that the plan renders.

    A template usually inserts its variables into text, and inserting null fails. Suppose that a template has `${role}`,
    and `x` has no instances. Then `{ role = x[0].id }` fails, but so does the fix `{ role = one(x[*].id) }`.
    """
    after = trial.after
    if not isinstance(after.node, Call) or after.node.name not in ("one", "try"):
        return False
    if not after.in_plan.value().is_null:
        return False
    return any(use.in_plan.guard.reach is not Tristate.NO for use in template_uses(after))
