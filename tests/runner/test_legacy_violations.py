"""A traversal with several `.*` gets one legacy finding."""

import json

import pytest

from tests.support.editor import Editor

HOSTS = """
variable "hosts" {
  type = list(object({
    nics = list(object({ ip = string }))
    site = object({ id = string, tags = map(string) })
  }))
}
variable "racks" { type = map(list(object({ ip = string }))) }
"""
WARNED = "var.hosts.*.nics[0].*.ip"


def findings(tmp_path, value, **rules):
    """Returns the code, the severity and the underlined text of each finding."""
    options = {"rules": {code.replace("_", "-"): severity for code, severity in rules.items()}}
    file = Editor(tmp_path, options=options).open("main.tf", f"{HOSTS}locals {{\n  a = {value}\n}}\n")
    return [(found["code"], found["severity"], file.text[file.span(found["range"])]) for found in file.findings]


@pytest.mark.parametrize(
    ("rules", "code", "severity"),
    [
        ({}, "legacy-splat-index", 2),
        ({"legacy_splat": "off"}, "legacy-splat-index", 2),
        ({"legacy_splat_index": "off"}, "legacy-splat", 3),
        ({"legacy_splat_index": "hint"}, "legacy-splat", 3),
        ({"legacy_splat": "error"}, "legacy-splat", 1),
    ],
)
def test_the_most_severe_finding_stays(tmp_path, rules, code, severity):
    assert [found[:2] for found in findings(tmp_path, WARNED, **rules)] == [(code, severity)]


def test_all_stars_on_the_line_are_underlined(tmp_path):
    assert findings(tmp_path, WARNED) == [("legacy-splat-index", 2, WARNED)]


def test_each_traversal_has_its_own_finding(tmp_path):
    found = findings(tmp_path, "var.hosts.*.site[length(var.hosts.*.nics) - 1]")
    assert [text for _, _, text in found] == ["var.hosts.*.site", "var.hosts.*.nics"]


def test_a_star_that_another_rule_reports_does_not_count(tmp_path):
    value = 'var.racks.*[0]["a"].*.ip'
    assert [code for code, _, _ in findings(tmp_path, value)] == ["map-splat", "legacy-splat"]


def test_the_message_names_the_index_that_fails(splat_ls):
    splat_ls.write({"main.tf": HOSTS + 'locals { a = var.hosts.*.site[0].*.tags["env"] }\n'})
    (found,) = json.loads(splat_ls("check --format json").out)
    assert found["message"] == '`["env"]` applies to the whole list, not to each element'


@pytest.mark.parametrize(
    ("comment", "codes"),
    [
        ("splat-ls: ignore[legacy-splat, legacy-splat-index]", []),
        ("tflint-ignore: terraform_deprecated_index", []),
        ("splat-ls: ignore[legacy-splat-index]", []),
        ("splat-ls: ignore[legacy-splat]", ["legacy-splat-index"]),
    ],
)
def test_ignore_comments(tmp_path, comment, codes):
    assert [code for code, _, _ in findings(tmp_path, f"{WARNED} # {comment}")] == codes


def test_fix_respells_all_stars(splat_ls):
    splat_ls.write({"main.tf": HOSTS + "locals { a = var.hosts.*.site[0].*.id }\n"})
    splat_ls("fix")
    assert splat_ls.read("main.tf") == HOSTS + "locals { a = var.hosts[0].site[*].id }\n"
