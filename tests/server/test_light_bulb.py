"""The request that follows a cursor move doesn't wait for the check of the file."""

from __future__ import annotations

import pytest

from splat_ls.rules import RULES
from tests.server.test_cache import Recorder
from tests.server.test_resolve import AUTOMATIC, BLOCK, IDS, IPS, RESOLVING, TITLE
from tests.support.editor import Editor
from tests.support.folders import write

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
