"""Findings and fixes that a plan of `terraform_data` can't judge: provider tables, actions, tfvars and intent."""

from __future__ import annotations

import pytest

from splat_ls.module.locations import locate
from tests.module.support import module_of
from tests.rules.support import files_of, findings_of

TABLES = """data "aws_route_tables" "all" {}
resource "terraform_data" "route" { for_each = data.aws_route_tables.all.ids }
resource "aws_instance" "web" { count = 2 }
output "ips" { value = aws_instance.web[*].privat_ip }
"""
REQUIRED = 'terraform {\n  required_providers {\n    aws = { version = "~> %s" }\n  }\n}\n'
LOCKED = '#- .terraform.lock.hcl\nprovider "registry.terraform.io/hashicorp/aws" {\n  version = "%s.0"\n}\n'
BLOCKS = """variable "on" { default = false }
variable "zones" { default = ["b", "a"] }
resource "aws_eip" "opt" { count = var.on ? 1 : 0 }
resource "aws_eip" "web" { count = 2 }
resource "aws_eip" "zone" { for_each = toset(var.zones) }
resource "aws_eip" "keyed" { for_each = { for zone in var.zones : zone => zone } }
resource "aws_eip" "switched" { for_each = !var.on ? toset(var.zones) : [] }
"""
MODE = """variable "mode" {
  validation {
    condition     = %s
    error_message = "Use a or b."
  }
}
resource "terraform_data" "b" { count = var.mode == "b" ? 1 : 0 }
output "id" { value = var.mode == "a" ? "" : terraform_data.b[0].id }
#- terraform.tfvars
mode = "fill this in before the first run"
"""


def check(text):
    return [finding for _, finding in findings_of(files_of(text))]


def codes(text):
    return [finding.code for finding in check(text)]


@pytest.mark.parametrize("pin", [REQUIRED, LOCKED], ids=["constraint", "lock file"])
def test_table_only_applies_to_its_major_version(pin):
    assert codes(TABLES + pin % "6.0") == ["for-each-list", "unknown-attribute"]
    assert codes(TABLES + pin % "3.0") == []


def test_set_in_the_table_may_be_a_list():
    """The attribute is a list in version 7.33 of the provider, and a set later."""
    text = """resource "google_cloud_security_compliance_framework" "a" {}
output "mode" { value = google_cloud_security_compliance_framework.a.supported_enforcement_modes.0 }
"""
    assert [(finding.severity.value, finding.safe_fix) for finding in check(text)] == [
        ("information", None),
        ("warning", None),
    ]
    (pinned,) = check(text + REQUIRED.replace("aws", "google") % "7.33")
    assert pinned.safe_fix.replacement.endswith("modes[0]")


@pytest.mark.parametrize(
    ("block", "expected"),
    [
        ('action "aws_lambda_invoke" "a" { for_each = aws_eip.web[*].domain }', ["for-each-list"]),
        ('action "aws_lambda_invoke" "a" {\n config { payload = aws_eip.opt[0].id }\n}', ["fails-by-default"]),
        ('action "aws_lambda_invoke" "a" {\n count = 0\n config { payload = aws_eip.opt[0].id }\n}', []),
        ('resource "aws_eip" "a" { count = length(assumelistlength(aws_eip.web[*].id, 2)) }', []),
        ('output "a" { value = join(",", [\n aws_eip.web[*].id, # shared\n "a",\n]) }', ["bracketed-splat"]),
    ],
    ids=["action for_each", "action", "action count", "unmodelled function", "comment in brackets"],
)
def test_codes(block, expected):
    assert codes(f"{BLOCKS}{block}\n") == expected


def test_arn_that_is_an_argument_is_known():
    assert not check("""resource "aws_lakeformation_resource" "bucket" {
  count = 2
  arn   = "arn:aws:s3:::bucket-${count.index}"
}
resource "terraform_data" "grant" { for_each = toset(aws_lakeformation_resource.bucket[*].arn) }
""")


@pytest.mark.parametrize("condition", ['contains(["a", "b"], var.mode)', 'can(regex("^(a|b)$", var.mode))'])
def test_placeholder_in_tfvars_is_no_default(condition):
    assert codes(MODE % condition) == []


def test_message_names_the_tfvars_file():
    (finding,) = check(MODE % 'var.mode != ""')
    assert finding.message == "Fails with the value of `var.mode` in terraform.tfvars"


UNWANTED = {
    "still falls back": ('output "a" { value = try(abspath(aws_eip.zone[*].id), null) }', "values("),
    "null in a resource": ('resource "aws_nat_gateway" "a" { allocation_id = aws_eip.opt[0].id }', "one("),
    "empty list in a resource": ('resource "aws_lb" "a" { security_groups = [aws_eip.opt[0].id] }', "[*]"),
    "unknown key": ('output "a" { value = (aws_eip.web[*].tags).name }', "[*]"),
    "single fallback": ("locals { a = try(values(aws_eip.zone).id, 0) }", "[*]"),
    "null before a fallback": ('locals { a = try(setsubtract(["a"], var.zones)[0], "a") }', "one("),
    "null before a list": ('locals { a = try(setsubtract([["a"]], [var.zones])[0], []) }', "one("),
    "map in a remote module": ('module "a" {\n source = "a/b/c"\n id = aws_eip.zone.id\n}', "aws_eip"),
    "keys by position": ('resource "aws_eip" "a" { for_each = toset(values(aws_eip.zone)[*].id) }', "for i,"),
    "order of a for": ('output "a" { value = zipmap(var.zones, aws_eip.keyed[*].id) }', "values("),
    "order of a conditional": ('output "a" { value = zipmap(var.zones, aws_eip.switched[*].id) }', "values("),
    "merge into a list": ('output "a" { value = merge(aws_eip.web[*].tags, { a = "b" }) }', "[for"),
    "swapped arguments": ('output "a" { value = contains("a", aws_eip.web[*].id) }', '["a"]'),
}


@pytest.mark.parametrize(("block", "unwanted"), UNWANTED.values(), ids=UNWANTED)
def test_unsafe_fix_keeps_the_intent(block, unwanted):
    (finding,) = check(f"{BLOCKS}{block}\n")
    assert finding.best_fix is None or unwanted not in finding.best_fix.replacement


def test_fix_next_to_an_argument_that_does_not_parse():
    call = 'module "a" {\n  source = "./a"\n  for_each = ["a"]\n  name = each.\n}\n#- a/main.tf\nvariable "name" {}\n'
    assert [finding.replacement for finding in check(call)] == ['toset(["a"])']


def test_empty_list_only_counts_if_tfvars_set_it():
    text = """variable "zones" { default = [] }
resource "terraform_data" "a" { count = length(var.zones) }
output "id" { value = terraform_data.a[0].id }
"""
    assert codes(text) == []
    assert codes(f"{text}#- terraform.tfvars\nzones = []\n") == ["fails-by-default"]


def test_readers_of_a_map_splat_have_no_findings():
    readers = 'b = [for id in local.a : id == "a"]\n c = join(",", local.a)'
    assert codes(f"{BLOCKS}locals {{\n a = aws_eip.zone[*].id\n {readers}\n}}\n") == ["map-splat"]


def test_note_points_to_the_splat_in_a_called_module():
    child = 'variable "a" {}\nlocals { ids = tolist(var.a[*].id) }\noutput "ids" { value = local.ids }\n'
    files = {"main.tf": 'module "m" { source = "./m" }\nlocals { a = upper(module.m.ids) }\n', "m/main.tf": child}
    ((_, finding),) = findings_of(files)
    path, span = locate(module_of(files), finding.origin)
    assert (finding.note, files[path][span.start : span.end]) == ("The value comes from the splat", "var.a[*].id")


def test_brackets_around_a_single_value_are_dropped():
    loop = "for_each = { for i, o in aws_eip.web : i => o }"
    block = f'resource "aws_instance" "a" {{\n {loop}\n ami = [each.value.id]\n}}\n'
    assert "each.value.id" in [finding.replacement for finding in check(BLOCKS + block)]


def test_long_code_is_cut_between_words():
    (finding,) = check(BLOCKS + 'locals { a = setsubtract(["first", "second"], var.zones)[0] }\n')
    assert finding.message.startswith("`…first")


def test_lookup_names_the_missing_key():
    hosts = 'variable "hosts" { type = list(object({ name = string })) }\n'
    (finding,) = check(hosts + 'locals { a = [for o in var.hosts : lookup(o, "port")] }\n')
    assert finding.message == '`o` has no key `"port"`'
