"""Pairs a failure with its attribute, so that rules can inspect the code around the failure."""

from __future__ import annotations

from enum import Enum

from splat_ls.base.record import Record
from splat_ls.base.span import RelOffset
from splat_ls.hcl.syntax.nodes import (
    AttributeStep,
    Call,
    Conditional,
    Node,
    Step,
    Traversal,
    children,
    has_splat,
    step_name,
    unwrap,
)
from splat_ls.hcl.value.convert import missing_attribute
from splat_ls.hcl.value.failure import ExpectedBy, Failure, FailureKind, Stops
from splat_ls.hcl.value.value import Provenance
from splat_ls.lint.heuristics.typos import attribute_names, is_typo
from splat_ls.terraform.index.declaration import Declaration
from splat_ls.terraform.semantic.context import AttributeContext, NodeContext
from splat_ls.terraform.semantic.definitions import binding_iteration
from splat_ls.terraform.semantic.references import blocks_in, whole_block
from splat_ls.terraform.semantic.splats import Splat, splats


class SiteKind(Enum):
    SPLAT_INDEX = "an index after `[*]` is applied to each element"
    UNKNOWN_ATTRIBUTE = "a value has no such attribute"
    MISSING_SPLAT = "a list is read like an object, or a set like a list"
    MISMATCH = "a value doesn't fit its use"


class FailureSite(Record):
    """A failure, and the attribute in which it happens."""

    attribute: AttributeContext
    failure: Failure
    for_any_caller: AttributeContext | None = None
    """The same code as `attribute`, but evaluated for any caller, where variables only have types.

    Only set for a failure that depends on the values of a plan or a call.
    """

    @property
    def step(self) -> Step | None:
        """The traversal step that fails, such as `.id` or `[0]`. None if another kind of operation fails."""
        return self.failure.operand if isinstance(self.failure.operand, Step) else None

    @property
    def context(self) -> NodeContext:
        """The context of the operand at fault. If a step fails, this is the context of the whole traversal."""
        return self.attribute.context_of(self.failure.node if self.step else self.failure.operand).unwrapped

    @property
    def position(self) -> tuple[Traversal, int]:
        """The traversal and the index of the step that fails."""
        assert isinstance(self.failure.node, Traversal)
        return self.failure.node, self.failure.node.steps.index(self.step)

    @property
    def is_at_first_step(self) -> bool:
        return self.step is not None and self.position[1] == 0

    @property
    def splat(self) -> Splat | None:
        """The innermost splat that applies the failing step to its elements."""
        if self.step is None:
            return None
        _, at = self.position
        for splat in reversed(splats(self.context)):
            if splat.site.marker < at < splat.site.each_end:
                return splat
        return None

    @property
    def has_mixed_results(self) -> bool:
        """Whether a splat fails as a whole, because its results differ in type."""
        return self.failure.kind is FailureKind.VALUE and self.step is None and has_splat(self.failure.node)

    @property
    def name(self) -> str | None:
        """The attribute that the failing step reads."""
        if self.step is None:
            return None
        name = step_name(self.step)
        if name and name.isdecimal():
            return None  # `x["0"]` is an index.
        return name

    @property
    def kind(self) -> SiteKind:
        kind = self.failure.kind
        if self.step is None or kind is FailureKind.NULL:
            return SiteKind.MISMATCH
        if self.failure.actual.is_sequence:
            return SiteKind.MISSING_SPLAT if kind is FailureKind.TYPE else SiteKind.MISMATCH
        if self.name is not None:
            return SiteKind.UNKNOWN_ATTRIBUTE
        return SiteKind.SPLAT_INDEX if self.splat else SiteKind.MISMATCH

    @property
    def provenance(self) -> Provenance | None:
        """The splat or `for` whose result the failing operation uses."""
        failure = self.failure
        if self.step:
            return failure.actual.provenance
        if failure.expected and missing_attribute(failure.actual, failure.expected):
            # If an object lacks a required attribute, the splats inside its other attributes are irrelevant.
            return failure.actual.provenance
        operands = [failure.actual]
        # If only the result has the wrong type, as in `ami = concat(…)`, the call's arguments aren't at fault.
        is_result_refused = failure.expected_by is ExpectedBy.ATTRIBUTE
        if not is_result_refused and isinstance(failure.node, Call | Conditional):
            # Also search the other operands. `concat(x[*].id, "a")` uses a splat, although `"a"` is at fault.
            operands += filter(None, map(self.attribute.inference.value_of, children(failure.node)))
        return next((operand.provenance_within for operand in operands if operand.provenance_within), None)

    @property
    def operand_block(self) -> Declaration | None:
        """The block that the failing operand refers to without an instance key, either directly or inside `one(…)`.

        For example, that's `aws_instance.web` in `element(aws_instance.web, 0)`, and in `one(aws_instance.web).id`.
        """
        node = unwrap(self.position[0].source) if self.step else self.context.expression
        match node:
            case Call(name="one", arguments=(instances,)):
                node = instances
        return whole_block(self.context, node)

    @property
    def source_block(self) -> Declaration | None:
        """The block of this module that the failing value comes from, such as `web` for `(web[*].id)[0]`."""
        provenance = self.provenance
        if provenance and provenance.calls:
            return None
        # Search the splat or `for` that built the value. For `local.ids[0]`, that's in the definition of the local.
        code = provenance.node if provenance else self.context.node
        return next(blocks_in(self.context, code), None)

    @property
    def iterator(self) -> str | None:
        """The name of the iterator directly before the failing step, such as "each" in `each.name`.

        Only `each` and the iterators of `dynamic` blocks count, not the variables of a `for`.
        """
        if not self.is_at_first_step:
            return None
        iteration = binding_iteration(self.context)
        if iteration and iteration.is_block:
            (name,) = iteration.names
            return name
        return None

    @property
    def always_fails(self) -> bool:
        """Whether the failure stops every plan in which the enclosing block has an instance.

        The module's own plan must have the failure too. That excludes a block that the defaults or tfvars switch off.
        """
        return self.failure.stops >= Stops.WITH_ANY_INSTANCE and self.recurs_in(self.attribute.in_plan) is not None

    @property
    def is_typo(self) -> bool:
        return self.name is not None and is_typo(self.failure.actual, self.name)

    @property
    def unfinished_name_end(self) -> RelOffset | None:
        """The end of the failing step, if the author may still be typing its name. Relative to the section.

        A name counts as unfinished if an existing attribute starts with it, such as `.na` for `.name`.
        """
        if not isinstance(self.step, AttributeStep):
            return None
        if any(name.startswith(self.step.name) for name in attribute_names(self.failure.actual)):
            return self.context.span(self.step).end
        return None

    def recurs_in(self, attribute: AttributeContext) -> Failure | None:
        """Returns the failure of the same operation in `attribute`, or None if the operation doesn't fail there.

        `attribute` is the same code evaluated with other values, such as `self.attribute.in_plan`.
        """
        for failure in attribute.failures:
            if failure.operation == self.failure.operation:
                return failure
        return None


def failure_sites(attribute: AttributeContext) -> list[FailureSite]:
    """Returns the failures of an attribute.

    The list is empty if the engine doesn't evaluate the attribute as a value. Examples are `depends_on`, and the
    arguments of a `connection` block that no provisioner uses.
    """
    if attribute.takes_addresses or attribute.is_in_unused_connection:
        return []
    return [FailureSite(attribute, failure) for failure in attribute.failures]


def failures_at(context: NodeContext) -> tuple[Failure, ...]:
    """Returns the failures in which a node or one of its steps is at fault, both for any caller and in the plan."""
    sites = [*failure_sites(context.attribute), *failure_sites(context.attribute.in_plan)]
    node = context.unwrapped.node
    # Filter by span first, which is faster than building contexts. An attribute can have hundreds of failures.
    nearby = [site for site in sites if _touches(site.failure.operand, node)]
    return tuple(site.failure for site in nearby if site.context.node is node)


def _touches(one: Node, other: Node) -> bool:
    return one.start <= other.end and other.start <= one.end
