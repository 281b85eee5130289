"""The engine applies a module. After a typo, its plan destroys a resource. After our fix, it changes nothing."""

import pytest

from tests.support.terraform import outputs, plan_without_failing
from tests.support.tfvars_findings import findings

pytestmark = pytest.mark.engine

CHILD = {"net/main.tf": 'resource "terraform_data" "this" {}\n'}
SINGLE = 'resource "terraform_data" "%s" {}\n'
REPEATED = 'resource "terraform_data" "subnet" { %s }\n'
CALL = 'module "%s" {\n  source = "./net"\n  %s\n}\n'
MOVED = "moved {\n  from = %s\n  to   = %s\n}\n"
KEYS = 'for_each = toset(["west"])'
AUDIT = 'variable "audit" { default = false }\nresource "terraform_data" "log" { count = var.audit ? 1 : 0 }\n'


def actions(splat_ls):
    return {action for change in plan_without_failing(splat_ls.folder, {}) for action in change["change"]["actions"]}


def apply_fix(splat_ls, finding):
    (edit,) = finding["fix"]["edits"]
    lines = splat_ls.read(finding["filename"]).split("\n")
    row = edit["location"]["row"] - 1
    before = lines[row][: edit["location"]["column"] - 1]
    after = lines[row][edit["end_location"]["column"] - 1 :]
    lines[row] = before + edit["content"] + after
    splat_ls.write({finding["filename"]: "\n".join(lines)})


def check_typo(splat_ls, old, new, code):
    splat_ls.write(old)
    outputs(splat_ls.folder)
    splat_ls.write(new)
    assert "delete" in actions(splat_ls)

    (finding,) = findings(splat_ls)
    assert finding["code"] == code
    apply_fix(splat_ls, finding)
    assert actions(splat_ls) == {"no-op"}


@pytest.mark.parametrize(
    ("old", "new", "source", "target"),
    [
        (SINGLE % "old", SINGLE % "gateway", "terraform_data.old", "terraform_data.gatewya"),
        (REPEATED % "count = 1", REPEATED % KEYS, "terraform_data.subnet[0]", 'terraform_data.subnet["wset"]'),
        (REPEATED % "", REPEATED % KEYS, "terraform_data.subnet", 'terraform_data.subnet["West"]'),
        (CALL % ("old", ""), CALL % ("network", ""), "module.old", "module.netwrok"),
        (CALL % ("net", "count = 1"), CALL % ("net", KEYS), "module.net[0]", 'module.net["wset"]'),
        (SINGLE % "this", CALL % ("network", ""), "terraform_data.this", "module.netwrok.terraform_data.this"),
    ],
    ids=["name", "key", "first key", "module", "key of a module", "into a module"],
)
def test_the_target_of_a_move(splat_ls, old, new, source, target):
    check_typo(splat_ls, {**CHILD, "main.tf": old}, {"main.tf": new + MOVED % (source, target)}, "moved-typo")


@pytest.mark.parametrize(
    ("name", "text"), [("terraform.tfvars", "audit = true\n"), ("a.auto.tfvars.json", '{"audit": true}')]
)
def test_a_name_in_tfvars(splat_ls, name, text):
    check_typo(splat_ls, {"main.tf": AUDIT, name: text}, {name: text.replace("audit", "audti")}, "ignored-attribute")
