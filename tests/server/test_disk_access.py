"""The server reads little of a large folder, and still sees the changes."""

from __future__ import annotations

import os
import subprocess

import pytest

from tests.server.saved_modules import APP, CALL, HOSTS, INSTALLED, IPS, NET, SWITCH
from tests.support.editor import Editor
from tests.support.folders import write

OFF = "on = false\n"
PACKAGES = {f"packages/p{number}/index.js": "" for number in range(12)}


@pytest.fixture
def start(tmp_path, monkeypatch):
    """Starts an editor in a folder whose files were written long ago. The server polls with each `editor.poll()`."""
    sessions = []
    monkeypatch.setattr("splat_ls.server.session.Session.poll_every", lambda session, _: sessions.append(session))
    monkeypatch.setattr("splat_ls.workspace.environment_files._FOLDERS_PER_REFRESH", 2)

    def start(files):
        write(tmp_path, {**files, **PACKAGES})
        for path in (tmp_path, *tmp_path.rglob("*")):
            os.utime(path, (1e9, 1e9))
        editor = Editor(tmp_path, poll_seconds=1)
        editor.poll = sessions.pop()._publisher.poll
        name, text = next(iter(files.items()))
        file = editor.open(name, text)
        editor.poll()
        return editor, file

    return start


def record(monkeypatch, module, name):
    """Returns a list that gets the first argument of each later call."""
    calls = []
    function = getattr(module, name)

    def recording(first, *arguments, **options):
        calls.append(str(first))
        return function(first, *arguments, **options)

    monkeypatch.setattr(module, name, recording)
    return calls


def test_a_poll_at_rest_lists_no_folder_and_rarely_runs_git(start, tmp_path, monkeypatch):
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    editor, file = start({"main.tf": SWITCH, "envs/prod.tfvars": OFF})
    listed = record(monkeypatch, os, "scandir")
    commands = record(monkeypatch, subprocess, "run")
    examined = record(monkeypatch, os, "stat")
    editor.poll()
    assert listed == commands == []
    assert len([path for path in examined if str(tmp_path / "packages") in path]) == 2

    assert file.codes == ["fails-by-default"]
    write(tmp_path, {".git/info/exclude": "envs\n"})
    for _ in range(20):
        editor.poll()
    assert file.codes == ["fails-when-off"]
    assert not any(str(tmp_path / "packages") in path for path in listed)


CHANGES = {
    "a changed file": ({"main.tf": IPS, "a.tf": ""}, {"a.tf": HOSTS}),
    "a new file": ({"main.tf": IPS}, {"a.tf": HOSTS}),
    "a child module": ({"app/main.tf": APP}, {"net/main.tf": NET}),
    "an installed module": ({"main.tf": CALL, ".terraform/environment": ""}, INSTALLED),
    "the settings": ({"app/main.tf": HOSTS}, {".splat-ls.toml": 'exclude = ["app"]'}),
    "a new var-file": ({"app/main.tf": SWITCH, ".splat-ls.toml": 'var-files = ["../values"]'}, {"values": OFF}),
    "a first environment": ({"main.tf": SWITCH}, {"stages/prod.tfvars": OFF}),
    "a second environment": ({"main.tf": SWITCH, "stages/dev.tfvars": "on = true"}, {"stages/prod.tfvars": OFF}),
    "a template": ({"main.tf": 'locals { a = templatefile("a.conf", {}) }', "a.conf": ""}, {"a.conf": "${port}"}),
}


@pytest.mark.parametrize("name", CHANGES)
def test_the_next_poll_sees(start, tmp_path, name):
    files, changed = CHANGES[name]
    editor, file = start(files)
    before = file.codes
    write(tmp_path, changed)
    editor.poll()
    assert file.codes != before


def test_the_next_poll_sees_a_deleted_environment(start, tmp_path):
    editor, file = start({"main.tf": SWITCH, "stages/prod.tfvars": OFF})
    (tmp_path / "stages/prod.tfvars").unlink()
    editor.poll()
    assert (file.codes, editor.messages) == (["fails-when-off"], [])


def test_a_change_that_an_action_has_read_is_published(start, tmp_path):
    editor, file = start({"main.tf": IPS, "a.tf": ""})
    write(tmp_path, {"a.tf": HOSTS})
    os.utime(tmp_path / "a.tf", (1e9, 1e9))
    editor.ask("codeAction/resolve", {"title": "", "data": {"uri": file.uri, "address": "terraform_data.a"}})
    editor.poll()
    assert file.codes == ["map-splat"]


@pytest.mark.parametrize("reported", ["packages/p9/envs/prod.tfvars", "packages/p9/envs", "packages", None])
def test_an_environment_appears_among_many_folders(start, tmp_path, reported):
    editor, file = start({"main.tf": SWITCH})
    write(tmp_path, {"packages/p9/envs/prod.tfvars": OFF})
    if reported:
        editor.file_changed(reported)
    else:
        for _ in PACKAGES:
            editor.poll()
    assert file.codes == ["fails-by-default"]


@pytest.fixture
def monorepo(start, monkeypatch):
    monkeypatch.setattr("splat_ls.workspace.call_graph._PATHS_PER_SAVE", 2)
    return start({"net/main.tf": NET, "app/main.tf": APP})


def test_saves_and_new_files_do_not_search_the_repository(monorepo, tmp_path, monkeypatch):
    editor, file = monorepo
    listed = record(monkeypatch, os, "scandir")
    write(tmp_path, {"web/dist/a.js": ""})
    editor.file_changed("web/dist/a.js")
    assert listed == []
    write(tmp_path, {"app/outputs.tf": "", "live/.terragrunt-cache/a/main.tf": APP})
    file.save()
    editor.file_changed("web", "app/main.tf", "app/outputs.tf", "live/.terragrunt-cache/a/main.tf", "deleted.js")
    assert listed
    assert not any(str(tmp_path / "packages") in path for path in listed)


def test_callers_follow_reported_changes(monorepo, tmp_path):
    editor, _ = monorepo
    (tmp_path / "app").rename(tmp_path / "v1.0")
    editor.file_changed("app", "v1.0")
    assert (editor.codes("app/main.tf"), editor.codes("v1.0/main.tf")) == ([], ["map-splat"])
    write(tmp_path, {"v1.0/main.tf": HOSTS + IPS})
    editor.file_changed("v1.0/main.tf")
    assert editor.codes("v1.0/main.tf") == [], "it's no caller any more"
    for exclude, codes in (('["new"]', []), ("[]", ["map-splat"])):
        write(tmp_path, {".splat-ls.toml": f"exclude = {exclude}", "new/main.tf": APP})
        editor.file_changed(".splat-ls.toml")
        assert editor.codes("new/main.tf") == codes


def test_an_unreported_caller_is_found_after_some_saves(monorepo, tmp_path):
    editor, file = monorepo
    write(tmp_path, {"pulled/main.tf": APP})
    for _ in PACKAGES:
        file.save()
    assert editor.codes("pulled/main.tf") == ["map-splat"]
