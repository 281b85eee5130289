"""Wrong names in an editor."""

from tests.server.editor import Editor

TEXT = 'terraform {}\nvariable "hosts" {}\nlocals {\n  a = %s\n}\n'


def test_one_fix_corrects_all_uses(tmp_path):
    file = Editor(tmp_path).open("main.tf", TEXT % '["😀", var.hsots, var.hsots[*].id]')
    fix, *_ = file.actions(file.text.index("hsots"))
    assert fix["title"] == "Use `var.hosts` (fixes 2 uses)"
    assert file.after(fix) == file.text.replace("hsots", "hosts")


def test_several_names_are_only_in_the_menu(tmp_path):
    file = Editor(tmp_path).open("main.tf", TEXT % "(hosts)\n  hosts = []")
    assert [finding["message"] for finding in file.findings] == ["`hosts` isn't declared"]
    titles = [action["title"] for action in file.actions(file.text.index("hosts)"))]
    assert titles == ["Use `local.hosts`", "Use `var.hosts`", "Ignore `unknown-name` on this line"]


def test_a_long_name_is_not_cut(tmp_path):
    name = "_".join(["replica"] * 10)
    file = Editor(tmp_path).open("main.tf", TEXT % f"var.{name}\n  {name} = 1")
    assert file.findings[0]["message"].endswith(f"use `local.{name}`")


def test_the_hover_agrees(tmp_path):
    file = Editor(tmp_path).open("main.tf", TEXT % "[for o in var.hosts : p.id]")
    hover = file.ask("hover", file.text.index("for o"))["contents"]["value"]
    assert "Fails: `p` isn't declared" in hover
    assert "[for o in var.hosts : o.id]" in hover


def test_the_start_of_a_name_is_not_reported(tmp_path):
    file = Editor(tmp_path).open("main.tf", TEXT % "()")
    for letter in "var.hos":
        at = file.text.index(")")
        file.edit((at, at, letter))
        assert file.codes == (["syntax-error"] if letter == "." else [])
    file.save()
    assert file.codes == ["unknown-name"]


def test_a_declaration_in_another_file_changes_the_findings(tmp_path):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", TEXT % "var.zone")
    assert file.codes == ["unknown-name"]
    other = editor.open("a.tf", 'variable "zone" {}\n')
    assert file.codes == []
    other.replace("zone", "hosts")
    assert file.codes == ["duplicate-name", "unknown-name"]


def test_an_untitled_document_only_gets_typos(tmp_path):
    file = Editor(tmp_path).open("untitled:Untitled-1", TEXT % "[var.zone, var.hsots]")
    assert [finding["message"] for finding in file.findings] == ["`var.hsots` isn't declared: use `var.hosts`"]
