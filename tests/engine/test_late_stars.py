"""Generates slips from right splats, and lets the engine compare each repair's value with what was meant.

A slip leaves out one star, or moves it to a later step.
"""

import json
from itertools import product

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.lint.settings import Severity
from tests.support.findings import findings_of
from tests.support.terraform import outputs, write

SOURCES = ["var.list", "var.set", "local.written", "local.looped", "module.counted", "values(module.keyed)"]
RIGHT_STEPS = [
    "[*] .name",
    "[*] .disk .owner .mail",
    '[*] .labels ["team"]',
    "[*] .nics [1] .ip",
    "[*] .nics [*] .link .speed",
]
HOST = """object({
  name   = string
  labels = map(string)
  disk   = object({ owner = object({ mail = string }) })
  nics   = list(object({ ip = string, link = object({ speed = number }) }))
})"""
HOSTS = [
    {
        "name": name,
        "labels": {"team": f"team-{name}"},
        "disk": {"owner": {"mail": f"{name}@example.com"}},
        "nics": [{"ip": f"{name}{number}", "link": {"speed": ord(name) * number}} for number in (1, 2)],
    }
    for name in "ab"
]
FILES = {
    "sources.tf": f"""
variable "list" {{ type = list({HOST}) }}
variable "set" {{ type = set({HOST}) }}
locals {{
  written = {json.dumps(HOSTS)}
  looped  = [for host in var.list : host]
}}
module "counted" {{
  source = "./host"
  count  = length(var.list)
  host   = var.list[count.index]
}}
module "keyed" {{
  source   = "./host"
  for_each = {{ for host in var.list : host.name => host }}
  host     = each.value
}}
""",
    "host/variables.tf": f'variable "host" {{ type = {HOST} }}\n',
    "host/outputs.tf": "".join(f'output "{name}" {{ value = var.host.{name} }}\n' for name in HOSTS[0]),
}


def slips(steps):
    stars = [at for at, step in enumerate(steps) if step == "[*]"]
    for star in stars:
        others = steps[:star] + steps[star + 1 :]
        yield "".join(others)
        yield "".join([*others, ".*"])
        for to in range(star + 1, len(others) + 1):
            # Skip a star before a position, because `nics[*][1]` is a second mistake.
            if others[to : to + 1] != ["[1]"]:
                yield "".join([*others[:to], "[*]", *others[to:]])


def repaired(code):
    before = "locals { result = "
    after = " }\n"
    text = before + code + after
    findings = [finding for _, finding in findings_of({**FILES, "main.tf": text})]
    (mistake,) = [finding for finding in findings if finding.severity.reaches(Severity.WARNING)]
    assert mistake.advice, code
    return apply_edits(text, mistake.advice.edits).removeprefix(before).removesuffix(after)


@pytest.mark.engine
def test_the_advice_gives_what_was_meant(tmp_path):
    meant = {}
    for source, right in product(SOURCES, RIGHT_STEPS):
        steps = right.split()
        for slip in slips(steps):
            meant[source + slip] = source + "".join(steps)
    pairs = ",\n".join(f"[{repaired(slip)}, {right}]" for slip, right in meant.items())
    main = f'output "pairs" {{ value = [{pairs}] }}\n'
    write(tmp_path, {**FILES, "main.tf": main, "terraform.tfvars.json": json.dumps({"list": HOSTS, "set": HOSTS})})
    results = zip(meant, outputs(tmp_path)["pairs"], strict=True)
    assert {slip: actual for slip, (actual, expected) in results if actual != expected} == {}
