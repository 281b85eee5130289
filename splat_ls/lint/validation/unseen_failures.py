"""Recognizes fixes that fail in the engines, although the evaluator finds nothing wrong with them."""

from __future__ import annotations

from splat_ls.fixes.nulls import template_uses
from splat_ls.lint.validation.trial import Trial
from splat_ls.semantic.self_references import has_self, self_reference_keys
from splat_ls.sources.declaration import Repetition
from splat_ls.syntax.nodes import Call
from splat_ls.value.value import Tristate


def refers_to_own_block(trial: Trial) -> bool:
    """Returns whether a fix reads the block that it's written in, which is a cycle.

    Provisioners and module calls can name one of their own instances. So there, a fix may keep the instance that the
    author has picked: `x[0].pubic_ip` becomes `x[0].public_ip`. It may not pick an instance or read all of them,
    because `x[count.index]` and `x[*]` make the instances wait for each other.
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

    Templates insert most of their variables, which fails for null. So with `role: ${role}` in the template,
    `{ role = one(x[*].id) }` fails whenever `{ role = x[0].id }` did.
    """
    after = trial.after
    if not isinstance(after.node, Call) or after.node.name not in ("one", "try"):
        return False
    if not after.in_plan.value().is_null:
        return False
    return any(use.in_plan.guard.reach is not Tristate.NO for use in template_uses(after))
