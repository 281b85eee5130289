"""A splat that a called module can't use is reported at the argument."""

from __future__ import annotations

import pytest

from tests.support.findings import findings_of
from tests.support.terraform import failing_plans, write

CALLER = """\
resource "terraform_data" "subnet" { count = 2 }
resource "terraform_data" "zone" { for_each = { a = 1 } }
variable "on" { default = true }
module "m" {
  source = "./m"
  on     = var.on
  subnet = %s
}
"""
IN_STRING = "can't insert a list into a string"
CHILDREN = {
    'locals { a = "id-${var.subnet}" }': f"error: `local.a` fail: {IN_STRING}",
    'locals { a = var.on ? "id-${var.subnet}" : "" }': f"warning: `local.a` fail: {IN_STRING}",
    'module "n" {\nsource = "./n"\ntyped = var.subnet\n}': "error: `module.n` fail: `typed` takes a string, not a list",
    'module "n" {\nsource = "./n"\nuntyped = var.subnet\n}': f"warning: `module.n.output.o` fail: {IN_STRING}",
    'resource "terraform_data" "a" {\nfor_each = { k = var.subnet }\ninput = "id-${each.value}"\n}': (
        f"error: `terraform_data.a` fail: {IN_STRING}"
    ),
    'locals { a = join(",", var.subnet) }': None,
    "locals { a = try(upper(var.subnet), var.subnet[0]) }": None,
    'locals { a = var.on ? "" : upper(var.subnet) }': None,
    'locals { a = terraform.workspace == "one" ? upper(var.subnet) : "" }': None,
}


def files_with(child, argument="terraform_data.subnet[*].id"):
    return {
        "main.tf": CALLER % argument,
        "m/main.tf": f'variable "subnet" {{}}\nvariable "on" {{}}\n{child}\n',
        "m/n/main.tf": 'variable "typed" {\ntype = string\ndefault = ""\n}\nvariable "untyped" { default = "" }\n'
        'output "o" { value = "id-${var.untyped}" }\n',
    }


def reported(files):
    for _, finding in findings_of(files):
        if finding.code == "type-mismatch":
            return finding.message.replace("This makes the module's", f"{finding.severity.value}:")
    return None


@pytest.mark.parametrize(("child", "expected"), CHILDREN.items())
def test_a_splat_for_an_untyped_variable(child, expected):
    assert reported(files_with(child)) == expected


def test_the_argument_is_not_blamed_for_a_mistake_of_the_module():
    ((line, finding),) = findings_of(files_with("locals { a = upper([var.subnet]) }"))
    assert CALLER.splitlines()[line] == '  source = "./m"'
    assert finding.message == "The module's `local.a` fails: `upper` takes a string, not a list"


@pytest.mark.parametrize("argument", ["[terraform_data.subnet[*].id]", "terraform_data.zone[*]"])
def test_an_argument_with_a_finding_gets_no_second_one(argument):
    assert reported(files_with('locals { a = join(",", var.subnet) }', argument)) is None


def test_a_failure_at_the_end_of_millions_of_call_paths():
    def calls(source):
        return "".join(f'module "{name}" {{\nsource = "{source}"\nsubnet = var.subnet\n}}\n' for name in "abc")

    files = files_with(calls("../m1"))
    for level in range(1, 15):
        files[f"m{level}/main.tf"] = 'variable "subnet" {}\n' + calls(f"../m{level + 1}")
    files["m15/main.tf"] = 'variable "subnet" {}\nlocals { a = "id-${var.subnet}" }\n'
    assert reported(files).endswith(f"module.a.local.a` fail: {IN_STRING}")


@pytest.mark.engine
def test_exactly_the_reported_calls_fail(tmp_path):
    children = {f"case{number}": child for number, child in enumerate(CHILDREN)}
    for name, child in children.items():
        write(tmp_path / name, files_with(child))
    assert failing_plans(tmp_path, list(children)).keys() == {name for name in children if CHILDREN[children[name]]}


def test_the_declared_attribute_of_a_secret_is_named():
    files = files_with("", "sensitive({ port = 1 })")
    files["m/main.tf"] = 'variable "on" {}\nvariable "subnet" { type = object({ port = list(number) }) }\n'
    ((_, finding),) = findings_of(files)
    assert finding.message == "`subnet` needs `port` to be a list, not a number"


def test_nested_calls_with_a_million_instances():
    def calls(source):
        return f'module "m" {{\nsource = "{source}"\ncount = 10\nsubnet = [var.subnet, count.index]\n}}\n'

    files = files_with(calls("../m1"))
    for level in range(1, 6):
        files[f"m{level}/main.tf"] = 'variable "subnet" {}\n' + calls(f"../m{level + 1}")
    files["m6/main.tf"] = 'variable "subnet" {}\nlocals { a = "id-${var.subnet[0][0][0][0][0][0]}" }\n'
    assert reported(files).endswith(f"module.m.local.a` fail: {IN_STRING}")
