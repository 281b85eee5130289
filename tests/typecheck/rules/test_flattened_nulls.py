"""A message blames the null list that `flatten` has kept, if that null is the only mistake."""

import json

import pytest

from tests.support.terraform import json_values

VARIABLES = """variable "sites" {
  type = list(object({
    aliases = optional(list(string))
    zones   = optional(set(string))
    rules   = optional(list(object({ port = number })))
  }))
}
locals { aliases = flatten(var.sites[*].aliases) }
"""
VALUES = 'sites = [{ aliases = ["www"], zones = ["west"], rules = [{ port = 80 }] }, {}]\n'
FILES = {"variables.tf": VARIABLES, "terraform.tfvars": VALUES}
REPAIRED = {**FILES, "variables.tf": VARIABLES.replace("))\n    ", "), [])\n    ").replace("})))", "})), [])")}
BY_NULL = [
    "toset(flatten(var.sites[*].aliases))",
    "toset((flatten(var.sites[*].zones)))",
    "toset(flatten(var.sites[*].rules))",
    'join(",", flatten([for site in var.sites : site.aliases]))',
    "sort(local.aliases)",
]
BY_OTHER_MISTAKE = [
    "upper(local.aliases)",
    "alltrue(local.aliases)",
    'join(",", flatten(var.sites[*].rules))',
    'join(",", var.sites[*].aliases)',
    "toset(flatten([var.sites[*].aliases, [{ name = 1 }]]))",
]


def messages(splat_ls, files, code):
    splat_ls.write({**files, "main.tf": f'output "a" {{ value = {code} }}\n'})
    return [finding["message"] for finding in json.loads(splat_ls("check --format json").out)]


@pytest.mark.parametrize("code", BY_NULL)
def test_the_null_is_named_and_a_default_repairs_it(splat_ls, code):
    function = code.partition("(")[0]
    reason = f"`{function}` gets a null list as an element, because `flatten` doesn't remove nulls"
    assert messages(splat_ls, FILES, code) == [f"With terraform.tfvars, {reason}"]
    assert messages(splat_ls, REPAIRED, code) == []


@pytest.mark.parametrize("code", BY_OTHER_MISTAKE)
def test_another_mistake_keeps_its_message(splat_ls, code):
    (message,) = messages(splat_ls, FILES, code)
    assert "null" not in message


@pytest.mark.engine
@pytest.mark.parametrize(("files", "working"), [(FILES, []), (REPAIRED, BY_NULL)])
def test_the_default_only_repairs_the_null_in_the_engine(tmp_path, files, working):
    values = json_values(tmp_path, BY_NULL + BY_OTHER_MISTAKE, files)
    assert [code for code, value in values.items() if value is not None] == working
