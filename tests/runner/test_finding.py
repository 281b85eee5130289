"""The parts of a finding besides its message and fixes."""

import pytest

from splat_ls.lint.settings import Settings, Severity
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from splat_ls.terraform.module.locations import locate
from tests.support.findings import findings_of
from tests.support.modules import module_of

MODULE = """
variable "any" {}
variable "host" { type = object({ name = string }) }
variable "hosts" { type = list(object({ name = string })) }
resource "terraform_data" "single" {}
resource "terraform_data" "three" { count = 3 }
resource "terraform_data" "store" { input = var.hosts[*].name }
resource "terraform_data" "keyed" { for_each = toset(["a"]) }
module "remote" { source = "example/remote/any" }
variable "off" { default = false }
resource "terraform_data" "off" { count = var.off ? 1 : 0 }
variable "disks" {
  type    = list(object({ size = number }))
  default = null
}
locals {
  ids   = terraform_data.three[*].id
  names = [for host in var.hosts : host.name]
}
"""


def findings(value, off=()):
    module = module_of(f'{MODULE}output "a" {{ value = {value} }}\n')
    settings = Settings(dict.fromkeys(off, Severity.OFF))
    return check_file(module.files["main.tf"], module, settings, RULES)


@pytest.mark.parametrize(
    ("value", "note"),
    [
        ("var.host.port", "`var.host` is declared"),
        ("upper(terraform_data.three)", "`terraform_data.three` is declared"),
        ("upper(local.ids)", "The value comes from the splat"),
        ("local.ids.name", "The value comes from the splat"),
        ('concat(local.ids, "a")', "The value comes from the splat"),
        ("upper(local.names)", "The value comes from the `for`"),
        ("terraform_data.off[0].id", "`var.off` is declared"),
        ("{ ids = local.ids }.name", None),
        ("upper(terraform_data.three[0])", None),
        ("count.index", None),
        ("[for id in local.ids : id if var.host]", None),
        ("upper(var.host)", None),
        ("upper(var.hosts[*].name)", None),
        ("upper(terraform_data.single)", "`terraform_data.single` is declared"),
        ("upper(terraform_data.store.input)", None),
    ],
)
def test_note(value, note):
    (finding,) = findings(value)
    assert next((words for words, _ in finding.notes("main.tf")), None) == note


def test_note_points_to_the_splat_in_a_called_module():
    child = 'variable "a" {}\nlocals { ids = tolist(var.a[*].id) }\noutput "ids" { value = local.ids }\n'
    files = {
        "main.tf": 'module "m" {\nsource = "./m"\na = var.a\n}\nlocals { a = upper(module.m.ids) }\n',
        "m/main.tf": child,
    }
    ((_, finding),) = findings_of(files)
    ((words, origin),) = finding.notes("main.tf")
    path, span = locate(module_of(files), origin)
    assert (words, files[path][span.start : span.end]) == ("The value comes from the splat", "var.a[*].id")


@pytest.mark.parametrize(("value", "is_unfinished"), [("var.hosts[*].na", True), ("var.hosts[*].nmae", False)])
def test_name_that_may_be_unfinished(value, is_unfinished):
    (finding,) = findings(value)
    assert (finding.unfinished_name_end == finding.span.end) is is_unfinished


def test_a_null_is_reported_at_the_first_use_whose_rule_is_on():
    value = "[var.disks[*].size, length(var.disks)]"
    assert [finding.code for finding in findings(value)] == ["nullable-list-splat"]
    assert [finding.code for finding in findings(value, off=["nullable-list-splat"])] == ["fails-by-default"]


@pytest.mark.parametrize(
    ("value", "off", "left"),
    [
        ("terraform_data.*.id", ["invalid-splat"], []),
        ("var.hosts[*].nmae", ["unknown-attribute"], []),
        ("terraform_data.single.*.id[var.any]", ["legacy-splat-index", "legacy-splat"], ["single-value-splat"]),
    ],
)
def test_no_fix_replaces_that_of_a_rule_that_is_off(value, off, left):
    found = findings(value, off)
    assert [(finding.code, finding.menu) for finding in found] == [(code, ()) for code in left]


@pytest.mark.parametrize(
    ("value", "advice"),
    [
        ("var.hosts[*].nmae", "use `var.hosts[*].name`"),
        ("terraform_data.single[0].id", "use `terraform_data.single.id`"),
        ("upper(local.names)", "use `[for o in local.names : upper(o)]` for the whole call"),
        ("local.names + local.ids", "use `concat(local.names, local.ids)` for the whole expression"),
        ("[terraform_data.three.id]", "use `terraform_data.three[*].id` without the brackets"),
        ('var.any ? terraform_data.off[*].id : "a"', "instead of `terraform_data.off[*].id` (null while off)"),
    ],
)
def test_message_says_where_the_fix_edits(value, advice):
    (finding,) = findings(value)
    assert finding.full_message.endswith(advice)


def test_message_names_a_fallback_in_another_file():
    files = {
        "main.tf": 'output "a" { value = local.settings.name }\n',
        "locals.tf": 'locals { settings = fileexists("a.json") ? jsondecode(file("a.json")) : [] }\n',
    }
    ((_, finding),) = findings_of(files)
    assert finding.message.startswith("In `local.settings`, the fallback `[]` is a list")
