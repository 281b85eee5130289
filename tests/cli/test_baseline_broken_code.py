"""No baseline accepts a syntax error, and broken code doesn't keep an obsolete entry."""

import json

import pytest

from tests.support.baselines import UPDATE, entries, new_messages

BLOCK = 'resource "terraform_data" "a" { for_each = { x = 1 } }\n'
MISTAKE = 'output "ids" { value = terraform_data.a[*].id }\n'
ENCRYPTED = "\0GITCRYPT\0"
BROKEN = [("other.tf", "locals { a = [1 2] }\n"), ("example.tfvars", "a = <yours>\n"), ("a.auto.tfvars", ENCRYPTED)]


@pytest.fixture(autouse=True)
def _module(splat_ls):
    splat_ls.write({"main.tf": BLOCK + MISTAKE, "variables.tf": 'variable "a" {}\n'})


@pytest.mark.parametrize(("name", "text"), BROKEN)
def test_an_update_writes_the_other_findings_and_fails(splat_ls, name, text):
    splat_ls.write({name: text})
    ran = splat_ls(f"{UPDATE} --format concise")
    finding, summary = ran.out.splitlines()
    assert ran.status == 1
    assert finding.startswith(f"{name}:1:")
    assert summary.startswith(
        "Wrote 1 finding to old.json. A baseline can't accept syntax errors, so repair or exclude"
    )
    assert [entry["code"] for entry in entries(splat_ls)] == ["map-splat"]
    assert len(new_messages(splat_ls)) == 1
    assert splat_ls(f"{UPDATE} --exclude {name}").status == 0


def test_a_stored_syntax_error_accepts_nothing_and_any_update_drops_it(splat_ls):
    stored = [
        {"path": "env/prod.tf", "code": "syntax-error", "text": 'password = "hunter2"', "count": 1},
        {"path": "main.tf", "code": "map-splat", "text": MISTAKE.strip(), "count": 1},
        {"path": "prod.tfvars", "code": "syntax-error", "text": "Can't parse this value", "count": 1},
    ]
    splat_ls.write({"old.json": json.dumps({"version": 1, "findings": stored}), "prod.tfvars": "a = <yours>\n"})
    splat_ls.write({"env/prod.tf": 'password = "hunter2"\n'})
    assert len(new_messages(splat_ls)) == 2
    splat_ls(f"{UPDATE} main.tf")
    assert [entry["code"] for entry in entries(splat_ls)] == ["map-splat"]


@pytest.mark.parametrize(("name", "text"), BROKEN)
@pytest.mark.parametrize("options", ["", "--select legacy-splat"])
def test_an_update_drops_the_entry_of_a_line_that_is_gone(splat_ls, name, text, options):
    splat_ls(UPDATE)
    splat_ls.write({name: text, "main.tf": MISTAKE})
    splat_ls(f"{UPDATE} {options}")
    assert len(entries(splat_ls)) == 1
    splat_ls.write({"main.tf": BLOCK})
    splat_ls(f"{UPDATE} {options}")
    assert entries(splat_ls) == []


def test_an_excluded_encrypted_file_keeps_no_entry(splat_ls):
    splat_ls.write({"a.auto.tfvars": ENCRYPTED, ".splat-ls.toml": 'exclude = ["a.auto.tfvars"]'})
    splat_ls(UPDATE)
    splat_ls.write({"main.tf": BLOCK.replace("for_each = { x = 1 }", "count = 2") + MISTAKE})
    splat_ls(UPDATE)
    assert entries(splat_ls) == []
