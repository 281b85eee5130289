"""The engine applies a module, and plans it again after the first fix or conversion. Nothing may change."""

import pytest

from splat_ls.base.span import apply_edits
from tests.support.findings import findings_of
from tests.support.rewrites import after, menu
from tests.support.terraform import outputs, plan_without_failing, write

pytestmark = [pytest.mark.engine, pytest.mark.parametrize("on", ["true", "false"])]

VARIABLES = """
variable "on" { default = %s }
variable "all" {
  type    = list(object({ name = string }))
  default = [{ name = "zoe" }, { name = "ann" }]
}
locals { users = slice(var.all, 0, var.on ? 2 : 0) }
locals { admins = slice(var.all, 0, var.on ? 1 : 0) }
"""
READER = 'resource "terraform_data" "reader" {\n  triggers_replace = %s\n}\n'
WATCHER = """
resource "terraform_data" "names" { input = %s }
resource "terraform_data" "reader" {
  lifecycle { replace_triggered_by = [terraform_data.names] }
}
"""


def with_first_fix(files):
    ((_, finding),) = findings_of(files)
    return {**files, "main.tf": apply_edits(files["main.tf"], finding.fixes[0].edits)}


def planned_actions(folder, old, new):
    """Applies the files `old`, and returns what a plan of the files `new` does to the reader."""
    write(folder, old)
    outputs(folder)
    (reader,) = (change for change in plan_without_failing(folder, new) if change["name"] == "reader")
    return reader["change"]["actions"]


@pytest.mark.parametrize(
    "reader",
    [READER, READER % "[%s]", READER % 'join(" ", %s)', READER % '{ for name in %s : "all" => name... }', WATCHER],
    ids=["list", "brackets", "join", "grouping", "replace_triggered_by"],
)
def test_a_trigger_keeps_its_order_after_count_becomes_for_each(tmp_path, on, reader):
    text = VARIABLES % on + reader % "terraform_data.user[*].input"
    user = 'resource "terraform_data" "user" {\n  %s\n  input = %s\n}\n'
    counted = user % ("count = length(local.users)", "local.users[count.index].name")
    keyed = user % ("for_each = { for u in local.users : u.name => u }", "each.key")
    fixed = with_first_fix({"main.tf": text + keyed})
    assert planned_actions(tmp_path, {"main.tf": text + counted}, fixed) == ["no-op"]


def test_a_list_gets_no_null_after_an_output_becomes_one_value(tmp_path, on):
    child = """
variable "create" {}
resource "terraform_data" "this" { count = var.create ? 1 : 0 }
output "id" { value = %s }
"""
    text = VARIABLES + 'module "net" {\n  source = "./net"\n  create = var.on\n}\n'
    reader = READER % 'concat(module.net.id, ["a"])'
    old = {"variables.tf": text % on, "main.tf": reader, "net/main.tf": child % "terraform_data.this[*].id"}
    new = {**old, "net/main.tf": child % "one(terraform_data.this[*].id)"}
    assert planned_actions(tmp_path, old, with_first_fix(new)) == ["no-op"]


@pytest.mark.parametrize(
    "trigger",
    [
        "one([f$0or u in local.admins : u.name])",
        "{ admin = one([f$0or u in local.admins : u.name]) }",
        'concat(["a"], [one([f$0or u in local.admins : u.name])])',
        "tolist([one([f$0or u in local.admins : u.name])])",
        'var.on ? "" : one([f$0or u in local.admins : u.name])',
        'coalesce(one(local.admins[$0*].name), "nobody")',
        'templatefile("names.tftpl", { names = [f$0or u in local.users : u.name] })',
        "templatestring(local.template, { names = [f$0or u in local.users : u.name] })",
    ],
)
def test_a_conversion_without_a_warning_keeps_a_trigger(tmp_path, on, trigger):
    files = {
        "variables.tf": VARIABLES % on + 'locals { template = file("names.tftpl") }\n',
        "names.tftpl": '%{ if names == [] || names == ["zoe", "ann"] }tuple%{ else }list%{ endif }',
    }
    text = READER % trigger
    conversion = menu(text, files)[0]
    assert "may change" not in conversion.title
    old = {**files, "main.tf": text.replace("$0", "")}
    assert planned_actions(tmp_path, old, {"main.tf": after(text, conversion)}) == ["no-op"]
