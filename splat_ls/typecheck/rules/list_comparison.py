from __future__ import annotations

from collections.abc import Iterator

from splat_ls.hcl.syntax.nodes import Binary, Tuple
from splat_ls.hcl.value.type import Kind
from splat_ls.hcl.value.value import Nullness, Value
from splat_ls.lint.rule import ExpressionRule, Violation
from splat_ls.lint.settings import Severity
from splat_ls.terraform.semantic.context import AttributeContext
from splat_ls.typecheck.fixes.comparisons import with_same_types


class ListComparison(ExpressionRule):
    """Comparison between a list and `[…]`.

    Brackets create a tuple. Terraform never considers a list and a tuple equal, even if they have the same elements:

        var.disks[*].name == ["data"]    # always false

    Convert the tuple to a list with the same element type. To test for an empty list, check the length, because
    an empty list of strings doesn't equal `tolist([])` either:

        var.disks[*].name == tolist(["data"])
        length(var.disks) == 0

    `fix` changes nothing, even with `--unsafe`.
    """

    code = "list-comparison"
    severity = Severity.WARNING
    summary = "Comparison of a list and a tuple, which are never equal"
    manual_page = "expressions/operators"
    examples = """
variable "disks" {
  type = list(object({ name = string }))
}

variable "sizes" {
  type = list(number)
}

variable "ports" {
  type    = list(number)
  default = null
}

variable "any" {}

resource "terraform_data" "web" {
  count = 2
}

locals {
  disks = [{ name = "data" }]

  a = var.disks[*].name == ["data"]           # list-comparison: var.disks[*].name == tolist(["data"])
  b = ["data"] != var.disks[*].name           # list-comparison: tolist(["data"]) != var.disks[*].name
  c = var.sizes == [1] ? "small" : "large"    # list-comparison: var.sizes == tolist([1])
  d = var.disks[*].name == []                 # list-comparison: length(var.disks) == 0
  e = [] != var.sizes                         # list-comparison: length(var.sizes) != 0
  f = var.sizes == ["1"]                      # list-comparison
  l = var.ports == []                         # list-comparison: length(coalesce(var.ports, [])) == 0
  m = var.disks[*].name == keys({ a = 1 })    # list-comparison: var.disks[*].name == tolist(keys({ a = 1 }))
  g = var.disks[*].name == tolist(["data"])
  h = local.disks[*].name == ["data"]
  i = terraform_data.web[*].id == ["data"]
  j = var.any == ["data"]
  k = [for size in var.sizes : size] == [1]
}
"""

    def check(self, attribute: AttributeContext) -> Iterator[Violation]:
        for node, context in attribute.nodes(Binary):
            if node.operator not in ("==", "!="):
                continue
            left = context.inside(node.left)
            right = context.inside(node.right)
            for list_side, tuple_side in ((left, right), (right, left)):
                if _never_equal(list_side.value(), tuple_side.value()):
                    kind = "`[…]`" if isinstance(tuple_side.unwrapped.node, Tuple) else "a tuple"
                    fix = with_same_types(list_side, node.operator, tuple_side)
                    yield Violation(
                        context, f"A list never equals {kind}", fixes=[fix], origin=list_side.value().origin
                    )


def _never_equal(list_side: Value, tuple_side: Value) -> bool:
    if list_side.type.kind is not Kind.LIST or tuple_side.type.kind is not Kind.TUPLE:
        return False
    # Require one side that can't be null, because a null list does equal a null tuple.
    return Nullness.NEVER in (list_side.null, tuple_side.null)
