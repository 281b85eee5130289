"""No rule reports anything in an attribute that the pre-filter skips."""

from __future__ import annotations

import pytest

from splat_ls.lint.checker import find_in_attribute, is_trivial
from splat_ls.lint.rule import Rule
from splat_ls.rules import RULES
from tests.module.support import module_of


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.code)
def test_trivial_attributes_have_no_findings(rule: Rule) -> None:
    module = module_of(rule.examples.split("\n#- ")[0])
    rules = [each for each in RULES if not each.arguments]
    for section in module.files["main.tf"].sections:
        for placed in section.attributes():
            if is_trivial(placed) and placed.attribute.name not in ("count", "for_each"):
                assert not find_in_attribute(module, placed, rules)
