"""Validation decides what `--unsafe` may apply, whichever rule proposes the fix."""

from __future__ import annotations

import pytest

from splat_ls.base.span import TextEdit, apply_edits
from splat_ls.lint.fixes.fix import Fix
from splat_ls.lint.rule import ExpressionRule, type_violation
from splat_ls.lint.settings import Settings, Severity
from splat_ls.runner.file_checker import check_file
from tests.support.findings import files_of, findings_of
from tests.support.modules import module_of

MODULE = """
variable "zones" { type = set(string) }
variable "hosts" { type = list(object({ name = string })) }
variable "users" { type = map(object({ mail = string })) }
module "web" {
  source = "./web"
  count  = 2
}
moved {
  from = module.web
  to   = module.web[0]
}
resource "terraform_data" "disk" { count = 1 }
resource "terraform_data" "net" {}
locals { result = VALUE }
#- web/main.tf
output "id" { value = "a" }
"""


def automatic_fixes(value):
    findings = [finding for _, finding in findings_of(files_of(MODULE.replace("VALUE", value)))]
    assert any(finding.fixes for finding in findings)
    return [finding.best_fix.replacement for finding in findings if finding.best_fix]


@pytest.mark.parametrize(
    "value",
    [
        'try(var.zones[0], "none")',
        "try(module.web.id, [])",
        'try({ a = [var.hosts[0].nmae] }, { a = "none" })',
        'lookup(var.hosts[0], "nmae", "none")',
        "can(var.users[*].mail)",
        "[" + "1, " * 30 + 'try(module.web.id, "none"), 2]',
    ],
)
def test_a_fallback_that_wins_is_left_to_the_author(value):
    assert automatic_fixes(value) == []


@pytest.mark.parametrize(
    ("value", "replacement"),
    [
        ('join(",", module.web.id)', "module.web[*].id"),
        ('try(terraform_data.disk.id, "none")', "terraform_data.disk[0].id"),
        ('try(terraform_data.net[0].id, "none")', "terraform_data.net.id"),
    ],
)
def test_code_that_fails_is_fixed(value, replacement):
    assert automatic_fixes(value) == [replacement]


@pytest.mark.parametrize(
    ("block", "for_each", "label"),
    [
        ("", '{ for o in var.hosts : try(o.nmae, "a") => o }', "may change instance keys"),
        (
            'locals { a = [for o in var.hosts : { n = try(o.nmae, "a") }] }',
            "toset(local.a[*].n)",
            "may change instance keys",
        ),
        ("", '{ for i, o in var.hosts : i => try(o.nmae, "a") }', ""),
        ("", '{ a = try(var.hosts[0].nmae, "a") }', ""),
        ("", "{ for o in var.hosts : o.nmae => o }", ""),
    ],
)
def test_instances_that_may_exist_keep_their_keys(block, for_each, label):
    code = f'{block}\nresource "terraform_data" "a" {{ for_each = {for_each} }}\n'
    ((_, finding),) = findings_of(files_of(code + MODULE.replace("VALUE", "1")))
    assert finding.fixes[0].label == label
    assert (finding.best_fix is None) is ("try" in block + for_each)


def test_an_output_that_works_keeps_its_shape():
    text = """
variable "names" { type = list(string) }
resource "terraform_data" "user" { for_each = toset(var.names) }
output "users" { value = terraform_data.user[*] }
"""
    ((_, finding),) = findings_of(files_of(text))
    assert finding.fixes
    assert finding.best_fix is None


SWITCH = """
variable "on" { default = false }
resource "terraform_data" "disk" { count = var.on ? 1 : 0 }
"""
CALL = 'module "c" {\nsource = "./c"\nid = terraform_data.disk[0].id\n}\n#- c/main.tf\nvariable "id" {}\n'


@pytest.mark.parametrize(
    ("code", "is_applied"),
    [
        ('output "a" { value = terraform_data.disk[0].id }', True),
        ('resource "terraform_data" "a" { input = terraform_data.disk[0].id }', False),
        ('resource "terraform_data" "a" { input = terraform_data.disk.id }', False),
        ('resource "terraform_data" "a" { input = toset([terraform_data.disk[0].id]) }', False),
        ('resource "terraform_data" "a" { input = jsonencode({ a = terraform_data.disk[0].id }) }', False),
        ('resource "terraform_data" "a" { input = coalesce(terraform_data.disk[0].id, "a") }', False),
        (CALL + 'output "a" { value = var.id }', False),
        (CALL + 'resource "terraform_data" "a" { input = var.id }', False),
        (CALL + 'resource "terraform_data" "a" { input = var.id != null ? var.id : "a" }', False),
    ],
)
def test_no_resource_gets_null(code, is_applied):
    ((_, finding),) = findings_of(files_of(f"{SWITCH}{code}\n"))
    assert finding.fixes
    assert bool(finding.best_fix) is is_applied


def test_a_fix_beyond_the_budget_is_left_to_the_author():
    text = 'variable "hosts" { type = list(object({ name = string })) }\nlocals { names = var.hosts[*].nmae }\n'
    readers = "".join(f'output "o{number}" {{ value = local.names }}\n' for number in range(601))
    ((_, finding),) = findings_of({"main.tf": text, "outputs.tf": readers})
    assert finding.replacement == "var.hosts[*].name"
    assert finding.best_fix is None


class Unclosed(ExpressionRule):
    """Proposes an edit that doesn't parse."""

    code = "unclosed"
    severity = Severity.ERROR

    def explain(self, site):
        return type_violation(site, [Fix("[]", "(", edits=(TextEdit(site.context.span(), "("),))])


def test_no_rule_can_break_the_syntax():
    module = module_of("locals { a = upper([]) }\n")
    (finding,) = check_file(module.files["main.tf"], module, Settings(), [Unclosed()])
    assert finding.menu == ()


def test_a_null_in_a_test_file_is_fixed_there():
    files = {
        "main.tf": 'variable "vm" { type = object({ disks = optional(list(string)) }) }\n',
        "a.tftest.hcl": 'run "a" {\n  assert { condition = length(var.vm.disks[*]) == 0 }\n}\n',
    }
    ((_, finding),) = findings_of(files, path="a.tftest.hcl")
    assert "length(coalesce(var.vm.disks, [])[*])" in apply_edits(files["a.tftest.hcl"], finding.fixes[0].edits)


def test_a_test_file_can_set_other_keys_so_no_fix_keeps_their_order():
    files = {
        "main.tf": 'variable "ids" { default = ["b", "a"] }\nresource "aws_eip" "a" { for_each = toset(var.ids) }\n',
        "a.tftest.hcl": 'run "a" {\n  assert { condition = element(aws_eip.a[*].id, 0) != "" }\n}\n',
    }
    ((_, finding),) = findings_of(files, path="a.tftest.hcl")
    assert [fix.replacement for fix in finding.menu] == ["values(aws_eip.a)[*].id", "[for o in aws_eip.a : o.id]"]


@pytest.mark.parametrize("use", ["main.tf", "outputs.tf"])
def test_a_local_is_not_edited_if_an_override_file_replaces_it(use):
    files = {
        "main.tf": 'variable "teams" { type = list(list(string)) }\nlocals { users = [] }\n',
        "override.tf": "locals { users = [for team in var.teams : team] }\n",
        "outputs.tf": "",
    }
    files[use] += 'output "a" { value = join(",", local.users) }\n'
    ((_, finding),) = findings_of(files, path=use)
    assert finding.fix_elsewhere is None
    assert finding.replacement == "flatten(local.users)"


def test_brackets_in_a_local_are_not_flattened_at_a_use():
    files = {
        "locals.tf": 'variable "ids" { type = list(string) }\nlocals { ids = [var.ids, var.ids] }\n',
        "main.tf": 'output "a" { value = join(",", local.ids) }\n',
    }
    ((_, finding),) = findings_of(files)
    assert finding.replacement == "flatten(local.ids)"
    assert finding.best_fix is None
