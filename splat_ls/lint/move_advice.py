"""Adds the advice on `moved` to a violation that shows that a block has gained or lost its `count`."""

from __future__ import annotations

from splat_ls.base.record import replace
from splat_ls.lint.fixes.first_move import CountChange, FirstMove, first_move
from splat_ls.lint.fixes.fix import Applicability, Candidate, Caveat, Fix, for_update
from splat_ls.lint.rule import Violation
from splat_ls.terraform.index.declaration import Declaration


def with_move_advice(violation: Violation, block: Declaration, change: CountChange) -> Violation:
    """Labels the fixes of `violation`, and names the move in its note, if `block` may need a move after `change`."""
    move = first_move(violation.context.module, block, change)
    if move is FirstMove.UNNEEDED:
        return violation
    return replace(violation, fixes=map(_before_move, violation.fixes), origin_advice=_advice(block, change, move))


def _advice(block: Declaration, change: CountChange, move: FirstMove) -> str:
    condition = "If the `count` is new" if change is CountChange.ADDED else "If you've removed a `count`"
    source, target = change.addresses(block)
    if move is FirstMove.NEEDED:
        return f"{condition}, add a `moved` block with `from = {source}` and `to = {target}` to avoid a replacement."
    if move is FirstMove.STALE:
        return f"{condition}, swap `from` and `to` in the `moved` block that has `to = {source}`."
    return ""


def _before_move(candidate: Candidate) -> Candidate:
    """Keeps `--unsafe` from applying a fix, because `check` would then pass although the block gets replaced."""
    if not isinstance(candidate, Fix):
        return candidate
    fix = candidate.with_warnings([Caveat.NEEDS_MOVE])
    return for_update(fix) if fix.applicability is Applicability.UNSAFE else fix
