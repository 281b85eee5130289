"""Files that are linked from several modules."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

import pytest

from tests.support.command_line import CommandLine

COMMON = 'output "ids" {\n  value = terraform_data.a.*.id\n}\noutput "first" {\n  value = terraform_data.a.*.id[0]\n}\n'
FIXED = COMMON.replace(".*.id[0]", "[0].id").replace(".*.id", "[*].id")
PORTABLE = FIXED.replace("terraform_data.a[0].id", "(terraform_data.a[*].id)[0]")
LIST = 'resource "terraform_data" "a" {\n  count = 1\n}\n'
MAP = 'resource "terraform_data" "a" {\n  for_each = { b = 1 }\n}\n'


@pytest.fixture
def modules(splat_ls: CommandLine) -> CommandLine:
    """Makes two modules that link a file."""
    splat_ls.write({"shared/common.tf": COMMON, "prod/main.tf": LIST, "test/main.tf": LIST})
    for name in ("prod", "test"):
        (splat_ls.folder / name / "common.tf").symlink_to(Path("../shared/common.tf"))
    return splat_ls


def test_a_finding_is_reported_once(modules: CommandLine) -> None:
    ran = modules("check --format concise")
    assert [line.split(": ")[0] for line in ran.out.split("\n")[:2]] == ["prod/common.tf:2:11", "prod/common.tf:5:11"]
    assert ran.out.endswith("\n2 findings in 1 file. All can be fixed with `splat-ls fix`.\n")


ZONES = 'variable "zones" { type = list(string) }\noutput "second" { value = var.zones[1] }\n'
ONE_ZONE = 'zones = ["a"]\n'


def link_from_prod(splat_ls, *targets):
    """Makes a module `prod` with two zones, which links to each of `targets`."""
    splat_ls.write({"prod/two.auto.tfvars": 'zones = ["a", "b"]\n'})
    for target in map(Path, targets):
        (splat_ls.folder / "prod" / target.name).symlink_to(".." / target)


@pytest.mark.parametrize("folder", ["dev", "."])
@pytest.mark.parametrize("values", ["terraform.tfvars", "one.auto.tfvars"])
def test_the_summary_names_a_skipped_folder_with_values_of_its_own(splat_ls, folder, values):
    splat_ls.write({f"{folder}/main.tf": ZONES, f"{folder}/{values}": ONE_ZONE})
    link_from_prod(splat_ls, f"{folder}/main.tf")
    ran = splat_ls("check --strict")
    assert ran.status == 0
    assert ran.out == (
        f"No findings in 2 files. Skipped 1 folder (`{folder}`) because other folders link to its code: "
        "to check it, pass only its files.\n"
    )
    by_name = splat_ls(f"check {folder}/main.tf")
    assert by_name.status == 1
    assert "Skipped" not in by_name.out


def test_the_summary_names_a_skipped_folder_that_only_shares_some_of_its_values(splat_ls):
    splat_ls.write({"dev/main.tf": ZONES, "dev/terraform.tfvars": ONE_ZONE, "dev/shared.auto.tfvars": ""})
    link_from_prod(splat_ls, "dev/main.tf", "dev/shared.auto.tfvars")
    assert "Skipped 1 folder (`dev`)" in splat_ls("check").out


@pytest.mark.parametrize("values", ["terraform.tfvars", "dev.tfvars"])
def test_the_summary_names_nothing_if_the_values_are_a_link_to_checked_ones(splat_ls, values):
    splat_ls.write({"dev/main.tf": ZONES})
    link_from_prod(splat_ls, "dev/main.tf")
    (splat_ls.folder / "dev" / values).symlink_to(Path("../prod/two.auto.tfvars"))
    assert splat_ls("check").out == "No findings in 2 files.\n"


def test_the_summary_names_only_a_few_skipped_folders(splat_ls):
    for name in "abcd":
        splat_ls.write({f"{name}/{name}.tf": "", f"{name}/terraform.tfvars": ""})
    link_from_prod(splat_ls, *(f"{name}/{name}.tf" for name in "abcd"))
    assert splat_ls("check").out.endswith(
        " Skipped 4 folders (`a`, `b`, `c`, …) because other folders link to their code: "
        "to check one, pass only its files.\n"
    )


@pytest.mark.parametrize(
    ("files", "links"),
    [
        ({}, []),
        ({"dev/terraform.tfvars": ONE_ZONE}, ["dev/terraform.tfvars"]),
        ({"dev/terraform.tfvars": ONE_ZONE, "dev/versions.tf": "terraform {}\n"}, []),
    ],
    ids=["no values", "linked values", "code of its own"],
)
def test_the_summary_names_no_other_folder(splat_ls, files, links):
    splat_ls.write({"dev/main.tf": ZONES, **files})
    link_from_prod(splat_ls, "dev/main.tf", *links)
    assert "Skipped" not in splat_ls("check").out


def sarif_uris(splat_ls):
    return set(re.findall(r'"uri": "(.*)"', splat_ls("check --format sarif").out))


def test_sarif_names_the_target(modules):
    assert sarif_uris(modules) == {"shared/common.tf"}


def test_sarif_only_names_a_target_in_the_repository(modules, monkeypatch):
    monkeypatch.chdir("prod")
    assert sarif_uris(modules) == {"common.tf"}
    subprocess.run(["git", "init", "-q", modules.folder], check=True)
    assert sarif_uris(modules) == {"shared/common.tf"}


def test_a_file_is_fixed_once(modules: CommandLine) -> None:
    ran = modules("fix")
    assert (ran.status, ran.out, ran.err) == (0, "Fixed 2 findings in 1 file.\n", "")
    assert modules.read("shared/common.tf") == FIXED
    assert (modules.folder / "prod/common.tf").is_symlink()


def test_git_apply_takes_the_diff(modules: CommandLine) -> None:
    subprocess.run(["git", "apply", "-"], input=modules("fix --diff").out.encode(), check=True)
    assert modules.read("shared/common.tf") == FIXED


def test_a_file_is_left_alone_if_its_modules_disagree(modules: CommandLine) -> None:
    modules.write({"test/main.tf": MAP})
    assert modules("check").out.endswith("\n\n4 findings in 2 files.\n")
    for options in ("", "--unsafe"):
        ran = modules(f"fix {options}")
        assert (ran.status, ran.out.split("\n")[-3:]) == (0, ["Nothing to fix.", "4 findings left.", ""])
    assert modules.read("shared/common.tf") == COMMON


def test_a_patch_for_files_elsewhere(modules: CommandLine, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(modules.folder / "prod")
    ran = modules("fix --diff ../test")
    assert f"apply the patch in {modules.folder}." in ran.err
    subprocess.run(["git", "apply", "-"], input=ran.out.encode(), check=True, cwd=modules.folder)
    assert modules.read("shared/common.tf") == PORTABLE


def test_a_fix_in_one_folder_is_right_in_any_module(modules, monkeypatch):
    monkeypatch.chdir("prod")
    assert "use `(terraform_data.a[*].id)[0]`" in modules("check --format concise").out
    modules("fix")
    assert modules.read("shared/common.tf") == PORTABLE


def test_links_elsewhere_in_the_repository_count(modules, monkeypatch):
    subprocess.run(["git", "init", "-q"], check=True)
    modules.write({"shared/main.tf": LIST})
    monkeypatch.chdir("shared")
    modules("fix")
    assert modules.read("shared/common.tf") == PORTABLE


def test_a_fix_that_depends_on_the_module_is_only_suggested(modules):
    modules.write({"test/main.tf": MAP})
    assert "use `values(terraform_data.a)[*].id`" in modules("fix --unsafe test").out
    assert modules.read("shared/common.tf") == COMMON


def test_a_finding_with_two_uses_is_reported_once_if_a_third_module_is_not_checked(splat_ls):
    # Only the second use has an automatic fix, and only the module `a` has another finding with such a fix.
    switch = 'variable "on" { default = false }\nresource "terraform_data" "x" { count = var.on ? 1 : 0 }\n'
    values = ['"id-${terraform_data.x[0].id}"', "terraform_data.x[0].id", "terraform_data.a[*].id"]
    outputs = "".join(f'output "o{number}" {{ value = {value} }}\n' for number, value in enumerate(values))
    splat_ls.write({"a/outputs.tf": outputs, "a/main.tf": switch + MAP, "b/main.tf": switch + LIST, "c/main.tf": ""})
    subprocess.run(["git", "init", "-q"], check=True)
    for name in "bc":
        (splat_ls.folder / name / "outputs.tf").symlink_to(Path("../a/outputs.tf"))
    assert splat_ls("check a b --format concise").out.count("[fails-by-default]") == 1


def test_link_to_a_missing_tfvars_file_is_no_problem(splat_ls: CommandLine) -> None:
    splat_ls.write({"main.tf": LIST})
    (splat_ls.folder / "terraform.tfvars").symlink_to("mine.tfvars")
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (0, "")


def test_a_legacy_index_gets_advice_that_works_for_any_type(modules: CommandLine) -> None:
    hosts = 'variable "hosts" { type = list(object({ nics = list(object({ ip = string })) })) }\n'
    modules.write({"prod/main.tf": hosts, "shared/common.tf": "locals { ips = var.hosts[*].nics.*.ip[0] }\n"})
    assert "`[for o in var.hosts : [for p in o.nics : p.ip][0]]`" in modules("check prod").out
