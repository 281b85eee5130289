"""Inlay hints are off by default, stay up to date, and keep no other request waiting."""

from __future__ import annotations

import asyncio
from unittest.mock import Mock

import pytest
from lsprotocol import types

from splat_ls.ide.inlay_hints import InlayHint
from tests.support.editor import Editor
from tests.support.folders import write

ON = {"inlayHints": {"enable": True}, "diagnostics": {"delay": 0}}
TEXT = """\
variable "stage" {}
locals {
  prefix = "${local.name}-${var.stage}"
  size   = length(["😀", "e\u0301", "\u2028"])
}
"""
FILES = {
    "name.tf": 'locals { name = "shop" }\n',
    "dev.tfvars": 'stage = "dev"\n',
    "prod.tfvars": 'stage = "prod"\n',
}
LABELS = ['= "shop-dev" | "shop-prod"', "= 3"]


@pytest.fixture(autouse=True)
def files(tmp_path):
    write(tmp_path, FILES)


def request(editor, file, start=0, end=None):
    params = {"textDocument": {"uri": file.uri}, "range": file.range(start, end or len(file.text))}
    return editor.request("textDocument/inlayHint", params)


async def labels(editor, file, **span):
    answer = await editor.answer(request(editor, file, **span))
    return [hint["label"] for hint in answer["result"]]


@pytest.mark.parametrize(("encoding", "newline"), [("utf-8", "\n"), ("utf-16", "\r\n"), ("utf-32", "\n")])
async def test_a_hint_follows_its_value(tmp_path, encoding, newline):
    editor = Editor(tmp_path, encoding, options=ON)
    file = editor.open("main.tf", TEXT.replace("\n", newline))
    answer = await editor.answer(request(editor, file))
    assert answer["result"] == [
        {"position": file.position(file.text.index('}"') + 2), "label": LABELS[0], "paddingLeft": True},
        {"position": file.position(file.text.index("])") + 2), "label": LABELS[1], "paddingLeft": True},
    ]


async def test_only_the_range_has_hints(tmp_path):
    editor = Editor(tmp_path, options=ON)
    file = editor.open("main.tf", TEXT)
    assert await labels(editor, file, end=TEXT.index("size")) == LABELS[:1]
    assert await labels(editor, file, start=TEXT.index("size")) == LABELS[1:]


@pytest.mark.parametrize(("name", "text"), [("main.tf", ""), ("main.tf", "locals { a = "), ("a.tfvars", "a = 1 + 1")])
async def test_files_without_hints(tmp_path, name, text):
    editor = Editor(tmp_path, options=ON)
    assert await labels(editor, editor.open(name, text)) == []


async def test_the_editor_turns_hints_on_and_off(tmp_path):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", TEXT)
    assert "inlayHintProvider" in editor.can
    assert await labels(editor, file) == []
    for is_on in (True, False):
        editor.hint_refreshes = 0
        editor.tell("workspace/didChangeConfiguration", {"settings": {"splat-ls": {"inlayHints.enable": is_on}}})
        await editor.until(lambda: editor.hint_refreshes)
        assert await labels(editor, file) == (LABELS if is_on else [])


@pytest.mark.parametrize(("in_editor", "expected"), [(None, LABELS), (False, [])])
async def test_the_settings_file_turns_hints_on_unless_the_editor_objects(tmp_path, in_editor, expected):
    write(tmp_path, {".splat-ls.toml": "[inlayHints]\nenable = true\n"})
    editor = Editor(tmp_path, settings={"inlayHints.enable": in_editor})
    assert await labels(editor, editor.open("main.tf", TEXT)) == expected


def test_an_invalid_setting(tmp_path):
    editor = Editor(tmp_path, settings={"inlayHints.enable": "yes"})
    assert editor.messages == ["splat-ls: `inlayHints.enable` must be true or false."]


@pytest.mark.parametrize("is_open", [True, False])
@pytest.mark.parametrize(("name", "old"), [("name.tf", "shop"), ("prod.tfvars", "prod")])
async def test_a_change_of_another_file_refreshes_hints(tmp_path, name, old, is_open):
    editor = Editor(tmp_path, options=ON, poll_seconds=0.01)
    file = editor.open("main.tf", TEXT)
    assert await labels(editor, file) == LABELS
    if is_open:
        editor.open(name, FILES[name]).replace(old, "new")
    else:
        write(tmp_path, {name: FILES[name].replace(old, "new")})
    await editor.until(lambda: editor.hint_refreshes)
    assert await labels(editor, file) == [label.replace(old, "new") for label in LABELS]


@pytest.mark.parametrize(
    ("options", "can_refresh", "edited", "refreshes"),
    [(ON, True, "name.tf", 1), (ON, True, "main.tf", 0), (ON, False, "name.tf", 0), (None, True, "name.tf", 0)],
    ids=["needed", "own text", "unsupported", "off"],
)
def test_no_needless_refresh(tmp_path, options, can_refresh, edited, refreshes):
    editor = Editor(tmp_path, options=options, refreshes_hints=can_refresh)
    opened = {"main.tf": editor.open("main.tf", TEXT), "name.tf": editor.open("name.tf", FILES["name.tf"])}
    loop = asyncio.new_event_loop()  # Only for the request. Without a loop, each check is complete at once.
    loop.run_until_complete(labels(editor, opened["main.tf"]))
    loop.close()
    opened[edited].replace("name", "title")
    opened[edited].save()
    assert editor.hint_refreshes == refreshes


@pytest.mark.parametrize("reason", ["edit", "cancel"])
async def test_a_running_request_gives_way(tmp_path, monkeypatch, reason):
    monkeypatch.setattr("splat_ls.server.scheduler.BATCH_SECONDS", 0)
    editor = Editor(tmp_path, options=ON)
    file = editor.open("main.tf", TEXT)
    number = request(editor, file)
    await asyncio.sleep(0)  # The request takes its first step.
    if reason == "edit":
        file.edit((0, 0, "\n"))
    else:
        editor.tell("$/cancelRequest", {"id": number})
    answer = await editor.answer(number)
    assert answer["error"]["code"] == types.LSPErrorCodes.RequestCancelled.value
    assert await labels(editor, file) == LABELS


async def test_hints_wait_for_the_findings_of_an_edit(tmp_path):
    editor = Editor(tmp_path, options={**ON, "diagnostics": {"delay": 200}})
    file = editor.open("main.tf", TEXT)
    file.edit((0, 0, "\n"))
    assert await labels(editor, file) == LABELS
    assert file.checked == file.version


async def test_a_crash_only_costs_one_hint(tmp_path, monkeypatch, caplog):
    broken = Mock(side_effect=[KeyError(), InlayHint(0, "= 3")])
    monkeypatch.setattr("splat_ls.server.hint_requests.inlay_hint", broken)
    editor = Editor(tmp_path, options=ON)
    assert await labels(editor, editor.open("main.tf", TEXT)) == ["= 3"]
    (message,) = editor.messages
    assert message.endswith("main.tf is missing because of an internal error (KeyError).")
    caplog.clear()


async def test_a_crash_between_two_hints_leaves_no_request_unanswered(tmp_path, monkeypatch, caplog):
    monkeypatch.setattr("splat_ls.server.hint_requests._attributes_ending_in", Mock(side_effect=KeyError))
    editor = Editor(tmp_path, options=ON)
    file = editor.open("main.tf", TEXT)
    file.edit((0, 0, "\n"))  # The requests now wait, and run in the background.
    assert await asyncio.gather(labels(editor, file), labels(editor, file)) == [[], []]
    assert editor.messages == ["splat-ls: Inlay hints are missing because of an internal error (KeyError)."]
    caplog.clear()
