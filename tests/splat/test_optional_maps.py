"""The splat of a null map is `[]`, so the repairs of an optional map allow null, and are left to the author."""

import json

import pytest

from tests.support.editor import Editor
from tests.support.findings import check
from tests.support.terraform import json_values

USERS = "map(object({ mail = string }))"
MEMBERS = '{ ann = { mail = "a" }, bob = { mail = "b" } }'
VARIABLES = f"""\
variable "users" {{
  type    = {USERS}
  default = null
}}
variable "team" {{
  type = object({{
    users  = optional({USERS})
    groups = optional(map(list(object({{ mail = string }}))))
    hosts  = optional(map(object({{ nics = list(object({{ ip = string }})) }})))
  }})
}}
variable "name" {{ default = "ann" }}
locals {{ users = var.team.users }}
"""
SOURCES = ["var.users", "var.team.users", "local.users"]
REPAIRS = [
    ("@[*].mail", "values(merge(@, {}))[*].mail", ["a", "b"]),
    ("@.*.mail", "values(merge(@, {}))[*].mail", ["a", "b"]),
    ("@[*]", "values(merge(@, {}))", [{"mail": "a"}, {"mail": "b"}]),
    ('join(",", @[*].mail)', 'join(",", values(merge(@, {}))[*].mail)', "a,b"),
    ("length(@[*].mail)", "length(values(merge(@, {}))[*].mail)", 2),
    ("[for user in @[*] : user.mail]", "[for user in merge(@, {}) : user.mail]", ["a", "b"]),
]
"""A mistake that works for null, its first fix, and the value of that fix for `MEMBERS`. `@` is one of `SOURCES`."""


def module_with(code):
    return f'{VARIABLES}output "a" {{\n  value = {code}\n}}\n'


def quick_fixes(folder, code):
    """Returns the code after each quick fix at the first star, and whether any of the fixes is preferred."""
    file = Editor(folder).open("main.tf", module_with(code))
    actions = file.actions(file.text.index("*"), only=["quickfix"])
    fixes = [action for action in actions if action["title"].startswith("Use")]
    fixed = [file.after(fix).rpartition("value = ")[2].removesuffix("\n}\n") for fix in fixes]
    return fixed, any(fix.get("isPreferred") for fix in fixes)


@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.parametrize(("mistake", "repair"), [row[:2] for row in REPAIRS])
def test_the_first_fix_merges_the_map(tmp_path, source, mistake, repair):
    fixed, is_preferred = quick_fixes(tmp_path, mistake.replace("@", source))
    assert fixed[0] == repair.replace("@", source)
    assert not is_preferred


@pytest.mark.parametrize(
    "mistake",
    [
        "keys(@[*])",
        "values(@[*].mail)",
        '"to: ${@[*].mail}"',
        "@.*.mail[0]",
        "[@[*].mail]",
        "var.team.groups[*].mail",
        "flatten(var.team.groups[*].mail)",
        "var.team.hosts.*.nics[0].ip",
    ],
)
def test_every_fix_merges_the_map(tmp_path, mistake):
    fixed, _ = quick_fixes(tmp_path, mistake.replace("@", "var.team.users"))
    assert fixed
    assert all("merge(var.team." in code for code in fixed)


@pytest.mark.parametrize("mistake", [*(row[0] for row in REPAIRS), '@[*].mail["ann"]', "@.*.mail[0]"])
def test_unsafe_applies_no_fix(splat_ls, mistake):
    splat_ls.write({"main.tf": module_with(mistake.replace("@", "var.team.users"))})
    assert "[map-splat]" in splat_ls("check").out
    assert splat_ls("fix --unsafe --diff").out == ""


@pytest.mark.parametrize("source", SOURCES)
def test_a_map_that_is_tested_for_null_needs_no_merge(splat_ls, source):
    splat_ls.write({"main.tf": module_with(f"{source} == null ? [] : {source}[*].mail")})
    splat_ls("fix --unsafe")
    assert f"? [] : values({source})[*].mail" in splat_ls.read("main.tf")


def test_a_splat_that_picks_one_member_gets_no_fix_that_fails_for_null(tmp_path):
    assert quick_fixes(tmp_path, "var.team.users[*][var.name].mail") == ([], False)


@pytest.mark.parametrize(("source", "argument"), [("var.users", "users"), ("var.team.users", "team")])
def test_the_advice_at_a_call_allows_null_for_other_callers(source, argument):
    arguments = {"users": f"users = {MEMBERS}\n  team = {{}}", "team": f"team = {{ users = {MEMBERS} }}"}
    call = f'module "a" {{\n  source = "./child"\n  {arguments[argument]}\n}}\n'
    (finding,) = check(f"{call}#- child/main.tf\n{module_with(f'{source}[*].mail')}")
    assert finding.help_in_module == f"`values(merge({source}, {{}}))[*].mail`"


@pytest.mark.parametrize(("default", "code"), [("default = null", "merge(var.users, {})"), ("", "var.users")])
def test_a_map_from_tfvars_is_optional_if_its_default_is_null(default, code):
    module = f'variable "users" {{ {default} }}\noutput "a" {{ value = var.users[*].mail }}\n'
    (finding,) = check(f"{module}#- terraform.tfvars\nusers = {MEMBERS}\n")
    assert finding.replacement == f"values({code})[*].mail"


@pytest.mark.parametrize(("name", "function"), [("key", "keys"), ("value", "values")])
def test_the_fix_for_the_entries_merges_the_map(name, function):
    # Set the map, because only its known keys show that it has no key `key` or `value`.
    tfvars = f"users = {MEMBERS}\nteam = {{}}\n"
    (finding,) = check(f"{module_with(f'var.users[*].{name}')}#- terraform.tfvars\n{tfvars}")
    assert finding.replacement == f"{function}(merge(var.users, {{}}))"


def engine_values(folder, users, expressions):
    """Returns the value of each expression, for each of `SOURCES` in place of `@`. All sources are set to `users`."""
    files = {"main.tf": VARIABLES, "terraform.tfvars": f"users = {users}\nteam = {{ users = {users} }}\n"}
    codes = ["[" + ", ".join(code.replace("@", source) for source in SOURCES) + "]" for code in expressions]
    results = json_values(folder, codes, files)
    return [json.loads(results[code]) for code in codes]


@pytest.mark.engine
def test_the_engine_gives_the_same_value_and_type_for_null(tmp_path):
    # Compare with the engine's `==`, because JSON can't tell a list from a tuple.
    comparisons = [f"({mistake}) == ({repair})" for mistake, repair, _ in REPAIRS]
    assert engine_values(tmp_path, "null", comparisons) == [[True] * len(SOURCES)] * len(REPAIRS)


@pytest.mark.engine
@pytest.mark.parametrize(
    ("users", "comparison"),
    [("null", "@[*].mail == values(coalesce(@, {}))[*].mail"), (MEMBERS, "values(@) == values(merge(@, {}))")],
    ids=["coalesce for null", "merge for members"],
)
def test_the_engine_tells_a_list_from_a_tuple(tmp_path, users, comparison):
    assert engine_values(tmp_path, users, [comparison]) == [[False] * len(SOURCES)]


@pytest.mark.engine
def test_the_engine_gives_the_meant_value_for_members(tmp_path):
    values = engine_values(tmp_path, MEMBERS, [repair for _, repair, _ in REPAIRS])
    assert values == [[meant] * len(SOURCES) for _, _, meant in REPAIRS]
