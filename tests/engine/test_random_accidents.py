"""`fix --unsafe` only repairs an accident if the result has the values of the code before the accident.

Each case is a resource that reads some hosts. One accident changes its text, such as tflint's fix of `.*`. If the
engine then refuses the case, `fix --unsafe` may leave it alone, but it mustn't give other values, or hide the failure.
"""

import json
import random
import re
from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from tests.support.engine import SEED
from tests.support.terraform import plan_without_failing, write

COUNT = 300
NAMES = ["web", "api", "db"]
"""The names aren't sorted, so that `values` changes the order."""


def _host(name):
    """Returns a host in which each string is different from all others."""
    return {
        "name": name,
        "ips": [f"{name}-ip{number}" for number in range(3)],
        "tags": {key: f"{name}-{key}" for key in NAMES},
        "nics": [
            {"ip": f"{name}-nic{number}", "ports": [f"{name}-nic{number}-port{port}" for port in range(3)]}
            for number in range(3)
        ],
    }


HOST = """object({
    name = string
    ips  = list(string)
    tags = map(string)
    nics = list(object({ ip = string, ports = list(string) }))
  })"""
FILES = {
    "terraform.tfvars.json": json.dumps({"names": NAMES, "hosts": [_host(name) for name in NAMES]}),
    "host/main.tf": f'variable "host" {{\n  type = {HOST}\n}}\noutput "input" {{ value = var.host }}\n',
    "sources.tf": f"""
variable "names" {{ type = list(string) }}
variable "hosts" {{
  type = list({HOST})
}}
resource "terraform_data" "single" {{ input = var.hosts[0] }}
resource "terraform_data" "first" {{
  count = 1
  input = var.hosts[0]
}}
resource "terraform_data" "counted" {{
  count = length(var.names)
  input = var.hosts[count.index]
}}
resource "terraform_data" "named" {{
  for_each = toset(var.names)
  input    = var.hosts[index(var.names, each.key)]
}}
resource "terraform_data" "numbered" {{
  for_each = {{ for i, name in var.names : i => name }}
  input    = var.hosts[each.key]
}}
module "counted" {{
  source = "./host"
  count  = length(var.names)
  host   = var.hosts[count.index]
}}
module "named" {{
  source   = "./host"
  for_each = toset(var.names)
  host     = var.hosts[index(var.names, each.key)]
}}
""",
}
LISTS = ["terraform_data.counted", "module.counted"]
MAPS_BY_NAME = ["terraform_data.named", "module.named"]
SOURCES = [*LISTS, *LISTS, *MAPS_BY_NAME, "terraform_data.numbered", "terraform_data.single"]


@dataclass(frozen=True)
class Reader:
    """A way to repeat a read for each host. `position` and `name` are the code for the current host."""

    position: str
    name: str
    argument: str = ""
    loop: str = "@"


READERS = [
    Reader("count.index", "var.names[count.index]", argument="count = length(var.names)"),
    Reader("index(var.names, each.key)", "each.key", argument="for_each = toset(var.names)"),
    Reader("each.key", "each.value", argument="for_each = { for i, name in var.names : i => name }"),
    Reader("i", "name", loop="[for i, name in var.names : @]"),
    Reader("1", '"api"'),
]
STRING_PATHS = [".name", ".ips[2]", ".ips.0", '.tags["db"]', ".tags.api", ".nics[0].ip", ".nics[1].ports[2]"]
LIST_PATHS = [".ips", ".ips[*]", ".nics[*].ip", ".nics[0].ports", ".nics[*].ports[1]"]
STRING_USES = ["upper(@)", '"host-${@}"']
LIST_USES = ['join(",", @)', "element(@, 1)", "length(@)", "[for item in @ : upper(item)]"]


@dataclass(frozen=True)
class Case:
    source: str
    reader: Reader
    reference: str
    """The code that reads from `SOURCE`."""
    use: str
    neighbor: str = "null"
    """Another argument. If the case doesn't read its own host, the neighbor shows that by reading the same one."""

    def text(self, name):
        value = self.reader.loop.replace("@", self.use.replace("@", self.reference))
        body = f"  {self.reader.argument}\n  input = {value}\n  triggers_replace = {self.neighbor}\n"
        return f'resource "terraform_data" "{name}" {{\n{body}}}\n'.replace("SOURCE", self.source)


@pytest.mark.engine
def test_a_repaired_accident_has_the_values_of_its_original(splat_ls, tmp_path_factory):
    rng = random.Random(SEED)
    originals = {}
    accidents = {}
    for number in range(COUNT):
        name = f"case{number}"
        original, accident = _pair(rng)
        originals[name] = original.text(name)
        accidents[name] = accident.text(name)
    still_working = _values(tmp_path_factory, accidents)
    broken = {name: text for name, text in accidents.items() if name not in still_working}

    splat_ls.write(FILES | {f"{name}.tf": text for name, text in broken.items()})
    assert splat_ls("fix --unsafe").status == 0
    fixed = {name: splat_ls.read(f"{name}.tf") for name in broken if splat_ls.read(f"{name}.tf") != broken[name]}
    findings = json.loads(splat_ls("check --format json").out)
    reported = {Path(found["filename"]).stem for found in findings if found["severity"] in ("error", "warning")}

    meant = _values(tmp_path_factory, {name: originals[name] for name in fixed})
    assert meant.keys() == fixed.keys()
    repaired = _values(tmp_path_factory, fixed)
    wrong = [name for name in repaired if repaired[name] != meant[name]]
    hidden = [name for name in fixed if name not in repaired and name not in reported]
    harmed = [f"It was:\n{originals[name]}Broken:\n{broken[name]}Fixed:\n{fixed[name]}" for name in wrong + hidden]
    assert not harmed, "\n".join(harmed)
    # Some accidents must be repaired, or the test would pass without comparing anything.
    # The share depends on the seed, and is about a fifth.
    assert len(repaired) > len(broken) / 10


def _pair(rng):
    """Returns a case that works, and the same case after an accident."""
    accident = rng.choice(ACCIDENTS)
    while True:
        original = _case(rng)
        changed = accident(original, rng)
        if changed != original:
            return original, changed


def _case(rng):
    source = rng.choice(SOURCES)
    reader = rng.choice(READERS)
    path = ".input" + rng.choice(STRING_PATHS + LIST_PATHS)
    gives_list = path.removeprefix(".input") in LIST_PATHS
    use = rng.choice(LIST_USES if gives_list else STRING_USES)
    if source == "terraform_data.single":
        return Case(source, reader, f"SOURCE{path}", use)
    if source in LISTS and not gives_list and rng.random() < 0.3:
        return Case(source, reader, f"SOURCE[*]{path}", rng.choice(LIST_USES))

    key = reader.name if source in MAPS_BY_NAME else reader.position
    neighbor = "null"
    if reader.argument and rng.random() < 0.2:
        key = '"db"' if source in MAPS_BY_NAME else f"({key} + 1) % 3"
        neighbor = f"SOURCE[{key}].input.name"
    spellings = [f"SOURCE[{key}]{path}"]
    if source in LISTS:
        # `.*` only applies the steps before the first bracket to each element.
        before, bracket, after = path.partition("[")
        spellings += [f"SOURCE.*{before}[{key}]{bracket}{after}", f"(SOURCE[*]{path})[{key}]"]
    return Case(source, reader, rng.choice(spellings), use, neighbor=neighbor)


def _run_tflint(case, rng):
    return replace(case, reference=case.reference.replace(".*", "[*]"))


def _drop_key(case, rng):
    return replace(case, reference=re.sub(r"^SOURCE\[[^*].*?\](?=\.input)", "SOURCE", case.reference))


def _drop_parentheses(case, rng):
    return replace(case, reference=re.sub(r"^\((.*?)\)\[", r"\1[", case.reference))


def _change_source(case, rng):
    """Gives the source another `count` or `for_each`. It still has the same hosts."""
    if case.source == "terraform_data.single":
        return replace(case, source="terraform_data.first")
    return replace(case, source=rng.choice(LISTS + MAPS_BY_NAME))


def _change_both_to_for_each(case, rng):
    if case.source not in LISTS or not case.reader.argument.startswith("count"):
        return case
    return replace(case, source=rng.choice(MAPS_BY_NAME), reader=READERS[1])


ACCIDENTS = [_run_tflint, _drop_key, _drop_key, _drop_parentheses, _change_source, _change_both_to_for_each]


def _values(tmp_path_factory, cases):
    """Returns the sorted `input` values of each case's instances. A case that doesn't plan is left out."""
    folder = tmp_path_factory.mktemp("plan")
    write(folder, FILES)
    values = {}
    for resource in plan_without_failing(folder, {f"{name}.tf": text for name, text in cases.items()}):
        if resource["name"] in cases:
            values.setdefault(resource["name"], []).append(json.dumps(resource["change"]["after"]["input"]))
    return {name: sorted(inputs) for name, inputs in values.items()}
