"""A baseline entry accepts the findings of one variable, even if another variable's finding is on the same line."""

import json
import random
import re

import pytest

from tests.support.baselines import UPDATE, make_old
from tests.support.engine import SEED

SWITCHES = {
    "flag": ('variable "@" { default = %s }\nresource "terraform_data" "@" { count = var.@ ? 1 : 0 }\n', True, False),
    "text": ('variable "@" { default = %s }\nresource "terraform_data" "@" { count = var.@ == "" ? 0 : 1 }\n', "x", ""),
    "list": ('variable "@" {\n  type    = list(string)\n  default = %s\n}\n', ["x"], None),
}
"""For each kind of variable: its declarations, a default that works, and a default that fails."""
INDEX = "terraform_data.@[0].id"
IN_STRING = '"id-${one(terraform_data.@[*].id)}"'
FAILING_USES = [("flag", INDEX), ("text", INDEX), ("text", IN_STRING), ("list", "length(var.@)")]


def declarations(off, kind="flag"):
    """Declares the variables `a`, `b` and `c`. The uses of those in `off` fail."""
    text, working, failing = SWITCHES[kind]
    return "".join(text.replace("@", name) % json.dumps(failing if name in off else working) for name in "abc")


def outputs(lines, use=INDEX):
    """Returns an output for each word of `lines`. For example, the output for "ab" uses `a`, and then `b`."""
    text = ""
    for names in lines.split():
        uses = ", ".join(use.replace("@", name) for name in names)
        text += f'output "{names}" {{ value = [{uses}] }}\n'
    return text


def shown(splat_ls, arguments=""):
    """Returns the file, line and variable of each finding that the baseline doesn't accept."""
    ran = splat_ls(f"check --baseline old.json --format concise {arguments}")
    found = re.findall(r"(?m)^(\S+:\d+):\d+: warning.*?`(var\.\w+)`", ran.out)
    assert ran.status == (1 if found else 0), ran
    return found


@pytest.mark.parametrize(("kind", "use"), FAILING_USES)
@pytest.mark.parametrize(
    ("lines", "other_lines", "place"),
    [
        ("ab", "", "main.tf:1"),
        ("a ab", "", "main.tf:2"),
        ("ab a", "", "main.tf:1"),
        ("ba a", "", "main.tf:1"),
        ("ba", "a", "main.tf:1"),
        ("a ab cb c", "", "main.tf:2"),
        ("ac bac", "", "main.tf:2"),
    ],
)
def test_a_new_failure_beside_an_accepted_one(splat_ls, kind, use, lines, other_lines, place):
    splat_ls.write({"main.tf": outputs(lines, use), "other.tf": outputs(other_lines, use)})
    splat_ls.write({"variables.tf": declarations("ac", kind)})
    splat_ls(UPDATE)
    assert shown(splat_ls) == []
    splat_ls.write({"variables.tf": declarations("abc", kind)})
    assert shown(splat_ls) == [(place, "var.b")]
    assert shown(splat_ls, "main.tf") == [(place, "var.b")]
    splat_ls(UPDATE)
    assert shown(splat_ls) == []


def test_a_new_failure_that_comes_first_only_takes_an_old_entry(splat_ls):
    """An old entry doesn't say which finding it's for. The check still fails at the right line."""
    splat_ls.write({"main.tf": outputs("ba"), "variables.tf": declarations("a")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("ab")})
    assert shown(splat_ls) == [("main.tf:1", "var.b")]
    make_old(splat_ls)
    assert shown(splat_ls) == [("main.tf:1", "var.a")]


@pytest.mark.parametrize(("kind", "use"), FAILING_USES)
def test_a_new_failure_beside_a_repaired_one(splat_ls, kind, use):
    splat_ls.write({"main.tf": outputs("ab", use), "variables.tf": declarations("a", kind)})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("b", kind)})
    assert shown(splat_ls) == [("main.tf:1", "var.b")]


@pytest.mark.parametrize("condition", ["var.a && var.c", "var.c && var.a"])
def test_an_entry_outlives_an_edit_that_blames_another_variable(splat_ls, condition):
    splat_ls.write({"main.tf": outputs("ab"), "variables.tf": declarations("ac")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("ac").replace("var.a ?", f"{condition} ?")})
    assert shown(splat_ls) == []


def test_an_accepted_finding_keeps_the_entries_of_its_later_uses(splat_ls):
    splat_ls.write({"main.tf": outputs("b ab ba"), "variables.tf": declarations("a")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("ab")})
    assert shown(splat_ls) == [("main.tf:1", "var.b")]


def test_a_new_failure_of_another_kind(splat_ls):
    line = 'output "x" { value = "${one(terraform_data.a[*].id)}-${terraform_data.b[0].id}" }\n'
    splat_ls.write({"main.tf": line, "variables.tf": declarations("a")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("ab")})
    assert shown(splat_ls) == [("main.tf:1", "var.b")]


@pytest.mark.parametrize("path", ["main.tf", "other.tf"])
@pytest.mark.parametrize("shared", ["[@1, @2]", "[@2, @1]"])
@pytest.mark.parametrize(("own_line", "new"), [(IN_STRING, INDEX), (INDEX, IN_STRING)])
def test_a_new_failure_beside_a_blank_switch_with_a_line_of_its_own(splat_ls, path, shared, own_line, new):
    uses = shared.replace("@1", IN_STRING.replace("@", "a")).replace("@2", new.replace("@", "b"))
    files = {"main.tf": f'output "shared" {{ value = {uses} }}\n', "other.tf": ""}
    files[path] += outputs("a", own_line)
    splat_ls.write({**files, "variables.tf": declarations("a", "text")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("ab", "text")})
    assert shown(splat_ls) == [("main.tf:1", "var.b")]


def test_an_error_in_a_copied_line_does_not_take_the_entry_of_a_blank_switch(splat_ls):
    line = 'output "%s" {\n  value = ["id-${one(terraform_data.a[*].id)}", join(",", local.nested)]\n}\n'
    others = outputs("a") + "locals { nested = [[1], [2]] }\n"
    splat_ls.write({"main.tf": others + line % "old", "variables.tf": declarations("a", "text")})
    splat_ls(UPDATE)
    splat_ls.write({"main.tf": others + line % "old" + line % "copy"})
    assert re.findall(r"main\.tf:(\d+):\d+: error", splat_ls("check --baseline old.json").out) == ["7"]


def test_two_blocks_of_one_switch_use_both_of_their_entries(splat_ls):
    line = 'output "x" { value = [terraform_data.a[0].id, terraform_data.second[0].id, terraform_data.b[0].id] }'
    second_block = 'resource "terraform_data" "second" { count = var.a ? 1 : 0 }\n'
    entry = {"path": "main.tf", "code": "fails-by-default", "text": line, "count": 2}
    splat_ls.write({"main.tf": line, "old.json": json.dumps({"version": 1, "findings": [entry]})})
    splat_ls.write({"variables.tf": declarations("ab") + second_block})
    assert shown(splat_ls) == [("main.tf:1", "var.b")]


def test_an_accepted_null_keeps_the_entries_of_its_later_uses_from_a_switch(splat_ls):
    lines = f'output "x" {{ value = [length(var.list), {INDEX}] }}\n'.replace("@", "b")
    lines += f'output "y" {{ value = [{INDEX}, length(var.list)] }}\n'.replace("@", "b")
    null_list = SWITCHES["list"][0].replace("@", "list") % "null"
    splat_ls.write({"main.tf": lines + null_list, "variables.tf": declarations("")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("b")})
    assert shown(splat_ls) == [("main.tf:1", "var.b")]


@pytest.mark.parametrize(
    ("values", "place"),
    [
        ([f"[{INDEX}, length(var.list)]", f"[{IN_STRING}, length(var.list)]"], "main.tf:1"),
        ([f"[{IN_STRING}, length(var.list)]", INDEX], "main.tf:1"),
        ([INDEX, f"[length(var.list), {IN_STRING}]"], "main.tf:2"),
        ([f"[{IN_STRING}, length(var.list)]", f"[{INDEX}, length(var.list)]"], "main.tf:1"),
    ],
)
def test_a_new_null_beside_a_blank_switch_fails_the_check(splat_ls, values, place):
    lines = "".join(f'output "o{number}" {{ value = {value} }}\n' for number, value in enumerate(values))
    list_variable = SWITCHES["list"][0].replace("@", "list")
    splat_ls.write({"main.tf": lines.replace("@", "b"), "variables.tf": declarations("b", "text")})
    splat_ls.write({"list.tf": list_variable % '["x"]'})
    splat_ls(UPDATE)
    splat_ls.write({"list.tf": list_variable % "null"})
    assert shown(splat_ls) == [(place, "var.list")]


def test_a_new_failure_in_lines_that_only_differ_in_order(splat_ls):
    lines = outputs("ab ba").replace("{ value", "{\n  value").replace(" }", "\n}")
    splat_ls.write({"main.tf": lines, "variables.tf": declarations("a")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("ab")})
    assert shown(splat_ls) == [("main.tf:2", "var.b")]


def test_a_new_failure_whose_first_use_is_a_blank_switch(splat_ls):
    splat_ls.write({"main.tf": outputs("b", IN_STRING) + outputs("ab ba"), "variables.tf": declarations("a", "text")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("ab", "text")})
    assert shown(splat_ls) == [("main.tf:1", "var.b")]


def test_a_new_switch_beside_an_accepted_one(splat_ls):
    splat_ls.write({".splat-ls.toml": '[rules]\nfails-when-off = "warning"\n', "main.tf": outputs("a ab")})
    splat_ls.write({"variables.tf": declarations("").replace("var.b ? 1 : 0", "1")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("")})
    assert shown(splat_ls) == [("main.tf:2", "var.b")]


def test_a_new_failure_is_also_shown_in_its_other_files(splat_ls):
    splat_ls.write({"main.tf": outputs("ba a"), "other.tf": outputs("b"), "variables.tf": declarations("a")})
    splat_ls(UPDATE)
    splat_ls.write({"variables.tf": declarations("ab")})
    assert shown(splat_ls) == [("main.tf:1", "var.b"), ("other.tf:1", "var.b")]
    assert shown(splat_ls, "other.tf") == [("other.tf:1", "var.b")]


@pytest.mark.parametrize("line", ["ab", "ba"])
def test_neighbors_that_fail_in_different_environments(splat_ls, line):
    splat_ls.write({"main.tf": outputs(line), "variables.tf": declarations("")})
    splat_ls.write({"dev.tfvars": "a = false\nb = true\n", "prod.tfvars": "a = true\nb = true\n"})
    splat_ls(UPDATE)
    splat_ls.write({"prod.tfvars": "a = true\nb = false\n"})
    assert [place for place, _ in shown(splat_ls)] == ["main.tf:1"]


@pytest.mark.parametrize(("path", "name"), [("main.tf", "new"), ("other.tf", "old")])
def test_another_block_of_the_same_variable_is_new_on_another_line(splat_ls, path, name):
    """In other.tf, the new use starts with the same line as the accepted use."""
    use = 'output "%s" { value = coalescelist(\n  terraform_data.%s[*].id) }\n'
    second_block = 'resource "terraform_data" "second" { count = var.a ? 1 : 0 }\n'
    files = {"main.tf": use % ("old", "a"), "other.tf": ""}
    splat_ls.write({**files, "variables.tf": declarations("a") + second_block})
    splat_ls(UPDATE)
    splat_ls.write({path: use % (name, "second") + files[path]})
    assert shown(splat_ls, "--ignore duplicate-name") == [(f"{path}:1", "var.a")]


@pytest.mark.parametrize("round_", range(40))
def test_a_new_failure_in_random_lines_fails_the_check(splat_ls, round_):
    rng = random.Random(f"{SEED} {round_}")
    kind, use = rng.choice(FAILING_USES)
    lines = {"main.tf": [], "other.tf": []}
    for names in rng.sample(["a", "c", "ab", "ba", "bc", "cb", "abc", "bca", "cba"], 4):
        rng.choice(list(lines.values())).append(names)
    splat_ls.write({path: outputs(" ".join(rng.sample(own, len(own))), use) for path, own in lines.items()})
    splat_ls.write({"variables.tf": declarations("ac", kind)})
    splat_ls(UPDATE)
    assert shown(splat_ls) == []
    splat_ls.write({"variables.tf": declarations("abc", kind)})
    assert {variable for _, variable in shown(splat_ls)} == {"var.b"}
