"""A committed file is checked even if it matches `.gitignore` and Git can't run."""

import os
import re
import shutil
import sys
from pathlib import Path

import pytest

from tests.support.folders import git, write
from tests.support.permissions import forbidden, needs_permissions, run_splat_ls

WRONG = 'output "ids" {\n  value = { a = { id = 1 } }[*].id\n}\n'
IGNORE_FILES = {".gitignore": "legacy/\ngenerated/\n*.gen.tf\n", "legacy/.gitignore": "!*.tf\n"}
# In version 4 of the index, the step from this path to the next one takes a number of two bytes.
LONG_PATH = f"legacy/{'a' * 70}/{'b' * 70}/main.tf"
COMMITTED = {"legacy/main.tf", LONG_PATH, "legacy/link/é ü.tf", "net/a.gen.tf", "net/main.tf"}
# Some of these paths are the start or the end of a committed path.
UNTRACKED = {"generated/main.tf", "legacy/new.tf", "legacy/a/main.tf", "a.gen.tf", "net/b.gen.tf"}
WARNING = "warning: Can't tell whether Git ignores "
COMMIT = "-c user.name=a -c user.email=a@example.com commit -q -m first"


def commit(folder, init="init -q"):
    write(folder, dict.fromkeys(COMMITTED, WRONG) | IGNORE_FILES)
    git(folder, init)
    git(folder, "add --force .")
    git(folder, COMMIT)
    add_untracked(folder)


def add_untracked(folder):
    write(folder, dict.fromkeys(UNTRACKED, WRONG))


def reported(ran):
    """Returns the files with findings, and `WARNING` if the command has printed that warning."""
    assert ran.status == 1
    assert not ran.err or ran.err.startswith(WARNING)
    return set(re.findall(r"(?m)^(.+):2:\d+: ", ran.out)) | set(re.findall(WARNING, ran.err))


@pytest.fixture
def check_without_git(splat_ls, monkeypatch):
    """Returns a function that checks a folder, and returns the files with findings."""

    def check(folder="."):
        with monkeypatch.context() as patch:
            patch.setenv("PATH", "")
            return reported(splat_ls(f"check --format concise {folder}"))

    return check


@pytest.mark.parametrize(
    "commands",
    [
        pytest.param([], id="version 2"),
        pytest.param(["update-index --skip-worktree legacy/main.tf"], id="version 3"),
        pytest.param(["update-index --index-version 4"], id="version 4"),
        pytest.param(["update-index --index-version 4 --skip-worktree legacy/main.tf"], id="version 4 with flags"),
        pytest.param(["-c index.skipHash=true update-index --index-version 4"], id="no checksum"),
        pytest.param(["config core.untrackedCache true", "status"], id="untracked cache"),
        pytest.param(["-c index.threads=2 update-index --index-version 4"], id="offset table"),
    ],
)
def test_the_result_is_the_same_as_with_git(splat_ls, check_without_git, commands):
    commit(splat_ls.folder)
    for command in commands:
        git(splat_ls.folder, command)
    assert check_without_git() == reported(splat_ls("check --format concise")) == COMMITTED


@pytest.mark.parametrize("folder", ["legacy", "legacy/a", "generated", "net"])
def test_a_named_folder_gives_the_same_result_as_with_git(splat_ls, check_without_git, folder):
    commit(splat_ls.folder)
    assert check_without_git(folder) == reported(splat_ls(f"check --format concise {folder}"))


def test_a_repository_that_git_refuses(splat_ls):
    commit(splat_ls.folder)
    git(splat_ls.folder, "config core.repositoryformatversion 99")
    assert reported(splat_ls("check --format concise")) == COMMITTED


def test_a_worktree_has_its_own_index(splat_ls, check_without_git):
    commit(splat_ls.folder / "main")
    git(splat_ls.folder / "main", "worktree add -q ../linked")
    git(splat_ls.folder / "main", "rm -q -r --cached legacy")
    add_untracked(splat_ls.folder / "linked")
    assert check_without_git("linked") == {f"linked/{path}" for path in COMMITTED}


def test_a_worktree_without_its_repository_is_checked_in_full(splat_ls, check_without_git):
    commit(splat_ls.folder / "main")
    git(splat_ls.folder / "main", "worktree add -q ../linked")
    add_untracked(splat_ls.folder / "linked")
    (splat_ls.folder / "main").rename("elsewhere")
    assert check_without_git("linked") == {f"linked/{path}" for path in COMMITTED | UNTRACKED} | {WARNING}


def test_a_submodule_in_an_ignored_folder(splat_ls, check_without_git):
    commit(splat_ls.folder / "origin")
    splat_ls.write({"app/.gitignore": "vendor/\n", "app/vendor/new/main.tf": WRONG})
    git(splat_ls.folder / "app", "init -q")
    git(splat_ls.folder / "app", "-c protocol.file.allow=always submodule add --force ../origin vendor/lib")
    add_untracked(splat_ls.folder / "app/vendor/lib")
    assert check_without_git("app") == {f"app/vendor/lib/{path}" for path in COMMITTED}


@pytest.mark.parametrize(
    ("init", "commands"),
    [
        pytest.param("init -q", ["update-index --split-index"], id="split"),
        pytest.param("init -q", ["sparse-checkout set --cone --sparse-index net"], id="sparse"),
        pytest.param("init -q --object-format=sha256", [], id="SHA-256"),
        pytest.param("init -q --object-format=sha256", ["update-index --index-version 4"], id="SHA-256, version 4"),
    ],
)
def test_every_file_is_checked_if_the_index_has_another_format(splat_ls, check_without_git, init, commands):
    commit(splat_ls.folder, init)
    for command in commands:
        git(splat_ls.folder, command)
    splat_ls.write(dict.fromkeys(COMMITTED | UNTRACKED, WRONG) | IGNORE_FILES)
    assert check_without_git() == {*COMMITTED, *UNTRACKED, WARNING}


@pytest.mark.parametrize(
    "damage",
    [
        pytest.param(lambda index: b"", id="empty"),
        pytest.param(lambda index: index[:12], id="only a header"),
        pytest.param(lambda index: index[:200], id="cut in an entry"),
        pytest.param(lambda index: index[:-1], id="cut in the checksum"),
        pytest.param(lambda index: index[:7] + b"\5" + index[8:], id="version 5"),
        pytest.param(lambda index: index[:8] + b"\xff" * 4 + index[12:], id="too many entries"),
        pytest.param(lambda index: index[:8] + bytes(4) + index[12:], id="too few entries"),
    ],
)
def test_every_file_is_checked_if_the_index_is_broken(splat_ls, check_without_git, damage):
    commit(splat_ls.folder)
    index = Path(".git/index")
    index.write_bytes(damage(index.read_bytes()))
    assert check_without_git() == {*COMMITTED, *UNTRACKED, WARNING}


@needs_permissions
@pytest.mark.parametrize("path", [".git", ".git/index"])
def test_every_file_is_checked_if_the_index_is_forbidden(splat_ls, path):
    commit(splat_ls.folder)
    with forbidden(splat_ls.folder / path):
        assert reported(run_splat_ls("check --format concise")) == {*COMMITTED, *UNTRACKED, WARNING}


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no named pipes in folders.")
def test_a_pipe_called_index_is_not_read(splat_ls, check_without_git):
    commit(splat_ls.folder)
    os.remove(".git/index")
    os.mkfifo(".git/index")
    assert check_without_git() == {*COMMITTED, *UNTRACKED, WARNING}


def test_every_file_is_checked_if_only_a_part_of_the_repository_was_copied(splat_ls, check_without_git):
    commit(splat_ls.folder / "app")
    shutil.move("app/.git", "original")
    splat_ls.write({"app/.git/HEAD": "ref: refs/heads/main\n"})
    assert check_without_git("app") == {f"app/{path}" for path in COMMITTED | UNTRACKED} | {WARNING}


@pytest.mark.parametrize(("is_committed", "status"), [(True, 1), (False, 0)])
def test_only_a_committed_caller_is_found_in_an_ignored_folder(splat_ls, monkeypatch, is_committed, status):
    caller = 'module "net" { source = "../net" }\noutput "id" { value = module.net.di }\n'
    splat_ls.write({"net/main.tf": 'output "id" { value = 1 }\n', "legacy/main.tf": caller, **IGNORE_FILES})
    git(splat_ls.folder, "init -q")
    git(splat_ls.folder, "add --force ." if is_committed else "add .")
    monkeypatch.setenv("PATH", "")
    assert splat_ls("check --modules net/main.tf").status == status
