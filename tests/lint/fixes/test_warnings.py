"""Advice keeps its warning wherever it's shown."""

import json

import pytest

from tests.support.editor import Editor
from tests.support.findings import check

DECLARATIONS = """
variable "zones" { type = map(object({ name = string })) }
variable "hosts" { type = list(object({ ips = list(string) })) }
variable "site" { type = object({ disks = optional(list(object({ name = string }))) }) }
resource "terraform_data" "counted" {
  count = 2
  input = { name = "a" }
}
resource "terraform_data" "keyed" { for_each = toset(["a", "b"]) }
resource "terraform_data" "zoned" { for_each = var.zones }
resource "terraform_data" "single" { input = "a" }
"""
WARNINGS = {
    "for_each = toset(terraform_data.counted[*].id)": "(changes the keys)",
    "count = length(terraform_data.keyed[*])": "(may change instance keys)",
    "input = element(var.zones[*].name, 0)": "(sorted by key)",
    'for_each = toset([try(element(var.zones[*].name, 0), "a")])': "(sorted by key; may change instance keys)",
    "input = try(terraform_data.zoned[*].id, var.hosts[0].ips)": "(skips the fallback)",
}


def module(argument):
    return f'resource "terraform_data" "this" {{\n  {argument}\n}}\n{DECLARATIONS}'


@pytest.mark.parametrize(("argument", "warning"), WARNINGS.items())
def test_in_an_editor(tmp_path, argument, warning):
    file = Editor(tmp_path).open("main.tf", module(argument))
    star = file.text.index("*")
    (finding,) = file.findings
    assert finding["message"].endswith(warning)
    assert file.actions(star)[0]["title"].endswith(warning)


@pytest.mark.parametrize(("argument", "warning"), [case for case in WARNINGS.items() if "counted" not in case[0]])
def test_in_the_hover_of_a_map_splat(tmp_path, argument, warning):
    file = Editor(tmp_path).open("main.tf", module(argument))
    assert f"Probably meant {warning}:" in file.ask("hover", file.text.index("*"))["contents"]["value"]


@pytest.mark.parametrize(("argument", "warning"), WARNINGS.items())
@pytest.mark.parametrize("output_format", ["full", "concise", "json", "sarif", "github", "gitlab"])
def test_in_each_format(splat_ls, argument, warning, output_format):
    output = splat_ls(f"check --format {output_format} -", module(argument)).out
    if output_format == "sarif":
        output = json.loads(output)["runs"][0]["results"][0]["message"]["text"]
    assert warning in output


def test_in_explain_and_convert(splat_ls):
    splat_ls.write({"main.tf": DECLARATIONS})
    assert "Probably meant (sorted by key): " in splat_ls("explain 'var.zones.*.name[0]'").out
    assert "(sorted by key)" in splat_ls("convert --to for 'element(var.zones[*].name, 0)'").err


def test_check_follows_a_local_to_the_keys(splat_ls):
    text = module("count = local.number") + "locals { number = length(terraform_data.keyed[*]) }"
    assert "(may change instance keys)" in splat_ls("check --format concise -", text).out


def test_a_remark_does_not_displace_a_warning():
    (finding,) = check(module("count = length(var.hosts.*.ips[0])"))
    assert [fix.label for fix in finding.menu] == ["", "for each element; may change instance keys"]


@pytest.mark.parametrize(
    "argument",
    [
        "for_each = toset([terraform_data.counted.*.input.name[0]])",
        "for_each = { for name in terraform_data.single[*].input : name => 1 }",
        "for_each = toset([element(terraform_data.single[*].input, 0)])",
        "for_each = toset(var.site.disks[*].name)",
        "for_each = toset(var.zones[*].name)",
        "input = toset(terraform_data.keyed[*].id)",
    ],
)
def test_no_warning_if_no_deployed_key_can_change(argument):
    (finding,) = check(module(argument))
    assert finding.menu
    assert not any("change" in fix.title for fix in finding.menu)


def test_no_title_both_keeps_and_changes_keys():
    (finding,) = check(module("count = length(var.zones[*].name)"))
    assert [fix.label for fix in finding.menu if "=>" in fix.replacement] == ["may change instance keys"]


def test_a_fallback_for_one_environment_changes_no_key_in_another(splat_ls):
    splat_ls.write({"main.tf": module("count = length(var.hosts)")})
    splat_ls.write({"dev.tfvars": "hosts = null", "prod.tfvars": "hosts = []"})
    assert "use `coalesce(var.hosts, [])`\n" in splat_ls("check --format concise").out


def test_a_fix_of_several_uses_has_the_warnings_of_all():
    uses = "locals {\n  a = var.m[*].id\n  b = zipmap(var.keys, var.m[*].id)\n}\n"
    (finding,) = check(uses + 'variable "m" { default = {} }')
    assert finding.fixes[0].label == "fixes 2 uses; sorted by key"


def test_in_the_fix_of_a_local_in_another_file(tmp_path):
    editor = Editor(tmp_path)
    editor.open("main.tf", module("count = length(local.ips)") + "locals { ips = [for o in var.hosts : o.ips] }")
    use = editor.open("outputs.tf", 'output "a" { value = join(",", local.ips) }')
    titles = [action["title"] for action in use.actions(use.text.index("local"))]
    assert "Use `flatten(…)` where `local.ips` is defined (may change instance keys)" in titles
