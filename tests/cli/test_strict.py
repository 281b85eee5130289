"""With `--strict`, `check` only passes if it has read every file."""

import json

import pytest

MAIN = 'variable "zones" { default = ["a"] }\noutput "first" { value = var.zones[0] }\n'
LEGACY = "locals { ids = var.hosts.*.id }\n"
BROKEN = 'zones = ["a" "b"]\n'
ENCRYPTED = "\0GITCRYPT\0"
CALL = 'module "child" { source = "./child" }\n'
UNREAD = [
    ("gone.tfvars", {".splat-ls.toml": 'var-files = ["gone.tfvars"]'}, ""),
    ("dev.tfvars", {"dev.tfvars": BROKEN}, "--ignore syntax-error"),
    ("other.tf", {"other.tf": f"locals {{\n{BROKEN}}}\n"}, "main.tf"),
    ("other.tf", {"call.tf": CALL, "child/other.tf": "locals {\n"}, "call.tf"),
    ("a.tftpl", {"a.tftpl": ENCRYPTED, "other.tf": 'locals { a = templatefile("a.tftpl", {}) }\n'}, ""),
    ("modules.json", {".terraform/modules/modules.json": "{"}, ""),
]


@pytest.fixture(autouse=True)
def _module(splat_ls):
    splat_ls.write({"main.tf": MAIN})


@pytest.mark.parametrize(("name", "files", "arguments"), UNREAD)
def test_a_warning_becomes_an_error_unless_the_file_is_excluded(splat_ls, name, files, arguments):
    splat_ls.write(files)
    lenient = splat_ls(f"check {arguments}")
    assert lenient.status == 0
    assert name in lenient.err
    strict = splat_ls(f"check --strict {arguments}")
    assert (strict.status, strict.out, strict.err) == (2, "", lenient.err.replace("warning:", "error:"))
    assert splat_ls(f"check --strict --exclude {name} {arguments}").status == 0


@pytest.mark.parametrize("paths", [".", "main.tf link.tf"])
def test_a_dangling_link(splat_ls, paths):
    (splat_ls.folder / "link.tf").symlink_to("gone.tf")
    ran = splat_ls(f"check --strict {paths}")
    assert (ran.status, ran.err) == (2, "error: link.tf: Links to gone.tf, which doesn't exist\n")
    assert splat_ls(f"check --strict --exclude link.tf {paths}").status == 0


@pytest.mark.parametrize(
    "arguments", ["main.tf README.md", "README.md", "--force-exclude --exclude main.tf main.tf", "--files-from -", "."]
)
def test_other_warnings_do_not_fail_the_check(splat_ls, arguments):
    splat_ls.write({"README.md": "", "typo.tf": "# splat-ls: ignore[lgacy-splat]\n"})
    ran = splat_ls(f"check --strict {arguments}")
    assert ran.status == 0
    assert ran.err.startswith("warning:")


@pytest.mark.parametrize("code", [LEGACY, "locals {\n", "locals = { a = 1 }\n", f"locals {{\n{BROKEN}}}\n"])
def test_a_finding_stays_a_finding(splat_ls, code):
    splat_ls.write({"other.tf": code})
    assert splat_ls("check --strict") == splat_ls("check")
    assert splat_ls("check --strict").status == 1


def test_a_listed_var_file_is_missing_if_its_link_dangles(splat_ls):
    splat_ls.write({".splat-ls.toml": 'var-files = ["dev.tfvars"]'})
    (splat_ls.folder / "dev.tfvars").symlink_to("gone.tfvars")
    assert [splat_ls(command).status for command in ("check", "check --strict")] == [0, 2]


def test_a_called_module_can_be_excluded_despite_its_own_settings(splat_ls):
    splat_ls.write({"call.tf": CALL, ".splat-ls.toml": 'exclude = ["child"]'})
    splat_ls.write({"child/.splat-ls.toml": "", "child/main.tf": f"locals {{\n{BROKEN}}}\n"})
    assert splat_ls("check --strict").status == 0
    assert splat_ls("check --strict --select splat child").status == 1


def test_an_error_in_a_worker_process_reaches_sarif(splat_ls):
    splat_ls.write({f"m{number}/main.tf": MAIN for number in range(100)} | {"m7/.terraform.lock.hcl": ENCRYPTED})
    ran = splat_ls("check --strict --jobs 2 --exit-zero --format sarif")
    (invocation,) = json.loads(ran.out)["runs"][0]["invocations"]
    assert (ran.status, invocation["executionSuccessful"]) == (2, False)
