"""The formats for other programs."""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path
from typing import Any

import pytest

from splat_ls.rules import RULES
from tests.support.command_line import CommandLine

FILES = {
    "net/a b.tf": 'resource "aws_subnet" "private" {\n  for_each = var.subnets\n}\n\nlocals {\n'
    "  ids = aws_subnet.private[*].id\n  old = [\n    x.*.a,\n    x.*.a,\n  ]\n}\n"
}
posix_names = pytest.mark.skipif(sys.platform == "win32", reason="Windows doesn't allow these file names.")
MESSAGE = "`aws_subnet.private` uses `for_each`, so it's a map, not a list: use `values(aws_subnet.private)[*].id`"


@pytest.fixture
def report(splat_ls: CommandLine) -> Any:
    """Returns a function that checks FILES and reads the JSON that's printed."""
    splat_ls.write(FILES)
    return lambda name: json.loads(splat_ls(f"check --format {name}").out)


def test_json_is_like_that_of_ruff(report: Any, splat_ls: CommandLine) -> None:
    first, second, _ = report("json")
    assert first["filename"] == str(splat_ls.folder / "net/a b.tf")
    assert (first["code"], first["severity"]) == ("map-splat", "error")
    assert (first["location"], first["end_location"]) == ({"row": 6, "column": 9}, {"row": 6, "column": 33})
    assert second["fix"] == {
        "applicability": "safe",
        "message": "Use `x[*].a`",
        "edits": [{"content": "[*]", "location": {"row": 8, "column": 6}, "end_location": {"row": 8, "column": 8}}],
    }


def test_github(splat_ls: CommandLine) -> None:
    splat_ls.write(FILES)
    first = splat_ls("check --format github").out.split("\n")[0]
    place, message = "file=net/a b.tf,line=6,endLine=6,col=9,endColumn=33", f"net/a b.tf:6:9: map-splat: {MESSAGE}"
    assert first == f"::error title=map-splat,{place}::{message}"


def test_gitlab(report: Any) -> None:
    first, second, third = report("gitlab")
    assert len({each.pop("fingerprint") for each in (first, second, third)}) == 3
    assert first == {
        "description": MESSAGE,
        "check_name": "map-splat",
        "severity": "critical",
        "location": {"path": "net/a b.tf", "lines": {"begin": 6}},
    }


def test_sarif(report: Any) -> None:
    log = report("sarif")
    assert log["version"] == "2.1.0"
    (run,) = log["runs"]
    driver = run["tool"]["driver"]
    assert [rule["id"] for rule in driver["rules"]] == [rule.code for rule in RULES]
    assert all(rule["fullDescription"]["text"] and rule["help"]["text"] for rule in driver["rules"])
    first = run["results"][0]
    assert (first["ruleId"], first["level"], first["message"]) == ("map-splat", "error", {"text": MESSAGE})
    place, origin = (each["physicalLocation"] for each in (*first["locations"], *first["relatedLocations"]))
    assert place == {
        "artifactLocation": {"uri": "net/a%20b.tf"},
        "region": {"startLine": 6, "startColumn": 9, "endLine": 6, "endColumn": 33},
    }
    assert origin["region"] == {"startLine": 1, "startColumn": 1, "endLine": 1, "endColumn": 32}
    (change,) = first["fixes"][0]["artifactChanges"]
    assert {"deletedRegion", "insertedContent"} == set(change["replacements"][0])
    assert len({result["partialFingerprints"]["splat-ls/v1"] for result in run["results"]}) == 3


@pytest.mark.parametrize("name", ["json", "gitlab"])
def test_no_findings_are_an_empty_list(splat_ls: CommandLine, name: str) -> None:
    splat_ls.write({"a.tf": "locals {}\n"})
    assert splat_ls(f"check --format {name}").out == "[]\n"


@posix_names
@pytest.mark.parametrize("name", ["full", "concise", "github", "sarif", "gitlab", "json"])
def test_text_from_code_and_paths_stays_text(splat_ls: CommandLine, name: str) -> None:
    """A name with an escape sequence could change what a terminal shows, one with a line end could add a command."""
    key = "\x1b[31m\u202e"
    splat_ls.write({"\x1b[2J\a\n::set-env::.tf": f'locals {{\n  a = x["{key}"].*.a\n  b = "{key}${{x[*].a}}"\n}}\n'})
    out = splat_ls(f"check --format {name}").out
    assert {character for character in out if not character.isprintable()} == {"\n"}
    assert "\n::set-env" not in out


@posix_names
@pytest.mark.parametrize("command", ["check", "check --format concise", "check --format json", "fix"])
def test_code_and_names_are_no_commands_in_a_github_log(splat_ls, command):
    splat_ls.write({" ::notice::##[group].tf": FILES["net/a b.tf"].replace(".id", ".id ##[group]\n  b = x[*]y")})
    ran = splat_ls(command)
    assert "map-splat" in ran.out
    assert not re.search(r"(?m)^\s*::|##\[", ran.out + ran.err)


def test_a_byte_order_mark_has_no_column(splat_ls: CommandLine) -> None:
    splat_ls.write({"a.tf": "\ufefflocals { a = x.*.id }"})
    assert splat_ls("check --format concise").out.startswith("a.tf:1:14: ")
    assert "\n1 | locals { a = x.*.id }\n  |              ^^^^^^\n" in splat_ls("check").out


def test_braces_are_no_placeholders_in_sarif(splat_ls: CommandLine) -> None:
    splat_ls.write({"a.tf": "locals {\n  a = { b = 1 }.*.b\n}\n"})
    (result,) = json.loads(splat_ls("check --format sarif").out)["runs"][0]["results"]
    assert "{{ b = 1 }}" in result["message"]["text"]


def test_code_is_no_link_in_sarif(splat_ls):
    splat_ls.write({"a.tf": r'locals { a = x["\\[a](b)"].*.id }'})
    (result,) = json.loads(splat_ls("check --format sarif").out)["runs"][0]["results"]
    assert result["message"]["text"].endswith(r'`x\["\\\\\[a\](b)"\]\[*\].id`')


def test_sarif_names_what_was_not_checked(splat_ls, report):
    assert report("sarif")["runs"][0]["invocations"][0]["executionSuccessful"]
    splat_ls.write({"a.tf": "", "a.tf.json": "{\n,}"})
    (invocation,) = report("sarif")["runs"][0]["invocations"]
    (notification,) = invocation["toolExecutionNotifications"]
    assert not invocation["executionSuccessful"]
    assert notification["level"] == "error"
    assert notification["message"]["text"].startswith("a.tf.json:2: Invalid JSON")
    location = notification["locations"][0]["physicalLocation"]
    assert location == {"artifactLocation": {"uri": "a.tf.json"}, "region": {"startLine": 2}}


@pytest.mark.parametrize("name", ["sarif", "gitlab"])
def test_formats_without_statistics(splat_ls, name):
    ran = splat_ls(f"check --statistics --format {name}")
    assert (ran.status, ran.out) == (2, "")


@pytest.mark.parametrize(
    ("value", "applicability", "applied_by"),
    [
        ("local.list.*.ips", "safe", ["fix", "fix --unsafe"]),
        ("local.map[*].id", "unsafe", ["fix --unsafe"]),
        ("local.list.*.ips[0]", "displayonly", []),
    ],
)
def test_json_says_who_applies_a_fix(splat_ls, value, applicability, applied_by):
    splat_ls.write({"a.tf": "locals {\n  list = [{ ips = [1] }]\n  map = { a = { id = 1 } }\n  a = " + value + "\n}"})
    (finding,) = json.loads(splat_ls("check --format json").out)
    assert finding["fix"]["applicability"] == applicability
    assert [command for command in ("fix", "fix --unsafe") if splat_ls(f"{command} --diff").out] == applied_by


def test_json_does_not_call_a_hint_fixable(splat_ls):
    splat_ls.write({"main.tf": "locals {\n  a = [].*.id\n}\n", ".splat-ls.toml": 'rules.legacy-splat = "hint"'})
    (finding,) = json.loads(splat_ls("check --format json --level hint").out)
    assert finding["fix"]["applicability"] == "displayonly"
    (rule,) = json.loads(splat_ls("check --format json --level hint --statistics").out)
    assert rule["fixable_count"] == 0


@pytest.mark.parametrize("output_format", ["full", "concise", "json", "sarif", "github", "gitlab"])
def test_notes_and_the_summary_are_escaped(splat_ls, output_format):
    text = 'output "\x1b[35m" { value = [].*.id }\n' * 2
    ran = splat_ls(f"check --color always --format {output_format} --stdin-filename '\x1b[35m.tf'", stdin=text)
    assert "duplicate-name" in ran.out
    assert "\x1b[35m" not in ran.out + ran.err


@pytest.mark.parametrize("output_format", ["full", "concise"])
def test_a_new_spelling_of_wrong_code_is_not_recommended(splat_ls, output_format):
    splat_ls.write({"main.tf": "locals {\n  hosts = [{ name = 1 }]\n  a = local.hosts.*.zone\n}\n"})
    out = splat_ls(f"check --format {output_format}").out
    assert "Legacy splat syntax" in out
    assert "[*].zone" not in out


def test_a_finding_links_to_the_page_on_its_subject(splat_ls):
    splat_ls.write({"main.tf": 'resource "a_b" "c" {\n  for_each = ["a"]\n  input = [].*.id\n}\n'})
    urls = {finding["code"]: finding["url"] for finding in json.loads(splat_ls("check --format json").out)}
    assert urls == {
        "for-each-list": "https://developer.hashicorp.com/terraform/language/meta-arguments/for_each",
        "legacy-splat": "https://developer.hashicorp.com/terraform/language/expressions/splat",
    }
    rules = json.loads(splat_ls("check --format sarif").out)["runs"][0]["tool"]["driver"]["rules"]
    assert {rule["id"]: rule["helpUri"] for rule in rules}.items() >= urls.items()


@pytest.fixture
def linked(splat_ls):
    """Makes dev/x.tf a link to a file with a finding."""
    splat_ls.write({"shared/x.txt": "locals { a = [].*.id }\n", "dev/main.tf": ""})
    (splat_ls.folder / "dev/x.tf").symlink_to(Path("../shared/x.txt"))
    return splat_ls


def test_github_names_the_target_of_a_link(linked):
    assert ",file=shared/x.txt," in linked("check --format github dev").out


def test_gitlab_names_the_target_of_a_link_but_fingerprints_the_link(linked):
    (issue,) = json.loads(linked("check --format gitlab dev").out)
    assert issue["location"]["path"] == "shared/x.txt"
    (linked.folder / "dev/x.tf").unlink()
    linked.write({"dev/x.tf": linked.read("shared/x.txt")})
    (unlinked,) = json.loads(linked("check --format gitlab dev").out)
    assert issue["fingerprint"] == unlinked["fingerprint"]
    assert issue["description"] == f"dev/x.tf: {unlinked['description']}"


def test_sarif_has_no_equal_related_locations(splat_ls):
    code = 'variable "zones" {}\noutput "o" { value = var.zones[0] }\n'
    splat_ls.write({"main.tf": code, "dev.tfvars": "zones = []\n", "prod.tfvars": 'zones = ["a"]\n'})
    (splat_ls.folder / "test.tfvars").symlink_to("dev.tfvars")
    (result,) = json.loads(splat_ls("check --format sarif").out)["runs"][0]["results"]
    uris = [related["physicalLocation"]["artifactLocation"]["uri"] for related in result["relatedLocations"]]
    assert uris == ["main.tf", "dev.tfvars"]
