"""A list that's made from a map says that it's sorted by key."""

import pytest

from tests.support.editor import Editor

MODULE = """
variable "on" { type = bool }
variable "hosts" { type = list(object({ id = string })) }
variable "sites" { type = map(object({ id = string })) }
variable "site" { type = object({ id = string }) }
variable "untyped" { default = { b = { id = 1 }, a = { id = 2 } } }
variable "any" {}
resource "terraform_data" "only" { for_each = { a = 1 } }
locals { listed = values(var.sites) }
locals { result = %s }
output "result" { value = local.result }
"""
SORTED = [
    "values(var.sites)[*].id",
    "(values(var.sites)).*.id",
    "local.listed[*].id",
    "[for o in var.sites : o.id]",
    "[for k, o in var.sites : k if var.on]",
    "[for o in var.untyped : o.id]",
    "[for o in values(var.sites) : upper(o.id)]",
    "[for k in keys(var.sites) : var.sites[k].id]",
]
OTHERS = [
    "var.hosts[*].id",
    "var.site[*].id",
    "values(terraform_data.only)[*].id",
    "[for o in var.hosts : o.id]",
    "[for o in var.any : o.id]",
    "{ for k, o in var.sites : k => o.id }",
    "toset([for o in var.sites : o.id])",
]


@pytest.mark.parametrize("value", SORTED + OTHERS)
def test_explain_and_the_hover_of_a_local(splat_ls, tmp_path, value):
    file = Editor(tmp_path).open("main.tf", MODULE % value)
    assert ("sorted by key" in str(file.ask("hover", file.text.rindex("result")))) is (value in SORTED)
    splat_ls.write({"main.tf": MODULE % value})
    assert ("sorted by key" in splat_ls(f"explain '{value}'").out) is (value in SORTED)
