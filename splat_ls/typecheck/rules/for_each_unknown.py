from __future__ import annotations

from splat_ls.hcl.value.failure import FailureKind
from splat_ls.lint.failures.failure_site import FailureSite
from splat_ls.lint.rule import ExpressionRule, Violation
from splat_ls.lint.settings import Severity
from splat_ls.typecheck.fixes.for_each import with_known_keys


class ForEachUnknown(ExpressionRule):
    """`for_each` keys that are only known after apply.

    Terraform needs the keys to plan the instances, but the ID of a new resource isn't known yet:

        for_each = toset(aws_instance.web[*].id)

    This fails with "Invalid for_each argument". It's easy to miss, because it works once the resources exist.
    Use keys that are known, and put the IDs in the values:

        for_each = { for i, o in aws_instance.web : i => o.id }

    If the instances already exist, they need `moved` blocks for the new keys, or they're destroyed and created again.
    `moved-typo` only finds obvious mistakes in them, so read the plan.

    An ID that's passed to a module is reported, too, if the module uses it as a key.

    `fix` changes nothing, even with `--unsafe`.
    """

    code = "for-each-unknown"
    severity = Severity.WARNING
    summary = "`for_each` keys that are only known after apply"
    manual_page = "meta-arguments/for_each"
    examples = """
variable "people" {
  type = list(object({ id = string }))
}

resource "terraform_data" "web" {
  count = 2
  input = "web-${count.index}"
}

resource "terraform_data" "a" {
  for_each = toset(terraform_data.web[*].id)   # for-each-unknown: { for i, o in terraform_data.web : i => o.id }
}

resource "terraform_data" "b" {
  for_each = { for o in terraform_data.web : o.id => 1 } # for-each-unknown: { for i, o in terraform_data.web : i => 1 }
}

resource "terraform_data" "n" {
  for_each = { for n, o in terraform_data.a : o.id => n }  # for-each-unknown: { for n, o in terraform_data.a : n => n }
}

resource "terraform_data" "v" {
  for_each = toset(values(terraform_data.a)[*].id)  # for-each-unknown: { for k, o in terraform_data.a : k => o.id }
}

module "grants" {
  source = "./grants"
  ids    = ["a", terraform_data.web[0].id]  # for-each-unknown
  names  = [terraform_data.web[0].id]
  others = [terraform_data.web[0].id]
}

resource "terraform_data" "c" {
  for_each = toset(terraform_data.web[*].input)
}

resource "terraform_data" "d" {
  for_each = toset(var.people[*].id)
}

#- grants/main.tf
variable "ids" {
  type = list(string)
}

variable "names" {
  type = list(string)
}

variable "others" {
  type    = list(string)
  default = []
}

variable "use_others" {
  type    = bool
  default = false
}

resource "terraform_data" "id" {
  for_each = toset(var.ids)
}

resource "terraform_data" "name" {
  for_each = { for i, name in var.names : i => name }
}

resource "terraform_data" "other" {
  for_each = toset(var.use_others ? var.others : [])
}
"""

    def explain(self, site: FailureSite) -> Violation | None:
        root = site.attribute.root
        if site.failure.kind is not FailureKind.COMPUTED or not root.is_for_each:
            return None
        message = "`for_each` keys must be known before apply"
        return Violation(site, message, fixes=with_known_keys(root), origin=root.value().origin, span=root.short_span)
