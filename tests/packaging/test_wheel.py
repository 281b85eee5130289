"""The package works where there's no checkout."""

from __future__ import annotations

import os
import subprocess
import venv
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
WITH_STORED_TABLES = """
from splat_ls.terraform.schemas import table
from splat_ls.hcl.syntax import parser
from splat_ls.base.packaged import read_packaged
del parser.build_tables
assert parser.parse_expression("x[*].a")
assert table.resource_schema("resource", "aws_instance", major=6).known_attributes
assert b"MPL-2.0" in read_packaged("terraform", "schemas", "README.md")
"""


@pytest.mark.packaging
def test_the_wheel_works_in_a_new_environment(tmp_path: Path) -> None:
    venv.create(tmp_path / "venv", with_pip=True)
    (tmp_path / "main.tf").write_text("locals {\n  ids = var.hosts.*.id\n}\n")
    run(tmp_path, "pip", "install", "--quiet", "--disable-pip-version-check", str(ROOT))
    assert run(tmp_path, "splat-ls", "check", "--exit-zero").startswith("main.tf:2:9: information[legacy-splat]")
    run(tmp_path, "python", "-c", WITH_STORED_TABLES)


def run(folder: Path, program: str, *arguments: str) -> str:
    """Runs a program of the new environment. Nothing leads it to this checkout."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
    command = [str(folder / "venv" / "bin" / program), *arguments]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=True).stdout
