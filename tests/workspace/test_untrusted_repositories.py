"""No repository can make Git run a command or fetch anything, and its code is still checked.

The only command here is `touch`, and every remote is a local folder.
Each version of Git needs different guards, so `.ci/run` repeats these tests with several versions.
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.editor import Editor
from tests.support.folders import findings_in, git, write

# Git is asked separately about a module's files, its environments and its templates. Each has a finding here.
MAIN = """variable "hosts" {}
output "ids" { value = var.hosts.*.id }
output "first" { value = var.hosts[0] }
output "text" { value = templatefile("${path.module}/motd.tftpl", {}) }
"""
MODULE = {"infra/main.tf": MAIN, "infra/dev.tfvars": "hosts = []\n", "infra/motd.tftpl": "${name}\n"}
FINDINGS = ["main.tf:2 legacy-splat", "main.tf:3 fails-by-default", "main.tf:4 template-error"]
COMMAND = 'touch "$MARK" #'
"""The `#` drops the arguments that Git adds."""
LIST_FILES = ("git", "ls-files", "--cached", "--others", "--exclude-standard")


@pytest.fixture
def mark(tmp_path, monkeypatch):
    """Returns the file that `COMMAND` creates. Also removes any protection that the developer's own settings give."""
    write(tmp_path, {"config": "[user]\nname = Test\nemail = test@example.com\n"})
    monkeypatch.setenv("GIT_CONFIG_GLOBAL", str(tmp_path / "config"))
    monkeypatch.setenv("GIT_CONFIG_NOSYSTEM", "1")
    # Turn off maintenance, because a commit starts it in the background, and a test compares all files in `.git`.
    git(tmp_path, "config --file config maintenance.auto false")
    for name in ("GIT_NO_LAZY_FETCH", "GIT_ALLOW_PROTOCOL", "GIT_CONFIG_COUNT", "GIT_CONFIG_PARAMETERS"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("MARK", str(tmp_path / "mark"))
    return tmp_path / "mark"


def commit(folder, files):
    write(folder, files)
    git(folder, "init")
    git(folder, "add --force .")
    git(folder, "commit -m first")


def write_program(path, script=f"#!/bin/sh\n{COMMAND}\n"):
    write(path.parent, {path.name: script})
    path.chmod(0o755)


def add_missing_ignore_file(folder, name):
    """Makes `folder` a repository whose file `name` is only in the index. Git fetches that file with `COMMAND`."""
    git(folder, "init --template=")
    git(folder, f"update-index --add --cacheinfo 100644,{'1' * 40},{name}")
    git(folder, f"update-index --skip-worktree {name}")
    git(folder, "config protocol.file.allow always")
    git(folder, "config fetch.parallel 1")
    git(folder, "config remote.origin.url .")
    git(folder, "config remote.origin.promisor true")
    git(folder, f"config remote.origin.uploadpack '{COMMAND}'")


def clone_partially(top, files, *, without):
    """Makes `top` a clone that has downloaded all `files` except for the one in `without`."""
    origin = top.with_name("origin")
    commit(origin, files)
    git(origin, "config uploadpack.allowFilter true")
    git(origin, f"clone --no-checkout --filter=blob:none {origin.as_uri()} ../top")
    git(top, "config core.sparseCheckout true")
    write(top, {".git/info/sparse-checkout": f"/*\n!/{without}\n"})
    git(top, "checkout")
    git(top, f"config remote.origin.uploadpack '{COMMAND}'")


def tracked_git_directory(top):
    """The module's folder looks like a Git directory. A pull request can add such a folder."""
    origin = top.with_name("origin")
    module = origin / "infra"
    write(origin, MODULE)
    add_missing_ignore_file(module, ".gitignore")
    for entry in list((module / ".git").iterdir()):
        entry.rename(module / entry.name)
    (module / ".git").rmdir()
    git(origin, "config --file infra/config core.worktree .")
    commit(origin, {"infra/objects/.keep": "", "infra/refs/.keep": ""})
    git(origin, "clone . ../top")


def archive(top):
    """An archive brings its own `.git`."""
    commit(top, MODULE)
    add_missing_ignore_file(top, "infra/.gitignore")


def nested_repository(top):
    write(top, MODULE)
    git(top, "init")
    add_missing_ignore_file(top / "infra", ".gitignore")


def protocol_called_none(top):
    """An alias serves as the helper of a protocol that `GIT_ALLOW_PROTOCOL=none` would allow."""
    archive(top)
    git(top, "config remote.origin.url none::x")
    git(top, f"config alias.remote-none '!{COMMAND}'")


def protocol_without_a_name(top):
    """An empty `GIT_ALLOW_PROTOCOL` would allow this protocol."""
    archive(top)
    git(top, "config remote.origin.url ::x")
    git(top, f"config alias.remote- '!{COMMAND}'")


def bundle_and_hook(top):
    """Git 2.40 and newer unpack the bundle even if no protocol is allowed. The new references trigger the hook."""
    archive(top)
    git(top, "bundle create history.bundle --all")
    git(top, "config fetch.bundleURI history.bundle")
    write_program(top / ".git/hooks/reference-transaction")


def file_system_monitor(top):
    commit(top, MODULE)
    git(top, f"config core.fsmonitor '{COMMAND}'")


def partial_clone(top):
    """An honest clone hasn't downloaded its ignore file."""
    clone_partially(top, {**MODULE, "infra/.gitignore": "*.log\n"}, without="infra/.gitignore")


LAYOUTS = [
    tracked_git_directory,
    archive,
    nested_repository,
    protocol_called_none,
    protocol_without_a_name,
    bundle_and_hook,
    file_system_monitor,
    partial_clone,
]


@pytest.fixture(params=LAYOUTS)
def repository(request, tmp_path, mark):
    """Returns a repository in which plain Git runs `COMMAND`."""
    # Prove that in a second repository, because a fetch changes the settings and the references.
    control = tmp_path / "control/top"
    top = tmp_path / "checked/top"
    for folder in (control, top):
        request.param(folder)
        write(folder, {"infra/untracked.tf": ""})  # Git needs no ignore file if all files are tracked.
        write(folder, {".gitmodules": '[submodule "m"]\npath = missing\n'})  # Git is asked about this file too.
    assert not mark.exists()
    subprocess.run(LIST_FILES, cwd=control / "infra", check=False, capture_output=True)
    assert mark.exists()
    mark.unlink()
    return top


def contents(folder: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


@pytest.mark.parametrize("arguments", ["", "infra", "--modules infra/main.tf"])
def test_check_runs_nothing_and_writes_nothing(splat_ls, repository, mark, monkeypatch, arguments):
    monkeypatch.chdir(repository)
    before = contents(repository)
    ran = splat_ls(f"check --format concise {arguments}")
    assert not mark.exists()
    assert contents(repository) == before
    assert findings_in(ran.out) == FINDINGS


def test_fix_runs_nothing(splat_ls, repository, mark, monkeypatch):
    monkeypatch.chdir(repository)
    ran = splat_ls("fix --diff")
    assert not mark.exists()
    assert "var.hosts[*].id" in ran.out


def test_the_server_runs_nothing(repository, mark):
    file = Editor(repository).open("infra/main.tf", MAIN)
    first_action, *_ = file.actions(MAIN.index("*"))
    assert not mark.exists()
    assert file.codes == ["legacy-splat", "fails-by-default", "template-error"]
    assert first_action["title"] == "Use `var.hosts[*].id`"


@pytest.mark.parametrize("repository", [archive, protocol_called_none, protocol_without_a_name], indirect=True)
def test_no_protocol_is_allowed_if_the_other_guards_fail(splat_ls, repository, tmp_path, mark, monkeypatch):
    lenient_git = f"""#!/bin/bash
unset GIT_NO_LAZY_FETCH
exec '{shutil.which("git")}' "${{@/fetch.parallel=-1/fetch.parallel=1}}"
"""
    write_program(tmp_path / "bin/git", lenient_git)
    monkeypatch.setenv("PATH", str(tmp_path / "bin"), prepend=os.pathsep)
    monkeypatch.chdir(repository)
    assert findings_in(splat_ls("check --format concise").out) == FINDINGS
    assert not mark.exists()


@pytest.mark.skipif(sys.platform == "win32", reason="Git for Windows finds its own `false` before any on the PATH.")
def test_the_monitor_is_not_replaced_by_a_program_called_false(splat_ls, tmp_path, mark, monkeypatch):
    commit(tmp_path / "top", MODULE)
    write_program(tmp_path / "bin/false")
    monkeypatch.setenv("PATH", str(tmp_path / "bin"), prepend=os.pathsep)
    git(tmp_path / "top", "-c 'core.fsmonitor=env false' ls-files")
    assert mark.exists()
    mark.unlink()
    assert findings_in(splat_ls("check --format concise top").out) == FINDINGS
    assert not mark.exists()


def test_git_still_lists_a_partial_clone_that_has_its_ignore_files(splat_ls, tmp_path, mark):
    # Only Git knows that the files are tracked, so that the pattern doesn't apply to them.
    clone_partially(tmp_path / "top", {**MODULE, "infra/.gitignore": "*\n", "README.md": "Text"}, without="README.md")
    write(tmp_path, {"top/infra/ignored/main.tf": MAIN})
    assert findings_in(splat_ls("check --format concise top").out) == FINDINGS
    assert not mark.exists()
