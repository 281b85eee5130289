"""The first fix of a map splat or a legacy splat gives what its author meant. The engine compares the values."""

import json
from itertools import product

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.lint.settings import Severity
from tests.support.findings import findings_of
from tests.support.terraform import outputs, write

MEANT = {
    "MAP@.id": "values(MAP)[*].id",
    "MAP@.id[0]": "values(MAP)[0].id",
    "MAP[*][0].id": "values(MAP)[0].id",
    'MAP@.id["a"]': 'MAP["a"].id',
    'MAP[*]["a"].id': '[MAP["a"].id]',
    "MAP@.nics[0].ip": "values(MAP)[*].nics[0].ip",
    "flatten(MAP@.nics[*].ip)": "flatten(values(MAP)[*].nics[*].ip)",
    "{ for k, v in MAP@ : k => v.id }": "{ for k, v in MAP : k => v.id }",
    "[for v in MAP@ : v.id]": "values(MAP)[*].id",
    "[for id in MAP@.id : upper(id)]": "[for o in MAP : upper(o.id)]",
    "keys(MAP@)": "keys(MAP)",
    "values(MAP@.id)": "values(MAP)[*].id",
    "values(MAP@)[*].id": "values(MAP)[*].id",
    "element(MAP@.id, 1)": "values(MAP)[1].id",
    'join(",", MAP@.id)': 'join(",", values(MAP)[*].id)',
    "zipmap(keys(MAP), MAP@.id)": "{ for k, v in MAP : k => v.id }",
    "LIST.*.nics[0].ip": "LIST[*].nics[0].ip",
    "LIST.*.nics[*].ip": "LIST[*].nics[*].ip",
    "flatten(LIST.*.nics[*].ip)": "flatten(LIST[*].nics[*].ip)",
    'MAP@.nics["a"][0].ip': 'MAP["a"].nics[0].ip',
    "MAP@.id.0": "values(MAP)[0].id",
    "MAP@.nics.0.ip": "values(MAP)[*].nics[0].ip",
    "MAP@.nics[0].ip[1]": "values(MAP)[1].nics[0].ip",
    '(MAP@.id)["a"]': 'MAP["a"].id',
    "[for k in keys(MAP) : MAP[*][k].id]": "[for o in MAP : [o.id]]",
    "[for k in keys(MAP) : MAP[*][k].nics]": "[for o in MAP : [o.nics]]",
    "[for k in keys(MAP) : MAP[*][k]]": "[for o in MAP : [o]]",
    "(MAP@.id)[1]": "values(MAP)[1].id",
    'lookup(MAP@.id, "a", "")': 'MAP["a"].id',
    'lookup(MAP@, "a", null).id': 'MAP["a"].id',
    "{ for k, id in MAP@.id : k => id }": "{ for k, v in MAP : k => v.id }",
    '[for k, v in MAP@ : "${k}=${v.id}"]': '[for k, v in MAP : "${k}=${v.id}"]',
    '[for k, v in MAP@ : k if v.id != ""]': "keys(MAP)",
    "[for v in MAP@ : v.nics[0].ip]": "values(MAP)[*].nics[0].ip",
    '[for v in MAP@ : upper(v["id"])]': "[for o in MAP : upper(o.id)]",
    "flatten([for v in MAP@ : v.nics[*].ip])": "flatten(values(MAP)[*].nics[*].ip)",
    "merge(MAP@, {})": "MAP",
    "tomap(MAP@.id)": "{ for k, v in MAP : k => v.id }",
    "toset(MAP@.id)": "values(MAP)[*].id",
    "length(MAP@.id)": "2",
    "element(MAP@, 1).id": "values(MAP)[1].id",
    "(MAP@)[0].id": "values(MAP)[0].id",
    "keys(MAP@.id)": "keys(MAP)",
    "values(MAP@.id)[0]": "values(MAP)[0].id",
    "values(MAP@.nics[0].ip)": "values(MAP)[*].nics[0].ip",
    'join(",", MAP@.nics[0].ip)': 'join(",", values(MAP)[*].nics[0].ip)',
    "flatten(MAP@.nics)[*].ip": "flatten(values(MAP)[*].nics[*].ip)",
    '"x${MAP@.id[0]}"': '"x${values(MAP)[0].id}"',
    "[for k in keys(MAP) : MAP@.id[k]]": "values(MAP)[*].id",
    'join(",", flatten(LIST.*.nics[*].ip))': 'join(",", flatten(LIST[*].nics[*].ip))',
    'LIST.*.nics[0]["ip"]': "LIST[*].nics[0].ip",
}
"""Maps what was written to what was meant. `@` stands for both spellings of the splat."""

SOURCES = {
    "MAP": ["module.each", "var.map", "var.untyped", "local.written", "local.built"],
    "LIST": ["module.counted", "var.list"],
}
HOST = "object({ id = string, nics = list(object({ ip = string })) })"
HOSTS = {name: {"id": f"id-{name}", "nics": [{"ip": f"{name}1"}, {"ip": f"{name}2"}]} for name in "ab"}
FILES = {
    "sources.tf": f"""
variable "map" {{ type = map({HOST}) }}
variable "list" {{ type = list({HOST}) }}
variable "untyped" {{ default = {json.dumps(HOSTS)} }}
locals {{
  written = {json.dumps(HOSTS)}
  built   = {{ for name, host in var.map : name => host }}
}}
module "each" {{
  source   = "./host"
  for_each = var.map
  host     = each.value
}}
module "counted" {{
  source = "./host"
  count  = length(var.list)
  host   = var.list[count.index]
}}
""",
    "host/main.tf": f"""
variable "host" {{ type = {HOST} }}
output "id" {{ value = var.host.id }}
output "nics" {{ value = var.host.nics }}
""",
}
BEFORE = 'output "result" {\n  value = '
AFTER = "\n}\n"


def uses():
    """Yields `(written, meant)` for each source and spelling."""
    for written, meant in MEANT.items():
        kind = "MAP" if "MAP" in written else "LIST"
        for source, star in product(SOURCES[kind], ["[*]", ".*"]):
            yield written.replace(kind, source).replace("@", star), meant.replace(kind, source)


def with_first_fix(code):
    text = BEFORE + code + AFTER
    for _, finding in findings_of({**FILES, "main.tf": text}):
        if finding.severity.reaches(Severity.WARNING) and finding.advice:
            return apply_edits(text, finding.advice.edits).removeprefix(BEFORE).removesuffix(AFTER)
    return code


@pytest.mark.engine
def test_the_first_fix_gives_what_was_meant(tmp_path):
    cases = dict(uses())
    pairs = "".join(f'[try({with_first_fix(written)}, "fails"), {meant}],\n' for written, meant in cases.items())
    inputs = json.dumps({"map": HOSTS, "list": list(HOSTS.values())})
    write(tmp_path, {**FILES, "main.tf": f"{BEFORE}[{pairs}]{AFTER}", "terraform.tfvars.json": inputs})
    results = zip(cases, outputs(tmp_path)["result"], strict=True)
    assert {written: fixed for written, (fixed, meant) in results if fixed != meant} == {}
