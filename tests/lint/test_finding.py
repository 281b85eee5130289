"""The parts of a finding besides its message and fixes."""

import pytest

from splat_ls.lint.checker import check_once
from splat_ls.lint.settings import Settings, Severity
from splat_ls.rules import RULES
from tests.module.support import module_of

MODULE = """
variable "any" {}
variable "host" { type = object({ name = string }) }
variable "hosts" { type = list(object({ name = string })) }
resource "terraform_data" "single" {}
resource "terraform_data" "three" { count = 3 }
resource "terraform_data" "store" { input = var.hosts[*].name }
locals { ids = terraform_data.three[*].id }
"""


def findings(value, off=()):
    module = module_of(f'{MODULE}output "a" {{ value = {value} }}\n')
    settings = Settings(dict.fromkeys(off, Severity.OFF))
    return check_once(module.files["main.tf"], module, settings, RULES)


@pytest.mark.parametrize(
    ("value", "note"),
    [
        ("var.host.port", "`var.host` is declared"),
        ("upper(terraform_data.three)", "`terraform_data.three` is declared"),
        ("upper(local.ids)", "The value comes from the splat"),
        ("local.ids.name", "The value comes from the splat"),
        ('concat(local.ids, "a")', "The value comes from the splat"),
        ("{ ids = local.ids }.name", None),
        ("upper(var.host)", None),
        ("upper(var.hosts[*].name)", None),
        ("upper(terraform_data.single)", None),
        ("upper(terraform_data.store.input)", None),
    ],
)
def test_note(value, note):
    (finding,) = findings(value)
    assert (finding.origin and finding.note) == note


@pytest.mark.parametrize(("value", "is_unfinished"), [("var.hosts[*].na", True), ("var.hosts[*].nmae", False)])
def test_name_that_may_be_unfinished(value, is_unfinished):
    (finding,) = findings(value)
    assert (finding.unfinished_name_end == finding.span.end) is is_unfinished


@pytest.mark.parametrize(
    ("value", "other_code"),
    [
        ('"a-${var.host.port}"', "splat-in-string"),
        ('"a-${var.hosts[*].name}"', "type-mismatch"),
        ("var.host.port", "type-mismatch"),
        ("terraform_data[*].id", "legacy-splat"),
        ("var.hosts.*", "map-splat"),
        ("var.any ? var.host.port : 0", "fails-by-default"),
        ("terraform_data.three[0].idd", "wrong-instance-key"),
    ],
)
def test_codes_that_it_never_had(value, other_code):
    """A comment or a baseline entry with a former code would hide the finding."""
    (finding,) = findings(value)
    assert other_code not in finding.former_codes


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
