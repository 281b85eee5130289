"""What the table says about resources, and when it applies."""

from __future__ import annotations

from functools import partial

import pytest

from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.hcl.value.display import type_outline
from splat_ls.hcl.value.pretty import single_line
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.value import Tristate, Value, unknown_value
from splat_ls.terraform.module.values import look_up
from splat_ls.terraform.schemas.table import argument_type, resource_schema
from tests.support.modules import module_of

MODULE = """
resource "aws_instance" "web" { count = 2 }
resource "aws_instance" "many" { count = 99 }
resource "aws_instance" "any" { count = var.number }
resource "aws_subnet" "keyed" { for_each = toset(["a", "b"]) }
resource "aws_unheard_of" "new" {}
resource "unheardof_thing" "x" {}
resource "random_shuffle" "az" { input = ["a", "b"] }
data "aws_subnets" "all" {}
"""


def shown_type(type_):
    return single_line(type_outline(unknown_value(type_)), 200)


def value_of(expression: str, module: str = MODULE) -> Value:
    node = parse_expression(expression)
    assert node
    return evaluate(node, Scope(partial(look_up, module_of(module))))


@pytest.mark.parametrize(
    ("expression", "wanted"),
    [
        ("aws_instance.web[0].private_ip", "string"),
        ("aws_instance.web[*].private_ip", "list(string)"),
        ("aws_instance.many[*].private_ip", "list(string)"),
        ("aws_instance.any[*].private_ip", "list(string)"),
        ("aws_instance.web[*].root_block_device", "list(list(object))"),
        ("aws_instance.web[*].root_block_device[0].volume_size", "list(number)"),
        ("aws_instance.web[0].tags", "map(string)"),
        ("aws_instance.web[0].vpc_security_group_ids", "set(string)"),
        ("values(aws_subnet.keyed)[*].cidr_block", "list(string)"),
        ("data.aws_subnets.all.ids", "list(string)"),
        ("aws_instance.web[0].added_next_year", "any"),
        ("aws_unheard_of.new.name", "any"),
        ("unheardof_thing.x.name", "any"),
        ("unheardof_thing.x.id", "any"),
    ],
)
def test_types(expression: str, wanted: str) -> None:
    found = value_of(expression)
    assert found.error is None
    assert shown_type(found.type) == wanted


@pytest.mark.parametrize(
    ("expression", "computed"),
    [
        ("aws_instance.web[0].id", True),
        ("aws_instance.web[0].arn", True),
        ("aws_instance.web[0].private_ip", False),
        ("unheardof_thing.x.id", True),
        ("random_shuffle.az.result", True),
        ("random_shuffle.az.input", False),
        ("data.aws_subnets.all.id", False),
    ],
)
def test_what_is_only_known_after_apply(expression: str, computed: bool) -> None:
    assert value_of(expression).computed is (Tristate.YES if computed else Tristate.NO)


@pytest.mark.parametrize(
    ("required", "applies"),
    [
        ('aws = { source = "hashicorp/aws", version = "~> 5.0" }', True),
        ('aws = { source = "registry.terraform.io/hashicorp/aws" }', True),
        ('aws = { source = "Hashicorp/AWS", configuration_aliases = [aws.east] }', True),
        ('aws = { version = "~> 5.0" }', True),
        ('aws = "~> 3.0"', True),
        ('google = { source = "example/google" }', True),
        ('aws = { source = "example/aws" }', False),
        ('aws = { source = "hashicorp/awscc" }', False),
    ],
)
def test_required_providers(required: str, applies: bool) -> None:
    module = f"{MODULE}\nterraform {{\n  required_providers {{\n    {required}\n  }}\n}}\n"
    assert shown_type(value_of("aws_instance.web[0].private_ip", module).type) == ("string" if applies else "any")


@pytest.mark.parametrize(
    ("path", "wanted"),
    [
        (["instance_type"], "string"),
        (["vpc_security_group_ids"], "set(string)"),
        (["root_block_device", "volume_size"], "number"),
        (["instance_market_options", "spot_options", "max_price"], "string"),
        (["timeouts", "create"], "string"),
        (["root_block_device", "nothing"], "any"),
        (["nothing", "volume_size"], "any"),
    ],
)
def test_arguments(path: list[str], wanted: str) -> None:
    found = argument_type(resource_schema("resource", "aws_instance", major=6), path)
    assert shown_type(found) == wanted


@pytest.mark.parametrize(
    ("expression", "wanted"),
    [
        ("aws_instance.web[0]", "aws_instance"),
        ("concat(aws_instance.web, aws_instance.any)[var.index]", "aws_instance"),
        ("data.aws_subnets.all", "data.aws_subnets"),
        ("unheardof_thing.x", "unheardof_thing"),
        ("aws_instance.web", None),
        ("aws_instance.web[0].root_block_device[0]", None),
        ("[aws_instance.web[0], unheardof_thing.x][var.index]", None),
    ],
)
def test_an_instance_knows_its_resource_type(expression: str, wanted: str | None) -> None:
    assert value_of(expression).resource_type == wanted
