"""Asks Terraform or OpenTofu for the values of many expressions at once."""

from __future__ import annotations

import base64
import json
import os
import shutil
import subprocess
from collections.abc import Sequence
from decimal import Decimal
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.support.answer import Answer, read_type

SEED = int(os.environ.get("SPLAT_LS_SEED", "1"))
"""The seed of the random engine tests. They have to pass with any."""


@cache
def binary() -> str | None:
    """Returns the engine's command: SPLAT_LS_ENGINE, or else the one that's installed, if any."""
    return os.environ.get("SPLAT_LS_ENGINE") or shutil.which("tofu") or shutil.which("terraform")


def ask(expressions: Sequence[str], locals_text: str = "") -> list[Answer]:
    """Returns the engine's answers. `locals_text` is the body of a `locals` block that the expressions can refer to.

    They must not refer to anything else or call unknown functions: then all of them fail.
    """
    asked = ",\n".join(
        f"{{ ok = can({each}), value = try({each}, null), sensitive = try(issensitive({each}), false) }}"
        for each in expressions
    )
    with TemporaryDirectory() as folder:
        Path(folder, "main.tf").write_text(f"locals {{\n{locals_text}\nasked = [\n{asked}\n]\n}}\n", "utf-8")
        types = read_type(_print(folder, "type(local.asked)"))[1]
        data = _print(folder, "base64encode(nonsensitive(jsonencode(local.asked)))")
    rows = json.loads(base64.b64decode(data.strip('"\n')), parse_float=Decimal)
    return [
        Answer(None, type_[1]["value"], row["value"], row["sensitive"]) if row["ok"] else Answer("It fails")
        for type_, row in zip(types, rows, strict=True)
    ]


def _print(folder: str, expression: str) -> str:
    """Returns what the console prints for one expression. It only prints the last of several."""
    done = subprocess.run(
        [binary() or "terraform", "console", "-no-color"],
        input=f"{expression}\n",
        cwd=folder,
        capture_output=True,
        text=True,
        encoding="utf-8",
        check=False,
        timeout=120,
        env={**os.environ, "CHECKPOINT_DISABLE": "1"},
    )
    assert done.returncode == 0, done.stderr[-3000:]
    return done.stdout
