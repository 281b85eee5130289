"""The start of a valid name isn't reported while it's being typed."""

from __future__ import annotations

import pytest

from tests.server.editor import Editor

TEXT = 'variable "hosts" { type = list(object({ name = string })) }\nlocals {\n  a = sort(var.hosts[*].)\n}\n'
UNKNOWN = ["unknown-attribute"]


def press(file, letter):
    at = file.text.rindex(")")
    file.edit((at, at, letter))
    return file.codes


def test_only_a_wrong_letter_is_reported(tmp_path):
    file = Editor(tmp_path).open("main.tf", TEXT)
    assert [press(file, letter) for letter in "nax"] == [[], [], UNKNOWN]
    file.replace("x", "")
    assert file.codes == []


def test_an_editor_that_sends_the_whole_text(tmp_path):
    file = Editor(tmp_path).open("main.tf", TEXT)
    file.change([{"text": TEXT.replace(".)", ".na)")}])
    assert file.codes == []


@pytest.mark.parametrize("next_step", ["save", "edit", "edit another file", "reopen"])
def test_the_finding_appears_when_the_author_moves_on(tmp_path, next_step):
    editor = Editor(tmp_path)
    other = editor.open("other/main.tf", "")
    file = editor.open("main.tf", TEXT)
    assert press(file, "n") == []
    match next_step:
        case "save":
            file.save()
        case "edit":
            file.replace("\n}", "\n\n}")
        case "edit another file":
            other.edit((0, 0, "\n"))
        case "reopen":
            file.close()
            editor.open("main.tf", file.text)
    assert file.codes == UNKNOWN
