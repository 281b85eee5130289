"""`check` says when Git makes it skip a file, and only then."""

import subprocess

import pytest

MAIN = 'variable "zones" { default = ["a"] }\noutput "first" { value = var.zones[0] }\n'
FAILING = "zones = []\n"


@pytest.fixture(autouse=True)
def _repository(splat_ls):
    subprocess.run(["git", "init", "-q"], check=True)
    splat_ls.write({".gitignore": "*.tfvars\n", "app/main.tf": MAIN, "app/envs/dev.tfvars": FAILING})


def test_the_summary_counts_the_skipped_files(splat_ls):
    splat_ls.write({"app/backend.tfvars": 'bucket = "a"\n', "app/terraform.tfvars": 'zones = ["b"]\n'})
    ran = splat_ls("check --strict")
    assert ran.status == 0
    assert ran.out.endswith("Skipped 2 tfvars files that Git ignores: see `--no-gitignore`.\n")


def test_worker_processes_count_them_too(splat_ls):
    splat_ls.write({f"m{number}/main.tf": MAIN for number in range(100)})
    assert "Skipped 1 tfvars file that" in splat_ls("check --jobs 2").out


@pytest.mark.parametrize(
    ("path", "warning"),
    [
        ("app/envs/dev.tfvars", "app/envs/dev.tfvars: Skipped, because Git ignores it"),
        ("app/envs", "No files to check: Git ignores app/envs/dev.tfvars"),
    ],
)
def test_the_advice_for_a_given_path_works(splat_ls, path, warning):
    ran = splat_ls(f"check {path}")
    assert (ran.status, ran.err) == (0, f"warning: {warning}. Check it with --no-gitignore\n")
    assert "fails-by-default" in splat_ls(f"check --no-gitignore {path}").out


@pytest.mark.parametrize(
    "command",
    [
        "check --no-gitignore",
        "check --exclude dev.tfvars",
        "check --var-file app/envs/dev.tfvars",
        "check far/dev.tfvars",
        "check --no-gitignore far/dev.tfvars",
        "fix app/envs",
    ],
)
def test_git_is_not_the_cause(splat_ls, command):
    splat_ls.write({"far/dev.tfvars": FAILING})
    ran = splat_ls(command)
    assert "Git" not in ran.out + ran.err


def test_an_excluded_folder_with_its_own_settings_is_not_blamed_on_git(splat_ls):
    splat_ls.write({".splat-ls.toml": 'exclude = ["app"]\n', "app/.splat-ls.toml": ""})
    assert splat_ls("check").err == "warning: No files to check: .splat-ls.toml excludes app/main.tf\n"


@pytest.mark.parametrize("path", [".", "app/envs", "app/envs/dev.tfvars"])
@pytest.mark.parametrize("trouble", ["Git is missing", "Git fails"])
def test_no_tfvars_file_is_skipped_if_git_cannot_answer(splat_ls, monkeypatch, path, trouble):
    if trouble == "Git is missing":
        monkeypatch.setenv("PATH", "")
    else:
        splat_ls.write({".git/config": "[broken"})
    ran = splat_ls(f"check {path}")
    assert ran.status == 1
    assert "With envs/dev.tfvars" in ran.out
