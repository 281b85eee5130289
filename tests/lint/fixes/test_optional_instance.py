"""The repairs for the readers of a block `X` with `count = var.on ? 1 : 0`."""

import re
from pathlib import Path

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.ide.update_references import broken_references
from tests.support.findings import files_of, findings_of
from tests.support.modules import module_of
from tests.support.optional_blocks import RESOURCE, SWITCH, action_with, applied, files_with, menu

OUTPUT = 'output "a" {\n  value = %s\n}\n'
SINGLE = 'resource "terraform_data" "a" {\n  input = %s\n}\n'
SAME_SWITCH = f'resource "terraform_data" "a" {{\n  {SWITCH}\n  input = %s\n}}\n'
OTHER_SWITCH = 'resource "terraform_data" "a" {\n  count = var.other ? 1 : 0\n  input = %s\n}\n'
KEYED = 'resource "terraform_data" "a" {\n  for_each = toset(["a"])\n  input = %s\n}\n'
DYNAMIC = 'resource "other_thing" "a" {\n  dynamic "rule" {\n    for_each = %s\n    content {}\n  }\n}\n'
LOCAL = "locals {\n  a = %s\n}\n"
CALL = 'module "a" {\n  source = "./list"\n  ids    = %s\n}\n'
CHILD_OUTPUT = '#- list/main.tf\nvariable "ids" { type = list(string) }\n' + OUTPUT
ENABLED = RESOURCE.replace(SWITCH, "lifecycle { enabled = var.on }")
OFF_IN_DEV = "#- envs/dev.tfvars\non = false\n#- envs/prod.tfvars\non = true\n"
OFF_IN_TEST = OFF_IN_DEV.replace("dev", "test")
WITHOUT_BRACKETS = "Use `X[*].id` without the brackets (empty while off)"


def short(text):
    return text.replace("terraform_data.x", "X")


def titles(text, source=RESOURCE):
    return [short(action.title) for action in menu(files_with(text, source)) if action.title.startswith("Use")]


@pytest.mark.parametrize(
    ("reader", "old", "new"),
    [
        (SAME_SWITCH, "X.id", "X[0].id"),
        (SAME_SWITCH, "[X.id]", "[X[0].id]"),
        (SAME_SWITCH, "[X[count.index].id, X.id]", "[X[count.index].id, X[count.index].id]"),
        (OTHER_SWITCH, '"id-${X.id}"', '"id-${X[0].id}"'),
        (KEYED, '[X.id, "vpn"]', '[X[0].id, "vpn"]'),
        (SINGLE, "var.other ? X.id : null", "var.other ? X[0].id : null"),
        (SINGLE, 'try(X.id, "none")', 'try(X[0].id, "none")'),
        (OUTPUT, "X.id", "one(X[*].id)"),
        (OUTPUT, "{ id = X.id }", "{ id = one(X[*].id) }"),
        (OUTPUT, "[X.id]", "X[*].id"),
        (OUTPUT, 'concat([X.id], ["vpn"])', 'concat(X[*].id, ["vpn"])'),
        (OUTPUT, 'formatlist("%s:6379", [X.id])', 'formatlist("%s:6379", X[*].id)'),
        (OUTPUT, "merge({ a = 1 }, { id = X.id })", "merge({ a = 1 }, { id = one(X[*].id) })"),
        (LOCAL + OUTPUT % "local.a", "X.id", "one(X[*].id)"),
        (LOCAL + OUTPUT % "length(local.a)", "[X.id]", "X[*].id"),
        (OUTPUT, 'contains([X.id], "a")', 'contains(X[*].id, "a")'),
        (DYNAMIC, "[X.id]", "X[*].id"),
        (LOCAL + SAME_SWITCH % 'join(",", local.a)', "[X.id]", "X[*].id"),
        (CALL + CHILD_OUTPUT % "length(var.ids)", "[X.id]", "X[*].id"),
        # The author has to decide what these get while `X` is off.
        (SINGLE, "X.id", None),
        (SINGLE, "[X.id]", None),
        (SINGLE, "{ id = X.id }", None),
        (SINGLE, 'coalesce(X.id, "none")', None),
        (OUTPUT, '"id-${X.id}"', None),
        (OUTPUT, '[X.id, "vpn"]', None),
        (OUTPUT, '[for name in ["a"] : X.id]', None),
        (OUTPUT, "jsonencode({ id = X.id })", None),
        (OUTPUT, 'X.id != ""', None),
        (OUTPUT, 'contains(["a"], X.id)', None),
        (OUTPUT, '"a/${join(",", [X.id])}/b"', None),
        (OUTPUT, 'join(",", formatlist("%s:6379", [X.id]))', None),
        (OUTPUT, 'join(",", [for id in [X.id] : upper(id)])', None),
        (OUTPUT, '"%{for id in [X.id]}${id}%{endfor}"', None),
        (CALL + CHILD_OUTPUT % 'join(",", var.ids)', "[X.id]", None),
        (CALL + OUTPUT % 'join(",", module.a.a)' + CHILD_OUTPUT % "var.ids", "[X.id]", None),
        (LOCAL + OUTPUT % 'try(local.a, "none")', "X.id", None),
        (LOCAL + OUTPUT % 'try(local.a, { id = "none" })', "tomap({ id = X.id })", None),
        (LOCAL + OUTPUT % "local.a[0]", 'concat([X.id], ["vpn"])', None),
        (LOCAL + OUTPUT % '[local.a, "vpn"]', "X.id", None),
        (LOCAL + OUTPUT % '"id-${local.a}"', "X.id", None),
        (LOCAL + OUTPUT % "local.a.names", "X.input", None),
        (LOCAL + OUTPUT % "local.a" + SINGLE % "local.a", "X.id", None),
    ],
)
def test_bulk_edits(splat_ls, reader, old, new):
    files = files_with(reader % old)
    expected = files_of(reader % (new or old))["main.tf"]
    update = broken_references(module_of(files), "terraform_data.x", tests={})
    assert short(apply_edits(files["main.tf"], update.edits.get("main.tf", ()))) == expected
    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert short(splat_ls.read("main.tf")) == expected
    assert splat_ls("check").status == (0 if new else 1)


@pytest.mark.parametrize(
    ("source", "uses", "value"),
    [
        (RESOURCE, ["X.id", "X.input"], "null"),
        (RESOURCE, ["[X.id]", "[X.input]"], "an empty list"),
        (RESOURCE, ["[X.id]", "X.id"], "null or an empty list"),
        (ENABLED, ["X[0].id", "X[0].input"], "null"),
        (RESOURCE, ["var.on ? X.id : null", 'try(X.id, "none")'], None),
        (RESOURCE, ["var.on ? X.id : null", 'try(X.id, "none")', '"id-${X.id}"'], None),
        (RESOURCE.replace(SWITCH, "count = 1"), ["X.id", "[X.id]"], None),
    ],
)
def test_the_update_says_what_outputs_get_while_the_block_is_off(source, uses, value):
    files = files_with("".join(f'output "o{number}" {{ value = {use} }}\n' for number, use in enumerate(uses)), source)
    sentence = f"The new code gives {value} while `terraform_data.x` is off. Check any output or argument that gets it."
    assert action_with("Update", files).message == (value and sentence)


@pytest.mark.parametrize("sizes", [(0, 1), (1, 0)])
def test_a_list_is_followed_into_each_call_with_other_arguments(splat_ls, sizes):
    call = 'module "%s" {\n  source = "%s"\n  ids    = %s\n  %s\n}\n'
    variables = 'variable "ids" { type = list(string) }\nvariable "size" { default = 0 }\n'
    first, second = (call % (f"a{size}", "./outer", "local.ids", f"size = {size}") for size in sizes)
    files = files_with("locals { ids = [X.id] }\n" + first + second)
    files["outer/main.tf"] = variables + call % ("b", "../middle", "var.ids", "size = var.size")
    files["middle/main.tf"] = variables + call % ("c", "../inner", "var.ids", "count = var.size")
    files["inner/main.tf"] = variables + SINGLE % "var.ids"
    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == files["main.tf"]


@pytest.mark.parametrize("use", ["%s", "toset(%s)", 'formatlist("%%s", %s)', "[for id in %s : id]"])
def test_only_the_author_gives_a_resource_an_empty_list(splat_ls, use):
    reader = f'resource "aws_instance" "a" {{\n  vpc_security_group_ids = {use}\n}}\n'
    files = files_with(reader % "[X.id]")
    assert titles(reader % "[X.id]")[0] == WITHOUT_BRACKETS
    assert broken_references(module_of(files), "terraform_data.x", tests={}).edits == {}
    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == files["main.tf"]


@pytest.mark.parametrize(
    "reader", [OTHER_SWITCH % "X.id", 'variable "site" { default = {} }\n' + SINGLE % "try(var.site.id, X.id)"]
)
def test_no_bulk_edit_writes_an_index_that_surely_fails(splat_ls, reader):
    files = files_with(reader + OFF_IN_DEV)
    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == files["main.tf"]


def test_a_guard_that_may_hold_is_enough(splat_ls):
    reader = 'variable "size" {}\nresource "terraform_data" "a" {\n  count = var.size\n  input = %s\n}\n'
    splat_ls.write(files_with(reader % "X.id" + OFF_IN_DEV))
    splat_ls("fix --unsafe")
    assert short(splat_ls.read("main.tf")) == reader % "X[0].id"


FIXES_FOR_OFF = [
    (OUTPUT, '["a", X.id]', 'concat(["a"], X[*].id)'),
    (OUTPUT, '["a", X.id, "b", "c"]', 'concat(["a"], X[*].id, ["b", "c"])'),
    (OUTPUT, 'concat(["a"], [X.id, "b"])', 'concat(["a"], X[*].id, ["b"])'),
    (OUTPUT, 'flatten([X.id, ["a"]])', 'flatten([X[*].id, ["a"]])'),
    (
        OUTPUT,
        '[\n    "a", # The VPN\n    X.id,\n    "b",\n  ]',
        'concat([\n    "a", # The VPN\n    ], X[*].id, [\n    "b",\n  ])',
    ),
    (
        OUTPUT,
        '[\n    "a",\n    X.id, # The cache\n  ]',
        'concat([\n    "a",\n    ], X[*].id, # The cache\n  )',
    ),
    (
        OUTPUT,
        '[\n    # The cache\n    X.id,\n    "a",\n  ]',
        'concat(\n    # The cache\n    X[*].id, [\n      "a",\n  ])',
    ),
    (OUTPUT, '[\n    X.id, # The cache\n    "a",\n  ]', 'concat(X[*].id, [ # The cache\n    "a",\n  ])'),
    (OUTPUT, "flatten([\n    X.id, # The cache\n  ])", "flatten([\n    X[*].id, # The cache\n  ])"),
    (OUTPUT, "[\n    X.id, # The cache\n  ]", "concat(X[*].id, # The cache\n  )"),
    (SINGLE, 'concat(["a"], X.input.names)', 'concat(["a"], length(X) > 0 ? X[0].input.names : [])'),
    (OUTPUT, "[for n in X.input.names : n]", "[for n in length(X) > 0 ? X[0].input.names : [] : n]"),
    (OUTPUT, "[for k, v in X.input : k]", "[for k, v in length(X) > 0 ? X[0].input : {} : k]"),
    (
        OUTPUT,
        '"%{for n in X.input.names}${n}%{endfor}"',
        '"%{for n in length(X) > 0 ? X[0].input.names : []}${n}%{endfor}"',
    ),
    (DYNAMIC, "X.input.names", "length(X) > 0 ? X[0].input.names : []"),
    (OUTPUT, '"${X.id}/${X.id}"', 'length(X) > 0 ? "${X[0].id}/${X[0].id}" : null'),
    (OUTPUT, "jsonencode(X.input)", "length(X) > 0 ? jsonencode(X[0].input) : null"),
    (OUTPUT, '{ a = upper("a-${X.id}") }', '{ a = length(X) > 0 ? upper("a-${X[0].id}") : null }'),
]


@pytest.mark.parametrize("index", ["", "[0]"])
@pytest.mark.parametrize(("reader", "old", "new"), FIXES_FOR_OFF)
def test_the_first_fix_also_works_while_the_block_is_off(reader, old, new, index):
    files = files_with(reader % old.replace("X.", f"X{index}.") + OFF_IN_DEV)
    assert short(applied(menu(files)[0], files)["main.tf"]) == reader % new


@pytest.mark.parametrize(
    "reader",
    [
        OUTPUT % '["a-${X.id}", "b"]',
        OUTPUT % 'replace(X.id, "a", "b")',
        OUTPUT % 'element([X.id, "a"], 1)',
        OUTPUT % '{ "a-${X.id}" = 1 }',
        OUTPUT % '"%{if X.id}a%{endif}"',
        OUTPUT % '"%{for n in ["a"]}${X.id}%{endfor}"',
        OUTPUT % 'templatefile("a.tftpl", { url = "https://${X.id}" })',
        DYNAMIC % "toset(X.input.names)",
        'resource "terraform_data" "a" {\n  count = length(X.input.names)\n}\n',
        'check "a" {\n  assert {\n    condition = tobool(X.id)\n    error_message = "No."\n  }\n}\n',
    ],
)
def test_no_fix_writes_null_where_it_would_fail_or_lose_other_values(reader):
    offered = titles(reader)
    assert offered[0].startswith("Use `X[0].")
    assert not [title for title in offered if "null" in title or "one(" in title or "concat(" in title]


FAILS = "Use `X[0].id` (fails while off)"
MAY_FAIL = "Use `X[0].id` (may fail while off)"
NULL = "Use `one(X[*].id)` (null while off)"
OMITTED = 'Use `concat(["a"], X[*].id)` for the whole list (item omitted while off)'
LIST = "Use `X[*].id` (a list)"


@pytest.mark.parametrize(
    ("reader", "expected"),
    [
        (OUTPUT % "X.id", [NULL, FAILS, LIST]),
        (SINGLE % "X.id", [FAILS, NULL, LIST]),
        (SINGLE % "X.id" + OFF_IN_DEV, [NULL, FAILS, LIST]),
        (SINGLE % "X.id" + OFF_IN_TEST, [NULL, FAILS, LIST]),
        (OTHER_SWITCH % "X.id", [MAY_FAIL, NULL, LIST]),
        (OTHER_SWITCH % "X.id" + OFF_IN_DEV, [NULL, FAILS, LIST]),
        (OUTPUT % 'var.other ? X.id : ""', [MAY_FAIL, NULL]),
        (OUTPUT % "[X.id]", [WITHOUT_BRACKETS, FAILS]),
        (OUTPUT % 'flatten([X.id, ["a"]])', ["Use `X[*].id` (empty while off)", FAILS]),
        (OUTPUT % "[X.id /* A */]", [FAILS, "Use `concat(X[*].id /* A */)` for the whole list (empty while off)"]),
        (OUTPUT % 'join(",", X.id)', ["Use `X[*].id` (empty while off)"]),
        (OUTPUT % '["a", X.id]', [OMITTED, FAILS]),
        (
            SINGLE % '"-${X.id}"',
            [FAILS, 'Use `length(X) > 0 ? "-${…[0].id}" : null` for the whole string (null while off)'],
        ),
        (SINGLE % '["id-${X.id}"]' + OFF_IN_DEV, [FAILS]),
        (OUTPUT % 'join("", [X.id, "/*"])', [FAILS]),
        (LOCAL % '[X.id, "/*"]' + OUTPUT % 'join("", local.a)', [FAILS]),
        (OUTPUT % 'join("", compact([X.id, "/*"]))', [FAILS]),
        (OUTPUT % "X[0].id" + OFF_IN_DEV, [NULL]),
        (OUTPUT % "upper(X.id[0])", [FAILS]),
        (OUTPUT % "upper(X[*].id)", [FAILS]),
        (OUTPUT % "X[*].id[0]", [FAILS, "Use `(X[*].id)[0]` (fails while off)", NULL]),
        # These readers never see `X` off, or `try` catches the index.
        (OUTPUT % 'var.on ? X.id : ""', ["Use `X[0].id`"]),
        (SAME_SWITCH % '"-${X.id}"', ["Use `X[0].id`", "Use `X[count.index].id`"]),
        (OUTPUT % 'try("-${X.id}", "")', ["Use `X[0].id`"]),
    ],
)
def test_each_fix_says_what_it_does_while_the_block_is_off(reader, expected):
    assert titles(reader)[: len(expected)] == expected


@pytest.mark.parametrize("use", ["[X.id]", "flatten([X.id])", "toset([X.id])"])
def test_no_fix_puts_a_splat_inside_the_brackets(use):
    assert titles(SINGLE % use) == [WITHOUT_BRACKETS, FAILS]


@pytest.mark.parametrize("reader", [OUTPUT % "X.id", OUTPUT % "[X.id]", OUTPUT % '["a", X.id]', SINGLE % '"-${X.id}"'])
@pytest.mark.parametrize("count", ["count = 1", "count = true ? 1 : 0"])
def test_a_block_that_is_never_off_needs_no_label(reader, count):
    offered = titles(reader, RESOURCE.replace(SWITCH, count))
    assert offered[0] == "Use `X[0].id`"
    assert not [title for title in offered if "while off" in title]


@pytest.mark.parametrize(
    ("reader", "expected", "updated"),
    [
        (OUTPUT % "X[0].id", [NULL, "Use `X.id` (fails while off)"], "one(X[*].id)"),
        (OUTPUT % "[X[0].id]", ["Use `X.id` (fails while off)", NULL], "[X[0].id]"),
        (SINGLE % "X[0].id", ["Use `X.id` (fails while off)", NULL], "X[0].id"),
        (OTHER_SWITCH % "X[0].id", ["Use `X.id` (may fail while off)", NULL], "X.id"),
        (SINGLE % "X[0].id" + "#- terraform.tfvars\non = false\n", [NULL], "X[0].id"),
        (OUTPUT % "[X[0]]", ["Use `X` (null while off)", "Use `one(X[*])` (null while off)"], "[X[0]]"),
        (
            OUTPUT % "jsonencode(X[0])",
            ["Use `X` (null while off)", "Use `one(X[*])` (null while off)"],
            "jsonencode(X[0])",
        ),
        (OUTPUT % 'try(X[0].id, "")', ["Use `X.id`"], 'try(X.id, "")'),
    ],
)
def test_a_block_with_enabled(reader, expected, updated):
    assert titles(reader, ENABLED) == expected
    files = files_with(reader, ENABLED)
    update = broken_references(module_of(files), "terraform_data.x", tests={})
    assert f" = {updated}\n" in short(apply_edits(files["main.tf"], update.edits.get("main.tf", ())))


def test_one_for_a_splat_has_its_label_and_stays_automatic(splat_ls):
    splat_ls.write(files_with(CALL.replace("ids ", "zone").replace("list", "child") % "X[*].id"))
    splat_ls.write({"child/main.tf": 'variable "zone" { type = string }\n'})
    assert f"help: {NULL}" in short(splat_ls("check").out)
    splat_ls("fix --unsafe")
    assert "= one(X[*].id)" in short(splat_ls.read("main.tf"))


def outputs_while_off(*values):
    outputs = "".join(f'output "o{number}" {{ value = {value} }}\n' for number, value in enumerate(values))
    return files_with(outputs + "#- terraform.tfvars\non = false\n")


def test_an_automatic_fix_of_several_uses_names_each_label(splat_ls):
    files = outputs_while_off("X[0].id", "[X[0].id]", "X[0].id")
    assert short(menu(files)[0].title) == "Use `one(X[*].id)` (fixes 3 uses; empty while off; null while off)"
    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == outputs_while_off("one(X[*].id)", "X[*].id", "one(X[*].id)")["main.tf"]


def test_a_manual_fix_only_repairs_the_uses_with_its_label():
    joined = 'join("", [X[0].id, "/*"])'
    files = outputs_while_off("X[0].id", joined, "X[0].id")
    action = menu(files)[0]
    assert short(action.title) == "Use `one(X[*].id)` (fixes 2 uses; null while off)"
    assert not action.is_preferred
    assert applied(action, files) == outputs_while_off("one(X[*].id)", joined, "one(X[*].id)")


@pytest.mark.parametrize(("dev", "prod"), [("count = 1", SWITCH), (SWITCH, "count = 1")])
def test_a_linked_file_gets_the_label_of_any_module(splat_ls, tmp_path, dev, prod):
    for folder, count in (("dev", dev), ("prod", prod)):
        splat_ls.write({f"{folder}/x.tf": files_with("", RESOURCE.replace(SWITCH, count))["x.tf"]})
    splat_ls.write({"dev/main.tf": files_with(SINGLE % "X.id")["main.tf"]})
    (tmp_path / "prod/main.tf").symlink_to(Path("../dev/main.tf"))
    assert set(re.findall("help: (.*)", short(splat_ls("check").out))) == {FAILS}


def test_a_label_is_no_reason_to_distrust_an_override(splat_ls):
    override = '#- override.tf\nresource "terraform_data" "x" {\n  count = var.other ? 1 : 0\n}\n'
    splat_ls.write(files_with(OTHER_SWITCH % "X.id" + override))
    splat_ls("fix --unsafe")
    assert short(splat_ls.read("main.tf")) == OTHER_SWITCH % "X[0].id"


def test_a_fix_that_only_an_override_puts_first_is_not_automatic():
    # Other clones offer `X[*].id` too, but only after `one(X[*].id)`.
    files = files_with(OUTPUT % "X.id" + '#- override.tf\nresource "terraform_data" "x" {\n  count = 3\n}\n')
    assert broken_references(module_of(files), "terraform_data.x", tests={}).edits == {}


def test_can_gets_no_null():
    assert not [title for title in titles(OUTPUT % "can(X.id)") if ": null" in title]


def test_coalesce_gets_no_condition_with_null():
    assert titles(OUTPUT % 'coalesce("-${X.id}", "none")') == [FAILS]


def test_a_run_block_may_guard_the_index(splat_ls):
    test = 'run "a" {\n  assert {\n    condition     = "-${%s}" != ""\n    error_message = "No."\n  }\n}\n'
    splat_ls.write({**files_with(""), "a.tftest.hcl": test % "terraform_data.x.id"})
    splat_ls("fix --unsafe")
    assert splat_ls.read("a.tftest.hcl") == test % "terraform_data.x[0].id"


@pytest.mark.parametrize(
    ("value", "use", "may_convert"),
    [
        ('["a", "b"]', "[for name in X.input : name]", False),
        ('["a", "b"]', 'concat(X.input, ["a"])', False),
        ('tolist(["a", "b"])', 'concat(X.input, tolist(["a"]))', False),
        ('["a", "b"]', 'concat(X.input, tolist(["a"]))', True),
        ("var.any", 'concat(X.input, ["a"])', True),
        ("merge({ port = 6379 }, var.any)", "{ for k, v in X.input : k => v }", True),
        ("[for item in var.any : item]", "[for item in X.input : item]", True),
    ],
)
def test_a_condition_that_may_convert_a_collection_says_so_and_follows_the_index(value, use, may_convert):
    source = f'variable "any" {{}}\nresource "terraform_data" "x" {{\n  {SWITCH}\n  input = {value}\n}}\n'
    first, second, *_ = titles(SINGLE % use, source)
    assert (second if may_convert else first).startswith("Use `length(X) > 0")
    assert second.endswith("(empty while off; may change types)") is may_convert


def test_a_condition_that_may_convert_still_beats_an_index_that_surely_fails():
    first, second, *_ = titles(SINGLE % 'concat(X.input.names, tolist(["a"]))' + OFF_IN_DEV)
    assert first.endswith("(empty while off; may change types)")
    assert second == "Use `X[0].input.names` (fails while off)"


@pytest.mark.parametrize("use", ['contains(X.input.names, "a")', "length(X.input.names)", '["a-${X.id}"]'])
def test_the_index_comes_first_even_if_the_block_is_always_off(splat_ls, use):
    files = files_with(SINGLE % use, RESOURCE.replace(SWITCH, "count = 0"))
    first = next(action.title for action in menu(files) if "length(t" not in action.title)
    assert first.endswith("(fails while off)")
    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == files["main.tf"]


def test_length_of_an_unknown_type_keeps_counting_the_attribute():
    source = f'module "x" {{\n  source = "example/x/aws"\n  {SWITCH}\n}}\n'
    fixes = [action.title for action in menu(files_with(SINGLE % "length(X.names)", source)) if "Use" in action.title]
    assert fixes[0].startswith("Use `module.x[0].names`")


def test_null_comes_first_if_its_readers_are_off_too():
    assert titles(LOCAL % "X.id" + SAME_SWITCH % "local.a")[0] == NULL


def test_no_condition_converts_mixed_members():
    source = f'resource "terraform_data" "x" {{\n  {SWITCH}\n  input = ["web", 80]\n}}\n'
    offered = menu(files_with(OUTPUT % "[for item in X.input : item]", source))
    assert [action.title for action in offered if "length" in action.title] == []
    assert offered[0].title == "Use `terraform_data.x[0].input` (fails while off)"


def test_a_failing_index_keeps_its_reason_if_null_is_the_only_way_out():
    files = files_with(OUTPUT % '"id-${X[0].id}"' + "#- terraform.tfvars\non = false\n")
    ((_, finding),) = findings_of(files)
    assert finding.full_message.endswith("`terraform_data.x` has no instances")
    assert len(finding.menu) == 1


@pytest.mark.parametrize(
    ("other", "number", "is_offered"), [("X.id", 39, True), ("X.id", 40, False), ('"vpn"', 100, True)]
)
def test_an_item_gets_no_concat_among_very_many_optional_items(other, number, is_offered):
    items = ", ".join(["X.id", *[other] * number])
    assert any("concat" in title for title in titles(OUTPUT % f"[{items}]")) is is_offered


@pytest.mark.parametrize("override", ["", "#- override.tf\nlocals { size = 0 }\n"])
def test_a_reader_with_the_same_constant_count_gets_its_own_index(override):
    text = "locals { size = 1 }\n" + SAME_SWITCH % "X.id" + override
    files = {path: code.replace(SWITCH, "count = local.size") for path, code in files_with(text).items()}
    assert short(menu(files)[0].title) == "Use `X[count.index].id`"
