"""Properties of a baseline, for random modules with several environments and a child module."""

import random

import pytest

from tests.support.baselines import UPDATE, make_old, new_messages
from tests.support.engine import SEED

each_round = pytest.mark.parametrize("round_", range(20))

ENVIRONMENTS = ("dev.tfvars", "envs/qa.tfvars", "prod.tfvars")
VALUES = {
    "a": ["true", "false"],
    "b": ["true", "false"],
    "zones": ['["a", "b"]', '["a"]', "[]", "null"],
    "app": ['{ db = "d", region = "r" }', '{ db = "d" }', '{ region = "r" }', "{}", "null"],
    "web": ["{ a = { port = 80 } }", "{ a = {} }"],
    "jobs": ["{ a = { port = 80 } }", "{ a = {} }"],
}
"""The first value of each variable works."""
DECLARATIONS = """variable "a" { default = false }
variable "b" { default = true }
variable "zones" { type = list(string) }
variable "app" { type = object({ db = optional(string), region = optional(string) }) }
variable "web" { type = map(object({ port = optional(number) })) }
variable "jobs" { type = map(object({ port = optional(number) })) }
resource "terraform_data" "a" { count = var.a ? 1 : 0 }
resource "terraform_data" "both" { count = var.a && var.b ? 1 : 0 }
"""
USES = [
    "terraform_data.a[0].id",
    "terraform_data.a.*.id[0]",
    "terraform_data.both[0].id",
    '"id-${one(terraform_data.both[*].id)}"',
    'var.b ? terraform_data.a[0].id : ""',
    "var.zones[0]",
    "var.zones[1]",
    "length(var.zones)",
    '"db-${var.app.db}"',
    '"${var.app.region}/${var.app.db}"',
    "each.value.port + 1",
]


def random_blocks(rng, prefix):
    """Returns blocks whose lines have several uses, and are often equal."""
    lines = [", ".join(rng.choices(USES, k=rng.randint(1, 3))) for _ in range(3)]
    blocks = ""
    for number in range(5):
        source = rng.choice(["var.web", "var.jobs"])
        blocks += f'resource "terraform_data" "{prefix}{number}" {{\n  for_each = {source}\n'
        blocks += f"  input = [{rng.choice(lines)}]\n}}\n"
    return blocks


def random_call(rng, name):
    passed = [variable for variable in VALUES if variable not in ("a", "b") or rng.random() < 0.8]
    arguments = "".join(f"  {variable} = var.{variable}\n" for variable in passed)
    return f'module "{name}" {{\n  source = "./child"\n{arguments}}}\n'


def tfvars(choose):
    return "".join(f"{variable} = {choose(values)}\n" for variable, values in VALUES.items())


def accept_random_module(splat_ls, round_):
    rng = random.Random(f"{SEED} {round_}")
    child = DECLARATIONS + 'output "a" { value = terraform_data.both[0].id }\n' + random_blocks(rng, "child")
    splat_ls.write({"variables.tf": DECLARATIONS + 'output "zone" { value = var.zones[1] }\n', "child/main.tf": child})
    splat_ls.write({f"{name}.tf": random_blocks(rng, name) + random_call(rng, name) for name in ("main", "other")})
    splat_ls.write({name: tfvars(rng.choice) for name in ENVIRONMENTS})
    assert splat_ls(UPDATE).status == 0
    return rng


@each_round
def test_a_fresh_baseline_passes_and_a_second_update_changes_nothing(splat_ls, round_):
    rng = accept_random_module(splat_ls, round_)
    if round_ % 2:
        # An update keeps more of the old entries if the module has a syntax error.
        broken = "locals {\n  a = 1 2 # splat-ls: ignore[syntax-error]\n}\n"
        splat_ls.write({"broken.tf": broken, rng.choice(ENVIRONMENTS): tfvars(rng.choice)})
        splat_ls(UPDATE)
    fresh = splat_ls.read("old.json")
    assert new_messages(splat_ls) == []
    assert new_messages(splat_ls, "other.tf") == []
    splat_ls(UPDATE)
    assert splat_ls.read("old.json") == fresh
    make_old(splat_ls)
    assert new_messages(splat_ls) == []


@each_round
def test_a_repaired_environment_brings_nothing_back_but_a_new_failing_one_does(splat_ls, round_):
    rng = accept_random_module(splat_ls, round_)
    working = tfvars(lambda values: values[0])
    splat_ls.write({rng.choice(ENVIRONMENTS): working})
    assert new_messages(splat_ls) == []
    splat_ls.write({"new.tfvars": working.replace('["a", "b"]', '["a"]')})
    assert any("new.tfvars" in message for message in new_messages(splat_ls, "variables.tf"))
