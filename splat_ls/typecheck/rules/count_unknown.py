from __future__ import annotations

from splat_ls.hcl.functions.signatures import Trait, has_trait
from splat_ls.hcl.syntax.nodes import Call
from splat_ls.hcl.value.failure import FailureKind
from splat_ls.lint.failures.failure_site import FailureSite
from splat_ls.lint.fixes.fix import Fix
from splat_ls.lint.fixes.replace import replace_node
from splat_ls.lint.rule import ExpressionRule, Violation
from splat_ls.lint.settings import Severity
from splat_ls.terraform.semantic.context import NodeContext


class CountUnknown(ExpressionRule):
    """`count` that's only known after apply.

    Terraform needs the number of instances for the plan, but the ID of a new resource isn't known yet. So this fails
    with "Invalid count argument" until the referenced resources exist:

        count = length(distinct(aws_instance.web[*].id))
        count = aws_vpc.main.id != "" ? 1 : 0

    Count something that's known before apply, such as the instances themselves:

        count = length(aws_instance.web)

    The rule also reports a module's argument that makes a `count` inside that module unknown.

    OpenTofu's `enabled` is checked like `count`.

    `fix` changes nothing, even with `--unsafe`.
    """

    code = "count-unknown"
    severity = Severity.WARNING
    summary = "`count` that's only known after apply"
    manual_page = "meta-arguments/count"
    examples = """
variable "on" {
  type    = bool
  default = false
}

variable "region" {
  type = string
}

resource "terraform_data" "zone" {
  count = 2
  input = "zone-${count.index}"
}

resource "terraform_data" "vpc" {}

locals {
  ids = compact(terraform_data.zone[*].id)
}

resource "terraform_data" "a" {
  count = length(distinct(terraform_data.zone[*].id))  # count-unknown: length(terraform_data.zone[*].id)
}

resource "terraform_data" "b" {
  count = length(local.ids)  # count-unknown
}

resource "terraform_data" "c" {
  count = terraform_data.vpc.id != "" ? 1 : 0  # count-unknown
}

resource "terraform_data" "d" {
  count = length(terraform_data.zone[*].id)
}

resource "terraform_data" "e" {
  count = length(distinct(terraform_data.zone[*].input))
}

resource "terraform_data" "f" {
  count = terraform_data.vpc.id != null ? 1 : 0
}

resource "terraform_data" "h" {
  count = "${var.region}-${terraform_data.vpc.id}" != "" ? 1 : 0
}

resource "terraform_data" "g" {
  count = var.on ? length(local.ids) : 0
}

module "alarm" {
  source = "./alarm"
  topic  = terraform_data.vpc.id  # count-unknown
  name   = terraform_data.vpc.id
}

module "backup" {
  source = "./backup"
  target = { id = terraform_data.vpc.id }  # count-unknown
}

module "wrong_type" {
  source = "./alarm"
  topic  = [terraform_data.vpc.id]  # type-mismatch
}

#- backup/main.tf
variable "target" {
  type = object({ id = optional(string, ""), tags = optional(map(string)) })
}

resource "terraform_data" "backup" {
  count = var.target.id != "" ? 1 : 0
}

#- alarm/main.tf
variable "topic" {
  type    = string
  default = ""
}

variable "name" {
  type    = string
  default = ""
}

resource "terraform_data" "alarm" {
  count = var.topic != "" ? 1 : 0
  input = var.name
}
"""

    def explain(self, site: FailureSite) -> Violation | None:
        root = site.attribute.root
        if site.failure.kind is not FailureKind.COMPUTED or root.is_for_each:
            return None
        message = f"`{root.placed.attribute.name}` must be known before apply"
        return Violation(site, message, fixes=[_count_original_list(root)], span=root.short_span)


def _count_original_list(context: NodeContext) -> Fix | None:
    """Turns `length(distinct(x))` into `length(x)`."""
    length = context.unwrapped.node
    match length:
        case Call(name="length", arguments=(Call(arguments=(original,)) as inner,)):
            if has_trait(inner.name, Trait.DROPS_BY_VALUE, Trait.SORTS):
                return replace_node(context, f"length({context.placed.text_of(original)})", length)
    return None
