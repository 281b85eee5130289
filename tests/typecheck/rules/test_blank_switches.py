"""A `""` that switches a block off counts as `false` does. `tests/splat/edges/switches.txt` has the engines' values."""

import json

import pytest

from tests.support.findings import check, codes

BLOCK = 'variable "name" { default = "" }\nresource "terraform_data" "a" { count = var.name != "" ? 1 : 0 }\n'
IN_STRING = '"id-${one(terraform_data.a[*].id)}"'
USES = [
    IN_STRING,
    "(terraform_data.a[*].id)[0]",
    "one(terraform_data.a).id",
    'join(",", [one(terraform_data.a[*].id)])',
]
OLD_USE = 'output "old" { value = terraform_data.a[0].id }'
ON = 'variable "enabled" { default = false }\n'


def baseline(*lines):
    """Returns a baseline with one entry for each `(path, text)`."""
    entries = [{"path": path, "code": "fails-by-default", "text": text.strip(), "count": 1} for path, text in lines]
    return json.dumps({"version": 1, "findings": entries})


def output(code):
    return f'output "new" {{ value = {code} }}\n'


def call(*arguments):
    return 'module "child" {\n  source = "./child"\n' + "".join(f"  {argument}\n" for argument in arguments) + "}\n"


@pytest.mark.parametrize("use", USES)
def test_a_use_is_reported(use):
    (finding,) = check(BLOCK + output(use))
    assert finding.code == "fails-by-default"
    assert finding.message.startswith("Fails when `var.name` is empty: ")


def test_a_block_with_for_each():
    block = BLOCK.replace('count = var.name != "" ? 1 : 0', 'for_each = var.name != "" ? { a = 1 } : {}')
    assert codes(block + output("(values(terraform_data.a)[*].id)[0]")) == ["fails-by-default"]


@pytest.mark.parametrize("use", ['"id-${terraform_data.a[*].id}"', "upper(terraform_data.a[*].id)"])
def test_unsafe_writes_no_code_that_fails(splat_ls, use):
    splat_ls.write({"main.tf": BLOCK + output(use)})
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == BLOCK + output(use)


def test_any_other_blank_is_still_a_placeholder():
    other = 'variable "own" { default = "" }\n'
    assert codes(BLOCK + other + output("concat(terraform_data.a[*].id, compact([var.own]))[0]")) == []


def test_an_empty_list_is_still_a_placeholder():
    block = BLOCK.replace('default = ""', "default = []").replace('var.name != ""', "length(var.name) > 0")
    assert codes(block + output(IN_STRING)) == []


@pytest.mark.parametrize("default", ['""', "false"])
def test_a_failure_that_no_splat_causes_stays_quiet(default):
    block = BLOCK.replace('""', default)
    assert codes(block + output("upper(try(terraform_data.a[0].id, null))")) == []


def test_a_blank_that_switches_a_block_on_is_still_a_placeholder():
    block = BLOCK.replace('var.name != "" ? 1 : 0', 'var.name != "" ? 2 : 1')
    assert codes(block + output("(terraform_data.a[*].id)[1]")) == []


def test_any_other_blank_of_a_caller_is_still_a_placeholder():
    child = BLOCK + 'variable "own" {}\n' + output("concat(terraform_data.a[*].id, compact([var.own]))[0]")
    caller = 'variable "name" { default = "" }\n' + call("own = var.name")
    assert codes(f"{caller}#- child/main.tf\n{child}") == []


def test_a_block_in_another_module_is_not_the_callers_block_of_that_name():
    net = 'variable "own" {}\nresource "terraform_data" "a" { count = 0 }\n'
    net += output("concat(terraform_data.a[*].id, compact([var.own]))")
    net_call = 'module "net" {\n  source = "./net"\n  own    = var.name\n}\n'
    child = 'variable "ids" {}\n' + output("var.ids[0]")
    files = f"{net_call}{call('ids = module.net.new')}#- net/main.tf\n{net}#- child/main.tf\n{child}"
    assert codes(BLOCK + files) == []


def test_a_call_that_passes_on_a_blank_and_its_unset_alternative():
    """Whoever uses the calling module is expected to set `label` or `own_id`."""
    child = BLOCK.replace('{ default = "" }', "{}") + 'variable "id" {}\n'
    child += output(f"var.id != null ? var.id : {IN_STRING}")
    caller = 'variable "label" { default = "" }\nvariable "own_id" { default = null }\n'
    caller += call("name = var.label", "id = var.own_id")
    assert codes(f"{caller}#- child/main.tf\n{child}") == []


def test_a_null_that_fails_in_a_called_module(splat_ls):
    child = 'variable "id" { type = string }\n' + output('"id-${var.id}"')
    main = BLOCK + call("id = terraform_data.a[*].id")
    splat_ls.write({"main.tf": main, "child/main.tf": child})
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == main
    splat_ls.write({"main.tf": BLOCK + call("id = one(terraform_data.a[*].id)")})
    assert "This makes the module's `output.new` fail" in splat_ls("check").out


def test_a_blank_that_a_call_passes_on():
    child = BLOCK.replace('{ default = "" }', "{}") + output(IN_STRING)
    caller = 'variable "label" { default = "" }\n' + call("name = var.label")
    assert codes(f"{caller}#- child/main.tf\n{child}") == ["fails-by-default"]


@pytest.mark.parametrize("use", USES)
@pytest.mark.parametrize("path", ["main.tf", "earlier.tf"])
def test_a_comment_hides_a_use_above_the_old_one(splat_ls, use, path):
    files = {"main.tf": f"{BLOCK}{OLD_USE} # splat-ls: ignore[fails-by-default]\n"}
    files[path] = output(use) + files.get(path, "")
    splat_ls.write(files)
    assert splat_ls("check").status == 0


@pytest.mark.parametrize("use", USES)
def test_a_baseline_hides_a_use_above_the_old_one(splat_ls, use):
    splat_ls.write({"main.tf": f"{BLOCK}{output(use)}{OLD_USE}\n", "old.json": baseline(("main.tf", OLD_USE))})
    assert splat_ls("check").status == 1
    assert splat_ls("check --baseline old.json").status == 0


def test_a_finding_stays_at_the_other_switch_of_its_block(splat_ls):
    block = ON + BLOCK.replace("count = ", "count = var.enabled && ")
    child = block.replace('{ default = "" }', "{}").replace("{ default = false }", "{}") + output(IN_STRING)
    caller = ON + 'variable "name" { default = "" }\n' + call("enabled = var.enabled", "name = var.name")
    splat_ls.write({"main.tf": caller, "child/main.tf": child})
    assert splat_ls("check --format concise").out.startswith("main.tf:5:")
    (finding,) = check(block + output(IN_STRING))
    assert finding.message == "Fails when `var.enabled` is false: `one(terraform_data.a[*].id)` is null"


@pytest.mark.parametrize(
    ("condition", "use", "key"),
    [
        ('var.key != "" && ', IN_STRING, '""'),
        ('var.key != "" && ', IN_STRING, 'var.enabled ? var.name : ""'),
        ("var.key && ", IN_STRING, "false"),
        ("", 'join(",", [one(terraform_data.a[*].id), var.key])', "null"),
    ],
)
def test_a_finding_stays_at_an_argument_that_fails_without_the_blank(splat_ls, condition, use, key):
    """The caller's own block has the same address as the child's, so that its switch could be counted by mistake."""
    block = BLOCK.replace('{ default = "" }', "{}").replace("count = ", f"count = {condition}")
    child = block + 'variable "key" {}\n' + output(use)
    caller = call("name = var.name", f"key = {key}") + ON + BLOCK
    splat_ls.write({"main.tf": caller, "child/main.tf": child})
    assert splat_ls("check --format concise").out.startswith("main.tf:4:")
