"""An editor's "Fix all" leaves a module for Terraform 0.11 alone, and says why."""

import pytest

from tests.support.editor import LITERALS, Editor
from tests.support.folders import write

OLD = 'variable "hosts" {}\noutput "ids" {\n  value = "${var.hosts.*.id}"\n}\n'
WHY = 'The syntax suggests Terraform 0.11. If the module is newer, set `required_version` to ">= 0.12"'


@pytest.fixture
def editor(tmp_path):
    write(tmp_path, {"main.tf": OLD})
    return Editor(tmp_path, text_document={"codeAction": {**LITERALS, "disabledSupport": True}})


def fix_all(file):
    """Returns the file's text after "Fix all", or the reason why that action is disabled."""
    (action,) = file.actions(0, only=["source.fixAll.splat-ls"])
    return action["disabled"]["reason"] if "disabled" in action else file.after(action)


def test_the_quick_fix_stays(editor):
    file = editor.open("main.tf", OLD)
    assert fix_all(file) == WHY
    assert "[*]" in file.after(file.actions(OLD.index("*"))[0])


def test_a_file_without_legacy_syntax_needs_no_reason(editor):
    assert editor.open("other.tf", "locals { size = 1 }\n").actions(0, only=["source.fixAll.splat-ls"]) == []


async def test_the_workspace_command_names_the_module(editor):
    await editor.run("splat-ls.fixAllInWorkspace")
    assert editor.edits == []
    assert editor.messages == [
        f"splat-ls: {WHY}. Skipped the module of {editor.root / 'main.tf'}.",
        "splat-ls: Nothing was fixed.",
    ]


def test_an_edit_of_another_file_lifts_the_protection_and_restores_it(editor):
    file = editor.open("main.tf", OLD)
    other = editor.open("other.tf", 'locals { hosts = "${var.hosts}" }\n')
    assert "0.11" in fix_all(file)
    other.replace('"${var.hosts}"', "var.hosts")
    assert "[*]" in fix_all(file)
    other.replace("var.hosts", '"${var.hosts}"')
    assert "0.11" in fix_all(file)


@pytest.mark.parametrize("name", ["other.tofu", "tests/main.tftest.hcl"])
def test_a_new_file_lifts_the_protection_until_it_is_deleted(editor, name):
    file = editor.open("main.tf", OLD)
    assert "0.11" in fix_all(file)
    write(editor.root, {name: ""})
    editor.file_changed(name)
    assert "[*]" in fix_all(file)
    (editor.root / name).unlink()
    editor.file_changed(name)
    assert "0.11" in fix_all(file)


def test_modern_code_counts_once_the_quoted_type_is_gone(editor):
    file = editor.open("main.tf", OLD)
    other = editor.open("other.tf", 'variable "zones" { type = "list" }\nlocals { size = 1 }\n')
    other.replace("size = 1", "size = var.hosts")
    assert "quoted type" in fix_all(file)
    other.replace('type = "list"', "")
    assert "[*]" in fix_all(file)


@pytest.mark.parametrize("cursor", ["module.net.id", "count"])
def test_no_action_updates_all_references_or_writes_a_moved_block(editor, cursor):
    text = 'module "net" {\n  source = "./net"\n  count  = 1\n}\nlocals { id = module.net.id }\n'
    file = editor.open("main.tf", text)
    other = editor.open("other.tf", 'variable "zones" { type = list }\n')

    def offers_update():
        return any(
            action["title"].startswith("Update") or "moved {" in str(action.get("edit"))
            for action in file.actions(text.index(cursor))
        )

    assert offers_update()
    other.replace("list", '"list"')
    assert not offers_update()


def test_the_same_count_writes_no_moved_block(editor):
    source = 'variable "on" {}\nresource "aws_vpc" "a" {\n  count = var.on ? 1 : 0\n}\n'
    text = source + 'module "net" {\n  source = "./net"\n  vpc    = aws_vpc.a.id\n}\n'
    file = editor.open("main.tf", text)
    other = editor.open("other.tf", 'variable "zones" { type = list }\n')

    def writes_move():
        return any("moved {" in str(action.get("edit")) for action in file.actions(text.index("a.id")))

    assert writes_move()
    other.replace("list", '"list"')
    assert not writes_move()
