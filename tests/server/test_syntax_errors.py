"""Editors show the syntax errors that `check` does, once typing has ended."""

import pytest

from tests.support.editor import Editor, checked, opened
from tests.support.folders import write

BROKEN = "locals {\n  a = [for o in [] o.id]\n}\n"
VALUES = 'names = [\n  "😀" "hunter2"\n]\n'
ERROR = ["syntax-error"]
BOTH_KINDS = pytest.mark.parametrize(("name", "text"), [("main.tf", BROKEN), ("a.tfvars", VALUES)])


def shown(file):
    return [(file.text[file.span(finding["range"])], finding["message"]) for finding in file.findings]


def test_an_error_moves_with_its_block_until_it_is_repaired(tmp_path):
    file = Editor(tmp_path).open("main.tf", "locals {\n  b = [1].0\n}\nlocals {}\n" + BROKEN)
    file.edit((0, 0, "# 😀\n"))
    assert shown(file)[1:] == [("o", "Unexpected `o`, expected `:`")]
    file.replace("o.id", ": o.id")
    assert file.codes == ["legacy-index"]


def test_a_closed_file_of_the_module_shows_its_error(tmp_path):
    write(tmp_path, {"other.tf": BROKEN})
    editor = Editor(tmp_path)
    editor.open("main.tf", "")
    assert editor.codes("other.tf") == ERROR


@BOTH_KINDS
@pytest.mark.parametrize("command", ["ignore", "ignore-file"])
def test_a_comment_hides_the_error(tmp_path, name, text, command):
    file = Editor(tmp_path).open(name, text)
    assert file.codes == ERROR
    file.replace("\n", f"\n# splat-ls: {command}[syntax-error]\n")
    assert file.codes == []


@BOTH_KINDS
def test_the_rule_can_change_while_the_server_runs(tmp_path, name, text):
    editor = Editor(tmp_path)
    file = editor.open(name, text)
    for severity, expected in [("off", []), ("warning", [2]), ("error", [1])]:
        editor.settings = {"rules": {"syntax-error": severity}}
        editor.tell("workspace/didChangeConfiguration", {"settings": None})
        assert [finding["severity"] for finding in file.findings] == expected


async def test_an_error_waits_for_the_end_of_typing(tmp_path, monkeypatch):
    monkeypatch.setattr("splat_ls.server.publisher.pause_seconds", lambda _delay: 3600)
    editor = Editor(tmp_path, options={"diagnostics": {"delay": 1}})
    file = await opened(editor, "locals {\n  b = 1\n}\n" + BROKEN)
    file.replace("1", "1 +")
    assert await checked(editor, file) == ERROR
    file.save()
    await editor.until(lambda: file.codes == ERROR * 2)


@pytest.mark.parametrize("before", ["", 'output "a" {\n'])
async def test_an_unclosed_block_does_not_flicker_while_its_lines_are_typed(tmp_path, monkeypatch, before):
    monkeypatch.setattr("splat_ls.server.publisher.pause_seconds", lambda _delay: 3600)
    editor = Editor(tmp_path, options={"diagnostics": {"delay": 1}})
    file = await opened(editor, before)
    for key in 'output "a" {\nvalue = 1\nsensitive = true\n'.removeprefix(before):
        file.edit((len(file.text), len(file.text), key))
        assert await checked(editor, file) == [], file.text
    file.save()
    await editor.until(lambda: file.codes == ERROR)


@pytest.mark.parametrize("name", ["terraform.tfvars", "envs/prod.tfvars"])
def test_an_open_tfvars_file_gets_an_underline_instead_of_a_message(tmp_path, name):
    write(tmp_path, {name: VALUES, "main.tf": 'variable "names" {}'})
    editor = Editor(tmp_path)
    values = editor.open(name, VALUES, "terraform-vars")
    editor.open("main.tf", 'variable "names" {}')
    assert (shown(values), editor.messages) == ([('"😀" "hunter2"', "Can't parse this value")], [])
    values.close()
    assert (values.codes, len(editor.messages)) == ([], 1)


@pytest.mark.parametrize("text", ['region = "eu"\n', "ids = var.hosts[*].id\n"])
def test_an_argument_outside_of_any_block(tmp_path, text):
    (finding,) = Editor(tmp_path).open("main.tf", text).findings
    assert finding["severity"] == 1
    assert finding["message"].startswith("Expected a block, not an argument")


def test_a_backend_may_have_a_block(tmp_path):
    (tmp_path / "main.tf").write_text('variable "zones" {}\n')
    editor = Editor(tmp_path)
    assert editor.open("backend.tfvars", 'workspaces {\n  name = "prod"\n}\n').findings == []
    assert len(editor.open("prod.tfvars", 'zones {\n  name = "prod"\n}\n').findings) == 1
