"""Values if nobody sets a variable."""

from __future__ import annotations

import pytest

from splat_ls.hcl.value.display import shown
from splat_ls.terraform.module.values import value_at
from tests.support.modules import module_of
from tests.support.terraform import outputs, write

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
    assert shown(value_at(module.in_plan, "local.x"), 200) == expected
    assert value_at(module, "local.x").data is not False


def test_files_set_variables() -> None:
    files = {
        "main.tf": VARIABLES,
        "terraform.tfvars": "on = true\nnames = []\n",
        "a.auto.tfvars.json": '{ "names": ["${a}"], "required": { "a\\u00e9": 1.5 } }',
        "other.tfvars": "on = false\n",
    }
    defaults = module_of(files).in_plan
    values = {name: shown(value_at(defaults, f"var.{name}"), 200) for name in ("on", "names", "required")}
    assert values == {"on": "true", "names": '["$${a}"]', "required": '{ aé = "1.5" }'}
    assert module_of(files).files.keys() == {"main.tf"}


def test_defaults_of_some_variables() -> None:
    module = module_of(VARIABLES).with_unknown({"var.names"})
    assert value_at(module, "var.on").data is False
    assert value_at(module, "var.names").length is None


TFVARS_BY_PRECEDENCE = [
    "terraform.tfvars",
    "terraform.tfvars.json",
    "a.auto.tfvars",
    "a.auto.tfvars.json",
    "z.auto.tfvars",
]


def competing_tfvars(count):
    """Returns a module in which each of the first tfvars files sets a variable to its own number."""
    files = {"main.tf": 'variable "n" {}\noutput "n" { value = var.n }\n'}
    for number, name in enumerate(TFVARS_BY_PRECEDENCE[:count], 1):
        files[name] = f'{{"n": {number}}}' if name.endswith(".json") else f"n = {number}"
    return files


@pytest.mark.parametrize("count", [2, 3, 4, 5])
def test_the_last_tfvars_file_wins(count):
    assert value_at(module_of(competing_tfvars(count)).in_plan, "var.n").data == count


@pytest.mark.engine
@pytest.mark.parametrize("count", [2, 3, 4, 5])
def test_the_engine_reads_tfvars_in_the_same_order(tmp_path, count):
    write(tmp_path, competing_tfvars(count))
    assert outputs(tmp_path) == {"n": count}


@pytest.mark.parametrize("argument", ["sensitive", "ephemeral"])
@pytest.mark.parametrize(
    ("flag", "is_shown"),
    [("(true)", False), ("!false", False), ("tru", False), ("true true", False), ("(false)", True), ('"false"', True)],
)
def test_a_default_is_only_shown_if_it_is_definitely_no_secret(argument, flag, is_shown):
    module = module_of(f'variable "v" {{\n  default = 1\n  {argument} = {flag}\n}}\n')
    assert (shown(value_at(module.in_plan, "var.v"), 200) == "1") is is_shown
