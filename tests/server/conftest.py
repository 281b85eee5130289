from __future__ import annotations

import logging
from collections.abc import Iterator

import pytest

from tests.support.editor import Editor
from tests.support.folders import with_lowercase_drive


@pytest.fixture(autouse=True)
def no_errors(caplog: pytest.LogCaptureFixture) -> Iterator[None]:
    """Fails a test in which the server has logged an error, because it goes on after one."""
    yield
    assert not [record.getMessage() for record in caplog.get_records("call") if record.levelno >= logging.ERROR]


@pytest.fixture
def tmp_path(tmp_path):
    return with_lowercase_drive(tmp_path)


@pytest.fixture
async def editor(tmp_path, monkeypatch):
    """An editor with an event loop, whose author never pauses."""
    monkeypatch.setattr("splat_ls.server.publisher.pause_seconds", lambda _delay: 3600)
    return Editor(tmp_path, options={"diagnostics": {"delay": 1}})


@pytest.fixture
async def pausing_editor(tmp_path, monkeypatch):
    """An editor with an event loop, whose author pauses after each edit, but too briefly to abandon a name."""
    monkeypatch.setattr("splat_ls.server.publisher._NAME_WAIT_SECONDS", 3600)
    return Editor(tmp_path, options={"diagnostics": {"delay": 0}})
