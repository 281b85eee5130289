"""Modules that `terraform plan` refuses. Comments say what's found and what helps:

- `# becomes CODE`: what `fix --unsafe` makes of the value. If there's nothing else, the module plans afterwards.
- `# advised CODE`: the same, for a fix that only the author applies.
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

MARK = re.compile(r" # (becomes .+|advised .+|reported|silent: .+)$")


def run(*arguments):
    return CliRunner().invoke(cli, arguments, catch_exceptions=False).stdout


def marks_of(module):
    """Returns the marks in a module's comments, by place."""
    return {
        module.place(path, number): mark[1]
        for path, text in module.texts.items()
        for number, line in enumerate(text.split("\n"), 1)
        if (mark := MARK.search(line))
    }


def follow_advice(module, folder):
    """Applies the first fix of the lines that are marked as `advised`, once `fix --unsafe` has left them."""
    marks = marks_of(module)
    done = []  # Two findings may have the same fix.
    for row in reversed(json.loads(run("check", "--format", "json", str(folder)))):
        file = Path(row["filename"])
        place = module.place(file.relative_to(folder).as_posix(), row["location"]["row"])
        if row["fix"] and marks.get(place, "").startswith("advised") and (place, row["fix"]["edits"]) not in done:
            done.append((place, row["fix"]["edits"]))
            lines = file.read_text("utf-8").split("\n")
            for edit in reversed(row["fix"]["edits"]):
                start, end = edit["location"], edit["end_location"]
                line = lines[start["row"] - 1]
                lines[start["row"] - 1] = line[: start["column"] - 1] + edit["content"] + line[end["column"] - 1 :]
            file.write_text("\n".join(lines), "utf-8")


def changes(module, folder, texts, mark):
    """Returns a mark with the new value for each line that's no longer as in `texts`, by place."""
    found = {}
    for path, text in texts.items():
        fixed = (folder / path).read_text("utf-8")
        for number, (before, after) in enumerate(zip(text.split("\n"), fixed.split("\n"), strict=True), 1):
            if before != after:
                value = MARK.sub("", after).partition("=")[2].strip()
                found[module.place(path, number)] = f"{mark} {value}"
    return found


def check_and_fix(module, folder):
    """Returns the mark that each line with a finding or a fix should have, by place."""
    write(folder, module.texts)
    found = {}
    for row in json.loads(run("check", "--format", "json", str(folder))):
        path = Path(row["filename"]).relative_to(folder).as_posix()
        found[module.place(path, row["location"]["row"])] = "reported"
    run("fix", "--unsafe", str(folder))
    found |= changes(module, folder, module.texts, "becomes")
    fixed = {path: (folder / path).read_text("utf-8") for path in module.texts}
    follow_advice(module, folder)
    return found | changes(module, folder, fixed, "advised")


@pytest.mark.parametrize("module", MODULES.values(), ids=str)
def test_findings(module, tmp_path):
    marks = marks_of(module)
    assert marks
    expected = {place: mark for place, mark in marks.items() if not mark.startswith("silent")}
    assert check_and_fix(module, tmp_path) == expected


@pytest.mark.engine
def test_plans(tmp_path):
    names = [name for name, module in MODULES.items() if module.runs_on(binary())]
    for name in names:
        write(tmp_path / "written" / name, MODULES[name].texts)
        write(tmp_path / "fixed" / name, MODULES[name].texts)
    assert set(names) - failing_plans(tmp_path / "written", names).keys() == set()

    run("fix", "--unsafe", str(tmp_path / "fixed"))
    for name in names:
        follow_advice(MODULES[name], tmp_path / "fixed" / name)
    still_failing = {str(MODULES[name]) for name in failing_plans(tmp_path / "fixed", names)}
    assert still_failing == {
        str(MODULES[name])
        for name in names
        if not all(mark.startswith(("becomes", "advised")) for mark in marks_of(MODULES[name]).values())
    }
