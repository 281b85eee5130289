"""An attribute that's read from a map instead of its element."""

import pytest

from tests.support.findings import findings_of

MODULE = """
variable "sites" { type = map(object({ name = string, disk = object({ size = number }) })) }
variable "vm" { type = object({ disk = object({ size = number }) }) }
locals {
  pools = { a = { size = 1 }, b = { size = 2 } }
  mixed = { a = { size = 1 }, b = { name = "b" } }
  named = { name = { name = "a" } }
}
resource "aws_instance" "web" {
  for_each = var.sites
  ami      = %s
}
"""


@pytest.mark.parametrize(
    ("value", "message"),
    [
        ("var.sites.name", "`var.sites` is a map, so it needs a key before `name`: use `each.value.name`"),
        ("var.sites.disk.size", "`var.sites` is a map, so it needs a key before `disk`: use `each.value.disk.size`"),
        ("local.pools.size", "`local.pools` is a map, so it needs a key before `size`"),
        ("var.sites.name.nmae", "`var.sites.name` has no `nmae`: use `var.sites.name.name`"),
        ("var.sites.eu", "`ami` takes a string, not an object"),
        ("local.named.name", "`ami` takes a string, not an object"),
        ("local.mixed.size", "`local.mixed` has no `size`"),
        ("var.vm.size", "`var.vm` has no `size`"),
    ],
)
def test_message(value, message):
    ((_, finding),) = findings_of({"main.tf": MODULE % value})
    assert finding.full_message == message
