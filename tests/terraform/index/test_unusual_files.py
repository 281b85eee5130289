"""Declarations in JSON, override and test files, and those that are unfinished."""

import json

import pytest

from splat_ls.terraform.index.module_index import ModuleCall
from splat_ls.terraform.module.values import value_at
from tests.support.findings import findings_of
from tests.support.modules import module_of


@pytest.mark.parametrize(
    ("written", "value"),
    [("C:\\new", "C:\\new"), ('${length("a\\n")}', 2), ("${1}", 1)],
)
def test_strings_in_json_have_no_escapes_of_their_own(written, value):
    module = module_of({"main.tf.json": json.dumps({"locals": {"a": written}})})
    assert value_at(module, "local.a").data == value


def test_unfinished_template_in_json():
    module = module_of({"main.tf.json": '{ "locals": { "a": ["${", 1] } }'})
    assert value_at(module, "local.a").length == 2


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf.json": '{ "variable": { "size": { "default": 2 } } }'},
        {"main.tf": 'variable "size" { default = 2 }\nprovider { version = "1" }'},
        {"variables.tf": 'variable "size" { default = 1 }', "override.tf": 'variable "size" { default = 2 }'},
    ],
)
def test_default(files):
    assert value_at(module_of(files).in_plan, "var.size").data == 2


def test_default_of_an_unfinished_type():
    module = module_of('variable "size" {\ndefault = 2\ntype = list(\n}')
    assert not value_at(module.in_plan, "var.size").is_wholly_known


@pytest.mark.parametrize(
    ("arguments", "calls"),
    [
        ('source = "a/b/c"\nversion = "1.0"', [ModuleCall("a", "a/b/c", "1.0")]),
        ('source = "./a"\nversion = null', [ModuleCall("a", "./a")]),
        ("source = local.cycle", []),
        ("source = local.undeclared", []),
        ("source = output.path", []),
    ],
)
def test_source_of_a_call(arguments, calls):
    others = 'locals { cycle = local.cycle }\noutput "path" { value = "./a" }\n'
    module = module_of(f'{others}module "a" {{\n{arguments}\n}}\n')
    assert list(module.sources.index.calls()) == calls


def test_override_of_a_block_that_may_have_count():
    files = {"override.tf": 'resource "terraform_data" "a" { input = count.index }\n'}
    assert findings_of(files, path="override.tf") == []


@pytest.mark.parametrize(
    ("header", "codes"),
    [
        ('variables { host = { name = "a" } }', ["unknown-attribute"]),
        ('variable "host" { type = object({ name = string }) }', ["unknown-attribute"]),
        ('variable "host" {}', []),
        ("variable {}", []),
    ],
)
def test_variables_of_a_test_file(header, codes):
    files = {"main.tf": "", "a.tftest.hcl": header + '\nrun "a" {\nvariables { name = var.host.nmae }\n}\n'}
    assert [finding.code for _, finding in findings_of(files, path="a.tftest.hcl")] == codes


def test_run_with_the_name_of_a_variable():
    files = {
        "main.tf": 'variable "host" { type = object({ name = string }) }',
        "a.tftest.hcl": 'run "host" {\nassert { condition = var.host.nmae == "a" }\n}\n',
    }
    assert [finding.code for _, finding in findings_of(files, path="a.tftest.hcl")] == ["unknown-attribute"]


def test_null_in_a_test_file_has_a_finding_of_its_own():
    variable = 'variable "pool" { type = object({ ids = optional(list(string)) }) }\n'
    files = {
        "main.tf": variable + "locals { ids = var.pool.ids[*] }\n",
        "a.tftest.hcl": 'run "a" {\nassert { condition = length(var.pool.ids[*]) > 0 }\n}\n',
    }
    assert [finding.code for _, finding in findings_of(files, path="a.tftest.hcl")] == ["nullable-list-splat"]


def test_only_a_variables_block_of_a_test_file_sets_variables():
    files = {
        "main.tf": 'variable "region" { type = list(string) }\n',
        "a.tftest.hcl": 'provider "aws" { region = "eu" }\nrun "a" {\n  variables { a = upper(var.region) }\n}\n',
    }
    assert [finding.code for _, finding in findings_of(files, path="a.tftest.hcl")] == ["type-mismatch"]
