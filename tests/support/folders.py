"""Folders with files in them."""

from __future__ import annotations

import re
import shlex
import subprocess
from collections.abc import Mapping
from pathlib import Path

from click.testing import CliRunner

from splat_ls.cli.app import cli


def write(root: Path, files: Mapping[str, str]) -> None:
    for name, text in files.items():
        path = root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text.encode())


def with_lowercase_drive(path: Path) -> Path:
    """Spells Windows' drive letter in lowercase, as the server and VS Code do in URIs."""
    return Path(path.anchor.lower(), *path.parts[1:])


def git(folder: Path, line: str) -> None:
    subprocess.run(["git", *shlex.split(line)], cwd=folder, check=True, capture_output=True)


def check(folder: Path) -> str:
    """Returns all that `splat-ls check` prints for a folder."""
    arguments = ["check", "--format", "concise", str(folder)]
    return CliRunner().invoke(cli, arguments, catch_exceptions=False).output


def findings(folder: Path) -> list[str]:
    """Returns the findings in a folder, such as `main.tf:3 map-splat`."""
    return findings_in(check(folder))


def findings_in(output: str) -> list[str]:
    """Returns the findings in the output of `check --format concise`."""
    rows = re.findall(r"([\w.]+:\d+):\d+: \w+\[([\w-]+)\]", output)
    return [" ".join(row) for row in rows]
