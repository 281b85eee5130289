"""A value that doesn't fit its type, and a key that the type drops, are reported in the tfvars file."""

import json
import os
import subprocess
import sys

import pytest

from tests.support.engine import binary
from tests.support.tfvars_findings import MODULE, QUEUES, findings, underlined

needs_dev_fd = pytest.mark.skipif(sys.platform == "win32", reason="Windows has no /dev/fd.")

DROPPED = "`var.queues[…]` has no such attribute, so it's ignored"
TYPO = "queues = { mail = { size = 1, encryptd = true } }\n"
MISFIT = 'queues = { mail = { size = 1, readers = "post" } }\n'

MISFITS = [
    (
        "{ mail = { size = 1 }, bills = { szie = 9 } }",
        "szie",
        "`var.queues[…]` lacks `size`, and this key looks like a typo",
    ),
    ('{ mail = { size = 1, readers = "a" } }', '"a"', "`var.queues[…].readers` takes a list, not a string"),
    ('{ mail = { size = "three" } }', '"three"', "`var.queues[…].size` takes a number, not a string"),
    ("{ mail = { size = 1, alarms = [{ depth = 1 }, {}] } }", "{}", "`var.queues[…].alarms[*]` lacks `depth`"),
    ("{\n  mail = {\n    encrypted = true\n  }\n}", "mail", "`var.queues[…]` lacks `size`"),
    ("{ mail = { size = 1, alarms = [{\n}] } }", "{", "`var.queues[…].alarms[*]` lacks `depth`"),
    ("[\n  { size = 1 },\n]", "queues", "`var.queues` takes a map, not a list"),
    ("null", "null", "`var.queues` can't be null"),
]


@pytest.mark.parametrize(("value", "text", "message"), MISFITS)
@pytest.mark.parametrize("name", ["terraform.tfvars", "envs/prod.tfvars"])
def test_a_value_that_does_not_fit(splat_ls, name, value, text, message):
    splat_ls.write({"main.tf": MODULE, name: f"\ufeff# Queues 📬\r\nqueues = {value}\r\n"})
    assert underlined(splat_ls) == [(text, message)]


@pytest.mark.engine
@pytest.mark.parametrize(("tfvars", "plans"), [(TYPO, True), *((f"queues = {row[0]}", False) for row in MISFITS)])
def test_the_engine_refuses_a_misfit_but_not_a_dropped_key(splat_ls, tfvars, plans):
    splat_ls.write({"main.tf": MODULE, "terraform.tfvars": tfvars})
    plan = subprocess.run([binary(), "plan", "-input=false"], capture_output=True, check=False)
    assert (plan.returncode == 0) == plans


@pytest.mark.parametrize(
    "size", ['"8"', '""', '"<fill in>"', '"$${SIZE}"', '"__SIZE__"', '"your-size"', '"REPLACE_IT"', "null"]
)
def test_text_that_converts_or_is_a_placeholder(splat_ls, size):
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": f"queues = {{ mail = {{ size = {size} }} }}"})
    assert findings(splat_ls) == []


def test_a_repeated_key_is_one_finding_but_each_typo_is_its_own(splat_ls):
    entry = '{ size = 1, owner = "post", encryptd = true, region = null }'
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": f"queues = {{\n  a = {entry}\n  b = {entry}\n}}\n"})
    assert underlined(splat_ls) == [("owner", DROPPED), ("encryptd", DROPPED), ("encryptd", DROPPED)]
    assert splat_ls("check --format concise").out.splitlines()[1].endswith(": use `encrypted`")


def test_json_has_the_right_lines(splat_ls):
    alarms = [{"depth": 1}, {"depth": 2, "size": 3}, {"depth": "deep"}]
    values = {"//": "a comment", "other": {"queues": 1}, "queues": {'a "}': {"size": 1, "alarms": alarms}}}
    splat_ls.write({"main.tf": MODULE, "prod.tfvars.json": json.dumps(values, indent=2)})
    assert [text for text, _ in underlined(splat_ls)] == ['"size"', '"deep"']
    assert [finding["location"]["row"] for finding in findings(splat_ls)] == [15, 18]


def test_a_value_that_every_plan_replaces_is_not_checked(splat_ls):
    splat_ls.write({"main.tf": MODULE, "terraform.tfvars": MISFIT, "a.auto.tfvars": TYPO})
    assert underlined(splat_ls) == [("encryptd", DROPPED)]


def test_a_file_that_two_modules_read_has_each_finding_once(splat_ls):
    splat_ls.write({"a/main.tf": MODULE, "b/main.tf": MODULE, "prod.tfvars": TYPO})
    assert underlined(splat_ls, "--var-file prod.tfvars") == [("encryptd", DROPPED)]


@pytest.mark.slow
def test_a_large_file(splat_ls):
    entries = "".join(f'  q{number} = {{ size = 1, encrypted = true, readers = ["a"] }}\n' for number in range(10_000))
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": f"queues = {{\n{entries}  last = {{ size = [], x = 1 }}\n}}\n"})
    assert [text for text, _ in underlined(splat_ls)] == ["[]", "x"]


def test_nothing_of_the_file_is_quoted(splat_ls):
    secret = 'queues = { SECRET1 = "SECRET2", SECRET3 = { size = 1, SECRET4 = 1, encryptd = "SECRET5" } }'
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": secret})
    assert len(findings(splat_ls)) == 3
    formats = ["full", "concise", "json", "sarif", "github", "gitlab"]
    for command in (
        *(f"check --format {name}" for name in formats),
        "fix --unsafe --diff",
        "check --baseline b.json --update-baseline",
    ):
        ran = splat_ls(command)
        assert "SECRET" not in ran.out + ran.err
    assert "SECRET" not in splat_ls.read("b.json")
    splat_ls("fix --unsafe")
    assert splat_ls.read("prod.tfvars") == secret


@needs_dev_fd
def test_the_finding_for_a_pipe_is_at_the_type(splat_ls):
    splat_ls.write({"main.tf": MODULE})
    reader, writer = os.pipe()
    os.write(writer, MISFIT.replace("} }", "}, other = {} }").encode())
    os.close(writer)
    found = underlined(splat_ls, f"--var-file /dev/fd/{reader}")
    os.close(reader)
    assert found == [("type", "With the piped file, `var.queues[…].readers` takes a list, not a string")]


@needs_dev_fd
@pytest.mark.parametrize(
    ("values", "words"), [(b"v = { sise = 1 }", ": use `size`"), (b"v = null", "With the piped file, this fails")]
)
def test_a_pipe_keeps_its_correction_and_is_never_a_location(splat_ls, values, words):
    variable = 'variable "v" { type = object({ size = optional(number) }) }\n'
    splat_ls.write({"main.tf": variable + 'output "o" { value = var.v.size }'})
    reader, writer = os.pipe()
    os.write(writer, values)
    os.close(writer)
    ran = splat_ls(f"check --var-file /dev/fd/{reader}")
    os.close(reader)
    assert words in ran.out
    assert "dev/fd" not in ran.out


@pytest.mark.parametrize(
    ("files", "left"),
    [
        ({}, ["type-mismatch", "ignored-attribute"]),
        ({"main.tf": QUEUES % " # splat-ls: ignore[type-mismatch]"}, ["ignored-attribute"]),
        ({"main.tf": f"# splat-ls: ignore-file\n{MODULE}"}, []),
        ({"prod.tfvars": f"# splat-ls: ignore[ignored-attribute]\n{TYPO}"}, ["type-mismatch"]),
        ({".splat-ls.toml": 'rules.type-mismatch = "off"'}, ["ignored-attribute"]),
        ({".splat-ls.toml": 'exclude = ["main.tf"]', "other.tf": ""}, []),
        ({".splat-ls.toml": 'exclude = ["dev.tfvars"]'}, ["ignored-attribute"]),
    ],
)
def test_what_hides_a_finding(splat_ls, files, left):
    splat_ls.write({"main.tf": MODULE, "dev.tfvars": MISFIT, "prod.tfvars": TYPO, **files})
    assert [finding["code"] for finding in findings(splat_ls)] == left


def test_a_finding_below_the_level_is_left_out(splat_ls):
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": TYPO})
    assert findings(splat_ls, "--level error") == []


def test_a_comment_with_an_unknown_code_gets_one_warning(splat_ls):
    splat_ls.write({"main.tf": MODULE, "other.tf": "", "prod.tfvars": f"\n# splat-ls: ignore[type-mismach]\n{MISFIT}"})
    (warning,) = splat_ls("check").err.splitlines()
    assert warning.startswith("warning: prod.tfvars:2: ")
    assert "`type-mismatch`" in warning


def test_a_comment_in_an_excluded_file_gets_no_warning(splat_ls):
    settings = 'var-files = ["prod.tfvars"]\nexclude = ["prod.tfvars"]'
    values = f"# splat-ls: ignore[type-mismach]\n{MISFIT}"
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": values, ".splat-ls.toml": settings})
    ran = splat_ls("check")
    assert ran.status == 0
    assert "type-mismach" not in ran.err


def test_an_accepted_key_does_not_stand_in_for_a_new_typo(splat_ls):
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": "queues = { mail = { size = 1, owner = 1 } }"})
    splat_ls("check --baseline b.json --update-baseline")
    splat_ls.write({"prod.tfvars": "queues = { mail = { size = 1, encryptd = true, owner = 1 } }"})
    assert underlined(splat_ls, "--baseline b.json") == [("encryptd", DROPPED)]


def test_a_baseline_follows_the_file(splat_ls):
    def stored(options):
        splat_ls(f"check {options} --baseline b.json --update-baseline")
        return [(entry["path"], entry["text"]) for entry in json.loads(splat_ls.read("b.json"))["findings"]]

    splat_ls.write({"main.tf": MODULE, "other.tf": "", "envs/dev.tfvars": MISFIT})
    accepted = [("envs/dev.tfvars", "var.queues[*].readers")]
    assert stored("") == stored("other.tf") == stored("--ignore type-mismatch") == accepted

    splat_ls.write({"envs/dev.tfvars": MISFIT.replace("post", "new"), "envs/prod.tfvars": MISFIT})
    assert [os.path.basename(new["filename"]) for new in findings(splat_ls, "--baseline b.json")] == ["prod.tfvars"]

    splat_ls.write({"envs/dev.tfvars": "queues = [", "envs/prod.tfvars": "queues = {}"})
    assert stored("") == accepted
    splat_ls.write({"envs/dev.tfvars": "queues = {}"})
    assert stored("") == []


def test_a_fingerprint_writes_the_key_of_a_map_as_a_splat(splat_ls):
    variable = 'variable "teams" { type = map(object({ hosts = list(object({ ip = string, port = number })) })) }\n'
    splat_ls.write({"main.tf": variable, "terraform.tfvars": 'teams = { web = { hosts = [{ ip = "a" }] } }\n'})
    (issue,) = json.loads(splat_ls("check --format gitlab").out)
    assert issue["description"] == "`var.teams[…].hosts[*]` lacks `port`"
    assert issue["fingerprint"].startswith("9c348dcf40f7")
