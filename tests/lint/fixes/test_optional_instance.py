"""The repairs for the readers of a block `X` with `count = var.on ? 1 : 0`."""

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.ide.update_references import broken_references
from tests.support.findings import findings_of
from tests.support.modules import module_of
from tests.support.optional_blocks import RESOURCE, SWITCH, applied, files_with, menu

OUTPUT = 'output "a" {\n  value = %s\n}\n'
SINGLE = 'resource "terraform_data" "a" {\n  input = %s\n}\n'
SAME_SWITCH = f'resource "terraform_data" "a" {{\n  {SWITCH}\n  input = %s\n}}\n'
OTHER_SWITCH = 'resource "terraform_data" "a" {\n  count = var.other ? 1 : 0\n  input = %s\n}\n'
KEYED = 'resource "terraform_data" "a" {\n  for_each = toset(["a"])\n  input = %s\n}\n'
DYNAMIC = 'resource "other_thing" "a" {\n  dynamic "rule" {\n    for_each = %s\n    content {}\n  }\n}\n'
LOCAL = "locals {\n  a = %s\n}\n"
OFF_IN_DEV = "#- envs/dev.tfvars\non = false\n#- envs/prod.tfvars\non = true\n"
OFF_IN_TEST = OFF_IN_DEV.replace("dev", "test")


def short(text):
    return text.replace("terraform_data.x", "X")


def titles(text):
    return [short(action.title) for action in menu(files_with(text)) if action.title.startswith("Use")]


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
        (LOCAL + OUTPUT % "local.a", "X.id", "one(X[*].id)"),
        # The author has to decide what these get while `X` is off.
        (SINGLE, "X.id", None),
        (SINGLE, "{ id = X.id }", None),
        (SINGLE, 'coalesce(X.id, "none")', None),
        (OUTPUT, '"id-${X.id}"', None),
        (OUTPUT, '[X.id, "vpn"]', None),
        (OUTPUT, '[for name in ["a"] : X.id]', None),
        (OUTPUT, "jsonencode({ id = X.id })", None),
        (OUTPUT, 'X.id != ""', None),
        (OUTPUT, 'contains(["a"], X.id)', None),
        (OUTPUT, '"a/${join(",", [X.id])}/b"', None),
        (LOCAL + OUTPUT % '[local.a, "vpn"]', "X.id", None),
        (LOCAL + OUTPUT % '"id-${local.a}"', "X.id", None),
        (LOCAL + OUTPUT % "local.a.names", "X.input", None),
        (LOCAL + OUTPUT % "local.a" + SINGLE % "local.a", "X.id", None),
    ],
)
def test_bulk_edits(splat_ls, reader, old, new):
    files = files_with(reader % old)
    expected = reader % (new or old)
    update = broken_references(module_of(files), "terraform_data.x", tests={})
    assert short(apply_edits(files["main.tf"], update.edits.get("main.tf", ()))) == expected
    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert short(splat_ls.read("main.tf")) == expected
    assert splat_ls("check").status == (0 if new else 1)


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


def test_no_fix_nests_a_list_or_hides_that_it_changes_the_value():
    assert titles(OUTPUT % '["a", X.id]') == ['Use `concat(["a"], X[*].id)` for the whole list', "Use `X[0].id`"]
    assert titles(SINGLE % "X.id")[2:] == ["Use `X[*].id` (all instances)"]
    assert not [title for title in titles(OUTPUT % "can(X.id)") if "null" in title]


def test_an_item_of_a_joined_list_gets_the_index_first():
    index, without_item = titles(OUTPUT % 'join("/", ["a", X.id])')
    assert index == "Use `X[0].id`"
    assert without_item.endswith("(if it's optional)")


@pytest.mark.parametrize(("other", "has_warning"), [('["a"]', False), ('tolist(["a"])', True)])
def test_the_condition_warns_if_concat_may_give_a_list_instead_of_a_tuple(other, has_warning):
    first = titles(SINGLE % f"concat(X.input.names, {other})")[0]
    assert first.endswith("(may change the result of `concat`)") is has_warning


@pytest.mark.parametrize("use", ['contains(X.input.names, "a")', "length(X.input.names)", '["a-${X.id}"]'])
def test_the_index_comes_first_even_if_the_block_is_always_off(splat_ls, use):
    files = files_with(SINGLE % use, RESOURCE.replace(SWITCH, "count = 0"))
    first = next(action.title for action in menu(files) if "length(t" not in action.title)
    assert first.endswith("(fails while that block is off)")
    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == files["main.tf"]


def test_length_of_an_unknown_type_keeps_counting_the_attribute():
    source = f'module "x" {{\n  source = "example/x/aws"\n  {SWITCH}\n}}\n'
    fixes = [action.title for action in menu(files_with(SINGLE % "length(X.names)", source)) if "Use" in action.title]
    assert fixes[0].startswith("Use `module.x[0].names`")


def test_null_needs_no_warning_if_its_readers_are_off_too():
    assert titles(LOCAL % "X.id" + SAME_SWITCH % "local.a")[0] == "Use `one(X[*].id)`"


def test_no_condition_converts_mixed_members():
    source = f'resource "terraform_data" "x" {{\n  {SWITCH}\n  input = ["web", 80]\n}}\n'
    offered = menu(files_with(OUTPUT % "[for item in X.input : item]", source))
    assert [action.title for action in offered if "length" in action.title] == []
    assert offered[0].title == "Use `terraform_data.x[0].input`"


def test_null_comes_second_in_an_argument_and_has_a_warning():
    assert titles(SINGLE % "X.id")[:2] == ["Use `X[0].id`", "Use `one(X[*].id)` (if it's optional)"]
    index, condition = titles(SINGLE % '"id-${X.id}"')
    assert index == "Use `X[0].id`"
    assert condition.endswith(": null` for the whole string (if it's optional)")


@pytest.mark.parametrize("environments", [OFF_IN_DEV, OFF_IN_TEST])
def test_the_index_stays_in_the_menu_if_it_fails_in_any_environment(environments):
    offered = titles(SINGLE % '["id-${X.id}"]' + environments)
    assert offered == ["Use `X[0].id` (fails while that block is off)"]
    assert titles(SINGLE % "X.id" + environments)[:2] == [
        "Use `one(X[*].id)` (if it's optional)",
        "Use `X[0].id` (fails while that block is off)",
    ]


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
