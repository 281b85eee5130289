"""The codes under which earlier versions reported a finding, so that what users have hidden stays hidden.

When a change moves findings to another rule, make `_former_codes` yield their old code, preferably from a table.
`scripts/compare.py` shows the hidden findings that reappear. Never change an existing case, because users rely on it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from splat_ls.base.record import replace
from splat_ls.hcl.syntax.nodes import Tuple, has_splat, step_name
from splat_ls.hcl.value.type import Kind
from splat_ls.lint.failures.absence import missing_instance
from splat_ls.lint.failures.failure_site import FailureSite, SiteKind
from splat_ls.lint.rule import AbsenceRule, Violation
from splat_ls.lint.settings import Settings, Severity
from splat_ls.runner.finding import Finding
from splat_ls.runner.reported import ReportedViolation
from splat_ls.terraform.module.variant import World
from splat_ls.terraform.semantic.context import NodeContext
from splat_ls.terraform.semantic.definitions import through_locals
from splat_ls.terraform.semantic.references import block_reference, number_of
from splat_ls.terraform.semantic.splat_site import SplatRole
from splat_ls.terraform.semantic.splats import Splat, splats

_BY_WORLD: Final = {
    # The key is `(world, lacks_value)`, where `lacks_value` means that the failing value is null, empty or missing.
    (World.PLAN, False): "fails-by-default",
    (World.CALL, False): "type-mismatch",
    (World.CALL, True): "fails-by-default",
}
"""The catch-all codes that findings in plans and calls had before they were assigned to specific rules."""

_NEVER_MOVED: Final = frozenset({"count-unknown", "for-each-unknown"})
"""The rules whose findings have always had the same code, in every world."""

CODES_BEFORE_FIX: Final = {"wrong-instance-key": ("type-mismatch", "missing-splat")}
"""Lets a baseline entry keep matching after the user runs `fix`, which can move a finding to another rule.

For example, `fix` rewrites `x.*.id[2]` as `x[2].id`. A `type-mismatch` there then becomes a `wrong-instance-key`.
"""

_TYPE_ERRORS: Final = {
    SiteKind.MISSING_SPLAT: "missing-splat",
    SiteKind.SPLAT_INDEX: "splat-index",
    SiteKind.MISMATCH: "type-mismatch",
    SiteKind.UNKNOWN_ATTRIBUTE: "unknown-attribute",
}
_FORMERLY_TYPE_MISMATCH: Final = frozenset({"chunklist", "compact", "index", "matchkeys"})
"""Passing a single object to one of these functions used to be a `type-mismatch`. Today it's a `missing-splat`."""


def with_former_codes(finding: Finding, reported: ReportedViolation, settings: Settings) -> Finding:
    """Adds a finding's former codes, and applies their settings. The severity may become `OFF`.

    This step can't wait until the findings of a file are merged, because merging picks findings by their severity.
    """
    former = tuple(_former_codes(reported))
    severity = _inherited_severity(reported, former, settings) or finding.severity
    return replace(finding, severity=severity, former_codes=(*former, *_overlapping_codes(reported.violation)))


def _inherited_severity(reported: ReportedViolation, former: Sequence[str], settings: Settings) -> Severity | None:
    """Returns the setting of a former code, if it still applies to the violation."""
    has_own_setting = reported.rule.code in settings.rules
    earlier = [settings.rules[code] for code in former if code in settings.rules and code not in settings.unselected]
    hiding = [severity for severity in earlier if severity in (Severity.OFF, Severity.HINT)]
    is_at_call = reported.world is World.CALL
    if hiding and (is_at_call or not has_own_setting):
        # The user has hidden the rule that used to report this finding, so keep the finding hidden.
        # A setting for today's rule overrides that, except at a module call. There, earlier releases only read the
        # former code's setting. For example, `map-splat` at a call used to be `type-mismatch`, so
        # `type-mismatch = "off"` still hides the finding, despite `map-splat = "error"`.
        return hiding[0]
    if has_own_setting:
        return None
    if earlier and is_at_call:
        return earlier[0]
    if reported.is_about_written_shape and Severity.ERROR in earlier:
        # A default or tfvars value of the wrong shape used to be reported as `fails-by-default`. If the user has made
        # a former code an error, keep that severity, so that a failing check doesn't start to pass.
        return Severity.ERROR
    return None


def _former_codes(reported: ReportedViolation) -> Iterator[str]:
    """Yields the codes under which earlier versions reported a violation."""
    if reported.rule.code in _NEVER_MOVED or reported.violation.is_supplementary:
        return
    lacks_value = reported.blamed.lacks_value if reported.blamed else isinstance(reported.rule, AbsenceRule)
    if code := _BY_WORLD.get((reported.world, lacks_value)):
        yield code
    if reported.rule.code == "map-splat":
        yield from _type_errors_of_objects(reported)
    yield from _older_codes(reported.rule.code, reported.violation)


def _overlapping_codes(violation: Violation) -> Iterator[str]:
    """Yields the codes of rules that could also report the failure of `violation`.

    Which rule reports a failure depends on how much splat-ls can infer, and any release can change that.
    For example, a `fails-by-default` finding moves to another rule once the types alone show the failure.
    To keep a hidden finding hidden, ignore comments and baselines accept all of these codes.
    Settings don't, because turning off `fails-by-default` would then hide nearly every failure.
    """
    attribute = violation.context.attribute
    sites = [FailureSite(attribute, failure) for failure in violation.explains]
    if isinstance(violation.subject, FailureSite):
        sites = [violation.subject]
    if violation.is_inferred_from_use and isinstance(violation.subject, Splat) and violation.subject.site.is_legacy:
        # Accept the legacy code too, because the splat has that code until a `for_each` shows that its source is a map.
        # Up to 0.10, `var.untyped.*.id` was always a `legacy-splat`.
        yield "legacy-splat-index" if violation.subject.site.rest else "legacy-splat"
    if violation.is_wrong_shape and any(map(_seemed_to_read_key, splats(violation.context))):
        # The code that uses such a splat used to get the finding: `contains(map_of_lists[*].name, "a")`.
        yield from _TYPE_ERRORS.values()
    for site in sites:
        if (in_plan := site.recurs_in(attribute.in_plan)) and in_plan.is_certain:
            yield "fails-by-default"
        if (reference := block_reference(site.context)) and reference.key is site.step:
            yield "wrong-instance-key"
        if missing_instance(site):
            # The finding moves to or from `fails-when-off` whenever the default of the switch changes.
            yield "fails-when-off"


def _older_codes(code: str, violation: Violation) -> Iterator[str]:
    subject = violation.subject
    context = violation.context
    match subject:
        case FailureSite() if code == "bracketed-splat":
            # Extra brackets in a local or a `for_each` used to get the rule code of the failure that they cause.
            yield "missing-splat" if subject.kind is SiteKind.MISSING_SPLAT else "type-mismatch"
            if subject.step and has_splat(context.node):
                yield from _codes_of_use(context)
        case FailureSite() if code == "wrong-instance-key":
            # A wrong key from a loop used to be a type mismatch: `[for zone in local.zones : x[zone]]`.
            yield "type-mismatch"
        case FailureSite() if code in _TYPE_ERRORS.values() and subject.step and has_splat(context.node):
            # A splat with a failing step used to be inferred as a list, so it was reported where a list isn't allowed.
            # For example, `"id-${x[*].id[0]}"` was a `splat-in-string`. Today, the failing `[0]` is reported instead.
            yield from _codes_of_use(context)
        case Splat() if code == "map-splat" and subject.source_value.merged_map:
            # The splat of a `merge` with an unknown part used to be inferred as a valid list.
            yield from _codes_of_use(context)
        case Splat() if code == "map-splat" and subject.source_value.is_from_module:
            # This case isn't about releases: a finding also changes its code when `terraform init` installs a module.
            # For example, `"id-${module.net.subnets[*].id}"` is a `splat-in-string` until then.
            # Once splat-ls can see that `subnets` is a map, the finding becomes a `map-splat`.
            yield from _codes_of_use(context)
        case FailureSite() if code == "splat-in-string" and not has_splat(through_locals(context).node):
            # A list in a string used to be a type mismatch unless it was a bare splat: `"ids: ${sort(x[*].id)}"`.
            yield "type-mismatch"
        case Splat() if code == "invalid-splat" and subject.site.is_legacy:
            # An invalid legacy splat used to be reported as merely legacy: `aws_subnet.*.id`.
            yield "legacy-splat-index" if subject.site.rest else "legacy-splat"
        case Splat() if code == "legacy-splat" and subject.role is SplatRole.MAP and not subject.each_code:
            # A legacy splat of a map with no steps after it used to be a `map-splat`: `merge(module.site.*...)`.
            yield "map-splat"
        case NodeContext(node=Tuple()) if violation.cause and violation.cause.is_here:
            # A fallback `[]` that should be `{}` used to be reported where the value is read, as a `missing-splat`.
            # For example, with `settings = on ? jsondecode(…) : []`, the finding was at `local.settings.size`.
            # Today, the finding is a `type-mismatch` at the `[]` itself.
            yield "missing-splat"
        case NodeContext() if code == "missing-splat" and context.consuming_function in _FORMERLY_TYPE_MISMATCH:
            # A single object passed as a list used to be a type mismatch: `chunklist(aws_instance.app, 2)`.
            # Here, `app` is a single object because it has OpenTofu's `enabled` instead of `count`.
            yield "type-mismatch"


def _type_errors_of_objects(reported: ReportedViolation) -> Iterator[str]:
    """Yields the codes that a `map-splat` had while its source counted as one object.

    Examples are `keys(object[*])`, `object[*][0].id` and `{}[*].id`.
    """
    violation = reported.violation
    sites = [FailureSite(violation.context.attribute, failure) for failure in violation.explains]
    if reported.blamed:
        sites = [reported.blamed.failure.site]
    for found in filter(_seemed_to_read_key, splats(sites[0].context if sites else violation.context)):
        yield from (_TYPE_ERRORS[site.kind] for site in sites)
        yield from _codes_of_use(found.context)
        if found.site.rest:
            yield "legacy-splat-index"
    for site in sites:
        if splat := site.splat:
            source = splat.source_value
            is_object = source.type.kind is Kind.OBJECT and not source.is_instance_map
            if is_object and (source.length == 0 or number_of(splat.site.each_steps[0]) is not None):
                yield _TYPE_ERRORS[site.kind]
        elif not violation.is_wrong_shape:
            yield _TYPE_ERRORS[site.kind]  # `MapSplat.explain` has traced the failure back to a bare splat.


def _seemed_to_read_key(splat: Splat) -> bool:
    """Returns whether the step after the star counted as a key of the map up to 0.7, which made the map one object.

    That was so for a name that the members lack, as in `map_of_lists[*].id`, and for a position in a written object.
    """
    source = splat.source_value
    steps = splat.site.each_steps or splat.site.rest
    if not steps or not source.is_map or source.is_instance_map:
        return False
    if name := step_name(steps[0]):
        return any(member.is_null or member.member(name) is None for member in source.members or (source.each,))
    return source.names is not None


def _codes_of_use(context: NodeContext) -> Iterator[str]:
    """Yields the code of the rule that would report the node if its value were a list."""
    if context.is_in_string:
        yield "splat-in-string"
    if context.is_alone_in_brackets:
        yield "bracketed-splat"
    if context.is_for_each:
        yield "for-each-list"
