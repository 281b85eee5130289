"""Random modules that the engine accepts: nothing in them is an error, and no fix breaks them."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest
from click.testing import CliRunner

from splat_ls.cli.app import cli
from tests.engine.random_modules import random_modules
from tests.support.engine import SEED, binary
from tests.support.terraform import failing_plans, write


@pytest.mark.engine
def test_random_modules(tmp_path: Path) -> None:
    modules = {f"module-{i}": texts for i, texts in enumerate(random_modules(SEED, count=120))}
    for name, texts in modules.items():
        write(tmp_path / name, texts)
    working = modules.keys() - failing_plans(tmp_path, list(modules)).keys()
    assert len(working) > len(modules) / 3

    checked = CliRunner().invoke(cli, ["check", "--format", "json", str(tmp_path)], catch_exceptions=False)
    errors = [row for row in json.loads(checked.stdout) if row["severity"] == "error"]
    planned = [(row, name) for row in errors if (name := Path(row["filename"]).parent.name) in working]
    false = [(row, name) for row, name in planned if _applies(tmp_path / name)]
    assert [f"{_code(modules[name]['main.tf'])}: {row['code']}: {row['message']}" for row, name in false] == []

    CliRunner().invoke(cli, ["fix", "--unsafe", str(tmp_path)], catch_exceptions=False)
    fixed = {name: (tmp_path / name / "main.tf").read_text("utf-8") for name in working}
    changed = [name for name, text in fixed.items() if text != modules[name]["main.tf"]]
    assert changed
    broken = failing_plans(tmp_path, changed)
    assert [(_code(modules[name]["main.tf"]), _code(fixed[name])) for name in broken] == []


def _applies(folder: Path) -> bool:
    """A mistake may only fail on apply, because a plan skips calls with unknown values: `sum(terraform_data.two)`."""
    subprocess.run([binary(), "init"], cwd=folder, capture_output=True, check=True)
    applied = subprocess.run([binary(), "apply", "-auto-approve"], cwd=folder, capture_output=True, check=False)
    return applied.returncode == 0


def _code(text: str) -> str:
    """Returns the block with the random expression on one line."""
    return " ".join(text.split("\n\n", maxsplit=1)[0].split())
