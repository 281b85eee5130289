"""Modules that `terraform plan` refuses. Comments say what's found and what helps:

- `# becomes CODE`: what `fix --unsafe` makes of the value. If there's nothing else, the module plans afterwards.
- `# reported`: the author has to decide.
- `# silent: REASON`: nothing is reported, though the code fails.
"""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from click.testing import CliRunner

from splat_ls.cli.app import cli
from tests.support.engine import binary
from tests.support.small_modules import read_modules
from tests.support.terraform import failing_plans, write

MODULES = {f"module-{i}": module for i, module in enumerate(read_modules(Path(__file__).parent / "failing"))}
"""The modules by the names of the folders that they're written to."""

MARK = re.compile(r" # (becomes .+|reported|silent: .+)$")


@pytest.fixture(scope="module")
def answers(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, dict[str, str]]:
    """The folder of the fixed modules, and what became of each line that has a finding, by its place."""
    folder = tmp_path_factory.mktemp("failing")
    run = CliRunner()
    found = {}
    for name, module in MODULES.items():
        write(folder / name, module.texts)
    for row in json.loads(run.invoke(cli, ["check", "--format", "json", str(folder)], catch_exceptions=False).stdout):
        name, path = Path(row["filename"]).relative_to(folder).as_posix().split("/", 1)
        found[MODULES[name].place(path, row["location"]["row"])] = "reported"
    run.invoke(cli, ["fix", "--unsafe", str(folder)], catch_exceptions=False)
    for name, module in MODULES.items():
        for path, text in module.texts.items():
            new = (folder / name / path).read_text("utf-8").split("\n")
            for number, (before, after) in enumerate(zip(text.split("\n"), new, strict=True), 1):
                if before != after:
                    value = MARK.sub("", after).partition("=")[2].strip()
                    found[module.place(path, number)] = f"becomes {value}"
    return folder, found


@pytest.mark.parametrize("name", MODULES, ids=lambda name: str(MODULES[name]))
def test_findings(name: str, answers: tuple[Path, dict[str, str]]) -> None:
    module = MODULES[name]
    found = answers[1]
    places = {
        module.place(path, n): line for path, text in module.texts.items() for n, line in enumerate(text.split("\n"), 1)
    }
    marks = {place: mark[1] for place, line in places.items() if (mark := MARK.search(line))}
    assert marks
    assert {place: found[place] for place in places if place in found} == {
        place: mark for place, mark in marks.items() if not mark.startswith("silent")
    }


@pytest.mark.engine
def test_plans(tmp_path: Path, answers: tuple[Path, dict[str, str]]) -> None:
    for name, module in MODULES.items():
        write(tmp_path / name, module.texts)
    names = [name for name, module in MODULES.items() if module.runs_on(binary())]
    assert set(names) - failing_plans(tmp_path, names).keys() == set()
    left = {str(MODULES[name]) for name in failing_plans(answers[0], names)}
    assert left == {
        str(module)
        for module in map(MODULES.get, names)
        if any(re.search(r" # (reported|silent: .+)$", text, re.MULTILINE) for text in module.texts.values())
    }
