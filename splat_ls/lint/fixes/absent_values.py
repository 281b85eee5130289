"""Decides whether a bulk edit may give a reader null or an empty list while an optional block `x` is off.

Only listed places are harmless, because each search for harmful places has found another.
For example, a null keeps `try` from using its fallback, and an empty list leaves a gap in a joined string.
A resource's argument isn't listed either: a firewall rule without targets applies to all hosts.
"""

from __future__ import annotations

from enum import Enum

from splat_ls.hcl.syntax.nodes import Call, Conditional, For, Object, ObjectItem, Tuple
from splat_ls.hcl.value.value import Tristate
from splat_ls.lint.fixes.fix import Applicability, Fix, guess
from splat_ls.lint.heuristics.switches import is_on
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.readers import direct_uses, final_uses, picks_part, uses_across_calls


class Absent(Enum):
    """What a reader gets while `x` is off. Each value lists the functions that just pass that on."""

    NULL = "coalesce merge nonsensitive sensitive tobool tolist tomap tonumber toset tostring"
    EMPTY = """
        coalescelist compact concat distinct flatten formatlist merge nonsensitive reverse sensitive setunion sort
        tolist tomap toset"""


def applicability_of(absent: Absent, value: NodeContext, block: Declaration) -> Applicability:
    """Returns who may apply a fix that makes the node `value` `absent` while `block` is off."""

    def is_whole(use: NodeContext) -> bool:
        return use.contains(value) or not picks_part(use)

    find_uses = final_uses if absent is Absent.NULL else uses_across_calls
    for use in find_uses(value, lambda use: is_whole(use) and _is_passed_on(absent, use)):
        is_here = use.module is value.module
        if is_here and is_on(use, block):
            continue  # A reader that's off together with `block` never gets the value.
        if not is_whole(use):
            return Applicability.MANUAL
        # The output of a called module doesn't count, because this module may go on to join that output.
        if is_here and use.consumer is None and use.placed.blocks[-1].type == "output":
            continue
        if absent is Absent.EMPTY and (use.is_for_each or use.consuming_function in ("contains", "length")):
            continue
        return Applicability.MANUAL
    return Applicability.UNSAFE


def unless_required(fix: Fix | None, replaced: NodeContext) -> Fix | None:
    """Demotes `fix` to a guess if the fixed expression becomes an argument of a resource or data source.

    The fixed expression may be null, which fails for a required argument, as in `policy_arn = one(x[*].arn)`.
    Every argument counts as possibly required, because the provider tables don't say which ones are.
    The exceptions are `terraform_data`, which has no required arguments, and code that the plan doesn't reach.
    """
    for use in direct_uses(replaced):
        block = use.placed.blocks[0]
        has_provider = block.type in ("resource", "data", "ephemeral") and block.labels[:1] != ("terraform_data",)
        if has_provider and use.consumer is None and use.in_plan.guard.reach is not Tristate.NO:
            return guess(fix, remark="")
    return fix


def _is_passed_on(absent: Absent, use: NodeContext) -> bool:
    match use.consumer:
        case ObjectItem(key=operand) | Conditional(condition=operand):
            return use.node is not operand
        case Object():
            return True
        case Tuple() | For():
            return absent is Absent.EMPTY
        case Call(name=name):
            return name in absent.value.split()
    return False
