"""The pre-filter only skips literals, and a comment changes no finding."""

from __future__ import annotations

import pytest

from tests.support.findings import codes

MODULE = """
variable "names" { type = list(string) }
variable "stage" { type = string }
resource "aws_instance" "web" {
  %s
}
#- terraform.tfvars
stage = null
"""


@pytest.mark.parametrize("comment", ["", " # note", " // {note}", " /* note */"])
@pytest.mark.parametrize(
    ("argument", "expected"),
    [
        ("ami = var.names", ["type-mismatch"]),
        ('ami = "${var.names}"', ["type-mismatch"]),
        ('ami = "web-${var.names}"', ["type-mismatch"]),
        ('ami = "web-${var.stage}"', ["fails-by-default"]),
        ('ami = ["${var.stage}"]', ["type-mismatch"]),
        ('tags = "web-${terraform.workspace}"', ["type-mismatch"]),
        ("for_each = []", ["for-each-list"]),
        ("count = null", ["type-mismatch"]),
        ("ami = var.stage", []),
        # These are left to `validate`.
        ('ami = ["a"]', []),
        ('ami = [\n"a", # first\n/* second */ "b",\n]', []),
        ("ami = /* none */ { /* yet */ }", []),
        ('tags = "a"', []),
    ],
)
def test_findings_with_and_without_a_comment(argument, expected, comment):
    assert codes(MODULE % (argument + comment)) == expected
