from __future__ import annotations

import logging
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.editor import Editor


@pytest.fixture(autouse=True)
def no_errors(caplog: pytest.LogCaptureFixture) -> Iterator[None]:
    """Fails a test in which the server has logged an error, because it goes on after one."""
    yield
    assert not [record.getMessage() for record in caplog.get_records("call") if record.levelno >= logging.ERROR]


@pytest.fixture
def tmp_path(tmp_path):
    """Spells Windows' drive letter in lowercase, as the server and VS Code do in URIs."""
    return Path(tmp_path.anchor.lower(), *tmp_path.parts[1:])


@pytest.fixture
async def editor(tmp_path, monkeypatch):
    """An editor with an event loop, whose author never pauses."""
    monkeypatch.setattr("splat_ls.server.publisher.pause_seconds", lambda _delay: 3600)
    return Editor(tmp_path, options={"diagnostics": {"delay": 1}})
