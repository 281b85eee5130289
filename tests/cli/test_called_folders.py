"""A folder that a module calls is whole, so its undeclared names are reported even without a `terraform` block."""

import json
import os
import subprocess
import sys
from cProfile import Profile
from pathlib import Path

import pytest

from splat_ls.workspace.call_graph import CallerIndex
from tests.support.baselines import UPDATE

CALL = 'module "net" { source = "./modules/net" }\n'
CHILD = 'resource "terraform_data" "vpc" {}\noutput "id" { value = aws_subnet.old.id }\n'
UNDECLARED = ["`aws_subnet.old` isn't declared"]


@pytest.fixture(autouse=True)
def _modules(splat_ls):
    splat_ls.write({"main.tf": CALL, "modules/net/main.tf": CHILD})


def make_repository(folder="."):
    subprocess.run(["git", "init", "--quiet", folder], check=True)


def messages(splat_ls, arguments=""):
    return [finding["message"] for finding in json.loads(splat_ls(f"check --format json {arguments}").out)]


@pytest.mark.parametrize("arguments", ["", "modules/net", "modules/net/main.tf", "--modules modules/net/main.tf"])
@pytest.mark.parametrize("repositories", [[], ["."], [".", "modules/net"]])
def test_the_caller_need_not_be_checked(splat_ls, repositories, arguments):
    for folder in repositories:
        make_repository(folder)
    assert messages(splat_ls, arguments) == UNDECLARED
    assert "Undeclared names" not in splat_ls(f"check {arguments}").out


def test_the_whole_repository_is_searched(splat_ls, monkeypatch):
    make_repository()
    monkeypatch.chdir("modules/net")
    assert messages(splat_ls) == UNDECLARED
    assert UNDECLARED[0] in splat_ls("fix").out
    assert UNDECLARED[0] in splat_ls("explain aws_subnet.old[*].id").out


def test_without_a_repository_a_named_folder_is_searched(splat_ls, monkeypatch):
    Path("elsewhere").mkdir()
    monkeypatch.chdir("elsewhere")
    assert messages(splat_ls, "..") == UNDECLARED
    splat_ls.write({"elsewhere/main.tf": CALL.replace("./", "../")})
    assert messages(splat_ls, ". ../modules/net") == UNDECLARED


def test_without_a_repository_a_named_link_is_searched(splat_ls, monkeypatch):
    splat_ls.write({"real/main.tf": CALL, "real/modules/net/main.tf": CHILD, "home/notes.txt": ""})
    monkeypatch.chdir("home")
    Path("infra").symlink_to(Path("../real"), target_is_directory=True)
    assert messages(splat_ls, "infra") == UNDECLARED


def test_without_a_repository_all_commands_search_the_current_folder(splat_ls):
    assert UNDECLARED[0] in splat_ls("fix modules/net").out
    assert UNDECLARED[0] in splat_ls("explain aws_subnet.old[*].id --in modules/net").out


@pytest.mark.parametrize("option", ["--exclude", "--extend-exclude"])
def test_no_option_hides_a_caller(splat_ls, option):
    assert messages(splat_ls, f"{option} ./main.tf") == UNDECLARED
    splat_ls(UPDATE)
    splat_ls(f"{UPDATE} {option} ./main.tf")
    assert splat_ls("check --baseline old.json").status == 0


def test_a_caller_that_the_settings_exclude_stays_hidden_with_an_option(splat_ls):
    splat_ls.write({"other.toml": 'exclude = ["./main.tf"]'})
    assert messages(splat_ls, "--config other.toml --exclude unrelated") == []


def test_a_caller_in_another_checked_repository_does_not_count(splat_ls):
    splat_ls.write({"app/main.tf": CALL.replace("./", "../") + "locals { a = local.generated }\n"})
    make_repository("app")
    make_repository("modules")
    assert messages(splat_ls, "app modules") == []


@pytest.mark.parametrize("arguments", ["modules/net vendor/app", "vendor/app modules/net"])
def test_a_caller_in_an_ignored_repository_does_not_count_outside_it(splat_ls, arguments):
    splat_ls.write({"main.tf": "", ".gitignore": "vendor"})
    splat_ls.write({"vendor/app/main.tf": CALL.replace("./", "../../") + "locals { a = local.generated }\n"})
    make_repository()
    make_repository("vendor/app")
    assert messages(splat_ls, arguments) == []


@pytest.mark.parametrize("arguments", ["modules/net app", "app modules/net"])
def test_a_caller_in_a_nested_repository_counts_in_any_order(splat_ls, arguments):
    splat_ls.write({"main.tf": "", ".gitmodules": '[submodule "app"]\npath = app\n'})
    splat_ls.write({"app/main.tf": CALL.replace("./", "../") + "locals { a = local.generated }\n"})
    make_repository()
    make_repository("app")
    assert messages(splat_ls, arguments) == UNDECLARED


def test_a_run_that_frees_its_memory_still_searches(splat_ls, monkeypatch):
    monkeypatch.setattr("splat_ls.cli.memory._CACHE_BUDGET", -float("inf"))
    splat_ls.write({"main.tf": "", "app/main.tf": "", "stack/main.tf": CALL.replace("./", "../")})
    assert messages(splat_ls) == UNDECLARED


PRINTING_READS = """
import sys
from splat_ls.__main__ import main

def on_event(event, arguments):
    if event == "open" and str(arguments[0]).endswith("unrelated.tf"):
        print("read", file=sys.stderr, flush=True)

sys.addaudithook(on_event)
main()
"""


def reads_of_unrelated_file(command):
    program = [sys.executable, "-c", PRINTING_READS, *command.split()]
    ran = subprocess.run(program, capture_output=True, encoding="utf-8", check=False)
    return ran.stdout, ran.stderr.splitlines().count("read")


@pytest.mark.parametrize(
    "command",
    [
        "check modules",
        "check modules --jobs 2",
        "check --modules modules/net/main.tf",
        "check modules --var-file a.tfvars",
        "fix modules",
        "explain aws_subnet.old[*].id --in modules/net",
    ],
)
@pytest.mark.parametrize("repositories", [[], ["."], [".", "modules"]])
def test_a_command_reads_an_unchecked_file_once(splat_ls, repositories, command):
    unchecked = "modules/unrelated.tf" if "net" in command else "other/unrelated.tf"
    splat_ls.write({f"modules/m{number}/main.tf": "locals { a = local.generated }" for number in range(100)})
    splat_ls.write({unchecked: "", "a.tfvars": ""})
    for folder in repositories:
        make_repository(folder)
    output, reads = reads_of_unrelated_file(command)
    assert UNDECLARED[0] in output
    assert reads == 1


def test_workers_search_too(splat_ls):
    splat_ls.write({f"m{number}/main.tf": "" for number in range(100)})
    assert messages(splat_ls, "--jobs 2") == UNDECLARED


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": ""},
        {"main.tf": f"# {CALL}"},
        {"main.tf": "", "modules/net/self.tf": 'module "again" { source = "./" }\n'},
        {".splat-ls.toml": 'exclude = ["./main.tf"]'},
        {".gitignore": "/main.tf"},
    ],
)
def test_a_folder_without_a_caller_that_counts_stays_incomplete(splat_ls, files):
    make_repository()
    splat_ls.write(files)
    ran = splat_ls("check")
    assert ran.status == 0
    assert "Undeclared names in 1 folder (`modules/net`) aren't reported" in ran.out


def test_standard_input_and_a_folder_of_overrides_are_never_whole(splat_ls):
    assert splat_ls("check - --stdin-filename modules/net/main.tf", stdin=CHILD).status == 0
    os.rename("modules/net/main.tf", "modules/net/override.tf")
    assert messages(splat_ls) == []


def test_the_files_of_a_called_folder_are_compared(splat_ls):
    splat_ls.write({"modules/net/main.tf": 'variable "a" { default = 1 }', "modules/net/b.tf": "locals { b = 1 }"})
    splat_ls.write({"modules/net/c.tf": "locals { b = 2 }"})
    assert messages(splat_ls) == ["`local.b` is already declared"]


def test_invalid_settings_in_a_searched_folder_are_no_error(splat_ls):
    splat_ls.write({"other/.splat-ls.toml": "[", "other/main.tf": ""})
    ran = splat_ls("check modules/net")
    assert (ran.status, ran.err) == (1, "")


@pytest.mark.parametrize(
    ("code", "is_searched"),
    [
        (CHILD, True),
        (CHILD + "terraform {}\n", False),
        ('resource "a_b" "c" {\n  provider = a.west\n  count = 1\n  d = count.index\n}\n', False),
        ('variable "hosts" { default = [] }\noutput "typo" { value = var.hsots }\n', False),
    ],
)
def test_callers_are_only_searched_if_a_name_is_in_doubt(splat_ls, code, is_searched):
    splat_ls.write({"modules/net/main.tf": code})
    with Profile() as profile:
        splat_ls("check")
    assert any(entry.code is CallerIndex._scan.__code__ for entry in profile.getstats()) is is_searched


def test_a_typo_in_tfvars_needs_no_search(splat_ls):
    splat_ls.write({"app/main.tf": 'variable "audit" {}\n', "app/terraform.tfvars": "audti = true\n"})
    splat_ls.write({"other/unrelated.tf": 'variable "audti" {}\n'})
    output, reads = reads_of_unrelated_file("check app")
    assert "[ignored-attribute]" in output
    assert reads == 0


def test_the_search_ends_at_the_first_repository_with_a_caller(splat_ls):
    splat_ls.write({"modules/main.tf": CALL.replace("modules/", ""), "other/unrelated.tf": ""})
    make_repository()
    make_repository("modules")
    output, reads = reads_of_unrelated_file("check modules")
    assert UNDECLARED[0] in output
    assert reads == 0


def test_without_a_repository_a_current_folder_beside_the_module_is_not_searched(splat_ls, monkeypatch):
    splat_ls.write({"other/unrelated.tf": ""})
    monkeypatch.chdir("other")
    output, reads = reads_of_unrelated_file("check ../modules/net")
    assert "Undeclared names in 1 folder" in output
    assert reads == 0
