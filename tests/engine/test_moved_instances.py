"""The engine applies a module with `count`. With `for_each` and our repairs, its plan changes nothing."""

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.ide.update_references import broken_references
from splat_ls.lint.fixes.fix import compatible
from tests.support.findings import check, codes
from tests.support.modules import module_of
from tests.support.moves import ADDRESS, moved, moves, spelled_out
from tests.support.terraform import outputs, plan_without_failing, write

pytestmark = pytest.mark.engine

VARIABLES = """
variable "zones" {
  type    = list(string)
  default = ["c", "a", "b"]
}
variable "tiers" { default = { a = 1, b = 2, c = 3 } }
variable "size" { default = 12 }
"""
BLOCK = 'resource "terraform_data" "x" {\n  %s\n}\n'
INDEXES = """
resource "terraform_data" "picker" {
  triggers_replace = [X[0].id, X.*.id[1], element(X[*].id, 2), (X[*].id)[0]]
  lifecycle { replace_triggered_by = [X[1].id] }
}
"""
LISTS = """
output "ids" { value = X[*].id }
resource "terraform_data" "store" { input = join(",", X[*].id) }
"""
POSITIONS = """
resource "terraform_data" "disk" {
  count            = length(X)
  triggers_replace = [X[count.index].id, X[(count.index + 1) % 3].id]
}
"""
NODES = " ".join(f"node-{number}" for number in range(12))


def with_first_fixes(text):
    return apply_edits(text, compatible(finding.advice for finding in check(text)))


def with_updated_references(text):
    update = broken_references(module_of(text), ADDRESS, tests={})
    assert update.fixed == update.total
    return apply_edits(text, update.edits["main.tf"])


def planned_actions(folder, text):
    changes = plan_without_failing(folder, {"main.tf": text})
    assert (folder / "main.tf").exists(), "The plan has failed."
    return {action for change in changes for action in change["change"]["actions"]}


@pytest.mark.parametrize("repair", [with_first_fixes, with_updated_references])
@pytest.mark.parametrize(
    ("for_each", "keys", "readers"),
    [
        ("toset(var.zones)", "c a b", INDEXES + LISTS + POSITIONS),
        ("toset(var.zones)", "b c a", INDEXES),
        ('toset(["a", "b", "c"])', "c a b", INDEXES),
        ("var.tiers", "c a b", INDEXES),
        ('{ for i in range(var.size) : "node-${i}" => i }', NODES, INDEXES + LISTS + POSITIONS),
    ],
    ids=["list", "other default", "other literal", "map", "built keys"],
)
def test_the_repairs_keep_every_object(tmp_path, for_each, keys, readers, repair):
    counted = BLOCK % f"count = {len(keys.split())}"
    write(tmp_path, {"main.tf": spelled_out(VARIABLES + counted + readers)})
    old_outputs = outputs(tmp_path)

    keyed = BLOCK % f"for_each = {for_each}" + moves(keys)
    repaired = repair(spelled_out(VARIABLES + keyed + readers))
    assert planned_actions(tmp_path, repaired) == {"no-op"}
    assert outputs(tmp_path) == old_outputs


@pytest.mark.parametrize("is_applied", [True, False], ids=["applied", "not applied"])
@pytest.mark.parametrize(
    ("old_repetition", "old_target", "repetition", "target"),
    [
        ("count = 1", "X[0]", "", "X"),
        ("count = 1", "X[0]", 'for_each = toset(["a"])', 'X["a"]'),
        ('for_each = toset(["a"])', 'X["a"]', "", "X"),
        ('for_each = toset(["a"])', 'X["a"]', "count = 1", "X[0]"),
    ],
)
def test_a_second_move_keeps_the_object(tmp_path, old_repetition, old_target, repetition, target, is_applied):
    write(tmp_path, {"main.tf": 'resource "terraform_data" "old" {}\n'})
    outputs(tmp_path)
    first_move = moved("terraform_data.old", old_target)
    if is_applied:
        write(tmp_path, {"main.tf": spelled_out(BLOCK % old_repetition + first_move)})
        outputs(tmp_path)

    impossible = spelled_out(BLOCK % repetition + first_move)
    assert codes(impossible) == ["moved-typo"]
    assert "delete" in planned_actions(tmp_path, impossible)

    repaired = impossible + spelled_out(moved(old_target, target))
    assert codes(repaired) == []
    assert planned_actions(tmp_path, repaired) == {"no-op"}


@pytest.mark.parametrize("old_block", [BLOCK % "count = 1", BLOCK % 'for_each = toset(["a"])'], ids=["index", "key"])
def test_a_swapped_move_keeps_the_object_of_a_block_that_has_changed_back(tmp_path, old_block):
    write(tmp_path, {"main.tf": old_block})
    outputs(tmp_path)
    counted = BLOCK % "count = 1"
    (finding,) = check(spelled_out(counted + moved("X[0]", 'X["a"]')))
    assert finding.message.endswith("swap `from` and `to`")
    assert planned_actions(tmp_path, spelled_out(counted + moved('X["a"]', "X[0]"))) == {"no-op"}
