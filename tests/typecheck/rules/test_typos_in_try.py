"""A message only says that `try` or `can` catches a typo if the engine evaluates the reference."""

import pytest

from tests.support.findings import findings_of
from tests.support.terraform import plan_errors, write

MODULE = """\
resource "terraform_data" "single" {}
resource "terraform_data" "nat" { count = 1 }
resource "terraform_data" "site" { for_each = toset(["prod"]) }
module "child" { source = "./child" }
locals {
  alias = terraform_data.nat
  key   = "prod"
}
"""
CHILD = {
    "child/main.tf": """\
resource "terraform_data" "inner" {}
output "whole" { value = terraform_data.inner }
"""
}

REFUSED = [
    ("try(terraform_data.single.outpt, null)", "`terraform_data.single` has no `outpt`"),
    ("try(terraform_data.nat[0].outpt, null)", "`terraform_data.nat[0]` has no `outpt`"),
    ('try(terraform_data.site["prod"].outpt, null)', '`terraform_data.site["prod"]` has no `outpt`'),
    ("can(terraform_data.nat[0].outpt)", "`terraform_data.nat[0]` has no `outpt`"),
    ("try(terraform_data.single.id.name, null)", "`terraform_data.single.id` is a string, so it has no `name`"),
    ("try(terraform_data.nat[0].outpt[*].name, null)", "`terraform_data.nat[0]` has no `outpt`"),
]
"""Code that the engine refuses despite `try` or `can`, and its whole message."""

CAUGHT = [
    "try(terraform_data.nat[*].outpt, null)",
    "try(terraform_data.nat[0].id[*].name, null)",
    "try(terraform_data.site[local.key].outpt, null)",
    "try(terraform_data.single.id[local.key], null)",
    "try(terraform_data.site[0].id, null)",
    "try(terraform_data.site.0.id, null)",
    "try(local.alias[0].outpt, null)",
    "try((terraform_data.single).outpt, null)",
    "try(module.child.whole.outpt, null)",
    "try(keys(terraform_data.single.id), null)",
]
"""Code in which `try` does catch the mistake."""


def files_with(code):
    return {"main.tf": f'{MODULE}output "a" {{ value = {code} }}\n', **CHILD}


def message_of(code):
    (finding,) = [finding for _, finding in findings_of(files_with(code)) if finding.code != "legacy-index"]
    return finding.message


@pytest.mark.parametrize(("code", "message"), REFUSED)
def test_a_refused_reference_gets_no_remark(code, message):
    assert message_of(code) == message


@pytest.mark.parametrize("code", CAUGHT)
def test_a_caught_mistake_keeps_the_remark(code):
    assert message_of(code).endswith(" (the fallback always wins)")


def test_a_wrong_key_of_a_data_source_keeps_the_remark():
    # The instance key is the third step here, but the second step in a reference to a resource.
    text = """\
data "aws_ami" "base" { for_each = toset(["prod"]) }
output "a" { value = try(data.aws_ami.base[0].id, null) }
"""
    ((_, finding),) = findings_of({"main.tf": text})
    assert finding.message.endswith(" (the fallback always wins)")


@pytest.mark.engine
@pytest.mark.parametrize("code", [code for code, _ in REFUSED])
def test_the_engine_refuses_the_reference(tmp_path, code):
    write(tmp_path, files_with(code))
    assert [error["summary"] for error in plan_errors(tmp_path)] == ["Unsupported attribute"]


@pytest.mark.engine
@pytest.mark.parametrize("code", CAUGHT)
def test_the_engine_catches_the_mistake(tmp_path, code):
    write(tmp_path, files_with(code))
    assert plan_errors(tmp_path) == []
