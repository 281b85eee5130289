"""After `for_each` has replaced `count`, repairs follow the `moved` blocks."""

import json

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.ide.update_references import broken_references
from tests.support.editor import Editor
from tests.support.findings import check
from tests.support.modules import module_of
from tests.support.moves import ADDRESS, moved, moves, spelled_out

MODULE = """
variable "size" { type = number }
variable "tiers" { type = map(string) }
variable "zones" { type = list(string) }
variable "usual" { default = ["a", "b"] }
variable "unsorted" { default = ["b", "a"] }
variable "hosts" { type = list(object({ name = string, on = bool })) }
resource "terraform_data" "x" {
  for_each = %s
  input    = { nics = [{ ip = "a" }] }
}
"""
MAP = "var.tiers"
LIST = "toset(var.zones)"
DEFAULT = "toset(var.usual)"
UNSORTED = "toset(var.unsorted)"
LOOP = "[for k in var.zones : X[k].id]"
VALUES = "values(X)[*].id"
DOUBT = "if the list has the old order"


def module(for_each, other_blocks, value):
    reader = f'resource "terraform_data" "reader" {{\n  count = 2\n  input = {value}\n}}\n'
    output = f'output "result" {{ value = {value} }}\n'
    return spelled_out(MODULE % for_each + (reader if "count.index" in value else output) + other_blocks)


def menu(for_each, other_blocks, value):
    """Returns the advice for `value`, best first. Each entry has the applicability, the code and any label."""
    finding, *_ = check(module(for_each, other_blocks, value))
    entries = [f"{fix.applicability.name.lower()} {fix.replacement}{fix.title_suffix}" for fix in finding.fixes]
    return [entry.replace(ADDRESS, "X") for entry in entries]


def first_replacement(for_each, other_blocks, value):
    finding, *_ = check(module(for_each, other_blocks, value))
    return finding.advice and finding.advice.replacement.replace(ADDRESS, "X")


@pytest.mark.parametrize("value", ["X[0].id", "X.0.id", "X.*.id[0]", "(X[*].id)[0]", "element(X[*].id, 0)"])
@pytest.mark.parametrize(
    ("for_each", "keys"),
    [
        (MAP, "b"),
        ("{ a = 1, b = 2 }", "b"),
        ('toset(["a", "b"])', "b"),
        ('toset(["a", "b"])', "b a"),
        ('toset(["c", "b"])', "b"),
        ('{ for o in [{ name = "a" }, { name = "b" }] : o.name => o }', "b a"),
        (DEFAULT, "b a"),
    ],
)
def test_a_move_names_the_key(for_each, keys, value):
    assert menu(for_each, moves(keys), value)[0].split()[1] == 'X["b"].id'


@pytest.mark.parametrize("value", ["X[0].id", "X.*.id[0]"])
@pytest.mark.parametrize(
    ("for_each", "keys", "key"),
    [
        (LIST, "b", "var.zones[0]"),
        (DEFAULT, "a", "var.usual[0]"),
        (DEFAULT, "c", "var.usual[0]"),
        ("{ for o in var.hosts : o.name => o }", "b", "var.hosts[0].name"),
        ('toset(["b", "a"])', "_ a", '"b"'),
    ],
)
def test_a_list_that_agrees_with_the_moves_names_the_key(for_each, keys, key, value):
    assert first_replacement(for_each, moves(keys), value) == f"X[{key}].id"


def test_an_index_matters_even_where_the_order_does_not():
    assert first_replacement(MAP, moves("b"), "toset([X.*.id[0]])") == 'X["b"].id'
    assert first_replacement(LIST, moves("b"), "toset([X.*.id[0]])") == "X[var.zones[0]].id"


@pytest.mark.parametrize(
    ("for_each", "other_blocks"),
    [
        (MAP, moved("terraform_data.bastion[0]", 'X["b"]')),
        (MAP, moved("X[0]", 'terraform_data.bastion["b"]')),
        (MAP, moved("X", 'X["b"]')),
        (MAP, moves("_ b")),
        (MAP, moves("b") + moved('X["b"]', "terraform_data.bastion")),
        ('toset(["a", "b"])', moves("_ a")),
        ('toset(["green", "blue"])', moves("bleu")),
    ],
)
def test_an_index_whose_key_is_in_doubt_gets_no_advice(for_each, other_blocks):
    assert first_replacement(for_each, other_blocks, "X[0].id") is None


@pytest.mark.parametrize(
    ("value", "repaired"),
    [("X.*.input[0].nics", 'X["b"].input.nics'), ("(X[*].input.nics[*].ip)[0][0]", '(X["b"].input.nics[*].ip)[0]')],
)
def test_the_steps_after_the_index_keep_their_meaning(value, repaired):
    text = module(MAP, moves("b"), value)
    (finding,) = check(text)
    assert apply_edits(text, finding.advice.edits) == module(MAP, moves("b"), repaired)


def test_try_hides_no_moved_key_that_does_not_exist():
    assert first_replacement('toset(["main"])', moves("this"), "try(X[0].id, null)") == 'X["main"].id'


@pytest.mark.parametrize(("tiers", "has_fix"), [("{ prod = 2 }", True), ("{ dev = 2 }", False)])
def test_try_hides_no_moved_key_that_an_environment_lacks(splat_ls, tiers, has_fix):
    environments = {"prod.tfvars": "tiers = { prod = 1 }\n", "dev.tfvars": f"tiers = {tiers}\n"}
    splat_ls.write({"main.tf": module(MAP, moves("prod"), "try(X[0].id, null)"), **environments})
    output = splat_ls("check --format concise").out
    assert "wrong-instance-key" in output
    assert ('["prod"]' in output) is has_fix


@pytest.mark.parametrize("for_each", ["toset([tostring(var.size)])", 'toset(var.size > 0 ? ["this"] : [])'])
@pytest.mark.parametrize("value", ["X[*].id", "[X[*].id]"])
def test_one_instance_has_no_order_to_keep(for_each, value):
    assert menu(for_each, moves("this"), value) == menu(for_each, "", value)


@pytest.mark.parametrize(
    ("value", "applicability"),
    [
        ("{ for id in X[*].id : id => true }", "unsafe"),
        ("toset([for id in X[*].id : upper(id)])", "unsafe"),
        ("{ for i, id in X[*].id : i => id }", "manual"),
        ('{ for id in X[*].id : "all" => id... }', "manual"),
    ],
)
def test_a_loop_can_discard_the_order(value, applicability):
    assert menu('toset(["a", "b"])', moves("b a"), value)[0].startswith(f"{applicability} {VALUES}")


BUILT = '{ for zone in var.zones : "net-${zone}" => zone }'


@pytest.mark.parametrize("value", ["element(X[*].id, 0)", "(X[*].id)[0]"])
def test_built_keys_that_agree_with_the_moves_keep_their_loop(value):
    assert menu(BUILT, moves("net-c net-a"), value)[0] == menu(BUILT, "", value)[0]


def test_the_loop_stays_if_an_environment_lacks_the_moved_key(splat_ls):
    environments = {"prod.tfvars": 'zones = ["c", "a"]\n', "dev.tfvars": 'zones = ["z", "y"]\n'}
    splat_ls.write({"main.tf": module(BUILT, moves("net-c net-a"), "X.*.id[0]"), **environments})
    assert "use `[for zone in var.zones" in splat_ls("check --format concise").out


@pytest.mark.parametrize("value", ["X[0].id", "X.*.id[0]"])
def test_a_move_to_a_key_that_is_gone_leaves_the_list_to_decide(value):
    assert first_replacement('toset(["new", "b"])', moves("old b"), value) == 'X["new"].id'


def test_values_stays_first_in_a_loop_that_makes_a_map():
    assert first_replacement(LIST, moves("b"), "{ for id in X[*].id : id => true }") == VALUES


def test_a_later_move_renames_the_key():
    assert first_replacement(MAP, moves("a") + moved('X["a"]', 'X["b"]'), "X[0].id") == 'X["b"].id'


def test_a_cycle_of_moves_still_gets_its_finding():
    cycle = moves("a") + moved('X["a"]', 'X["b"]') + moved('X["b"]', 'X["a"]')
    assert [finding.code for finding in check(module(MAP, cycle, "X[0].id"))] == ["wrong-instance-key"]


def test_a_move_in_json_counts():
    in_json = json.dumps({"moved": [{"from": "X[0]", "to": 'X["b"]'}]})
    assert first_replacement(MAP, f"#- moved.tf.json\n{in_json}", "X[0].id") == 'X["b"].id'


@pytest.mark.parametrize(
    ("environments", "key"), [(['["a", "b"]'], '"b"'), (['["a", "b"]', '["b", "a"]'], "var.zones[0]")]
)
def test_the_list_stays_if_one_environment_agrees(splat_ls, environments, key):
    files = {f"{number}.tfvars": f"zones = {zones}\n" for number, zones in enumerate(environments)}
    splat_ls.write({"main.tf": module(LIST, moves("b"), "X[0].id"), **files})
    assert f"use `{ADDRESS}[{key}].id`" in splat_ls("check --format concise").out


@pytest.mark.parametrize(("for_each", "value"), [("{ a = 1 }", "X[0].id"), ('toset(["a", "b"])', "X.*.id[0]")])
def test_a_move_that_confirms_an_unsafe_fix_keeps_it_automatic(for_each, value):
    assert menu(for_each, "", value)[0].startswith("unsafe ")
    assert menu(for_each, moves("a"), value)[0] == 'unsafe X["a"].id'


@pytest.mark.parametrize(
    ("value", "with_loop"),
    [
        ("X[*].id", LOOP),
        ("X.*.id", LOOP),
        ("[X[*].id]", LOOP),
        ('"IDs: ${X[*].id}"', f'join(", ", {LOOP})'),
        ('"IDs: ${X.id}"', f'join(", ", {LOOP})'),
        ('join(",", X.id)', LOOP),
        ("X.input.nics.ip", "flatten([for k in var.zones : X[k].input.nics[*].ip])"),
    ],
)
def test_a_move_puts_the_old_order_first(value, with_loop):
    assert first_replacement(LIST, moves("b"), value) == with_loop
    assert "values(X)" in first_replacement(LIST, "", value)


@pytest.mark.parametrize(
    ("other", "first"),
    [
        ("keys(X)", VALUES),
        ("values(X)[*].input", VALUES),
        ("[for o in X : o.input]", VALUES),
        ("keys(local.all)", VALUES),
        ("{ for k, o in X : k => o.input }", LOOP),
        ("length(keys(X))", LOOP),
        ("toset(values(X)[*].input)", LOOP),
        ("[for k in var.zones : X[k].input]", LOOP),
        ('keys(X["b"].input)', LOOP),
    ],
)
def test_values_stays_first_beside_a_list_that_is_sorted_by_key(other, first):
    other_blocks = moves("b") + f'locals {{ all = X }}\noutput "other" {{ value = {other} }}\n'
    assert first_replacement(LIST, other_blocks, "X[*].id") == first


@pytest.mark.parametrize("value", ["toset(X[*].id)", "zipmap(keys(X), X[*].id)"])
@pytest.mark.parametrize("for_each", [LIST, MAP])
def test_values_will_do_where_the_order_is_ignored(for_each, value):
    assert menu(for_each, moves("b a"), value)[0] == f"unsafe {VALUES}"


@pytest.mark.parametrize("value", ["X[*].id", "[X[*].id]", '"IDs: ${X[*].id}"', 'join(",", X.id)', "X.input.nics.ip"])
@pytest.mark.parametrize(("for_each", "keys"), [(MAP, "b a"), ("{ a = 1, b = 2 }", "b"), ('toset(["a", "b"])', "b a")])
def test_only_the_author_applies_another_order(for_each, keys, value):
    lists = [entry for entry in menu(for_each, moves(keys), value) if "values(X)" in entry or "[for " in entry]
    assert lists
    for entry in lists:
        assert entry.startswith("manual ")
        assert entry.endswith("(sorted by key)")


@pytest.mark.parametrize(("for_each", "keys"), [(MAP, "a b"), (MAP, "b"), ('toset(["b", "a"])', "a b")])
def test_values_is_automatic_if_the_moves_show_no_other_order(for_each, keys):
    assert menu(for_each, moves(keys), "X[*].id")[0] == f"unsafe {VALUES}"


@pytest.mark.parametrize(
    ("keys", "first"),
    [
        ("c b a", 'update [for k in ["c", "b", "a"] : X[k].id] (keeps the order)'),
        ("c _ b a", f'manual [for k in ["c", "b", "a"] : X[k].id] ({DOUBT})'),
        ("c gone b a", f'manual [for k in ["c", "b", "a"] : X[k].id] ({DOUBT})'),
        ("c b", 'update [for k in ["c", "b", "a"] : X[k].id] (keeps the order)'),
        ("b a", f'manual [for k in ["c", "b", "a"] : X[k].id] ({DOUBT})'),
        ("b c a", f"manual {VALUES} (sorted by key)"),
    ],
    ids=["same", "dropped", "dropped with its move", "appended", "inserted", "swapped"],
)
def test_a_literal_list_only_keeps_the_order_if_the_moves_agree(keys, first):
    assert menu('toset(["c", "b", "a"])', moves(keys), "X[*].id")[0] == first


def test_the_order_in_which_the_moves_are_written_does_not_matter():
    backwards = moved("X[1]", 'X["a"]') + moved("X[0]", 'X["b"]')
    assert menu(MAP, backwards, "X[*].id")[0] == f"manual {VALUES} (sorted by key)"


def test_a_fix_that_leaves_a_sorted_list_as_it_is_gets_no_warning_about_the_order():
    assert menu(MAP, moves("b a"), f'join(",", [{VALUES}])')[0] == f"unsafe {VALUES} (without the brackets)"


TAKES_POSITIONS = [
    "X[*].id",
    "[X[*].id]",
    "[X.id]",
    '"IDs: ${X[*].id}"',
    '"IDs: ${X.id}"',
    '["${X[*].id}/32"]',
    'join(",", X.id)',
    "X.input.nics.ip",
    "X.*.input.nics[var.size]",
    "X[count.index].id",
    "X.*.id[count.index]",
    "element(X[*].id, count.index)",
]


def fixes_with(code, for_each, other_blocks, value):
    finding, *_ = check(module(for_each, other_blocks, value))
    return [fix for fix in finding.menu if code in fix.replacement]


@pytest.mark.parametrize("value", TAKES_POSITIONS)
def test_positions_in_doubt_get_a_warning(value):
    fitting = fixes_with("var.usual", DEFAULT, moves("a b"), value)
    assert fitting
    assert not any(DOUBT in fix.title for fix in fitting)

    in_doubt = fixes_with("var.usual", DEFAULT, moves("b a"), value)
    assert [fix.replacement for fix in in_doubt] == [fix.replacement for fix in fitting]
    for fix in in_doubt:
        assert DOUBT in fix.advice()
        assert "keeps the order" not in fix.title
        assert not fix.applicability.is_opt_in


@pytest.mark.parametrize("value", TAKES_POSITIONS)
def test_wrong_positions_leave_values_to_the_author(value):
    assert fixes_with("var.unsorted", UNSORTED, moves("a b"), value) == []
    with_values = fixes_with("values(", UNSORTED, moves("a b"), value)
    assert with_values
    assert not any(fix.applicability.is_opt_in for fix in with_values)


@pytest.mark.parametrize(
    ("keys", "environments", "advice"),
    [
        ("b a", [], f"`{LOOP}` (keeps the order)"),
        ("b a", ['["a"]'], f"`{LOOP}` (keeps the order)"),
        ("b a", ['["b", "a", "new"]'], f"`{LOOP}` (keeps the order)"),
        ("b a", ['["b", "new", "a"]'], f"`{LOOP}` ({DOUBT})"),
        ("b a", ['["new", "b", "a"]'], f"`{LOOP}` ({DOUBT})"),
        ("b a", ['["new", "b", "a"]', '["b", "a"]'], f"`{LOOP}` (keeps the order)"),
        ("gone b a", ['["b", "a"]'], f"`{LOOP}` ({DOUBT})"),
        ("b a gone", ['["b", "a"]'], f"`{LOOP}` (keeps the order)"),
        ("80 443", ["[80, 443]"], f"`{LOOP}` (keeps the order)"),
        ("80 443", ["[22, 80, 443]"], f"`{LOOP}` ({DOUBT})"),
        ("b _ a", ['["b", "a"]'], f"`{LOOP}` ({DOUBT})"),
        ("b a", ['["a", "b"]', '["b", "a"]'], f"`{LOOP}` (keeps the order)"),
        ("b a", ['["a", "b"]'], f"`{LOOP}` ({DOUBT})"),
        ("b a", ['["a", "b"]', '["c"]'], f"`{LOOP}` ({DOUBT})"),
        ("a b", ['["b", "a"]'], f"`{VALUES}` (sorted by key)"),
        ("a b", ['["b", "a"]', '["a", "b"]'], f"`{LOOP}` (keeps the order)"),
    ],
)
def test_the_lists_with_the_moved_keys_decide(splat_ls, keys, environments, advice):
    files = {f"{number}.tfvars": f"zones = {zones}\n" for number, zones in enumerate(environments)}
    splat_ls.write({"main.tf": module(LIST, moves(keys), "X[*].id"), **files})
    assert spelled_out(f"help: Use {advice}\n") in splat_ls("check").out


@pytest.mark.parametrize(
    ("index", "first"),
    [(0, "update X[var.more[0]].id"), (1, 'update X["c"].id'), (3, f"manual X[var.more[3]].id ({DOUBT})")],
)
def test_only_an_index_with_a_move_needs_no_warning(index, first):
    other_blocks = moves("a c b") + 'variable "more" { default = ["a", "b", "c", "d"] }'
    assert menu("toset(var.more)", other_blocks, f"X[{index}].id")[0] == first


def test_a_shorter_list_confirms_no_index_of_a_list_in_doubt(splat_ls):
    environments = {"prod.tfvars": 'zones = ["c", "a", "b"]\n', "dev.tfvars": 'zones = ["b"]\n'}
    splat_ls.write({"main.tf": module(LIST, moves("b c a"), "X[0].id"), **environments})
    assert spelled_out('use `X["b"].id`') in splat_ls("check --format concise").out


def test_an_update_applies_a_first_fix_that_takes_no_position():
    other_blocks = moves("a c") + 'locals { names = ["a", "b", "c"] }\n'
    text = module("toset(local.names)", other_blocks, "{ for i, name in local.names : name => X[i].id }")
    update = broken_references(module_of(text), ADDRESS, tests={})
    assert apply_edits(text, update.edits["main.tf"]) == text.replace("[i]", "[name]")


def test_an_update_does_not_fall_back_on_values():
    text = module(UNSORTED, neighbor(UNSORTED, "a b"), "[X[*].id]")
    assert broken_references(module_of(text), ADDRESS, tests={}).fixed == 0


@pytest.mark.parametrize("value", ["X[*].id", "X", "[for o in X : o.id]", "[for i, o in X : i]"])
@pytest.mark.parametrize(("keys", "fixed"), [("a b", 2), ("b a", 1), ("b", 1)], ids=["fit", "in doubt", "shifted"])
def test_an_update_only_takes_positions_that_fit(keys, fixed, value):
    text = module(DEFAULT, moves(keys) + 'output "first" { value = X[0].id }\n', value)
    update = broken_references(module_of(text), ADDRESS, tests={})
    assert (update.fixed, update.total) == (fixed, 2)


def test_a_trigger_keeps_its_brackets_and_its_loop_in_doubt():
    watcher = 'resource "terraform_data" "watcher" { triggers_replace = [X[*].id] }\n'
    (finding,) = check(module(DEFAULT, moves("b a") + watcher, "1"))
    assert finding.advice.title == spelled_out(f"Use `[for k in var.usual : X[k].id]` ({DOUBT})")
    assert finding.advice.original == spelled_out("X[*].id")


def neighbor(for_each, keys):
    """Returns another block, and a move for each of the words in `keys`."""
    block = f'resource "terraform_data" "y" {{ for_each = {for_each} }}\n'
    return block + moves(keys).replace("X", "terraform_data.y")


@pytest.mark.parametrize(
    ("for_each", "other_blocks", "first"),
    [
        (LIST, neighbor(LIST, "b"), f"update {LOOP} (keeps the order)"),
        (LIST, neighbor("var.size > 0 ? toset(var.zones) : []", "b"), f"update {LOOP} (keeps the order)"),
        (LIST, neighbor("toset(local.z)", "b") + "locals { z = var.zones }", f"update {LOOP} (keeps the order)"),
        ("terraform_data.y", neighbor(LIST, "b"), f"update {LOOP} (keeps the order)"),
        (
            LIST,
            neighbor(LIST, "b") + 'output "y" { value = keys(terraform_data.y) }',
            f"update {LOOP} (keeps the order)",
        ),
        (LIST, neighbor(LIST, "b") + 'output "x" { value = keys(X) }', f"manual {VALUES} (sorted by key)"),
        (LIST, neighbor(DEFAULT, "b"), f"manual {VALUES} (sorted by key)"),
        (LIST, neighbor(LIST, ""), f"manual {VALUES} (sorted by key)"),
        (DEFAULT, neighbor(DEFAULT, "b a"), f"manual [for k in var.usual : X[k].id] ({DOUBT})"),
        (UNSORTED, neighbor(UNSORTED, "a b"), f"manual {VALUES} (sorted by key)"),
        (
            UNSORTED,
            neighbor(UNSORTED, "a b") + moves("b a"),
            "update [for k in var.unsorted : X[k].id] (keeps the order)",
        ),
        (MAP, neighbor(MAP, "b a"), f"unsafe {VALUES}"),
    ],
)
def test_blocks_over_one_list_share_their_old_order(for_each, other_blocks, first):
    assert menu(for_each, other_blocks, "X[*].id")[0] == first


@pytest.mark.parametrize("value", ["X[0].id", "X[count.index].id", "zipmap(var.unsorted, X[*].id)"])
def test_the_wrong_positions_of_another_block_only_cast_doubt(value):
    first = menu(UNSORTED, neighbor(UNSORTED, "a b"), value)[0]
    assert first.startswith("manual ")
    assert "var.unsorted" in first
    assert first.endswith(f"({DOUBT})")


def test_a_block_does_not_share_its_moved_keys():
    assert first_replacement(LIST, neighbor('{ for z in var.zones : "y-${z}" => z }', "y-b"), "X[0].id") == (
        "X[var.zones[0]].id"
    )


@pytest.mark.parametrize(("old", "new"), [("moved", "removed"), ("var.zones", "var.usual"), ("y[0]", "z[0]")])
def test_editing_another_block_over_the_list_updates_the_repair(tmp_path, old, new):
    editor = Editor(tmp_path)
    main = editor.open("main.tf", module(LIST, "", "X[*].id"))
    assert "values(" in main.findings[0]["message"]
    other = editor.open("other.tf", neighbor(LIST, "b"))
    assert "[for k in var.zones" in main.findings[0]["message"]
    other.replace(old, new)
    assert "values(" in main.findings[0]["message"]
    other.replace(new, old)
    assert "[for k in var.zones" in main.findings[0]["message"]


SWITCHED = "var.size > 1 ? { a = 1, b = 2 } : { a = 1 }"


@pytest.mark.parametrize(
    ("for_each", "keys", "value", "first"),
    [
        (SWITCHED, "a b", "element(X[*].id, 1)", VALUES),
        (SWITCHED, "_ b", "element(X[*].id, 1)", VALUES),
        (MAP, "a b", "element(X.*.id, 1)", VALUES),
        (UNSORTED, "a b", "element(X[*].id, 1)", VALUES),
        (LIST, "b a", "element(X[*].id, 1)", "X[element(var.zones, 1)].id"),
        (SWITCHED, "a b", "element(X[*].id, 0)", 'X["a"].id'),
        (SWITCHED, "a b", "X.*.id[1]", 'X["b"].id'),
        (SWITCHED, "b a", "element(X[*].id, 1)", 'X["a"].id'),
        ("{ a = 1, b = 2 }", "a b", "element(X[*].id, 1)", 'X["b"].id'),
        ("merge({ a = 1, b = 2 }, var.tiers)", "a b", "element(X[*].id, 1)", 'X["b"].id'),
        ('setunion(["a", "b"], var.zones)', "a b", "element(X[*].id, 1)", 'X["b"].id'),
        ("var.size > 1 ? { a = 1, b = 2 } : {}", "a b", "element(X[*].id, 1)", 'X["b"].id'),
        ("{ for k, v in { a = 1, b = 2 } : k => v if var.size > 1 }", "a b", "element(X[*].id, 1)", 'X["b"].id'),
        ("merge({ a = 1 }, var.tiers)", "a b", "element(X[*].id, 1)", VALUES),
        (MAP, "a _ c", "element(X[*].id, 2)", 'X["c"].id'),
        (MAP, "b a c", "element(X[*].id, 2)", 'X["c"].id'),
        ("var.size > 1 ? { a = 1, b = 2, c = 3 } : {}", "b c", "element(X[*].id, 1)", 'X["c"].id'),
    ],
)
def test_element_keeps_wrapping_around_if_values_has_the_order_of_the_moves(for_each, keys, value, first):
    assert first_replacement(for_each, moves(keys), value) == first


@pytest.mark.parametrize("environment", ["dev", "prod"])
@pytest.mark.parametrize(("new_key", "first"), [("d", VALUES), ("a", 'X["c"].id')])
def test_a_key_in_any_environment_can_shift_values(splat_ls, environment, new_key, first):
    files = dict.fromkeys(["dev.tfvars", "prod.tfvars"], "tiers = { b = 1, c = 2 }\n")
    files[f"{environment}.tfvars"] = f"tiers = {{ b = 1, c = 2, {new_key} = 3 }}\n"
    splat_ls.write({"main.tf": module(MAP, moves("b c"), "element(X[*].id, 1)"), **files})
    assert spelled_out(f"use `{first}`") in splat_ls("check --format concise").out


def test_a_sensitive_list_gives_no_literal_key():
    watcher = 'resource "terraform_data" "watcher" {\n  lifecycle { replace_triggered_by = [X[0]] }\n}\n'
    findings = check(module('toset([sensitive("hunter2"), "b"])', watcher, "1"))
    assert "wrong-instance-key" in [finding.code for finding in findings]
    assert not [fix for finding in findings for fix in finding.menu if "hunter2" in fix.replacement]


@pytest.mark.parametrize("loop", ["[for i, o in X : i]", "[for o in X : o.id]"])
def test_an_update_leaves_a_loop_whose_old_order_is_lost(loop):
    text = module('toset(["a", "b"])', moves("b a") + f'output "a" {{ value = {loop} }}\n', "X[0].id")
    update = broken_references(module_of(text), ADDRESS, tests={})
    assert (update.fixed, update.total) == (1, 2)
    assert apply_edits(text, update.edits["main.tf"]) == text.replace("[0].id", '["b"].id')


NODES = '{ for i in range(var.size) : "node-${i}" => i }'
LOWER = "{ for zone in var.zones : lower(zone) => zone }"


@pytest.mark.parametrize(
    ("for_each", "value", "repair"),
    [
        (NODES, "X[count.index].id", 'X["node-${count.index}"].id'),
        (NODES, "toset([X[count.index].id])", 'X["node-${count.index}"].id'),
        (NODES, "[for i in range(2) : X[i].id]", 'X["node-${i}"].id'),
        (NODES, "X[count.index % 2].id", '[for i in range(var.size) : X["node-${i}"]][count.index % 2].id'),
        ('{ for i, o in var.hosts : "web-${i + 1}" => o }', "X[count.index].id", 'X["web-${count.index + 1}"].id'),
        (
            '{ for i in range(1, var.size) : "node-${i}" => i }',
            "X[count.index].id",
            'X["node-${range(1, var.size)[count.index]}"].id',
        ),
        (
            '{ for i, o in var.hosts : "${o.name}-${i}" => o }',
            "X[count.index].id",
            'X["${var.hosts[count.index].name}-${count.index}"].id',
        ),
        (LOWER, "X[count.index].id", "X[lower(var.zones[count.index])].id"),
        (
            "{ for o in var.zones : md5(jsonencode({ o = o })) => o }",
            "X[count.index].id",
            "X[md5(jsonencode({ o = var.zones[count.index] }))].id",
        ),
        (LOWER, "X[count.index % 2].id", "X[lower(var.zones[count.index % 2])].id"),
        (LOWER, "[for zone in range(2) : X[zone].id]", "X[lower(var.zones[zone])].id"),
        (
            '{ for z in var.zones : join("-", [for t in var.usual : "${z}${t}"]) => z }',
            "[for t in range(2) : X[t].id]",
            '[for z in var.zones : X[join("-", [for t in var.usual : "${z}${t}"])]][t].id',
        ),
        (
            '{ for i, o in var.hosts : "web-${i}" => o if o.on }',
            "X[count.index].id",
            '[for i, o in var.hosts : X["web-${i}"] if o.on][count.index].id',
        ),
    ],
)
def test_a_position_among_built_keys(for_each, value, repair):
    assert menu(for_each, "", value)[0] == f"update {repair}"


def test_a_position_in_a_list_that_the_moves_contradict_is_left_to_the_author():
    assert menu('toset(["c", "b"])', moves("b"), "X[count.index].id") == [
        f'manual X[["c", "b"][count.index]].id ({DOUBT})'
    ]
    assert menu('toset(["c", "b"])', moves("b c"), "X[count.index].id") == [
        "manual values(X)[count.index].id (sorted by key)"
    ]


@pytest.mark.parametrize(
    ("old", "new", "advice"),
    [
        ('["b"]', '["c"]', 'X["c"].id'),
        ("[0]", "[1]", None),
        ("x[0]", "y[0]", None),
        ('x["b"]', 'y["b"]', None),
        ("moved", "removed", None),
    ],
)
def test_editing_a_move_updates_the_repair(tmp_path, old, new, advice):
    editor = Editor(tmp_path)
    main = editor.open("main.tf", module(MAP, "", "X[0].id"))
    message = f"`{ADDRESS}` uses `for_each`, so it has no `[0]`"
    assert [finding["message"] for finding in main.findings] == [message]
    move = editor.open("moved.tf", spelled_out(moves("b")))
    assert [finding["message"] for finding in main.findings] == [spelled_out(f'{message}: use `X["b"].id`')]

    start = move.text.index(old)
    move.edit((start, start + len(old), new))
    expected = spelled_out(f"{message}: use `{advice}`") if advice else message
    assert [finding["message"] for finding in main.findings] == [expected]


def test_a_new_list_of_keys_changes_the_repair_in_an_open_file(tmp_path):
    editor = Editor(tmp_path)
    main = editor.open("main.tf", module(LIST, moves("b"), "X[*].id"))
    other = editor.open("other.tf", spelled_out('output "names" { value = keys(X["b"]) }\n'))
    assert "[for k in var.zones" in main.findings[0]["message"]
    other.replace('["b"]', "")
    assert "values(" in main.findings[0]["message"]
