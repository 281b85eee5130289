"""Runs the command line in an empty folder."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from click.testing import CliRunner

from splat_ls.cli.app import cli


@dataclass(frozen=True)
class Ran:
    """What a command has printed, and its exit status."""

    status: int
    out: str
    err: str


class CommandLine:
    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def write(self, files: Mapping[str, str]) -> None:
        for name, text in files.items():
            path = self.folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(text.encode())

    def read(self, name: str) -> str:
        return (self.folder / name).read_bytes().decode()

    def __call__(self, line: str, stdin: str = "") -> Ran:
        """Runs `splat-ls` with the arguments in `line`."""
        result = CliRunner().invoke(cli, line, input=stdin, prog_name="splat-ls", catch_exceptions=False)
        return Ran(result.exit_code, result.stdout, result.stderr)
