"""What the types of attributes decide: which findings there are, and which fixes are offered for them."""

from __future__ import annotations

import pytest

from splat_ls.base.span import Span, apply_edits
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.ide.code_actions import actions
from splat_ls.lint.settings import Settings
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from tests.support.modules import module_of

MODULE = """
variable "hosts" {
  type = list(object({ zones = set(string), disks = list(string), name = string, tags = map(string) }))
}
resource "aws_instance" "web" { count = var.number }
resource "aws_acm_certificate" "site" {}
data "aws_subnets" "all" {}
"""


def findings(value: str, argument: str = "subnet_ids") -> tuple[list[str], list[str]]:
    """Returns the codes of the findings in a value, and what its quick fixes make of it."""
    before = f'{MODULE}resource "aws_new" "x" {{\n  {argument} = '
    text = f"{before}{value}\n}}\n"
    tree, module = Tree.of(text), module_of(text)
    found = check_file(tree, module, Settings(), RULES)
    offered = actions("main.tf", tree, module, found, Span(len(before), len(before)), ["quickfix"])
    results = [apply_edits(text, action.edits["main.tf"]) for action in offered if "ignore[" not in str(action.edits)]
    return [each.code for each in found], [each[len(before) : -3] for each in results]


@pytest.mark.parametrize(
    ("value", "fixes"),
    [
        ("aws_instance.web.*.private_ip[0]", ["(aws_instance.web[*].private_ip)[0]", "aws_instance.web[0].private_ip"]),
        (
            "aws_instance.web.*.ipv6_addresses[0]",
            [
                "(aws_instance.web[*].ipv6_addresses)[0]",
                "aws_instance.web[*].ipv6_addresses[0]",
                "aws_instance.web[0].ipv6_addresses",
            ],
        ),
        (
            "aws_instance.web.*.vpc_security_group_ids[0]",
            ["(aws_instance.web[*].vpc_security_group_ids)[0]", "aws_instance.web[0].vpc_security_group_ids"],
        ),
        ("var.hosts.*.name[0]", ["var.hosts[0].name"]),
        ("var.hosts.*.disks[0]", ["var.hosts[0].disks", "var.hosts[*].disks[0]"]),
        ("var.hosts.*.zones[0]", ["var.hosts[0].zones"]),
    ],
)
def test_no_second_choice_that_always_fails(value: str, fixes: list[str]) -> None:
    assert findings(value) == (["legacy-splat-index"], fixes)


def test_a_key_after_a_legacy_splat_has_one_fix() -> None:
    assert findings('aws_instance.web.*.tags["Name"]') == (["splat-index"], ['aws_instance.web[*].tags["Name"]'])


@pytest.mark.parametrize(
    ("value", "code"),
    [
        ("data.aws_subnets.all.ids", "for-each-list"),
        ("aws_instance.web[0].ipv6_addresses", "for-each-list"),
        ("aws_acm_certificate.site.domain_validation_options", "for-each-list"),
        ("aws_instance.web[0].vpc_security_group_ids", None),
        ("aws_instance.web[0].tags", None),
        ("aws_instance.web[0].added_next_year", "unknown-attribute"),
        ("{ for each in aws_acm_certificate.site.domain_validation_options : each.domain_name => each }", None),
    ],
)
def test_for_each(value: str, code: str | None) -> None:
    assert findings(value, "for_each")[0] == ([code] if code else [])


def test_splat_of_a_map() -> None:
    codes, fixes = findings("aws_instance.web[0].tags[*]")
    assert codes == ["map-splat"]
    assert fixes[0] == "values(aws_instance.web[0].tags)"
