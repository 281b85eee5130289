"""Runs each `ExpressionRule` on one attribute, and assigns each failure to at most one rule.

1. Rules match patterns, such as the splat of a map (`check_shapes` and `check`). Each violation lists the
   failures that it explains.
2. Each remaining failure is offered to `explain`, rule by rule. The first rule that returns a violation wins.
3. Cascading errors are dropped: a failure isn't reported if it goes away once a reported wrong shape is repaired.

A disabled rule still claims its failures. Otherwise, turning off `map-splat` would only move its findings to another
rule.

For an argument of a `module` block, the failures inside the child module take the same steps. `call_violations.py` then
moves their violations to the argument.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.nodes import Step, Tuple, has_splat
from splat_ls.hcl.value.failure import Stops
from splat_ls.hcl.value.guard import GuardKind
from splat_ls.hcl.value.value import Tristate
from splat_ls.lint.failures.absence import is_absence
from splat_ls.lint.failures.causes import CauseKind, possible_causes
from splat_ls.lint.failures.failure_site import FailureSite
from splat_ls.lint.failures.plan_failures import plan_failures
from splat_ls.lint.failures.shared_cause import cause_at
from splat_ls.lint.failures.unexpected_failures import unexpected_failures
from splat_ls.lint.fixes.brackets import bracket_fixes
from splat_ls.lint.fixes.fix import Candidate, CauseFix, Fix, as_unsafe
from splat_ls.lint.fixes.off_labels import null_while_off
from splat_ls.lint.fixes.replace import replace_node
from splat_ls.lint.heuristics.forgotten_splat import lacks_splat
from splat_ls.lint.heuristics.nesting import is_nested_by_other_mistake
from splat_ls.lint.messages.phrases import as_clause, attribute_name
from splat_ls.lint.rule import AbsenceRule, ExpressionRule, LatentRule, Rule, StaticRule, StringRule, Topic, Violation
from splat_ls.lint.settings import Severity
from splat_ls.runner.place import with_place
from splat_ls.runner.reported import ReportedViolation, with_plan_values
from splat_ls.runner.wrong_shapes import (
    follows_from_wrong_shape,
    is_built_from_wrong_shape,
    shape_in_called_module,
)
from splat_ls.terraform.module.variant import World
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.splats import Splat


def violations(
    attribute: AttributeContext, rules: Sequence[Rule], off: Collection[str] = ()
) -> list[ReportedViolation]:
    """Returns the violations in an attribute. `off` has the codes of the disabled rules.

    Failures inside a child module are left to `call_violations`.
    """
    if attribute.placed.attribute.has_invalid_splat:
        return list(pattern_violations(attribute, rules, should_run=lambda rule: rule.code not in off))
    return [with_fix_locations(reported) for reported in violations_in_module(attribute, rules, off)]


def separate_violations(attribute: AttributeContext, rule: LatentRule | StringRule) -> list[ReportedViolation]:
    """Returns the violations of a rule that `violations` leaves out."""
    return [
        with_fix_locations(ReportedViolation(rule, violation, violation.severity or rule.severity))
        for violation in rule.check(attribute)
    ]


def with_fix_locations(reported: ReportedViolation) -> ReportedViolation:
    """Makes each fix say which code it replaces, unless that's the underlined code.

    For example, if an argument is underlined and the fix replaces the call, the advice says "for the whole call".
    """
    violation = reported.violation

    def placed(candidate: Candidate) -> Candidate:
        if not isinstance(candidate, Fix):
            return candidate
        # The underlined code is `violation.context`, unless `violation.span` is set.
        underlined = violation.span and violation.context.attribute.expression_at(violation.span)
        return with_place(candidate, underlined or violation.context)

    return replace(reported, violation=replace(violation, fixes=map(placed, violation.fixes)))


def violations_in_module(
    attribute: AttributeContext, rules: Sequence[Rule], off: Collection[str]
) -> list[ReportedViolation]:
    """Returns the violations of an attribute in two worlds: for any caller, and in the plan (defaults and tfvars)."""
    by_pattern = list(pattern_violations(attribute, rules, should_run=lambda rule: rule.code not in off))
    sites = [*unexpected_failures(attribute), *plan_failures(attribute)]
    if not sites:
        return by_pattern
    # Also run the disabled rules, to learn which failures they explain. Otherwise, turning off `map-splat` would only
    # make another rule report the same failure.
    silenced = pattern_violations(attribute, rules, should_run=lambda rule: rule.code in off)
    explained = {failure.operation for reported in (*by_pattern, *silenced) for failure in reported.violation.explains}
    unexplained = [site for site in sites if site.failure.operation not in explained]

    by_failure = []
    for site, reported in explain_failures(unexplained, rules):
        if Topic.LEGACY_INDEX in reported.violation.topics:
            # A failing index displaces the legacy violations even if its rule is off, because their fix is wrong here.
            # For example, `var.untyped.*.disks[0].size` would become `(var.untyped[*].disks)[0].size`.
            by_pattern = [other for other in by_pattern if not _is_legacy_at(other, site.context)]
        if reported.rule.code not in off:
            by_failure.append(
                with_plan_values(reported, site) if site.attribute.module.world is World.PLAN else reported
            )
    # A splat gets only one finding, so drop a violation in `by_pattern` if `by_failure` reports the same splat.
    # For example, if `var.subnets.*.cidr` fails in the plan, it isn't also reported as `legacy-splat`.
    stars = {_star(reported) for reported in by_failure} - {None}
    return [reported for reported in by_pattern if _star(reported) not in stars] + by_failure


def _star(reported: ReportedViolation) -> Step | None:
    """Returns the `[*]` or `.*` step of the reported splat, or None if the violation isn't about a splat."""
    subject = reported.violation.subject
    return subject.star if isinstance(subject, Splat) else None


def _is_legacy_at(reported: ReportedViolation, context: NodeContext) -> bool:
    return Topic.LEGACY in reported.rule.topics and reported.violation.context.node is context.node


def pattern_violations(
    attribute: AttributeContext, rules: Sequence[Rule], should_run: Callable[[Rule], bool] = lambda _: True
) -> Iterator[ReportedViolation]:
    """Yields the violations of `check_shapes` and `check`. For each splat, the first rule that runs wins."""
    if attribute.placed.attribute.recovered is None:
        return
    if attribute.placed.attribute.has_invalid_splat:
        rules = [rule for rule in rules if isinstance(rule, StaticRule)]
    reported_stars: set[Step] = set()
    for rule in rules:
        if not isinstance(rule, ExpressionRule) or not should_run(rule):
            continue
        for violation in _own_violations(rule, attribute, rules):
            if isinstance(violation.subject, Splat):
                if violation.subject.star in reported_stars:
                    continue
                if not violation.is_supplementary:
                    reported_stars.add(violation.subject.star)
            if severity := _severity(rule, violation):
                yield ReportedViolation(rule, violation, severity)


def _own_violations(rule: ExpressionRule, attribute: AttributeContext, rules: Sequence[Rule]) -> Iterator[Violation]:
    """Yields the pattern violations of one rule."""
    for violation in rule.check_shapes(attribute):
        yield replace(violation, is_wrong_shape=True)
    for violation in rule.check(attribute):
        is_cascading = violation.operand is not None and is_built_from_wrong_shape(violation.operand, rules)
        if not is_cascading:
            yield violation
        elif violation.is_reported_anyway:
            # The code has two mistakes. Report both, but offer no fix here until the wrong shape is repaired.
            yield replace(violation, fixes=())


def explain_failures(
    sites: Sequence[FailureSite], rules: Sequence[Rule]
) -> Iterator[tuple[FailureSite, ReportedViolation]]:
    """Yields `(site, violation)` for each failure that a rule explains, even if the rule is disabled.

    A violation that explains several failures is only yielded for the first of them.
    """
    by_pattern: dict[AttributeContext, list[ReportedViolation]] = {}
    explained: set[Hashable] = set()
    for site in sites:
        if site.failure.operation in explained:
            continue
        depends_on_values = site.for_any_caller is not None
        if depends_on_values and site.attribute not in by_pattern:
            # So far, the patterns were only matched with the variables' types. Match them again with the values of
            # the plan or the call. For example, those values may show that an untyped `var.subnets` is a map.
            by_pattern[site.attribute] = [
                found for found in pattern_violations(site.attribute, rules) if found.is_mistake
            ]
        for reported in by_pattern.get(site.attribute, ()):
            if site.failure.operation in reported.violation.operations and _is_for(reported.rule, site):
                explained |= reported.violation.operations
                yield site, reported
                break
        else:
            explanation = _first_explanation(site, rules)
            if explanation and not follows_from_wrong_shape(site, rules):
                yield site, _with_cause(site, explanation, rules)


def _first_explanation(site: FailureSite, rules: Sequence[Rule]) -> ReportedViolation | None:
    for rule in rules:
        violation = rule.explain(site) if isinstance(rule, ExpressionRule) and _is_for(rule, site) else None
        if violation and (severity := _severity(rule, violation)):
            return ReportedViolation(rule, violation, severity)
    return None


def _is_for(rule: Rule, site: FailureSite) -> bool:
    """Returns whether `rule` may explain a failure.

    A null, empty or missing value in a plan or a call goes to an `AbsenceRule`, like `fails-by-default`.
    Any other failure goes to an ordinary rule, like `type-mismatch`.
    """
    lacks_value = site.attribute.module.world is not World.ANY_CALLER and is_absence(site)
    return lacks_value == isinstance(rule, AbsenceRule)


def _with_cause(site: FailureSite, reported: ReportedViolation, rules: Sequence[Rule]) -> ReportedViolation:
    """Adds the root cause to a violation, if another expression causes the failure.

    For example, if a use of a local fails because the local lacks `flatten`, the fix edits the local.
    """
    violation = reported.violation
    if shape := shape_in_called_module(site, rules):
        # The wrong shape comes from a child module. Offer no fix, since editing the use would only hide that mistake.
        return replace(reported, violation=replace(violation, cause=shape, fixes=()))
    cause = next(possible_causes(site), None)
    if cause is None:
        return reported
    message = cause.message or violation.message
    if cause.kind is CauseKind.EMPTY_FALLBACK and cause.context.attribute.identity != site.attribute.identity:
        # The cause is a fallback in another attribute, such as the `[]` in `on ? x : []`.
        # Name that attribute in the message, so that the user can find the fallback.
        message = f"In {attribute_name(cause.context)}, {as_clause(message)}"
    violation = replace(
        violation,
        message=message,
        fixes=_cause_fixes(site, violation.fixes),
        cause=cause_at(cause.context, has_repair=True),
    )
    return replace(reported, violation=violation)


def _cause_fixes(site: FailureSite, at_the_use: Iterable[Candidate]) -> Iterator[Candidate]:
    """Yields the fixes for a failure's causes, then the rule's candidates (`at_the_use`) if they still make sense."""
    cause, *other_causes = possible_causes(site)
    if cause.kind in (CauseKind.DUMMY_ELEMENT, CauseKind.INVERTED_MAP):
        # Offer no fix for these causes, because only the author knows what's missing.
        # For `for_each = var.on ? [1] : []` and `disk.value.size`, that's the object that should replace the 1.
        # For `host => name`, it's the attribute of `host` that should be the key.
        yield from at_the_use
        return
    may_work = site.failure.stops < Stops.WITH_ANY_ELEMENT
    if cause.kind is CauseKind.BRACKETS and isinstance(cause.context.node, Tuple):
        yield from (CauseFix(cause.context, fix) for fix in bracket_fixes(cause.context, cause.context.node))
    elif cause.kind is CauseKind.EMPTY_FALLBACK:
        yield CauseFix(cause.context, replace_node(cause.context, cause.repair))
    elif cause.kind is CauseKind.ONE_OBJECT and may_work and lacks_splat(cause.context) is Tristate.UNKNOWN:
        # Leave a doubtful `[*]` to the author, unless the block surely fails without it.
        # For example, a block that reads `tag.key` and `try(tag.value.name, tag.value)` may visit the attributes.
        yield CauseFix(cause.context, replace_node(cause.context, cause.repair))
    elif cause.kind is CauseKind.NESTED_LISTS and is_nested_by_other_mistake(cause.context):
        return  # `flatten` would only hide that mistake.
    elif cause.kind is CauseKind.OPTIONAL_INSTANCE:
        fix = null_while_off(replace_node(cause.context, cause.repair), cause.context)
        yield CauseFix(cause.context, as_unsafe(fix))
    else:
        yield CauseFix(cause.context, as_unsafe(replace_node(cause.context, cause.repair)))
    # Also offer a fix for each of the less likely causes. Without `as_unsafe`, these fixes are only applied by hand.
    for other in other_causes:
        yield CauseFix(other.context, replace_node(other.context, other.repair))
    if cause.kind in (CauseKind.NESTED_LISTS, CauseKind.BRACKETS, CauseKind.NOT_EXPANDED):
        if site.step:
            # Skip the fixes at the use. For example, `pair.team` fails in a loop over nested lists, because `pair`
            # is a list. The rule's candidate `pair[*].team` would only hide the forgotten `flatten`.
            return
        # The nested list is used as a whole, as in `join(",", local.nested)`, so adding `flatten` there works too.
        yield from at_the_use
    elif cause.kind is CauseKind.OPTIONAL_INSTANCE:
        # The cause is a local such as `id = nat[*].id`, and `cause.repair` wraps the splat in `one`. Also offer the
        # fixes at the use, because other readers of the local may need the list.
        yield from at_the_use


def _severity(rule: Rule, violation: Violation) -> Severity | None:
    """Returns the severity of a violation, or None if it's about a hole, or its code is unreachable.

    An error becomes a warning if a plan may succeed despite the mistake.
    """
    if _is_about_hole(violation):
        return None
    severity = violation.severity or rule.severity
    if violation.is_static or rule.is_about_spelling(violation) or not severity.reaches(Severity.WARNING):
        # Reachability doesn't matter for a style rule, or for any severity below a warning.
        # Nor does it matter for code that the engine refuses without evaluating it (`is_static`, or invalid syntax).
        # For example, `false ? aws_instance.web.id : ""` is still an error if `web` has `count`.
        return severity
    if violation.context.guard.reach is Tristate.NO:
        return None
    # A wrong splat is still reported behind a broken condition, because `check` counts that splat as checked.
    # A splat that only fails for null isn't wrong, because the hole may test for null: `if var.ports != nu`.
    is_wrong_splat = has_splat(violation.context.node) and not isinstance(rule, AbsenceRule)
    if violation.context.has_broken_condition and not is_wrong_splat:
        return None
    if _plan_may_pass(violation.context):
        return Severity.WARNING
    return severity


def _is_about_hole(violation: Violation) -> bool:
    """Returns whether the reported code or the failing operation is unfinished, like the `+` of `x[*].id +`."""
    context = violation.context
    site = violation.subject
    if not isinstance(site, FailureSite):
        return context.has_hole
    # The start of a valid name may continue in the hole: `join(",", x[*].na`.
    hole_starts = [context.placed.start + hole.start for hole in context.placed.attribute.unparsed]
    if hole_starts and site.unfinished_name_end in hole_starts:
        return True
    return replace(context, node=site.failure.node).has_hole


def _plan_may_pass(context: NodeContext) -> bool:
    """Returns whether a plan can succeed despite a failing node, because it skips the node or ignores the failure."""
    if context.enclosing_try:
        return True
    if GuardKind.OPERAND in context.guard.undecided:
        # `&&` and `||` may short-circuit. For example, `var.on && web[0].ready` can succeed if `var.on` is false.
        return True
    if any(guard.is_deferred for guard in context.guard):
        # A plan ignores errors in the branches of a condition that's only known after apply, as in
        # `aws_vpc.main.id == "" ? web[9].id : ""`.
        return True
    # Defaults or tfvars may make the node unreachable, like the `x` of `var.on ? x : y` if `var.on` is false.
    return context.in_plan.guard.reach is Tristate.NO
