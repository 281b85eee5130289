"""Finds the failures that defaults and tfvars cause, and the variables that are responsible."""

from __future__ import annotations

import os
from collections.abc import Sequence
from typing import Final

from splat_ls.diagnose.error_site import ErrorKind, ErrorSite, error_sites
from splat_ls.diagnose.messages import as_code
from splat_ls.diagnose.type_errors import is_intended
from splat_ls.module.declaration import Repetition, owner_address, tfvars_address
from splat_ls.module.module import Module
from splat_ls.semantic.context import AttributeContext, Context
from splat_ls.semantic.definitions import binding_iteration
from splat_ls.semantic.references import BlockReference, block_reference, whole_block
from splat_ls.syntax.nodes import For, TemplateFor, Traversal, has_splat
from splat_ls.value.failure import Failure, FailureKind
from splat_ls.value.guard import GuardKind
from splat_ls.value.shown import Detail, may_show, shown
from splat_ls.value.value import Tristate

_WIDTH: Final = 20


def default_errors(attribute: AttributeContext) -> list[ErrorSite]:
    """Returns the failures that are certain with the defaults, but don't happen for every caller."""
    if not attribute.inference.may_fail:
        return []
    if not _reads_optional(attribute) and not _reads_nullable(attribute):
        # Other defaults that fail are mostly placeholders, such as `""` for `tonumber(var.port)`. This saves a second
        # evaluation, but misses a few real failures: `each.value.size` with `for_each = local.sites[var.env]`.
        return []
    planned = attribute.by_default
    if planned.reach is not Tristate.YES:
        return []
    return [site for site in error_sites(planned) if site.failure.is_certain and not _fails_in_general(site, attribute)]


def _reads_optional(attribute: AttributeContext) -> bool:
    """Returns whether an attribute uses a splat, a loop, a module's output or an instance that may not exist."""
    if any(attribute.nodes(loop) for loop in (For, TemplateFor)):
        return True
    return any(_is_optional(node, context) for node, context in attribute.nodes(Traversal))


def _is_optional(node: Traversal, context: Context) -> bool:
    """Returns whether a switch can make a reference empty, missing or null."""
    value = context.value()
    if value.provenance_within:
        return True  # `x[*].id`, or a local or output that's built from it.
    reference = block_reference(context)
    block = reference.block if reference else whole_block(context, node)
    if block and block.repetition is not Repetition.SINGLE:
        return True  # `x[0].id`
    # `join(",", [module.guard.id])`, where the output is `try(x[0].id, null)`.
    return value.is_from_module and value.type.untyped


def _reads_nullable(attribute: AttributeContext) -> bool:
    """Returns whether an attribute reads a collection or object variable whose default may be or contain null."""
    values = [context.value() for _, context in attribute.nodes(Traversal)]
    for origin in {str(value.origin) for value in values if value.is_from_variable}:
        if attribute.module.value(origin).is_primitive:
            continue
        default = attribute.by_default.module.value(origin)
        if default.is_null or default.members:
            return True  # Any member may be null, such as an `optional(…)` attribute.
    return False


def _fails_in_general(site: ErrorSite, attribute: AttributeContext) -> bool:
    """Returns whether a failure also happens without the defaults, and so has a finding already."""
    failure = site.recurs_in(attribute)
    return failure is not None and not is_intended(ErrorSite(attribute, failure))


def deciding_variables(site: ErrorSite, module: Module) -> list[str] | None:
    """Returns a minimal set of variables whose defaults make a failure certain.

    None if every caller sets one of them anyway: an empty list or map, or one of several unset alternatives.
    """
    variables = sorted(module.variables_read(site.attribute.placed))
    placeholders = {variable for variable in variables if _has_empty_default(module, variable)}
    if not _fails_without(placeholders, site, module):
        return None  # `x[0].id` with `count = length(var.zones)` and `default = []`.

    # Few variables matter, so the others are ruled out in groups.
    irrelevant = placeholders
    groups = [variables]
    while groups:
        group = groups.pop()
        if _fails_without(irrelevant.union(group), site, module):
            irrelevant = irrelevant.union(group)
        elif half := len(group) // 2:
            groups += [group[half:], group[:half]]
    needed = [variable for variable in variables if variable not in irrelevant]

    unset = [variable for variable in needed if module.by_default.value(variable).data in (None, "")]
    if len(unset) > 1 and _is_choice(site.failure):
        return None
    return needed


def _has_empty_default(module: Module, variable: str) -> bool:
    return not module.declaration(tfvars_address(variable)) and module.by_default.value(variable).length == 0


def _fails_without(variables: set[str], site: ErrorSite, module: Module) -> bool:
    """Returns whether a failure is still certain without the defaults of some variables."""
    placed = site.attribute.placed
    # All failures of an attribute ask for the same inferences.
    key = (owner_address(placed), placed.attribute, placed.blocks[1:], frozenset(variables))
    failures = module.cached(key, lambda: module.without_defaults(variables).inference(placed).failures) or ()
    return any(failure.operand is site.failure.operand and failure.is_certain for failure in failures)


def _is_choice(failure: Failure) -> bool:
    """Returns whether the failing code picks one of several alternatives."""
    if failure.kind is FailureKind.EMPTY:
        return True  # `coalescelist(new[*].id, existing[*].id)`
    return any(guard.kind is GuardKind.CONDITION for guard in failure.guard)  # `var.new != "" ? new[0] : existing[0]`


def describe_defaults(module: Module, variables: Sequence[str]) -> str:
    """Returns the values of some variables as a clause: ``when `var.on` is false``."""
    states = []
    sources = []
    for variable in variables:
        if state := _state(module, variable):
            states.append(f"{as_code(variable)} is {state}")
        else:
            sources.append(_source(module, variable))
    clauses = []
    if states:
        clauses.append("when " + " and ".join(states))
    if sources:
        clauses.append("with " + " and ".join(sources))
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


def _source(module: Module, variable: str) -> str:
    given = module.declaration(tfvars_address(variable))
    if given is None:
        return f"the default of {as_code(variable)}"
    return f"the value of {as_code(variable)} in {os.path.basename(given.path)}"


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


def is_from_placeholder(site: ErrorSite) -> bool:
    """Returns whether a failure comes from a default that every caller replaces, like the `{}` of `var.pool.size`."""
    return not _is_about_loops(site) or _is_unset_variable(site)


def _is_about_loops(site: ErrorSite) -> bool:
    """Returns whether a failure is in a splat or loop, uses the result of one, or needs one."""
    if site.provenance or site.repeated_block or site.kind is ErrorKind.MISSING_SPLAT:
        return True
    if site.name == "*":
        return True  # `var.sites["*"]` is an attempt at a splat.
    if site.failure.kind is FailureKind.ATTRIBUTE and binding_iteration(site.context):
        return True  # No element of the default has `each.value.rounds`.
    around = (*site.context.parents, site.context.node)
    return any(isinstance(node, For | TemplateFor) or has_splat(node) for node in around)


def _is_unset_variable(site: ErrorSite) -> bool:
    """Returns whether the operand is a variable that's null or `""`, not a splat's result. Callers set those."""
    actual = site.failure.actual
    is_of_splat = has_splat(actual.provenance.node if actual.provenance else site.failure.node)
    return actual.data in (None, "") and actual.is_from_variable and not is_of_splat
