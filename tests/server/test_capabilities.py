"""A client only gets what it says that it supports."""

from __future__ import annotations

import pytest

from splat_ls.ide.code_actions import REWRITE, Action
from tests.support.editor import LITERALS, Editor

OLD = "locals {\n  x = var.m.*.a\n}\n"
STAR = OLD.index("*")


@pytest.mark.parametrize(
    ("support", "preferred"),
    [
        ({**LITERALS, "isPreferredSupport": True}, [True]),
        (LITERALS, [None]),
        (None, [None]),
        ({"dynamicRegistration": False}, []),
    ],
)
def test_code_actions(tmp_path, support, preferred):
    file = Editor(tmp_path, text_document={"codeAction": support}).open("main.tf", OLD)
    assert [action.get("isPreferred") for action in file.actions(STAR)[:1]] == preferred


@pytest.mark.parametrize("is_supported", [True, False])
def test_disabled_actions(tmp_path, monkeypatch, is_supported):
    monkeypatch.setattr(
        "splat_ls.server.action_requests.actions", lambda *_, **__: [Action("Convert", REWRITE, {}, disabled="No")]
    )
    editor = Editor(tmp_path, text_document={"codeAction": {**LITERALS, "disabledSupport": is_supported}})
    expected = [{"title": "Convert", "kind": REWRITE, "disabled": {"reason": "No"}}] if is_supported else []
    assert editor.open("main.tf", OLD).actions(STAR) == expected


def test_edits_carry_the_version(tmp_path):
    file = Editor(tmp_path, workspace_edit={"documentChanges": True}).open("main.tf", "")
    file.edit((0, 0, OLD))
    (change,) = file.actions(STAR)[0]["edit"]["documentChanges"]
    assert change["textDocument"] == {"uri": file.uri, "version": 2}


@pytest.mark.parametrize("is_supported", [True, False])
def test_related_information(tmp_path, is_supported):
    editor = Editor(tmp_path, text_document={"publishDiagnostics": {"relatedInformation": is_supported}})
    (finding,) = editor.open("main.tf", OLD + 'variable "m" {\n  type = map(any)\n}\n').findings
    assert ("relatedInformation" in finding) == is_supported


@pytest.mark.parametrize(
    ("is_supported", "link"),
    [(True, {"href": "https://developer.hashicorp.com/terraform/language/expressions/splat"}), (False, None)],
)
def test_links_to_the_manual(tmp_path, is_supported, link):
    editor = Editor(tmp_path, text_document={"publishDiagnostics": {"codeDescriptionSupport": is_supported}})
    file = editor.open("main.tf", OLD)
    assert [finding.get("codeDescription") for finding in file.findings] == [link]
    assert file.actions(STAR)[0]["diagnostics"] == file.findings


def test_unknown_enumeration_values_are_ignored(tmp_path):
    editor = Editor(tmp_path, text_document={"hover": {"contentFormat": ["html", "plaintext"]}})
    file = editor.open("main.tf", "locals { a = var.m.*.a }")
    at = file.text.index("*")
    assert file.ask("hover", at)["contents"]["kind"] == "plaintext"
    assert file.actions(at, triggerKind=9, only=["quickfix", "new"])
