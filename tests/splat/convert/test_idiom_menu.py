"""What the menu offers on an old idiom. `test_legacy_idioms.py` has the forms that the rule writes too."""

import pytest

from tests.support.rewrites import menu

FILES = {
    "main.tf": """
variable "on" { type = bool }
variable "hosts" { type = list(object({ name = string, port = number })) }
resource "aws_vpc" "a" { count = var.on ? 1 : 0 }
resource "aws_vpc" "two" { count = 2 }
resource "other_thing" "a" { count = var.on ? 1 : 0 }
""",
    "stores/main.tf": 'variable "id" {}\nresource "terraform_data" "a" { input = var.id }\n',
    "requires/main.tf": 'variable "id" { nullable = false }\n',
    "inserts/main.tf": 'variable "id" {}\nresource "terraform_data" "a" { input = "${var.id}/*" }\n',
}
OUTPUT = 'output "x" {\n  value = %s\n}\n'
CALL = 'module "m" {\n  source = "./%s"\n  id     = %%s\n}\n'
JOIN = '$0join("", aws_vpc.a[*].id)'
TRY = 'Convert to `try(aws_vpc.a[0].id, "")` (a plan may know less)'
ONE = 'Convert to `one(aws_vpc.a[*].id)` (gives null instead of "")'


def titles(text):
    return [action.title for action in menu(text, FILES)]


@pytest.mark.parametrize(
    "text",
    [
        OUTPUT % JOIN,
        OUTPUT % '$0element(concat(aws_vpc.a.*.id, [""]), 0)',
        OUTPUT % f'"${{{JOIN}}}"',
        OUTPUT % f'var.on ? {JOIN} : "none"',
        OUTPUT % f'coalesce({JOIN}, "none")',
        OUTPUT % f"jsonencode({{ id = {JOIN} }})",
        f"locals {{ id = {JOIN} }}\n" + OUTPUT % "local.id",
        CALL % "stores" % JOIN,
    ],
)
def test_one_comes_second(text):
    assert titles(text) == [TRY, ONE]


@pytest.mark.parametrize(
    "text",
    [
        OUTPUT % f'"${{{JOIN}}}/*"',
        OUTPUT % f"upper({JOIN})",
        OUTPUT % f'join(",", [{JOIN}, "a"])',
        OUTPUT % f"{{ ({JOIN}) = 1 }}",
        OUTPUT % f'{JOIN} != ""',
        f"locals {{ id = {JOIN} }}\n" + OUTPUT % '"${local.id}/*"',
        CALL % "inserts" % JOIN,
        CALL % "requires" % JOIN,
        f'resource "aws_eip" "a" {{ for_each = {{ a = {JOIN} }} }}\n',
        'terraform { required_version = "~> 0.14.0" }\n' + OUTPUT % JOIN,
    ],
)
def test_one_is_not_offered_where_null_would_fail_or_change_a_test(text):
    assert titles(text) == [TRY]


@pytest.mark.parametrize(
    ("code", "offered"),
    [
        ('$0concat(aws_vpc.a[*].id, ["none"])[0]', ['`try(aws_vpc.a[0].id, "none")` (a plan may know less)']),
        (
            '$0concat(aws_vpc.two[*].id, [""])[0]',
            ['`try(aws_vpc.two[0].id, "")` (a plan may know less; only waits for that instance)'],
        ),
        (
            '$0concat(other_thing.a[*].labels, [""])[0]',
            [
                '`try(other_thing.a[0].labels, "")` (a plan may know less)',
                '`one(other_thing.a[*].labels)` (gives null instead of ""; may make the result sensitive)',
            ],
        ),
        ('$0concat(var.hosts[*].name, tolist([""]))[0]', ['`try(var.hosts[0].name, "")` (a plan may know less)']),
        ('$0concat(var.hosts[*].port, [""])[0]', ['`try(var.hosts[0].port, "")` (a plan may know less)']),
        # `concat` turns these ports into strings.
        ('$0concat(var.hosts[*].port, tolist([""]))[0]', []),
        ("$0concat(var.hosts[*].port, var.hosts[*].name)[0]", []),
    ],
)
def test_other_idioms(code, offered):
    assert titles(OUTPUT % code) == [f"Convert to {title}" for title in offered]


def test_a_resource_that_only_exists_with_the_block_needs_no_fallback_or_label():
    text = f'resource "aws_subnet" "a" {{\n  count  = var.on ? 1 : 0\n  vpc_id = {JOIN}\n}}\n'
    assert titles(text) == ["Convert to `aws_vpc.a[0].id`"]
