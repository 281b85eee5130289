"""Keeps fixes from resting on an override file, which other clones may lack.

Findings follow the overrides, because this clone's plan does.
Their fixes are compared with those of a second check, in `Module.without_overrides`.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Sequence
from functools import partial

from splat_ls.base.record import replace
from splat_ls.lint.fixes.fix import Applicability, Caveat, Fix, common_fix
from splat_ls.lint.rule import Topic
from splat_ls.runner.finding import Finding
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext


def findings_for_any_clone(
    attribute: AttributeContext, check: Callable[[AttributeContext], list[Finding]]
) -> list[Finding]:
    """Returns the findings of `check`. A fix that rests on an override is left to the author, with a warning."""
    module = attribute.module
    if attribute.without_overrides is attribute:
        return check(attribute)
    # Use a fresh context, because the `cached_property`s of `attribute` would record no dependencies.
    findings, dependencies = module.track_dependencies(partial(check, AttributeContext(module, attribute.placed)))
    has_fixes = any(finding.menu or finding.fix_elsewhere for finding in findings)
    if not has_fixes or not module.depends_on_override(dependencies):
        return findings

    in_other_clones = _by_key(check(attribute.without_overrides))
    demoted = [_demoted_finding(own, in_other_clones.get(_key(own))) for own in findings]
    if all(own.safe_fix == new.safe_fix for own, new in zip(findings, demoted, strict=True)):
        return demoted

    # Replace a lost safe fix with a portable one, which keeps the value however the source is declared.
    # For example, `x.*.id[0]` becomes `(x[*].id)[0]` instead of `x[0].id`.
    in_empty_module = _by_key(check(AttributeContext(Module.of({}), attribute.placed)))
    for number, own in enumerate(findings):
        portable = in_empty_module.get(_key(own))
        if own.safe_fix != demoted[number].safe_fix and portable and portable.safe_fix:
            demoted[number] = _with_first(demoted[number], portable.safe_fix, in_other_clones.get(_key(own)))
    return demoted


def _by_key(findings: Iterable[Finding]) -> dict[Hashable, Finding]:
    return {_key(finding): finding for finding in findings}


def _key(finding: Finding) -> Hashable:
    # Ignore the code of a legacy splat's finding, because the values decide which rule reports an index after `.*`.
    kind = Topic.LEGACY if Topic.LEGACY in finding.topics else finding.code
    return kind, finding.location_key


def _demoted_finding(own: Finding, other: Finding | None) -> Finding:
    """Compares the fixes of a finding with those of `other`, the same finding without the overrides."""
    if other is None:
        other = replace(own, fixes=(), guesses=(), fix_elsewhere=None)
    fixes = [_demoted_fix(fix, other.menu) for fix in own.fixes]
    # Require a repair that's first to be first in both checks, because `--unsafe` and the message take the first fix.
    if own.fixes and not own.fixes[0].is_safe:
        fixes[0] = _demoted_fix(fixes[0], other.fixes[:1])
    guesses = tuple(_demoted_fix(guess, other.menu) for guess in own.guesses)
    fix_of_local = own.fix_elsewhere and _demoted_fix(own.fix_elsewhere, [other.fix_elsewhere])
    return replace(own, fixes=tuple(fixes), guesses=guesses, fix_elsewhere=fix_of_local)


def _with_first(finding: Finding, portable: Fix, other: Finding | None) -> Finding:
    """Puts the `portable` fix first. That fix is manual if `other` has no safe fix, as with ambiguous code."""
    if other and not other.safe_fix:
        portable = replace(portable, applicability=Applicability.MANUAL)
    return replace(finding, fixes=(portable, *(fix for fix in finding.fixes if fix.edits != portable.edits)))


def _demoted_fix(fix: Fix, in_other_clones: Sequence[Fix | None]) -> Fix:
    """Returns `fix` with a warning, unless `in_other_clones` has the same edits with no further doubts."""
    common = common_fix(fix, [in_other_clones])
    is_confirmed = common is not None and common.warnings == fix.warnings
    # A fix that's automatic in both checks needs no warning, so it only takes the weaker applicability.
    # For example, the other clones may only apply the fix with "Update all references".
    if common and is_confirmed and (common.applicability is fix.applicability or common.applicability.is_opt_in):
        return common
    applicability = Applicability.GUESS if fix.applicability is Applicability.GUESS else Applicability.MANUAL
    return replace(common or fix, applicability=applicability).with_warnings([Caveat.OVERRIDE])
