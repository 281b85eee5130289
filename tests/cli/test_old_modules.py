"""No fix is automatic in a module for Terraform 0.11, which can't read `[*]`. No fix adds `one` before 0.15."""

import json
from pathlib import Path

import pytest

from tests.support.old_syntax import MODERN_DESCRIPTIONS, MODERN_VALUES, MODULE, OLD_DESCRIPTIONS, OLD_VALUES

MAIN = """\
resource "aws_instance" "a" {
  count = 2
}
output "ids" {
  value = "${join(",", [aws_instance.a.*.id])}"
}
"""
OLD_MAIN = MAIN.replace('"${join(",", [aws_instance.a.*.id])}"', '"${join(",", aws_instance.a.*.id)}"')
WHY = "This module isn't fixed, because `required_version` only allows Terraform 0.11 or older"
WHY_SYNTAX = (
    "This module isn't fixed, because the syntax suggests Terraform 0.11. "
    'If the module is newer, set `required_version` to ">= 0.12"'
)


def requiring(constraints):
    return f'terraform {{\n  required_version = "{constraints}"\n}}\n'


@pytest.mark.parametrize(
    "constraints", ["~> 0.11.0", "0.11.14", "= 0.11.7", "< 0.12", ">= 0.10.3, < 0.12.0", "<= 0.11.15", "~> 0.9.11"]
)
@pytest.mark.parametrize("command", ["fix", "fix --unsafe", "fix main.tf"])
def test_an_old_module_is_not_changed(splat_ls, constraints, command):
    splat_ls.write({"versions.tf": requiring(constraints), "main.tf": MAIN})
    assert splat_ls(command).status == 0
    assert splat_ls.read("main.tf") == MAIN


@pytest.mark.parametrize(
    "constraints", [">= 0.11", "~> 0.11", "<= 0.12", "< 0.12.1", "~> 0.12.0", ">= 1.5, < 2", "!= 0.12.0", "latest", ""]
)
def test_a_module_that_allows_a_newer_version_is_fixed(splat_ls, constraints):
    splat_ls.write({"versions.tf": requiring(constraints), "main.tf": MAIN})
    assert splat_ls("fix").err == ""
    assert "[*]" in splat_ls.read("main.tf")


@pytest.mark.parametrize(
    ("files", "is_fixed"),
    [
        ({"a.tf": requiring(">= 0.10"), "versions.tf": requiring("< 0.12")}, False),
        ({"a.tf": requiring("< 0.12"), "versions.tf": requiring(">= 0.10")}, False),
        ({"a_override.tf": requiring(">= 1.5"), "versions.tf": requiring("< 0.12")}, True),
        ({"a_override.tf": requiring("< 0.12"), "versions.tf": requiring(">= 1.5")}, False),
        ({"override.tf": "terraform {}\n", "versions.tf": requiring("< 0.12")}, False),
        ({"versions.tf.json": '{"terraform": {"required_version": "< 0.12"}}'}, False),
        ({"versions.tf": "terraform {\n  required_version = var.version\n}\n"}, True),
    ],
)
def test_all_constraints_count_unless_an_override_file_replaces_them(splat_ls, files, is_fixed):
    splat_ls.write({**files, "main.tf": MAIN})
    ran = splat_ls("fix")
    assert ("[*]" in splat_ls.read("main.tf")) is is_fixed
    assert (WHY in ran.err) is not is_fixed


def test_fix_says_why_once_for_each_module(splat_ls):
    for folder in ("a", "b"):
        splat_ls.write({f"{folder}/versions.tf": requiring("< 0.12"), f"{folder}/main.tf": MAIN})
    splat_ls.write({"a/other.tf": "locals {\n  names = aws_instance.a.*.arn\n}\n", "clean/main.tf": requiring("0.9")})
    ran = splat_ls("fix")
    assert ran.err == f"warning: a/versions.tf:2: {WHY}\nwarning: b/versions.tf:2: {WHY}\n"
    assert ran.out.endswith("Nothing was fixed.\n5 findings left.\n")


QUOTED = 'variable "zones" {\n  description = "Zones"\n  type        = "%s" # Any will do.\n}\n'


@pytest.mark.parametrize("type_", ["string", "list", "map"])
@pytest.mark.parametrize("command", ["fix", "fix --unsafe", "fix main.tf"])
def test_a_module_with_a_quoted_type_is_not_changed(splat_ls, type_, command):
    splat_ls.write({"variables.tf": 'variable "a" {}\n\n' + QUOTED % type_, "main.tf": MAIN})
    ran = splat_ls(command)
    assert splat_ls.read("main.tf") == MAIN
    assert ran.status == 0
    assert ran.err == (
        "warning: variables.tf:5: This module isn't fixed, because a quoted type suggests Terraform 0.11. "
        "If the module is newer, remove the quotes\n"
    )
    assert "Nothing was fixed.\n" in ran.out


@pytest.mark.parametrize(
    ("files", "is_fixed"),
    [
        ({"versions.tf": requiring(">= 0.11")}, False),
        ({"versions.tf": requiring(">= 0.12")}, True),
        ({"versions.tf": requiring("~> 0.12.6"), "a.tf": requiring(">= 0.10")}, True),
        ({"versions.tf": requiring(">= 0.12"), "override.tf": requiring(">= 0.11")}, False),
        ({"versions.tf.json": '{"terraform": {"required_version": ">= 0.12"}}'}, True),
        ({"override.tf": 'variable "zones" {\n  default = []\n}\n'}, False),
        ({"variables.tf": 'variable "zones" {}\n', "override.tf": QUOTED % "list"}, False),
        ({"variables.tf": QUOTED.replace('"%s"', "list")}, True),
        ({"variables.tf": QUOTED % "list(string)"}, True),
        ({"variables.tf": 'variable "zones" {\n  default = { type = "list" }\n}\n'}, True),
        ({"variables.tf": "", "variables.tf.json": '{"variable": {"zones": {"type": "list"}}}'}, True),
        ({"variables.tf": "", "old/variables.tf": QUOTED % "list"}, True),
    ],
)
def test_only_a_quoted_type_in_a_module_that_allows_0_11_counts(splat_ls, files, is_fixed):
    splat_ls.write({"variables.tf": QUOTED % "list", "main.tf": MAIN, **files})
    ran = splat_ls("fix")
    assert ("[*]" in splat_ls.read("main.tf")) is is_fixed
    assert ("a quoted type" in ran.err) is not is_fixed


def test_an_old_required_version_is_named_instead_of_a_quoted_type(splat_ls):
    splat_ls.write({"versions.tf": requiring("< 0.12"), "variables.tf": QUOTED % "list", "main.tf": MAIN})
    assert splat_ls("fix").err == f"warning: versions.tf:2: {WHY}\n"


def test_check_keeps_its_findings_but_promises_no_fix(splat_ls):
    splat_ls.write({"versions.tf": requiring("< 0.12"), "main.tf": MAIN})
    ran = splat_ls("check")
    assert ran.status == 1
    assert ran.out.endswith("2 findings in 1 file.\n")
    findings = json.loads(splat_ls("check --format json").out)
    assert {finding["fix"]["applicability"] for finding in findings} == {"displayonly"}


def test_a_newer_module_below_an_old_one_is_fixed(splat_ls):
    splat_ls.write({"versions.tf": requiring("< 0.12"), "main.tf": MAIN, "new/main.tf": MAIN})
    splat_ls("fix")
    assert splat_ls.read("main.tf") == MAIN
    assert "[*]" in splat_ls.read("new/main.tf")


def test_required_version_is_no_name_that_an_expression_can_read(splat_ls):
    splat_ls.write({"versions.tf": requiring(">= 1.5")})
    assert ">= 1.5" not in splat_ls("explain terraform.required_version").out
    assert ">= 1.5" not in splat_ls("explain terraform.settings.required_version").out


@pytest.mark.parametrize("constraints", ["< 0.0.0", "< 0.1", "= 0.0.0", "0.0.1", ">= 1.0, < 0.12"])
def test_a_module_that_keeps_terraform_out_is_fixed(splat_ls, constraints):
    splat_ls.write({"versions.tf": requiring(constraints), "versions.tofu": requiring(">= 1.8"), "main.tf": MAIN})
    assert splat_ls("fix").err == ""
    assert "[*]" in splat_ls.read("main.tf")


SWITCH = """\
variable "on" { default = false }
resource "aws_eip" "nat" { count = var.on ? 1 : 0 }
resource "aws_instance" "web" {}
output "a" { value = %s }
"""
REPAIRED_WITH_ONE = [
    "aws_eip.nat[0].id",
    "aws_eip.nat.id",
    "element(aws_eip.nat[*].id, 0)",
    "aws_instance.web.ebs_block_device[0].volume_id",
    "aws_instance.web.ebs_block_device.0.volume_id",
]


@pytest.mark.parametrize("value", REPAIRED_WITH_ONE)
@pytest.mark.parametrize("constraints", ["~> 0.13.0", ">= 0.13.0, < 0.15", "0.14.11"])
def test_no_fix_adds_one_where_every_release_lacks_it(splat_ls, constraints, value):
    splat_ls.write({"versions.tf": requiring(constraints), "main.tf": SWITCH % value})
    ran = splat_ls("check")
    assert ran.status == 1
    assert "one(" not in ran.out
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == SWITCH % value


@pytest.mark.parametrize("value", REPAIRED_WITH_ONE)
@pytest.mark.parametrize("constraints", [">= 0.13", "~> 0.14", "<= 0.15.0", "< 0.0.0"])
def test_a_fix_adds_one_if_any_release_has_it(splat_ls, constraints, value):
    splat_ls.write({"versions.tf": requiring(constraints), "main.tf": SWITCH % value})
    assert "Use `one(" in splat_ls("check").out


def test_a_fix_keeps_a_call_to_one_that_the_author_has_written(splat_ls):
    splat_ls.write({"versions.tf": requiring("~> 0.14.0"), "main.tf": SWITCH % "one(aws_eip.nat[*]).*.id"})
    splat_ls("fix")
    assert splat_ls.read("main.tf") == SWITCH % "one(aws_eip.nat[*])[*].id"


def test_an_optional_instance_stays_one_value_without_one(splat_ls):
    splat_ls.write({"versions.tf": requiring("~> 0.14.0"), "main.tf": SWITCH % "aws_eip.nat.id"})
    assert "use `try(aws_eip.nat[0].id, null)`" in splat_ls("check --format concise").out


@pytest.mark.parametrize("command", ["fix", "fix --unsafe", "fix main.tf", "fix --diff"])
def test_a_module_that_0_11_could_read_is_not_changed(splat_ls, command):
    splat_ls.write({"main.tf": OLD_MAIN, "outputs.tf": 'output "arns" {\n  value = ["${aws_instance.a.*.arn}"]\n}\n'})
    ran = splat_ls(command)
    assert splat_ls.read("main.tf") == OLD_MAIN
    assert ran.status == 0
    assert [line for line in ran.err.splitlines() if "0.11" in line] == [f"warning: main.tf: {WHY_SYNTAX}"]
    assert "can be fixed" not in ran.out + ran.err + splat_ls("check").out


@pytest.mark.parametrize("value", [*OLD_VALUES, *MODERN_VALUES])
def test_one_modern_value_in_any_file_is_enough(splat_ls, value):
    splat_ls.write({"main.tf": OLD_MAIN, "other.tf": MODULE % value})
    splat_ls("fix main.tf")
    assert ("[*]" in splat_ls.read("main.tf")) is (value in MODERN_VALUES)


@pytest.mark.parametrize("block", [*OLD_DESCRIPTIONS, *MODERN_DESCRIPTIONS])
def test_a_description_only_counts_if_0_11_refuses_it(splat_ls, block):
    splat_ls.write({"main.tf": OLD_MAIN, "other.tf": MODULE % "1" + block})
    splat_ls("fix main.tf")
    assert ("[*]" in splat_ls.read("main.tf")) is (block in MODERN_DESCRIPTIONS)


@pytest.mark.parametrize(
    "value", ["[" * 5000 + "null" + "]" * 5000, '"${var.a' + " + 1" * 5000 + '}"'], ids=["list", "sum"]
)
def test_a_deeply_nested_value_is_no_internal_error(splat_ls, value):
    splat_ls.write({"main.tf": OLD_MAIN, "deep.tf": f"locals {{\n  deep = {value}\n}}\n"})
    ran = splat_ls("check")
    assert "deep.tf:2: This value is too deeply nested" in ran.err
    assert "internal error" not in ran.err
    assert "legacy-splat" in ran.out


def requiring_provider(value):
    return f"terraform {{\n  required_providers {{\n    aws = {value}\n  }}\n}}\n"


@pytest.mark.parametrize(
    ("name", "text", "is_fixed"),
    [
        ("other.tf", requiring(">= 0.12"), True),
        ("other.tf", requiring(">= 0.11"), False),
        ("other.tf", 'variable "size" {\n  type = number\n}\n', True),
        ("other.tf", 'resource "terraform_data" "a" { for_each = {} }\n', True),
        ("other.tf", 'resource "a_b" "c" {\n  dynamic "d" {\n    for_each = []\n    content {}\n  }\n}\n', True),
        ("other.tf", "locals { for_each = 1 }\n", False),
        ("other.tf", requiring_provider('{ source = "hashicorp/aws" }'), True),
        ("other.tf", requiring_provider('"~> 2.41"'), False),
        ("other.tf", "locals = {}\n", False),
        ("other.tf", "locals {\n  size = var.\n}\n", False),
        ("other.tf", 'locals {\n  arns = "${aws_instance.a.[*].arn}"\n}\n', False),
        ("other.tf.json", '{"variable": {"zones": {"type": "list", "default": null}}}', False),
        ("other.tf.json", "{", False),
        ("terraform.tfvars", "size = null\n", False),
        ("other.tofu", "", True),
        ("main.tofu", "", True),
        ("other.tofu.json", "{}", True),
        (".terraform.lock.hcl", "", False),
        ("main.tftest.hcl", "", True),
        ("tests/main.tftest.hcl", "", True),
        ("child/main.tf", "locals { size = var.size }\n", False),
    ],
)
def test_what_shows_that_a_module_is_newer(splat_ls, name, text, is_fixed):
    splat_ls.write({"main.tf": OLD_MAIN, name: text})
    ran = splat_ls("fix main.tf")
    assert ("[*]" in splat_ls.read("main.tf")) is is_fixed
    assert (WHY_SYNTAX in ran.err) is not is_fixed


def test_modern_code_does_not_outweigh_a_quoted_type(splat_ls):
    splat_ls.write({"main.tf": OLD_MAIN, "other.tf": QUOTED % "list" + "locals { zones = var.zones }\n"})
    assert "a quoted type" in splat_ls("fix").err
    assert splat_ls.read("main.tf") == OLD_MAIN


@pytest.mark.parametrize("command", ["fix", "fix net/main.tf"])
@pytest.mark.parametrize("caller", [requiring("< 0.12"), requiring(">= 1.5")], ids=["old", "modern"])
@pytest.mark.parametrize(("child", "is_fixed"), [(OLD_MAIN, False), (MAIN, True)], ids=["old", "modern"])
def test_a_caller_plays_no_part(splat_ls, caller, child, is_fixed, command):
    splat_ls.write({"main.tf": caller + 'module "net" {\n  source = "./net"\n}\n', "net/main.tf": child})
    splat_ls(command)
    assert ("[*]" in splat_ls.read("net/main.tf")) is is_fixed


def test_a_file_that_an_old_module_links_to_is_not_changed(splat_ls):
    splat_ls.write({"new/main.tf": OLD_MAIN, "new/versions.tf": requiring(">= 1.5"), "old/variables.tf": ""})
    (splat_ls.folder / "old/main.tf").symlink_to(Path("../new/main.tf"))
    splat_ls("fix")
    assert splat_ls.read("new/main.tf") == OLD_MAIN
