"""Which of a resource's attributes are unknown depends on its provider's version."""

from __future__ import annotations

import pytest

from splat_ls.terraform.module.values import inference_of, value_at
from tests.support.findings import findings_of
from tests.support.modules import module_of

MODULE = """output "a" { value = [aws_eip.other.id, aws_eip.a.public_ip, aws_eip.a.publc_ip, aws_eip.a.vpc] }
terraform {
  required_providers {
    %s
  }
}
resource "aws_eip" "other" {}
resource "aws_eip" "a" {
  %s
}
"""
IN_5 = ["publc_ip"]
IN_6 = ["publc_ip", "vpc"]


def unknown_attributes(required, argument="", lock=""):
    module = module_of({"main.tf": MODULE % (required, argument), ".terraform.lock.hcl": lock})
    output = next(module.files["main.tf"].sections[0].attributes())
    return [failure.operand.name for failure in inference_of(module, output).failures]


@pytest.mark.parametrize(
    ("constraint", "unknown"),
    [
        ("~> 6.0", IN_6),
        (">= 3", IN_6),
        ("< 6.1", IN_6),
        ("< 99", IN_6),
        ("6.0.0-beta2", IN_6),
        ("~> 5.0", IN_5),
        (">= 4.0.0-rc.1, < 6.0.0", IN_5),
        ("~> 2.0", []),
        (">= 99", []),
    ],
)
def test_constraint(constraint, unknown):
    assert unknown_attributes(f'aws = {{ version = "{constraint}" }}') == unknown
    assert unknown_attributes(f'aws = "{constraint}"') == unknown


@pytest.mark.parametrize("provider", ["old", "old.west", 'old.region["a"]', '"old.west"'])
def test_the_provider_argument_chooses_the_constraint(provider):
    required = 'old = { source = "hashicorp/aws", version = "~> 5.0" }'
    assert unknown_attributes(required, f"provider = {provider}") == IN_5


def test_the_provider_argument_chooses_the_source():
    assert unknown_attributes('fork = { source = "example/aws" }', "provider = fork") == []


def test_the_lock_file_names_a_provider_by_its_source():
    lock = 'provider "registry.opentofu.org/hashicorp/aws" { version = "5.40.0" }'
    assert unknown_attributes('old = { source = "hashicorp/aws" }', "provider = old", lock) == IN_5


def test_the_lock_file_and_a_provider_block_both_count():
    lock = 'provider "registry.opentofu.org/hashicorp/aws" { version = "5.40.0" }'
    files = {"main.tf": MODULE % ("", "") + 'provider "aws" { version = ">= 4" }\n', ".terraform.lock.hcl": lock}
    assert [finding.message for _, finding in findings_of(files)] == ["`aws_eip.a` has no `publc_ip`"]


def test_a_map_stays_a_map_in_an_older_version():
    assert findings_of({"main.tf": MODULE % ('aws = "~> 2.0"', 'tags = { Name = "a" }')}) == []


def test_a_typo_in_a_nested_block():
    text = 'resource "aws_instance" "a" {}\noutput "a" { value = aws_instance.a.root_block_device[0].volume_sise }\n'
    ((_, finding),) = findings_of({"main.tf": text})
    assert finding.replacement == "aws_instance.a.root_block_device[0].volume_size"


def test_google_beta_shares_a_table():
    module = module_of('resource "google_compute_network" "a" { provider = google-beta }')
    assert value_at(module, "google_compute_network.a").has_schema
