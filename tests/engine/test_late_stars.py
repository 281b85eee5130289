"""Generates slips from right code, and lets the engine compare each repair's value with what was meant.

A slip leaves out stars or `values`, moves a star or an index to a later step, or splats through an optional object.
"""

import json
from itertools import product

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.lint.settings import Severity
from tests.support.findings import findings_of
from tests.support.terraform import outputs, write

SOURCES = ["var.list", "var.set", "local.written", "local.looped", "module.counted", "values(module.keyed)"]
MAPS = ["var.map", "var.cloud.hosts", "local.written_map", "local.looped_map"]
RIGHT_STEPS = [
    "[*] .name",
    "[*] .disk .owner .mail",
    '[*] .labels ["team"]',
    "[*] .nics [1] .ip",
    "[*] .nics [*] .link .speed",
]
RIGHT_STEPS_AFTER_INDEX = [".name", ".disk .owner .mail", ".labels .team", ".nics [0] .link .speed"]
READERS = [
    # The reader's `count` or `for_each`, the code around the reference, its sources, and its index.
    ("count = 1", "%s", [source for source in SOURCES if source != "var.set"], "[1]"),
    ("count = length(var.list)", "%s", ["var.list", "module.counted"], "[count.index]"),
    ("for_each = module.keyed", "%s", ["module.keyed"], "[each.key]"),
    ("count = 1", "%s", MAPS, '["b"]'),
    *[(f"for_each = {source}", "%s", [source], "[each.key]") for source in MAPS],
    ("count = 1", "[for i, host in var.list : %s]", ["var.list"], "[i]"),
    ("count = 1", "[for key, host in module.keyed : %s]", ["module.keyed"], "[key]"),
]
HOST = """object({
  name   = string
  labels = map(string)
  disk   = object({ owner = object({ mail = string }) })
  nics   = list(object({ ip = string, link = object({ speed = number }) }))
  dns    = optional(object({ zone = string, soa = object({ ttl = number }) }))
})"""
HOSTS = [
    {
        "name": name,
        "labels": {"team": f"team-{name}"},
        "disk": {"owner": {"mail": f"{name}@example.com"}},
        "nics": [{"ip": f"{name}{number}", "link": {"speed": ord(name) * number}} for number in (1, 2)],
        "dns": {"zone": f"{name}.test", "soa": {"ttl": ord(name)}} if name != "a" else None,
    }
    for name in "ab"
]
BY_NAME = {host["name"]: host for host in HOSTS}
FILES = {
    "sources.tf": f"""
variable "list" {{ type = list({HOST}) }}
variable "set" {{ type = set({HOST}) }}
variable "map" {{ type = map({HOST}) }}
variable "cloud" {{ type = object({{ hosts = map({HOST}) }}) }}
locals {{
  written     = {json.dumps(HOSTS)}
  looped      = [for host in var.list : host]
  written_map = {json.dumps(BY_NAME)}
  looped_map  = {{ for host in var.list : host.name => host }}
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
    "terraform.tfvars.json": json.dumps({"list": HOSTS, "set": HOSTS, "map": BY_NAME, "cloud": {"hosts": BY_NAME}}),
    "host/variables.tf": f'variable "host" {{ type = {HOST} }}\n',
    "host/outputs.tf": "".join(f'output "{name}" {{ value = var.host.{name} }}\n' for name in HOSTS[0]),
}


def star_slips(steps):
    stars = [at for at, step in enumerate(steps) if step == "[*]"]
    for star in stars:
        others = steps[:star] + steps[star + 1 :]
        yield "".join(others)
        yield "".join([*others, ".*"])
        for to in range(star + 1, len(others) + 1):
            # Skip a star before a position, because `nics[*][1]` is a second mistake.
            if others[to : to + 1] != ["[1]"]:
                yield "".join([*others[:to], "[*]", *others[to:]])


def index_slips(index, steps):
    # Skip an index after a step that it may be meant for. The snippets in `late_indexes.hcl` show the menus there.
    # For example, `x.nics[1]` may pick a NIC, and `x.disk["b"]` may be a typo for an attribute of the disk.
    in_doubt = {"[0]"}
    if index == "[1]":
        in_doubt |= {".nics", ".labels"}
    elif index == '["b"]':
        in_doubt |= {".nics", ".labels", ".disk", ".owner", ".link"}
    for to in range(1, len(steps) + 1):
        if steps[to - 1] not in in_doubt:
            yield "".join([*steps[:to], index, *steps[to:]])


def repaired(code, repetition):
    before = f'resource "terraform_data" "reader" {{\n{repetition}\ninput = '
    after = "\n}\n"
    text = before + code + after
    findings = [finding for _, finding in findings_of({**FILES, "main.tf": text})]
    # A map that lacks its key can get two findings: one for its type, and one for the keys in tfvars.
    advice = {finding.advice for finding in findings if finding.severity.reaches(Severity.WARNING)} - {None}
    assert len({fix.edits for fix in advice}) == 1, code
    return apply_edits(text, advice.pop().edits).removeprefix(before).removesuffix(after)


def wrong_repairs(folder, meant, repetition="count = 1"):
    """Returns the value of each slip's repair that differs from the value of the right code in `meant`."""
    pairs = ",\n".join(f"[{repaired(slip, repetition)}, {right}]" for slip, right in meant.items())
    main = f"""
resource "terraform_data" "reader" {{
  {repetition}
  input = [{pairs}]
}}
output "instances" {{ value = [for reader in terraform_data.reader : reader.input] }}
"""
    write(folder, {**FILES, "main.tf": main})
    instances = outputs(folder)["instances"]
    assert instances
    wrong = {}
    for results in instances:
        for slip, (actual, expected) in zip(meant, results, strict=True):
            if actual != expected:
                wrong[slip] = actual
    return wrong


@pytest.mark.engine
def test_the_advice_for_a_star_gives_what_was_meant(tmp_path):
    meant = {}
    for source, right in product(SOURCES, RIGHT_STEPS):
        steps = right.split()
        for slip in star_slips(steps):
            meant[source + slip] = source + "".join(steps)
    assert wrong_repairs(tmp_path, meant) == {}


@pytest.mark.engine
def test_the_advice_for_a_map_without_values_gives_what_was_meant(tmp_path):
    meant = {}
    for source, right in product([*MAPS, "module.keyed"], [".name", ".disk.owner.mail", '.labels["team"]']):
        values = f"values({source})[*]{right}"
        meant[f"{source}{right}[*]"] = values
        meant[f"{source}{right}.*"] = values
        meant[f'join(",", {source}{right})'] = f'join(",", {values})'
    assert wrong_repairs(tmp_path, meant) == {}


@pytest.mark.engine
def test_the_advice_for_nested_lists_gives_what_was_meant(tmp_path):
    lists = {source: source for source in SOURCES}
    lists |= {source: f"values({source})" for source in [*MAPS, "module.keyed"]}
    meant = {}
    for source, right in product(lists, [".ip", ".link.speed"]):
        flat = f"flatten({lists[source]}[*].nics[*]{right})"
        meant[f"{source}.nics{right}"] = flat
        meant[f"[for nic in {source}.nics : nic{right}]"] = flat
    assert wrong_repairs(tmp_path, meant) == {}


@pytest.mark.engine
def test_the_advice_for_an_optional_object_gives_what_was_meant(tmp_path):
    sources = ["var.list", "var.set", "local.written", "local.looped", *(f"values({source})" for source in MAPS)]
    meant = {}
    for source, star, right in product(sources, ["[*]", ".*"], [".zone", ".soa.ttl"]):
        meant[f"{source}{star}.dns{right}"] = f"[for host in {source} : host.dns{right} if host.dns != null]"
    assert wrong_repairs(tmp_path, meant) == {}


@pytest.mark.engine
def test_the_advice_for_a_legacy_splat_gives_what_was_meant(tmp_path):
    meant = {f"{source}.*.nics.link.speed": f"{source}[*].nics[*].link.speed" for source in SOURCES}
    assert wrong_repairs(tmp_path, meant) == {}


@pytest.mark.engine
@pytest.mark.parametrize(("repetition", "place", "sources", "index"), READERS)
def test_the_advice_for_an_index_gives_what_was_meant(tmp_path, repetition, place, sources, index):
    meant = {}
    for source, right in product(sources, RIGHT_STEPS_AFTER_INDEX):
        steps = right.split()
        for slip in index_slips(index, steps):
            meant[place % (source + slip)] = place % (source + index + "".join(steps))
    assert wrong_repairs(tmp_path, meant, repetition) == {}
