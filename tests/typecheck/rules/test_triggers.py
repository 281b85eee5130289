"""`wrong-instance-key` in `replace_triggered_by`. With `-m engine`, the engine confirms each verdict and repair."""

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.ide.update_references import broken_references
from tests.support.findings import check, codes
from tests.support.modules import module_of
from tests.support.moves import ADDRESS, moves, spelled_out
from tests.support.terraform import plan_errors, write
from tests.support.tfvars_findings import findings

MODULE = """
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "x" {
  %s
}
resource "terraform_data" "watcher" {
  %s
  lifecycle { replace_triggered_by = [%s] }
}
"""
COUNT = "count = 2"
KEYS = 'for_each = toset(["b", "a"])'
ZONES = "for_each = toset(var.zones)"
MOVED = ZONES + "\n}\n" + moves("b").removesuffix("}\n")

WRONG = [
    (KEYS, "", "X[0]", 'X["b"]'),
    (KEYS, "", "X[1].id", 'X["a"].id'),
    (KEYS, "", "X.a.id", 'X["a"].id'),
    (KEYS, "", 'X["c"]', None),
    (KEYS, "", "X.id", None),
    (KEYS, KEYS, "X.id", "X[each.key].id"),
    (KEYS, COUNT, "X[count.index].id", None),
    (ZONES, "", "X[0]", None),
    (ZONES, COUNT, "X[count.index]", None),
    (MOVED, "", "X[0].id", 'X["b"].id'),
    ('for_each = { for i in range(2) : "node-${i}" => i }', COUNT, "X[count.index]", None),
    ('for_each = toset(["0", "1"])', COUNT, "X[count.index]", None),
    (COUNT, "", "X[2]", None),
    (COUNT, "", 'X["0"]', None),
    (COUNT, "", "X.id", None),
    (COUNT, COUNT, "X.id", "X[count.index].id"),
    (COUNT, KEYS, "X[each.key]", None),
    ("count = 1", "", "X.id", "X[0].id"),
    ("", "", "X[0].id", "X.id"),
    ("", "", 'X["id"]', "X.id"),
    ("", "count = 1", "X[count.index]", "X"),
    ("", KEYS, "X[each.key]", "X"),
]
RIGHT = [
    (KEYS, "", "X"),
    (KEYS, "", 'X["a"].id'),
    (ZONES, ZONES, "X[each.key].id"),
    (KEYS, "count = 0", "X[0]"),
    (COUNT, "count = 0", "X.id"),
    (COUNT, "", "X[1].id"),
    (COUNT, COUNT, "X[count.index]"),
    ("", "", "X.id"),
    ("input = [1]", "", "X.input[0]"),
]


def module(block, watcher, trigger):
    return spelled_out(MODULE % (block, watcher, trigger))


@pytest.mark.parametrize(("block", "watcher", "trigger", "repair"), WRONG)
def test_a_wrong_trigger(block, watcher, trigger, repair):
    (finding,) = check(module(block, watcher, trigger))
    assert (finding.code, finding.origin) == ("wrong-instance-key", ADDRESS)
    assert finding.replacement == (repair and spelled_out(repair))
    assert finding.best_fix is None


@pytest.mark.parametrize(("block", "watcher", "trigger"), RIGHT)
def test_a_right_trigger(block, watcher, trigger):
    assert codes(module(block, watcher, trigger)) == []


def test_a_splat_only_gets_its_own_finding():
    assert codes(module(KEYS, "", "X[0].input[*].id")) == ["invalid-splat"]


@pytest.mark.parametrize(("zones", "has_fix"), [('["b"]', True), ("[]", True), ('["c"]', False)])
def test_a_key_has_to_exist_in_each_environment(splat_ls, zones, has_fix):
    environments = {"prod.tfvars": 'zones = ["b", "a"]\n', "dev.tfvars": f"zones = {zones}\n"}
    splat_ls.write({"main.tf": module(MOVED, "", "X[0]"), **environments})
    (finding,) = findings(splat_ls)
    assert (finding["fix"] is not None) is has_fix


OVERRIDES = [("X[0]", 'X["a"]', False), ('X["a"]', "X[0]", True)]


def with_override(trigger, overriding):
    override = f'resource "terraform_data" "watcher" {{\n  lifecycle {{ replace_triggered_by = [{overriding}] }}\n}}\n'
    return {"main.tf": module(KEYS, "", trigger), "override.tf": spelled_out(override)}


@pytest.mark.parametrize(("trigger", "overriding", "works"), OVERRIDES)
def test_the_triggers_of_an_override_do_not_count(splat_ls, trigger, overriding, works):
    splat_ls.write(with_override(trigger, overriding))
    assert (findings(splat_ls) == []) is works


@pytest.mark.engine
@pytest.mark.parametrize(("trigger", "overriding", "works"), OVERRIDES)
def test_the_engine_ignores_the_triggers_of_an_override(tmp_path, trigger, overriding, works):
    write(tmp_path, with_override(trigger, overriding))
    assert (plan_errors(tmp_path) == []) is works


def plans(folder, text):
    write(folder, {"main.tf": text})
    return not plan_errors(folder)


@pytest.mark.engine
@pytest.mark.parametrize(("block", "watcher", "trigger"), [case[:3] for case in WRONG] + RIGHT)
def test_the_engine_agrees_and_takes_every_fix(tmp_path, block, watcher, trigger):
    text = module(block, watcher, trigger)
    found = check(text)
    assert plans(tmp_path, text) == (not found)
    for finding in found:
        for fix in finding.menu:
            assert plans(tmp_path, apply_edits(text, fix.edits)), fix.title


@pytest.mark.parametrize(
    ("watcher", "triggers", "updated", "title"),
    [
        ("", "X[0], X", 'X["b"], X', "Update all 2 references"),
        (COUNT, "X[0].id, X[count.index]", 'X["b"].id, X[count.index]', "Update 2 of 3 references"),
        (ZONES, "X[count.index]", "X[each.key]", "Update all 2 references"),
    ],
)
def test_an_update_repairs_triggers_and_counts_the_others(watcher, triggers, updated, title):
    output = 'output "id" { value = terraform_data.x[%s].id }\n'
    text = module(MOVED, watcher, triggers) + output % "0"
    update = broken_references(module_of(text), ADDRESS, tests={})
    assert update.title == f"{title} to `{ADDRESS}`"
    assert apply_edits(text, update.edits["main.tf"]) == module(MOVED, watcher, updated) + output % "var.zones[0]"
