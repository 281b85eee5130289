"""`coalesce` makes a whole collection sensitive if one member is, and `for_each` refuses a sensitive collection.

In each case, `var.users` is null by default, and a caller passes a value that plans.
"""

import pytest

from tests.support.findings import findings_of
from tests.support.terraform import failing_plans, outputs, write

USER = "object({ name = string, token = string })"
ANN = '{ name = "ann", token = sensitive("t") }'
MAP = (f"map({USER})", f"{{ ann = {ANN} }}")
TOKEN_MAP = ("map(string)", '{ ann = sensitive("t") }')
MAP_OF_LISTS = (f"map(list({USER}))", f"{{ ann = [{ANN}] }}")
LIST = (f"list({USER})", f"[{ANN}]")
TOKEN_LIST = ("list(string)", '[sensitive("t")]')
UNUSED_TOKENS = ("list(string)", '[sensitive("t")]\n  on = false')  # The caller also sets `on`.
NAMES = ("list(string)", '["ann"]')
CHILD = 'variable "keys" {}\nresource "terraform_data" "a" { for_each = toset(var.keys) }\n'
ECHO = 'variable "keys" {}\noutput "keys" { value = toset(var.keys) }\n'


def repeated(repetition):
    return f'resource "terraform_data" "a" {{\n  {repetition}\n}}\n'


def keys_in_local(keys):
    return f"locals {{ keys = {keys} }}\n" + repeated("for_each = toset(local.keys)")


def dynamic(for_each, content="text = jsonencode(part.value)"):
    return f'dynamic "part" {{\n  for_each = {for_each}\n  content {{\n    {content}\n  }}\n}}'


def thing(body):
    return f'resource "any_thing" "a" {{\n  {body}\n}}\n'


NAMES_IN_LOOP = "[for name, user in var.users : name]"
IN_LOCAL = f"locals {{ names = {NAMES_IN_LOOP} }}\n"
TO_CHILD = f'module "child" {{\n  source = "./child"\n  keys = {NAMES_IN_LOOP}\n}}\n'
TO_ECHO = f'module "echo" {{\n  source = "./echo"\n  keys = {NAMES_IN_LOOP}\n}}\n'
NAMED_TOKENS = 'locals { named = [for t in var.users : { name = "api", token = t }] }\n'
MERGED = "merge(var.users, {})"
COALESCED = "coalesce(var.users, [])"
CASES = [
    # The variable's type and value, the code, its first fix, and whether `--unsafe` applies that fix.
    (MAP, repeated("for_each = var.users"), MERGED, True),
    (TOKEN_MAP, repeated("for_each = var.users"), MERGED, True),
    (MAP, repeated('for_each = { for k, user in var.users : k => user if k != "" }'), MERGED, True),
    (MAP, repeated("for_each = length(var.users) > 0 ? { a = 1 } : {}"), MERGED, True),
    (MAP, IN_LOCAL + repeated("for_each = toset(local.names)"), MERGED, True),
    (MAP, TO_CHILD, MERGED, True),
    (MAP, TO_ECHO + repeated("for_each = module.echo.keys"), MERGED, True),
    (LIST, repeated("for_each = { for user in var.users : user.name => user }"), COALESCED, False),
    (LIST, repeated("for_each = toset(var.users[*].name)"), "coalesce(var.users, [])[*].name", False),
    (
        LIST,
        "locals { names = var.users[*].name }\n" + repeated("for_each = toset(local.names)"),
        "coalesce(var.users, [])[*].name",
        False,
    ),
    (TOKEN_LIST, repeated("for_each = { for i, token in var.users : i => token }"), COALESCED, False),
    (TOKEN_LIST, repeated("for_each = length(var.users) > 0 ? { a = 1 } : {}"), COALESCED, False),
    # `merge` gives an object, for which `lookup`, `keys` and `values` have other results than for a map.
    (TOKEN_MAP, repeated('for_each = toset([lookup(var.users, "port", 443)])'), "coalesce(var.users, {})", False),
    (TOKEN_MAP, repeated("for_each = { all = values(var.users) }"), MERGED, False),
    (MAP, repeated("for_each = { all = values(var.users)[*].name }"), MERGED, False),
    (MAP, repeated("for_each = { all = toset(keys(var.users)) }"), MERGED, False),
    # A conditional converts its other branch to the type of a map, but not to that of an object.
    (TOKEN_MAP, repeated("for_each = var.on ? var.users : { http = 80 }"), MERGED, False),
    (TOKEN_MAP, repeated("for_each = !var.on ? { http = 80 } : (var.users)"), MERGED, False),
    (TOKEN_MAP, repeated("for_each = var.on ? (var.on ? var.users : {}) : { http = 80 }"), MERGED, False),
    (TOKEN_MAP, repeated("for_each = { for k, v in (var.on ? var.users : { http = 80 }) : k => v }"), MERGED, False),
    (TOKEN_MAP, repeated("for_each = { all = values(var.on ? var.users : {}) }"), MERGED, False),
    (TOKEN_MAP, repeated("for_each = var.on ? var.users : {}"), MERGED, True),
    (TOKEN_MAP, repeated("for_each = (!var.on ? ({}) : (var.users))"), MERGED, True),
    (TOKEN_MAP, repeated("for_each = { for k, v in (var.on ? var.users : {}) : k => v }"), MERGED, True),
    (TOKEN_MAP, repeated("for_each = length(var.on ? var.users : {}) > 0 ? { a = 1 } : {}"), MERGED, True),
    # These strings don't become keys, so they may be sensitive.
    (TOKEN_LIST, repeated('for_each = length(concat(var.users, ["a"])) > 1 ? { a = 1 } : {}'), COALESCED, False),
    (TOKEN_LIST, repeated("for_each = length([for t in var.users : t]) > 0 ? { a = 1 } : {}"), COALESCED, False),
    (TOKEN_LIST, repeated('for_each = { for token in var.users : "all" => token... }'), COALESCED, False),
    (TOKEN_LIST, repeated('for_each = { all = concat(var.users, ["a"]) }'), COALESCED, False),
    (TOKEN_LIST, repeated("for_each = { for t in var.users : nonsensitive(sha1(t)) => t }"), COALESCED, False),
    (TOKEN_LIST, repeated('for_each = toset([for token in var.users : "on"])'), COALESCED, False),
    (TOKEN_LIST, NAMED_TOKENS + repeated("for_each = { for o in local.named : o.name => o }"), COALESCED, False),
    # A conditional is sensitive if either branch is, even the one that isn't taken.
    (UNUSED_TOKENS, repeated("for_each = toset(var.on ? var.users : [])"), COALESCED, False),
    # These strings do become keys, but only after another step.
    (NAMES, keys_in_local('[for name in var.users : "user-${name}"]'), COALESCED, False),
    (NAMES, repeated('for_each = toset(concat(var.users, ["bob"]))'), COALESCED, False),
    (NAMES, repeated("for_each = { for name in var.users : name => 1 }"), COALESCED, False),
    # These are near misses, where `coalesce` does no harm.
    (NAMES, repeated("for_each = toset(var.users)"), COALESCED, True),
    (NAMES, repeated("for_each = var.on ? toset((var.users)) : []"), COALESCED, True),
    (("set(string)", '["ann"]'), repeated("for_each = var.users"), COALESCED, True),
    (MAP, repeated("count = length(var.users)"), "coalesce(var.users, {})", True),
    (LIST, repeated("count = length(var.users)"), COALESCED, True),
    (LIST, "locals { names = var.users[*].name }\n", "coalesce(var.users, [])[*].name", True),
]
COPY = "[for user in var.users : user]"
# Terraform 1.5 and 1.9 refuse a sensitive `for_each` in a `dynamic` block.
# These cases aren't planned, because `terraform_data` has no nested blocks.
DYNAMIC_CASES = [
    (TOKEN_MAP, thing(dynamic("var.users")), MERGED, True),
    (TOKEN_MAP, thing(dynamic("var.on ? var.users : {}")), MERGED, True),
    (TOKEN_MAP, thing(dynamic("var.on ? var.users : { http = 80 }")), MERGED, False),
    (TOKEN_MAP, thing(dynamic("[1]", dynamic("var.users"))), MERGED, True),
    (TOKEN_MAP, IN_LOCAL + thing(dynamic("local.names")), MERGED, True),
    (LIST, thing(dynamic("var.users")), COALESCED, False),
    (LIST, thing(dynamic("var.users[*].name")), f"{COALESCED}[*].name", False),
    (TOKEN_LIST, thing(dynamic("(var.users)")), COALESCED, False),
    (TOKEN_LIST, thing(dynamic("[1]", dynamic("var.users"))), COALESCED, False),
    (TOKEN_LIST, f'module "parts" {{\n  source = "./parts"\n  keys = {COPY}\n}}\n', COALESCED, False),
    (
        NAMES,
        f"locals {{ all = {COPY} }}\n" + repeated("for_each = toset(local.all)") + thing(dynamic("local.all")),
        COALESCED,
        False,
    ),
    ((USER, ANN), thing(dynamic("var.users", "text = 1")), "var.users[*]", True),
    ((USER, ANN), thing(dynamic("try(var.users, [])", "text = 1")), "var.users[*]", True),
    (LIST, thing(dynamic("[1]", "size = length(var.users)")), COALESCED, True),
]


def module_with(type_, code):
    variable = f'variable "users" {{\n  type    = {type_}\n  default = null\n}}\n'
    return {
        "main.tf": 'variable "on" { default = true }\n' + variable + code,
        "child/main.tf": CHILD,
        "echo/main.tf": ECHO,
        "parts/main.tf": 'variable "keys" {}\n' + thing(dynamic("var.keys")),
    }


@pytest.mark.parametrize(("variable", "code", "replacement", "is_automatic"), CASES + DYNAMIC_CASES)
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


@pytest.mark.engine
@pytest.mark.parametrize(("type_", "fallback"), [("map(string)", "{ a = 80 }"), ("map(list(string))", '{ a = ["x"] }')])
def test_no_automatic_fix_replaces_the_instance_of_a_fallback(splat_ls, monkeypatch, type_, fallback):
    code = repeated(f"for_each = var.on ? var.users : {fallback}\n  triggers_replace = each.value")
    splat_ls.write(module_with(type_, code + 'output "ids" { value = values(terraform_data.a)[*].id }\n'))
    monkeypatch.setenv("TF_VAR_on", "false")
    before = outputs(splat_ls.folder)
    splat_ls("fix --unsafe")
    assert outputs(splat_ls.folder) == before
