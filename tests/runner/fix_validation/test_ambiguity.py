"""`--unsafe` doesn't apply a fix that works, but that the author is unlikely to have meant."""

import pytest

from tests.support.findings import check

BLOCKS = """variable "on" { default = false }
variable "zones" { default = ["b", "a"] }
resource "aws_eip" "opt" { count = var.on ? 1 : 0 }
resource "aws_eip" "web" { count = 2 }
resource "aws_eip" "zone" { for_each = toset(var.zones) }
resource "aws_eip" "keyed" { for_each = { for zone in var.zones : zone => zone } }
resource "aws_eip" "switched" { for_each = !var.on ? toset(var.zones) : [] }
"""
ONLY_OFFERED = {
    "null in a resource": ('resource "aws_nat_gateway" "a" { allocation_id = aws_eip.opt[0].id }', "one("),
    "empty list in a resource": ('resource "aws_lb" "a" { security_groups = [aws_eip.opt[0].id] }', "aws_eip.opt[*]"),
    "unknown key": ('output "a" { value = (aws_eip.web[*].tags).name }', "(aws_eip.web[*].tags)[*]"),
    "single fallback": ("locals { a = try(values(aws_eip.zone).id, 0) }", "values(aws_eip.zone)[*]"),
    "null before a fallback": ('locals { a = try(setsubtract(["a"], var.zones)[0], "a") }', "tolist("),
    "null before a list": ('locals { a = try(setsubtract([["a"]], [var.zones])[0], []) }', "tolist("),
    "map in a remote module": ('module "a" {\n source = "a/b/c"\n id = aws_eip.zone.id\n}', "{ for k, o in"),
    "keys by position": ('resource "aws_eip" "a" { for_each = toset(values(aws_eip.zone)[*].id) }', "{ for k, o in"),
    "order of a for": ('output "a" { value = zipmap(var.zones, aws_eip.keyed[*].id) }', "[for zone in var.zones"),
    "order of a conditional": ('output "a" { value = zipmap(var.zones, aws_eip.switched[*].id) }', "[for k in (!"),
    "merge into a list": ('output "a" { value = merge(aws_eip.web[*].tags, { a = "b" }) }', "merge(aws_eip.web"),
    "swapped arguments": ('output "a" { value = contains("a", aws_eip.web[*].id) }', '["a"]'),
}
"""Each block, and the start of the first entry in its menu."""


@pytest.mark.parametrize(("block", "offered"), ONLY_OFFERED.values(), ids=ONLY_OFFERED)
def test_a_doubtful_fix_is_offered_but_not_applied(block, offered):
    (finding,) = check(f"{BLOCKS}{block}\n")
    assert finding.menu[0].replacement.startswith(offered)
    assert finding.best_fix is None


def test_no_advice_is_given_after_which_the_fallback_still_wins():
    (finding,) = check(BLOCKS + 'output "a" { value = try(abspath(aws_eip.zone[*].id), null) }\n')
    assert finding.advice is None
    assert [fix.remark for fix in finding.menu] == ["needs a second fix"]
    (finding,) = check(BLOCKS + 'output "a" { value = try(length(aws_eip.zone[*].id), null) }\n')
    assert finding.replacement == "values(aws_eip.zone)[*].id"
