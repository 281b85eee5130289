"""`one` makes its whole result sensitive if any part of the element is, and an output refuses a sensitive value.

In each case, the code works if `var.on` is true.
"""

import pytest

from tests.support.terraform import outputs

DB = """
variable "untyped" {}
output "login" { value = { host = "db", password = sensitive("p") } }
output "untyped" { value = var.untyped }
"""
DECLARATIONS = """
variable "untyped" { default = {} }
module "db" {
  source  = "./db"
  count   = var.on ? 1 : 0
  untyped = var.untyped
}
resource "terraform_data" "db" {
  count = var.on ? 1 : 0
  input = { host = "db", password = sensitive("p") }
}
"""
CASES = [
    # An output's value, its first fix, and whether `--unsafe` applies that fix.
    ("merge(module.db[0].login, { port = 1 }).port", "one(module.db[*].login)", False),
    ("merge(module.db[0], { port = 1 }).port", "one(module.db[*])", False),
    ("merge(terraform_data.db[0].input, { port = 1 }).port", "one(terraform_data.db[*].input)", False),
    ("module.db[0].untyped", "one(module.db[*].untyped)", False),
    ("module.db[0].login.host", "one(module.db[*].login.host)", True),
    ("terraform_data.db[0].id", "one(terraform_data.db[*].id)", True),
]


def module_with(default, value):
    switch = f'variable "on" {{\n  type    = bool\n  default = {default}\n}}\n'
    code = f'output "o" {{ value = {value} }}\n'
    return {"main.tf": switch + DECLARATIONS + code, "db/main.tf": DB}


@pytest.mark.parametrize(("default", "rule"), [("false", "fails-by-default"), ("true", "fails-when-off")])
@pytest.mark.parametrize(("value", "replacement", "is_automatic"), CASES)
def test_the_fix_of_a_missing_instance(splat_ls, default, rule, value, replacement, is_automatic):
    splat_ls.write(module_with(default, value))
    assert f"Use `{replacement}`" in splat_ls(f"check --select {rule}").out
    for format_ in ("full", "concise", "json", "github"):
        has_warning = "may become sensitive)" in splat_ls(f"check --select {rule} --format {format_}").out
        assert has_warning is not is_automatic
    splat_ls(f"fix --unsafe --select {rule}")
    assert (replacement in splat_ls.read("main.tf")) is is_automatic


@pytest.mark.engine
@pytest.mark.parametrize("value", [value for value, _, _ in CASES])
def test_the_output_is_the_same_after_the_automatic_fixes(splat_ls, monkeypatch, value):
    splat_ls.write(module_with("false", value))
    monkeypatch.setenv("TF_VAR_on", "true")
    before = outputs(splat_ls.folder)
    splat_ls("fix --unsafe")
    assert outputs(splat_ls.folder) == before
