"""The spaces around a heredoc's closing word are those that the engines accept."""

import subprocess

import pytest

from tests.support.engine import binary
from tests.support.findings import codes

ACCEPTED = " \t\v\f\x85\u00a0\u1680\u2003\u2028\u202f\u3000"
REFUSED = "\x1c\x1f\u200b\ufeff"
CLOSING_LINES = [
    (line.format(space), space in ACCEPTED) for space in ACCEPTED + REFUSED for line in ("{}EOT", "  EOT{}")
]


def module_with(closing_line):
    return f"locals {{\n  a = <<-EOT\n  text ${{1}}\n{closing_line}\n  b = var.hosts.*.id\n}}\n"


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
@pytest.mark.parametrize(("line", "is_valid"), CLOSING_LINES)
def test_the_code_after_a_valid_closing_line_is_checked(line, is_valid, newline):
    first, *_ = codes(module_with(line).replace("\n", newline))
    assert first == ("legacy-splat" if is_valid else "syntax-error")


@pytest.mark.engine
@pytest.mark.parametrize(("line", "is_valid"), CLOSING_LINES)
def test_the_engine_agrees(line, is_valid):
    ran = subprocess.run([binary(), "fmt", "-"], input=module_with(line).encode(), capture_output=True, check=False)
    assert (ran.returncode == 0) == is_valid


@pytest.mark.parametrize("line", ["EOT", "EOT\u00a0"])
def test_no_space_may_follow_the_opening_word(line):
    assert "syntax-error" in codes(f"locals {{\n  a = <<EOT\u00a0\n  text\n{line}\n}}\n")


def test_a_broken_entry_with_a_heredoc_only_costs_itself():
    text = "locals {\n  a = {\n    b = 1 <<EOT\ntext\n\u00a0EOT\n    c = var.hosts.*.id\n  }\n}\n"
    assert codes(text) == ["syntax-error", "legacy-splat"]
