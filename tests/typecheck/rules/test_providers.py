"""Findings that depend on a provider's table, or on blocks that `terraform_data` can't stand in for."""

from __future__ import annotations

import pytest

from tests.support.findings import check, codes

TABLES = """data "aws_route_tables" "all" {}
resource "terraform_data" "route" { for_each = data.aws_route_tables.all.ids }
resource "aws_instance" "web" { count = 2 }
output "ips" { value = aws_instance.web[*].privat_ip }
"""
REQUIRED = 'terraform {\n  required_providers {\n    aws = { version = "~> %s" }\n  }\n}\n'
LOCKED = '#- .terraform.lock.hcl\nprovider "registry.terraform.io/hashicorp/aws" {\n  version = "%s.0"\n}\n'
BLOCKS = """variable "on" { default = false }
resource "aws_eip" "opt" { count = var.on ? 1 : 0 }
resource "aws_eip" "web" { count = 2 }
"""


@pytest.mark.parametrize("pin", [REQUIRED, LOCKED], ids=["constraint", "lock file"])
def test_table_only_applies_to_its_major_version(pin):
    assert codes(TABLES + pin % "6.0") == ["for-each-list", "unknown-attribute"]
    assert codes(TABLES + pin % "3.0") == []


@pytest.mark.parametrize("pin", [REQUIRED, LOCKED], ids=["constraint", "lock file"])
def test_shapes_hold_for_an_older_major_version_but_not_for_a_newer_one(pin):
    text = 'resource "aws_instance" "a" {}\noutput "size" { value = aws_instance.a.root_block_device.volume_size }\n'
    assert codes(text + pin % "3.0") == ["missing-splat"]
    assert codes(text + pin % "99.0") == []


@pytest.mark.parametrize(
    ("constraint", "locked", "expected"),
    [
        (None, None, []),
        (">= 1.40", None, []),
        ("~> 2.0", None, []),
        (">= 1.40", "2.1", []),
        ("~> 1.40", None, ["missing-splat"]),
        (">= 1.40, < 2.0.0", None, ["missing-splat"]),
        (">= 1.40", "1.41", ["missing-splat"]),
    ],
)
def test_a_table_that_is_behind_needs_a_pin(constraint, locked, expected):
    """`pinned_fcv` is a list of blocks in version 1, and an object in version 2."""
    version = f', version = "{constraint}"' if constraint else ""
    text = f"""terraform {{
  required_providers {{
    mongodbatlas = {{ source = "mongodb/mongodbatlas"{version} }}
  }}
}}
data "mongodbatlas_advanced_cluster" "a" {{}}
output "version" {{ value = data.mongodbatlas_advanced_cluster.a.pinned_fcv.version }}
"""
    if locked:
        text += LOCKED.replace("hashicorp/aws", "mongodb/mongodbatlas") % locked
    assert codes(text) == expected


@pytest.mark.parametrize(
    ("block", "expected"),
    [
        ('action "aws_lambda_invoke" "a" { for_each = aws_eip.web[*].domain }', ["for-each-list"]),
        ('action "aws_lambda_invoke" "a" {\n config { payload = aws_eip.opt[0].id }\n}', ["fails-by-default"]),
        ('action "aws_lambda_invoke" "a" {\n count = 0\n config { payload = aws_eip.opt[0].id }\n}', []),
        ('resource "aws_eip" "a" { count = length(assumelistlength(aws_eip.web[*].id, 2, 2)) }', []),
        ('output "a" { value = join(",", [\n aws_eip.web[*].id, # shared\n "a",\n]) }', ["bracketed-splat"]),
    ],
    ids=["action for_each", "action", "action count", "unmodelled function", "comment in brackets"],
)
def test_codes(block, expected):
    assert codes(f"{BLOCKS}{block}\n") == expected


def test_arn_that_is_an_argument_is_known():
    assert not check("""resource "aws_lakeformation_resource" "bucket" {
  count = 2
  arn   = "arn:aws:s3:::bucket-${count.index}"
}
resource "terraform_data" "grant" { for_each = toset(aws_lakeformation_resource.bucket[*].arn) }
""")
