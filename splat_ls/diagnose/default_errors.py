"""Finds the failures that defaults and tfvars cause, and the variables that are responsible."""

from __future__ import annotations

import os
from collections.abc import Sequence
from typing import Final

from splat_ls.diagnose.error_site import ErrorSite, error_sites
from splat_ls.diagnose.phrases import as_code
from splat_ls.diagnose.type_errors import is_assertion, is_intended
from splat_ls.diagnose.value_source import Source, source_of, weaker_variables
from splat_ls.module.declaration import owner_address, tfvars_address
from splat_ls.module.module import Module
from splat_ls.semantic.context import AttributeContext
from splat_ls.semantic.definitions import binding_iteration
from splat_ls.semantic.references import BlockReference, block_reference
from splat_ls.syntax.nodes import Binary
from splat_ls.value.failure import Failure, FailureKind
from splat_ls.value.guard import GuardKind
from splat_ls.value.shown import Detail, may_show, shown
from splat_ls.value.type import NUMBER, Kind
from splat_ls.value.value import Tristate

_WIDTH: Final = 20


def default_errors(attribute: AttributeContext) -> list[ErrorSite]:
    """Returns the failures that are certain with the defaults, but don't happen for every caller."""
    if not attribute.inference.may_fail:
        return []
    planned = attribute.by_default
    if not planned.is_surely_evaluated:
        return []
    certain = [site for site in error_sites(planned) if site.failure.is_certain and not is_assertion(site)]
    return [site for site in certain if not _fails_in_general(site, attribute)]


def _fails_in_general(site: ErrorSite, attribute: AttributeContext) -> bool:
    """Returns whether a failure also happens without the defaults, and so has a finding already."""
    for general in error_sites(attribute):
        is_same = general.failure.operation == site.failure.operation
        # In `var.name + "-copy"`, the other operand has a finding.
        is_same_operator = general.failure.node is site.failure.node and isinstance(site.failure.node, Binary)
        if (is_same or is_same_operator) and not is_intended(general):
            return True
    return False


def failure_source(site: ErrorSite, attribute: AttributeContext) -> Source:
    """Returns the weakest kind of value that one of `default_errors` needs. `attribute` is inferred for any caller."""
    if is_text_for_number(site):
        return Source.PLACEHOLDER
    module = attribute.module
    variables = module.variables_read(attribute.placed)
    written = _recurrence_without(weaker_variables(module, variables, Source.WRITTEN), site, module)
    if written and (written.is_certain or written.kind.is_about_type):
        return Source.WRITTEN  # A wrong type stays wrong, whichever switch leads there.
    # `count = var.name != "" ? 1 : 0` makes a switch of `""`.
    weakest = Source.BLANK if is_switched_off(site) else Source.OFF
    off = _recurrence_without(weaker_variables(module, variables, weakest), site, module)
    return Source.OFF if off and off.is_certain else Source.PLACEHOLDER


def is_text_for_number(site: ErrorSite) -> bool:
    """Returns whether a number is text such as `"your-project-number"`, but not `i + 1` with a map's key as `i`."""
    failure = site.failure
    is_text = failure.expected == NUMBER and failure.actual.type.kind is Kind.STRING
    if is_text and failure.actual.data == "":
        return True  # `default = { example = { timeout = "", http = true } }`
    return is_text and not site.provenance and not binding_iteration(site.context)


def is_switched_off(site: ErrorSite) -> bool:
    """Returns whether a failure is at a block without instances, or at an empty splat."""
    is_empty_splat = site.failure.kind is FailureKind.EMPTY and site.provenance is not None
    return is_empty_splat or missing_instance(site) is not None


def is_absence(site: ErrorSite) -> bool:
    """Returns whether a value is null, empty or a missing instance, rather than of the wrong shape."""
    failure = site.failure
    if failure.kind in (FailureKind.NULL, FailureKind.EMPTY) or missing_instance(site):
        return True
    return failure.kind is FailureKind.ELEMENT and failure.actual.length == 0


def deciding_variables(site: ErrorSite, module: Module) -> list[str] | None:
    """Returns a minimal set of variables whose defaults make a failure certain.

    None if every caller sets one of them anyway: an empty list or map, or one of several unset alternatives.
    """

    def still_fails(ignored: set[str]) -> bool:
        failure = _recurrence_without(ignored, site, module)
        # The variables that only decide the instances around a wrong type aren't its cause.
        return failure is not None and (failure.is_certain or failure.kind.is_about_type)

    variables = sorted(module.variables_read(site.attribute.placed))
    placeholders = {variable for variable in variables if source_of(module, variable) is Source.PLACEHOLDER}
    if not still_fails(placeholders):
        return None  # `x[0].id` with `count = length(var.zones)` and `default = []`.

    # Few variables matter, so the others are ruled out in groups.
    irrelevant = placeholders
    groups = [variables]
    while groups:
        group = groups.pop()
        if still_fails(irrelevant.union(group)):
            irrelevant = irrelevant.union(group)
        elif half := len(group) // 2:
            groups += [group[half:], group[:half]]
    needed = [variable for variable in variables if variable not in irrelevant]

    unset = [variable for variable in needed if module.by_default.value(variable).data in (None, "")]
    if len(unset) > 1 and _is_choice(site.failure):
        return None
    return needed


def _recurrence_without(variables: set[str], site: ErrorSite, module: Module) -> Failure | None:
    """Returns the failure of the same operand in a plan that only knows the types of some variables."""
    placed = site.attribute.placed
    # All failures of an attribute ask for the same inferences.
    key = (owner_address(placed), placed.attribute, placed.blocks[1:], frozenset(variables))
    failures = module.cached(key, lambda: AttributeContext(module.without_defaults(variables), placed).failures) or ()
    return next((failure for failure in failures if failure.operation == site.failure.operation), None)


def _is_choice(failure: Failure) -> bool:
    """Returns whether the failing code picks one of several alternatives."""
    if failure.kind is FailureKind.EMPTY:
        return True  # `coalescelist(new[*].id, existing[*].id)`
    return any(guard.kind is GuardKind.CONDITION for guard in failure.guard)  # `var.new != "" ? new[0] : existing[0]`


def describe_defaults(module: Module, variables: Sequence[str]) -> str:
    """Returns the values of some variables as a clause: ``when `var.on` is false``."""
    states = []
    unshown = []
    for variable in variables:
        if state := _state(module, variable):
            states.append(f"{as_code(variable)} is {state}")
        else:
            unshown.append(variable)
    clauses = []
    if states:
        clauses.append("when " + " and ".join(states))
    if unshown:
        clauses.append(f"with {describe_sources(module, unshown)}")
    return ", ".join(clauses)


def _state(module: Module, variable: str) -> str | None:
    """Returns a variable's value for a message, None if it's long or may be secret, as any text in tfvars may."""
    value = module.by_default.value(variable)
    from_tfvars = module.declaration(tfvars_address(variable)) is not None
    if not may_show(value, Detail.VALUE, from_tfvars=from_tfvars):
        return None
    text = shown(value, _WIDTH)
    if text is None:
        return None
    if value.length == 0 or value.data == "":
        return "empty"
    if "…" in text:
        return None  # It's cut off, or partly unknown.
    reads_as_word = value.data in (None, True, False)  # That includes 0 and 1: "Fails when `var.n` is 0".
    return text if reads_as_word else as_code(text)


def describe_sources(module: Module, variables: Sequence[str]) -> str:
    """Names the defaults and files that give some variables their values."""
    by_file: dict[str | None, list[str]] = {}
    for variable in variables:
        by_file.setdefault(tfvars_name(module, variable), []).append(as_code(variable))
    phrases = []
    for file, names in by_file.items():
        ending = "s" if len(names) > 1 else ""
        listed = " and ".join(names)
        phrases.append(f"the value{ending} of {listed} in {file}" if file else f"the default{ending} of {listed}")
    return " and ".join(phrases)


def tfvars_name(module: Module, variable: str) -> str | None:
    """Returns the name of the file that sets a variable."""
    given = module.declaration(tfvars_address(variable))
    return os.path.basename(given.path) if given else None


def missing_instance(site: ErrorSite) -> BlockReference | None:
    """Returns the reference of a failure that reads an instance of a block that has none."""
    actual = site.failure.actual
    has_no_instances = actual.length == 0 or actual.is_null  # A block with `enabled = false` is null.
    if not has_no_instances:
        return None
    reference = block_reference(site.context)
    return reference if reference and reference.key is site.step else None


def is_unknown_by_default(attribute: AttributeContext) -> bool:
    """Returns whether a plan with the defaults definitely doesn't know an attribute's value."""
    return attribute.by_default.inference.value.computed is Tristate.YES
