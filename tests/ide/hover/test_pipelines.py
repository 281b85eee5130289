"""Hovers show the shape of the data, from a variable to `each.value`."""

import re

import pytest

from splat_ls.ide.hover.at_cursor import hover
from splat_ls.ide.hover.hover_text import hover_text
from tests.support.modules import module_of

MODULE = """
variable "networks" {
  type = map(object({
    cidr    = string
    public  = optional(bool, false)
    subnets = list(object({ name = string, zone = string }))
  }))
  default = {
    dev  = { cidr = "10.1.0.0/16", subnets = [{ name = "app", zone = "a" }], public = true }
    prod = { cidr = "10.0.0.0/16", subnets = [{ name = "db", zone = "b" }] }
  }
}
variable "disks" {
  type    = list(object({ size = number }))
  default = []
}
variable "on" { default = false }
variable "secret" {
  default   = 3
  sensitive = true
}

locals {
  plain = ["a"]
  subnets = flatten([
    for name, network in var.networks : [
      for subnet in network.subnets : { key = "${name}-${subnet.name}", vpc = aws_vpc.this[name].id }
    ]
  ])
  ports  = merge({ ssh = 22 }, { for name in local.plain : name => aws_lb_listener.web.port })
  sizes  = toset(var.disks[*].size)
  ids    = compact(aws_eip.nat[*].id)
  arns   = [for vpc in aws_vpc.this : vpc.arn]
}

resource "aws_vpc" "this" { for_each = var.networks }
resource "aws_iam_user" "all" {
  for_each = toset(local.plain)
  name = each.value
}
resource "aws_lb_listener" "web" {}
resource "aws_eip" "nat" { count = var.on ? 1 : 0 }
resource "aws_eip" "pair" { count = 2 }
resource "aws_eip" "hidden" { count = var.secret }
resource "aws_ebs_volume" "counted" { count = length(var.disks) }
resource "aws_ebs_volume" "keyed" { for_each = { for i, disk in var.disks : i => disk } }
resource "aws_instance" "web" {
  for_each = { for subnet in local.subnets : subnet.key => subnet }
  tags     = { Name = each.key, Vpc = each.value.vpc }
  dynamic "ebs_block_device" {
    for_each = var.disks
    iterator = device
    content { volume_size = device.value.size + device.key }
  }
}
resource "aws_iam_group" "listed" {
  for_each = ["dev"]
  path     = each.key
}
resource "aws_iam_role" "optional" {
  for_each    = var.on ? var.networks : {}
  description = each.key
}
output "sizes" { value = flatten(toset(var.disks[*].size)) }
output "public" { value = { for network, v in var.networks : network => v.public } }
"""
SUBNETS = """One object for each subnet of each network
Type: list(object({ key = string, vpc = string }))
By default: [{ key = "dev-app", vpc = (string) }, { key = "prod-db", vpc = (string) }]"""
NETWORK = """Each element of `var.networks`
By default:
["dev"]  = { cidr = "10.1.0.0/16", public = true,
             subnets = [{ name = "app", zone = "a" }] }
["prod"] = { cidr = "10.0.0.0/16", public = false,
             subnets = [{ name = "db", zone = "b" }] }"""
HOVERS = {
    "name, $0network in": NETWORK,
    "in $0network.subnets": NETWORK,
    "${subnet.$0name}": (
        'The `name` of each element of `network.subnets`\nBy default:\n["dev"][0]  = "app"\n["prod"][0] = "db"\n'
        "Type: string"
    ),
    "$0flatten(": SUBNETS,
    "$0subnets = flatten": SUBNETS,
    "local.$0subnets": SUBNETS,
    "$0vpc.arn": "Each instance of `aws_vpc.this`\nType: aws_vpc",
    "$0toset(": "A set of the elements, without duplicates or order\nType: set(number)",
    "$0compact(": "The list without empty strings and nulls\nType: list(string)\nBy default: []",
    "$0for_each = { for subnet": 'The keys of the instances\nBy default: ["dev-app", "prod-db"]',
    "$0for_each = { for i": "One instance for each disk, keyed by its position\nType: map(object({ size = number }))",
    "name = each.$0value": 'One of the instances\' keys\nValue: ["a"]',
    "each.$0key": 'One of the instances\' keys\nBy default: ["dev-app", "prod-db"]',
    "$0each.value.vpc": (
        "An element of `local.subnets`\nBy default:\n"
        '["dev-app"] = { key = "dev-app", vpc = (string) }\n["prod-db"] = { key = "prod-db", vpc = (string) }\n'
        "Type: object({ key = string, vpc = string })"
    ),
    "each.value.$0vpc": "The `vpc` of an element of `local.subnets`\nType: string",
    "$0for_each = var.disks": (
        "One `ebs_block_device` block for each element of `var.disks`\nType: list(object({ size = number }))"
    ),
    "device.$0value": "Each element of `var.disks`\nType: object({ size = number })",
    "device.$0key": "The position of each element of `var.disks`\nType: number",
    '$0for_each = ["dev"]': 'Fails: `for_each` requires a map or a set of strings. Probably meant:\ntoset(["dev"])',
    "path     = each.$0key": 'The key of each element of `["dev"]`\nType: string',
    "description = each.$0key": "The key of each element of `var.networks`\nType: string",
    "$0flatten(toset": "A list with the elements of the set: there are no lists in it\nType: list(number)",
    "$0for network, v": (
        "A map with the `public` of each element of `var.networks`, under the same key\n"
        "Type: map(bool)\nBy default: { dev = true, prod = false }"
    ),
    "$0count = 2": "2 instances",
    "$0count = var.on": "By default: no instances",
    "$0count = var.secret": "",
    "$0count = length": "",
    "$0plain =": "",
    "local.$0plain": 'Value: ["a"]',
    "$0tags ": "",
}


def text_at(module, offset, *, is_markdown):
    found = hover(module.files["main.tf"], module, offset)
    return hover_text(found.explanation, is_markdown=is_markdown) if found else ""


def all_hovers(text):
    module = module_of(text)
    return {text_at(module, word.start(), is_markdown=True) for word in re.finditer(r"\w+", text)}


@pytest.mark.parametrize("marked", HOVERS)
def test_hover(marked):
    offset = MODULE.index(marked.replace("$0", "")) + marked.index("$0")
    assert text_at(module_of(MODULE), offset, is_markdown=False).replace("\n\n", "\n") == HOVERS[marked]


def test_computed_keys_make_a_map():
    module = module_of(MODULE)
    shape = hover(module.files["main.tf"], module, MODULE.index("merge(")).explanation.shape
    assert (str(shape.type), str(shape.value)) == ("map(number)", "{ a = (number), ssh = 22 }")


@pytest.mark.parametrize("size", [5, 12, 40])
def test_a_large_object_fits_with_all_its_names(size):
    names = [f"setting_{number:02}" for number in range(size)]
    attributes = ", ".join(f'{name} = optional(string, "a")' for name in names)
    text = f"""
variable "pools" {{
  type    = list(object({{ {attributes} }}))
  default = [{{}}, {{}}]
}}
locals {{ all = var.pools[*] }}
"""
    shown = text_at(module_of(text), text.index("*"), is_markdown=True)
    assert len(shown.split("\n")) <= 24
    assert all(name in shown for name in names)
    assert "By default:" in shown


@pytest.mark.parametrize("markup", ["`", "``` ", r"\n```\n\n# ", "`![x](y)`", "</code><img src=x>", "\u202e", "\u2028"])
@pytest.mark.parametrize("padding", ["", "x" * 30], ids=["inline", "block"])
def test_text_from_the_code_stays_text(markup, padding):
    template = """
locals {
  rows  = flatten([for o in [{ @ = @ }] : [for p in [@] : { @ = o[@] } if p == @]])
  byKey = { for row in local.rows : row[@] => row }
  text  = "%{ for o in [@] }${o}%{ endfor }"
  other = [{ for o in [1] : @ => @ }, join(@, local.rows[*][@]), [for o in @.b : o]]
}
resource @ "a" {
  for_each = local.byKey
  name     = [each.key, each.value[@]]
  dynamic @ {
    for_each = var.a == @ ? [@] : []
    iterator = it
    content { name = it.value }
  }
}
"""
    shown = "\n\n".join(all_hovers(template.replace("@", f'"{padding}{markup}MARK"')))
    prose = re.sub(r"(?s)(?<!`)(`+)(?!`).*?(?<!`)\1(?!`)", "", shown)
    assert "MARK" in shown
    assert not re.search(r"MARK|[`<\[#]", prose)
    assert not re.search("[\u2028-\u202e]", shown)


def test_the_type_of_a_tfvars_value_has_none_of_its_keys():
    text = 'variable "hosts" {}\nlocals {\n  names = var.hosts[*].name\n  tags = var.hosts[*].tags\n}\n'
    module = module_of({"main.tf": text, "terraform.tfvars": 'hosts = [{ name = "a", tags = { team = "b" } }]'})
    shapes = [hover(module.files["main.tf"], module, text.index(name)).explanation.shape for name in ("names", "tags")]
    assert [shape.type for shape in shapes] == ["list(string)", "list(any)"]
