"""The engine judges which values a variable's type takes, as an argument and in tfvars."""

from __future__ import annotations

from itertools import product

import pytest

from tests.support.command_line import CommandLine
from tests.support.findings import findings_of
from tests.support.terraform import failing_plans, write

TYPES = [
    "list(any)",
    "set(any)",
    "map(any)",
    "list",
    "map(list(any))",
    "list(map(string))",
    "object({ a = any, b = optional(list(any), []) })",
    "map(object({ a = optional(any) }))",
    "tuple([any, object({ b = optional(string) })])",
]
VALUES = [
    "[]",
    "{}",
    '["a", 1, true]',
    '["a", ["b"]]',
    "[null, { a = 1 }]",
    '[{ a = 1 }, { b = "x" }]',
    '[{ a = 1 }, { a = ["x"] }]',
    '[[1], ["a", "b"]]',
    '{ a = 1, b = "x" }',
    '{ a = 1, b = ["x"] }',
    "{ a = null, b = [] }",
    "{ a = [1], b = [{}, 1] }",
    '{ a = { a = 1 }, b = { a = "x", c = 2 } }',
    "{ a = { a = [1] }, b = {} }",
    "{ a = { a = [1] }, b = { a = 1 } }",
]
MISSED = {
    ("list(any)", "[null, { a = 1 }]"),
    ("set(any)", "[null, { a = 1 }]"),
    ("map(object({ a = optional(any) }))", "{ a = { a = [1] }, b = {} }"),
}
"""The engines can't unify a null without a type here. We let it take any type."""


@pytest.mark.engine
def test_a_value_is_reported_if_the_engine_refuses_it(tmp_path, tmp_path_factory, monkeypatch):
    root = tmp_path_factory.mktemp("root")
    monkeypatch.chdir(root)
    splat_ls = CommandLine(root)
    cases = {f"case{number}": pair for number, pair in enumerate(product(TYPES, VALUES))}
    as_argument = set()
    in_tfvars = set()
    for name, (type_, value) in cases.items():
        variable = f'variable "v" {{ type = {type_} }}\n'
        files = {"main.tf": f'module "m" {{\n  source = "./m"\n  v = {value}\n}}\n', "m/main.tf": variable}
        write(tmp_path / name, files)
        if any(finding.code != "ignored-attribute" for _, finding in findings_of(files)):
            as_argument.add((type_, value))
        splat_ls.write({"main.tf": variable, "terraform.tfvars": f"v = {value}\n"})
        if "[type-mismatch]" in splat_ls("check --format concise").out:
            in_tfvars.add((type_, value))
    refused = {cases[name] for name in failing_plans(tmp_path, list(cases))}
    assert as_argument == in_tfvars == refused - MISSED
