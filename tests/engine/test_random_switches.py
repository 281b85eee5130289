"""Random modules with a switch: the plan with the value that `fails-when-off` names fails, whatever the others are."""

import random
import re

import pytest

from tests.support.engine import SEED
from tests.support.findings import findings_of
from tests.support.terraform import failing_plans, write

pytestmark = pytest.mark.engine

COUNT = 300
MESSAGE = re.compile(r"Fails when `var\.(\w+)` is (\w+)(?:: `terraform_data\.x` has no instances)?")
VARIABLES = {
    # The type, the default, and the values by the word that a message has for them.
    "a": ("bool", "true", {"true": "true", "false": "false"}),
    "b": ("bool", "false", {"true": "true", "false": "false"}),
    "c": ("bool", None, {"true": "true", "false": "false"}),
    "name": ("string", '""', {"empty": '""', "set": '"mine"'}),
    "key": ("string", "null", {"null": "null", "set": '"k-1"'}),
    "zones": ("list(string)", "[]", {"empty": "[]", "set": '["a"]'}),
}
TESTS = [
    "var.a", "!var.a", "!var.b", "var.b == false", "var.c", "!var.c", 'var.name == ""', 'var.name != ""',
    "length(var.name) == 0", "var.key == null", "var.key != null", "length(var.zones) > 0", "local.both",
]  # fmt: skip
CONDITIONS = ["TEST", "TEST", "TEST && TEST", "TEST || TEST", "!(TEST && TEST)"]
COUNTS = ["CONDITION ? 1 : 0", "CONDITION ? 1 : 0", "CONDITION ? 0 : 1"]
READS = [
    "@", "@", "[@]", '"id-${@}"', "coalesce(var.name, @)", "try(@, null)", "CONDITION ? @ : null",
    "CONDITION ? null : @", "length(terraform_data.x) > 0 ? @ : null", "[for zone in var.zones : @]",
    "[for n in [1] : @ if CONDITION]", 'CONDITION && @ != ""',
]  # fmt: skip
REPETITIONS = ["", "", "count = CONDITION ? 1 : 0", "count = length(terraform_data.x)", 'for_each = toset(["a"])']


def expanded(rng, text):
    text = re.sub("CONDITION", lambda _: f"({rng.choice(CONDITIONS)})", text)
    return re.sub("TEST", lambda _: f"({rng.choice(TESTS)})", text)


def random_module(rng):
    read = rng.choice(READS).replace("@", "terraform_data.x[0].id")
    return expanded(
        rng,
        f'resource "terraform_data" "y" {{\ninput = {read}\n{rng.choice(REPETITIONS)}\n}}\n'
        f'resource "terraform_data" "x" {{ count = {rng.choice(COUNTS)} }}\n'
        "locals { both = var.a && !var.b }\n",
    )


def variables(defaults):
    lines = {name: f"default = {default}" if default else "" for name, default in defaults.items()}
    return "".join(f'variable "{name}" {{\ntype = {VARIABLES[name][0]}\n{line}\n}}\n' for name, line in lines.items())


def test_the_plan_with_the_named_value_fails(tmp_path):
    rng = random.Random(SEED)
    declared = variables({name: default for name, (_, default, _) in VARIABLES.items()})
    plans = {}
    for number in range(COUNT):
        main = random_module(rng)
        for _, finding in findings_of({"main.tf": main, "variables.tf": declared}):
            if finding.code != "fails-when-off":
                continue
            variable, word = MESSAGE.fullmatch(finding.message).groups()
            for attempt in range(3):
                inputs = {name: rng.choice(list(values.values())) for name, (_, _, values) in VARIABLES.items()}
                inputs[variable] = VARIABLES[variable][2][word]
                plans[f"m{number}-{attempt}"] = f"{main}# {finding.message}\n{variables(inputs)}"
    assert len(plans) > 30

    write(tmp_path, {f"{name}/main.tf": text for name, text in plans.items()})
    failing = failing_plans(tmp_path, list(plans))
    for name, text in plans.items():
        assert any(problem.line == 2 and "Invalid index" in problem.message for problem in failing.get(name, ())), text
