"""The command that `fix` names for old idioms edits something, and only in the files that `fix` was allowed to edit."""

import re
from pathlib import Path

import pytest

from tests.support.folders import git

BLOCK = 'variable "on" { type = bool }\nresource "aws_vpc" "a" { count = var.on ? 1 : 0 }\n'
MANY = 'variable "n" { type = number }\nresource "aws_vpc" "a" { count = var.n }\n'
IDIOM = 'output "id" { value = join("", aws_vpc.a[*].id) }\n'


def named_arguments(splat_ls, command):
    """Returns the arguments of the command that `command` names, or None if it names none."""
    named = re.search(r"run `splat-ls (.*)`", splat_ls(command).out)
    return named and named[1]


def share_idiom(splat_ls, other_module):
    splat_ls.write({"a/main.tf": BLOCK, "b/main.tf": other_module, "shared/id.tf": IDIOM})
    git(splat_ls.folder, "init -q")
    for module in ("a", "b"):
        Path(module, "id.tf").symlink_to(Path("../shared/id.tf"))


def test_the_command_leaves_an_excluded_file_alone_too(splat_ls):
    splat_ls.write({".splat-ls.toml": 'exclude = ["vendor"]'})
    splat_ls.write(dict.fromkeys(["main.tf", "vendor/main.tf"], BLOCK + IDIOM))
    splat_ls(named_arguments(splat_ls, "fix --force-exclude main.tf vendor/main.tf"))
    assert IDIOM not in splat_ls.read("main.tf")
    assert IDIOM in splat_ls.read("vendor/main.tf")


@pytest.mark.parametrize(("other_module", "command"), [(BLOCK, "fix a"), (MANY, "fix")])
def test_no_command_if_another_module_keeps_a_shared_idiom_as_it_is(splat_ls, other_module, command):
    share_idiom(splat_ls, other_module)
    assert splat_ls(command).out == "Nothing to fix.\n"
    splat_ls(f"{command} --unsafe --select legacy-idiom")
    assert splat_ls.read("shared/id.tf") == IDIOM


def test_the_command_edits_a_shared_file_if_all_of_its_modules_agree(splat_ls):
    share_idiom(splat_ls, BLOCK)
    assert splat_ls(named_arguments(splat_ls, "fix")).out == "Fixed 1 finding in 1 file.\n"


def test_a_shared_idiom_does_not_hide_one_in_a_later_file(splat_ls):
    share_idiom(splat_ls, BLOCK)
    splat_ls.write({"a/outputs.tf": IDIOM.replace('"id"', '"other"')})
    assert "Fixed 1 finding in 1 file." in splat_ls(named_arguments(splat_ls, "fix a")).out


def test_the_idioms_that_stay_are_only_listed_with_unsafe(splat_ls):
    splat_ls.write({"main.tf": MANY + IDIOM})
    assert splat_ls("fix --select legacy-idiom").out == "Nothing to fix.\n"
    assert "main.tf:3:23: " in splat_ls("fix --select legacy-idiom --unsafe").out


def fail_in_search_for_idioms(splat_ls, monkeypatch, error):
    """Writes two modules, and raises `error` when the file with the idiom is opened after the other file's fix.

    Only the search for idioms opens a file that late. It has to, because `fix` only keeps one module in memory.
    """
    splat_ls.write({"a/idiom.tf": MANY + IDIOM, "b/main.tf": MANY + 'output "ids" { value = aws_vpc.a.*.id }\n'})
    real_open = open

    def failing_open(path, *arguments, **options):
        if str(path).endswith("idiom.tf") and "[*]" in splat_ls.read("b/main.tf"):
            raise error
        return real_open(path, *arguments, **options)

    monkeypatch.setattr("builtins.open", failing_open)


@pytest.mark.parametrize("command", ["fix", "fix --unsafe --select legacy-splat,legacy-idiom"])
def test_ctrl_c_during_the_search_for_idioms_does_not_hide_the_outcome(splat_ls, monkeypatch, command):
    fail_in_search_for_idioms(splat_ls, monkeypatch, KeyboardInterrupt)
    ran = splat_ls(command)
    assert ran.out == "Fixed 1 finding in 1 file.\n"
    assert ran.status != 0


def test_a_crash_in_the_search_for_idioms_is_reported_without_repeating_a_warning(splat_ls, monkeypatch):
    splat_ls.write({"notes.txt": ""})
    fail_in_search_for_idioms(splat_ls, monkeypatch, KeyError)
    ran = splat_ls("fix a b notes.txt")
    assert ran.status == 2
    assert ran.err.splitlines() == [
        "warning: Skipped notes.txt: only .tf, .tofu and test files are checked",
        "error: a/idiom.tf: Not fully checked because of an internal error (KeyError)",
    ]
