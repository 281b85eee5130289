"""A tfvars file that doesn't parse is an ordinary finding, and never quoted."""

import json
from pathlib import Path

import pytest

from splat_ls.workspace.files import MAX_SIZE
from tests.support.baselines import UPDATE, entries

MAIN = 'variable "zones" { default = ["a"] }\noutput "first" { value = var.zones[0] }\n'
BROKEN = '# The zones.\nzones = ["hunter2" "b"]\n'
ENCRYPTED = "\0GITCRYPT\0"
REMOTE_BACKEND = 'organization = "example"\nworkspaces {\n  name = "prod"\n}\n'


@pytest.fixture(autouse=True)
def _module(splat_ls):
    splat_ls.write({"main.tf": MAIN, "other.tf": ""})


def found(splat_ls, arguments=""):
    findings = json.loads(splat_ls(f"check --format json {arguments}").out)
    return [(Path(finding["filename"]).name, finding["code"]) for finding in findings]


def test_the_finding(splat_ls):
    splat_ls.write({"prod.tfvars": BROKEN})
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (1, "")
    finding, _, summary = ran.out.splitlines()
    assert finding.startswith("prod.tfvars:2:1: error[syntax-error]: ")
    assert finding.endswith("Can't parse this value. To skip this file, add it to the `exclude` setting")
    assert summary == "1 finding in 1 file. 1 file couldn't be read in full."


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("terraform.tfvars", BROKEN),
        ("envs/prod.tfvars", 'zones = split(",", "a")\n'),
        ("envs/prod.tfvars.json", '{"zones": ['),
        ("secrets.auto.tfvars", ENCRYPTED),
        ("prod.tfvars", "z\0o\0n\0e\0s\0"),
        ("prod.tfvars", 'zones = ["a"]\n' + REMOTE_BACKEND),
        ("backend.auto.tfvars", REMOTE_BACKEND),
        ("backend.tfvars", 'bucket = "state\n'),
        ("prod.tfvars", 'key = "a"\nzones ["a"]\n'),
    ],
)
def test_each_kind_of_broken_file(splat_ls, name, text):
    splat_ls.write({name: text})
    assert found(splat_ls) == [(Path(name).name, "syntax-error")]
    for arguments in ("--strict", name, f"{name} --exit-zero"):
        ran = splat_ls(f"check --format json {arguments}")
        assert (ran.status, json.loads(ran.out), ran.err.count(name)) == (2, [], 1)
    assert splat_ls(f"check --strict --exclude {name}").status == 0


def test_a_listed_file_with_any_name(splat_ls):
    splat_ls.write({"prod.vars": BROKEN, ".splat-ls.toml": 'var-files = ["prod.vars"]'})
    assert found(splat_ls) == [("prod.vars", "syntax-error")]


@pytest.mark.parametrize("option", ["--exit-zero", "--ignore syntax-error", "--select splat", "--exclude prod.tfvars"])
def test_an_option_lets_the_check_pass(splat_ls, option):
    splat_ls.write({"prod.tfvars": BROKEN})
    assert splat_ls(f"check {option}").status == 0


@pytest.mark.parametrize("option", ["--ignore syntax-error", "--select splat"])
def test_the_file_is_still_named_without_its_finding(splat_ls, option):
    splat_ls.write({"prod.tfvars": BROKEN})
    assert splat_ls(f"check {option}").err.startswith("warning: prod.tfvars:2: Can't parse this value")


def test_a_baseline_accepts_the_file_until_it_is_repaired(splat_ls):
    splat_ls.write({"example.tfvars": BROKEN})
    splat_ls(UPDATE)
    assert "hunter2" not in splat_ls.read("old.json")
    assert splat_ls("check --baseline old.json").status == 0
    assert splat_ls("check --baseline old.json --strict").status == 2
    splat_ls.write({"prod.tfvars": BROKEN})
    assert found(splat_ls, "--baseline old.json") == [("prod.tfvars", "syntax-error")]
    splat_ls(UPDATE)
    splat_ls.write({"prod.tfvars": 'zones = ["a"]'})
    splat_ls(UPDATE)
    assert [entry["path"] for entry in entries(splat_ls)] == ["example.tfvars"]


@pytest.mark.parametrize("name", ["full", "concise", "json", "sarif", "github", "gitlab"])
def test_no_format_quotes_the_file(splat_ls, name):
    splat_ls.write({"prod.tfvars": BROKEN})
    ran = splat_ls(f"check --format {name}")
    assert ran.status == 1
    assert "prod.tfvars" in ran.out
    assert "hunter2" not in ran.out + ran.err


def test_a_file_is_reported_once_for_all_links_and_workers(splat_ls):
    splat_ls.write({"prod.tfvars": BROKEN} | {f"m{number}/main.tf": MAIN for number in range(100)})
    for module in ("m1", "m99"):
        Path(module, "terraform.tfvars").symlink_to(Path("../prod.tfvars"))
    assert [code for _, code in found(splat_ls, "--jobs 2")] == ["syntax-error"]


def test_fix_works_beside_the_file(splat_ls):
    splat_ls.write({"prod.tfvars": BROKEN, "other.tf": "locals { a = var.zones.* }\n"})
    ran = splat_ls("fix")
    assert (ran.status, splat_ls.read("other.tf")) == (0, "locals { a = var.zones[*] }\n")
    assert ran.err.startswith("warning: prod.tfvars:2:")


def test_a_file_that_is_only_too_large_for_us_is_no_finding(splat_ls):
    splat_ls.write({"prod.tfvars": " " * (MAX_SIZE + 1)})
    assert [splat_ls(command).status for command in ("check", "check --strict")] == [0, 2]


@pytest.mark.parametrize("name", ["backend.tfvars", "backends/prod.tfvars", "remote.tfvars"])
@pytest.mark.parametrize("text", [REMOTE_BACKEND, '\ufeffworkspaces { name = "prod" }\r\n'])
def test_a_backend_may_have_a_block(splat_ls, name, text):
    splat_ls.write({name: text, "other.tf": 'variable "organization" {}\n'})
    ran = splat_ls("check --strict")
    assert (ran.status, ran.out, ran.err) == (0, "No findings in 2 files.\n", "")
    assert splat_ls(f"check --modules {name}").status == 0


def test_a_block_in_place_of_a_variable_is_no_backend(splat_ls):
    splat_ls.write({"other.tf": 'variable "workspaces" {}\n', "backend.tfvars": REMOTE_BACKEND})
    assert found(splat_ls) == [("backend.tfvars", "syntax-error")]


@pytest.mark.parametrize("text", [ENCRYPTED, BROKEN])
@pytest.mark.parametrize(
    ("name", "settings"), [("z.auto.tfvars", ""), ("secrets.tfvars", 'var-files = ["secrets.tfvars"]')]
)
def test_an_excluded_file_that_cannot_be_read_counts_as_absent(splat_ls, name, settings, text):
    splat_ls.write({"terraform.tfvars": "zones = []\n", name: text})
    splat_ls.write({".splat-ls.toml": f'exclude = ["{name}"]\n{settings}'})
    ran = splat_ls("check --strict --format concise")
    assert (ran.status, ran.err) == (1, "")
    assert "With terraform.tfvars" in ran.out

    splat_ls.write({name: 'zones = ["decrypted"]\n'})
    assert splat_ls("check --strict").status == 0
