"""Changes that other programs make, with an editor that reports them and with one that doesn't."""

from __future__ import annotations

import os

import pytest

from tests.server.saved_modules import CALL, HOSTS, INSTALLED, IPS, MANIFEST, SWITCH
from tests.support.editor import Editor
from tests.support.folders import write


@pytest.fixture(params=["watched", "polled"])
async def editor(request, tmp_path):
    if request.param == "watched":
        return Editor(tmp_path)
    return Editor(tmp_path, watches=False, poll_seconds=0.01)


def change_on_disk(editor, files):
    write(editor.root, files)
    if editor.registered:
        editor.file_changed(*files)


async def test_a_new_init(editor):
    file = editor.open("main.tf", CALL)
    await editor.until(lambda: file.checked)
    assert file.codes == []
    change_on_disk(editor, INSTALLED)
    await editor.until(lambda: file.codes == ["map-splat"])
    assert editor.published == ["main.tf", "main.tf"]


async def test_a_damaged_manifest_gets_one_warning(editor):
    write(editor.root, {**INSTALLED, MANIFEST: "{"})
    file = editor.open("main.tf", CALL)
    await editor.until(lambda: file.checked == 1)
    file.edit((0, 0, "\n"))
    await editor.until(lambda: file.checked == 2)
    change_on_disk(editor, INSTALLED)
    await editor.until(lambda: file.codes == ["map-splat"])
    (message,) = editor.messages
    assert "modules.json" in message


async def test_a_var_file_is_added_and_changed(editor):
    write(editor.root, {".splat-ls.toml": 'var-files = ["env/prod.tfvars"]'})
    file = editor.open("main.tf", SWITCH)
    await editor.until(lambda: file.checked)
    change_on_disk(editor, {"env/prod.tfvars": "on = false\n"})
    await editor.until(lambda: file.codes == ["fails-by-default"])
    change_on_disk(editor, {"env/prod.tfvars": "on = true\n"})
    await editor.until(lambda: file.codes == [])


async def test_an_environment_is_added_and_changed(editor):
    file = editor.open("main.tf", SWITCH.replace("true", "false"))
    await editor.until(lambda: file.codes == ["fails-by-default"])
    change_on_disk(editor, {"stages/dev.tfvars": "on = true\n"})
    await editor.until(lambda: file.codes == [])
    change_on_disk(editor, {"stages/dev.tfvars": "other = true\n"})
    await editor.until(lambda: file.codes == ["fails-by-default"])


async def test_a_mistake_in_a_caller_is_repaired(editor):
    call = 'module "m" { source = "../child" }\n'
    write(editor.root, {"a/main.tf": call + 'resource "terraform_data" "a" { for_each = ["x"] }\n'})
    editor.open("child/main.tf", "")
    await editor.until(lambda: editor.codes("a/main.tf") == ["for-each-list"])
    change_on_disk(editor, {"a/main.tf": call})
    await editor.until(lambda: editor.codes("a/main.tf") == [])


def test_the_setting_var_files_applies_at_once_and_to_unsaved_text(tmp_path):
    write(tmp_path, {"env/prod.tfvars": "on = false\n"})
    editor = Editor(tmp_path, settings={"var-files": []})
    file = editor.open("main.tf", SWITCH)
    assert file.codes == ["fails-when-off"]
    editor.tell("workspace/didChangeConfiguration", {"settings": {"splat-ls": {"var-files": ["env/prod.tfvars"]}}})
    assert file.codes == ["fails-by-default"]
    editor.open("env/prod.tfvars", "on = false\n", "terraform-vars").replace("false", "true")
    assert file.codes == []


def test_a_var_file_that_does_not_parse_gets_one_warning(tmp_path):
    write(tmp_path, {"prod.tfvars": "on = ["})
    editor = Editor(tmp_path, settings={"var-files": ["prod.tfvars"]})
    editor.open("main.tf", SWITCH).save()
    (message,) = editor.messages
    assert "prod.tfvars:1: Can't parse this value" in message


def test_a_keystroke_does_not_read_the_disk(tmp_path, monkeypatch):
    write(tmp_path, {**INSTALLED, "switch.tf": SWITCH, "prod.tfvars": "on = false\n", ".splat-ls.toml": ""})
    (tmp_path / "terraform.tfvars").symlink_to(tmp_path / "missing.tfvars")
    editor = Editor(tmp_path, settings={"var-files": ["prod.tfvars", "test.tfvars"]})
    file = editor.open("main.tf", CALL + "# A comment")
    accessed = []

    def recording(function):
        def record(path, *arguments, **options):
            accessed.append(path)
            return function(path, *arguments, **options)

        return record

    for name in ("stat", "lstat", "scandir"):
        monkeypatch.setattr(os, name, recording(getattr(os, name)))
    file.replace("A comment", "Another comment")
    assert (file.checked, file.codes, editor.codes("switch.tf")) == (2, ["map-splat"], ["fails-by-default"])
    assert accessed == []
    file.save()
    assert accessed


def test_a_renamed_open_file_only_counts_once_it_is_edited(tmp_path):
    write(tmp_path, {"main.tf": IPS, "inputs.tf": HOSTS})
    editor = Editor(tmp_path)
    file = editor.open("inputs.tf", HOSTS)
    (tmp_path / "inputs.tf").rename(tmp_path / "variables.tf")
    editor.file_changed("inputs.tf", "variables.tf")
    assert (file.codes, editor.codes("variables.tf"), editor.codes("main.tf")) == ([], ["legacy-splat"], ["map-splat"])
    assert file.ask("hover", HOSTS.index("*"))
    file.edit((0, 0, "\n"))
    assert "duplicate-name" in editor.codes("variables.tf")
    file.edit((0, 1, ""))
    assert editor.codes("variables.tf") == ["legacy-splat"]


@pytest.fixture
def disk_ignores_case(monkeypatch):
    """Makes a file exist in any letter case, as on Windows and macOS."""
    exists = os.path.exists

    def exists_in_any_case(path):
        folder, name = os.path.split(path)
        return exists(path) or exists(os.path.join(folder, name.lower()))

    monkeypatch.setattr(os.path, "exists", exists_in_any_case)


@pytest.mark.usefixtures("disk_ignores_case")
def test_an_open_file_that_is_renamed_to_another_case_counts_once(tmp_path):
    write(tmp_path, {"main.tf": IPS, "Variables.tf": HOSTS})
    editor = Editor(tmp_path)
    main = editor.open("main.tf", IPS)
    old = editor.open("Variables.tf", HOSTS)
    (tmp_path / "Variables.tf").rename(tmp_path / "variables.tf")
    editor.file_changed("Variables.tf", "variables.tf")
    assert (old.codes, main.codes) == (["legacy-splat"], ["map-splat"])
    old.edit((0, 0, "\n"))
    assert (old.codes, main.codes) == (["legacy-splat"], ["map-splat"])
    new = editor.open("variables.tf", HOSTS)
    assert (new.codes, main.codes) == (["legacy-splat"], ["map-splat"])
    assert "duplicate-name" not in old.codes


@pytest.mark.parametrize("name", ["terraform.tfvars", "prod.tfvars"])
def test_a_deleted_open_file_counts_again_when_it_is_back(tmp_path, name):
    write(tmp_path, {name: "on = false\n"})
    editor = Editor(tmp_path, settings={"var-files": ["prod.tfvars"]})
    file = editor.open("main.tf", SWITCH)
    editor.open(name, "on = false\n", "terraform-vars")
    (tmp_path / name).unlink()
    editor.file_changed(name)
    assert file.codes == ["fails-when-off"]
    change_on_disk(editor, {name: "on = false\n"})
    assert file.codes == ["fails-by-default"]


@pytest.mark.parametrize(("is_saved", "codes"), [(False, ["map-splat"]), (True, ["unknown-name"])])
def test_a_deleted_open_file_counts_if_it_has_unsaved_edits(tmp_path, is_saved, codes):
    write(tmp_path, {"main.tf": IPS, "inputs.tf": HOSTS})
    editor = Editor(tmp_path)
    file = editor.open("inputs.tf", HOSTS)
    file.edit((0, 0, "# Inputs\n"))
    change_on_disk(editor, {"inputs.tf": file.text if is_saved else HOSTS})
    (tmp_path / "inputs.tf").unlink()
    editor.file_changed("inputs.tf")
    assert editor.codes("main.tf") == codes


@pytest.mark.parametrize("is_reloaded", [False, True])
def test_an_open_file_that_changes_on_disk_before_it_is_renamed_does_not_count(tmp_path, is_reloaded):
    write(tmp_path, {"main.tf": IPS, "inputs.tf": HOSTS})
    editor = Editor(tmp_path)
    file = editor.open("inputs.tf", HOSTS)
    change_on_disk(editor, {"inputs.tf": "# Inputs\n" + HOSTS})
    if is_reloaded:
        file.edit((0, 0, "# Inputs\n"))
    (tmp_path / "inputs.tf").rename(tmp_path / "variables.tf")
    editor.file_changed("inputs.tf", "variables.tf")
    assert editor.codes("variables.tf") == ["legacy-splat"]
