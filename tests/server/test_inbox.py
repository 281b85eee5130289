"""The check gives way to a request until its answer is sent, and still finishes."""

from __future__ import annotations

import asyncio
from threading import Event

import pytest

from splat_ls.rules import RULES
from tests.server.reference_updates import AUTOMATIC
from tests.support.editor import Editor, checked
from tests.support.recorder import Recorder

SPLAT = 'output "ids" { value = var.hosts.*.id }\n'
LOCALS = "locals {\n" + "".join(f"  l{number} = abs({number})\n" for number in range(30)) + "}\n"
REQUESTS = {
    "light bulb": ("codeAction", {"context": {"diagnostics": [], "triggerKind": AUTOMATIC}}),
    "menu": ("codeAction", {"context": {"diagnostics": []}}),
    "fix all": ("codeAction", {"context": {"diagnostics": [], "only": ["source.fixAll"]}}),
    "hover": ("hover", {}),
    "completion": ("completion", {}),
    "inlay hints": ("inlayHint", {}),
}


@pytest.fixture(autouse=True)
def recorder(monkeypatch):
    """Records the checked attributes. The check is ready for one step in each iteration of the event loop."""
    recorder = Recorder()
    monkeypatch.setattr("splat_ls.server.file.RULES", [*RULES, recorder])
    monkeypatch.setattr("splat_ls.server.scheduler.BATCH_SECONDS", 0)
    monkeypatch.setattr("splat_ls.server.scheduler._PAUSE_SECONDS", 0)
    return recorder


def request(editor, file, kind):
    method, params = REQUESTS[kind]
    cursor = file.text.index("*")
    place = {"textDocument": {"uri": file.uri}, "position": file.position(cursor), "range": file.range(cursor, cursor)}
    return editor.request(f"textDocument/{method}", {**place, **params})


@pytest.mark.parametrize("kind", REQUESTS)
async def test_nothing_else_is_checked_between_a_request_and_its_answer(tmp_path, monkeypatch, recorder, kind):
    monkeypatch.setattr("splat_ls.server.scheduler._MAX_PAUSE_SECONDS", 3600)
    editor = Editor(tmp_path, message_waits=Event())
    file = editor.open("a/main.tf", SPLAT)
    await checked(editor, file)
    other = editor.open("b/main.tf", LOCALS)
    recorder.checked.clear()
    checked_before_answer = []
    editor.on_answer = lambda: checked_before_answer.extend(recorder.checked)

    assert "result" in await editor.answer(request(editor, file, kind))
    assert not [code for code in checked_before_answer if code in LOCALS]
    await checked(editor, other)
    assert "l29" in recorder.checked[-1]


async def test_inlay_hints_do_not_hold_up_the_check_that_they_wait_for(tmp_path, monkeypatch):
    monkeypatch.setattr("splat_ls.server.scheduler._MAX_PAUSE_SECONDS", 3600)
    editor = Editor(tmp_path, options={"inlayHints": {"enable": True}}, message_waits=Event())
    file = editor.open("main.tf", SPLAT + LOCALS)
    file.replace("hosts", "sites")
    assert "result" in await editor.answer(request(editor, file, "inlay hints"))
    assert file.checked == file.version


async def test_a_stream_of_requests_does_not_starve_the_check(tmp_path, monkeypatch):
    monkeypatch.setattr("splat_ls.server.scheduler._MAX_PAUSE_SECONDS", 0)
    message_waits = Event()
    message_waits.set()
    editor = Editor(tmp_path, message_waits=message_waits)
    file = editor.open("a/main.tf", SPLAT)
    other = editor.open("b/main.tf", SPLAT)

    async def ask_until_checked():
        while not other.codes:
            await editor.answer(request(editor, file, "menu"))

    await asyncio.wait_for(ask_until_checked(), 60)
    assert other.codes == ["legacy-splat"]


async def test_a_ready_answer_is_sent_before_the_check_goes_on_even_after_a_long_pause(tmp_path, monkeypatch, recorder):
    monkeypatch.setattr("splat_ls.server.scheduler._MAX_PAUSE_SECONDS", 0)
    monkeypatch.setattr("splat_ls.server.scheduler._PROMPT_RESTARTS", 0)
    monkeypatch.setattr("splat_ls.server.scheduler._FIRST_GRACE_SECONDS", 3600)
    editor = Editor(tmp_path, message_waits=Event())
    file = editor.open("a/main.tf", SPLAT)
    await checked(editor, file)
    other = editor.open("b/main.tf", LOCALS)
    while not any(code in LOCALS for code in recorder.checked):  # noqa: ASYNC110 (The check sends no message yet.)
        await asyncio.sleep(0)
    checked_before_answer = []
    editor.on_answer = lambda: checked_before_answer.extend(recorder.checked)

    await editor.answer(request(editor, file, "menu"))
    assert checked_before_answer[-1] in SPLAT  # The menu itself checks the splat, to get all of its fixes.
    await checked(editor, other)
    assert "l29" in recorder.checked[-1]


async def test_two_light_bulbs_do_not_wait_for_each_other(tmp_path, monkeypatch):
    monkeypatch.setattr("splat_ls.server.scheduler._MAX_PAUSE_SECONDS", 3600)
    editor = Editor(tmp_path, message_waits=Event())
    files = [editor.open(name, SPLAT) for name in ("a/main.tf", "b/main.tf")]
    for number in [request(editor, file, "light bulb") for file in files]:
        assert (await editor.answer(number))["result"]
