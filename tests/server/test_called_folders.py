"""An editor that only has a child module's file open reports that folder's undeclared names."""

import subprocess

import pytest

from splat_ls.base.cancellation import CheckInterrupted
from tests.support.editor import Editor
from tests.support.folders import write

CALL = 'module "net" { source = "./net" }\n'
CHILD = 'output "id" { value = aws_subnet.old.id }\n'


def interrupt():
    raise CheckInterrupted


def test_the_first_diagnostics_have_the_name(tmp_path):
    write(tmp_path, {"main.tf": CALL, "net/main.tf": CHILD})
    editor = Editor(tmp_path)
    assert editor.open("net/main.tf", CHILD).codes == ["unknown-name"]
    assert editor.published == ["net/main.tf"]


@pytest.mark.parametrize("is_interrupted", [False, True])
@pytest.mark.parametrize("has_repository", [True, False])
def test_the_other_findings_do_not_wait_for_a_long_search(tmp_path, monkeypatch, has_repository, is_interrupted):
    if is_interrupted:
        # Interrupt the search after each folder, as on a machine that's busy.
        monkeypatch.setattr("splat_ls.workspace.call_graph.checkpoint", interrupt)
    if has_repository:
        subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    others = {f"other{number}/main.tf": "" for number in range(150)}
    write(tmp_path, {**others, "stack/main.tf": CALL.replace("./", "../"), "net/main.tf": CHILD})
    editor = Editor(tmp_path)
    assert editor.open("net/main.tf", CHILD).codes == ["unknown-name"]
    assert editor.published == ["net/main.tf", "net/main.tf"]


@pytest.mark.parametrize("has_root", [True, False])
def test_a_caller_outside_the_workspace_counts_but_is_not_checked(tmp_path, has_root):
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    write(tmp_path, {"main.tf": CALL + "locals { a = module.net.missing }\n", "net/main.tf": CHILD})
    editor = Editor(tmp_path / "net", has_root=has_root)
    file = editor.open("main.tf", CHILD)
    assert file.codes == ["unknown-name"]
    assert list(editor.findings) == [file.uri]
    write(tmp_path, {"main.tf": ""})
    file.save()
    assert file.codes == []


def test_the_findings_follow_the_call(tmp_path):
    write(tmp_path, {"main.tf": "", "net/main.tf": CHILD, "net/closed.tf": "locals { a = var.gone }\n"})
    editor = Editor(tmp_path)
    file = editor.open("net/main.tf", CHILD)
    assert file.codes == editor.codes("net/closed.tf") == []
    for text, codes in ((CALL, ["unknown-name"]), ("", [])):
        write(tmp_path, {"main.tf": text})
        editor.file_changed("main.tf")
        assert file.codes == editor.codes("net/closed.tf") == codes


def test_an_excluded_caller_does_not_count(tmp_path):
    write(tmp_path, {"main.tf": CALL, "net/main.tf": CHILD})
    assert Editor(tmp_path, options={"exclude": ["./main.tf"]}).open("net/main.tf", CHILD).codes == []


def test_a_closed_caller_gets_its_names_once_it_is_called(tmp_path):
    write(tmp_path, {"main.tf": "", "app/main.tf": CALL.replace("./", "../") + CHILD, "net/main.tf": ""})
    editor = Editor(tmp_path)
    editor.open("net/main.tf", "")
    assert editor.codes("app/main.tf") == []
    write(tmp_path, {"main.tf": CALL.replace("net", "app")})
    editor.file_changed("main.tf")
    assert editor.codes("app/main.tf") == ["unknown-name"]
