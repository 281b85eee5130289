"""Modules that `terraform plan` accepts: nothing in them is called a mistake, and no fix breaks them."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner

from splat_ls.cli.app import cli
from tests.support.engine import binary
from tests.support.small_modules import SmallModule, read_modules
from tests.support.terraform import failing_plans, failing_tests, write

MODULES = {f"module-{i}": module for i, module in enumerate(read_modules(Path(__file__).parent / "working"))}
"""The modules by the names of the folders that they're written to."""


def errors_and_warnings(module: SmallModule, folder: Path) -> dict[str, str]:
    """Returns the messages by place and code."""
    write(folder, module.texts)
    printed = CliRunner().invoke(cli, ["check", "--format", "json", str(folder)], catch_exceptions=False)
    found = {}
    for row in json.loads(printed.stdout):
        if row["severity"] in {"error", "warning"}:
            path = Path(row["filename"]).relative_to(folder).as_posix()
            place = module.place(path, row["location"]["row"])
            found[f"{place} {row['code']}"] = f"{row['severity']}: {row['message']}"
    return found


@pytest.mark.parametrize("module", MODULES.values(), ids=str)
def test_no_false_findings(module: SmallModule, tmp_path: Path) -> None:
    found = errors_and_warnings(module, tmp_path)
    expected = set(module.announced())
    assert {place: message for place, message in found.items() if place not in expected} == {}
    assert expected - found.keys() == set()
    assert [place for place, message in found.items() if message.startswith("error")] == []


@pytest.mark.engine
@pytest.mark.parametrize("command", [None, ("fix",), ("fix", "--unsafe")], ids=["as written", "fix", "fix --unsafe"])
def test_plans(tmp_path: Path, command: tuple[str, ...] | None) -> None:
    folder = tmp_path / "modules"
    for name, module in MODULES.items():
        write(folder / name, module.texts)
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
