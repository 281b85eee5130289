"""What becomes of an attribute that can't be checked."""

import pytest

from splat_ls.lint.rule import ExpressionRule
from splat_ls.lint.settings import Settings, Severity
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from tests.support.modules import module_of


class Crashing(ExpressionRule):
    code = "crashing"
    severity = Severity.ERROR

    def check(self, _attribute):
        raise LookupError


def test_a_bug_is_raised_unless_the_caller_handles_it():
    module = module_of("locals { a = var.hosts[*] }\n")
    with pytest.raises(LookupError):
        check_file(module.files["main.tf"], module, Settings(), [Crashing()])


def test_a_limit_is_no_bug():
    module = module_of('resource "terraform_data" "a" { count = 5001 }\nlocals { a = terraform_data.a.*.id }\n')
    (finding,) = check_file(module.files["main.tf"], module, Settings(), RULES)
    assert finding.code == "legacy-splat"
