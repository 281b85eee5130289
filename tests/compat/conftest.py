"""Uses the command line in a copy of `module/`."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.command_line import CommandLine

HERE = Path(__file__).parent


@pytest.fixture
def splat_ls(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> CommandLine:
    monkeypatch.chdir(tmp_path)
    command_line = CommandLine(tmp_path)
    command_line.write({path.name: path.read_text("utf-8") for path in (HERE / "module").iterdir()})
    return command_line
