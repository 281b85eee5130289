"""Which files make up a module, and what override files change."""

from __future__ import annotations

from collections.abc import Mapping

import pytest

from splat_ls.terraform.index.declaration import Repetition
from splat_ls.terraform.index.file_names import Tool, tool_of
from splat_ls.terraform.module.values import value_at
from tests.support.modules import module_of
from tests.support.type_text import type_text


def local(value: str) -> str:
    return f"locals {{\n  x = {value}\n}}\n"


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({"a.tf": local("1")}, "number"),
        ({"a.tofu": local("1")}, "number"),
        ({"a.tf.json": '{ "locals": { "x": 1 } }'}, "number"),
        ({"a.tofu.json": '{ "locals": { "x": 1 } }'}, "number"),
        ({"a.tftest.hcl": local("1"), "b.tfvars": "x = 1\n", "c.hcl": local("1"), ".d.tf": local("1")}, "unknown"),
        ({"a.tf": local("1"), "b.tofu": ""}, "number"),
        ({"a.tf": local("1"), "override.tf": local("[]")}, "tuple([])"),
        ({"a.tf": local("1"), "b_override.tf": local("[]"), "a_override.tf": local("{}")}, "tuple([])"),
        ({"a.tf": local("1"), "b_override.tf.json": '{ "locals": { "x": "a" } }'}, "string"),
        ({"a.tf": local("1"), "no_overrides.tf": local("[]")}, "unknown"),
        ({"a.tf": local("1"), "b.tf": local("1")}, "number"),
        ({"a.tf": local("1") + local("[]")}, "unknown"),
    ],
)
def test_files_of_a_module(files: Mapping[str, str], expected: str) -> None:
    assert type_text(value_at(module_of(files), "local.x").type) == expected


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({"a.tf": local("1"), "a.tofu": local("[]")}, {"a.tf": "number", "a.tofu": "tuple([])", "b.tf": "unknown"}),
        ({"a.tf": local("1"), "a.tofu": local("1")}, {"a.tf": "number", "a.tofu": "number", "b.tf": "number"}),
        (
            {"a.tf.json": '{ "locals": { "x": 1 } }', "a.tofu.json": '{ "locals": { "x": "a" } }'},
            {"a.tf.json": "number", "a.tofu.json": "string", "b.tf": "unknown", "a.tf": "unknown"},
        ),
        ({"a.tf": "", "b.tofu": local("1")}, {"a.tf": "number", "b.tofu": "number", "a.tftest.hcl": "number"}),
        ({"a.tf": "", "a.tofu": "", "b.tofu": local("1")}, {"a.tf": "unknown", "b.tofu": "number", "c.tf": "number"}),
    ],
)
def test_terraform_and_opentofu_read_different_files(files: Mapping[str, str], expected: Mapping[str, str]) -> None:
    found = {path: value_at(module_of(files, tool=tool_of(path, files)), "local.x").type for path in expected}
    assert {path: type_text(type_) for path, type_ in found.items()} == expected


RESOURCE = 'resource "terraform_data" "a" {\n  ARGUMENT\n}\n'


@pytest.mark.parametrize(
    ("base", "override", "repetition"),
    [
        ("count = 1", "input = 1", Repetition.COUNT),
        ("input = 1", "count = 1", Repetition.COUNT),
        ("input = 1", "for_each = {}", Repetition.FOR_EACH),
        ("input = 1", "lifecycle {\n    enabled = true\n  }", Repetition.ENABLED),
        ("input = 1", "tags = {}", Repetition.SINGLE),
        (None, "count = 1", Repetition.UNKNOWN),
    ],
)
def test_overrides_decide_how_often_a_block_is_repeated(
    base: str | None, override: str, repetition: Repetition
) -> None:
    files = {
        "main.tf": RESOURCE.replace("ARGUMENT", base) if base else "",
        "override.tf": RESOURCE.replace("ARGUMENT", override),
    }
    declaration = module_of(files).declaration("terraform_data.a")
    assert declaration
    assert declaration.repetition is repetition


def test_linted_files_are_those_in_hcl() -> None:
    files = {"a.tf": "", "b.tofu": "", "b.tf": "", "c.tf.json": "{}", "d.tftest.hcl": ""}
    assert list(module_of(files, tool=Tool.OPENTOFU).files) == ["a.tf", "b.tofu"]


def test_both_engines_may_read_a_test_file_that_has_a_twin():
    assert tool_of("a.tftest.hcl", ["a.tftest.hcl", "a.tofutest.hcl"]) is Tool.EITHER


@pytest.mark.parametrize(("first", "second", "is_known"), [("x = 1", "}", False), ("}", "x = 1", True)])
def test_an_unreadable_tfvars_file_may_override_earlier_files(first, second, is_known):
    module = module_of({"main.tf": 'variable "x" {}', "a.auto.tfvars": first, "b.auto.tfvars": second})
    assert (value_at(module.in_plan, "var.x").data == 1) is is_known
