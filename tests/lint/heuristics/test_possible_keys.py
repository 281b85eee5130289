"""Whatever a caller passes, a block only has keys that `possible_keys` allows."""

import random
from itertools import product

import pytest

from splat_ls.lint.heuristics.possible_keys import possible_keys
from splat_ls.terraform.module.values import instances_of
from tests.support.modules import module_of

MODULE = """
variable "on" { type = bool }
variable "off" { type = bool }
variable "extra" { type = list(string) }
locals { keys = %s }
resource "terraform_data" "first" { for_each = local.keys }
resource "terraform_data" "second" { for_each = terraform_data.first }
"""
CALLERS = [
    f"on = {on}\noff = {off}\nextra = {extra}\n"
    for on, off, extra in product(("true", "false"), ("true", "false"), ("[]", '["7", "z"]'))
]
FORMS = {
    "LIST": [
        "var.on ? LIST : LIST",
        "concat(LIST, LIST)",
        "flatten([LIST, [LIST]])",
        "distinct(LIST)",
        "keys(MAP)",
        "values(MAP)",
        "[for v in LIST : v if var.off]",
        '[for i, v in LIST : "${v}-${i}"]',
        "[for k, v in MAP : k if var.on]",
        "[for k, v in MAP : v]",
        "[for i, v in LIST : tostring(i)]",
    ],
    "MAP": [
        "var.off ? MAP : MAP",
        "merge(MAP, MAP)",
        'merge([for v in LIST : { (v) = "3" }]...)',
        "merge([for k, v in MAP : { for w in distinct(LIST) : k => w if w == v }]...)",
        "{ for k, v in MAP : k => v if var.on }",
        '{ for k, v in toset(LIST) : k => "4" }',
        "{ for v in toset(values(MAP)) : v => v }",
        "{ for i, v in LIST : i => v if var.off }",
        '{ for v in distinct(LIST) : format("%s.x", v) => v }',
    ],
}
LEAVES = {
    "LIST": ['["a", "b"]', '["c"]', '["d", "e"]', "[]", '["0"]', "var.extra"],
    "MAP": ['{ f = "1", g = "h" }', '{ i = "j" }', "{}", '{ 2 = "k" }'],
}


def random_map(rng):
    code = "MAP"
    for choices in (FORMS, FORMS, rng.choice((FORMS, LEAVES)), LEAVES):
        template = code.replace("{", "{{").replace("}", "}}")
        kinds = [word for word in code.replace("MAP", " MAP ").replace("LIST", " LIST ").split() if word in FORMS]
        parts = [f"({rng.choice(choices[kind])})" for kind in kinds]
        code = template.replace("MAP", "{}").replace("LIST", "{}").format(*parts)
    return code


@pytest.mark.parametrize("seed", range(3))
def test_no_caller_adds_a_key(seed):
    rng = random.Random(seed)
    claims = 0
    for _ in range(60):
        text = MODULE % random_map(rng)
        possible = possible_keys(module_of(text), "terraform_data.second")
        for values in CALLERS:
            plan = module_of({"main.tf": text, "terraform.tfvars": values}).in_plan
            keys = instances_of(plan, plan.declaration("terraform_data.second")).names or ()
            assert possible.names is None or possible.names.issuperset(keys), text
            assert not (possible.are_words and any(key.isdecimal() for key in keys)), text
            claims += bool(keys) and (possible.names is not None or possible.are_words)
    assert claims > 60
