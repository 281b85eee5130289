"""A mistake is the same finding in a default, in tfvars and in the argument of a call."""

from __future__ import annotations

import pytest

from splat_ls.terraform.module.locations import locate
from tests.support.findings import findings_of
from tests.support.modules import module_of
from tests.support.terraform import failing_plans, write

HOSTS = '[{ id = "a" }]'
HOST = '{ id = "a" }'
MISTAKES = [
    # The code, the variable's type, a value that fails, one that works, and the use.
    ("map-splat", "any", f"{{ eu = {HOST} }}", HOSTS, "input = var.v[*].id"),
    ("missing-splat", "any", HOSTS, HOST, "input = var.v.id"),
    ("unknown-attribute", "any", '[{ di = "a" }]', HOSTS, "input = var.v[*].id"),
    ("splat-index", "any", HOSTS, '[{ id = ["a"] }]', "input = var.v[*].id[0]"),
    ("bracketed-splat", "any", '["a"]', '"a"', 'input = join(",", [var.v])'),
    ("for-each-list", "any", '["a"]', HOST, "for_each = var.v"),
    ("for-each-list", "any", "[80]", '["80"]', "for_each = toset(var.v)"),
    ("wrong-instance-key", "number", "1", "2", "input = terraform_data.counted[1].id"),
    ("type-mismatch", "any", '["a"]', '"a"', 'input = "x-${var.v}"'),
    ("type-mismatch", "number", "1", "2", "input = (terraform_data.counted[*].id)[1]"),
    ("type-mismatch", "list(string)", '["a"]', '["a", "b"]', "count = length(var.v) / 2"),
    ("type-mismatch", "list(string)", '["a"]', '["a", "b"]', "count = length(var.v) - 2"),
    ("nullable-list-splat", "list(object({ id = string }))", "null", HOSTS, "input = var.v[*].id"),
    ("fails-by-default", "list(string)", "null", '["a"]', "input = length(var.v)"),
    ("fails-by-default", "number", "0", "1", "input = terraform_data.counted[0].id"),
]
PLACEHOLDERS = [
    ("fails-by-default", "list(string)", "[]", '["a"]', "input = var.v[0]"),
    ("fails-by-default", "string", "null", '"a"', 'input = "x-${var.v}"'),
    ("fails-by-default", "object({ id = string })", "null", HOST, "input = var.v.id"),
]
WRITTEN = ("tfvars", "call", "two calls")
CALL = 'module "inner" {\n  source = "./inner"\n  v = %s\n}\n'


def files_for(source, type_, value, use):
    default = f"default = {value}" if source == "default" else ""
    variable = f'variable "v" {{\n  type = {type_}\n  {default}\n}}\n'
    counted = 'resource "terraform_data" "counted" { count = var.v }\n' if "counted" in use else ""
    code = f'resource "terraform_data" "use" {{\n  {use}\n}}\n{variable}{counted}'
    return {
        "default": {"main.tf": code},
        "tfvars": {"main.tf": code, "terraform.tfvars": f"v = {value}\n"},
        "call": {"main.tf": CALL % value, "inner/main.tf": code},
        "two calls": {"main.tf": CALL % value, "inner/main.tf": CALL % "var.v" + variable, "inner/inner/main.tf": code},
    }[source]


CELLS = [(source, *mistake) for mistake in MISTAKES for source in ("default", *WRITTEN)]
CELLS += [(source, *mistake) for mistake in PLACEHOLDERS for source in WRITTEN]


@pytest.mark.parametrize(("source", "code", "type_", "failing", "working", "use"), CELLS)
def test_a_mistake_has_one_code_and_names_its_source(source, code, type_, failing, working, use):
    assert findings_of(files_for(source, type_, working, use)) == []
    files = files_for(source, type_, failing, use)
    ((line, finding),) = findings_of(files)
    assert finding.code == code
    if source == "default":
        assert "default" in finding.message or finding.message.startswith("Fails when")
    elif source == "tfvars":
        assert finding.message.startswith("With terraform.tfvars, ")
    else:
        assert files["main.tf"].splitlines()[line] == f"  v = {failing}"
        path, span = locate(module_of(files), finding.origin)
        assert path == list(files)[-1]
        assert files[path].count("\n", 0, span.start) == 1
        assert files[path][span.start : span.end] in use


@pytest.mark.parametrize(("type_", "failing", "use"), [(row[1], row[2], row[4]) for row in PLACEHOLDERS])
def test_a_placeholder_is_not_reported(type_, failing, use):
    assert findings_of(files_for("default", type_, failing, use)) == []


@pytest.mark.engine
def test_the_engine_agrees(tmp_path):
    modules = {}
    for number, (_, type_, failing, working, use) in enumerate(MISTAKES + PLACEHOLDERS):
        modules[f"fails{number}"] = files_for("default", type_, failing, use)
        modules[f"works{number}"] = files_for("default", type_, working, use)
    for name, files in modules.items():
        write(tmp_path / name, files)
    assert set(failing_plans(tmp_path, list(modules))) == {name for name in modules if name.startswith("fails")}
