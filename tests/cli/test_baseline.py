"""Reading and updating baselines."""

import json
import os
from pathlib import Path

import pytest

from tests.support.command_line import CommandLine

OLD = "locals {\n  ids = var.hosts.*.id\n}\n"
HOSTS = 'variable "hosts" {}\n'
UPDATE = "check --baseline old.json --update-baseline"


def entries(splat_ls):
    findings = json.loads(splat_ls.read("old.json"))["findings"]
    return [(entry["path"], entry["code"], entry["count"]) for entry in findings]


def test_baseline(splat_ls: CommandLine) -> None:
    splat_ls.write({"a.tf": OLD + HOSTS})
    ran = splat_ls("check --baseline old.json --update-baseline")
    assert (ran.status, ran.out) == (0, "Wrote 1 finding to old.json.\n")
    splat_ls.write({"a.tf": "\n\n" + OLD.replace("  ids = ", "  ids  =  ") + HOSTS})
    assert splat_ls("check --baseline old.json").out == "No new findings in 1 file.\n"
    splat_ls.write({"a.tf": OLD + OLD})
    assert splat_ls("check --baseline old.json --format concise --ignore duplicate-name").out.startswith("a.tf:5:9: ")


def test_a_baseline_drops_deleted_files(splat_ls):
    splat_ls.write({"a.tf": OLD, "b.tf": OLD})
    splat_ls("check --baseline old.json --update-baseline")
    os.remove("b.tf")
    splat_ls("check --baseline old.json --update-baseline")
    assert [each["path"] for each in json.loads(splat_ls.read("old.json"))["findings"]] == ["a.tf"]


def test_a_baseline_with_a_byte_order_mark(splat_ls):
    splat_ls.write({"a.tf": OLD + HOSTS})
    splat_ls("check --baseline old.json --update-baseline")
    splat_ls.write({"old.json": "\ufeff" + splat_ls.read("old.json")})
    assert splat_ls("check --baseline old.json").out == "No new findings in 1 file.\n"


@pytest.mark.parametrize("damage", [lambda text: "", lambda text: text[:50], lambda text: f"<<<<<<< HEAD\n{text}"])
def test_a_damaged_baseline_can_be_replaced(splat_ls, damage):
    splat_ls.write({"a.tf": OLD})
    splat_ls("check --baseline old.json --update-baseline")
    intact = splat_ls.read("old.json")
    splat_ls.write({"old.json": damage(intact)})
    assert "Replace it with --update-baseline" in splat_ls("check --baseline old.json").err
    assert "old.json was damaged" in splat_ls("check --baseline old.json --update-baseline").err
    assert splat_ls.read("old.json") == intact


def test_a_baseline_keeps_what_was_not_checked(splat_ls: CommandLine) -> None:
    splat_ls.write({"a/a.tf": OLD, "b/b.tf": OLD})
    splat_ls("check --baseline old.json --update-baseline")
    splat_ls.write({"a/a.tf": "\n"})
    splat_ls("check a --baseline old.json --update-baseline")
    assert splat_ls("check --baseline old.json").status == 0
    splat_ls("check --select map-splat --baseline old.json --update-baseline")
    assert splat_ls("check --baseline old.json").status == 0


@pytest.mark.parametrize(
    "text", ['{"version": 1, "findings": [{"path": "a.tf"}]}', '[["a.tf", "legacy-splat"]]', "3", "{"]
)
@pytest.mark.parametrize("option", ["", "--update-baseline"])
def test_a_file_that_is_no_baseline(splat_ls: CommandLine, text: str, option: str) -> None:
    splat_ls.write({"a.tf": OLD, "old.json": text})
    ran = splat_ls(f"check --baseline old.json {option}")
    assert ran.status == 2
    assert "old.json" in ran.err
    assert splat_ls.read("old.json") == text


CALL = {
    "app/main.tf": 'module "net" { source = "../net" }\n',
    "app/outputs.tf": 'output "ids" { value = module.net.all[*].id }\n',
    "net/main.tf": 'output "all" { value = { a = { id = 1 } } }\n',
}


@pytest.mark.parametrize("unreadable", CALL)
def test_an_update_keeps_findings_that_depend_on_an_unreadable_file(splat_ls, unreadable):
    splat_ls.write({**CALL, "fixed.tf": OLD})
    splat_ls(UPDATE)
    splat_ls.write({"fixed.tf": ""})
    Path(unreadable).write_text(CALL[unreadable], encoding="utf-16")
    assert splat_ls(UPDATE).status == 2
    assert entries(splat_ls) == [("app/outputs.tf", "map-splat", 1)]


def test_an_update_neither_drops_nor_doubles_the_entries_of_a_partly_checked_file(splat_ls):
    splat_ls.write({"a.tf": OLD + OLD})
    splat_ls(UPDATE)
    splat_ls.write({"a.tf": OLD + OLD.replace(".id", "id")})
    assert splat_ls(UPDATE).status == 1
    assert entries(splat_ls) == [("a.tf", "duplicate-name", 1), ("a.tf", "legacy-splat", 2)]


def test_an_update_keeps_findings_below_the_level(splat_ls):
    splat_ls.write({"a.tf": OLD + OLD})
    splat_ls(UPDATE)
    splat_ls.write({"a.tf": OLD})
    splat_ls(f"{UPDATE} --level error")
    assert entries(splat_ls) == [("a.tf", "legacy-splat", 1)]


def test_a_baseline_is_only_created_on_request(splat_ls):
    splat_ls.write({"other.tf": "locals { ids = var.hosts.*.id }\n"})
    ran = splat_ls("check --baseline typo.json --exit-zero")
    assert ran.status == 2
    assert "typo.json doesn't exist. Create it with --update-baseline." in ran.err
    assert not (splat_ls.folder / "typo.json").exists()
    assert splat_ls("check --baseline typo.json --update-baseline").status == 0
    assert splat_ls("check --baseline typo.json").out.startswith("No new findings")
