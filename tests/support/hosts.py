"""A module with hosts in every kind of collection, for the tests that generate expressions."""

from __future__ import annotations

import json

ATTRIBUTES = {
    "name": "string",
    "port": "number",
    "up": "bool",
    "tags": "map(string)",
    "zones": "set(string)",
    "ips": "list(string)",
    "nics": "list(object({ ip = string, ports = list(number) }))",
    "disk": "object({ size = number })",
}
HOST = f"object({{ {', '.join(f'{name} = {type_}' for name, type_ in ATTRIBUTES.items())} }})"
FILES = {
    "main.tf": f"""
variable "list" {{ type = list({HOST}) }}
variable "set" {{ type = set({HOST}) }}
variable "map" {{ type = map({HOST}) }}
variable "one" {{ type = {HOST} }}
variable "any" {{ type = any }}
variable "on" {{ type = bool }}

module "counted" {{
  source = "./host"
  count  = length(var.list)
  host   = var.list[count.index]
}}

module "keyed" {{
  source   = "./host"
  for_each = var.map
  host     = each.value
}}

locals {{
  tuple = [for host in var.list : host]
  mixed = [{{ name = "a", port = "http" }}, {{ name = 1, port = 80, ips = [] }}]
  known = tolist([{{ name = "h0", port = 1 }}, {{ name = "h1", port = 2 }}])
}}
""",
    "host/main.tf": f'variable "host" {{ type = {HOST} }}\n'
    + "".join(f'output "{name}" {{ value = var.host.{name} }}\n' for name in ATTRIBUTES),
}


def inputs(*sizes: int, on: bool = True) -> dict[str, str]:
    """Returns a variables file with one host for each size, which is the length of that host's collections."""
    hosts = [
        {
            "name": f"h{n}",
            "port": n + 1,
            "up": True,
            "tags": dict.fromkeys(["env", "team"][:size], f"t{n}"),
            "zones": [f"z{i}" for i in range(size)],
            "ips": [f"10.0.{n}.{i}" for i in range(size)],
            "nics": [{"ip": f"10.1.{n}.{i}", "ports": [80, 443][:size]} for i in range(size)],
            "disk": {"size": size} if size else None,
        }
        for n, size in enumerate(sizes)
    ]
    by_name = {host["name"]: host for host in hosts}
    values = {"list": hosts, "set": hosts, "any": hosts, "map": by_name, "one": by_name.get("h0"), "on": on}
    return {"terraform.tfvars.json": json.dumps(values)}
