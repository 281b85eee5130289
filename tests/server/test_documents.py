"""Changes of open files, and of what they depend on."""

from __future__ import annotations

from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from splat_ls.splat.rules.legacy_splat import LegacySplat
from tests.support.editor import CODECS, Editor, File, Json

MAP = 'variable "m" {\n  type = map(object({ a = string }))\n}\n'
LIST = MAP.replace("map(", "list(")
SPLAT = "locals {\n  x = var.m[*].a\n}\n"


@pytest.fixture
def editor(tmp_path: Path) -> Editor:
    return Editor(tmp_path)


def test_several_changes_in_one_message(editor: Editor) -> None:
    """VS Code sends the last one first."""
    file = editor.open("main.tf", 'locals {\n  x = ["😀", var.u.*.a]\n}\n')
    assert file.codes == ["legacy-splat"]
    star = file.text.index("*")
    file.edit((star, star + 1, "]"), (star - 1, star, "[*"))
    assert (file.codes, file.checked) == ([], 2)


def test_the_whole_text_as_change(editor: Editor) -> None:
    file = editor.open("main.tf", SPLAT)
    file.text = SPLAT.replace("[*]", ".*")
    file.change([{"text": file.text}])
    assert [file.text[file.span(finding["range"])] for finding in file.findings] == ["var.m.*.a"]


def test_findings_follow_other_open_files(editor: Editor) -> None:
    use, variables = editor.open("use.tf", SPLAT), editor.open("variables.tf", MAP)
    assert use.codes == ["map-splat"]
    (related,) = use.findings[0]["relatedInformation"]
    assert related["location"] == {"uri": variables.uri, "range": variables.range(0, MAP.index(" {"))}
    variables.edit((MAP.index("map("), MAP.index("map(") + 3, "list"))
    assert use.codes == []


@pytest.mark.parametrize("edited", ["first", "second"])
def test_findings_and_declarations_move_with_their_lines(editor: Editor, edited: str) -> None:
    file = editor.open("main.tf", f"output first {{\n}}\n{SPLAT}output second {{\n}}\n{MAP}")
    at = file.text.index(f"output {edited}")
    file.edit((at, at, "\n"))
    ((_, (finding, declaration)),) = places(file)
    assert file.text[finding] == "var.m[*].a"
    assert file.text[declaration] == 'variable "m"'


def test_findings_follow_the_number_of_instances(editor: Editor) -> None:
    use = editor.open("use.tf", 'output "id" {\n  value = terraform_data.a.id\n}\n')
    block = editor.open("main.tf", 'resource "terraform_data" "a" {\n}\n')
    assert use.codes == []
    at = block.text.index("}")
    block.edit((at, at, "  count = 2\n"))
    assert use.codes == ["wrong-instance-key"]
    block.edit((at, at + len("  count = 2\n"), ""))
    assert use.codes == []


def test_findings_follow_the_disk(editor: Editor, tmp_path: Path) -> None:
    path = tmp_path / "variables.tf"
    path.write_text(LIST, "utf-8")
    file = editor.open("use.tf", SPLAT)
    assert file.codes == []
    path.write_text(MAP, "utf-8")
    editor.file_changed("variables.tf")
    assert file.codes == ["map-splat"]


def test_a_closed_file_counts_as_it_is_on_the_disk(editor: Editor, tmp_path: Path) -> None:
    (tmp_path / "variables.tf").write_text(LIST, "utf-8")
    use, variables = editor.open("use.tf", SPLAT), editor.open("variables.tf", MAP + SPLAT.replace("x", "y"))
    assert use.codes == variables.codes == ["map-splat"]
    variables.close()
    assert use.codes == variables.codes == []


def test_a_bug_costs_one_result(
    editor: Editor, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    monkeypatch.setattr(LegacySplat, "check", None)
    editor.open("bad.tf", SPLAT.replace("[*]", ".*"))
    assert "internal error" in caplog.text
    caplog.clear()
    monkeypatch.undo()
    assert editor.open("good.tf", MAP + SPLAT.replace("x", "y")).codes == ["map-splat"]


def test_tfvars_have_no_hovers_completions_or_rewrites(editor: Editor) -> None:
    file = editor.open("main.tfvars", "x = a.*.b\n")
    file.edit((0, 1, "y"))
    assert file.codes == ["syntax-error"]
    assert file.ask("hover", 6) is None
    assert file.ask("completion", 8) == file.actions(6) == []


@pytest.mark.parametrize(
    ("uri", "language", "is_checked"),
    [
        ("untitled:Untitled-1", "terraform", True),
        ("untitled:Untitled-1", "opentofu", True),
        ("untitled:Untitled-1", "hcl", True),
        ("untitled:Untitled-1", "terraform-test", True),
        ("untitled:Untitled-1", "terraform-vars", False),
        ("untitled:Untitled-1", "python", False),
        ("untitled:new.tf", "plaintext", True),
        ("untitled:new.tfvars", "terraform", False),
        ("untitled:/nowhere/new.tf", "plaintext", True),
        ("file:///nowhere/new", "terraform", False),
    ],
)
def test_new_documents(editor: Editor, uri: str, language: str, is_checked: bool) -> None:
    """The name decides, and the language if there's none."""
    file = editor.open(uri, 'run "x" {\n  command = var.m.*.a\n}\n', language)
    assert file.codes == (["syntax-error"] if uri.endswith(".tfvars") else ["legacy-splat"] * is_checked)
    assert bool(file.ask("hover", file.text.index("*"))) is is_checked


def test_new_documents_are_modules_of_their_own(editor: Editor, tmp_path: Path) -> None:
    first, second = editor.open("untitled:Untitled-1", MAP + SPLAT), editor.open("untitled:Untitled-2", LIST + SPLAT)
    assert (first.codes, second.codes) == (["map-splat"], [])
    (tmp_path / "variables.tf").write_text(MAP, "utf-8")
    uri = (tmp_path / "use.tf").as_uri().replace("file://", "untitled:")
    assert editor.open(uri, SPLAT).codes == ["map-splat"], "it knows where it will be saved"


PIECES = [*'*{}"#\n\r😀\u2028', "\r\n", "e\u0301", "[*]", "var.m.*.a", "x = ", SPLAT, LIST]

EDITS = st.lists(
    st.tuples(st.floats(0, 1), st.floats(0, 0.2), st.lists(st.sampled_from(PIECES), max_size=4).map("".join)),
    max_size=5,
)
"""Where in the text, how much of it, and what's there afterwards."""


@pytest.fixture(scope="module")
def editors(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Editor]:
    return {encoding: Editor(tmp_path_factory.mktemp(encoding), encoding) for encoding in CODECS}


@given(st.sampled_from(list(CODECS)), EDITS)
def test_edited_files_have_the_findings_of_new_ones(
    editors: dict[str, Editor], encoding: str, edits: list[tuple[float, float, str]]
) -> None:
    edited = editors[encoding].open("edited/main.tf", MAP + SPLAT)
    for place, share, new in edits:
        text = edited.text
        cursors = [at for at in range(len(text) + 1) if text[at - 1 : at + 1] != "\r\n"]
        start = round(place * (len(cursors) - 1))
        end = min(start + round(share * len(cursors)), len(cursors) - 1)
        edited.edit((cursors[start], cursors[end], new))
    fresh = editors[encoding].open("fresh/main.tf", edited.text)
    assert places(edited) == places(fresh)
    edited.close()
    fresh.close()


def places(file: File) -> list[tuple[str, list[slice]]]:
    """Returns each message with its place, and that of the declaration it's about."""
    return [
        (finding["message"], [file.span(range_) for range_ in (finding["range"], *related_ranges(finding))])
        for finding in file.findings
    ]


def related_ranges(finding: Json) -> list[Json]:
    return [each["location"]["range"] for each in finding.get("relatedInformation", [])]


def test_late_messages_about_a_closed_file_are_ignored(tmp_path):
    file = Editor(tmp_path).open("main.tf", "locals { a = [for o in [].*.id : o] }")
    file.close()
    file.edit((0, 0, " "))
    assert file.ask("definition", file.text.index("o]")) == file.actions(file.text.index("*")) == file.codes == []


def test_a_value_that_is_too_deep_costs_no_other_finding(tmp_path):
    file = Editor(tmp_path).open("main.tf", f"locals {{\n  a = {'upper(' * 200}1{')' * 200}\n  b = [].*.id\n}}\n")
    assert file.codes == ["legacy-splat"]
