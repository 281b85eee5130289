"""Where settings come from, and what's said about those that don't exist."""

from __future__ import annotations

from pathlib import Path

from tests.support.editor import Editor

SPLAT = "locals {\n  x = var.m.*.a\n}\n"
ERROR = {"rules": {"legacy-splat": "error"}}


def test_settings_that_come_with_initialize(tmp_path: Path) -> None:
    file = Editor(tmp_path, options=ERROR).open("main.tf", SPLAT)
    assert file.findings[0]["severity"] == 1


def test_settings_that_the_server_asks_for(tmp_path: Path) -> None:
    editor = Editor(tmp_path, settings=ERROR)
    file = editor.open("main.tf", SPLAT)
    assert file.findings[0]["severity"] == 1
    editor.settings = {"rules.legacy-splat": "off"}
    editor.tell("workspace/didChangeConfiguration", {"settings": None})
    assert file.findings == []


def test_settings_that_the_editor_sends(tmp_path: Path) -> None:
    editor = Editor(tmp_path)
    file = editor.open("main.tf", SPLAT)
    editor.tell("workspace/didChangeConfiguration", {"settings": {"splat-ls": ERROR}})
    assert file.findings[0]["severity"] == 1


def test_settings_in_a_file(tmp_path: Path) -> None:
    editor = Editor(tmp_path)
    file = editor.open("main.tf", SPLAT)
    (tmp_path / ".splat-ls.toml").write_text('exclude = ["main.tf"]\n', "utf-8")
    editor.file_changed(".splat-ls.toml")
    assert file.findings == []


def test_an_unknown_setting_is_named_once(tmp_path: Path) -> None:
    editor = Editor(tmp_path, options={"rules": {"legacy-spalt": "off"}})
    editor.open("main.tf", SPLAT)
    editor.tell("workspace/didChangeConfiguration", {"settings": None})
    assert editor.messages == ["splat-ls: Unknown setting `rules.legacy-spalt`. Did you mean `rules.legacy-splat`?"]


def test_an_unknown_setting_is_named_even_if_it_is_empty(tmp_path: Path) -> None:
    editor = Editor(tmp_path, settings={"var_files": [], "rules": []})
    assert editor.messages == ["splat-ls: Unknown setting `var_files`. Did you mean `var-files`?"]


def test_an_empty_section_gets_no_message(tmp_path: Path) -> None:
    """Neovim sends `[]` for an empty table."""
    editor = Editor(tmp_path, options={"splat-ls": []}, settings={"splat-ls": []})
    editor.tell("workspace/didChangeConfiguration", {"settings": {"splat-ls": []}})
    editor.open("main.tf", SPLAT)
    assert editor.messages == []


def test_settings_are_merged_by_key(tmp_path: Path) -> None:
    """Null is what VS Code sends for a setting that somebody has removed."""
    options = {"rules": {"legacy-splat": "error", "map-splat": "off"}}
    editor = Editor(tmp_path, options=options, settings={"rules.map-splat": "hint"})
    text = 'variable "v" {\n  type = map(any)\n}\nlocals {\n  y = var.v[*].a\n}\n'
    file = editor.open("main.tf", SPLAT + text)
    assert [finding["severity"] for finding in file.findings] == [1, 4]
    editor.settings = {"rules.legacy-splat": None}
    editor.tell("workspace/didChangeConfiguration", {"settings": None})
    assert [finding["severity"] for finding in file.findings] == [3]


def test_each_workspace_folder_has_its_settings(tmp_path: Path) -> None:
    folders = {"a": {"rules.legacy-splat": "off"}, "a/b": {"exclude": ["x.tf"]}, "c": None}
    editor = Editor(tmp_path, settings=ERROR, folders=folders)
    codes = {name: editor.open(name, SPLAT).findings for name in ("a/x.tf", "a/b/x.tf", "a/b/y.tf", "c/x.tf", "x.tf")}
    assert {name: [each["severity"] for each in found] for name, found in codes.items()} == {
        "a/x.tf": [],
        "a/b/x.tf": [],
        "a/b/y.tf": [3],
        "c/x.tf": [3],
        "x.tf": [1],
    }


def test_mistakes_are_shown_in_one_message(tmp_path: Path) -> None:
    """Names can be somebody else's, and VS Code would make links of them."""
    (tmp_path / ".splat-ls.toml").write_text('"[x](command:y)" = 1\n', "utf-8")
    editor = Editor(tmp_path, settings={"exclude": 1, "something": 2})
    editor.messages.clear()
    editor.open("main.tf", SPLAT)
    editor.settings = {"exclude": 1, "something": None}
    editor.tell("workspace/didChangeConfiguration", {"settings": None})
    assert editor.messages == [f"splat-ls: {tmp_path / '.splat-ls.toml'}:1: Unknown setting `[x] (command:y)`."]
    editor = Editor(tmp_path, settings={"exclude": 1, "something": 2})
    assert editor.messages == ["splat-ls: `exclude` must be a list of globs. Unknown setting `something`."]


def test_an_editor_turns_a_group_back_on(tmp_path: Path) -> None:
    (tmp_path / ".splat-ls.toml").write_text('rules.splat = "off"\n', "utf-8")
    editor = Editor(tmp_path)
    file = editor.open("main.tf", SPLAT)
    assert file.findings == []
    editor.tell("workspace/didChangeConfiguration", {"settings": {"splat-ls": {"rules": {"splat": "on"}}}})
    assert [finding["code"] for finding in file.findings] == ["legacy-splat"]
