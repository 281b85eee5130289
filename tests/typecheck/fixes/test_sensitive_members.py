"""`coalesce` makes a whole collection sensitive if one member is, and `for_each` refuses a sensitive collection.

In each case, `var.users` is null by default, and a caller passes a value that plans.
"""

import pytest

from tests.support.findings import findings_of
from tests.support.terraform import failing_plans, write

USER = "object({ name = string, token = string })"
ANN = '{ name = "ann", token = sensitive("t") }'
MAP = (f"map({USER})", f"{{ ann = {ANN} }}")
TOKEN_MAP = ("map(string)", '{ ann = sensitive("t") }')
MAP_OF_LISTS = (f"map(list({USER}))", f"{{ ann = [{ANN}] }}")
LIST = (f"list({USER})", f"[{ANN}]")
TOKEN_LIST = ("list(string)", '[sensitive("t")]')
NAMES = ("list(string)", '["ann"]')
CHILD = 'variable "keys" {}\nresource "terraform_data" "a" { for_each = toset(var.keys) }\n'
ECHO = 'variable "keys" {}\noutput "keys" { value = toset(var.keys) }\n'


def repeated(repetition):
    return f'resource "terraform_data" "a" {{\n  {repetition}\n}}\n'


NAMES_IN_LOOP = "[for name, user in var.users : name]"
IN_LOCAL = f"locals {{ names = {NAMES_IN_LOOP} }}\n"
TO_CHILD = f'module "child" {{\n  source = "./child"\n  keys = {NAMES_IN_LOOP}\n}}\n'
TO_ECHO = f'module "echo" {{\n  source = "./echo"\n  keys = {NAMES_IN_LOOP}\n}}\n'
MERGED = "merge(var.users, {})"
CASES = [
    # The variable's type and value, the code, its first fix, and whether `--unsafe` applies that fix.
    (MAP, repeated("for_each = var.users"), MERGED, True),
    (TOKEN_MAP, repeated("for_each = var.users"), MERGED, True),
    (MAP, repeated('for_each = { for k, user in var.users : k => user if k != "" }'), MERGED, True),
    (MAP, repeated("for_each = length(var.users) > 0 ? { a = 1 } : {}"), MERGED, True),
    (MAP, IN_LOCAL + repeated("for_each = toset(local.names)"), MERGED, True),
    (MAP, TO_CHILD, MERGED, True),
    (MAP, TO_ECHO + repeated("for_each = module.echo.keys"), MERGED, True),
    (LIST, repeated("for_each = { for user in var.users : user.name => user }"), "coalesce(var.users, [])", False),
    (LIST, repeated("for_each = toset(var.users[*].name)"), "coalesce(var.users, [])[*].name", False),
    (
        LIST,
        "locals { names = var.users[*].name }\n" + repeated("for_each = toset(local.names)"),
        "coalesce(var.users, [])[*].name",
        False,
    ),
    (TOKEN_LIST, repeated("for_each = { for i, token in var.users : i => token }"), "coalesce(var.users, [])", False),
    (TOKEN_LIST, repeated("for_each = length(var.users) > 0 ? { a = 1 } : {}"), "coalesce(var.users, [])", False),
    # `merge` gives an object, for which `lookup`, `keys` and `values` have other results than for a map.
    (TOKEN_MAP, repeated('for_each = toset([lookup(var.users, "port", 443)])'), "coalesce(var.users, {})", False),
    (TOKEN_MAP, repeated("for_each = { all = values(var.users) }"), MERGED, False),
    (MAP, repeated("for_each = { all = values(var.users)[*].name }"), MERGED, False),
    (MAP, repeated("for_each = { all = toset(keys(var.users)) }"), MERGED, False),
    # These are near misses, where `coalesce` does no harm.
    (NAMES, repeated("for_each = toset(var.users)"), "coalesce(var.users, [])", True),
    (MAP, repeated("count = length(var.users)"), "coalesce(var.users, {})", True),
    (LIST, repeated("count = length(var.users)"), "coalesce(var.users, [])", True),
    (LIST, "locals { names = var.users[*].name }\n", "coalesce(var.users, [])[*].name", True),
]


def module_with(type_, code):
    variable = f'variable "users" {{\n  type    = {type_}\n  default = null\n}}\n'
    return {"main.tf": variable + code, "child/main.tf": CHILD, "echo/main.tf": ECHO}


@pytest.mark.parametrize(("variable", "code", "replacement", "is_automatic"), CASES)
def test_the_fix_of_a_null_collection(variable, code, replacement, is_automatic):
    type_, _ = variable
    ((_, finding),) = findings_of(module_with(type_, code))
    assert finding.replacement == replacement
    assert (finding.best_fix is not None) is is_automatic


def test_a_map_that_enables_a_block_gets_merge():
    type_, _ = MAP
    code = repeated("lifecycle { enabled = length(var.users) > 0 }")
    ((_, finding),) = findings_of(module_with(type_, code))
    assert finding.replacement == "merge(var.users, {})"


def test_the_values_of_a_null_map_are_merged_too():
    type_, _ = MAP_OF_LISTS
    ((_, finding),) = findings_of(module_with(type_, repeated("for_each = toset(var.users[*].name)")))
    assert finding.replacement == "flatten(values(merge(var.users, {})))[*].name"


@pytest.mark.engine
def test_the_callers_plan_before_and_after_the_automatic_fixes(splat_ls):
    names = []
    for number, ((type_, value), code, _, _) in enumerate(CASES):
        names.append(f"caller-{number}")
        caller = f'module "users" {{\n  source = "./users"\n  users  = {value}\n}}\n'
        write(splat_ls.folder / names[-1], {"main.tf": caller})
        write(splat_ls.folder / names[-1] / "users", module_with(type_, code))
    assert failing_plans(splat_ls.folder, names) == {}
    splat_ls("fix --unsafe")
    assert "merge(" in splat_ls.read("caller-0/users/main.tf")
    assert failing_plans(splat_ls.folder, names) == {}
