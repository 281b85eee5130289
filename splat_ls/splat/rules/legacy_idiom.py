from __future__ import annotations

from collections.abc import Iterator

from splat_ls.base.markup import code_span
from splat_ls.base.record import replace
from splat_ls.lint.fixes.fix import as_unsafe
from splat_ls.lint.rule import ExpressionRule, Topic, Violation
from splat_ls.lint.settings import Severity
from splat_ls.splat.convert.modernize import modern_idioms
from splat_ls.terraform.semantic.context import AttributeContext


class LegacyIdiom(ExpressionRule):
    """Old idiom that builds a list to read one instance.

        join("", aws_vpc.main[*].id)    # use `try(aws_vpc.main[0].id, "")`

    This rule is off by default. `fix --unsafe` rewrites the idioms if you add `--select legacy-idiom`,
    or set the rule to a severity above `hint`. First read "Modernizing a module" in the manual
    (docs/modernizing.md).
    """

    code = "legacy-idiom"
    severity = Severity.OFF
    summary = 'Old idiom, such as `join("", x[*].id)`'
    topics = (Topic.LEGACY,)
    examples = """
variable "on" { type = bool }

resource "terraform_data" "vpc" { count = var.on ? 1 : 0 }
resource "terraform_data" "subnet" { count = 3 }

resource "terraform_data" "gateway" {
  count = var.on ? 1 : 0
  input = join("", terraform_data.vpc[*].id)  # legacy-idiom: terraform_data.vpc[0].id
}

resource "terraform_data" "route" {
  count = 3
  input = element(terraform_data.subnet[*].id, count.index)  # legacy-idiom: terraform_data.subnet[count.index].id
}

resource "terraform_data" "wraps_around" {
  count = 6
  input = element(terraform_data.subnet[*].id, count.index)
}

locals {
  a = join("", terraform_data.vpc[*].id)                  # legacy-idiom: try(terraform_data.vpc[0].id, "")
  b = element(concat(terraform_data.vpc[*].id, [""]), 0)  # legacy-idiom: try(terraform_data.vpc[0].id, "")
  c = coalescelist(terraform_data.vpc[*].id, [null])[0]   # legacy-idiom: try(terraform_data.vpc[0].id, null)
  d = join("", terraform_data.subnet[*].id)
  e = element(terraform_data.subnet[*].id, 0)
  f = length(terraform_data.vpc) > 0 ? terraform_data.vpc[0].id : null
  g = (terraform_data.vpc[*].id)[0]                       # legacy-idiom: terraform_data.vpc[0].id
  h = (terraform_data.subnet[*].id)[0]
}
"""

    def check(self, attribute: AttributeContext) -> Iterator[Violation]:
        for verdict in modern_idioms(attribute):
            if fix := verdict.fix:
                message = f"{code_span(verdict.idiom.outline)} is an old idiom"
                yield Violation(verdict.idiom.context, message, fixes=[as_unsafe(replace(fix, needs_validation=False))])
