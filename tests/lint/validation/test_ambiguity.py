"""`--unsafe` doesn't apply a fix that works, but that the author is unlikely to have meant."""

import pytest

from tests.rules.support import check

BLOCKS = """variable "on" { default = false }
variable "zones" { default = ["b", "a"] }
resource "aws_eip" "opt" { count = var.on ? 1 : 0 }
resource "aws_eip" "web" { count = 2 }
resource "aws_eip" "zone" { for_each = toset(var.zones) }
resource "aws_eip" "keyed" { for_each = { for zone in var.zones : zone => zone } }
resource "aws_eip" "switched" { for_each = !var.on ? toset(var.zones) : [] }
"""
UNWANTED = {
    "still falls back": ('output "a" { value = try(abspath(aws_eip.zone[*].id), null) }', "values("),
    "null in a resource": ('resource "aws_nat_gateway" "a" { allocation_id = aws_eip.opt[0].id }', "one("),
    "empty list in a resource": ('resource "aws_lb" "a" { security_groups = [aws_eip.opt[0].id] }', "[*]"),
    "unknown key": ('output "a" { value = (aws_eip.web[*].tags).name }', "[*]"),
    "single fallback": ("locals { a = try(values(aws_eip.zone).id, 0) }", "[*]"),
    "null before a fallback": ('locals { a = try(setsubtract(["a"], var.zones)[0], "a") }', "one("),
    "null before a list": ('locals { a = try(setsubtract([["a"]], [var.zones])[0], []) }', "one("),
    "map in a remote module": ('module "a" {\n source = "a/b/c"\n id = aws_eip.zone.id\n}', "aws_eip"),
    "keys by position": ('resource "aws_eip" "a" { for_each = toset(values(aws_eip.zone)[*].id) }', "for i,"),
    "order of a for": ('output "a" { value = zipmap(var.zones, aws_eip.keyed[*].id) }', "values("),
    "order of a conditional": ('output "a" { value = zipmap(var.zones, aws_eip.switched[*].id) }', "values("),
    "merge into a list": ('output "a" { value = merge(aws_eip.web[*].tags, { a = "b" }) }', "[for"),
    "swapped arguments": ('output "a" { value = contains("a", aws_eip.web[*].id) }', '["a"]'),
}


@pytest.mark.parametrize(("block", "unwanted"), UNWANTED.values(), ids=UNWANTED)
def test_unsafe_fix_keeps_the_intent(block, unwanted):
    (finding,) = check(f"{BLOCKS}{block}\n")
    assert finding.best_fix is None or unwanted not in finding.best_fix.replacement
