"""Terraform's `templatestring` only takes a direct reference as its template."""

import pytest

from tests.support.terraform import plan_errors

CALL = "templatestring(terraform_data.a.*.input[0], { n = 1 })"
MODULE = f"""
resource "terraform_data" "a" {{
  count = 2
  input = "$${{n}}"
}}
output "a" {{ value = {CALL} }}
"""


@pytest.mark.engine
def test_the_module_still_plans_after_fix(splat_ls):
    splat_ls.write({"main.tf": MODULE})
    splat_ls("fix --unsafe")
    assert plan_errors(splat_ls.folder) == []


@pytest.mark.parametrize(
    ("name", "template"), [("main.tf", "terraform_data.a.*.input[0]"), ("main.tofu", "(terraform_data.a[*].input)[0]")]
)
def test_only_opentofu_gets_parentheses(splat_ls, name, template):
    splat_ls.write({name: MODULE})
    splat_ls("fix")
    assert f"templatestring({template}, " in splat_ls.read(name)


@pytest.mark.parametrize("form", ["for", "splat"])
def test_convert_says_why_it_refuses(splat_ls, form):
    splat_ls.write({"main.tf": MODULE})
    ran = splat_ls(f"convert --to {form} '{CALL}'")
    assert (ran.status, ran.out) == (1, "")
    assert ran.err.endswith("In Terraform, the first argument of `templatestring` must be a direct reference.\n")
