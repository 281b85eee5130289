"""A default that the tfvars file of an environment replaces is a placeholder."""

import pytest

SUBNETS = """\
variable "subnets" { default = { a = { cidr = "10.0.1.0/24" } } }
output "cidrs" { value = var.subnets[*].cidr }
"""
SWITCH = """\
variable "on" { default = false }
resource "terraform_data" "a" { count = var.on ? 1 : 0 }
output "id" { value = terraform_data.a[0].id }
"""
NULL_LIST = """\
variable "disks" {
  type    = list(object({ size = number }))
  default = null
}
output "sizes" { value = var.disks[*].size }
"""
ALL = "subnets = []\non = true\ndisks = []\n"


@pytest.mark.parametrize("module", [SUBNETS, SWITCH, NULL_LIST])
@pytest.mark.parametrize(
    ("files", "is_reported"),
    [
        ({"envs/prod.tfvars": ALL}, False),
        ({"envs/prod/eu/terraform.tfvars": ALL, "envs/prod/backend.tfvars": 'key = "a"'}, False),
        ({"envs/prod.tfvars.json": '{"subnets": [], "on": true, "disks": []}'}, False),
        ({"envs/prod.tfvars": "other = 1"}, True),
        ({"envs/prod.tfvars": "other = {\nsubnets = 1\non = 1\ndisks = 1\n}"}, True),
        ({"other/terraform.tfvars": ALL, "other/main.tf": ""}, True),
        ({".old/prod.tfvars": ALL}, True),
        ({"prod.tfvars": ALL}, True),
    ],
)
def test_only_the_files_of_environments_count(splat_ls, module, files, is_reported):
    splat_ls.write({"main.tf": module, **files})
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (int(is_reported), "")


def test_the_values_of_an_environment_are_not_used(splat_ls):
    splat_ls.write({"main.tf": SWITCH.replace("false", "true"), "envs/dev.tfvars": "on = false"})
    assert splat_ls("check").status == 0
    assert splat_ls("check --var-file envs/dev.tfvars").status == 1


def test_the_default_counts_once_a_file_is_chosen(splat_ls):
    splat_ls.write({"main.tf": SWITCH + 'variable "name" {}', "envs/a.tfvars": ALL, "envs/b.tfvars": 'name = "b"'})
    assert "Fails when `var.on` is false" in splat_ls("check --var-file envs/b.tfvars").out


def test_a_file_that_cannot_be_read_may_set_any_variable(splat_ls):
    splat_ls.write({"main.tf": SWITCH, "envs/prod.tfvars": "on: true"})
    ran = splat_ls("check")
    assert ran.status == 0
    assert "prod.tfvars:1: Expected `name = value`" in ran.err


def test_the_hook_checks_the_module_of_a_changed_file(splat_ls):
    splat_ls.write({"main.tf": SWITCH, "envs/prod.tfvars": "other = 1"})
    assert "fails-by-default" in splat_ls("check --modules envs/prod.tfvars").out


@pytest.mark.parametrize(
    ("files", "options", "has_hint"),
    [
        ({"main.tf": SUBNETS + SWITCH}, "", True),
        ({"main.tf": NULL_LIST}, "", True),
        ({"main.tf": SWITCH, "prod.tfvars": "on = false"}, "--var-file prod.tfvars", False),
        ({"main.tf": SWITCH, "terraform.tfvars": "on = false"}, "", False),
        ({"main.tf": SWITCH.replace("[0].id", ".id")}, "", False),
    ],
)
def test_the_summary_says_once_that_a_var_file_may_help(splat_ls, files, options, has_hint):
    splat_ls.write(files)
    ran = splat_ls(f"check {options}")
    assert ran.status == 1
    assert ran.out.count("--var-file") == ran.out.splitlines()[-1].count("--var-file") == int(has_hint)
