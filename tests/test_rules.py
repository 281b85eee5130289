"""What holds for the page and the examples of every rule."""

from __future__ import annotations

import re
from inspect import cleandoc

import pytest

from splat_ls.hcl.syntax.nodes import Traversal
from splat_ls.lint.rule import (
    ExpressionRule,
    LatentRule,
    NameRule,
    Rule,
    StaticRule,
    StringRule,
    SyntaxRule,
    TfvarsRule,
)
from splat_ls.rules import RULES
from splat_ls.terraform.index.declaration import declarations
from splat_ls.terraform.semantic.context import AttributeContext
from splat_ls.terraform.semantic.references import leading_address
from tests.support.findings import files_of, uses_of
from tests.support.modules import module_of

each_rule = pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.code)


def closing_part(page: str) -> str:
    """Returns the last paragraph of a rule's page. A list counts as a part of the paragraph that introduces it."""
    *earlier, last = cleandoc(page).split("\n\n")
    return f"{earlier[-1]}\n{last}" if last.startswith("- ") else last


@each_rule
def test_the_page_ends_with_what_fix_does(rule: Rule) -> None:
    findings = [finding for _, finding in uses_of(files_of(rule.examples), rule) if finding.code == rule.code]
    applied = {finding.best_fix.is_safe for finding in findings if finding.best_fix}
    closing = closing_part(rule.__doc__ or "")
    assert ("`fix` changes nothing" in closing) is (not applied)
    assert ("`fix --unsafe`" in closing) is (False in applied)
    assert bool(re.search("`fix` (?!changes nothing)", closing)) is (True in applied)


@pytest.mark.parametrize("rule", [rule for rule in RULES if not isinstance(rule, NameRule)], ids=lambda rule: rule.code)
def test_examples_parse_and_declare_each_name_once(rule: Rule) -> None:
    module = module_of(files_of(rule.examples))
    sections = module.files["main.tf"].sections
    declared = [declaration.address for section in sections for declaration in declarations("main.tf", section)]
    assert len(declared) == len(set(declared))
    for placed in (placed for section in sections for placed in section.attributes()):
        assert placed.attribute.value or isinstance(rule, StaticRule | SyntaxRule)
        for node, context in AttributeContext(module, placed).nodes(Traversal):
            in_scope = {*context.scope.bound, "count", "each", "path"}
            if (found := leading_address(node)) and node.source.name not in in_scope:
                assert found in declared


@each_rule
def test_a_hook_needs_the_base_class_that_gets_it_called(rule: Rule) -> None:
    bases = {
        "check_shapes": ExpressionRule,
        "check": ExpressionRule | LatentRule | StringRule,
        "explain": ExpressionRule,
        "check_tfvars": TfvarsRule,
        "check_undeclared": TfvarsRule,
        "check_names": NameRule,
    }
    assert [hook for hook, base in bases.items() if hasattr(rule, hook) and not isinstance(rule, base)] == []


@each_rule
def test_only_a_rule_about_splats_links_to_their_page(rule: Rule) -> None:
    """A rule in the group `splat` may choose another page, as `legacy-index` does."""
    assert rule.group == "splat" or not rule.url.endswith("/splat")
