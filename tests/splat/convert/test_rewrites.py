"""The rewrites in an editor's menu: their titles, their loop variables, and when they're offered."""

import re

import pytest

from splat_ls.base.span import Span
from splat_ls.ide.code_actions import REWRITE, actions
from tests.support.modules import module_of
from tests.support.rewrites import menu, rewrites
from tests.support.terraform import outputs, write

SWITCH = """
variable "on" { type = bool }
resource "terraform_data" "switch" {
  count = var.on ? 1 : 0
  input = { name = "a", port = 80 }
}
"""
DECLARATIONS = """
variable "untyped" {}
variable "number" { type = number }
variable "disks" { type = list(object({ size = number })) }
variable "login" {
  type      = object({ host = string, password = string })
  sensitive = true
}
locals {
  db     = var.on ? { host = "db", password = var.login.password } : null
  nested = [for a in [1] : [for b in [2] : { size = b }]]
  first  = local.nested[*].size
}
resource "aws_subnet" "keyed" { for_each = var.zones }
module "two" { count = 2 }
resource "aws_subnet" "two" { count = 2 }
locals { is_on = false }
resource "aws_subnet" "off" { count = local.is_on ? 1 : 0 }
resource "aws_subnet" "switch" { count = var.on ? 1 : 0 }
"""
OUTPUT = 'output "x" {\n  value = %s\n}\n'


def titles(marked):
    text = SWITCH + DECLARATIONS + f"locals {{ x = {marked} }}"
    cursor = text.index("$0")
    module = module_of(text.replace("$0", ""))
    offered = actions("main.tf", module.files["main.tf"], module, (), Span(cursor, cursor))
    return [action.title for action in offered if action.kind == REWRITE]


@pytest.mark.parametrize(
    ("marked", "title"),
    [
        ("var.disks[$0*].size", "Convert to a `for` expression"),
        ("aws_subnet.two[$0*].added_next_year", "Convert to a `for` expression"),
        ("var.disks.$0*.size[0]", "Convert to a `for` expression"),
        ("[$0for disk in var.disks : disk.size]", "Convert to a splat"),
        ("[$0for subnet in aws_subnet.keyed : subnet.id]", "Convert to a splat"),
        ("[for size in var.disks[$0*].size : size]", "Convert to a `for` expression"),
        (
            'try($0join("", terraform_data.switch[*].id), "none")',
            'Convert to `try(terraform_data.switch[0].id, "")` (a `count` that reads the result may fail)',
        ),
        ("var.untyped[$0*].size", "Convert to a `for` expression (if it's a list)"),
        (
            "var.untyped.$0*.a[0][*].b",
            "Convert to a `for` expression (if it's a list and `var.untyped.*.a[0]` is a list)",
        ),
        (
            '$0concat(aws_subnet.two[*].id, [""])[0]',
            ('Convert to `try(…[0].id, "")` (a `count` that reads the result may fail; only waits for that instance)'),
        ),
        ("$0element(aws_subnet.two[*].id, 0)", "Convert to `aws_subnet.two[0].id` (only waits for that instance)"),
        ("$0element(aws_subnet.switch[*].id, 0)", "Convert to `aws_subnet.switch[0].id`"),
        ("$0element(module.two[*].id, 0)", "Convert to `module.two[0].id` (only waits for that output)"),
        (
            '$0concat(module.two[*].id, [""])[0]',
            (
                'Convert to `try(module.two[0].id, "")` '
                "(a `count` that reads the result may fail; only waits for that output)"
            ),
        ),
        ("local.db[$0*].host", "Convert to a null check (makes the result sensitive)"),
        ("local.db.$0*.host[0]", "Convert to a null check (makes the result sensitive)"),
        ("var.login[$0*].host", "Convert to a null check"),
        ("[{ password = var.login.password, port = 80 }][$0*].port", "Convert to a `for` expression"),
        (
            "$0length(aws_subnet.switch) > 0 ? aws_subnet.switch[0].id : null",
            "Convert to `one(aws_subnet.switch[*].id)`",
        ),
        (
            "$0length(terraform_data.switch) > 0 ? (terraform_data.switch[0].input.port) : null",
            "Convert to `one(terraform_data.switch[*].input.port)`",
        ),
        (
            "$0length(terraform_data.switch) > 0 ? terraform_data.switch[0].input : null",
            "Convert to `one(terraform_data.switch[*].input)` (may make the result sensitive)",
        ),
        (
            "$0length(aws_subnet.switch) > 0 ? aws_subnet.switch[0] : null",
            "Convert to `one(aws_subnet.switch[*])` (may make the result sensitive)",
        ),
        (
            "$0length(aws_subnet.switch) > 0 ? aws_subnet.switch[0].added_next_year : null",
            "Convert to `one(aws_subnet.switch[*].added_next_year)` (may make the result sensitive)",
        ),
        (
            "$0length(aws_subnet.off) > 0 ? aws_subnet.off[0].id : null",
            "Convert to `one(aws_subnet.off[*].id)`",
        ),
    ],
)
def test_titles(marked, title):
    assert titles(marked) == [title]


@pytest.mark.parametrize(("constraints", "is_offered"), [("~> 0.14.0", False), (">= 0.14", True)])
def test_no_rewrite_adds_one_where_the_release_lacks_it(constraints, is_offered):
    idiom = OUTPUT % "$0length(terraform_data.switch) > 0 ? terraform_data.switch[0].id : null"
    files = {"main.tf": SWITCH, "versions.tf": f'terraform {{\n  required_version = "{constraints}"\n}}\n'}
    assert any("one(" in action.title for action in menu(idiom, files)) is is_offered


@pytest.mark.parametrize(
    "marked",
    [
        "var.disks[$0*].sise",
        "local.nested[$0*].size",
        "[$0for disk in var.disks : disk.sise]",
        "$0element(var.disks[*].sise, 0)",
        "$0length(aws_subnet.switch) > 0 ? aws_subnet.switch[0].idd : null",
        "aws_subnet.keyed[$0*].id",
    ],
)
def test_none_for_code_that_fails(marked):
    assert titles(marked) == []


@pytest.mark.parametrize(
    "marked",
    [
        '$0join("", aws_subnet.two[*].id)',
        "$0join(var.untyped, aws_subnet.switch[*].id)",
        '$0concat(aws_subnet.two[*].id, [""])[1]',
        '$0join("", terraform_data.switch[*].input.port)',
        'try($0join("", aws_subnet.switch[*].outpost_arn), "none")',
        '$0element(concat(var.untyped, [""]), 0)',
        "$0element(concat(aws_subnet.two[*].id, var.untyped), 0)",
        "$0element(concat(aws_subnet.two[*].id, []), 0)",
        '$0element(concat(aws_subnet.two[*].tags, [""]), 0)',
        "$0element(concat(module.two[*].tags, [{}]), 0)",
        "$0element(concat(module.two[*].tags, [null]), 0)",
        "$0element(module.two.*.ids[0], 0)",
        "$0element(module.two[*].ids[0], 0)",
        "$0element(toset(var.disks)[*].size, 0)",
        "$0length(aws_subnet.two) > 0 ? aws_subnet.two[0].id : null",
        "$0length(var.untyped) > 0 ? var.untyped[0].id : null",
        "$0length(var.untyped.ids) > 0 ? var.untyped.ids[0] : null",
        '$0length(aws_subnet.switch) > 0 ? "on" : null',
        "$0length(aws_subnet.switch) > 0 ? aws_subnet.two[0].id : null",
        "$0length(aws_subnet.switch) > 0 ? aws_subnet.switch[var.number].id : null",
    ],
)
def test_an_idiom_stays_if_its_value_could_change_or_become_unknown(marked):
    assert titles(marked) == []


@pytest.mark.parametrize(
    ("count", "marked", "is_offered"),
    [
        (2, "$0element(aws_subnet.two[*].id, count.index)", True),
        (3, "$0element(aws_subnet.two[*].id, count.index)", False),
        (2, "$0element(reverse(var.disks)[*].size, count.index)", False),
        (2, "$0element(var.disks, count.index)", False),
        (2, "[for count in var.untyped : $0element(aws_subnet.two[*].id, count.index)]", False),
    ],
)
def test_element_only_becomes_an_index_if_it_never_wraps_around(count, marked, is_offered):
    block = f'resource "terraform_data" "a" {{\n  count = {count}\n  input = {marked}\n}}\n'
    converted, _ = rewrites(block, {"main.tf": DECLARATIONS})
    assert bool(converted) is is_offered


@pytest.mark.engine
@pytest.mark.parametrize(("on", "value"), [("true", "a"), ("false", "")])
def test_join_of_a_switch_keeps_its_value(tmp_path, on, value):
    old = 'join("", terraform_data.switch[*].input.name)'
    (converted,), _ = rewrites(OUTPUT % f"[{old}, $0{old}]", {"main.tf": SWITCH})
    write(tmp_path, {"main.tf": SWITCH + converted, "terraform.tfvars": f"on = {on}"})
    assert outputs(tmp_path)["x"] == [value, value]


@pytest.mark.parametrize(
    ("marked", "names"),
    [
        ("aws_subnet.private[$0*].id", "subnet"),
        ("values(data.aws_security_group.all)[$0*].id", "group"),
        ("var.data_disks[$0*].size", "disk"),
        ("module.workers[$0*].nics[*].addresses[*].ip", "worker nic address"),
        ("var.policies[$0*].aliases[*].vms[*].indices[*].id", "policy alias vm index"),
        ("var.dns[$0*].ingress[*].status[*].id", "o p q"),
        ("local.hosts_with_disks[$0*].name", "o"),
        ("terraform_data.web[$0*].paths[*].name", "o p"),
        ("var.rules[$0*].rules[*].name", "rule o"),
        ("[for disk in var.a : var.disks[$0*].sizes[disk]]", "disk o"),
        ("[for web_host in var.a : web_host.disks[$0*].size]", "web_host disk"),
    ],
)
def test_loop_variables_are_named_after_their_source(marked, names):
    converted, _ = rewrites(OUTPUT % marked, {})
    assert re.findall(r"for (\w+) in", converted[0]) == names.split()


@pytest.mark.parametrize(
    ("marked", "converted"),
    [
        ("$0[for h in var.x : h.nics[*].ip]$0", "var.x[*].nics[*].ip"),
        ("[for h in var.x : $0h.nics[*].ip$0]", "[for h in var.x : [for nic in h.nics : nic.ip]]"),
        ("[for h in var.x : h.$0nics$0[*].ip]", "[for h in var.x : [for nic in h.nics : nic.ip]]"),
        ("$0[var.x[*].a, var.y[*].b]$0", "[[for o in var.x : o.a], var.y[*].b]"),
    ],
)
def test_a_selection_converts_what_is_selected(marked, converted):
    assert rewrites(OUTPUT % marked, {})[0][0] == OUTPUT % converted


@pytest.mark.parametrize(
    ("marked", "title"),
    [
        ("var.disks.$0*.size[2 * 1]", "Convert to an index"),
        ("toset(var.disks).$0*.size[2 * 1]", "Convert to a full splat"),
    ],
)
def test_a_multiplication_is_not_called_a_splat(marked, title):
    assert title in [action.title for action in menu(OUTPUT % marked, {"main.tf": DECLARATIONS})]


@pytest.mark.parametrize(
    ("text", "remark"),
    [
        (OUTPUT % "var.disks[$0*].size", "can turn an output into a tuple"),
        (OUTPUT % "[$0for disk in var.disks : disk.size]", "can turn an output into a list"),
        (OUTPUT % "var.on[$0*]", "can turn an output into a list"),
        (
            OUTPUT % "one(var.untyped)[$0*].size",
            "if it's not a list; may make the result sensitive; can turn an output into a list",
        ),
        (OUTPUT % "var.untyped[$0*].size", "if it's a list; can turn an output into a tuple"),
        (OUTPUT % "{ a = local.a }" + "locals { a = var.disks[$0*].size }", "can turn an output into a tuple"),
        (OUTPUT % "aws_subnet.two[$0*].id", ""),
        (OUTPUT % "values(aws_subnet.keyed)[$0*].id", ""),
        (OUTPUT % "toset(var.disks[$0*].size)", ""),
        (OUTPUT % "sum(var.disks[$0*].size)", ""),
    ],
)
def test_the_title_says_if_an_output_changes_its_type(text, remark):
    first, *_ = menu(text, {"main.tf": SWITCH + DECLARATIONS})
    assert first.title.partition(" (")[2].removesuffix(")") == remark
