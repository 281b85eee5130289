"""A call that fails has a finding, whether or not the called module is checked."""

from __future__ import annotations

import json

import pytest

CALL = 'module "m" {\n  source = "./m"\n  %s\n}\n'
SWITCH = """\
variable "on" { default = false }
resource "terraform_data" "a" { count = var.on ? 1 : 0 }
output "a" { value = terraform_data.a[0].id }%s
"""
TYPO = """\
locals { hosts = [{ name = "a" }] }
resource "terraform_data" "a" {
  input = local.hosts[*].nmae%s
}
"""
KEYED = """\
variable "names" {
  %s
}
resource "terraform_data" "x" { for_each = var.names }
output "ids" { value = %s }
"""
WRAPPER = 'module "m" {\n  source = "./m"\n  on = false%s\n}\n'


def found(splat_ls, options=""):
    findings = json.loads(splat_ls(f"check --format json {options}").out)
    return [(finding["severity"], finding["code"], finding["message"]) for finding in findings]


def test_a_module_that_fails_with_its_defaults(splat_ls):
    splat_ls.write({"main.tf": CALL % "", "m/main.tf": SWITCH % ""})
    message = "Without `on`, the module's `output.a` fails: `terraform_data.a` is empty"
    assert found(splat_ls, "main.tf") == [("warning", "fails-by-default", message)]
    assert "note: The module fails at m/main.tf:3:22" in splat_ls("check main.tf").out


def test_a_module_that_fails_for_any_caller(splat_ls):
    splat_ls.write({"main.tf": CALL % "", "m/main.tf": TYPO % ""})
    message = "The module's `terraform_data.a` fails: the elements have no `nmae`"
    assert found(splat_ls, "main.tf") == [("warning", "unknown-attribute", message)]
    assert splat_ls("check main.tf --fail-level warning").status == 1


@pytest.mark.parametrize(
    ("variable", "argument", "use", "start"),
    [
        ("type = set(string)", '["a"]', "terraform_data.x[*].id", "The module's `output.ids` fails:"),
        ("type = set(string)", '["a"]', "terraform_data.x.*.id", "The module's `output.ids` fails:"),
        ("type = set(string)", '["a"]', "terraform_data.x.id", "The module's `output.ids` fails:"),
        ("type = set(string)", '["a"]', "[for o in terraform_data.x[*] : o.id]", "The module's `output.ids` fails:"),
        ("type = map(object({ id = number }))", "{ a = { id = 1 } }", "var.names[*].id", "The module's `output.ids`"),
        # With another argument, these modules would work.
        ("type = set(string)", '["a"]', 'terraform_data.x["b"].id', "This makes"),
        ("default = { z = 1 }", "{ b = 1 }", 'terraform_data.x["a"].id', "This makes"),
        ('default = { 80 = "http" }', '{ 22 = "ssh" }', "terraform_data.x[443].id", "This makes"),
        ("type = map(any)\n  default = { b = { id = 1 } }", "{ a = { id = 1 } }", "var.names[*].b", "This makes"),
        ("type = any", "{ a = { id = 1 } }", "var.names[*].id", "This makes"),
    ],
)
def test_an_argument_is_not_blamed_for_a_wrong_shape_in_the_module(splat_ls, variable, argument, use, start):
    splat_ls.write({"main.tf": CALL % f"names = {argument}", "m/main.tf": KEYED % (variable, use)})
    (finding,) = json.loads(splat_ls("check --format json main.tf").out)
    assert finding["message"].startswith(start)
    assert finding["severity"] == "warning"
    assert finding["location"] == {"row": 3, "column": 11}


def test_a_comment_at_the_argument_hides_a_wrong_shape_in_the_module(splat_ls):
    child = KEYED % ("type = set(string)", "terraform_data.x[*].id")
    splat_ls.write({"main.tf": CALL % 'names = ["a"]', "m/main.tf": child})
    assert splat_ls("check main.tf").status == 1
    splat_ls.write({"main.tf": CALL % 'names = ["a"] # splat-ls: ignore[map-splat]'})
    assert splat_ls("check main.tf").status == 0


def test_an_unknown_count_in_an_installed_module(splat_ls):
    record = {"Key": "m", "Source": "example/net/generic", "Version": "1.0.0", "Dir": ".terraform/modules/m"}
    child = 'resource "terraform_data" "a" {}\nresource "terraform_data" "b" { count = length(terraform_data.a.id) }\n'
    splat_ls.write(
        {
            "main.tf": 'module "m" { source = "example/net/generic" }\n',
            ".terraform/modules/modules.json": json.dumps({"Modules": [record]}),
            ".terraform/modules/m/main.tf": child,
        }
    )
    message = "The module's `terraform_data.b` fails: `count` must be known before apply"
    assert found(splat_ls) == [("warning", "count-unknown", message)]
    assert found(splat_ls, "--ignore type-mismatch") == [("warning", "count-unknown", message)]


@pytest.mark.parametrize(
    ("child", "code"), [(SWITCH, "fails-by-default"), (TYPO, "unknown-attribute"), (WRAPPER, "fails-by-default")]
)
def test_a_comment_but_no_entry_in_the_module_hides_the_finding_at_the_call(splat_ls, child, code):
    splat_ls.write({"main.tf": CALL % "", "m/main.tf": child % "", "m/m/main.tf": SWITCH.replace("false", "true") % ""})
    assert splat_ls("check main.tf").status == 1
    assert splat_ls(f"check main.tf --ignore {code}").status == 0
    splat_ls("check m --baseline old.json --update-baseline")
    assert splat_ls("check main.tf --baseline old.json").status == 1
    for comment in (f" # splat-ls: ignore[{code}]", " # splat-ls: ignore-file"):
        splat_ls.write({"m/main.tf": child % comment})
        assert splat_ls("check").status == 0


def test_an_ignored_finding_in_the_module_hides_no_other_failure(splat_ls):
    child = (
        TYPO % " # splat-ls: ignore" + 'variable "name" { default = null }\noutput "b" { value = upper(var.name) }\n'
    )
    splat_ls.write({"main.tf": CALL % "", "m/main.tf": child})
    assert [code for _, code, _ in found(splat_ls)] == ["fails-by-default"]


RULES = 'variable "v" { %s }\noutput "o" { value = [for rule in var.v : rule.port] }\n'


@pytest.mark.parametrize(
    ("argument", "options", "subject"),
    [
        ("v = { web = { port = 80 }, db = { prot = 5432 }, dns = { prot = 53 } }", "", '`v["db"]` makes'),
        ("v = [{ port = 80 }, { prot = 5432 }]", "", "`v[1]` makes"),
        ("v = [{ prot = 80 }, { prot = 5432 }]", "", "This makes"),
        ("v = { web = { port = 80 }, db = { prot = 5432 } }", "sensitive = true", "This makes"),
        ("v = var.from_tfvars", "", "With terraform.tfvars, this makes"),
    ],
)
def test_the_entry_to_blame_is_named_unless_it_may_be_secret(splat_ls, argument, options, subject):
    tfvars = "from_tfvars = { web = { port = 80 }, db = { prot = 5432 } }\n"
    caller = CALL % argument + 'variable "from_tfvars" {}\n'
    splat_ls.write({"main.tf": caller, "terraform.tfvars": tfvars, "m/main.tf": RULES % options})
    ((_, _, message),) = found(splat_ls)
    assert message.startswith(f"{subject} the module's `output.o` fail: ")


@pytest.mark.parametrize(
    ("argument", "subject"),
    [
        ('v = { a = { peer = "b" }, b = { peer = "b" }, c = { peer = "d" } }', '`v["c"]` makes'),
        ('v = { a = { peer = "b" }, b = { peer = "d" }, c = { peer = "c" } }', "This makes"),
    ],
)
def test_an_entry_that_refers_to_another_is_not_to_blame(splat_ls, argument, subject):
    child = 'variable "v" {}\noutput "o" { value = [for net in var.v : var.v[net.peer]] }\n'
    splat_ls.write({"main.tf": CALL % argument, "m/main.tf": child})
    ((_, _, message),) = found(splat_ls)
    assert message.startswith(subject)


def test_an_attribute_of_a_declared_object_is_no_entry(splat_ls):
    child = 'variable "v" { type = object({ on = bool, disk = optional(object({ size = number })) }) }\n'
    child += 'output "o" { value = var.v.on ? var.v.disk.size : 0 }\n'
    splat_ls.write({"main.tf": CALL % "v = { on = true, disk = null }", "m/main.tf": child})
    ((_, _, message),) = found(splat_ls)
    assert message.startswith("This makes")
