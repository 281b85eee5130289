"""The engine applies a module with `count`. With `for_each` and our repairs, its plan changes nothing."""

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.ide.update_references import broken_references
from splat_ls.lint.fixes.fix import compatible
from tests.support.findings import check, codes
from tests.support.modules import module_of
from tests.support.moves import ADDRESS, moved, moves, spelled_out
from tests.support.terraform import outputs, plan_errors, plan_without_failing, write

pytestmark = pytest.mark.engine

VARIABLES = """
variable "zones" {
  type    = list(string)
  default = ["c", "a", "b"]
}
variable "tiers" { default = { a = 1, b = 2, c = 3 } }
variable "size" { default = 12 }
variable "users" { default = ["Cy", "Al", "Bo"] }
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
        ("{ for user in var.users : lower(user) => user }", "cy al bo", INDEXES + LISTS + POSITIONS),
    ],
    ids=["list", "other default", "other literal", "map", "built keys", "computed keys"],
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
    assert "reverse the move" in finding.message
    assert planned_actions(tmp_path, spelled_out(counted + moved('X["a"]', "X[0]"))) == {"no-op"}


@pytest.mark.parametrize(
    ("repetition", "source", "target", "finished"),
    [
        ("count = 1", "X[0]", 'X["a"]', "for_each = { a = 1 }"),
        ("count = 1", "X[0]", "X", ""),
        ("for_each = { a = 1 }", 'X["a"]', "X[0]", "count = 1"),
        ("for_each = { a = 1 }", 'X["a"]', "X", ""),
    ],
)
def test_a_move_from_a_live_instance_fails_until_the_change_is_finished(tmp_path, repetition, source, target, finished):
    write(tmp_path, {"main.tf": BLOCK % repetition})
    outputs(tmp_path)
    halfway = spelled_out(BLOCK % repetition + moved(source, target))
    (finding,) = check(halfway)
    assert "Finish changing it" in finding.message
    write(tmp_path, {"main.tf": halfway})
    assert [error["summary"] for error in plan_errors(tmp_path)] == ["Moved object still exists"]
    assert planned_actions(tmp_path, spelled_out(BLOCK % finished + moved(source, target))) == {"no-op"}


def test_a_move_from_a_key_that_is_gone_destroys_its_object(tmp_path):
    write(tmp_path, {"main.tf": BLOCK % "for_each = { old = 1 }"})
    outputs(tmp_path)
    text = spelled_out(BLOCK % "for_each = { new = 1 }" + moved('X["old"]', "X[0]"))
    (finding,) = check(text)
    assert "destroys" in finding.message
    assert "delete" in planned_actions(tmp_path, text)


def apply_with_count(folder, text):
    """Applies a module in which `X` has three instances, and returns its outputs."""
    write(folder, {"main.tf": spelled_out(VARIABLES + BLOCK % "count = 3" + text)})
    return outputs(folder)


def test_an_update_leaves_the_positions_that_would_replace_resources(tmp_path):
    apply_with_count(tmp_path, POSITIONS)
    text = spelled_out(VARIABLES + BLOCK % "for_each = toset(var.zones)" + moves("b c a") + POSITIONS)
    assert broken_references(module_of(text), ADDRESS, tests={}).fixed == 0
    assert "delete" in planned_actions(tmp_path, with_first_fixes(text))


def test_values_keeps_the_order_of_a_list_that_was_sorted(tmp_path):
    readers = INDEXES + LISTS + POSITIONS
    old_outputs = apply_with_count(tmp_path, readers)
    text = spelled_out(VARIABLES + BLOCK % "for_each = toset(var.zones)" + moves("a b c") + readers)
    assert planned_actions(tmp_path, with_first_fixes(text)) == {"no-op"}
    assert outputs(tmp_path) == old_outputs


@pytest.mark.parametrize("keys", ["c a b", "a b c"], ids=["list", "sorted list"])
def test_a_block_without_moves_stays_paired(tmp_path, keys):
    names = 'resource "terraform_data" "names" {\n  for_each = toset(var.zones)\n  input = each.key\n}\n'
    pairs = 'output "names" { value = terraform_data.names[*].input }\noutput "ids" { value = X[*].id }\n'
    old_ids = apply_with_count(tmp_path, 'output "ids" { value = X[*].id }\n')["ids"]
    text = spelled_out(VARIABLES + BLOCK % "for_each = toset(var.zones)" + moves(keys) + names + pairs)
    write(tmp_path, {"main.tf": with_first_fixes(text)})
    assert outputs(tmp_path) == {"names": keys.split(), "ids": old_ids}


@pytest.mark.parametrize("size", [1, 2])
def test_element_still_wraps_around(tmp_path, size):
    reader = f'variable "size" {{ default = {size} }}\noutput "id" {{ value = element(X[*].id, 1) }}\n'
    write(tmp_path, {"main.tf": spelled_out(BLOCK % "count = var.size" + reader)})
    old_outputs = outputs(tmp_path)
    keyed = BLOCK % "for_each = var.size > 1 ? { a = 1, b = 2 } : { a = 1 }" + moves("a b")
    assert planned_actions(tmp_path, with_first_fixes(spelled_out(keyed + reader))) == {"no-op"}
    assert outputs(tmp_path) == old_outputs


@pytest.mark.parametrize("for_each", ["toset(var.zones)", "X"])
def test_a_reader_that_has_changed_too_keeps_its_objects(tmp_path, for_each):
    reader = """
resource "terraform_data" "y" {
  %s
  triggers_replace = [X[count.index].id, var.zones[count.index], count.index]
}
"""
    apply_with_count(tmp_path, reader % "count = 3")
    both_moves = moves("c a b") + moves("c a b").replace("X", "terraform_data.y")
    text = VARIABLES + BLOCK % "for_each = toset(var.zones)" + reader % f"for_each = {for_each}" + both_moves
    assert planned_actions(tmp_path, with_first_fixes(spelled_out(text))) == {"no-op"}


def test_a_set_of_numbers_gets_one_instance_for_each_number(tmp_path):
    rules = 'variable "rules" { default = [{ port = 80 }, { port = 443 }, { port = 80 }] }\n'
    block = BLOCK % "for_each = toset(var.rules[*].port)\n  input = each.key == 80"
    result = 'output "is_http" { value = { for port, o in X : port => o.input } }\n'
    write(tmp_path, {"main.tf": with_first_fixes(spelled_out(rules + block + result))})
    assert outputs(tmp_path) == {"is_http": {"80": True, "443": False}}


def test_coalesce_keeps_an_empty_splat(tmp_path):
    result = 'output "ids" { value = coalesce(X[*].id, var.zones) }\n'
    text = spelled_out(VARIABLES + BLOCK % "count = var.size > 20 ? 1 : 0" + result)
    assert codes(text) == ["splat-in-try"]
    write(tmp_path, {"main.tf": text})
    assert outputs(tmp_path) == {"ids": []}


def with_one_update(text):
    """Returns `text` after "Update all references" for the block `X`, which may leave some references."""
    return apply_edits(text, broken_references(module_of(text), ADDRESS, tests={}).edits.get("main.tf", ()))


@pytest.mark.parametrize(("keys", "actions"), [("c a", {"no-op", "create"}), ("a b", None)], ids=["end", "front"])
def test_an_update_only_takes_the_positions_of_a_list_that_grows_at_its_end(tmp_path, keys, actions):
    write(tmp_path, {"main.tf": BLOCK % "count = 2\n  triggers_replace = count.index"})
    outputs(tmp_path)
    keyed = BLOCK % "for_each = toset(var.zones)\n  triggers_replace = count.index"
    text = spelled_out(VARIABLES + keyed + moves(keys))
    if actions:
        assert planned_actions(tmp_path, with_one_update(text)) == actions
    else:
        assert with_one_update(text) == text
        assert "delete" in planned_actions(tmp_path, with_first_fixes(text))


@pytest.mark.parametrize("is_typed", [True, False])
def test_a_key_only_replaces_a_number_of_known_type(tmp_path, is_typed):
    type_ = "type = list(object({ port = number }))" if is_typed else ""
    rules = f'variable "rules" {{\n  {type_}\n  default = [{{ port = 443 }}]\n}}\n'
    block = BLOCK % "for_each = { for o in var.rules : o.port => 1 }\n  input = var.rules[count.index].port == 443"
    text = spelled_out(rules + block + 'output "is_https" { value = X["443"].input }\n')
    assert (with_first_fixes(text) != text) is is_typed
    write(tmp_path, {"main.tf": with_first_fixes(text).replace("var.rules[count.index].port", "each.key")})
    assert outputs(tmp_path) == {"is_https": is_typed}


def test_a_position_is_no_key(tmp_path):
    reader = 'resource "terraform_data" "y" {\n  for_each = toset(var.zones)\n  input = X[count.index].id\n}\n'
    text = spelled_out(VARIABLES + BLOCK % "for_each = var.tiers" + reader)
    assert with_first_fixes(text) == text
    write(tmp_path, {"main.tf": text.replace("count.index", "index(var.zones, each.value)")})
    assert {error["summary"] for error in plan_errors(tmp_path)} == {"Invalid index"}


def test_numbers_as_keys_would_give_an_old_index_another_instance(tmp_path):
    result = 'output "second" { value = X[1].input }\n'
    text = spelled_out(result + BLOCK % "for_each = toset([1, 2, 3])\n  input = each.value")
    assert not any("o => o" in fix.replacement for finding in check(text) for fix in finding.menu)
    write(tmp_path, {"main.tf": text.replace("toset([1, 2, 3])", "{ for o in toset([1, 2, 3]) : o => o }")})
    assert outputs(tmp_path) == {"second": 1}
