"""Which defaults are blamed for a failure, and which are taken as placeholders."""

from __future__ import annotations

import pytest

from tests.support.findings import files_of, findings_of

MODULE = """\
variable "new" { default = "" }
variable "existing" { default = null }
variable "on" { default = true }
resource "terraform_data" "new" { count = var.new != "" ? 1 : 0 }
resource "terraform_data" "existing" { count = var.existing != null ? 1 : 0 }
resource "terraform_data" "either" { count = var.new != "" || var.existing != null ? 1 : 0 }
module "guard" {
  source = "./guard"
  on     = !var.on
}
output "o" { value = %s }
#- guard/main.tf
variable "on" { default = true }
resource "terraform_data" "guard" { count = var.on ? 1 : 0 }
output "id" { value = try(terraform_data.guard[0].id, null) }
output "ids" { value = terraform_data.guard[*].id }
"""


@pytest.mark.parametrize(
    ("value", "messages"),
    [
        ("terraform_data.either[0].id", ["Fails when `var.existing` is null and `var.new` is empty"]),
        ('var.new != "" ? terraform_data.new[0].id : terraform_data.existing[0].id', []),
        ("coalescelist(terraform_data.new[*].id, terraform_data.existing[*].id)", []),
        ('var.on ? terraform_data.new[0].id : ""', ["Fails when `var.new` is empty and `var.on` is true"]),
        (
            "[var.on, upper(terraform_data.new[0].id)]",
            ["Fails when `var.new` is empty: `terraform_data.new` has no instances"],
        ),
        ("element(module.guard.ids, 0)", ["Fails when `var.on` is true: `module.guard.ids` is empty"]),
        ('join(",", [module.guard.id])', ["Fails when `module.guard.id` is null"]),
        ("tonumber(var.new)", []),
    ],
)
def test_the_variables_to_blame(value, messages):
    assert [finding.message for _, finding in findings_of(files_of(MODULE % value))] == messages
