"""`ignored-attribute` for a misspelled variable in tfvars."""

import subprocess
import sys

import pytest

from tests.support.tfvars_findings import findings, underlined

MODULE = """\
variable "stage" {}
variable "audit" { default = false }
variable "ecs_name" { default = "" }
variable "backup" {
  type    = object({ days = number })
  default = null
}
"""
TYPO = 'stage = "a"\naudti = "hunter2"\n'
MESSAGE = "The module has no such variable, so this value is ignored"


@pytest.mark.parametrize(
    ("name", "text", "options", "written"),
    [
        ("envs/prod.tfvars", TYPO, "", "audti"),
        ("envs/prod.tfvars", TYPO, "envs/prod.tfvars", "audti"),
        ("envs/prod.tfvars", "audti = true\n", "", "audti"),
        ("terraform.tfvars", "Audit = null\n", "", "Audit"),
        ("a.auto.tfvars.json", '{"audti" : 1}', "", '"audti"'),
        ("prod.tfvars.json", '{"stage": 1, "\\u0061udti": 1}', "", '"\\u0061udti"'),
        (".shared/common.tfvars", TYPO, "--var-file .shared/common.tfvars", "audti"),
    ],
)
def test_the_name_is_underlined_once(splat_ls, name, text, options, written):
    splat_ls.write({"main.tf": MODULE, "other.tf": 'variable "other" {}\n', name: text})
    assert underlined(splat_ls, options) == [(written, MESSAGE)]


def test_the_settings_of_a_backend_are_no_variables(splat_ls):
    backend = 'organization = "example"\nworkspaces = { name = "prod" }\n'
    splat_ls.write({"main.tf": 'variable "organisation" {}\n', "backend.tfvars": backend})
    assert underlined(splat_ls) == []


def test_another_file_may_set_the_variable(splat_ls):
    splat_ls.write({"main.tf": MODULE, "terraform.tfvars": "audit = false\n", "prod.tfvars": TYPO})
    assert underlined(splat_ls) == [("audti", MESSAGE)]


def test_an_override_of_the_type_adds_no_finding(splat_ls):
    override = 'variable "audit" { type = bool }\n'
    splat_ls.write({"main.tf": MODULE, "override.tf": override, "prod.tfvars": TYPO})
    assert underlined(splat_ls) == [("audti", MESSAGE)]


@pytest.mark.parametrize(
    "files",
    [
        {"prod.tfvars": TYPO + "audit = true\n"},
        {"prod.tfvars": "stage = 1\nregion = 1\neks_name = 1\naudits = 1\naudit2 = 1\n"},
        {"prod.tfvars": "stage = 1\naudti = 1 # splat-ls: ignore ignored-attribute\n"},
        {"main.tf": MODULE.replace("false }", "false } # splat-ls: ignore ignored-attribute")},
        {"other.tf": 'variable "audtio" {}\n'},
        {"other.tf.json": '{"variable": {"audti": {}}}'},
        {"other.tf": 'variable "audti {}\n'},
        {".splat-ls.toml": '[rules]\nignored-attribute = "off"\n'},
    ],
)
def test_near_misses(splat_ls, files):
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": TYPO, **files})
    assert "[ignored-attribute]" not in splat_ls("check").out


@pytest.mark.parametrize("format_", ["full", "concise", "json", "sarif", "github", "gitlab"])
def test_no_format_quotes_the_file(splat_ls, format_):
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": TYPO.replace("audti", "bakcup")})
    out = splat_ls(f"check --format {format_}").out
    assert "`backup`" in out
    assert "hunter2" not in out
    assert "bakcup" not in out


def test_fix_leaves_the_correction_to_the_author(splat_ls):
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": TYPO})
    assert "[ignored-attribute]" in splat_ls("fix --unsafe").out
    assert splat_ls.read("prod.tfvars") == TYPO


def test_a_baseline_stores_only_the_variable(splat_ls):
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": TYPO + "backup = { days = 1, extra = 1 }\n"})
    splat_ls("check --baseline accepted.json --update-baseline")
    assert "hunter2" not in splat_ls.read("accepted.json")
    assert "audti" not in splat_ls.read("accepted.json")
    splat_ls.write({"prod.tfvars": "bakcup = 1\n" + TYPO.replace("hunter2", "new")})
    (finding,) = findings(splat_ls, "--baseline accepted.json")
    assert finding["fix"]["message"] == "Use `backup`"


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no /dev/stdin")
def test_a_pipe_is_reported_at_the_variable(splat_ls):
    splat_ls.write({"main.tf": MODULE})
    command = [sys.executable, "-m", "splat_ls", "check", "--format", "concise", "--var-file", "/dev/stdin"]
    done = subprocess.run(command, input=TYPO, capture_output=True, text=True, check=False)
    assert done.stdout.startswith("main.tf:2:1: ")
    assert "With the piped file, the module has no such variable" in done.stdout


@pytest.mark.parametrize("arguments", [".", "a"])
def test_the_variables_of_other_modules_play_no_part(splat_ls, arguments):
    splat_ls.write({"a/main.tf": 'variable "mysql_version" {}\n', "b/main.tf": 'variable "mssql_version" {}\n'})
    splat_ls.write({"common.tfvars": "mssql_version = 1\n", ".splat-ls.toml": 'var-files = ["../common.tfvars"]'})
    assert underlined(splat_ls, arguments) == [("mssql_version", MESSAGE)]


def test_a_file_that_sops_has_encrypted_gets_the_correction_but_no_edit(splat_ls):
    encrypted = '{"audti": "ENC[AES256_GCM,data:Aw==,type:bool]", "sops": {"version": "3.9.0"}}'
    splat_ls.write({"main.tf": MODULE + 'variable "ops" {}\n', "secrets.auto.tfvars.json": encrypted})
    (finding,) = findings(splat_ls)
    assert (finding["message"], finding["fix"]) == (f"{MESSAGE}: use `audit`", None)
