"""Where an attribute is defined. `$0` is the cursor, and `«…»` are the places that it leads to."""

import re

import pytest

from splat_ls.ide.definition import definitions
from tests.support.modules import module_of

HOSTS = (
    'variable "hosts" { type = list(object({ %s = string, disks = optional(map(object({ %s = string })), {}) })) }\n'
)
HOST_NAME = HOSTS % ("«name»", "name")
DISK_NAME = HOSTS % ("name", "«name»")
NO_NAME = HOSTS % ("name", "name")


def check_definitions(files, **options):
    texts = {path: re.sub(r"\$0|[«»]", "", text) for path, text in files.items()}
    module = module_of(texts)
    offset = re.sub("[«»]", "", files["main.tf"]).index("$0")
    for path, span in reversed(definitions(module.files["main.tf"], module, offset, **options)):
        text = texts[path]
        texts[path] = f"{text[: span.start]}«{text[span.start : span.end]}»{text[span.end :]}"
    assert texts == {path: text.replace("$0", "") for path, text in files.items()}


@pytest.mark.parametrize(
    ("variable", "code"),
    [
        (HOST_NAME, "var.hosts[*].$0name"),
        (HOST_NAME, "var.hosts.*.name$0[0]"),
        (HOST_NAME, "var.hosts[0].na$0me"),
        (HOST_NAME, "one(var.hosts).$0name"),
        (HOST_NAME, '"%{ for host in var.hosts }${host.$0name}%{ endfor }"'),
        (DISK_NAME, "[for o in var.hosts : [for o in o.disks : o.$0name]]"),
        (DISK_NAME, "values(var.hosts[0].disks)[*].$0name"),
        (DISK_NAME, "[for disk in merge(var.hosts[*].disks...) : disk.$0name]"),
        (DISK_NAME, 'lookup(var.hosts[0].disks, "root", null).$0name'),
        (NO_NAME, "var.$0hosts[*].name"),
        (NO_NAME, "var.hosts[*].disks.$0name"),
        (NO_NAME, "[for i, host in var.hosts : i.$0name]"),
        (NO_NAME, "(var.hosts[*].name).$0zone"),
        (NO_NAME, "aws_instance.web[*].$0name"),
        ('variable "hosts" { type = object({ name = string }) }', "var.hosts.$0name"),
        ('variable "hosts" { type = object({ «name» = string }) }', "var.hosts[*].$0name"),
        ('variable "hosts" { default = [{ «name» = "a" }, { «"name"» = "b" }] }', "var.hosts[*].$0name"),
        ('variable "hosts" { default = var.hosts }', "var.hosts[*].$0name"),
    ],
)
def test_variables(variable, code):
    check_definitions({"variables.tf": variable, "main.tf": f"locals {{\n  x = {code}\n}}\n"})


@pytest.mark.parametrize(
    "code",
    [
        "concat([{ «a» = 1 }], var.on ? [{ «a» = 2, b = { a = 3 } }] : [])[*].$0a",
        "[{ a = 1 }, { «a» = 2 }][1].$0a",
        "reverse([{ «a» = 1 }, { «a» = 2 }])[0].$0a",
        "[[{ «a» = 1 }, { a = 2 }]][*][0].$0a",
        "flatten([[[{ «a» = 1 }]], { «a» = 2 }])[*].$0a",
        "merge({ a = 1 }, { «a» = 2 }, var.any).$0a",
        "try(var.any, { «a» = 1 }).$0a",
        "sensitive({ «a» = 1 }).$0a",
        'zipmap(["k"], [{ «a» = 1 }])["k"].$0a',
        "[for pair in setproduct([{ a = 1 }], [{ «a» = 2 }]) : pair[1].$0a]",
        "slice([{ «a» = 1 }], 0, 1)[0].$0a",
        '{ for o in [{ «a» = 1 }] : "k" => o... }["k"][0].$0a',
        "{ for k, v in { «a» = 1 } : k => v if v != null }.$0a",
        "{ for k, v in { b = { «a» = 1 }, c = { a = 2 } } : k => v }.b.$0a",
        "jsonencode({ a = 1 }).$0a",
        "local.x[*].$0a",
        "[local.x][0].$0a",
    ],
)
def test_expressions(code):
    check_definitions({"main.tf": f"locals {{\n  x = {code}\n}}\n"})


@pytest.mark.parametrize(
    ("zone", "size", "code"),
    [
        ("«zone»", "size", "each.value.$0zone"),
        ("zone", "«size»", "disk.value.$0size"),
        ("zone", "size", "each.$0value.zone"),
    ],
)
def test_iterators(zone, size, code):
    resource = f"""resource "a" "b" {{
  for_each = {{ for rack in local.racks : rack.zone => rack }}
  dynamic "disk" {{
    for_each = each.value.disks
    content {{ x = {code} }}
  }}
}}
"""
    racks = f'locals {{\n  unused = {{ zone = "😀" }}\n  racks = [{{ {zone} = "a", disks = [{{ {size} = 1 }}] }}]\n}}\n'
    check_definitions({"main.tf": resource, "racks.tf": racks})


@pytest.mark.parametrize(
    "code",
    [
        "[for «host» in var.hosts : upper($0host.name)]",
        "[for «host» in var.hosts : host$0.name]",
        "{ for «i», host in var.hosts : $0i => host }",
        "[for «o» in var.hosts : [for o in $0o.disks : o]]",
        "[for o in var.hosts : [for «o» in o.disks : o if $0o != null]]",
        '"%{ for «host» in var.hosts }${$0host}%{ endfor }"',
        "[for host in var.hosts : { $0host = 1 }]",
        "[for host in $0var.hosts : host]",
    ],
)
def test_loop_variables(code):
    check_definitions({"main.tf": f'locals {{\n  y = "😀"\n  x = {code}\n}}\n'})


@pytest.mark.parametrize(
    ("repetition", "code", "output"),
    [
        ("count = 2", "module.app[*].$0ports", '«output "ports"» { value = [{ number = 80 }] }'),
        ("for_each = var.any", 'module.app["a"].$0ports', '«output "ports"» { value = [{ number = 80 }] }'),
        ("", "module.app.ports[*].$0number", 'output "ports" { value = [{ «number» = 80 }] }'),
        ("", "module.app.$0ports", 'output "ports" { value = [{ number = 80 }] }'),
        ("count = 2", "module.app[*].$0missing", 'output "ports" { value = [{ number = 80 }] }'),
    ],
)
def test_outputs(repetition, code, output):
    call = f'module "app" {{\n  source = "./app"\n  {repetition}\n}}\n'
    check_definitions({"main.tf": f"{call}locals {{ x = {code} }}\n", "app/main.tf": output})


@pytest.mark.parametrize(
    ("declared", "code"),
    [
        ('«variable "a"» {}', "var.$0a"),
        ('«variable "a"» {}', "$0var.a[*].id"),
        ('«variable "a"» {}', '"😀 ${var.a$0}"'),
        ('«variable "a"» {}', "merge(v$0ar.a, { b ="),
        ('«variable "a"» {}', "[for o in var.$0a upper(o)]"),
        ('«variable "a"» {}', "var.$0a."),
        ('«variable "a"» {}', "{\n    b = var.$0a +\n    c = 1\n  }"),
        ('«variable "a"» { type = object({ b = string }) }', "var.a$0.b"),
        ('variable "a" { type = object({ «b» = string }) }', "var.a.$0b"),
        ("locals { «a» = { b = 1 } }", "local.$0a.b"),
        ("locals { a = { «b» = 1 } }", "local.a.$0b"),
        ('«resource "a" "b"» {}', "a.b.$0id"),
        ('«data "a" "b"» {}', "data.$0a.b.id"),
        ('resource "a" "b" {}', "[for «a» in var.x : $0a.b]"),
        ('variable "a" {}', "var.$0b"),
        ('variable "a" {}', "$0var"),
        ('variable "a" {}', '"var.$0a'),
    ],
)
def test_plain_references_alone(declared, code):
    check_definitions({"other.tf": declared, "main.tf": f"locals {{\n  x = {code}\n}}\n"}, is_standalone=True)


@pytest.mark.parametrize(
    ("argument", "child"),
    [
        ("$0size = 1", '«variable "size"» {}'),
        ("size$0 =", '«variable "size"» {}'),
        ("size = $01", 'variable "size" {}'),
        ("$0zone = 1", 'variable "size" {}'),
        ("size = module.app.$0url", '«output "url"» { value = 1 }'),
    ],
)
def test_module_calls_alone(argument, child):
    call = f'module "app" {{\n  source = "./app"\n  {argument}\n}}\n'
    check_definitions({"main.tf": call, "app/main.tf": child}, is_standalone=True)
    check_definitions({"main.tf": call, "app/main.tf": re.sub("[«»]", "", child)})
