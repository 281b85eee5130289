"""The variables that Git passes to a hook don't change what `check` reads. A user's own settings still count."""

from __future__ import annotations

import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.folders import findings, findings_in, git, write

MAIN = """variable "zones" { default = ["a"] }
resource "terraform_data" "web" { for_each = toset(["a"]) }
output "ids" { value = terraform_data.web[*].id }
output "zone" { value = var.zones[0] }
output "text" { value = templatefile("${path.module}/secret.tpl", {}) }
"""
PRIVATE = {"infra/local.tfvars": "zones = []\n", "infra/secret.tpl": "${hunter2}\n"}
IGNORE = "local.tfvars\nsecret.tpl\n"
WITHOUT_PRIVATE = ["main.tf:3 map-splat"]
WITH_PRIVATE = ["main.tf:3 map-splat", "main.tf:4 fails-by-default", "main.tf:5 template-error"]


@pytest.fixture
def repository(tmp_path, monkeypatch):
    """Returns a repository with a module in `infra`. The `.gitignore` at the top hides two files of the module."""
    write(tmp_path, {"config": "[user]\nname = Test\nemail = test@example.com\n"})
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "config"))
    folder = tmp_path / "repository"
    write(folder, {".gitignore": IGNORE, "infra/main.tf": MAIN, **PRIVATE})
    git(folder, "init")
    git(folder, "add .")
    git(folder, "commit -m first")
    return folder


def findings_in_hook(folder: Path, commit: str, *, hook_folder: str = ".") -> list[str]:
    """Runs `git {commit}` in `folder`, and returns the findings of a pre-commit hook that starts in `hook_folder`."""
    hooks = Path(os.environ["GIT_CONFIG_GLOBAL"]).with_name("hooks")
    check = f"{shlex.quote(Path(sys.executable).as_posix())} -m splat_ls check --format concise"
    write(hooks, {"pre-commit": f"#!/bin/sh\ncd {hook_folder} && {check}\n"})
    (hooks / "pre-commit").chmod(0o755)
    command = ["git", "-c", f"core.hooksPath={hooks}", *shlex.split(commit), "--allow-empty", "-m", "change"]
    ran = subprocess.run(command, cwd=folder, check=False, capture_output=True, encoding="utf-8")
    return findings_in(ran.stderr)


@pytest.mark.parametrize("hook_folder", [".", "infra"])
def test_a_linked_worktree(repository, hook_folder):
    linked = repository.with_name("linked")
    git(repository, "worktree add ../linked")
    write(linked, PRIVATE)
    assert findings_in_hook(linked, "commit -a", hook_folder=hook_folder) == WITHOUT_PRIVATE


@pytest.mark.parametrize("option", ["--literal-pathspecs", "--glob-pathspecs", "--noglob-pathspecs"])
def test_options_for_pathspecs(repository, option):
    assert findings_in_hook(repository, f"{option} commit") == WITHOUT_PRIVATE


@pytest.mark.parametrize("hook_folder", [".", "infra"])
def test_options_that_name_the_repository(repository, hook_folder):
    commit = f"--git-dir='{repository / '.git'}' --work-tree='{repository}' commit"
    assert findings_in_hook(repository, commit, hook_folder=hook_folder) == WITHOUT_PRIVATE


def test_a_commit_of_one_file_has_a_temporary_index(repository):
    git(repository, "add --force infra")
    git(repository, "commit -m mistake")
    git(repository, "rm --cached infra/local.tfvars infra/secret.tpl")
    assert findings_in_hook(repository, "commit infra/main.tf") == WITHOUT_PRIVATE


def test_a_nested_repository_has_its_own_index(repository):
    outer = repository.parent
    git(repository, "add --force infra")
    git(outer, "init")
    assert findings_in_hook(outer, "commit -a") == WITH_PRIVATE


def test_a_hook_that_changes_into_another_repository(repository):
    other = repository.with_name("other")
    write(other, {"notes.txt": ""})
    git(other, "init")
    git(other, "add .")
    git(other, "commit -m first")
    git(other, "worktree add ../linked")
    linked = repository.with_name("linked")
    assert findings_in_hook(linked, "commit", hook_folder="../repository/infra") == WITHOUT_PRIVATE


def test_settings_of_the_commit_count(repository):
    (repository / ".gitignore").rename(repository / "ignore")
    assert findings_in_hook(repository, f"-c core.excludesFile='{repository / 'ignore'}' commit") == WITHOUT_PRIVATE


def test_no_setting_makes_git_run_a_program(repository, monkeypatch):
    monkeypatch.setenv("GIT_CONFIG_PARAMETERS", "'core.fsmonitor=echo > ran'")
    assert findings(repository) == WITHOUT_PRIVATE
    assert not (repository / "ran").exists()


@pytest.mark.parametrize(
    ("work_tree", "expected"),
    [("{}", WITH_PRIVATE), ("{}/..", WITHOUT_PRIVATE), ("{}/other", WITHOUT_PRIVATE), (".", WITHOUT_PRIVATE)],
)
def test_an_absolute_work_tree_chooses_another_repository(repository, monkeypatch, work_tree, expected):
    (repository / ".gitignore").replace(repository / ".git/info/exclude")
    git(repository, "init --bare ../second.git")
    monkeypatch.chdir(repository)
    monkeypatch.setenv("GIT_DIR", str(repository.with_name("second.git")))
    monkeypatch.setenv("GIT_WORK_TREE", work_tree.format(repository))
    assert findings(repository) == expected
