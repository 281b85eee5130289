"""The README's table of splats is true, and its animation is small."""

import re
from pathlib import Path

import pytest
from click.testing import CliRunner

from splat_ls.cli.app import cli

ROOT = Path(__file__).parents[2]
FORMS = re.findall(r"(?m)^\| `(.+?)` \| `(.+?)` \|", (ROOT / "README.md").read_text("utf-8"))
MODULE = """
variable "hosts" { type = list(object({ name = string, ips = list(string) })) }
variable "site" { type = object({ index = string }) }
variable "users" { type = map(object({ id = string })) }
"""


@pytest.mark.parametrize(("splat", "loop"), FORMS)
def test_splat_forms(tmp_path, monkeypatch, splat, loop):
    monkeypatch.chdir(tmp_path)
    Path("main.tf").write_text(MODULE)
    assert loop in CliRunner().invoke(cli, ["explain", splat]).stdout


def test_size_of_the_animation():
    assert (ROOT / "docs" / "images" / "tour.gif").stat().st_size < 500_000
