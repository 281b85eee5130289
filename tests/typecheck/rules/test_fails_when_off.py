"""A value that switches a block off is reported if it can never work."""

import json
from unittest.mock import Mock

import pytest

from splat_ls.typecheck.rules.fails_when_off import FailsWhenOff

RAISED = {".splat-ls.toml": '[rules]\nfails-when-off = "warning"\n'}
ON = 'variable "v" { default = true }\n'
OTHER = 'variable "w" { default = true }\n'
READ = 'output "id" { value = terraform_data.x[0].id }\n'


def block(count="var.v ? 1 : 0"):
    return f'resource "terraform_data" "x" {{ count = {count} }}\n'


def reader(repetition, value="terraform_data.x[0].id"):
    return f'resource "terraform_data" "y" {{\n{repetition}\ninput = {value}\n}}\n'


def precondition(condition, count=1):
    check = f'precondition {{\ncondition = {condition}\nerror_message = "No."\n}}'
    return f'resource "terraform_data" "p" {{\ncount = {count}\nlifecycle {{\n{check}\n}}\n}}\n'


def findings(splat_ls, options=""):
    rows = json.loads(splat_ls(f"check --format json {options}").out)
    return [f"{row['code']}: {row['message']}" for row in rows]


@pytest.mark.parametrize(
    ("variable", "count", "word"),
    [
        ("default = true", "var.v ? 1 : 0", "false"),
        ("default = false", "var.v ? 0 : 1", "true"),
        ("type = bool", "var.v && var.w ? 1 : 0", "false"),
        ("default = []", "length(var.v) > 0 ? 1 : 0", "empty"),
        ("default = {}", "length(var.v) > 0 ? 1 : 0", "empty"),
        ('default = ""', 'var.v == "" ? 1 : 0', "set"),
        ("type = string\ndefault = null", "var.v == null ? 1 : 0", "set"),
        ("default = true", "var.v || var.w ? 1 : 0", None),
        ('default = ["a"]', "length(var.v) > 0 ? 1 : 0", None),
        ('default = "a"', 'var.v == "a" ? 1 : 0', None),
        ("type = string", 'var.v == "" ? 1 : 0', None),
        ("default = 1", "var.v > 0 ? 1 : 0", None),
        ("default = []", "length(var.v)", None),
        ("default = true", "var.v ? 2 : 0", None),
    ],
)
def test_the_values_that_are_tried(splat_ls, variable, count, word):
    splat_ls.write({**RAISED, "main.tf": f'variable "v" {{\n{variable}\n}}\n' + OTHER + block(count) + READ})
    assert findings(splat_ls) == ([f"fails-when-off: Fails when `var.v` is {word}"] if word else [])


@pytest.mark.parametrize(
    ("code", "is_reported"),
    [
        (reader("count = var.v ? 0 : 1"), True),
        (reader('for_each = toset(["a"])'), True),
        (reader("", "var.v ? null : terraform_data.x[0].id"), True),
        (reader("", "local.x[0].id") + "locals { x = terraform_data.x }\n", True),
        (reader("count = length(terraform_data.x)"), False),
        (reader("count = var.w ? 1 : 0"), False),
        (reader("count = var.w && !var.v ? 1 : 0"), False),
        (reader("depends_on = [terraform_data.x[0]]", "1"), False),
        (reader("connection { host = terraform_data.x[0].id }", "1"), False),
        (READ + precondition("var.v"), False),
        (READ + precondition("length(terraform_data.x) == 1"), False),
        (READ + precondition("local.on") + "locals { on = var.v }\n", False),
        (READ + precondition("var.v || var.w"), True),
        (READ + precondition("var.v", count="var.v ? 1 : 0"), True),
    ],
)
def test_the_read_has_to_fail_whatever_the_other_variables_are(splat_ls, code, is_reported):
    splat_ls.write({**RAISED, "main.tf": ON + OTHER + block() + code})
    assert findings(splat_ls) == ["fails-when-off: Fails when `var.v` is false"] * is_reported


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": ON + block() + READ, "envs/dev.tfvars": "v = true\n"},
        {
            "main.tf": ON + block(),
            "a.tftest.hcl": 'run "a" {\nassert {\ncondition = terraform_data.x[0].id != ""\n}\n}\n',
        },
    ],
    ids=["tfvars", "test file"],
)
def test_no_value_is_tried_where_somebody_sets_the_variable(splat_ls, files):
    splat_ls.write(RAISED | files)
    assert findings(splat_ls) == []


@pytest.mark.parametrize(
    ("files", "code"),
    [
        ({"main.tf": ON + block() + READ.replace("[0]", '["a"]')}, "wrong-instance-key"),
        ({"main.tf": ON + OTHER + block("var.v && !var.w ? 1 : 0") + READ}, "fails-by-default"),
        (
            {
                "main.tf": ON + OTHER + block("var.v && var.w ? 1 : 0") + READ,
                "dev.tfvars": "w = false\n",
                "prod.tfvars": "w = true\n",
            },
            "fails-by-default",
        ),
    ],
)
def test_it_never_joins_or_replaces_another_finding(splat_ls, files, code):
    splat_ls.write(RAISED | files)
    (finding,) = findings(splat_ls)
    assert finding.startswith(code)
    assert findings(splat_ls, f"--ignore {code}") == []


def test_environments_that_set_other_variables_are_not_named(splat_ls):
    main = ON + OTHER + block("var.v && var.w ? 1 : 0") + READ
    splat_ls.write({**RAISED, "main.tf": main, "dev.tfvars": "w = true\n", "prod.tfvars": "w = true\n"})
    assert findings(splat_ls) == ["fails-when-off: Fails when `var.v` is false"]


def test_one_finding_for_each_block_and_file_and_one_fix_for_its_uses(splat_ls):
    uses = READ + 'output "ids" { value = [terraform_data.x[0].id] }\n'
    blocks = ON + OTHER + block("var.v && var.w ? 1 : 0") + block().replace('"x"', '"z"')
    other = "locals { both = { x = terraform_data.x[0].id, z = terraform_data.z[0].id } }\n"
    splat_ls.write({**RAISED, "blocks.tf": blocks, "uses.tf": uses, "other.tf": other})
    assert len(findings(splat_ls)) == 3
    splat_ls("fix --unsafe")
    assert splat_ls.read("uses.tf") == (
        'output "id" { value = one(terraform_data.x[*].id) }\noutput "ids" { value = terraform_data.x[*].id }\n'
    )


@pytest.mark.parametrize(("default", "condition"), [("true", "var.v"), ("[]", "length(var.v) > 0")])
def test_no_advice_moves_the_failure(splat_ls, default, condition):
    uses = 'locals { id = terraform_data.x[0].id }\noutput "path" { value = "keys/${local.id}" }\n'
    splat_ls.write(
        {**RAISED, "main.tf": f'variable "v" {{ default = {default} }}\n' + block(f"{condition} ? 1 : 0") + uses}
    )
    printed = splat_ls("check").out
    assert "fails-when-off" in printed
    assert "one(" not in printed


@pytest.mark.parametrize(
    ("options", "is_shown"), [("", False), ("--level hint", True), ("--select fails-when-off", True)]
)
def test_check_only_runs_the_rule_if_it_shows_its_findings(splat_ls, monkeypatch, options, is_shown):
    check = Mock(wraps=FailsWhenOff().check)
    monkeypatch.setattr(FailsWhenOff, "check", check)
    typo = 'output "typo" { value = terraform_data.x[*].id[0] }\n'  # Validating its fix runs the other rules again.
    splat_ls.write({"main.tf": ON + block() + READ + typo})
    assert ("fails-when-off" in splat_ls(f"check {options}").out) is is_shown
    assert check.called is is_shown


@pytest.mark.parametrize("code", ["fails-by-default", "fails-when-off"])
@pytest.mark.parametrize("default", ["true", "false"])
def test_a_comment_for_either_rule_hides_all_uses(splat_ls, code, default):
    main = ON.replace("true", default) + block() + reader("")
    splat_ls.write({**RAISED, "main.tf": main, "outputs.tf": f"# splat-ls: ignore[{code}]\n{READ}"})
    assert findings(splat_ls) == []


@pytest.mark.parametrize(("before", "after"), [("true", "false"), ("false", "true")])
def test_a_baseline_outlives_a_change_of_the_default(splat_ls, before, after):
    splat_ls.write({**RAISED, "variables.tf": ON.replace("true", before), "main.tf": block() + READ})
    splat_ls("check --baseline old.json --update-baseline")
    splat_ls.write({"variables.tf": ON.replace("true", after)})
    assert len(findings(splat_ls)) == 1
    assert findings(splat_ls, "--baseline old.json") == []


def test_hiding_the_hint_leaves_a_call_that_switches_the_block_off(splat_ls):
    child = ON + block() + f"# splat-ls: ignore[fails-when-off]\n{READ}"
    splat_ls.write({"child/main.tf": child, "main.tf": 'module "m" {\nsource = "./child"\nv = false\n}\n'})
    (finding,) = findings(splat_ls, "--ignore fails-when-off")
    assert finding.startswith("fails-by-default")
