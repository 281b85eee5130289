"""A tfvars file that doesn't parse is an ordinary finding, however the check reaches it."""

import errno
import json
import os
from pathlib import Path

import pytest

from splat_ls.workspace.files import MAX_SIZE

MAIN = 'variable "zones" { default = ["a"] }\noutput "first" { value = var.zones[0] }\n'
BROKEN = '# The zones.\nzones = ["hunter2" "b"]\n'
ENCRYPTED = "\0GITCRYPT\0"
REMOTE_BACKEND = 'organization = "example"\nworkspaces {\n  name = "prod"\n}\n'


@pytest.fixture(autouse=True)
def _module(splat_ls):
    splat_ls.write({"main.tf": MAIN, "other.tf": ""})


def found(splat_ls, arguments=""):
    findings = json.loads(splat_ls(f"check --format json {arguments}").out)
    return [(Path(finding["filename"]).name, finding["code"]) for finding in findings]


def test_the_finding(splat_ls):
    splat_ls.write({"prod.tfvars": BROKEN})
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (1, "")
    finding, _, summary = ran.out.splitlines()
    assert finding.startswith("prod.tfvars:2:1: error[syntax-error]: ")
    assert finding.endswith("Can't parse this value. To skip this file, add it to the `exclude` setting")
    assert summary == "1 finding in 1 file. 1 file couldn't be read in full."


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("terraform.tfvars", BROKEN),
        ("envs/prod.tfvars", 'zones = split(",", "a")\n'),
        ("envs/prod.tfvars.json", '{"zones": ['),
        ("secrets.auto.tfvars", ENCRYPTED),
        ("prod.tfvars", "z\0o\0n\0e\0s\0"),
        ("prod.tfvars", 'zones = ["a"]\n' + REMOTE_BACKEND),
        ("backend.auto.tfvars", REMOTE_BACKEND),
        ("backend.tfvars", 'bucket = "state\n'),
        ("prod.tfvars", 'key = "a"\nzones ["a"]\n'),
    ],
)
def test_each_kind_of_broken_file(splat_ls, name, text):
    splat_ls.write({name: text})
    assert found(splat_ls) == [(Path(name).name, "syntax-error")]
    for arguments in ("--strict", "--select splat", name, f"--modules {name}", Path(name).parent):
        assert splat_ls(f"check {arguments}") == splat_ls("check")
    assert splat_ls("check").status == 1
    assert splat_ls(f"check {name} --exit-zero").status == 0
    assert splat_ls(f"check --strict --exclude {name}").status == 0


def test_a_listed_file_with_any_name(splat_ls):
    splat_ls.write({"prod.vars": BROKEN, ".splat-ls.toml": 'var-files = ["prod.vars"]'})
    assert found(splat_ls) == [("prod.vars", "syntax-error")]


@pytest.mark.parametrize("option", ["--exit-zero", "--ignore syntax-error", "--exclude prod.tfvars"])
@pytest.mark.parametrize("paths", [".", "prod.tfvars"])
def test_an_option_lets_the_check_pass(splat_ls, option, paths):
    splat_ls.write({"prod.tfvars": BROKEN})
    assert splat_ls(f"check {option} {paths}").status == 0


@pytest.mark.parametrize("folder", ["app", "vars"])
@pytest.mark.parametrize("hiding", ['rules.syntax-error = "off"', 'exclude = ["prod.tfvars"]'])
def test_the_settings_of_the_file_or_of_its_module_hide_the_finding(splat_ls, folder, hiding):
    Path("main.tf").unlink()
    Path("other.tf").unlink()
    listing = 'var-files = ["../vars/prod.tfvars"]\n'
    splat_ls.write({"app/main.tf": MAIN, "app/.splat-ls.toml": listing, "vars/prod.tfvars": BROKEN})
    assert found(splat_ls, "app") == [("prod.tfvars", "syntax-error")]
    splat_ls.write({f"{folder}/.splat-ls.toml": listing + hiding})
    assert splat_ls("check app").status == splat_ls("check vars/prod.tfvars").status == 0


def test_a_module_without_variables_has_no_environment(splat_ls):
    splat_ls.write({"main.tf": "locals { a = 1 }", "prod.tfvars": BROKEN})
    assert [splat_ls(command).status for command in ("check", "check prod.tfvars")] == [0, 2]


@pytest.mark.parametrize(
    ("name", "options"),
    [("tests/prod.tfvars", ""), ("prod.tfvars", "--var-file dev.tfvars"), ("prod.tfvars", "--exclude '*.tf'")],
)
def test_a_named_file_that_no_checked_module_reads_is_an_error(splat_ls, name, options):
    splat_ls.write({name: BROKEN, "dev.tfvars": 'zones = ["a"]'})
    ran = splat_ls(f"check {name} {options}")
    assert ran.status == 2
    assert f"error: {name}:2: Can't parse this value" in ran.err


def test_the_file_is_still_named_without_its_finding(splat_ls):
    splat_ls.write({"prod.tfvars": BROKEN})
    assert splat_ls("check --ignore syntax-error").err.startswith("warning: prod.tfvars:2: Can't parse this value")


@pytest.mark.parametrize("arguments", [".", "--modules app/main.tf"])
def test_a_file_is_reported_once_for_all_links(splat_ls, arguments):
    splat_ls.write({"vars/prod.tfvars": BROKEN, "app/main.tf": MAIN, "other.tf": 'module "app" { source = "./app" }'})
    Path("terraform.tfvars").symlink_to(Path("vars/prod.tfvars"))
    Path("app/terraform.tfvars").symlink_to(Path("../vars/prod.tfvars"))
    assert [code for _, code in found(splat_ls, arguments)] == ["syntax-error"]


def test_a_file_is_reported_once_for_all_links_and_workers(splat_ls):
    splat_ls.write({"prod.tfvars": BROKEN} | {f"m{number}/main.tf": MAIN for number in range(100)})
    for module in ("m1", "m99"):
        Path(module, "terraform.tfvars").symlink_to(Path("../prod.tfvars"))
    assert [code for _, code in found(splat_ls, "--jobs 2")] == ["syntax-error"]


def test_fix_works_beside_the_file(splat_ls):
    splat_ls.write({"prod.tfvars": BROKEN, "other.tf": "locals { a = var.zones.* }\n"})
    ran = splat_ls("fix")
    assert (ran.status, splat_ls.read("other.tf")) == (0, "locals { a = var.zones[*] }\n")
    assert ran.err.startswith("warning: prod.tfvars:2:")


def test_a_file_that_is_only_too_large_for_us_is_no_finding(splat_ls):
    splat_ls.write({"prod.tfvars": " " * (MAX_SIZE + 1)})
    assert [splat_ls(command).status for command in ("check", "check --strict", "check prod.tfvars")] == [0, 2, 2]


@pytest.mark.parametrize("name", ["backend.tfvars", "backends/prod.tfvars", "remote.tfvars"])
@pytest.mark.parametrize("text", [REMOTE_BACKEND, '\ufeffworkspaces { name = "prod" }\r\n'])
def test_a_backend_may_have_a_block(splat_ls, name, text):
    splat_ls.write({name: text, "other.tf": 'variable "organization" {}\n'})
    ran = splat_ls("check --strict")
    assert (ran.status, ran.out, ran.err) == (0, "No findings in 2 files.\n", "")
    assert splat_ls(f"check --modules {name}").status == 0


def test_a_block_in_place_of_a_variable_is_no_backend(splat_ls):
    splat_ls.write({"other.tf": 'variable "workspaces" {}\n', "backend.tfvars": REMOTE_BACKEND})
    assert found(splat_ls) == [("backend.tfvars", "syntax-error")]


@pytest.mark.parametrize("text", [ENCRYPTED, BROKEN])
@pytest.mark.parametrize(
    ("name", "settings"), [("z.auto.tfvars", ""), ("secrets.tfvars", 'var-files = ["secrets.tfvars"]')]
)
def test_an_excluded_file_that_cannot_be_read_leaves_the_other_values(splat_ls, name, settings, text):
    splat_ls.write({"terraform.tfvars": "zones = []\n", name: text})
    splat_ls.write({".splat-ls.toml": f'exclude = ["{name}"]\n{settings}'})
    ran = splat_ls("check --strict --format concise")
    assert (ran.status, ran.err) == (1, "")
    assert "With terraform.tfvars" in ran.out

    splat_ls.write({name: 'zones = ["decrypted"]\n'})
    assert splat_ls("check --strict").status == 0


@pytest.mark.parametrize("text", [ENCRYPTED, BROKEN])
def test_an_excluded_file_that_cannot_be_read_may_replace_a_default(splat_ls, text):
    code = 'variable "names" {\n  type = list(string)\n  default = null\n}\nlocals { a = length(var.names) }\n'
    splat_ls.write({"other.tf": code, ".splat-ls.toml": 'exclude = ["secrets.auto.tfvars"]'})
    assert found(splat_ls) == [("other.tf", "fails-by-default")]
    splat_ls.write({"secrets.auto.tfvars": text})
    ran = splat_ls("check --strict")
    assert (ran.status, ran.out, ran.err) == (0, "No findings in 2 files. 1 file couldn't be read in full.\n", "")
    assert splat_ls("fix --unsafe --diff").status == 0
    assert splat_ls("explain var.names").err == ""


def test_a_value_that_sops_has_encrypted_is_unknown(splat_ls):
    secret = "ENC[AES256_GCM,data:Aw==,iv:AAAA,tag:AAAA,type:float]"
    code = """
variable "size" { type = number }
variable "names" { type = set(string) }
variable "disk" { type = object({ size = optional(number) }) }
resource "terraform_data" "a" { count = var.size }
resource "terraform_data" "b" { for_each = var.names }
output "b" { value = terraform_data.b["web"].id }
"""
    values = {"size": secret, "names": [secret], "disk": {"size": secret}, "sops": {"version": "3.9.0"}}
    splat_ls.write({"other.tf": code, "secrets.auto.tfvars.json": json.dumps(values)})
    assert found(splat_ls) == []
    # SOPS doesn't encrypt keys, so those are still checked.
    splat_ls.write({"secrets.auto.tfvars.json": json.dumps(values | {"disk": {"szie": secret}})})
    assert found(splat_ls) == [("secrets.auto.tfvars.json", "ignored-attribute")]


@pytest.fixture
def _forbidden(monkeypatch):
    """Stands in for the system, because root may open any file. No file with "prod" in its name can be opened."""
    real_open = open

    def guarded_open(file, *arguments, **options):
        if "prod" in Path(str(file)).name:
            raise PermissionError(errno.EACCES, "Permission denied")
        return real_open(file, *arguments, **options)

    monkeypatch.setattr("builtins.open", guarded_open)


@pytest.mark.usefixtures("_forbidden")
@pytest.mark.parametrize("arguments", ["", "main.tf", "NAME", "--strict", "--exit-zero --ignore syntax-error"])
@pytest.mark.parametrize(
    ("name", "settings"),
    [("prod.auto.tfvars", ""), ("envs/prod.tfvars", ""), ("prod.tfvars", "var-files = ['prod.tfvars']")],
)
def test_a_file_that_cannot_be_opened_is_an_error_until_it_is_excluded(splat_ls, name, settings, arguments):
    splat_ls.write({name: "zones = []\n", ".splat-ls.toml": settings})
    check = f"check {arguments.replace('NAME', name)}"
    ran = splat_ls(check)
    error = f"error: {name}: Permission denied. To skip this file, add it to the `exclude` setting\n"
    assert (ran.status, ran.err) == (2, error)
    splat_ls.write({".splat-ls.toml": f"{settings}\nexclude = ['{name}']"})
    assert splat_ls(check).status == 0


def test_a_link_into_a_forbidden_folder_is_no_missing_file(splat_ls, monkeypatch):
    real_stat = os.stat

    def guarded_stat(path, **options):
        if str(path).endswith("terraform.tfvars"):
            raise PermissionError(errno.EACCES, "Permission denied")
        return real_stat(path, **options)

    splat_ls.write({"secrets/values": "zones = []\n"})
    (splat_ls.folder / "terraform.tfvars").symlink_to(Path("secrets/values"))
    monkeypatch.setattr(os, "stat", guarded_stat)
    ran = splat_ls("check")
    assert ran.status == 2
    assert ran.err.startswith("error: terraform.tfvars: Permission denied. To skip this file")


@pytest.mark.usefixtures("_forbidden")
def test_fix_only_warns_of_a_file_that_cannot_be_opened(splat_ls):
    splat_ls.write({"prod.auto.tfvars": "zones = []\n"})
    ran = splat_ls("fix")
    assert (ran.status, ran.err) == (0, "warning: prod.auto.tfvars: Permission denied. The file's values are unknown\n")


@pytest.mark.usefixtures("_forbidden")
def test_a_file_that_is_missing_or_never_read_need_not_be_opened(splat_ls):
    splat_ls.write({"net/main.tf": MAIN, "net/prod.auto.tfvars": "", "tests/prod.tfvars": ""})
    splat_ls.write({"other.tf": 'module "net" { source = "./net" }\n'})
    (splat_ls.folder / "terraform.tfvars").symlink_to(Path("missing"))
    ran = splat_ls("check main.tf other.tf")
    assert (ran.status, ran.err) == (0, "")


def test_a_syntax_error_below_the_level_is_not_shown(splat_ls):
    splat_ls.write({"prod.tfvars": BROKEN, ".splat-ls.toml": 'rules.syntax-error = "warning"'})
    assert found(splat_ls, "--level warning") == [("prod.tfvars", "syntax-error")]
    assert found(splat_ls, "--level error") == []
