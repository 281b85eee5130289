"""What's declared, and where."""

from __future__ import annotations

from collections.abc import Mapping

from splat_ls.base.span import Span
from splat_ls.terraform.module.locations import locate
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.module.values import value_at
from tests.support.modules import module_of
from tests.support.type_text import type_text

TEXT = """\
# A comment
variable "v" {
  type = list(string)
}

locals {
  a    = 1
  long = var.v
}
data "aws_ami" "a"{
}
resource "aws_vpc" "v" {
  for_each =
}
module "m" {
  source = "./m"
}
output "o" {}
ephemeral "random_password" "p" {
}
resource "only_one_label" {
}
variable {
}
provider "aws" {
}
resource "aws_subnet" "open" {
  count = 2
"""
PLACES = {
    "var.v": 'variable "v"',
    "local.a": "a",
    "local.long": "long",
    "data.aws_ami.a": 'data "aws_ami" "a"',
    "aws_vpc.v": 'resource "aws_vpc" "v"',
    "module.m": 'module "m"',
    "output.o": 'output "o"',
    "ephemeral.random_password.p": 'ephemeral "random_password" "p"',
    "aws_subnet.open": 'resource "aws_subnet" "open"',
}


def place_text(module: Module, address: str, files: Mapping[str, str]) -> str:
    """Returns the file that declares something, and the text of the place."""
    place = locate(module, address)
    assert place
    path, span = place
    return f"{path}: {files[path][span.start : span.end]}"


def test_each_declaration_has_a_place() -> None:
    module = module_of(TEXT)
    assert module.addresses == PLACES.keys()
    for address, expected in PLACES.items():
        assert place_text(module, address, {"main.tf": TEXT}) == f"main.tf: {expected}"


def test_outputs_of_a_child_module_are_there() -> None:
    files = {"main.tf": TEXT, "m/outputs.tf": '\noutput "o" {\n  value = 1\n}\n'}
    module = module_of(files)
    assert place_text(module, "module.m.o", files) == 'm/outputs.tf: output "o"'
    assert place_text(module, "module.m.gone", files) == 'main.tf: module "m"'
    assert locate(module, "local.gone") is None


JSON = """\
{
  "//": "A comment",
  "variable": { "v": { "type": "list(object({ a = string }))", "nullable": false } },
  "locals": [{ "x": "${var.v[*].a}", "y": { "k-${1}": "t" } }, { "path": "a\\\\b", "type": "${[1]}" }],
  "resource": {
    "terraform_data": { "r": [{ "for_each": "${toset([\\"a\\", \\"b\\"])}", "input": { "n": 1.5 } }] },
    "aws_vpc": [{ "v": { "lifecycle": { "enabled": true } } }]
  },
  "module": { "m": { "source": "./m", "count": 2 } },
  "output": { "o": { "value": [null, true, "${"] } }
}
"""


def test_json_declares_the_same_things() -> None:
    module = module_of({"a.tf.json": JSON, "m/a.tf.json": '{ "output": { "o": { "value": "${[1]}" } } }'})
    given = "object({ n = number })"
    data = f"object({{ id = string, input = {given}, output = {given}, triggers_replace = any }})"
    types = {address: type_text(value_at(module, address).type) for address in module.addresses}
    assert types == {
        "var.v": "list(object({ a = string }))",
        "local.x": "list(string)",
        "local.y": "object({ k-1 = string })",
        "local.path": "string",
        "local.type": "tuple([number])",
        "terraform_data.r": f"object({{ a = {data}, b = {data} }})",
        "aws_vpc.v": "object",
        "module.m": "tuple([object({ o = tuple([number]) }), object({ o = tuple([number]) })])",
        "output.o": "tuple([any, bool, any])",
    }
    assert value_at(module, "local.path").data == "a\\b"
    assert locate(module, "var.v") == ("a.tf.json", Span(JSON.index('"v"'), JSON.index(': { "type"')))


def test_broken_json_declares_nothing() -> None:
    assert not module_of({"a.tf.json": '{ "locals": '}).addresses
    assert not module_of({"a.tf.json": '[{ "locals": [1, null] }, 2]'}).addresses
