"""Random modules with one expression each, the same ones for the same seed. Most of them plan."""

from __future__ import annotations

import re
from random import Random
from typing import Final

from tests.support.random_expressions import random_expression

_BLOCKS: Final = {
    "terraform_data.two": "count = 2",
    "terraform_data.none": "count = 0",
    "terraform_data.on": "count = var.on ? 1 : 0",
    "terraform_data.off": "count = var.off ? 1 : 0",
    "terraform_data.many": "count = length(var.names)",
    "terraform_data.zone": 'for_each = toset(["a", "b"])',
    "terraform_data.net": "for_each = var.nets",
    "terraform_data.main": "for_each = local.off ? {} : { main = 1 }",
    "terraform_data.one": "",
    "module.pair": "count = 2",
    "module.team": "for_each = var.nets",
    "module.app": "",
}

_DECLARED: Final = """variable "on" {
  default = true
}

variable "off" {
  type    = bool
  default = false
}

variable "names" {
  type    = list(string)
  default = ["a", "b"]
}

variable "nets" {
  type    = map(string)
  default = { 0 = "x", b = "y" }
}

variable "hosts" {
  type    = list(object({ id = string, l = optional(list(string), []), n = optional(string) }))
  default = [{ id = "a", l = ["x"] }, { id = "b" }]
}

variable "nothing" {
  type    = list(object({ id = string }))
  default = null
}

locals {
  off = false
}
"""

_CHILD: Final = """resource "terraform_data" "x" {
  count = 2
}

output "id" {
  value = terraform_data.x[0].id
}

output "l" {
  value = terraform_data.x[*].id
}
"""

_LEAVES: Final = {
    "string": """
        terraform_data.two[0].id | terraform_data.two[1].input.id | terraform_data.zone["a"].id | terraform_data.one.id
        terraform_data.on[0].id | terraform_data.off[0].id | terraform_data.none[0].id | terraform_data.net["b"].id
        terraform_data.main["main"].id | terraform_data.net[0].id | module.app.id | module.pair[1].id
        module.team["b"].id | module.team.b.id | one(terraform_data.on[*].id) | one(terraform_data.off[*].id)
        terraform_data.two[5].id | terraform_data.zone["c"].id | terraform_data.two.id | terraform_data.zone[0].id
        terraform_data.one[0].id | terraform_data.many[1].id | var.names[1] | var.hosts[0].id | "a" | "b" """,
    "number": "0 | 1 | 2 | length(terraform_data.two) | length(var.names) | length(terraform_data.off)",
    "bool": """
        var.on | var.off | local.off | true | false | length(terraform_data.off) > 0 | length(terraform_data.on) == 1
        var.nothing == null | var.nothing != null | contains(keys(terraform_data.zone), "c")""",
    "sequence": """
        terraform_data.two | terraform_data.two[*].id | terraform_data.off[*].id | terraform_data.on[*].input
        values(terraform_data.zone) | values(terraform_data.net)[*].id | terraform_data.none | module.pair[*].l
        module.app.l | values(module.team)[*].id | var.names | var.hosts | var.hosts[*].l | var.nothing
        terraform_data.zone[*].id | terraform_data.one[*].id | var.nets[*].id | ["a"] | []""",
    "mapping": """
        terraform_data.zone | terraform_data.net | terraform_data.one | terraform_data.one.input | var.nets | module.app
        module.team | terraform_data.two[0] | { for k, o in terraform_data.zone : k => o.id } | { a = 1 } | {}""",
    "null": "null | var.nothing | one(terraform_data.off[*].id)",
    "name": "id | l | input | b",
}


_PLACES: Final = (
    ("any", 'output "o" {\n  value = EXPRESSION\n}'),
    (
        "string",
        'resource "terraform_data" "y" {\n  count = 2\n  input = [EXPRESSION, terraform_data.two[count.index].id]\n}',
    ),
    ("any", 'resource "terraform_data" "y" {\n  for_each = toset(["a", "b"])\n  input = EXPRESSION\n}'),
    ("sequence", 'resource "terraform_data" "y" {\n  for_each = toset(EXPRESSION)\n}'),
    ("mapping", 'resource "terraform_data" "y" {\n  for_each = EXPRESSION\n}'),
    ("number", 'resource "terraform_data" "y" {\n  count = EXPRESSION\n}'),
)
"""Code around an expression of a kind."""


def random_modules(seed: int, count: int) -> list[dict[str, str]]:
    """Returns the files of each module."""
    random = Random(seed)
    return [_random_module(random) for _ in range(count)]


def _random_block(random: Random) -> str:
    kind, around = random.choice(_PLACES)
    return around.replace("EXPRESSION", random_expression(random, kind, random.choice((0, 1, 1, 2)), _LEAVES))


def _block_with_legacy_splat(random: Random) -> str:
    """Gives `fix` something to change. Other blocks that plan hardly ever have a finding with a fix."""
    while True:
        text = _random_block(random)
        if "[*]" in text:
            return text.replace("[*]", ".*", 1)


def _random_module(random: Random) -> dict[str, str]:
    text = _block_with_legacy_splat(random) if random.random() < 0.5 else _random_block(random)
    texts = {"main.tf": f"{text}\n\n{_DECLARED}"}
    for address, repetition in _BLOCKS.items():
        if re.search(rf"\b{re.escape(address)}\b", text):
            kind, name = address.split(".")
            if kind == "module":
                header, body, texts["app/main.tf"] = f'module "{name}"', 'source = "./app"', _CHILD
            else:
                header, body = f'resource "{kind}" "{name}"', 'input = { id = "i", l = ["m"], b = { id = "n" } }'
            texts["main.tf"] += f"\n{header} {{\n  {repetition}\n  {body}\n}}\n"
    return texts
