"""What an edit changes, and what depends on it."""

from __future__ import annotations

import pytest

from tests.module.support import module_of

MODULE = """\
variable "list" {
  description = "A list"
  type        = list(object({ id = string }))
}
locals {
  ids   = var.list[*].id
  other = 1
}
resource "terraform_data" "a" {
  for_each = toset(local.ids)
  input    = local.other
  tags     = { a = 1 }
}
output "o" {
  value = terraform_data.a
}
"""


@pytest.mark.parametrize(
    ("old", "new", "changed"),
    [
        ("{ a = 1 }", "{ a = 2 }", set()),
        ("A list", "Another list", set()),
        ("variable", "# A comment\n\nvariable", set()),
        ("other = 1", "other = 2", {"local.other"}),
        ("list(object({ id = string }))", "any", {"var.list"}),
        ("for_each", "count", {"terraform_data.a"}),
        ('output "o"', 'output "p"', {"output.o", "output.p"}),
        ("}\nlocals", '}\nvariable "list" {}\nlocals', {"var.list"}),
    ],
)
def test_what_an_edit_changes(old: str, new: str, changed: set[str]) -> None:
    assert old in MODULE
    module = module_of(MODULE)
    edited = module_of(MODULE.replace(old, new, 1))
    assert edited.changed_since(module) == module.changed_since(edited) == changed


def test_what_a_value_depends_on() -> None:
    module = module_of(MODULE)
    for _ in range(2):  # The second time, everything is known.
        _, reads = module.track_dependencies(lambda: module.value("output.o"))
        assert reads >= {"output.o", "terraform_data.a", "local.ids", "local.other", "var.list"}
    assert module.track_dependencies(lambda: module.value("var.gone"))[1] == {"var.gone"}
    assert module.track_dependencies(lambda: module.declaration("local.other"))[1] == {"local.other"}
