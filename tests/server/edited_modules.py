"""A module with nested calls, and the random edits that mustn't leave a stale finding."""

SWAPS = [
    (r"\bfalse\b", "true"),
    (r"\btrue\b", "false"),
    (r"\bnull\b", "[]"),
    (r"count += .*", 'for_each = toset(["b", "a"])'),
    (r"for_each += .*", "count = 1"),
    (r"\blist\(", "map("),
    (r"\[\*\]", "[0]"),
    (r"\bvar\.\w+", "local.a"),
    (r"(?m)^  \w+ += .*\n", ""),
    (r"\A", 'output "reader" { value = "${local.a}/${terraform_data.b["k"].id}" }\n'),
]
CALL = """
module "m" {
  source = "./m"
  ids    = ["a", "b"]
  name   = "web"
}
"""
CALLED = """
terraform {
  required_providers { aws = { source = "example/aws" } }
}
variable "ids" {}
variable "name" {}
variable "position" { default = 0 }
locals { first = 0 }
module "inner" { source = "./inner" }
resource "terraform_data" "copy" { count = 1 }
resource "terraform_data" "this" {
  count = length(terraform_data.copy)
  input = var.ids[var.position + local.first + module.inner.offset + count.index]
}
resource "aws_instance" "this" { ami = var.ids }
output "name" { value = upper(var.name) }
"""
CALLER_AND_CALLED = {"main.tf": CALL, "m/main.tf": CALLED, "m/inner/main.tf": 'output "offset" { value = 0 }\n'}
