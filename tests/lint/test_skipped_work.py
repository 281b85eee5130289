"""Most attributes need no inference, and most others need none with the defaults."""

import pytest

from splat_ls.lint.checker import is_trivial
from splat_ls.semantic.context import AttributeContext
from splat_ls.semantic.defaults import reads_optional
from tests.module.support import module_of

FILES = {
    "declarations.tf": """
variable "names" { type = list(string) }
resource "terraform_data" "single" {}
resource "terraform_data" "some" { count = length(var.names) }
module "child" { source = "./child" }
locals { nothing = try(var.names[0], null) }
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
    ("value", "needs_defaults"),
    [
        ("terraform_data.some[0].id", True),
        ("terraform_data.single.id", False),
        ("[module.child.nothing]", True),
        ("module.child.nothing", False),
        ("[module.child.name]", False),
        ("[local.nothing]", False),
    ],
)
def test_inference_with_defaults(value, needs_defaults):
    assert reads_optional(last_attribute(f"locals {{ a = {value} }}")) is needs_defaults
