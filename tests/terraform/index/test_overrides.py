"""Code that the engines never evaluate, or read differently."""

import pytest

from splat_ls.terraform.index.file_names import is_linted
from tests.support.findings import codes

NONE = 'resource "terraform_data" "none" { count = 0 }\n'
FAILS = "terraform_data.none[0].id"


@pytest.mark.parametrize(
    ("body", "name", "override", "is_checked"),
    [
        (f"input = {FAILS}", "override.tf", "input = 1", False),
        (f"input = {FAILS}", "override.tofu", "input = 1", False),
        (f"input = {FAILS}", "override.tf", "triggers_replace = 1", True),
        (f'provisioner "local-exec" {{ command = {FAILS} }}', "override.tf", 'provisioner "file" {}', False),
        (f'provisioner "local-exec" {{ command = {FAILS} }}', "override.tf", "input = 1", True),
    ],
)
def test_a_replaced_argument_is_not_checked(body, name, override, is_checked):
    block = 'resource "terraform_data" "a" {{\n{}\n}}\n'.format
    assert bool(codes(f"{NONE}{block(body)}#- {name}\n{block(override)}")) is is_checked


@pytest.mark.parametrize(("name", "found"), [("override.tf", ["unknown-attribute"]), ("override.tofu", [])])
def test_only_opentofu_reads_its_override(name, found):
    main = "locals {\na = { name = 1 }\nb = local.a.name\n}\n"
    assert codes(f"{main}#- {name}\nlocals {{ a = {{ title = 1 }} }}\n") == found


def test_hidden_test_files_are_skipped():
    assert is_linted("a.tftest.hcl")
    assert not is_linted(".a.tftest.hcl")


@pytest.mark.parametrize(("body", "found"), [("store {}", []), ("", ["unknown-attribute"])])
def test_store(body, found):
    assert codes(f'resource "terraform_data" "a" {{\n{body}\n}}\nlocals {{ a = terraform_data.a.store }}\n') == found


@pytest.mark.parametrize(("keys", "is_checked"), [("[]", False), ('["a"]', True)])
def test_a_block_without_instances(keys, is_checked):
    body = f"for_each = var.on ? toset({keys}) : toset([])\ninput = {FAILS}"
    assert bool(codes(f'{NONE}variable "on" {{}}\nresource "terraform_data" "a" {{\n{body}\n}}\n')) is is_checked
