"""The request that follows a cursor move doesn't wait for the check of the file."""

from __future__ import annotations

import asyncio
from threading import Event

import pytest
from lsprotocol.types import LSPErrorCodes

from splat_ls.rules import RULES
from tests.server.reference_updates import AUTOMATIC, BLOCK, IDS, IPS, RESOLVING, TITLE
from tests.support.editor import Editor
from tests.support.folders import write
from tests.support.recorder import Recorder

LOCALS = "locals {\n  a = var.a[*].id\n  b = var.b.*.id\n  c = var.c.*.id\n}\n"


@pytest.fixture
def recorder(monkeypatch):
    """Records the checked attributes. The background check stops at its first step, until a test awaits something."""
    recorder = Recorder()
    monkeypatch.setattr("splat_ls.server.file.RULES", [*RULES, recorder])
    monkeypatch.setattr("splat_ls.server.scheduler.BATCH_SECONDS", 0)
    return recorder


def titles(file, code):
    return [action["title"] for action in file.actions(file.text.index(code), triggerKind=AUTOMATIC)]


async def test_only_the_selected_attribute_is_checked(tmp_path, recorder):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", LOCALS)
    (title,) = titles(file, "[*]")
    assert title.startswith("Convert to a `for`")
    assert recorder.checked == ["a = var.a[*].id"]
    await editor.until(lambda: editor.published)
    assert file.codes == ["legacy-splat", "legacy-splat"]


@pytest.mark.usefixtures("recorder")
async def test_an_action_still_covers_the_other_findings(tmp_path):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", LOCALS)
    assert "Replace all 2 legacy splats in this file" in titles(file, ".*")
    await editor.until(lambda: editor.published)
    assert file.codes == ["legacy-splat", "legacy-splat"]


@pytest.mark.parametrize("cursor", ["resource", "[*]"])
async def test_only_the_references_to_a_block_are_checked_in_other_files(tmp_path, recorder, cursor):
    write(tmp_path, {"outputs.tf": IPS + LOCALS})
    file = Editor(tmp_path, text_document=RESOLVING).open("main.tf", BLOCK + IDS)
    assert TITLE in titles(file, cursor)
    assert "a = var.a[*].id" not in recorder.checked


@pytest.fixture
def request_actions(tmp_path, monkeypatch):
    """Requests actions while another message waits. Returns the editor, the file and the request's ID."""
    message_waits = Event()
    monkeypatch.setattr("splat_ls.server.scheduler.BATCH_SECONDS", 0)

    async def request(**context):
        editor = Editor(tmp_path, message_waits=message_waits)
        file = editor.open("main.tf", LOCALS)
        cursor = LOCALS.index(".*")
        params = {"textDocument": {"uri": file.uri}, "range": file.range(cursor, cursor)}
        message_waits.set()
        number = editor.request("textDocument/codeAction", {**params, "context": {"diagnostics": [], **context}})
        await asyncio.sleep(0)
        message_waits.clear()
        return editor, file, number

    return request


async def test_a_light_bulb_gives_way_to_a_hover(request_actions, recorder):
    editor, file, number = await request_actions(triggerKind=AUTOMATIC)
    assert file.ask("hover", LOCALS.index("*"))
    assert "c = var.c.*.id" not in recorder.checked
    answer = await editor.answer(number)
    assert "Replace all 2 legacy splats in this file" in [action["title"] for action in answer["result"]]


@pytest.mark.parametrize(
    ("context", "has_actions"),
    [({"triggerKind": AUTOMATIC}, False), ({"triggerKind": AUTOMATIC, "only": ["source.fixAll"]}, True), ({}, True)],
)
async def test_an_edit_only_overtakes_a_light_bulb(request_actions, context, has_actions):
    editor, file, number = await request_actions(**context)
    file.replace("var.b", "var.x")
    assert bool((await editor.answer(number))["result"]) == has_actions


async def test_a_light_bulb_can_be_cancelled(request_actions):
    editor, file, number = await request_actions(triggerKind=AUTOMATIC)
    editor.tell("$/cancelRequest", {"id": number})
    assert (await editor.answer(number))["error"]["code"] == LSPErrorCodes.RequestCancelled
    await editor.until(lambda: file.codes)


@pytest.mark.parametrize("is_in_other_file", [False, True])
async def test_a_newer_light_bulb_replaces_one_that_waits_in_its_file(request_actions, is_in_other_file):
    editor, file, older = await request_actions(triggerKind=AUTOMATIC)
    if is_in_other_file:
        file = editor.open("other/main.tf", LOCALS)
    cursor = LOCALS.index("*")
    params = {"textDocument": {"uri": file.uri}, "range": file.range(cursor, cursor)}
    newer = editor.request(
        "textDocument/codeAction", {**params, "context": {"diagnostics": [], "triggerKind": AUTOMATIC}}
    )
    assert (await editor.answer(newer))["result"]
    assert bool((await editor.answer(older))["result"]) is is_in_other_file
