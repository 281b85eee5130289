"""Selects the failures in a child module that are worth reporting, and the argument to report each one at.

`runner/calls/call_violations.py` has a worked example.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence

from splat_ls.base.record import Record, replace
from splat_ls.hcl.syntax.items import Block, attributes_in
from splat_ls.lint.failures.absence import is_absence
from splat_ls.lint.failures.failure_site import FailureSite
from splat_ls.lint.failures.value_policy import is_reportable, is_unmade_choice, placeholders
from splat_ls.runner.calls.blame import culprits
from splat_ls.runner.calls.call_failures import ChildFailure, Evidence, failures_in_call
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.module.inputs import variables_read
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import inference_of, value_at
from splat_ls.terraform.semantic.context import AttributeContext


class BlamedFailure(Record):
    """A failure in a child module, and the variable to blame.

    The failure may be several module calls deep. The finding is at the outermost call, `failure.attribute.calls[0]`.
    """

    failure: ChildFailure
    variable: str | None
    """The name of the variable that's to blame. None if the module fails with any arguments."""

    @property
    def argument(self) -> str:
        """The name of the argument that gets the finding. It's `source` unless the call sets the variable."""
        if self.variable and self.failure.attribute.calls[0].block.attribute(self.variable):
            return self.variable
        return "source"

    @property
    def lacks_value(self) -> bool:
        """Whether the failing value is null, empty or missing, rather than of the wrong shape.

        Also true if the result of a splat or `for` causes any failure other than a type error. Typically, the result
        has too few elements, as in `(x[*].id)[2]` with two IDs.
        """
        site = self.failure.site
        is_short_splat = site.provenance is not None and not site.failure.kind.is_about_type
        return is_absence(site) or is_short_splat

    @property
    def typo(self) -> str | None:
        """The name of the attribute that the failing code reads, if the value only has a very similar one."""
        return self.failure.site.name if self.failure.site.is_typo else None

    def site_in(self, caller: Module) -> FailureSite:
        """Returns the failure's site, evaluated with the values that `caller` passes. Placeholders are unknown."""
        inner = self.failure.attribute
        attribute = inner.evaluated_from(without_placeholders(self.failure, caller))
        failure = self.failure.site.recurs_in(attribute)
        # `_blame_failures` only keeps the failures that recur without the placeholders.
        assert failure
        return FailureSite(attribute, failure, for_any_caller=inner.for_any_caller(caller))


def blamed_failures(caller: Module, call: Block) -> Sequence[BlamedFailure]:
    cached = caller.cached((_blame_failures, call), lambda: list(_blame_failures(caller, call))) or ()
    return [replace(blamed, failure=blamed.failure.with_context(caller.in_plan)) for blamed in cached]


def argument_failures(argument: AttributeContext) -> list[BlamedFailure]:
    """Returns the failures in a called module that are reported at an argument of the call."""
    if argument.child is None:
        return []
    if repetition_of(argument.placed):
        # Don't evaluate the called module for `count` or `for_each`, because only a variable or `source` is blamed.
        return []
    failures = blamed_failures(argument.module, argument.placed.blocks[0])
    return [blamed for blamed in failures if blamed.argument == argument.placed.attribute.name]


def is_wrong_splat_for_any_input(blamed: BlamedFailure, argument: AttributeContext) -> bool:
    """Returns whether an argument holds a splat or `for` whose type makes the child module fail.

    The failure has to be certain for all values of the caller's variables.
    """
    failure = blamed.failure
    if not failure.site.failure.kind.is_about_type or not argument.inference.value.provenance_within:
        return False
    if failure.in_called_module.attribute.calls:
        # The failure is in a module that the child calls in turn. For some inputs, that call may have no instances.
        # `recurs_from` wouldn't notice that, so play safe and exclude all nested calls.
        return False
    return Evidence.CERTAIN.accepts(failure.recurs_from(argument.module))


def without_placeholders(failure: ChildFailure, caller: Module) -> Module:
    """Returns the caller's plan, in which the variables that are placeholders for `failure` are unknown."""
    arguments = attributes_in(failure.attribute.calls[0].block)
    return caller.with_unknown(placeholders(failure.site, caller, arguments, recurs_from=failure.recurs_from))


def _blame_failures(caller: Module, call: Block) -> Iterator[BlamedFailure]:
    """Yields the reportable failures of a call.

    Each failure's `context` is None, because the failures are cached, and a cached result must not refer to its module.
    """
    placed = next((placed for placed in attributes_in(call) if placed.attribute.name == "source"), None)
    if placed is None:
        # A `module` block without `source` only overrides another block.
        return
    source = AttributeContext(caller.in_plan, placed)
    child = source.child
    if child is None or not source.is_surely_evaluated:
        return
    splats = _splats_for_open_types(caller, call, child)
    evidence = Evidence.WRONG_TYPE if splats else Evidence.CERTAIN
    reported: set[Hashable] = set()
    for failure in sorted(failures_in_call(source, evidence), key=lambda failure: failure.is_from_sample):
        if failure.identity in reported:
            continue
        values = without_placeholders(failure, caller)
        recurrence = failure.recurs_from(values)
        if not is_reportable(failure.site, recurrence) or not evidence.accepts(recurrence):
            continue
        if _passes_on_unmade_choice(failure, caller):
            continue
        suspects = culprits(failure, values, child, evidence)
        if failure.is_certain:
            reported.add(failure.identity)
            yield BlamedFailure(replace(failure, context=None), variable=next(suspects, None))
        elif splat := next((variable for variable in suspects if variable in splats), None):
            # An uncertain failure is only reported if one of the arguments in `splats` is to blame.
            reported.add(failure.identity)
            yield BlamedFailure(replace(failure, context=None), variable=splat)


def _passes_on_unmade_choice(failure: ChildFailure, caller: Module) -> bool:
    """Returns whether a call only fails because it forwards several alternative variables, all of them unset.

    For example, the call passes `cluster = var.cluster` and `pool = var.pool`, and both are null by default. Whoever
    uses the calling module is expected to set one of them.
    """
    arguments = list(attributes_in(failure.attribute.calls[0].block))
    unknown = placeholders(failure.site, caller, arguments, recurs_from=failure.recurs_from)
    variables = frozenset().union(*(variables_read(caller, placed) for placed in arguments))
    deciding_values = []
    for variable in sorted(variables - unknown):
        value = value_at(caller.in_plan, variable)
        if value.data not in (None, ""):
            # `is_unmade_choice` ignores a variable that's set, so don't spend an evaluation of the call on it.
            continue
        recurrence = failure.recurs_from(caller.with_unknown(unknown | {variable}))
        if not is_reportable(failure.site, recurrence):
            deciding_values.append(value)
    return is_unmade_choice(failure.site, deciding_values)


def _splats_for_open_types(caller: Module, call: Block, child: Module) -> set[str]:
    """Returns the arguments that pass the result of a splat or `for` to a variable without an exact type.

    For example, a variable of type `any` accepts the strings of `hosts = var.hosts[*].name`. The mistake only shows in
    the child, at `[for host in var.hosts : host.ip]`. That failure is uncertain, because an empty list would work.
    `_blame_failures` drops uncertain failures, except for type errors that one of these arguments causes.
    """
    names = set()
    for placed in attributes_in(call):
        variable = f"var.{placed.attribute.name}"
        has_open_type = child.declaration(variable) and not value_at(child, variable).type.is_exact
        if has_open_type and inference_of(caller, placed).value.provenance_within:
            names.add(placed.attribute.name)
    return names
