"""Random programs that plan: they get no error and no `map-splat`, and `fix --unsafe` doesn't break them."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from click.testing import CliRunner

from splat_ls.cli.app import cli
from tests.engine.random_programs import random_programs
from tests.support.engine import SEED
from tests.support.terraform import failing_plans, write


@pytest.mark.engine
def test_random_programs(tmp_path: Path) -> None:
    programs = {f"program-{i}": texts for i, texts in enumerate(random_programs(SEED, count=150))}
    for name, texts in programs.items():
        write(tmp_path / name, texts)
    failing = failing_plans(tmp_path, list(programs))
    working = [name for name in programs if name not in failing]
    assert len(working) > len(programs) / 3
    folders = [str(tmp_path / name) for name in working]

    checked = CliRunner().invoke(cli, ["check", "--format", "json", *folders], catch_exceptions=False)
    false = [row for row in json.loads(checked.stdout) if _is_false(row)]
    assert [f"{row['filename']}:{row['location']['row']}: {row['message']}" for row in false] == []

    CliRunner().invoke(cli, ["fix", "--unsafe", *folders], catch_exceptions=False)
    changed = [name for name in working if _is_changed(tmp_path / name, programs[name])]
    assert changed
    assert failing_plans(tmp_path, changed) == {}


def _is_false(finding: dict) -> bool:
    if finding["code"] == "map-splat":
        return True  # No program has a splat of a map.
    folder = Path(finding["filename"]).parent
    if folder.name == "child" and _has_repeated_call(folder.parent):
        return False  # Without instances, the plan doesn't evaluate the module.
    return finding["severity"] == "error"


def _has_repeated_call(root: Path) -> bool:
    return re.search(r'"\./child"\n +(count|for_each) ', (root / "main.tf").read_text("utf-8")) is not None


def _is_changed(folder: Path, texts: dict[str, str]) -> bool:
    return any((folder / path).read_text("utf-8") != text for path, text in texts.items())
