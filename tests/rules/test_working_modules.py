"""Modules that `terraform plan` accepts: nothing in them is called a mistake, and no fix breaks them."""

from __future__ import annotations

import json
import shutil
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner

from splat_ls.cli.app import cli
from tests.support.engine import binary
from tests.support.small_modules import read_modules
from tests.support.terraform import failing_plans, failing_tests, write

MODULES = {f"module-{i}": module for i, module in enumerate(read_modules(Path(__file__).parent / "working"))}
"""The modules by the names of the folders that they're written to."""


@pytest.fixture(scope="module")
def written(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("working")
    for name, module in MODULES.items():
        write(folder / name, module.texts)
    return folder


@pytest.fixture(scope="module")
def serious(written: Path) -> dict[str, dict[str, str]]:
    """Errors and warnings by folder: the place and code of each, and its message."""
    printed = CliRunner().invoke(cli, ["check", "--format", "json", str(written)], catch_exceptions=False)
    found: dict[str, dict[str, str]] = defaultdict(dict)
    for row in json.loads(printed.stdout):
        name, path = Path(row["filename"]).relative_to(written).as_posix().split("/", 1)
        if row["severity"] in {"error", "warning"}:
            found[name][f"{MODULES[name].place(path, row['location']['row'])} {row['code']}"] = (
                f"{row['severity']}: {row['message']}"
            )
    return found


@pytest.mark.parametrize("name", MODULES, ids=lambda name: str(MODULES[name]))
def test_no_false_findings(name: str, serious: dict[str, dict[str, str]]) -> None:
    found = serious.get(name, {})
    expected = set(MODULES[name].announced())
    assert {place: message for place, message in found.items() if place not in expected} == {}
    assert expected - found.keys() == set()
    assert [place for place, message in found.items() if message.startswith("error")] == []


@pytest.mark.engine
@pytest.mark.parametrize("command", [None, ("fix",), ("fix", "--unsafe")], ids=["as written", "fix", "fix --unsafe"])
def test_plans(written: Path, tmp_path: Path, command: tuple[str, ...] | None) -> None:
    folder = tmp_path / "modules"
    shutil.copytree(written, folder)
    names = list(MODULES)
    if command:
        CliRunner().invoke(cli, [*command, str(folder)], catch_exceptions=False)
        names = [
            name
            for name, module in MODULES.items()
            if any((folder / name / path).read_text("utf-8") != text for path, text in module.texts.items())
        ]
        assert names
    problems = "\n".join(_problems(folder, [name for name in names if MODULES[name].runs_on(binary())]))
    assert not problems, problems


def _problems(folder: Path, names: list[str]) -> Iterator[str]:
    """Yields what's wrong in the modules that fail."""
    plans = [name for name in names if not MODULES[name].has_tests]
    for name, problems in failing_plans(folder, plans).items():
        for problem in problems:
            yield f"{MODULES[name].place(problem.path, problem.line)}: {problem.code}: {problem.message}"
    for name in names:
        if MODULES[name].has_tests and (printed := failing_tests(folder / name)):
            yield f"{MODULES[name]}: {printed}"
