"""The engine confirms the advice for an optional inner list, a counted object, and a needless `try`."""

import pytest

from splat_ls.base.span import apply_edits
from tests.support.findings import check
from tests.support.terraform import outputs, plan_errors, plan_without_failing, write

pytestmark = pytest.mark.engine

POOL = "object({ taints = optional(list(object({ key = string }))) })"
POOLS = '[{}, { taints = [{ key = "a" }, { key = "b" }] }]'


def with_fix(text, number=0):
    """Returns `text` after a fix of the last finding that has any."""
    *_, finding = (found for found in check(text) if found.fixes)
    return apply_edits(text, finding.fixes[number].edits)


@pytest.mark.parametrize(
    ("type_", "value", "splat", "result"),
    [
        (f"list({POOL})", POOLS, "[*].taints[*].key", [[], ["a", "b"]]),
        (f"list({POOL})", POOLS, "[*].taints.*.key", [[], ["a", "b"]]),
        (f"list({POOL})", "null", "[*].taints[*].key", []),
        (POOL, "{}", "[*].taints[*].key", [[]]),
        (POOL, "null", "[*].taints[*].key", []),
        (
            f"list(object({{ all = list({POOL}) }}))",
            f"[{{ all = {POOLS} }}]",
            "[*].all[*].taints[*].key",
            [[[], ["a", "b"]]],
        ),
    ],
)
def test_an_optional_inner_list_gives_one_list_for_each_element(tmp_path, type_, value, splat, result):
    variable = f'variable "pools" {{\n  type = {type_}\n  default = null\n}}\n'
    fixed = with_fix(variable + f'output "keys" {{ value = var.pools{splat} }}\n')
    write(tmp_path, {"main.tf": fixed, "terraform.tfvars": f"pools = {value}\n"})
    assert outputs(tmp_path) == {"keys": result}


@pytest.mark.parametrize(("site", "sizes"), [("null", [0, 0]), ('{ name = "a", port = 80 }', [1, 2])])
def test_only_the_splat_of_an_object_makes_one_instance(tmp_path, site, sizes):
    text = """
variable "site" {
  type    = object({ name = string, port = number })
  default = null
}
resource "terraform_data" "site" { count = length(var.site) }
output "size" { value = length(terraform_data.site) }
"""
    for number, size in enumerate(sizes):
        write(tmp_path, {"main.tf": with_fix(text, number), "terraform.tfvars": f"site = {site}\n"})
        assert outputs(tmp_path) == {"size": size}


@pytest.mark.parametrize("is_fixed", [True, False])
def test_a_new_instance_only_replaces_the_readers_of_a_try(tmp_path, is_fixed):
    text = """
resource "terraform_data" "nat" { count = 2 }
locals { ids = try(terraform_data.nat[*].id, []) }
resource "terraform_data" "reader" { triggers_replace = local.ids[0] }
"""
    write(tmp_path, {"main.tf": text})
    outputs(tmp_path)
    grown = (with_fix(text) if is_fixed else text).replace("count = 2", "count = 3")
    (reader,) = (change for change in plan_without_failing(tmp_path, {"main.tf": grown}) if change["name"] == "reader")
    assert reader["change"]["actions"] == (["no-op"] if is_fixed else ["delete", "create"])


def test_only_a_condition_works_if_all_lists_are_empty(tmp_path):
    text = 'variable "ids" { default = [] }\nresource "terraform_data" "x" { count = 0 }\noutput "ids" { value = %s }\n'
    write(tmp_path, {"main.tf": text % "coalescelist(terraform_data.x[*].id, var.ids)"})
    assert [error["summary"] for error in plan_errors(tmp_path)] == ["Error in function call"]
    write(tmp_path, {"main.tf": text % "length(terraform_data.x) > 0 ? terraform_data.x[*].id : var.ids"})
    assert outputs(tmp_path) == {"ids": []}
