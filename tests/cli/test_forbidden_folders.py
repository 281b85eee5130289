"""A folder that can't be opened is an error, whether or not Git lists its files."""

import shutil

import pytest

from tests.support.baselines import UPDATE, entries
from tests.support.folders import git
from tests.support.permissions import forbidden, needs_permissions, run_splat_ls

pytestmark = needs_permissions

WRONG = 'resource "terraform_data" "a" {}\noutput "id" { value = terraform_data.a[0].id }\n'
ONLY_READ = 0o444
ONLY_SEARCH = 0o111


def track(splat_ls):
    git(splat_ls.folder, "init -q")
    git(splat_ls.folder, "add .")


@pytest.mark.parametrize(
    ("file", "mode", "named"),
    [
        ("net/main.tf", 0, "net"),
        ("net/eu/west/main.tf", 0, "net"),
        ("net/prod.tfvars", 0, "net"),
        ("net/main.tf", ONLY_SEARCH, "net"),
        ("net/main.tf", ONLY_READ, "net/main.tf"),
        ("net/eu/west/main.tf", ONLY_READ, "net/eu"),
    ],
)
def test_the_result_is_the_same_as_without_git(splat_ls, file, mode, named):
    splat_ls.write({"main.tf": WRONG, file: ""})
    track(splat_ls)
    with forbidden(splat_ls.folder / "net", mode):
        ran = run_splat_ls("check")
        shutil.rmtree(splat_ls.folder / ".git")
        assert ran == run_splat_ls("check")
    assert (ran.status, ran.err) == (2, f"error: {named}: Permission denied\n")
    assert "wrong-instance-key" in ran.out


@pytest.mark.parametrize("command", ["check --strict", "check --exit-zero", "fix"])
def test_the_status_is_2_until_the_folder_is_excluded(splat_ls, command):
    splat_ls.write({"main.tf": "", "net/eu/main.tf": WRONG})
    track(splat_ls)
    with forbidden(splat_ls.folder / "net"):
        assert run_splat_ls(command).status == 2
        splat_ls.write({".splat-ls.toml": 'exclude = ["net"]'})
        ran = run_splat_ls(command)
    assert (ran.status, ran.err) == (0, "")


def test_a_deleted_folder_is_no_error(splat_ls):
    splat_ls.write({"main.tf": "", "gone/main.tf": WRONG, "replaced/main.tf": WRONG})
    track(splat_ls)
    shutil.rmtree(splat_ls.folder / "gone")
    shutil.rmtree(splat_ls.folder / "replaced")
    splat_ls.write({"replaced": ""})
    assert splat_ls("check --strict").status == 0


@pytest.mark.parametrize("mode", [0, ONLY_READ])
@pytest.mark.parametrize(
    "files",
    [
        pytest.param({"main.tf": "", "lib/net/main.tf": WRONG}, id="in the folder"),
        pytest.param(
            {
                "app/main.tf": 'module "net" { source = "../lib/net" }\noutput "id" { value = module.net.di }\n',
                "lib/net/main.tf": 'output "id" { value = 1 }\n',
            },
            id="in a caller",
        ),
        pytest.param(
            {
                "net/main.tf": 'output "id" { value = aws_vpc.gone.id }\n',
                "lib/app/main.tf": 'module "net" { source = "../../net" }\n',
            },
            id="in a called module",
        ),
        pytest.param(
            {
                "main.tf": 'variable "zones" {}\noutput "zone" { value = var.zones[1] }\n',
                "lib/envs/prod.tfvars": 'zones = ["a"]\n',
            },
            id="with an environment",
        ),
    ],
)
def test_a_baseline_keeps_the_entries_that_depend_on_the_folder(splat_ls, files, mode):
    splat_ls.write(files)
    track(splat_ls)
    splat_ls(UPDATE)
    (entry,) = entries(splat_ls)
    with forbidden(splat_ls.folder / "lib", mode):
        assert run_splat_ls(UPDATE).status == 2
    assert entries(splat_ls) == [entry]


def test_a_baseline_still_drops_an_entry_whose_line_is_gone(splat_ls):
    splat_ls.write({"app/main.tf": WRONG, "net/main.tf": WRONG})
    track(splat_ls)
    splat_ls(UPDATE)
    splat_ls.write({"app/main.tf": WRONG.replace("[0]", "")})
    with forbidden(splat_ls.folder / "net"):
        run_splat_ls(UPDATE)
    assert [entry["path"] for entry in entries(splat_ls)] == ["net/main.tf"]


def test_a_missing_path_keeps_no_repaired_entry(splat_ls):
    splat_ls.write({"app/main.tf": WRONG})
    splat_ls(UPDATE)
    splat_ls.write({"app/main.tf": WRONG.replace("{}", "{ count = 1 }")})
    assert splat_ls(f"{UPDATE} app gone.tf").status == 2
    assert entries(splat_ls) == []
