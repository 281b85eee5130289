"""No rule reports anything in an attribute that the pre-filter skips."""

from __future__ import annotations

from functools import partial

import pytest

from splat_ls.lint.attribute_checker import check_attribute, is_trivial
from splat_ls.lint.rule import Rule
from splat_ls.lint.settings import Settings
from splat_ls.rules import RULES
from splat_ls.semantic.context import AttributeContext
from tests.module.support import module_of
from tests.rules.support import files_of


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.code)
def test_trivial_attributes_have_no_findings(rule: Rule) -> None:
    module = module_of(files_of(rule.examples))
    for section in module.files["main.tf"].sections:
        for placed in filter(partial(is_trivial, module), section.attributes()):
            assert check_attribute(AttributeContext(module, placed), RULES, Settings()) == []


@pytest.mark.parametrize(
    ("block", "is_skipped"),
    [
        ('variable "a" { default = { size = 1 } }', True),
        ("locals { default = { size = 1 } }", False),
        ("locals { a = var.names }", True),
        ('locals { a = "a-${var.names}" }', False),
        ('module "a" {\nsource = "example/remote/any"\non = false\n}', True),
        ('module "a" {\nsource = "./child"\non = false\n}', False),
    ],
)
def test_skipped_attributes(block, is_skipped):
    module = module_of({"main.tf": block, "names.tf": 'variable "names" { type = list(string) }', "child/main.tf": ""})
    *_, placed = module.files["main.tf"].sections[0].attributes()
    assert is_trivial(module, placed) is is_skipped
