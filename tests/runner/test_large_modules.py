"""Large and deep modules get their findings, or a warning that says what wasn't checked."""

from __future__ import annotations

import re

import pytest
from click.testing import CliRunner

from splat_ls.cli.app import cli
from tests.support.terraform import write

LIST = 'resource "terraform_data" "a" {{ for_each = {} }}\n'
COUNT = 'resource "terraform_data" "a" {{ count = {0} }}\noutput "o" {{ value = terraform_data.a[{0}].id }}\n'


def square(size):
    return {
        "main.tf": LIST.format(f"flatten([for a in range({size}) : [for b in range({size}) : {{ a = a, b = b }}]])")
    }


def chain(length):
    lines = "".join(f"l{number} = concat(local.l{number + 1}, [])\n" for number in range(length))
    return {"main.tf": LIST.format("local.l0") + f'locals {{\n{lines}l{length} = ["a"]\n}}\n'}


def nested(depth):
    call = 'module "m" {{\n  source = "./m"\n  ids = {}\n}}\n'
    files = {"m/" * level + "main.tf": 'variable "ids" {}\n' + call.format("var.ids") for level in range(1, depth)}
    files["m/" * depth + "main.tf"] = 'variable "ids" {}\n' + LIST.format("toset(var.ids)")
    return {**files, "main.tf": 'resource "terraform_data" "x" { count = 2 }\n' + call.format("terraform_data.x[*].id")}


@pytest.mark.parametrize(
    ("files", "codes", "warning"),
    [
        (square(50), ["for-each-list"], ""),
        (square(1000), ["for-each-list"], "main.tf:1: This value is very large, so only its types are checked"),
        ({"main.tf": COUNT.format(5000)}, ["wrong-instance-key"], ""),
        ({"main.tf": COUNT.format(5001)}, [], "main.tf:2: This value is very large"),
        (chain(500), ["for-each-list"], ""),
        (nested(20), ["for-each-unknown"], ""),
        ({"main.tf": f'output "o" {{ value = length(var.x[*]){" + 1" * 1000} }}\n'}, [], "too deeply nested"),
    ],
)
def test_limits(tmp_path, files, codes, warning):
    write(tmp_path, files)
    result = CliRunner().invoke(cli, ["check", "--format", "concise", str(tmp_path)], catch_exceptions=False)
    assert re.findall(r"(?:error|warning)\[([\w-]+)\]", result.output) == codes
    assert warning in result.output if warning else "checked" not in result.output
