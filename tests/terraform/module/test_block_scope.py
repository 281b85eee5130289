"""What the blocks around an expression give names to."""

from __future__ import annotations

import pytest

from splat_ls.terraform.semantic.context import AttributeContext
from tests.support.modules import module_of
from tests.support.type_text import type_text

VARIABLES = """\
variable "servers" {
  type = map(object({ ports = list(number), tag = string }))
}
variable "names" {
  type = set(string)
}
variable "rules" {
  type = list(object({ ports = list(object({ from = number })) }))
}
variable "any" {}
"""


def type_at(text: str, **more: str) -> str:
    """Returns the type of the attribute after `$0`."""
    text = VARIABLES + text
    module = module_of({"main.tf": text.replace("$0", ""), **{f"{name}.tf": each for name, each in more.items()}})
    found = module.files["main.tf"].attribute_at(text.index("$0"))
    assert found
    _, placed = found
    assert placed.attribute.value
    return type_text(AttributeContext.of(module, placed).inference.value.type)


@pytest.mark.parametrize(
    ("arguments", "expression", "expected"),
    [
        ("for_each = var.servers", "each.value.ports", "list(number)"),
        ("for_each = var.servers", "each.key", "string"),
        ("for_each = var.names", "each.value", "string"),
        ("for_each = var.names", "each.key", "string"),
        ("for_each = var.any", "each.key", "string"),
        ("for_each = var.any", "each.value", "unknown"),
        ("for_each =", "each.value", "unknown"),
        ("count = 2", "count.index", "number"),
        ("count = 2", "each.key", "unknown"),
        ("", "count.index", "unknown"),
        ("", "self.id", "unknown"),
    ],
)
@pytest.mark.parametrize("header", ['resource "aws_vpc" "v"', 'data "aws_vpc" "v"', 'module "m"'])
def test_each_and_count(header: str, arguments: str, expression: str, expected: str) -> None:
    assert type_at(f"{header} {{\n  {arguments}\n  $0x = {expression}\n}}\n") == expected


def test_blocks_that_declare_nothing_can_have_each() -> None:
    assert type_at("import {\n  for_each = var.servers\n  $0id = each.value.tag\n}\n") == "string"


def test_override_files_decide_what_each_is() -> None:
    resource = 'resource "aws_vpc" "v" {\n  for_each = FOR_EACH\n  $0x = each.value.tag\n}\n'
    override = resource.replace("FOR_EACH", "var.servers").replace("$0", "")
    assert type_at(resource.replace("FOR_EACH", "var.names"), override=override) == "string"


def test_a_local_value_can_be_called_count() -> None:
    assert type_at("locals {\n  count = 1\n  $0x = local.count\n}\n") == "number"


def test_self_is_one_instance() -> None:
    provisioner = '  provisioner "local-exec" {\n    $0command = self.input\n  }\n'
    assert (
        type_at(f'resource "terraform_data" "d" {{\n  count = 2\n  input = [1]\n{provisioner}}}\n') == "tuple([number])"
    )


DYNAMIC = """\
resource "aws_security_group" "s" {
  dynamic "rule" {
    for_each = var.rules
    iterator = ITERATOR
    labels   = [LABEL]
    content {
      ports = OUTER
      dynamic "port" {
        for_each = SOURCE
        content {
          inner {
            from = INNER
          }
        }
      }
    }
  }
}
"""


@pytest.mark.parametrize(
    ("place", "expression", "expected"),
    [
        ("OUTER", "rule.value.ports", "list(object({ from = number }))"),
        ("OUTER", "rule.key", "number"),
        ("OUTER", "port.value", "unknown"),
        ("LABEL", "rule.key", "tuple([number])"),
        ("SOURCE", "rule.value.ports", "list(object({ from = number }))"),
        ("SOURCE", "port.value", "unknown"),
        ("INNER", "port.value.from", "number"),
        ("INNER", "rule.value.ports", "list(object({ from = number }))"),
    ],
)
def test_iterators_of_dynamic_blocks(place: str, expression: str, expected: str) -> None:
    text = DYNAMIC.replace(place, f"$0{expression}").replace("SOURCE", "rule.value.ports")
    assert type_at(text.replace("    iterator = ITERATOR\n", "")) == expected
    renamed = text.replace("ITERATOR", "r").replace("rule.", "r.")
    assert type_at(renamed) == expected


TEST = """\
run "first" {
  MODULE
  assert {
    $0condition = var.names
  }
}
"""


def test_a_run_block_can_test_another_module() -> None:
    assert type_at(TEST.replace("MODULE", "")) == "set(string)"
    assert type_at(TEST.replace("MODULE", 'module {\n    source = "./other"\n  }')) == "unknown"


def test_names_of_the_language() -> None:
    for name in ("path.module", "path.root", "path.cwd", "terraform.workspace", "tofu.workspace"):
        assert type_at(f"locals {{\n  $0x = {name}\n}}\n") == "string"
    assert type_at("locals {\n  $0x = path.gone\n}\n") == "unknown"
