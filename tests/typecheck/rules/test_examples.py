"""The examples of the type checker's rules."""

from pathlib import Path

import pytest

from splat_ls.lint.settings import Settings
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from tests.support.examples import check_examples, rules_in
from tests.support.modules import module_of


@pytest.mark.parametrize("rule", rules_in("typecheck"))
def test_examples(rule):
    check_examples(rule, snapshots=Path(__file__).parent / "snapshots")


@pytest.mark.parametrize(
    ("default", "condition", "state"),
    [
        ("false", "var.v", "false"),
        ("null", "var.v != null", "null"),
        ('""', 'var.v != ""', "empty"),
        ('"none"', 'var.v != "none"', '`"none"`'),
    ],
)
def test_messages_say_what_a_variable_is_by_default(default: str, condition: str, state: str) -> None:
    module = module_of(
        f'variable "v" {{\n  default = {default}\n}}\n'
        f'resource "terraform_data" "a" {{\n  count = {condition} ? 1 : 0\n}}\n'
        'output "id" {\n  value = terraform_data.a[0].id\n}\n'
    )
    (found,) = check_file(module.files["main.tf"], module, Settings(), RULES)
    assert found.message == f"Fails when `var.v` is {state}"
