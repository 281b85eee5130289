"""Which files of a folder are found."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from splat_ls.workspace.walk import walk
from tests.support.folders import write


def walked(folder: Path, *, with_ignored: bool = False) -> list[str]:
    listings = list(walk(str(folder), lambda path: path.endswith(f"excluded{os.sep}"), with_ignored=with_ignored))
    assert not any(listing.error for listing in listings)
    return [os.path.relpath(path, folder).replace(os.sep, "/") for listing in listings for path in listing.files]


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


EXPANDING_GIT = """#!/bin/sh
IFS=
for argument; do
  shift
  case $argument in
    */) set -- "$@" "$argument" ;;
    *) set -- "$@" $argument ;;
  esac
done
exec "$REAL_GIT" "$@"
"""
"""Like older versions of Git for Windows, this script replaces `*.tf` with the matching files in the current folder."""


def test_a_git_that_expands_wildcards_hides_no_subfolder(repository: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    code = ["a.tf", "a.tofu", "m/b.tf", "m/b.tofu"]
    others = ["a.tftest.hcl", "a.tfvars", "a.tfvars.json", "m/b.tftest.hcl", "m/b.tfvars", "m/b.tfvars.json"]
    write(repository, dict.fromkeys([*code, *others, "m/c.local.tf"], ""))
    # On Windows, the script isn't found, because its name has no extension. The real Git answers there.
    programs = repository.with_name("bin")
    write(programs, {"git": EXPANDING_GIT})
    (programs / "git").chmod(0o755)
    monkeypatch.setenv("REAL_GIT", shutil.which("git"))
    monkeypatch.setenv("PATH", str(programs), prepend=os.pathsep)
    monkeypatch.chdir(repository)
    # Only Git knows the global ignore file, so the absence of c.local.tf shows that Git has answered.
    listings = walk(str(repository), is_excluded=lambda _: False, is_wanted=lambda _: True)
    found = [path for listing in listings for path in listing.files]
    assert {Path(path).relative_to(repository).as_posix() for path in found} == {*code, *others}


@pytest.mark.parametrize("has_git", [True, False])
def test_tracked_files_are_never_ignored(repository: Path, monkeypatch: pytest.MonkeyPatch, has_git: bool) -> None:
    write(repository, {"build/a.tf": "", "build/b.tf": "", "gone.tf": "", "é ü.tf": ""})
    git(repository, "add", "build/a.tf", "gone.tf")
    write(repository, {".gitignore": "build/\n"})
    (repository / "gone.tf").unlink()
    if not has_git:
        monkeypatch.setenv("PATH", "")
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


@pytest.mark.parametrize(
    "line",
    [
        "\tpath = my module\n",
        "path=my module",
        "  path  =  my module \r\n",
        'path = "my module"\n',
        "Path = my module # shared\n",
        'path\n[submodule "second.one"]\npath = my module\n',
    ],
)
def test_the_path_of_a_submodule(repository: Path, line: str) -> None:
    write(repository, {"my module/a.tf": "", ".gitmodules": f'[submodule "m"]\n{line}'})
    git(repository / "my module", "init", "-q")
    git(repository, "update-index", "--add", "--cacheinfo", f"160000,{'1' * 40},my module")
    assert walked(repository) == ["my module/a.tf"]


@pytest.mark.parametrize("text", ["", '[submodule "m"\npath = module\n', "[include]\npath = included\n"])
def test_no_submodule_is_searched_unless_git_reads_it(repository: Path, text: str) -> None:
    write(repository, {"a.tf": "", "module/b.tf": "", ".gitmodules": text})
    write(repository, {"included": '[submodule "m"]\npath = module\n'})
    git(repository / "module", "init", "-q")
    git(repository, "update-index", "--add", "--cacheinfo", f"160000,{'1' * 40},module")
    assert walked(repository) == ["a.tf"]


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no named pipes in folders.")
def test_a_pipe_called_gitmodules_is_not_read(repository: Path) -> None:
    write(repository, {"a.tf": ""})
    os.mkfifo(repository / ".gitmodules")
    assert walked(repository) == ["a.tf"]


@pytest.mark.parametrize(("target", "submodule"), [("../other", "link"), ("..", "link/other"), (".", "link")])
def test_a_submodule_behind_a_link_is_skipped(repository: Path, target: str, submodule: str) -> None:
    write(repository, {"a.tf": "", "../other/b.tf": "", ".gitmodules": f'[submodule "m"]\npath = {submodule}\n'})
    git(repository.parent / "other", "init", "-q")
    (repository / "link").symlink_to(target, target_is_directory=True)
    assert walked(repository) == ["a.tf"]


def test_a_tracked_folder_that_has_become_a_link_is_only_searched_by_name(repository: Path) -> None:
    write(repository, {"a.tf": "", "link/b.tf": ""})
    git(repository, "add", ".")
    moved = (repository / "link").rename(repository.parent / "other")
    (repository / "link").symlink_to(moved, target_is_directory=True)
    assert walked(repository) == ["a.tf"]
    assert walked(repository / "link") == ["b.tf"]


@pytest.mark.parametrize("blank", ["\n", " "])
def test_a_check_ends_despite_long_blanks_in_gitmodules(repository: Path, blank: str) -> None:
    blanks = blank * 1_000_000
    write(repository, {"a.tf": "", ".gitmodules": f"{blanks}x\npath = a{blanks}b"})
    # The timeout only stops a hang. In quadratic time, reading this file would take hours.
    printed = subprocess.check_output([sys.executable, "-m", "splat_ls", "check", repository], text=True, timeout=120)
    assert printed == "No findings in 1 file.\n"


@pytest.mark.usefixtures("any_git")
def test_repositories_below_a_plain_folder(repository: Path) -> None:
    write(repository, {".gitignore": "a.tf\n", "a.tf": "", "b.tf": ""})
    assert walked(repository.parent) == ["repository/b.tf"]


def test_global_settings_of_git_count(repository: Path) -> None:
    write(repository, {"a.tf": "", "x.local.tf": ""})
    assert walked(repository) == ["a.tf"]


def test_folders_that_cannot_be_listed_are_named(tmp_path: Path) -> None:
    (listing,) = walk(str(tmp_path / "gone"), lambda _: False)
    assert listing.error.path == str(tmp_path / "gone")
    assert listing.error.reason.startswith(("No such file", "The system cannot find"))
