"""A comment or a baseline entry follows its mistake through the user's own steps, but hides no other mistake."""

import json

import pytest

from tests.support.baselines import UPDATE

ONE_INSTANCE = 'resource "terraform_data" "a" { count = 1 }\n'
SWITCH = 'variable "on" { default = %s }\nresource "terraform_data" "a" { count = var.on ? 1 : 0 }\n'
KEYED = 'resource "terraform_data" "a" { for_each = toset(["x"]) }\n'
REMOTE_CALL = 'module "net" { source = "org/net/aws" }\nlocals { subnets = module.net.subnets }\n'
REPEATED_CALL = 'module "net" {\n  source = "org/net/aws"\n  %s\n}\n'
INSTALLED = {
    ".terraform/modules/modules.json": json.dumps(
        {"Modules": [{"Key": "net", "Source": "registry.terraform.io/org/net/aws", "Dir": ".terraform/modules/net"}]}
    ),
    ".terraform/modules/net/main.tf": 'output "subnets" { value = { a = { id = "a" } } }\n',
}
NAMES = 'variable "names" {\n  type    = list(%s)\n  default = null\n}\n'

each_way = pytest.mark.parametrize("way", ["comment", "baseline"])


def codes(splat_ls, options=""):
    return [finding["code"] for finding in json.loads(splat_ls(f"check --format json {options}").out)]


def accept(splat_ls, way, declarations, argument, code):
    """Writes a module whose `argument` has a finding of the rule `code`, and accepts that finding."""
    use = f'resource "terraform_data" "use" {{\n  {argument}%s\n}}\n'
    splat_ls.write({".splat-ls.toml": 'rules.fails-when-off = "warning"', "old.json": "[]"})
    splat_ls.write({"declarations.tf": declarations, "main.tf": use % ""})
    assert code in codes(splat_ls)
    if way == "comment":
        splat_ls.write({"main.tf": use % f" # splat-ls: ignore[{code}]"})
    else:
        splat_ls(UPDATE)
    assert code not in codes(splat_ls, "--baseline old.json")


def assert_moved_but_hidden(splat_ls, code):
    assert codes(splat_ls, "--baseline old.json") == []
    splat_ls.write({"main.tf": splat_ls.read("main.tf").replace("splat-ls:", "")})
    assert codes(splat_ls) == [code]


@each_way
@pytest.mark.parametrize(("index", "code"), [("2", "type-mismatch"), ('"a"', "missing-splat")])
def test_after_fix(splat_ls, way, index, code):
    accept(splat_ls, way, ONE_INSTANCE, f"input = terraform_data.a.*.id[{index}]", code)
    splat_ls("fix")
    assert_moved_but_hidden(splat_ls, "wrong-instance-key")


@each_way
@pytest.mark.parametrize(
    ("argument", "code"),
    [
        ('input = "id-${module.net.subnets[*].id}"', "splat-in-string"),
        ('input = join(",", [module.net.subnets[*].id])', "bracketed-splat"),
        ("for_each = module.net.subnets[*].id", "for-each-list"),
        ("for_each = local.subnets[*].id", "for-each-list"),
        ('input = "id-${try(module.net.subnets, {})[*].id}"', "splat-in-string"),
    ],
)
def test_after_init(splat_ls, way, argument, code):
    accept(splat_ls, way, REMOTE_CALL, argument, code)
    splat_ls.write(INSTALLED)
    assert_moved_but_hidden(splat_ls, "map-splat")


@each_way
def test_after_init_has_installed_a_module_that_a_local_one_calls(splat_ls, way):
    splat_ls.write({"wrapper/main.tf": REMOTE_CALL + 'output "subnets" { value = local.subnets }\n'})
    call = 'module "wrapper" { source = "./wrapper" }\n'
    accept(splat_ls, way, call, "for_each = module.wrapper.subnets[*].id", "for-each-list")
    splat_ls.write({path: text.replace('"Key": "net"', '"Key": "wrapper.net"') for path, text in INSTALLED.items()})
    assert_moved_but_hidden(splat_ls, "map-splat")


@each_way
@pytest.mark.parametrize(
    ("default", "code", "new_default", "new_code"),
    [("true", "fails-when-off", "false", "fails-by-default"), ("false", "fails-by-default", "true", "fails-when-off")],
)
def test_after_the_default_of_a_switch_has_changed(splat_ls, way, default, code, new_default, new_code):
    accept(splat_ls, way, SWITCH % default, "input = terraform_data.a[0].id", code)
    splat_ls.write({"declarations.tf": SWITCH % new_default})
    assert_moved_but_hidden(splat_ls, new_code)


@each_way
@pytest.mark.parametrize(
    ("before", "argument", "code", "after", "new_code"),
    [
        (SWITCH % "false", "input = terraform_data.a[0].id", "fails-by-default", KEYED, "wrong-instance-key"),
        (NAMES % "string", 'input = join(",", var.names)', "fails-by-default", NAMES % "list(any)", "type-mismatch"),
        (
            'resource "terraform_data" "a" {}\n',
            'input = concat(terraform_data.a.id, ["b"])',
            "type-mismatch",
            KEYED,
            "wrong-instance-key",
        ),
        (ONE_INSTANCE, 'input = concat(terraform_data.a[0].id, ["b"])', "type-mismatch", KEYED, "wrong-instance-key"),
        (
            REPEATED_CALL % "count = 2",
            "for_each = module.net[*].id",
            "for-each-list",
            REPEATED_CALL % 'for_each = toset(["a"])',
            "map-splat",
        ),
    ],
    ids=["a switch gets for_each", "a type changes", "a block gains instances", "count becomes for_each", "in a call"],
)
def test_a_new_mistake_on_the_line_is_shown(splat_ls, way, before, argument, code, after, new_code):
    accept(splat_ls, way, before, argument, code)
    splat_ls.write({"declarations.tf": after})
    assert new_code in codes(splat_ls, "--baseline old.json")


def test_init_moves_no_finding_about_a_local_module(splat_ls):
    use = 'output "o" { value = "id-${module.net.subnets[*].id}" } # splat-ls: ignore[splat-in-string]\n'
    splat_ls.write({"main.tf": 'module "net" { source = "./net" }\n' + use})
    splat_ls.write({"net/main.tf": INSTALLED[".terraform/modules/net/main.tf"]})
    assert codes(splat_ls) == ["map-splat"]


def test_a_map_splat_before_init(splat_ls):
    block = 'resource "terraform_data" "a" {\n  for_each = module.net.subnets\n  input    = each.value.id\n}\n'
    splat_ls.write({"main.tf": REMOTE_CALL + block + 'output "o" { value = module.net.subnets[*].id }\n'})
    assert codes(splat_ls) == ["map-splat"]


def test_a_setting_follows_no_move(splat_ls):
    splat_ls.write({"main.tf": ONE_INSTANCE + 'output "o" { value = terraform_data.a[2].id }\n'})
    assert codes(splat_ls, "--ignore type-mismatch") == ["wrong-instance-key"]


@pytest.mark.parametrize(
    ("options", "stored"),
    [
        ("", "map-splat"),
        ("--select map-splat", "map-splat"),
        ("--select splat-in-string", "splat-in-string"),
        ("--ignore map-splat", "splat-in-string"),
    ],
)
def test_an_update_keeps_one_entry_for_a_finding_that_has_moved(splat_ls, options, stored):
    accept(splat_ls, "baseline", REMOTE_CALL, 'input = "id-${module.net.subnets[*].id}"', "splat-in-string")
    splat_ls.write(INSTALLED)
    splat_ls(f"{UPDATE} {options}")
    (entry,) = json.loads(splat_ls.read("old.json"))["findings"]
    assert (entry["code"], entry["count"]) == (stored, 1)
