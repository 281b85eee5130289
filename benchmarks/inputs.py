"""Generated modules. Each function writes code of a given size into a new folder."""

from __future__ import annotations

import json
import re
from pathlib import Path

MODULE_LINES = 1000


def one_file(folder: Path, lines: int) -> None:
    """Repeats `stage.tf`. Each copy gets names of its own, also across folders."""
    template = Path(__file__).with_name("stage.tf").read_text("utf-8") + "\n"
    copies = max(round(lines / template.count("\n")), 1)
    _write(folder, "".join(template.replace("NN", f"{folder.name}_{copy}") for copy in range(copies)))


def many_modules(folder: Path, lines: int) -> None:
    for number in range(lines // MODULE_LINES):
        one_file(folder / str(number), MODULE_LINES)


def with_environments(folder: Path, lines: int, environments: int) -> None:
    """Like `one_file`. Each environment gives every variable a value of its own, so none can share a plan."""
    one_file(folder, lines)
    stages = re.findall(r'variable "subnets_(\w+)"', (folder / "main.tf").read_text("utf-8"))
    shared = {"prefix": "string", "size": "number", "tags": "map(string)", "vpc_id": "string"}
    variables = "".join(f'variable "{name}" {{ type = {type_} }}\n' for name, type_ in shared.items())
    (folder / "variables.tf").write_text(variables, "utf-8")
    for number in range(environments):
        values = [
            f'prefix = "e{number}"',
            f"size = {number}",
            f'tags = {{ Env = "e{number}" }}',
            f'vpc_id = "{number}"',
        ]
        for stage in stages:
            values.append(f'subnets_{stage} = {{ a = {{ cidr = "10.{number}.0.0/24" }} }}')
            values.append(f"disks_{stage} = [{_disk(number)}]")
        (folder / f"e{number}.tfvars").write_text("\n".join(values) + "\n", "utf-8")


def with_installed_copies(folder: Path, copies: int) -> None:
    """Calls a remote module several times. As after `init`, each call has a copy of its own."""
    source = "example.com/team/stage/aws"
    calls = []
    manifest = []
    for number in range(copies):
        installed = f".terraform/modules/m{number}/stage"
        one_file(folder / installed, MODULE_LINES)
        calls.append(f'module "m{number}" {{\n  source = "{source}"\n  disks_stage_0 = [{_disk(number)}]\n}}\n')
        manifest.append({"Key": f"m{number}", "Source": source, "Dir": installed})
    (folder / "main.tf").write_text("".join(calls), "utf-8")
    (folder / ".terraform/modules/modules.json").write_text(json.dumps({"Modules": manifest}), "utf-8")


def large_call(folder: Path, instances: int, resources: int) -> None:
    """Calls a module with another `name` in each instance. The first line has a map splat, and the third has `name`."""
    lines = [
        'output "names" { value = module.m[*].name }',
        'module "m" {',
        '  name     = "p-${each.key}"',
        '  source   = "./m"',
        f'  for_each = toset([for n in range({instances}) : "k${{n}}"])',
        "}",
    ]
    _write(folder, "\n".join(lines) + "\n")
    body = 'input = [for part in split("-", var.name) : format("%s/%s", upper(part), substr(var.name, 0, 3))]'
    blocks = "".join(f'resource "terraform_data" "r{number}" {{ {body} }}\n' for number in range(resources))
    _write(folder / "m", 'variable "name" { type = string }\noutput "name" { value = var.name }\n' + blocks)


def findings_with_readers(folder: Path, findings: int) -> None:
    """Puts all findings into one local, so that each fix could affect every reader."""
    resource = 'resource "terraform_data" "keyed" {\n  for_each = toset(["a", "b"])\n}\n'
    items = "".join(f"    k{number} = terraform_data.keyed[*].id\n" for number in range(findings))
    readers = "".join(f'output "o{number}" {{ value = local.ids.k{number} }}\n' for number in range(findings))
    _write(folder, f"{resource}locals {{\n  ids = {{\n{items}  }}\n}}\n{readers}")


def chain_of_locals(folder: Path, length: int) -> None:
    """Ends the chain with a typo, which is only found if the type gets all the way through."""
    variable = 'variable "hosts" {\n  type = list(object({ name = string }))\n}\n'
    chain = "".join(f"  l{number + 1} = local.l{number}\n" for number in range(length))
    _write(folder, f"{variable}locals {{\n  l0 = var.hosts\n{chain}  names = local.l{length}[*].nmae\n}}\n")


def _disk(number: int) -> str:
    return f'{{ device = "sdb", size = {number + 8} }}'


def _write(folder: Path, text: str) -> None:
    folder.mkdir(parents=True)
    (folder / "main.tf").write_text(text, "utf-8")
