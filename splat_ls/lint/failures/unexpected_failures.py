"""Selects the failures that the author doesn't expect.

Much code fails on purpose inside `try`, `can` or a conditional. Such a guard usually excuses a null, empty or missing
value. It usually doesn't excuse a typo or a type error. `is_intended` has the exceptions, such as code that's written
to accept several types.
"""

from __future__ import annotations

from splat_ls.base.span import RelOffset, TextEdit
from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.nodes import (
    Binary,
    Call,
    Keyword,
    Number,
    Object,
    Template,
    Traversal,
    Tuple,
    mentions,
    walk,
)
from splat_ls.hcl.value.failure import ExpectedBy, Failure, FailureKind
from splat_ls.hcl.value.guard import Guard, GuardKind
from splat_ls.hcl.value.type import BOOL, NUMBER, Kind, Type
from splat_ls.hcl.value.value import Tristate, Value
from splat_ls.lint.failures.failure_site import FailureSite, failure_sites
from splat_ls.lint.heuristics.typos import is_other_short_word
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.definitions import binding_iteration
from splat_ls.terraform.semantic.references import leading_address
from splat_ls.terraform.semantic.splat_site import innermost


def unexpected_failures(attribute: AttributeContext) -> list[FailureSite]:
    """Returns the failures that the author doesn't expect, in source order."""
    sites = [site for site in failure_sites(attribute) if not is_intended(site)]
    return sorted(sites, key=lambda site: site.failure.operand.start)


def is_repaired_by(site: FailureSite, changed: NodeContext, code: str) -> bool:
    """Returns whether the failure goes away if `code` replaces `changed`, which may be in another attribute."""

    def remaining_operands(attribute: AttributeContext) -> set[tuple[RelOffset, RelOffset]]:
        edited = AttributeContext(attribute.module, changed.placed).edited([TextEdit(changed.span(), code)])
        sites = unexpected_failures(AttributeContext(edited.module, attribute.placed))
        return {(remaining.failure.operand.start, remaining.failure.operand.end) for remaining in sites}

    def moved(offset: RelOffset) -> RelOffset:
        if site.attribute.identity != changed.attribute.identity or offset < changed.node.end:
            return offset
        return offset + len(code) - len(changed.text)

    # Cache the result, because each failure of the attribute is tested against the same replacements.
    key = is_repaired_by, changed.placed.attribute, changed.node.start, changed.node.end, code
    operand = site.failure.operand
    return (moved(operand.start), moved(operand.end)) not in site.attribute.cached(key, remaining_operands)


def would_parse_strings(actual: Value, expected: Type) -> bool:
    """Returns whether the innermost elements are strings where numbers or bools are expected.

    Such a value should get no fix. For example, changing `max(x[*].name)` to `max(x[*].name...)` passes validation,
    because the strings might be numeric, like "1". But the new code still fails for a real name, like "web".
    """
    while expected.element:
        expected = expected.element
    return expected in (NUMBER, BOOL) and innermost(actual).type.kind is Kind.STRING


def is_intended(site: FailureSite) -> bool:
    """Returns whether the author expects a failure, and handles it with `try`, `can` or a condition."""
    failure = site.failure
    if failure.kind is FailureKind.COMPUTED:
        # Excuse a "known after apply" failure if it goes away with the plan's defaults and tfvars.
        # For example, `toset(web[*].id)` is known if those values give `web` no instances.
        return site.recurs_in(site.attribute.in_plan) is None
    open_conditions = failure.guard.open_conditions
    if not failure.guard.is_caught and not open_conditions and not _is_in_optional_block(site):
        return False

    if is_assertion(site) or _is_type_test(site):
        return True
    if not failure.is_uniform:
        # The code works for other elements, so the guard has a purpose: `[for s in local.sites : try(s.alias, null)]`.
        return True
    if GuardKind.CATCH in open_conditions:
        # The failure is in a fallback that may never be needed, such as `b` in `try(a, b)`.
        return True
    if any(_probes_type(guard) for guard in failure.guard):
        return True  # The author tests the type first: `can(v.name) ? v.name : v`.

    # The author may be allowing for later edits to a value without a declared type, such as `user = { name = "a" }`.
    # So excuse a missing attribute, as in `try(local.user.email, null)`, but not a typo such as `.nmae`.
    # Also excuse code that tries several shapes of such a value, as in `try(v.name, v)`.
    allows_other_form = failure.kind is FailureKind.ATTRIBUTE or _has_other_reading(site.context)
    if allows_other_form and not _has_declared_type(site):
        if site.name and not failure.actual.has_schema and is_other_short_word(failure.actual, site.name):
            # Short names are often similar by chance, so the `uid` in `try(local.user.uid, 0)` isn't treated as a typo
            # for `gid`. A provider's objects (`has_schema`) get no such excuse, because their attributes are fixed.
            return True
        return not site.is_typo

    # Guards are meant for null, empty and missing values. They don't excuse type errors, or the two cases below.
    if failure.kind.is_about_type:
        return False
    match failure:
        case Failure(kind=FailureKind.VALUE, node=Call(name="one")):
            return False  # `one` was given more than one element, as in `try(one(["a", "b"]), null)`.
        case Failure(kind=FailureKind.NULL, expected_by=ExpectedBy.ATTRIBUTE) if isinstance(site.context.node, Keyword):
            # The attribute rejects a literal `null` whenever that branch is taken: `for_each = var.on ? [1] : null`.
            return False
    return True


def _is_in_optional_block(site: FailureSite) -> bool:
    """Returns whether a failure is in a conditional block whose condition seems to allow for the failure."""
    iteration = binding_iteration(site.context)
    for guard in site.failure.guard:
        if guard.holds is not Tristate.UNKNOWN or guard.condition is None:
            continue
        if iteration and mentions(guard.condition, iteration.names[-1]):
            # The condition tests the same element that the failing code reads.
            # For example, with `for_each = each.value.kind == "disk" ? [1] : []`, only disks need `each.value.size`.
            return True
        if is_assertion(site):
            # The block exists to raise an error. For example, it has `count = ok ? 0 : 1` and `tobool("Set a name")`.
            return True
    return False


def is_assertion(site: FailureSite) -> bool:
    """Returns whether a branch fails on purpose, to show a message: `ok ? true : tobool("Set a name")`."""
    match site.failure.node:
        case Call(name="tobool" | "tonumber"):
            return site.failure.actual.type.kind is Kind.STRING
        case Binary(left=Number(), right=Template()) | Binary(left=Template(), right=Number()):
            return True  # `1 / "Set a name"`
        case Traversal(source=Tuple(items=()) | Object(items=())):
            return True  # `[]["Set a name"]`
    return False


def _is_type_test(site: FailureSite) -> bool:
    """Returns whether a function is only called to tell types apart: `can(tostring(var.zones))`.

    That's assumed of a conversion inside `try` or `can`, and of any call that's the whole argument of `can`.
    The exception is a call on the result of a splat or `for` (`provenance`), whose syntax already shows its type.
    For example, `can(keys(x[*].id))` is taken for a mistake.
    """
    match site.failure.node:
        case Call(name=name) if has_trait(name, Trait.CONVERTS):
            return site.failure.guard.is_caught and not site.provenance
        case Call() as call if (test := site.context.enclosing_try) and test.name == "can":
            return test.arguments[0] is call and not site.provenance  # `can(keys(var.zones))`
    return False


def _has_other_reading(context: NodeContext) -> bool:
    """Returns whether a value that fails in `try` is also read by a later argument: `try(v.name, v)`."""
    call = context.enclosing_try
    if call is None:
        return False
    later = [argument for argument in call.arguments if argument.start > context.node.start]
    if iteration := binding_iteration(context):
        return any(mentions(argument, iteration.names[-1]) for argument in later)
    address = leading_address(context.node)
    if address is None:
        return False
    return any(leading_address(node) == address for argument in later for node in walk(argument))


def _probes_type(guard: Guard) -> bool:
    """Returns whether a guard is an undecided condition with a `can` in it."""
    if guard.kind is GuardKind.BLOCK or guard.condition is None or guard.holds is not Tristate.UNKNOWN:
        return False
    return any(isinstance(node, Call) and node.name == "can" for node in walk(guard.condition))


def _has_declared_type(site: FailureSite) -> bool:
    """Returns whether the failing value's attributes are declared, as for a variable, a block or an iterator.

    In contrast, the author can add a key to an object literal at any time.
    """
    if site.iterator:
        return True
    actual = site.failure.actual
    if actual.provenance:
        # A loop builds new objects, even from a typed variable: `[for host in var.hosts : { name = host.name }]`.
        return False
    return is_declared(site.attribute.module, actual)


def is_declared(module: Module, value: Value) -> bool:
    """Returns whether a value comes from a variable or a block, not from a literal in a local or an output."""
    origin = module.declaration(value.origin)
    return origin is not None and origin.block.type not in ("locals", "output")
