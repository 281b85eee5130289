"""A setting only affects the rule that it names."""

import json

import pytest

from splat_ls.lint.settings import Settings, Severity
from splat_ls.rules import RULES
from splat_ls.runner.attribute_checker import WITHOUT_FIXES
from splat_ls.runner.file_checker import check_file
from tests.support.findings import files_of
from tests.support.modules import module_of


def uses(module, settings):
    """Returns `(code, span, severity)` for each use of each finding.

    The uses count, because those that share a cause are reported at the first use whose rule is on.
    """
    findings = check_file(module.files["main.tf"], module, settings, RULES, request=WITHOUT_FIXES)
    return {(use.code, use.span, use.severity) for finding in findings for use in (finding, *finding.other_uses)}


@pytest.mark.parametrize("severity", [Severity.OFF, Severity.HINT, Severity.ERROR], ids=lambda one: one.value)
@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.code)
def test_no_other_rule_hides_the_examples_of_a_rule(rule, severity):
    module = module_of(files_of(rule.examples))
    turned_on = {rule.code: Severity.INFORMATION} if rule.severity is Severity.OFF else {}
    own = {use for use in uses(module, Settings(turned_on)) if use[0] == rule.code}
    assert own
    for other in RULES:
        if other is not rule:
            # The rule may gain findings, because a splat goes to the next rule that matches if its own rule is off.
            assert own <= uses(module, Settings({**turned_on, other.code: severity})), other.code


MAP_AT_A_CALL = {
    "main.tf": 'module "m" {\n  source = "./m"\n  hosts  = { a = { id = "a" } }\n}\n',
    "m/main.tf": 'variable "hosts" {}\noutput "ids" { value = var.hosts[*].id }\n',
}


@pytest.mark.parametrize("setting", ["off", "hint", "information", "error"])
def test_a_finding_at_a_call_keeps_its_severity(splat_ls, setting):
    splat_ls.write({**MAP_AT_A_CALL, ".splat-ls.toml": f'rules.type-mismatch = "{setting}"'})
    (finding,) = json.loads(splat_ls("check --format json").out)
    assert (finding["code"], finding["severity"]) == ("map-splat", "warning")


LEGACY_SPELLINGS = """
locals { repos = yamldecode(file("repos.yaml")) }
resource "terraform_data" "repo" {
  for_each = local.repos
  input    = each.value.name
}
output "names" { value = local.repos.*.name }
output "ids" { value = terraform_data.*.id }
"""


@pytest.mark.parametrize(
    ("comment", "options"),
    [("# splat-ls: ignore-file[legacy-splat]", ""), ("", "--ignore legacy-splat,legacy-splat-index")],
)
def test_keeping_the_legacy_syntax_hides_no_mistake(splat_ls, comment, options):
    splat_ls.write({"main.tf": comment + LEGACY_SPELLINGS})
    findings = json.loads(splat_ls(f"check --format json {options}").out)
    assert [finding["code"] for finding in findings] == ["map-splat", "invalid-splat"]
