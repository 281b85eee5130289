from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from splat_ls.hcl.syntax.nodes import Step
from splat_ls.hcl.value.failure import ExpectedBy
from splat_ls.hcl.value.type import Kind
from splat_ls.lint.failures.failure_site import failures_at
from splat_ls.lint.rule import ExpressionRule, Topic, Violation
from splat_ls.lint.settings import Severity
from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.module.block_scope import repetition_of
from splat_ls.terraform.semantic.context import AttributeContext
from splat_ls.typecheck.fixes.for_each import with_known_keys

_NOT_STRINGS: Final = frozenset({Kind.OBJECT, Kind.MAP, Kind.LIST, Kind.SET, Kind.TUPLE, Kind.NUMBER, Kind.BOOL})


class ForEachList(ExpressionRule):
    """`for_each` with a list.

    `for_each` requires a map or a set of strings, because each instance needs a key. Splats, `[for …]` expressions and
    many functions return lists:

        for_each = var.names                       # list(string)
        for_each = aws_instance.web[*].id

    If the elements are strings that are known before apply, convert the list to a set. Otherwise, create a map:

        for_each = toset(var.names)
        for_each = { for i, o in aws_instance.web : i => o.id }

    `fix --unsafe` makes these changes, but never builds a map, because you have to choose its keys:

    - Converts a list of strings to a set: `var.names` becomes `toset(var.names)`.
    - Flattens a list of lists inside `toset`: `toset(var.hosts[*].ips)` becomes `toset(flatten(var.hosts[*].ips))`.
    """

    code = "for-each-list"
    severity = Severity.ERROR
    topics = (Topic.INSTANCES,)
    summary = "`for_each` with a list, or with a set whose elements aren't strings"
    manual_page = "meta-arguments/for_each"
    examples = """
variable "names" {
  type = list(string)
}

variable "mounts" {
  type = list(object({ path = string, size = number }))
}

variable "any" {}

variable "plan" {
  type    = object({ days = set(string) })
  default = null
}

resource "terraform_data" "web" {
  count = 2
}

resource "terraform_data" "a" {
  for_each = var.names                    # for-each-list: toset(var.names)
}

resource "terraform_data" "b" {
  for_each = terraform_data.web[*].id     # for-each-list: { for i, o in terraform_data.web : i => o.id }
}

resource "terraform_data" "c" {
  for_each = var.mounts                   # for-each-list: { for o in var.mounts : o.path => o }
}

resource "terraform_data" "set" {
  for_each = toset(var.mounts)            # for-each-list: { for o in toset(var.mounts) : o.path => o }
}

resource "terraform_data" "d" {
  for_each = toset(var.names)
}

resource "terraform_data" "e" {
  for_each = try(var.any.jobs, [])
}

resource "terraform_data" "f" {
  for_each = var.plan != null ? var.plan.days : []  # for-each-list: toset(var.plan != null ? var.plan.days : [])
}

resource "terraform_data" "g" {
  for_each = var.plan != null ? var.plan.days : toset([])
}

resource "aws_instance" "f" {
  dynamic "disk" {
    for_each = var.names
  }
}
"""

    def check(self, attribute: AttributeContext) -> Iterator[Violation]:
        if repetition_of(attribute.placed) is not Repetition.FOR_EACH:
            return
        if attribute.placed.blocks[0].type == "import":
            return  # Unlike other blocks, `import` accepts a list.
        severity = _severity(attribute)
        if severity is None:
            return
        root = attribute.root
        yield Violation(
            root,
            "`for_each` requires a map or a set of strings",
            fixes=with_known_keys(root),
            origin=attribute.inference.value.origin,
            severity=severity,
            span=root.short_span,
            explains=[failure for failure in failures_at(root) if not isinstance(failure.operand, Step)],
            operand=root,
            # A list is a mistake of its own, even if another rule reports a wrong shape in it.
            # For example, `for_each = map[*].name` still fails after it's fixed to `values(map)[*].name`.
            # A set only has the wrong elements, and fixing the shape may repair those, as in `toset([x[*].name])`.
            is_reported_anyway=root.value().type.kind is not Kind.SET,
        )


def _severity(for_each: AttributeContext) -> Severity | None:
    """Returns the severity of the finding for a `for_each`, or None if there's nothing to report."""
    value = for_each.inference.value
    if not value.is_sequence:
        return None
    if Kind.SET not in value.type.kinds:
        return Severity.ERROR  # Even an empty list is rejected.

    default = for_each.in_plan.inference.value
    element_kinds = value.each.type.kinds
    if value.type.kind is Kind.SET and element_kinds and element_kinds <= _NOT_STRINGS:
        # It's just a warning if the set is empty in the plan, because the engine accepts an empty set of any type.
        return Severity.WARNING if default.length == 0 else Severity.ERROR
    failures = for_each.in_plan.inference.failures
    # Don't trust the plan's value if a part of the expression fails.
    # For example, in `on ? toset(var.role.arns) : []`, the `toset` branch fails if `var.role` is null.
    # The conditional then takes its type from `[]` alone, and looks like a list.
    if any(failure.expected_by is ExpectedBy.OPERATION and not failure.guard.is_caught for failure in failures):
        return None
    if default.is_sequence and Kind.SET not in default.type.kinds:
        # The value is a set for some inputs, but a list in the plan.
        return Severity.WARNING
    return None
