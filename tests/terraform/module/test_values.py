"""What addresses stand for."""

from __future__ import annotations

import pytest

from splat_ls.hcl.value.value import Nullness, Tristate, Value
from splat_ls.terraform.module.values import value_at
from tests.support.modules import module_of
from tests.support.type_text import type_text

VARIABLES = """\
variable "list" {
  type = list(string)
}
variable "none" {
  type    = set(string)
  default = null
}
variable "never" {
  type     = map(string)
  default  = null
  nullable = false
}
variable "secret" {
  type      = string
  sensitive = true
}
variable "untyped" {
  default = ["a"]
}
variable "any" {
  type = any
}
variable "typing" {
  type =
}
"""


@pytest.mark.parametrize(
    ("name", "type_", "null", "sensitive"),
    [
        ("list", "list(string)", Nullness.MAYBE, Tristate.UNKNOWN),
        ("none", "set(string)", Nullness.DEFAULT, Tristate.UNKNOWN),
        ("never", "map(string)", Nullness.NEVER, Tristate.UNKNOWN),
        ("secret", "string", Nullness.MAYBE, Tristate.YES),
        ("untyped", "unknown", Nullness.MAYBE, Tristate.UNKNOWN),
        ("any", "unknown", Nullness.MAYBE, Tristate.UNKNOWN),
        ("typing", "unknown", Nullness.MAYBE, Tristate.UNKNOWN),
        ("undeclared", "unknown", Nullness.MAYBE, Tristate.UNKNOWN),
    ],
)
def test_variables(name: str, type_: str, null: Nullness, sensitive: Tristate) -> None:
    value = value_at(module_of(VARIABLES), f"var.{name}")
    assert (type_text(value.type), value.null, value.sensitive) == (type_, null, sensitive)


def evaluated(text: str, expression: str = "", **more: str) -> Value:
    """Returns the value of an expression in a module, by default of `x`. `more` are the texts of child modules."""
    text = f"{text}\nlocals {{\n  result = {expression or 'x'}\n}}\n"
    return value_at(
        module_of({"main.tf": text, **{f"{name}/main.tf": each for name, each in more.items()}}), "local.result"
    )


RESOURCE = """\
variable "count" {
  type = number
}
resource "aws_vpc" "x" {
  ARGUMENT
}
"""


@pytest.mark.parametrize(
    ("argument", "type_", "null", "length"),
    [
        ("", "object", Nullness.NEVER, None),
        ("count = 2", "tuple([object, object])", Nullness.NEVER, 2),
        ("count = var.count", "tuple", Nullness.NEVER, None),
        ("count = 1000000000", "tuple", Nullness.NEVER, None),
        ("count =", "tuple", Nullness.NEVER, None),
        ("for_each = { b = 1, a = 2 }", "object({ a = object, b = object })", Nullness.NEVER, 2),
        ('for_each = toset(["b", "a"])', "object({ a = object, b = object })", Nullness.NEVER, 2),
        ("for_each = toset([var.count])", "object", Nullness.NEVER, None),
        ("for_each = var.count", "object", Nullness.NEVER, None),
        ("for_each =", "object", Nullness.NEVER, None),
        ("lifecycle {\n    enabled = var.count > 0\n  }", "object", Nullness.MAYBE, None),
    ],
)
def test_repeated_blocks(argument: str, type_: str, null: Nullness, length: int | None) -> None:
    text = RESOURCE.replace("ARGUMENT", argument)
    for kind, address in (("resource", "aws_vpc.x"), ("data", "data.aws_vpc.x"), ("ephemeral", "ephemeral.aws_vpc.x")):
        value = evaluated(text.replace("resource", kind), address)
        assert (type_text(value.type), value.null, value.length, value.origin) == (type_, null, length, address)
        assert value.is_instance_map is ("for_each" in argument)


@pytest.mark.parametrize(
    ("expression", "is_computed"),
    [
        ("aws_vpc.x.id", True),
        ("resource.aws_vpc.x.arn", True),
        ("aws_vpc.x.cidr_block", False),
        ("data.aws_vpc.x.id", False),
        ("random_pet.x.result", True),
        ("terraform_data.x.output", True),
        ("terraform_data.x.input", False),
    ],
)
def test_attributes_that_are_only_known_after_apply(expression: str, is_computed: bool) -> None:
    blocks = ['resource "aws_vpc"', 'data "aws_vpc"', 'resource "random_pet"', 'resource "terraform_data"']
    text = "".join(f'{block} "x" {{\n  input = 1\n}}\n' for block in blocks)
    assert (evaluated(text, expression).computed is Tristate.YES) is is_computed


def test_terraform_data_has_the_types_of_its_arguments() -> None:
    text = 'resource "terraform_data" "x" {\n  count = 1\n  input = { a = ["b", count.index] }\n}\n'
    assert type_text(evaluated(text, "terraform_data.x[0].input").type) == "object({ a = tuple([string, number]) })"
    assert type_text(evaluated(text, "terraform_data.x[0].output.a").type) == "tuple([string, number])"
    assert type_text(evaluated(text, "terraform_data.x[0].id").type) == "string"
    assert evaluated(text, "terraform_data.x[0].triggers_replace").data is None


CALL = """\
module "m" {
  source = "./child"
  ARGUMENT
}
"""
CHILD = """\
variable "v" {
  type = list(string)
}
output "ids" {
  value = var.v
}
output "secret" {
  value     = { a = 1 }
  sensitive = true
}
"""


@pytest.mark.parametrize(
    ("argument", "expression", "type_"),
    [
        ("", "module.m.ids", "list(string)"),
        ("", "module.m", "object({ ids = list(string), secret = object({ a = number }) })"),
        ("count = 2", "module.m[0].ids", "list(string)"),
        ("count = 2", "module.m[*].ids", "tuple([list(string), list(string)])"),
        ("for_each = { eu = 1 }", 'module.m["eu"].ids', "list(string)"),
        ("for_each = { eu = 1 }", "module.m.eu.ids", "list(string)"),
    ],
)
def test_outputs_of_modules(argument: str, expression: str, type_: str) -> None:
    assert type_text(evaluated(CALL.replace("ARGUMENT", argument), expression, child=CHILD).type) == type_


def test_outputs_belong_to_the_call() -> None:
    call = CALL.replace("ARGUMENT", "")
    assert evaluated(call, "module.m.ids", child=CHILD).origin == "module.m.ids"
    assert evaluated(call, "module.m.secret", child=CHILD).sensitive is Tristate.YES
    assert evaluated(call, "can(module.m.gone)", child=CHILD).data is False


@pytest.mark.parametrize("source", ['"./gone"', '"terraform-aws-modules/vpc/aws"', "var.source", ""])
def test_modules_that_can_not_be_read(source: str) -> None:
    value = evaluated(CALL.replace('"./child"', source).replace("ARGUMENT", "count = 1"), "module.m[0].anything")
    assert (type_text(value.type), value.error) == ("unknown", None)


@pytest.mark.parametrize(
    ("expression", "origin"),
    [
        ("local.list", "var.list"),
        ("local.pair.a", "var.list"),
        ("local.pair.b", "local.pair"),
        ("local.pair", "local.pair"),
    ],
)
def test_the_declaration_that_decides_is_the_origin(expression: str, origin: str) -> None:
    text = VARIABLES + "locals {\n  list = var.list\n  pair = { a = var.list, b = 1 }\n}\n"
    assert evaluated(text, expression).origin == origin


def test_cycles_are_unknown_whoever_asks_first() -> None:
    text = "locals {\n  a = [local.b, local.d]\n  b = [local.c]\n  c = [local.a]\n  d = [local.b]\n  e = [local.a]\n}\n"
    for first in "abcde":
        module = module_of(text)
        value_at(module, f"local.{first}")
        types = [type_text(value_at(module, f"local.{name}").type) for name in "abcde"]
        assert types == ["unknown"] * 5


def test_long_chains_end() -> None:
    text = "".join(f"  a{number} = [local.a{number + 1}]\n" for number in range(2000))
    assert type_text(value_at(module_of(f"locals {{\n{text}}}\n"), "local.a0").type).startswith("tuple")
