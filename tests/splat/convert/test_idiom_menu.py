"""What the menu offers on an old idiom. `test_legacy_idioms.py` has the forms that the rule writes too."""

import pytest

from tests.support.rewrites import menu

FILES = {
    "main.tf": """
variable "on" { type = bool }
variable "items" { type = list(any) }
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
UNKNOWN = "a `count` that reads the result may fail"
TRY = f'Convert to `try(aws_vpc.a[0].id, "")` ({UNKNOWN})'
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
        OUTPUT % f'merge({{ id = {JOIN} }}, {{ name = "a" }})',
        f"locals {{ id = {JOIN} }}\n" + OUTPUT % "local.id",
        CALL % "stores" % JOIN,
        CALL % "requires" % f'coalesce({JOIN}, "none")',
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
        (
            '$0concat(aws_vpc.a[*].id, ["none"])[0]',
            [f'`try(aws_vpc.a[0].id, "none")` ({UNKNOWN})'],
        ),
        (
            '$0concat(aws_vpc.two[*].id, [""])[0]',
            [f'`try(…[0].id, "")` ({UNKNOWN}; only waits for that instance)'],
        ),
        (
            '$0concat(other_thing.a[*].labels, [""])[0]',
            [
                f'`try(other_thing.a[0].labels, "")` ({UNKNOWN})',
                '`one(other_thing.a[*].labels)` (gives null instead of ""; may make the result sensitive)',
            ],
        ),
        (
            '$0concat(var.hosts[*].name, tolist([""]))[0]',
            [f'`try(var.hosts[0].name, "")` ({UNKNOWN})'],
        ),
        (
            '$0concat(var.hosts[*].port, [""])[0]',
            [f'`try(var.hosts[0].port, "")` ({UNKNOWN})'],
        ),
        (
            '$0concat(var.items[*].id, [""])[0]',
            [f'`try(var.items[0].id, "")` ({UNKNOWN})'],
        ),
        (
            '$0concat(aws_vpc.a[*].id, other_thing.a[*].id, [""])[0]',
            [f'`try(aws_vpc.a[0].id, other_thing.a[0].id, "")` ({UNKNOWN})'],
        ),
        # These elements may not be strings.
        ('$0join("", other_thing.a[*].zone)', []),
        ('$0concat([{ a = "x" }, { a = ["y"] }][*].a, [""])[0]', []),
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


@pytest.mark.parametrize(
    ("text", "title"),
    [
        (
            CALL % "stores" % "$0element(aws_vpc.two[*].id, count.index)\n  count = 2",
            "`aws_vpc.two[count.index].id` (can fail `plan -refresh-only`)",
        ),
        (OUTPUT % "$0element(var.hosts[*].name, 0)", "`var.hosts[0].name` (check the plan)"),
        (OUTPUT % "$0(aws_vpc.two[*].id)[0]", "`aws_vpc.two[0].id` (only waits for that instance)"),
        (OUTPUT % "$0(aws_vpc.two[*].tags)[0].Name", "`aws_vpc.two[0].tags.Name` (only waits for that instance)"),
        (OUTPUT % "$0element(aws_vpc.a[*], 0)", "`aws_vpc.a[0]` (check the plan)"),
        (
            'resource "aws_eip" "x" { name = $0concat(var.hosts[*].name, [""])[0] }\n',
            f'`try(var.hosts[0].name, "")` ({UNKNOWN})',
        ),
        ('provider "aws" { profile = $0element(aws_vpc.a[*].id, 0) }', "`aws_vpc.a[0].id` (check the plan)"),
        (OUTPUT % "$0element(aws_vpc.a[*].added_next_year, 0)", "`aws_vpc.a[0].added_next_year` (can fail `validate`)"),
        (
            OUTPUT % 'upper($0join("", other_thing.a[*].owner.id))',
            f'`try(…[0].owner.id, "")` (if it\'s a string; hides a missing attribute; {UNKNOWN})',
        ),
    ],
)
def test_a_conversion_that_the_rule_leaves_to_the_author_has_a_warning(text, title):
    assert titles(text) == [f"Convert to {title}"]


@pytest.mark.parametrize(
    "text",
    [
        'terraform { required_version = "= 0.12.5" }\n' + OUTPUT % JOIN,
        OUTPUT % "$0element(aws_vpc.a[*].idd, 0)",
        OUTPUT % "$0concat(aws_vpc.a[*].id, [var.undeclared])[0]",
    ],
)
def test_code_that_could_not_work_is_not_offered(text):
    assert titles(text) == []
