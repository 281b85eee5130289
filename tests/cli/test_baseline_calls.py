"""A child module's baseline entry only accepts a call that has an entry too."""

import pytest

from tests.support.baselines import UPDATE, entries, new_messages

CHILD = """variable "on" { default = false }
variable "create" { default = true }
variable "logs" { default = false }
resource "terraform_data" "a" { count = var.on && var.create ? 1 : 0 }
resource "terraform_data" "logs" { count = var.logs ? 1 : 0 }
output "a" { value = terraform_data.a[0].id }
output "logs" { value = terraform_data.logs[0].id }
"""
VARIABLES = 'variable "on" {}\nvariable "create" {}\nvariable "logs" {}\n'
CALL = 'module "app" {\n  source = "./child"\n  on = var.on\n  create = var.create\n  logs = var.logs\n}\n'


def switched_off(*names):
    return "".join(f"{name} = {'false' if name in names else 'true'}\n" for name in ("on", "create", "logs"))


def accept(splat_ls, dev, **other_files):
    splat_ls.write({"child/main.tf": CHILD, "variables.tf": VARIABLES, "main.tf": CALL})
    splat_ls.write({"dev.tfvars": dev, "prod.tfvars": switched_off(), **other_files})
    splat_ls(UPDATE)
    assert new_messages(splat_ls) == []


@pytest.mark.parametrize("dev", [switched_off(), switched_off("on"), switched_off("on", "create")])
@pytest.mark.parametrize("arguments", ["", "main.tf"])
def test_a_call_that_starts_to_fail_in_prod_is_new(splat_ls, dev, arguments):
    accept(splat_ls, dev)
    splat_ls.write({"prod.tfvars": switched_off("on")})
    (message,) = new_messages(splat_ls, arguments)
    assert "prod.tfvars" in message


@pytest.mark.parametrize("still_off", ["on", "create"])
@pytest.mark.parametrize("qa", [switched_off(), switched_off("on", "create")])
def test_a_call_stays_accepted_if_its_underline_moves(splat_ls, still_off, qa):
    accept(splat_ls, switched_off("on", "create"), **{"qa.tfvars": qa})
    (entry,) = (entry for entry in entries(splat_ls) if entry["path"] == "main.tf")
    assert (entry["text"], entry["expression"]) == ('source = "./child"', "module.app")
    splat_ls.write({"dev.tfvars": switched_off(still_off)})
    assert new_messages(splat_ls) == []


@pytest.mark.parametrize(
    "change",
    [
        {"main.tf": CALL.replace("var.on", "var.on == true")},
        {"main.tf": "", "calls.tf": CALL},
        {"child/main.tf": CHILD.replace('"on" { default = false }', '"on" { default = true }')},
    ],
    ids=["the argument is edited", "the call moves", "the child gets a working default"],
)
def test_a_call_stays_accepted_after_a_harmless_edit(splat_ls, change):
    accept(splat_ls, switched_off("on"))
    splat_ls.write(change)
    assert "With dev.tfvars" in splat_ls("check").out
    assert new_messages(splat_ls) == []


def test_the_entry_of_a_nested_call_names_the_call_in_its_own_file(splat_ls):
    middle = VARIABLES + CALL.replace('"app"', '"inner"').replace("./child", "../child")
    accept(splat_ls, switched_off("on"), **{"middle/main.tf": middle, "main.tf": CALL.replace("./child", "./middle")})
    assert [entry["expression"] for entry in entries(splat_ls) if entry["path"] == "main.tf"] == ["module.app"]


def test_the_entry_of_a_call_accepts_no_second_cause(splat_ls):
    accept(splat_ls, switched_off("on"))
    splat_ls.write({"dev.tfvars": switched_off("on", "logs")})
    (message,) = new_messages(splat_ls)
    assert "`output.logs`" in message


@pytest.mark.parametrize("first_call", [CALL, CALL.replace("var.on", "true")])
def test_the_entry_of_a_call_accepts_no_other_call(splat_ls, first_call):
    accept(splat_ls, switched_off("on"))
    splat_ls.write({"main.tf": CALL.replace('"app"', '"app-2"') + first_call})
    assert splat_ls("check --baseline old.json --format concise").out.startswith("main.tf:3:")
    assert len(new_messages(splat_ls)) == 1


def test_the_stale_entry_of_a_call_accepts_no_cause_that_the_child_lacks_an_entry_for(splat_ls):
    accept(splat_ls, switched_off("on"))
    new_use = 'resource "terraform_data" "b" { count = var.logs ? 1 : 0 }\noutput "b" { value = terraform_data.b[0] }\n'
    splat_ls.write({"child/main.tf": CHILD.replace("terraform_data.logs[0].id", "1") + new_use})
    splat_ls.write({"dev.tfvars": switched_off("logs")})
    (message,) = new_messages(splat_ls, "main.tf")
    assert "`output.b`" in message


SITE_CALL = 'module "web" {\n  source = "./web"\n  site   = { name = "a", size = 1 }\n}\n'


def reading(*names):
    """Returns a module that reads the attributes `names` of its untyped variable."""
    outputs = [f'output "o{number}" {{ value = var.site.{name} }}\n' for number, name in enumerate(names)]
    return 'variable "site" {}\n' + "".join(outputs)


@pytest.mark.parametrize("accepted", [("zone", "name"), ("name", "zone"), ("szie", "name"), ("name", "szie")])
def test_an_accepted_finding_at_a_call_hides_no_typo_in_the_module(splat_ls, accepted):
    splat_ls.write({"main.tf": SITE_CALL, "web/main.tf": reading(*accepted)})
    assert splat_ls(UPDATE).out == "Wrote 1 finding to old.json.\n"
    splat_ls.write({"web/main.tf": reading(*accepted).replace("name", "nmae")})
    (message,) = new_messages(splat_ls)
    assert "has no `nmae`" in message


@pytest.mark.parametrize("names", [("zone", "region", "owner"), ("nmae", "nmae")])
def test_one_mistake_at_a_call_is_one_finding(splat_ls, names):
    splat_ls.write({"main.tf": SITE_CALL, "web/main.tf": reading(*names)})
    assert splat_ls(UPDATE).out == "Wrote 1 finding to old.json.\n"
