"""An edit lands in the right place, or isn't made."""

import json
import time

import pytest

from splat_ls.hcl.syntax.tree import Tree
from tests.server.reference_updates import AUTOMATIC, BLOCK, IDS, IPS, RESOLVING
from tests.support.editor import CODECS, LITERALS, Editor
from tests.support.folders import write

TEXT = '# 😀\r\nvariable "l" { type = list(object({ a = string })) }\nlocals { x = var.l.*.a }\n'
NOTE = "# A note\n"


@pytest.fixture
def editor(tmp_path):
    return Editor(tmp_path, text_document=RESOLVING)


@pytest.fixture
def file(editor):
    return editor.open("main.tf", TEXT)


def fix_all(file):
    return file.actions(0, only=["source.fixAll"])


def is_fixed(file):
    return [file.after(action) for action in fix_all(file)] == [file.text.replace(".*", "[*]")]


def change(start, end, text=NOTE):
    positions = [{"line": line, "character": column} for line, column in (start, end)]
    return {"range": {"start": positions[0], "end": positions[1]}, "text": text}


def lose_change(editor, file):
    file.text = NOTE + file.text
    file.version += 1
    editor.send_text("{}")


async def test_no_feature_edits_a_file_that_is_out_of_step(editor, file, tmp_path):
    write(tmp_path, {"other/main.tf": TEXT})
    at = TEXT.index(".a }") + 1
    assert {action["kind"] for action in file.actions(at)} == {"quickfix", "refactor.rewrite"}
    assert file.ask("completion", at)

    editor.send_text("{}")
    assert file.ask("completion", at) == []
    assert file.actions(at) == file.actions(at, triggerKind=AUTOMATIC) == fix_all(file) == []
    await editor.run("splat-ls.fixAllInWorkspace")
    assert list(editor.edits[0]["changes"]) == [(tmp_path / "other/main.tf").as_uri()]
    reason = "the server may have missed a change. Save the file again, or reopen it"
    assert editor.messages == [
        f"splat-ls: Fixes are off for {tmp_path / 'main.tf'}, because {reason}.",
        "splat-ls: Fixed 1 file. Save it to keep the changes.",
    ]


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (TEXT, "The server may have missed a change. Save the file again, or reopen it"),
        (TEXT + "# a\rb", "Line 4 has a stray carriage return (^M). Remove it, and save the file"),
        (TEXT + "# \udce9", "Line 4 isn't valid UTF-8. Correct that line, and save the file as UTF-8"),
    ],
    ids=["lost change", "carriage return", "invalid byte"],
)
def test_fix_all_gives_the_reason_each_time_but_warns_once(tmp_path, text, reason):
    editor = Editor(tmp_path, text_document={"codeAction": {**LITERALS, "disabledSupport": True}})
    file = editor.open("main.tf", text)
    editor.send_text("{}")
    disabled = {"title": "Fix all outdated splats", "kind": "source.fixAll.splat-ls", "disabled": {"reason": reason}}
    assert fix_all(file) == fix_all(file) == [disabled]
    assert len(editor.messages) == 1
    for only in ([], [""], ["quickfix"], ["source.organizeImports"]):
        assert file.actions(text.index("*"), only=only) == []


def test_a_client_can_accept_a_disabled_fix_all_but_no_other_disabled_action(tmp_path, monkeypatch):
    ask = Editor.ask

    def with_capability(editor, method, params):
        if method == "initialize":
            params["capabilities"]["experimental"] = {"disabledFixAll": True}
        return ask(editor, method, params)

    monkeypatch.setattr(Editor, "ask", with_capability)
    editor = Editor(tmp_path)
    file = editor.open("main.tf", TEXT + "locals { y = [for v in var.l : upper(v.a)] }\n")
    assert file.actions(file.text.index("for v"), only=["refactor"]) == []  # "Convert to a splat" is disabled.
    assert is_fixed(file)
    lose_change(editor, file)
    (action,) = file.actions(0, only=["source.fixAll.splat-ls"])
    assert "missed a change" in action["disabled"]["reason"]
    assert file.actions(0, only=["source"]) == []


def test_references_are_updated_in_all_files_or_in_none(editor):
    outputs = editor.open("outputs.tf", IPS)
    main = editor.open("main.tf", BLOCK + IDS)
    (offered,) = main.actions(0, triggerKind=AUTOMATIC)
    outputs.change([change((99, 0), (99, 0))])
    resolved = editor.ask("codeAction/resolve", offered)
    assert resolved["edit"] == {"changes": {}}
    assert resolved["command"]["arguments"][0].startswith("Nothing was updated")
    assert main.actions(0) == []


@pytest.mark.parametrize(
    ("start", "end"),
    [
        pytest.param((1, 0), (0, 0), id="reversed"),
        pytest.param((4, 0), (4, 0), id="after the last line"),
        pytest.param((0, 3), (0, 4), id="from inside a letter"),
        pytest.param((0, 2), (0, 3), id="into a letter"),
        pytest.param((0, 5), (1, 0), id="inside a line ending"),
        pytest.param((-1, 0), (0, 0), id="negative"),
    ],
)
def test_a_range_that_does_not_fit_stops_edits(file, start, end, caplog):
    file.change([change(start, end)])
    caplog.clear()  # pygls logs an invalid message.
    file.edit((0, 0, NOTE))
    assert fix_all(file) == []


def test_a_range_may_reach_beyond_its_line_or_the_text(editor, file):
    file.change([change((0, 999), (0, 999), " more"), change((3, 0), (999, 0))])
    file.text = TEXT.replace("😀", "😀 more") + NOTE
    assert is_fixed(file)
    assert editor.messages == []


def test_neovim_counts_a_carriage_return_if_line_endings_are_mixed(file):
    file.change([change((0, 5), (1, 0), "\n# Copied\r\n")])
    file.text = TEXT.replace("\r\n", "\r\n# Copied\r\n")
    assert is_fixed(file)


def test_an_exception_during_a_change_stops_edits(file, monkeypatch, caplog):
    with monkeypatch.context() as planted:
        planted.setattr(Tree, "edited", lambda *_: 1 / 0)
        file.edit((0, 0, NOTE))
    assert "ZeroDivisionError" in caplog.text
    caplog.clear()
    assert fix_all(file) == []
    file.save()
    assert is_fixed(file)


@pytest.mark.parametrize("recovery", ["whole text", "reopening", "save"])
def test_the_whole_text_brings_edits_back_and_a_second_loss_warns_again(editor, file, recovery):
    for losses in (1, 2):
        lose_change(editor, file)
        assert fix_all(file) == []
        if recovery == "whole text":
            file.change([{"text": file.text}])
        elif recovery == "reopening":
            file.close()
            file = editor.open("main.tf", file.text)
        else:
            file.save()
        assert is_fixed(file)
        assert len(editor.messages) == losses


def test_an_edit_after_a_lost_change_has_no_outdated_version(tmp_path):
    editor = Editor(tmp_path, workspace_edit={"documentChanges": True})
    file = editor.open("main.tf", TEXT)

    def version():
        return fix_all(file)[0]["edit"]["documentChanges"][0]["textDocument"].get("version")

    lose_change(editor, file)
    file.save()
    assert version() is None
    file.edit((0, 0, NOTE))
    assert version() == file.version


def test_the_current_file_comes_first_so_that_neovim_checks_its_version(tmp_path):
    editor = Editor(tmp_path, workspace_edit={"documentChanges": True})
    for file in [editor.open("main.tf", BLOCK + IDS), editor.open("outputs.tf", IPS)]:
        (update,) = [action for action in file.actions(file.text.index("*")) if action["title"].startswith("Update")]
        first, _ = update["edit"]["documentChanges"]
        assert first["textDocument"] == {"uri": file.uri, "version": file.version}


def test_a_save_with_an_unexpected_text_stops_edits_until_the_next_save(file):
    file.text = NOTE + file.text
    file.save()
    assert fix_all(file) == []
    file.save()
    assert is_fixed(file)


@pytest.fixture
def clock(monkeypatch):
    """Stops the time, so that a slow machine can't delay a save. Append seconds to let them pass."""
    seconds = [time.monotonic()]
    monkeypatch.setattr(time, "monotonic", lambda: sum(seconds))
    return seconds


@pytest.mark.parametrize("keys", [1, 3])
def test_a_save_may_arrive_after_later_changes(editor, file, clock, keys):
    for _ in range(3):
        saved = file.text
        for _ in range(keys):
            file.edit((0, 0, NOTE))
        clock.append(0.5)
        editor.tell("textDocument/didSave", {"textDocument": {"uri": file.uri}, "text": saved})
        assert is_fixed(file)
    assert editor.messages == []


@pytest.mark.parametrize("between", ["pause", "save", "late save", "whole text", "reopening"])
def test_an_unreported_undo_is_no_late_save(editor, file, clock, between):
    file.edit((0, 0, NOTE))
    if between == "pause":
        clock.append(2)
    elif between == "save":
        file.save()
    elif between == "late save":
        editor.tell("textDocument/didSave", {"textDocument": {"uri": file.uri}, "text": TEXT})
    elif between == "whole text":
        file.change([{"text": file.text}])
    else:
        file.close()
        file = editor.open("main.tf", file.text)
    file.text = TEXT
    file.save()
    assert fix_all(file) == []
    file.save()
    assert is_fixed(file)


def test_a_late_save_does_not_bring_back_an_old_text_after_a_slow_save(editor, file, clock):
    for seconds in (2, 0):
        saved = file.text
        file.edit((0, 0, NOTE))
        clock.append(seconds)
        editor.tell("textDocument/didSave", {"textDocument": {"uri": file.uri}, "text": saved})
    assert fix_all(file) == []
    file.save()
    assert is_fixed(file)


@pytest.mark.usefixtures("clock")
def test_a_save_makes_up_for_a_lost_undo(editor, file):
    file.edit((0, 0, NOTE))
    editor.send_text("{}")
    file.text = TEXT
    file.save()
    assert is_fixed(file)


def test_a_save_may_change_the_line_endings(file):
    file.text = file.text.replace("\r\n", "\n").rstrip()
    file.save()
    assert is_fixed(file)


async def test_the_user_is_told_even_if_the_only_splat_was_lost(editor):
    editor.open("main.tf", "")
    editor.send_text("{}")
    await editor.run("splat-ls.fixAllInWorkspace")
    assert "Fixes are off" in editor.messages[0]
    assert editor.messages[1:] == ["splat-ls: Nothing was fixed."]


async def test_a_file_whose_opening_was_lost_is_not_fixed_from_disk(editor, file, tmp_path):
    write(tmp_path, {"main.tf": TEXT})
    file.close()
    file.edit((0, 0, NOTE))
    await editor.run("splat-ls.fixAllInWorkspace")
    assert editor.edits == []
    file.close()
    await editor.run("splat-ls.fixAllInWorkspace")
    assert editor.edits


@pytest.mark.parametrize("encoding", CODECS)
@pytest.mark.parametrize(("stray", "reason"), [("\r", "has a stray carriage return"), ("\udce9", "isn't valid UTF-8")])
def test_ambiguous_positions_stop_edits_but_not_findings_or_hovers(tmp_path, encoding, stray, reason):
    editor = Editor(tmp_path, encoding)
    file = editor.open("main.tf", TEXT.replace("x =", f"x = /* é{stray} 😀 */"))
    at = file.text.index("var.l")
    assert file.text[file.span(file.findings[0]["range"])] == "var.l.*.a"
    assert file.text[file.span(file.ask("hover", at)["range"])] == "var.l.*.a"
    assert fix_all(file) == []
    file.save()
    assert file.actions(at) == []
    (warning,) = editor.messages
    assert f"line 3 {reason}" in warning

    file.replace(f"é{stray}", "é")
    file.save()
    assert is_fixed(file)


def test_an_invalid_byte_is_never_sent_back(editor):
    """Neovim can't read a message with a lone surrogate."""
    text = 'locals {\n  l = [{ "k\udce9" = "v\udce9" }]\n  x = local.l[*]["k\udce9"]\n  y = local.l.0["k\udce9"]\n}\n'
    file = editor.open("main.tf", text)
    hover = file.ask("hover", text.index("*"))
    assert hover
    assert file.findings
    assert "\udce9" not in json.dumps([hover, file.findings], ensure_ascii=False)


async def test_a_closed_file_in_latin_1_is_not_fixed(editor, tmp_path):
    (tmp_path / "main.tf").write_bytes(TEXT.replace("😀", "café").encode("latin-1"))
    await editor.run("splat-ls.fixAllInWorkspace")
    assert editor.edits == []
    assert "line 1 isn't valid UTF-8" in editor.messages[0]


@pytest.mark.parametrize(
    ("letter", "first", "rest"),
    [
        pytest.param("の", "\udce3\udc81", "\udcae", id="Neovim counts two bytes as one column"),
        pytest.param("💀", "\ud83d", "\udc80", id="a surrogate pair"),
    ],
)
def test_a_split_letter_is_joined_in_utf_16(editor, letter, first, rest):
    file = editor.open("main.tf", "/*  */ locals { x = var.l.*.a }")
    file.change([change((0, 3), (0, 3), first), change((0, 4), (0, 4), rest)])
    file.text = file.text.replace("/* ", f"/* {letter}")
    assert is_fixed(file)
