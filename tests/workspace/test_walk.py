"""Which files of a folder are found."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest

from splat_ls.workspace.walk import walk
from tests.support.folders import write


def walked(folder: Path, *, with_ignored: bool = False) -> list[str]:
    found = walk(str(folder), lambda path: path.endswith(f"excluded{os.sep}"), with_ignored=with_ignored)
    return [os.path.relpath(str(each), folder).replace(os.sep, "/") for each in found]


def test_folders_that_nobody_wrote_are_skipped(tmp_path: Path) -> None:
    names = ["z.tf", "a.tf", "m/a.tofu", "m/a.tf.json", "m/tests/x.tftest.hcl", "notes.txt", ".github/a.tf"]
    skipped = [".terraform/modules/x/a.tf", ".git/a.tf", ".terragrunt-cache/a.tf", "excluded/a.tf"]
    write(tmp_path, dict.fromkeys([*names, *skipped], ""))
    (tmp_path / "link").symlink_to(tmp_path, target_is_directory=True)
    assert walked(tmp_path) == ["a.tf", "z.tf", ".github/a.tf", "m/a.tofu", "m/tests/x.tftest.hcl"]


FILES = ("a.tf", "override.tf", "build/a.tf", "m/a.tf", "m/build/a.tf", "m/deep/b.tf")


def git(folder: Path, *arguments: str) -> None:
    subprocess.run(["git", *arguments], cwd=folder, check=True, capture_output=True)


@pytest.fixture
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Returns a repository of somebody who ignores `*.local.tf` everywhere."""
    folder = tmp_path / "repository"
    write(tmp_path, {"home/.config/git/ignore": "*.local.tf\n"})
    folder.mkdir()
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    monkeypatch.delenv("XDG_CONFIG_HOME", raising=False)
    git(folder, "init", "-q")
    return folder


@pytest.fixture(params=["works", "is missing", "refuses"])
def any_git(request: pytest.FixtureRequest, repository: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    if request.param == "is missing":
        monkeypatch.setenv("PATH", "")
    elif request.param == "refuses":
        git(repository, "config", "core.repositoryformatversion", "99")


@pytest.mark.usefixtures("any_git")
@pytest.mark.parametrize(
    ("ignore_files", "ignored"),
    [
        ({}, set()),
        ({".gitignore": "b.tf\n!/m/\n**/build/**\n"}, {"m/deep/b.tf", "build/a.tf", "m/build/a.tf"}),
        ({".gitignore": "\ufeffoverride.tf\r\n[z-a]\r\n./m\r\n"}, {"override.tf"}),
        ({".gitignore": "*\n!*/\n!a.tf\n"}, {"override.tf", "m/deep/b.tf"}),
        ({".gitignore": "build/\n!build/a.tf\n"}, {"build/a.tf", "m/build/a.tf"}),
        ({".gitignore": "build/\n"}, {"build/a.tf", "m/build/a.tf"}),
        ({".gitignore": "build\n", "m/.gitignore": "!build\n"}, {"build/a.tf"}),
        ({".gitignore": "/m/*\n!/m/deep/\n"}, {"m/a.tf", "m/build/a.tf"}),
        (
            {".git/info/exclude": "override.tf\nm/*\n", ".gitignore": "!m/\n"},
            {"override.tf", "m/a.tf", "m/build/a.tf", "m/deep/b.tf"},
        ),
    ],
)
def test_files_that_git_ignores(repository: Path, ignore_files: dict[str, str], ignored: set[str]) -> None:
    write(repository, dict.fromkeys(FILES, "") | ignore_files)
    assert set(walked(repository)) == {*FILES} - ignored
    assert {*walked(repository, with_ignored=True)} == {*FILES}


def test_tracked_files_are_never_ignored(repository: Path) -> None:
    write(repository, {"build/a.tf": "", "build/b.tf": "", "gone.tf": "", "é ü.tf": ""})
    git(repository, "add", "build/a.tf", "gone.tf")
    write(repository, {".gitignore": "build/\n"})
    (repository / "gone.tf").unlink()
    assert walked(repository) == ["é ü.tf", "build/a.tf"]


@pytest.mark.usefixtures("any_git")
def test_a_folder_that_git_ignores_is_checked_if_somebody_asks_for_it(repository: Path) -> None:
    write(
        repository, {".gitignore": "build/\nm/a.tf\n", "build/a.tf": "", "build/x/b.tf": "", "m/a.tf": "", "m/b.tf": ""}
    )
    assert walked(repository / "build") == ["a.tf", "x/b.tf"]
    assert walked(repository / "build" / "x") == ["b.tf"]
    assert walked(repository / "m") == ["b.tf"]


def test_repositories_in_a_repository_have_their_own_say(repository: Path) -> None:
    write(
        repository,
        {"clone/a.tf": "", "clone/b.tf": "", "clone/.gitignore": "b.tf", "module/c.tf": "", "ignored/d.tf": ""},
    )
    write(repository, {".gitignore": "ignored\n", ".gitmodules": '[submodule "m"]\n\tpath = module\n'})
    for name in ("clone", "module", "ignored"):
        git(repository / name, "init", "-q")
    git(repository / "module", "-c", "user.name=a", "-c", "user.email=a@b", "commit", "-q", "--allow-empty", "-m", "x")
    git(repository, "add", "module")
    assert walked(repository) == ["clone/a.tf", "module/c.tf"]
    assert walked(repository / "module") == ["c.tf"]


@pytest.mark.usefixtures("any_git")
def test_repositories_below_a_plain_folder(repository: Path) -> None:
    write(repository, {".gitignore": "a.tf\n", "a.tf": "", "b.tf": ""})
    assert walked(repository.parent) == ["repository/b.tf"]


def test_global_settings_of_git_count(repository: Path) -> None:
    write(repository, {"a.tf": "", "x.local.tf": ""})
    assert walked(repository) == ["a.tf"]


def test_folders_that_cannot_be_listed_are_named(tmp_path: Path) -> None:
    (found,) = walk(str(tmp_path / "gone"), lambda _: False)
    assert found.path == str(tmp_path / "gone")
    assert found.reason.startswith(("No such file", "The system cannot find"))
