"""Keeps fixes from resting on an override file, which other clones may lack.

Findings follow the overrides, because this clone's plan does.
Their fixes are compared with those of a second check, in `Module.with_unknown_overrides`.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Sequence
from functools import partial

from splat_ls.base.record import replace
from splat_ls.lint.fixes.fix import Applicability, Caveat, Fix
from splat_ls.lint.rule import Topic
from splat_ls.runner.finding import Finding
from splat_ls.terraform.module.values import inference_of
from splat_ls.terraform.semantic.context import AttributeContext


def for_any_clone(attribute: AttributeContext, check: Callable[[AttributeContext], list[Finding]]) -> list[Finding]:
    """Returns the findings of `check`. A fix that rests on an override is left to the author, with a warning."""
    findings = check(attribute)
    if not any(finding.menu or finding.fix_elsewhere for finding in findings):
        return findings
    # Spare an attribute the second check if its value depends on no override, because that check isn't incremental.
    module = attribute.module
    if not module.reads_override(partial(inference_of, module, attribute.placed)):
        return findings
    elsewhere = check(AttributeContext(module.with_unknown_overrides, attribute.placed))
    by_key = {_key(finding): finding for finding in elsewhere}
    # A finding that only an override causes has no counterpart, so all of its fixes rest on that override.
    return [_limited(finding, by_key.get(_key(finding)) or _without_fixes(finding)) for finding in findings]


def _key(finding: Finding) -> Hashable:
    # Ignore the code of a legacy splat's finding, because the values decide which rule reports an index after `.*`.
    return Topic.LEGACY if Topic.LEGACY in finding.topics else finding.code, finding.location_key


def _without_fixes(finding: Finding) -> Finding:
    return replace(finding, fixes=(), guesses=(), fix_elsewhere=None)


def _limited(own: Finding, elsewhere: Finding) -> Finding:
    # Code that works takes the fixes of the second check, because those fixes keep the value in every clone.
    # For example, `x.*.id[0]` becomes `(x[*].id)[0]` instead of `x[0].id`.
    if own.safe_fix and elsewhere.fixes:
        return replace(own, fixes=elsewhere.fixes)
    # Require the first fix to be first in both checks, because `--unsafe` and the message take the first fix.
    fixes = [_judged(fix, elsewhere.fixes[:1]) for fix in own.fixes[:1]]
    fixes += [_judged(fix, elsewhere.menu) for fix in own.fixes[1:]]
    fix_of_local = own.fix_elsewhere and _judged(own.fix_elsewhere, [elsewhere.fix_elsewhere])
    return replace(own, fixes=tuple(fixes), fix_elsewhere=fix_of_local)


def _judged(fix: Fix, elsewhere: Sequence[Fix | None]) -> Fix:
    """Returns `fix` with a warning, unless `elsewhere` has the same edits with no other doubts."""
    ranks = list(Applicability)
    for other in filter(None, elsewhere):
        is_as_safe = ranks.index(other.applicability) <= ranks.index(fix.applicability)
        if other.edits == fix.edits and is_as_safe and set(other.warnings) <= set(fix.warnings):
            return fix
    return replace(fix, applicability=Applicability.MANUAL).with_warnings([Caveat.OVERRIDE])
