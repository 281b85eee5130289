"""`check --modules` finds what a change breaks in other modules."""

import os
import subprocess
import sys

import pytest

OLD = 'locals { old = jsondecode(file("hosts.json")).*.id }\n'
FILES = {
    "net/main.tf": 'output "all" { value = { a = { id = 1 } } }\n',
    "app/main.tf": 'module "net" { source = "../net" }\noutput "all" { value = module.net.all }\n' + OLD,
    "prod/main.tf": 'module "app" { source = "../app" }\n',
    "prod/outputs.tf": 'output "ids" { value = module.app.all[*].id }\n',
    "other/main.tf": "locals { a = { a = { id = 1 } }[*].id }\n",
    "other/.splat-ls.toml": "invalid",
}


def test_only_the_mistakes_of_callers_are_reported(splat_ls):
    splat_ls.write(FILES)
    ran = splat_ls("check --modules net/main.tf --format concise")
    finding, _ = ran.out.splitlines()
    assert finding.startswith("prod/outputs.tf:1:24: error[map-splat]")
    assert (ran.status, ran.err) == (1, "")


def test_callers_are_found_in_the_whole_repository(splat_ls):
    splat_ls.write(FILES)
    subprocess.run(["git", "init", "-q"], check=True)
    os.chdir("net")
    assert splat_ls("check --modules main.tf").out.startswith("../prod/outputs.tf:1:")
    assert splat_ls("check --modules main.tf --exclude prod").status == 0


def test_an_update_keeps_the_style_findings_of_callers(splat_ls):
    splat_ls.write(FILES)
    splat_ls("check app prod --baseline old.json --update-baseline")
    before = splat_ls.read("old.json")
    splat_ls("check --modules net/main.tf --baseline old.json --update-baseline")
    assert splat_ls.read("old.json") == before


def test_an_option_only_skips_the_caller_that_it_names(splat_ls):
    splat_ls.write(FILES)
    assert splat_ls("check --modules net/main.tf --extend-exclude ./app").out.startswith("prod/outputs.tf:1:")


def test_without_a_repository_the_current_folder_may_be_a_caller_beside_the_module(splat_ls):
    splat_ls.write(FILES)
    os.chdir("prod")
    assert splat_ls("check --modules ../app/main.tf --level error").out.startswith("outputs.tf:1:")


@pytest.mark.skipif(sys.platform == "win32", reason="Windows can't delete the current folder.")
def test_a_repository_needs_no_current_folder(splat_ls, monkeypatch):
    splat_ls.write(FILES)
    subprocess.run(["git", "init", "--quiet"], check=True)
    gone = splat_ls.folder / "gone"
    gone.mkdir()
    monkeypatch.chdir(gone)
    gone.rmdir()
    assert "prod/outputs.tf:1:" in splat_ls(f"check --modules {splat_ls.folder}/net/main.tf").out
