"""Linked folders, and actions in a file that two modules link. `terraform_data.x` only has `count` in the first."""

from __future__ import annotations

import subprocess

import pytest

from tests.server.saved_modules import APP, NET
from tests.support.editor import LITERALS, Editor
from tests.support.folders import write

COUNTED = 'resource "terraform_data" "x" { count = 1 }\n'


def open_linked(tmp_path, value, target="shared/o.tf"):
    text = f'output "o" {{ value = {value} }}\noutput "p" {{ value = {value} }}\n'
    write(tmp_path, {target: text, "a/main.tf": COUNTED, "b/main.tf": 'resource "terraform_data" "x" {}\n'})
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    for link in {"a/o.tf", "b/o.tf"} - {target}:
        (tmp_path / link).symlink_to(tmp_path / target)
    editor = Editor(
        tmp_path, text_document={"codeAction": {**LITERALS, "isPreferredSupport": True, "disabledSupport": True}}
    )
    return editor, editor.open("a/o.tf", text)


@pytest.mark.parametrize("target", ["shared/o.tf", "a/o.tf"])
@pytest.mark.parametrize("only", [[], ["quickfix"], ["source.fixAll"], ["source.fixAll", "source.organizeImports"]])
def test_fixes_are_right_in_both_modules(tmp_path, only, target):
    _, file = open_linked(tmp_path, "terraform_data.x.*.id[0]", target)
    results = [file.after(action) for action in file.actions(file.text.index("*"), only=only) if "edit" in action]
    assert any(text.count("(terraform_data.x[*].id)[0]") == 2 for text in results)
    assert not any("x[0]" in text for text in results)


def test_a_rewrite_that_needs_count_is_disabled(tmp_path):
    _, file = open_linked(tmp_path, "element(terraform_data.x[*].id, 0)")
    action, *_ = file.actions(file.text.index("element"), only=["refactor"])
    assert "linked file" in action["disabled"]["reason"]
    assert "edit" not in action


def test_repairs_for_one_module_are_left_to_the_author(tmp_path):
    editor, file = open_linked(tmp_path, "terraform_data.x.id")
    repairs = file.actions(file.text.index(".id"))
    assert repairs
    assert not any(action.get("isPreferred") for action in repairs)
    (update_all,) = editor.open("a/main.tf", COUNTED).actions(0)
    assert "linked file" in update_all["disabled"]["reason"]


@pytest.mark.parametrize(("name", "text"), [("app/main.tf", APP), ("lib/net/main.tf", NET)], ids=["caller", "child"])
def test_a_source_starts_at_the_target_of_a_linked_folder(tmp_path, name, text):
    write(tmp_path, {"lib/app/main.tf": APP, "lib/net/main.tf": NET, "net/main.tf": ""})
    (tmp_path / "app").symlink_to(tmp_path / "lib/app")
    editor = Editor(tmp_path, folders={"app": None})
    editor.open(name, text)
    assert editor.codes("app/main.tf") == ["map-splat"]


def test_a_caller_that_is_open_under_another_path_is_listed_once(tmp_path):
    write(tmp_path, {"real/app/main.tf": APP, "real/net/main.tf": NET})
    (tmp_path / "link").symlink_to(tmp_path / "real")
    editor = Editor(tmp_path, folders={"link": None})
    editor.open("link/net/main.tf", NET)
    assert editor.codes("link/app/main.tf") == ["map-splat"]
    assert editor.open("real/app/main.tf", APP).codes == ["map-splat"]
    assert editor.codes("link/app/main.tf") == []
