"""Values if nobody sets a variable."""

from __future__ import annotations

import pytest

from splat_ls.value.shown import shown
from tests.module.support import module_of

VARIABLES = """\
variable "on" {
  type    = bool
  default = false
}
variable "names" {
  type    = set(string)
  default = ["b", "a", "b"]
}
variable "vm" {
  type = object({
    name  = string
    size  = optional(number, 2)
    disks = optional(list(object({ size = number, tags = optional(map(string), {}) })))
    nets  = optional(list(string), ["x"])
  })
  default = { name = 1, nets = null }
}
variable "vms" {
  type    = map(object({ disks = optional(list(string)) }))
  default = { a = {}, b = { disks = [1] } }
}
variable "null" {
  type    = list(string)
  default = null
}
variable "never" {
  type     = list(string)
  nullable = false
  default  = null
}
variable "any" {
  default = { 0 = "a" }
}
variable "required" {
  type = map(string)
}
resource "terraform_data" "a" {
  count = var.on ? 1 : 0
}
resource "terraform_data" "b" {
  for_each = var.on ? var.required : {}
}
"""


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ("var.on", "false"),
        ("var.names", '["a", "b"]'),
        ("var.vm", '{ disks = null, name = "1", nets = ["x"], size = 2 }'),
        ("var.vms", '{ a = { disks = null }, b = { disks = ["1"] } }'),
        ("var.null", "null"),
        ("var.never", None),
        ("var.any", '{ "0" = "a" }'),
        ("var.required", None),
        ("length(terraform_data.a)", "0"),
        ("length(terraform_data.b)", "0"),
    ],
)
def test_values_by_default(expression: str, expected: str | None) -> None:
    module = module_of(f"{VARIABLES}locals {{\n  x = {expression}\n}}\n")
    assert shown(module.by_default.value("local.x"), 200) == expected
    assert module.value("local.x").data is not False


def test_files_set_variables() -> None:
    files = {
        "main.tf": VARIABLES,
        "terraform.tfvars": "on = true\nnames = []\n",
        "a.auto.tfvars.json": '{ "names": ["${a}"], "required": { "a\\u00e9": 1.5 } }',
        "other.tfvars": "on = false\n",
    }
    defaults = module_of(files).by_default
    values = {name: shown(defaults.value(f"var.{name}"), 200) for name in ("on", "names", "required")}
    assert values == {"on": "true", "names": '["$${a}"]', "required": '{ aé = "1.5" }'}
    assert module_of(files).files.keys() == {"main.tf"}


def test_defaults_of_some_variables() -> None:
    module = module_of(VARIABLES).without_defaults({"var.names"})
    assert module.value("var.on").data is False
    assert module.value("var.names").length is None
