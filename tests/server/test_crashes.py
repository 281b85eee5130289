"""A bug of ours costs as little as possible, and the user is told once."""

from __future__ import annotations

import pytest

from splat_ls.hcl.syntax.parser import parse_value
from tests.support.editor import Editor
from tests.support.folders import write

TEXT = "locals {\n  old = var.m.*.a\n  bad = var.crash[*].a\n}\n"
REASON = "This value isn't checked because of an internal error (OverflowError)."


@pytest.fixture(autouse=True)
def no_errors(monkeypatch, caplog):
    """Plants a bug in the parser. Its traceback must be logged, but not its text."""

    def parse(text, *arguments):
        if "var.crash" in text:
            raise OverflowError(text)
        return parse_value(text, *arguments)

    monkeypatch.setattr("splat_ls.hcl.syntax.items.parse_value", parse)
    yield
    log = "".join(record.getMessage() for record in caplog.get_records("call"))
    assert "raise OverflowError" in log
    assert "var.crash" not in log


def test_other_attributes_keep_their_findings_and_fixes(tmp_path):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", TEXT)
    assert file.codes == ["legacy-splat"]
    assert "var.m[*].a" in file.after(file.actions(TEXT.index("*"))[0])
    file.replace("var.m.*.a", "var.m")
    assert file.codes == []
    assert editor.messages == [f"splat-ls: {tmp_path / 'main.tf'}:3: {REASON}"]


def test_a_reference_that_crashes_does_not_cost_the_quick_fix_of_another(tmp_path):
    text = """resource "terraform_data" "x" { count = 1 }
output "a" { value = upper(terraform_data.x.id) }
output "b" { value = [terraform_data.x.id, var.crash] }
"""
    file = Editor(tmp_path).open("main.tf", text)
    assert "upper(terraform_data.x[0].id)" in file.after(file.actions(text.index(".id"))[0])
    assert file.actions(text.index("crash")) == []


async def test_the_rest_of_the_workspace_is_fixed(tmp_path):
    write(tmp_path, {"a/main.tf": TEXT, "b/main.tf": TEXT.replace("crash", "fine")})
    editor = Editor(tmp_path)
    await editor.run("splat-ls.fixAllInWorkspace")
    assert len(editor.edits[0]["changes"]) == 2
    assert editor.messages == [
        f"splat-ls: {tmp_path / 'a/main.tf'}:3: {REASON}",
        "splat-ls: Fixed 2 files. Save them to keep the changes.",
    ]


async def test_a_splat_after_the_crash_is_fixed(tmp_path):
    write(tmp_path, {"main.tf": "locals {\n  modern = var.m\n  bad = var.crash\n  old = var.m.*.a\n}\n"})
    editor = Editor(tmp_path)
    await editor.run("splat-ls.fixAllInWorkspace")
    assert editor.edits


def test_a_crash_outside_of_the_checker_leaves_no_stale_findings(tmp_path):
    editor = Editor(tmp_path)
    good = "locals { old = var.m.*.a }\n"
    bad = 'module "m" { source = var.crash }\n'
    file = editor.open("main.tf", good)
    file.replace(good, bad)
    assert file.codes == []
    assert "main.tf isn't checked because of an internal error" in editor.messages[0]
    file.replace(bad, good)
    assert file.codes == ["legacy-splat"]


def test_a_crash_in_the_choice_of_blocks_is_shown_once(tmp_path, monkeypatch):
    def crash(*_arguments):
        raise OverflowError

    monkeypatch.setattr("splat_ls.typecheck.rules.unknown_name.UnknownName.blocks_to_check", crash)
    editor = Editor(tmp_path)
    file = editor.open("main.tf", "terraform {}\nlocals { a = var.gone }\n")
    file.replace("gone", "lost")
    assert file.codes == ["unknown-name"]
    assert editor.messages == [f"splat-ls: {tmp_path / 'main.tf'}:1: {REASON}"]


@pytest.mark.parametrize("first", ["var.crash", "1"])
def test_findings_return_after_a_crash_in_the_search_for_modern_code(tmp_path, first):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", f'locals {{ a = {first} }}\nlocals {{ old = "${{var.m.*.a}}" }}\n')
    file.replace(f"a = {first}", "a = [var.crash]")
    assert "internal error" in editor.messages[0]
    file.replace("var.crash", "2")
    assert file.codes == ["legacy-splat"]
