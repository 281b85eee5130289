"""A finding at a call shows how to repair the called module, but nothing applies that."""

import json
import re

import pytest

from tests.support.editor import Editor
from tests.support.terraform import failing_plans, write

SWITCH = 'variable "on" { default = true }\nresource "terraform_data" "a" { count = var.on ? 1 : 0 }\n'
ARNS = SWITCH + 'variable "arns" { default = [] }\n'
SETTINGS = 'variable "v" { type = object({ tags = optional(map(string)), ids = optional(list(string)) }) }\n'
NO_FALLBACK = "is null, and `%s` only falls back for a missing value, not for null"

# The module, with `@` for the code that fails; the argument; that code; the reason; the repair.
REPAIRS = [
    (
        SWITCH + "output o { value = @ }",
        "on = false",
        "terraform_data.a[0].id",
        "is empty",
        "one(terraform_data.a[*].id)",
    ),
    (
        SWITCH + "output o { value = @ }",
        "on = false",
        "element(terraform_data.a[*].id, 0)",
        "is empty",
        "one(terraform_data.a[*].id)",
    ),
    (
        ARNS + 'locals { arn = @ }\nresource "terraform_data" "b" {\n  count = var.on ? 1 : 0\n  input = local.arn\n}',
        "on = false",
        "var.arns[0]",
        "`var.arns` is empty",
        "try(var.arns[0], null)",
    ),
    (
        SETTINGS + "output o { value = keys(@) }",
        "v = {}",
        "try(var.v.tags, {})",
        NO_FALLBACK % "try",
        "coalesce(try(var.v.tags, {}), {})",
    ),
    (
        SETTINGS + 'locals { ids = lookup(var.v, "ids", []) }\noutput o { value = length(@) }',
        "v = {}",
        "local.ids",
        NO_FALLBACK % "lookup",
        "coalesce(local.ids, [])",
    ),
    (SETTINGS + "output o { value = length(@) }", "v = {}", "var.v.ids", "is null", "coalesce(var.v.ids, [])"),
    (
        'variable "v" {}\nresource "terraform_data" "a" { for_each = var.v }\noutput o { value = @ }',
        "v = { a = 1 }",
        "terraform_data.a[*].id",
        "not a list",
        "values(terraform_data.a)[*].id",
    ),
    (
        'variable "v" { type = map(object({ id = string })) }\noutput o { value = @ }',
        'v = { a = { id = "a" } }',
        "var.v[*].id",
        "not a list",
        "values(var.v)[*].id",
    ),
]


def files(module, argument, code):
    return {"main.tf": f'module "m" {{\n  source = "./m"\n  {argument}\n}}\n', "m/main.tf": module.replace("@", code)}


@pytest.mark.parametrize(("module", "argument", "code", "reason", "repair"), REPAIRS)
def test_the_repair_follows_the_note(splat_ls, module, argument, code, reason, repair):
    written = files(module, argument, code)
    splat_ls.write(written)
    out = splat_ls("check main.tf").out
    assert out.partition("\n")[0].endswith(reason)
    assert re.search(rf"= note: The module fails at m/main.tf:.*\n += help: There, use `{re.escape(repair)}`", out)
    assert ("for the whole call" in out) == code.startswith("element")
    splat_ls("fix --unsafe main.tf")
    assert {name: splat_ls.read(name) for name in written} == written


@pytest.mark.engine
def test_each_repair_makes_the_plan_work(tmp_path):
    for number, (module, argument, code, _, repair) in enumerate(REPAIRS):
        write(tmp_path / f"before-{number}", files(module, argument, code))
        write(tmp_path / f"after-{number}", files(module, argument, repair))
    names = sorted(folder.name for folder in tmp_path.iterdir())
    assert set(failing_plans(tmp_path, names)) == {name for name in names if name.startswith("before")}


@pytest.mark.parametrize("code", ["var.arns[0]", "element(var.arns, 0)"])
def test_a_try_that_only_hides_the_failure_is_not_suggested(splat_ls, code):
    splat_ls.write(files(ARNS + 'resource "terraform_data" "b" { input = @ }', "arns = []", code))
    ran = splat_ls("check main.tf")
    assert ran.status == 1
    assert "help:" not in ran.out


@pytest.mark.parametrize(
    ("argument", "code"),
    [
        ('v = ["a", "b"]', '"app-${var.v}"'),
        ('v = ["a"]', "upper(var.v)"),
        ('v = ["a"]', "[terraform_data.a[0].id, terraform_data.a[1].id]"),
        ("v = { a = { id = 1 } }", "var.v[*].id"),
        ("v = terraform_data.web", "var.v[*].id"),
    ],
)
def test_nothing_is_suggested_that_bends_the_module_to_a_wrong_argument(splat_ls, argument, code):
    module = 'variable "v" {}\nresource "terraform_data" "a" { count = length(var.v) }\noutput o { value = @ }'
    splat_ls.write(
        {**files(module, argument, code), "web.tf": 'resource "terraform_data" "web" { for_each = { a = 1 } }'}
    )
    ran = splat_ls("check main.tf")
    assert ran.status == 1
    assert "help:" not in ran.out


def test_nothing_is_suggested_that_only_suits_one_environment(splat_ls):
    environments = {"dev.tfvars": "v = { a = { id = 1 } }", "prod.tfvars": "v = [{ id = 1 }]"}
    written = files('variable "v" {}\noutput o { value = @ }', "v = var.v", "var.v[*].id")
    splat_ls.write({**written, "variables.tf": 'variable "v" {}', **environments})
    ran = splat_ls("check main.tf")
    assert ran.status == 1
    assert "help:" not in ran.out


@pytest.mark.parametrize("case", REPAIRS)
def test_an_installed_module_gets_the_same_repair(splat_ls, case):
    module, argument, code, _, repair = case
    record = {"Key": "m", "Source": "example/net/generic", "Version": "1.0.0", "Dir": ".terraform/modules/m"}
    splat_ls.write(
        {
            "main.tf": f'module "m" {{\n  source = "example/net/generic"\n  {argument}\n}}\n',
            ".terraform/modules/modules.json": json.dumps({"Modules": [record]}),
            ".terraform/modules/m/main.tf": module.replace("@", code),
        }
    )
    assert f"There, use `{repair}`" in splat_ls("check").out


def test_a_key_from_tfvars_is_no_correction(splat_ls):
    module = 'variable "v" { default = { name = 1 } }\noutput o { value = @ }'  # It fails by itself, too.
    splat_ls.write(files(module, "v = var.v", "var.v.secret"))
    splat_ls.write({"variables.tf": 'variable "v" {}', "terraform.tfvars": "v = { secrets = 1 }"})
    ran = splat_ls("check")
    assert ran.status == 1
    assert "secrets" not in ran.out


@pytest.mark.parametrize("shows_notes", [True, False])
def test_an_editor_shows_it_too(tmp_path, shows_notes):
    module, argument, code, _, repair = REPAIRS[0]
    written = files(module, argument, code)
    write(tmp_path, written)
    editor = Editor(tmp_path, text_document={"publishDiagnostics": {"relatedInformation": shows_notes}})
    file = editor.open("main.tf", written["main.tf"])
    (finding,) = file.findings
    texts = [finding["message"], *(note["message"] for note in finding.get("relatedInformation", []))]
    assert texts[-1].endswith(f"{'There' if shows_notes else 'In the module'}, use `{repair}` (null while off)")
    assert [action["title"] for action in file.actions(file.text.index("false"))] == [
        "Ignore `fails-by-default` on this line"
    ]
