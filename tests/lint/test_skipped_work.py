"""Most attributes need no inference, and most others need none with the defaults."""

import pytest

from splat_ls.lint.checker import is_trivial
from splat_ls.lint.violations import violations
from splat_ls.rules import RULES
from splat_ls.semantic.context import AttributeContext
from tests.module.support import module_of

FILES = {
    "declarations.tf": """
variable "names" { type = list(string) }
resource "terraform_data" "single" {}
resource "terraform_data" "some" { count = length(var.names) }
module "child" { source = "./child" }
variable "label" {
  type    = string
  default = null
}
locals { pair = [1, 2] }
locals { nothing = try(jsondecode(terraform_data.single.id), null) }
""",
    "child/main.tf": """
variable "any" {}
variable "name" { type = string }
output "name" { value = var.name }
output "nothing" { value = try(var.any.name, null) }
""",
}


def last_attribute(block):
    module = module_of({**FILES, "main.tf": block})
    *_, placed = module.files["main.tf"].sections[0].attributes()
    return AttributeContext(module, placed)


@pytest.mark.parametrize(
    ("block", "is_skipped"),
    [
        ('variable "a" { default = { size = 1 } }', True),
        ("locals { default = { size = 1 } }", False),
        ("locals { a = var.names }", True),
        ('locals { a = "a-${var.names}" }', False),
        ('module "a" {\nsource = "example/remote/any"\non = false\n}', True),
        ('module "a" {\nsource = "./child"\non = false\n}', False),
    ],
)
def test_inference(block, is_skipped):
    attribute = last_attribute(block)
    assert is_trivial(attribute.module, attribute.placed) is is_skipped


@pytest.mark.parametrize(
    ("block", "needs_defaults"),
    [
        ("locals { a = terraform_data.some[0].id }", True),
        ("locals { a = terraform_data.some[*].id }", False),
        ("locals { a = tonumber(terraform_data.single.id) }", False),
        ("locals { a = upper(module.child.nothing) }", True),
        ("locals { a = upper(module.child.name) }", False),
        ("locals { a = upper(local.nothing) }", False),
        ("locals { a = local.pair[length(terraform_data.single.id)] }", False),
        ("locals { a = upper(var.label) }", False),
        ('resource "x" "a" { depends_on = [terraform_data.some[0]] }', False),
        ('resource "x" "a" { count = 2 }', False),
        ('resource "x" "a" { count = length(terraform_data.single.id) }', True),
    ],
)
def test_inference_with_defaults(block, needs_defaults):
    attribute = last_attribute(block)
    violations(attribute, RULES)
    assert ("by_default" in vars(attribute)) is needs_defaults
