"""Each example has its hints in `«…»`, and gets no others."""

import re

import pytest

from splat_ls.base.span import Span, TextEdit, apply_edits
from splat_ls.ide.inlay_hints import inlay_hint
from tests.support.modules import module_with_environments

VARIABLES = """
variable "stage" { type = string }
variable "servers" { default = 0 }
variable "region" { type = string }
variable "db_pass" { type = string }
variable "prefix" { default = "" }
variable "disk" { default = { size = 20 } }
variable "hosts" { default = [{ name = "a" }, { name = "b" }] }
variable "pin" {
  default   = 2
  sensitive = true
}
"""
ENVIRONMENTS = {
    "envs/dev.tfvars": 'stage = "dev"\ndb_pass = "a"',
    "envs/prod.tfvars": 'stage = "prod"\ndb_pass = "b"\nservers = 2\nregion = "eu"',
}


def check_hints(marked, tfvars=()):
    text = re.sub("«.*?»", "", marked)
    module = module_with_environments({"variables.tf": VARIABLES, "main.tf": text, **dict(tfvars)})
    edits = []
    for section, start in module.files["main.tf"].start_of.items():
        hints = [inlay_hint(module, start, placed) for placed in section.attributes()]
        edits += [TextEdit(Span(hint.offset, hint.offset), f"«{hint.label}»") for hint in hints if hint]
    assert apply_edits(text, edits) == marked


@pytest.mark.parametrize(
    "marked",
    [
        'locals { a = "shop-${var.stage}"«= "shop-dev" | "shop-prod"» }',
        'locals { a = var.stage«= "dev" | "prod"» }',
        'locals { a = var.stage != ""«= true» }',
        "locals { a = slice(var.hosts, 0, 0)«= []» }",
        'resource "a" "b" {\n  count = var.servers«= 0 | 2»\n  x = "web${count.index}"«= "web0" | "web1"»\n}',
        'resource "a" "b" { for_each = { (var.stage) = aws_vpc.main.id }«keys ["dev"] | ["prod"]» }',
        "locals { mere_default = var.disk.size }",
        "locals { unknown_in_dev = upper(var.region) }",
        "locals { fails_in_dev = { prod = 1, test = 2 }[var.stage] }",
        'locals { login = "shop:${var.db_pass}" }',
    ],
)
def test_environments(marked):
    check_hints(marked, ENVIRONMENTS)


@pytest.mark.parametrize(
    "marked",
    [
        'locals { a = var.hosts[*].name«= ["a", "b"] by default» }',
        'resource "a" "b" { count = length(var.hosts)«= 2 by default» }',
        "locals { mere_default = var.servers }",
        'variable "size" {\n  default = 2\n  validation { condition = var.size > 0 }\n}',
        'locals { placeholder = "${var.prefix}-logs" }',
        "locals { switched_off = var.servers > 0 ? var.hosts : [] }",
    ],
)
def test_defaults(marked):
    check_hints(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "",
        'locals { literal = [{ name = "a" }] }',
        "locals { partly_known = [1 + 1, aws_vpc.main.id] }",
        "locals { too_long = range(30) }",
        "locals { encoded = jsonencode([1 + 1]) }",
        "locals { secret = var.pin + 1 }",
        'resource "a" "b" { count = var.pin + 1 }',
        'output "a" {\n  value = 1 + 1\n  sensitive = true\n}',
        'variable "a" { default = 1 + 1 }',
        'resource "a" "not_a_set" { for_each = var.hosts[*].name }',
        'resource "a" "four_values" {\n  count = 4\n  x = count.index\n}',
        'resource "a" "too_many_to_evaluate" {\n  count = 150\n  x = count.index < 140\n}',
        'resource "a" "b" {\n  dynamic "c" { for_each = var.servers == 0 ? [1] : [] }\n}',
        'resource "a" "fails_for_b" {\n  for_each = { a = { x = 1 }, b = {} }\n  y = "v${each.value.x}"\n}',
        "locals { invalid = var.hosts.[*].name }",
    ],
)
def test_no_hint(marked):
    check_hints(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "locals {\n  a = [\n    for n in [1, 2] : n * 2\n  ]«= [2, 4]»\n}\n",
        "locals {\n  a = 1 + 1«= 2» # Two.\n}\n",
        'locals {\n  a = <<-EOT\n    ${1 + 1}\n  EOT«= "2\\n"»\n}\n',
        'locals {\r\n  # e\u0301\u2028\r\n  a = "😀${1 + 1}"«= "😀2"»\r\n}\r\n',
        "locals {\n  a = 1 + 1«= 2»\n  half_typed = local.a +\n",
    ],
)
def test_a_hint_follows_the_last_line_of_its_value(marked):
    check_hints(marked)
