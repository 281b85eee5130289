"""Asks Terraform or OpenTofu whether modules plan, many of them at once."""

from __future__ import annotations

import json
import os
import subprocess
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from tests.support.engine import binary


@dataclass(frozen=True, slots=True)
class Problem:
    """`line` is counted from 1, `code` is the code that's to blame."""

    path: str
    line: int
    code: str
    message: str


def write(folder: Path, texts: Mapping[str, str]) -> None:
    for path, text in texts.items():
        file = folder / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, "utf-8", newline="")


def failing_plans(root: Path, names: list[str]) -> dict[str, list[Problem]]:
    """Plans the modules in folders of `root` and returns the problems of those that fail, by name.

    They are planned as children of one module. Some mistakes hide those of other modules, so modules that fail
    are taken out until the rest succeeds.
    """
    found: dict[str, list[Problem]] = {}
    while left := [name for name in names if name not in found]:
        calls = [f'module "m{i}" {{\n  source = "./{name}"\n}}\n' for i, name in enumerate(left)]
        (root / "main.tf").write_text("".join(calls), "utf-8")
        new = _problems(_run(root, "init", "-input=false", "-backend=false", "-json"))
        new = new or _problems(_run(root, "plan", "-input=false", "-lock=false", "-json"))
        if not new:
            break
        found |= new
    return found


def failing_tests(folder: Path) -> str:
    """Runs the tests of the module in a folder and returns what's printed if one fails."""
    _run(folder, "init", "-input=false", "-backend=false")
    done = _run(folder, "test", "-no-color")
    return done.stdout + done.stderr if done.returncode else ""


def _run(folder: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [binary() or "terraform", *arguments],
        cwd=folder,
        capture_output=True,
        encoding="utf-8",
        check=False,
        timeout=300,
        env={**os.environ, "CHECKPOINT_DISABLE": "1", "TF_IN_AUTOMATION": "1"},
    )


def _problems(done: subprocess.CompletedProcess[str]) -> dict[str, list[Problem]]:
    """Returns the errors that a command reports, by the first folder of their paths."""
    found: dict[str, list[Problem]] = defaultdict(list)
    for line in done.stdout.splitlines():
        diagnostic = json.loads(line).get("diagnostic", {}) if line.startswith("{") else {}
        if diagnostic.get("severity") == "error":
            place = diagnostic["range"]
            name, _, path = place["filename"].partition("/")
            found[name].append(
                Problem(
                    path,
                    place["start"]["line"],
                    diagnostic["snippet"]["code"].strip(),
                    f"{diagnostic['summary']}: {diagnostic['detail']}",
                )
            )
    assert found or not done.returncode, (done.stdout + done.stderr)[-3000:]
    return found
