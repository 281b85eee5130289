"""The summary counts a baseline's entries whose line is gone, because each would accept its mistake again."""

import pytest

from tests.support.baselines import UPDATE

CHECK = "check --baseline old.json"
HOSTS = 'variable "hosts" { default = [{ id = "a" }] }\n'
LEGACY = 'output "ids" { value = var.hosts.*.id }\n'
SECOND = 'output "second" { value = var.hosts[1] }\n'


@pytest.fixture(autouse=True)
def _baseline(splat_ls):
    splat_ls.write({"variables.tf": HOSTS, "main.tf": LEGACY + SECOND})
    assert splat_ls(UPDATE).out == "Wrote 2 findings to old.json.\n"


@pytest.mark.parametrize(("text", "stale"), [(SECOND, "1 entry whose line is"), ("", "2 entries whose lines are")])
def test_the_check_passes_and_advises_an_update(splat_ls, text, stale):
    splat_ls.write({"main.tf": text})
    ran = splat_ls(CHECK)
    advice = f"The baseline has {stale} gone: add `--update-baseline` to clean it up."
    assert (ran.status, ran.out) == (0, f"No new findings in 2 files. {advice}\n")
    assert splat_ls(f"{CHECK} variables.tf").out == "No new findings in 1 file.\n"
    splat_ls(UPDATE)
    assert splat_ls(CHECK).out == "No new findings in 2 files.\n"


def test_no_update_is_advised_beside_a_new_finding(splat_ls):
    splat_ls.write({"main.tf": LEGACY.replace('"ids"', '"other"')})
    ran = splat_ls(CHECK)
    assert ran.status == 1
    assert "update" not in ran.out


@pytest.mark.parametrize(
    ("files", "options"),
    [
        ({}, "--select map-splat"),
        ({"terraform.tfvars": 'hosts = [{ id = "a" }, { id = "b" }]'}, ""),
        ({"main.tf": SECOND + LEGACY.replace(".*", "[*]")}, ""),
        ({"main.tf": (LEGACY + SECOND).replace("\n", "\r\n")}, "--select map-splat"),
    ],
)
def test_an_entry_whose_line_is_still_there_does_not_count(splat_ls, files, options):
    splat_ls.write(files)
    assert splat_ls(f"{CHECK} {options}").out == "No new findings in 2 files.\n"


def test_an_entry_that_still_accepts_a_call_does_not_count(splat_ls):
    child = 'variable "on" { default = false }\nresource "terraform_data" "a" { count = var.on ? 1 : 0 }\n'
    call = 'module "app" {\n  source = "./child"\n  on = false\n}\n'
    splat_ls.write({"child/main.tf": child + 'output "a" { value = terraform_data.a[0].id }\n', "main.tf": call})
    assert splat_ls(UPDATE).out == "Wrote 2 findings to old.json.\n"
    splat_ls.write({"main.tf": call.replace("false", "1 > 2")})
    assert splat_ls(CHECK).out == "No new findings in 3 files.\n"


def test_equal_entries_count_separately(splat_ls):
    block = 'resource "terraform_data" "%s" {\n  input = var.hosts.*.id\n}\n'
    splat_ls.write({"main.tf": block % "a" + block % "b"})
    splat_ls(UPDATE)
    splat_ls.write({"main.tf": ""})
    assert "The baseline has 2 entries whose lines are gone" in splat_ls(CHECK).out
