"""`fix --unsafe --select legacy-idiom` changes no plan.

One module has each idiom in each place, for each switch. Some combinations must stay, so the engine judges those too.
"""

import re
from itertools import product
from pathlib import Path

import pytest

from tests.support.engine import binary
from tests.support.terraform import applied_resources, outputs, plan_changes, plan_errors, predecessors, write

pytestmark = pytest.mark.engine

SWITCHES = ["var.on ? 1 : 0", "local.off ? 0 : 1", 'var.name != "" && !var.on ? 1 : 0', "var.on ? 2 : 0"]
IDIOMS = [
    'join("", X.*.id)',
    'join("-", X[*].input)',
    'join("", X[*].triggers_replace.name)',
    'element(concat(X.*.id, [""]), 0)',
    'element(concat(X[*].input, tolist([""])), 0)',
    'coalescelist(X[*].id, [""])[0]',
    "coalescelist(X[*].id, [var.token])[0]",
    "concat(X[*].id, [terraform_data.late.id])[0]",
    'concat(X[*].id, terraform_data.spare[*].id, [""])[0]',
]
"""Idioms that work whether or not `X` has instances."""
IDIOMS_WITH_INSTANCE = [
    "element(X[*].id, 0)",
    "(X[*].id)[0]",
    "(X[*].triggers_replace)[0].name",
    "element(X.*.id, count.index)",
]
PLACES = [
    'resource "terraform_data" "NAME" {\n  triggers_replace = IDIOM\n}',
    'resource "terraform_data" "NAME" {\n  triggers_replace = var.on && IDIOM != ""\n}',
    'locals { NAME = var.on ? IDIOM : "none" }\nresource "terraform_data" "NAME" { triggers_replace = local.NAME }',
    'locals { NAME = IDIOM }\nresource "terraform_data" "NAME" { count = local.NAME != null ? 1 : 0 }',
    'resource "terraform_data" "NAME" {\n  triggers_replace = flatten([IDIOM, ["a"]])[1]\n}',
    'resource "terraform_data" "NAME" {\n  triggers_replace = var.on ? { id = IDIOM, port = 80 } : {}\n}',
    'resource "terraform_data" "NAME" {\n  triggers_replace = null != IDIOM\n}',
    'resource "terraform_data" "NAME" {\n  triggers_replace = toset([IDIOM, 80])\n}',
    'resource "terraform_data" "NAME" {\n  triggers_replace = coalesce(80, IDIOM)\n}',
    'module "NAME" {\n  source = "./converts"\n  map    = { id = IDIOM, port = 80 }\n}',
    'output "NAME" {\n  value     = IDIOM\n  sensitive = true\n}',
    'module "NAME" {\n  source = "./stores"\n  id     = IDIOM\n}',
    'module "NAME" {\n  source = "./counts"\n  id     = IDIOM\n}',
    'check "NAME" {\n  assert {\n    condition     = IDIOM != "none"\n    error_message = "It is none."\n  }\n}',
]
PLACES_WITH_INSTANCE = [
    'resource "terraform_data" "NAME" {\n  count = SWITCH\n  triggers_replace = "${IDIOM}/*"\n}',
    """resource "terraform_data" "NAME" {
  count = SWITCH
  provisioner "local-exec" {
    command     = "exit 0"
    environment = { ID = IDIOM }
  }
}""",
]
"""Places that only exist with `X`, and that `-refresh-only` doesn't evaluate."""
PLACES_IN_REFRESH = [
    """resource "terraform_data" "NAME" {
  count = SWITCH
  lifecycle {
    precondition {
      condition     = IDIOM != "none"
      error_message = "It is none."
    }
  }
}""",
    'module "NAME" {\n  source = "./stores"\n  count  = SWITCH\n  id     = IDIOM\n}',
]
"""Places that only exist with `X`, but that `-refresh-only` evaluates before `X` is created."""
SIZES = ["var.size", "var.on ? var.size : 0", "local.off ? 0 : var.size", "var.on ? 1 : var.size", "var.size + 1"]
SIZED_READERS = [
    ("var.on ? var.size : 0", "IDIOM"),
    ('local.off || var.name == "" ? 0 : var.size', "IDIOM"),
    ("var.size", 'var.on ? IDIOM : "none"'),
    ("var.size", 'try(IDIOM, "none")'),
]
"""Each entry is `(count, value)` for a block that reads its own element of each block in `SIZES`."""
NUMBER_CALLED_ID = """
resource "terraform_data" "account" {
  count = var.on ? 1 : 0
  input = jsondecode(file("account.json"))
}
resource "terraform_data" "grant" {
  count            = var.on ? 1 : 0
  triggers_replace = join("", terraform_data.account[*].output.id)
}
"""
OVERRIDDEN = """
resource "terraform_data" "overridden" {
  count            = var.size
  triggers_replace = element(terraform_data.sized0[*].id, count.index)
}
"""
ENABLED = """
resource "terraform_data" "enabled" {
  triggers_replace = join("", terraform_data.x0[*].id)
  lifecycle { enabled = var.on }
}
"""
FILES = {
    "variables.tf": """
variable "on" { type = bool }
variable "size" { default = 2 }
variable "name" { default = "web" }
variable "token" {
  default   = "secret"
  sensitive = true
}
locals { off = !var.on }
resource "terraform_data" "late" {}
resource "terraform_data" "spare" { count = var.on ? 0 : 1 }
""",
    "account.json": '{ "id": 5 }',
    "override.tf": 'resource "terraform_data" "overridden" { count = 3 }\n',
    "stores/main.tf": 'variable "id" {}\nresource "terraform_data" "a" { triggers_replace = var.id }\n',
    "converts/main.tf": 'variable "map" { type = map(any) }\nresource "terraform_data" "a" { input = var.map }\n',
    "counts/main.tf": 'variable "id" {}\nresource "terraform_data" "a" { count = var.id != null ? 1 : 0 }\n',
}
SOURCE = """resource "terraform_data" "x%d" {
  count            = %s
  input            = var.name
  triggers_replace = { name = var.name }
}"""


def sized_blocks():
    for size_number, size in enumerate(SIZES):
        yield f'resource "terraform_data" "sized{size_number}" {{ count = {size} }}'
        idiom = f"element(terraform_data.sized{size_number}[*].id, count.index)"
        for number, (count, value) in enumerate(SIZED_READERS):
            body = f"  count = {count}\n  triggers_replace = {value.replace('IDIOM', idiom)}\n"
            yield f'resource "terraform_data" "reader{size_number}_{number}" {{\n{body}}}'


def generated_module():
    blocks = [NUMBER_CALLED_ID, OVERRIDDEN, *sized_blocks()]
    combinations = [
        *product(IDIOMS, PLACES + PLACES_WITH_INSTANCE + PLACES_IN_REFRESH),
        *product(IDIOMS_WITH_INSTANCE, PLACES_WITH_INSTANCE),
    ]
    for switch_number, switch in enumerate(SWITCHES):
        blocks.append(SOURCE % (switch_number, switch))
        for number, (idiom, place) in enumerate(combinations):
            # A `count` can only test these idioms, because a plan doesn't know that the others give no null.
            if ("!= null" in place or "counts" in place) and not idiom.startswith("join"):
                continue
            code = idiom.replace("X", f"terraform_data.x{switch_number}")
            name = f"n{switch_number}_{number}"
            blocks.append(place.replace("SWITCH", switch).replace("NAME", name).replace("IDIOM", code))
    if "tofu" in Path(binary()).name:
        blocks.append(ENABLED)
    return "\n".join(blocks) + "\n"


@pytest.mark.parametrize(("on", "flipped"), [("true", "false"), ("false", "true")])
def test_the_first_plan_the_next_plan_a_refresh_and_a_replacement(splat_ls, tmp_path, on, flipped):
    old = generated_module()
    write(tmp_path, {**FILES, "main.tf": old})
    splat_ls("fix --unsafe --select legacy-idiom")
    new = splat_ls.read("main.tf")
    assert new.count("try(") > 100
    assert new.count('"${terraform_data.') > 15
    assert "x0[count.index]" in new
    assert len(re.findall(r"sized\d\[count.index]", new)) == 9  # Three readers of each of the first three sizes.
    assert splat_ls("fix --unsafe --select legacy-idiom").out.startswith("Nothing to fix.\n")

    write(tmp_path, {"terraform.tfvars": f"on = {on}\n"})
    assert plan_errors(tmp_path) == []
    first_plans = []
    for text in (new, old):
        write(tmp_path, {"main.tf": text})
        first_plans.append((plan_changes(tmp_path), predecessors(tmp_path)))
    assert first_plans[0] == first_plans[1]

    outputs(tmp_path)
    write(tmp_path, {"main.tf": new})
    assert plan_changes(tmp_path) == {}
    plan_changes(tmp_path, "-refresh-only", f"-var=on={flipped}")

    replacements = []
    for text in (old, new):
        write(tmp_path, {"main.tf": text})
        replacements.append(plan_changes(tmp_path, "-replace=terraform_data.x0[0]"))
    assert replacements[0] == replacements[1]
    assert applied_resources(tmp_path)
