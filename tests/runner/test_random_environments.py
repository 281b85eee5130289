"""Environments share cached results. Checked together, they still fail where each of them fails alone."""

import json
import random
import re

import pytest

from tests.support.engine import SEED
from tests.support.slow import slow_except_first

ENVIRONMENTS = ("dev.tfvars", "prod.tfvars", "test.tfvars")
VALUES = ['"a"', '"a"', '"b"', "null", '["a"]']
VARIABLES = """\
variable "one" {}
variable "list" {}
variable "map" {}
locals { copies = { for key, value in var.map : key => value } }
"""
REPETITIONS = {
    "": ["var.one", 'var.map["a"]', "local.copies.b"],
    "count = 2": ["var.list[count.index]"],
    "count = length(var.list)": ["var.one", "var.list[count.index]"],
    "for_each = var.map": ["each.value", "var.map[each.key]"],
    "for_each = local.copies": ["each.value"],
    "for_each = { a = var.one }": ["each.value"],
}
"""The values that a block with each of them can read."""
PLACES = [
    'resource "terraform_data" "{name}" {{\n  {repetition}\n  input = upper({value})\n}}\n',
    'module "{name}" {{\n  source = "./inner"\n  {repetition}\n  name = {value}\n}}\n',
    'module "{name}" {{\n  source = "./outer"\n  {repetition}\n  names = {{ a = {value} }}\n}}\n',
    (
        'module "{name}" {{\n  source = "./echo"\n  {repetition}\n  name = {value}\n}}\n'
        'output "{name}" {{ value = upper(module.{name}{key}.name) }}\n'
    ),
]
CALLED = {
    "echo/main.tf": 'variable "name" {}\noutput "name" { value = var.name }\n',
    "inner/main.tf": 'variable "name" {}\noutput "name" { value = upper(var.name) }\n',
    "outer/main.tf": """\
variable "names" {}
module "inner" {
  source   = "../inner"
  for_each = var.names
  name     = each.value
}
""",
}


def random_block(chance, name):
    repetition = chance.choice(list(REPETITIONS))
    key = {"": "", "count": "[0]", "for_each": '["a"]'}[repetition.partition(" ")[0]]
    value = chance.choice(REPETITIONS[repetition])
    return chance.choice(PLACES).format(name=name, repetition=repetition, value=value, key=key)


def random_tfvars(chance):
    """All have the same keys and lengths, so their instances only differ in their values."""
    one, first, second, a, b = chance.choices(VALUES, k=5)
    return f"one = {one}\nlist = [{first}, {second}]\nmap = {{ a = {a}, b = {b} }}\n"


def messages_by_place(splat_ls):
    findings = json.loads(splat_ls("check --format json").out)
    return {(row["filename"], row["location"]["row"], row["code"]): row["message"] for row in findings}


@pytest.mark.parametrize("seed", slow_except_first(range(SEED, SEED + 3)))
def test_together_they_fail_as_they_do_alone(splat_ls, seed):
    chance = random.Random(seed)
    # A file for each block, since the uses of one cause in a file share a finding.
    blocks = {f"block{number}.tf": random_block(chance, f"block{number}") for number in range(40)}
    tfvars = {name: random_tfvars(chance) for name in ENVIRONMENTS}
    splat_ls.write({"variables.tf": VARIABLES, **CALLED, **blocks, **tfvars})
    together = messages_by_place(splat_ls)
    assert together

    failing = {}
    for name in ENVIRONMENTS:
        splat_ls.write({".splat-ls.toml": f'var-files = ["{name}"]'})
        for place in messages_by_place(splat_ls):
            failing.setdefault(place, set()).add(name)
    assert {place: set(re.findall(r"\w+\.tfvars", message)) for place, message in together.items()} == failing
