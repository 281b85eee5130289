"""What hovers say."""

from __future__ import annotations

import re

import pytest

from splat_ls.ide.hover import hover
from splat_ls.syntax.tree import Tree
from tests.module.support import module_of

DECLARATIONS = """
variable "on" { type = bool }
variable "any" {}
variable "zones" { type = list(string) }
variable "names" { type = set(string) }
variable "grid" { type = list(list(string)) }
variable "users" { type = map(object({ mail = string })) }
variable "region" {
  type    = string
  default = null
}
variable "site" {
  type    = object({ index = string })
  default = null
}
variable "disks" {
  type    = list(object({ size = number }))
  default = null
}
variable "hosts" {
  type = list(object({
    name  = string
    gpu   = optional(object({ id = string }))
    nics  = list(object({ ip = string, ports = list(string) }))
    mount = map(object({ path = string }))
  }))
}

resource "terraform_data" "web" { count = 3 }
resource "terraform_data" "some" {
  count = length(var.zones)
  input = { name = "a" }
}
resource "terraform_data" "switch" { count = var.on ? 1 : 0 }
resource "terraform_data" "none" { count = 0 }
resource "terraform_data" "keyed" { for_each = { a = 1, b = 2 } }
resource "terraform_data" "single" {}
module "remote" { source = "example/remote/test" }

locals {
  pair  = [{ id = "a" }, { id = "b" }]
  holes = [{ id = "a" }, { name = "b" }]
  ports = { web = { port = 80 }, tls = { port = 443 } }
  null_ = null
}
"""
SENTENCES = """
terraform_data.web[*].id                 # The `id` of each of the 3 instances
terraform_data.some[*].id                # The `id` of each instance
terraform_data.some[*].input.name        # `input.name` of each instance
terraform_data.some[*].id[0]             # Fails: `[0]` applies to each `id`, not to the list. Probably meant:
terraform_data.web[*].input.name         # Fails: `input` is null
terraform_data.switch[*].id              # A list with the `id` of the instance, or an empty list if there's none
terraform_data.none[*].id                # An empty list: there are no instances
terraform_data.single[*].id              # A list with one element: `terraform_data.single` is a single resource
terraform_data.single.*.id[0]            # The `id` of `terraform_data.single`, which is a single resource
terraform_data.keyed[*].id               # Fails: `terraform_data.keyed` is a map. Probably meant:
terraform_data.keyed[*]                  # A list with the whole map in it. Probably meant:
values(terraform_data.keyed)[*].id       # The `id` of each of the 2 instances
local.pair[*].id                         # The `id` of each of the 2 elements
local.pair[*]["id"]                      # The `id` of each of the 2 elements
local.pair[*]                            # The list itself: without an attribute, `[*]` changes nothing
local.holes[*].id                        # Fails: element `[1]` has no `id`
local.ports[*].port                      # Fails: `local.ports` is an object. Probably meant:
local.null_[*].id                        # An empty list: `local.null_` is null
var.hosts[*].nics[0].ip                  # `nics[0].ip` of each element
var.hosts[*].nics[*].ip                  # A list of lists: the `ip` of each of `nics`, for each element
var.hosts[*].nics[*]                     # A list of lists: the `nics` of each element
var.hosts[*].nics[*].ports[*]            # A list of lists of lists: `nics[*].ports[*]` of each element
var.hosts[*].gpu[*].id                   # A list of lists: the `id` of each element's `gpu`, if not null
var.hosts[*].mount[*].path               # `mount` is a map, not a list. Probably meant:
var.hosts[*].nope                        # Fails: the elements have no `nope`
var.hosts.*.nics[0]                      # The `nics` of the first element: `[0]` applies to the whole list
var.hosts.*.name[var.on ? 1 : 0]         # The `name` of one element: `[var.on ? 1 : 0]` applies to the whole list
var.hosts.*.nics[0].ip                   # Fails: `[0]` applies to the whole list, like this:
var.hosts.*.nics.0.ip                    # `nics[0].ip` of each element
local.pair[*].id[0]                      # Fails: `[0]` applies to each `id`, not to the list. Probably meant:
local.pair.*.id[2]                       # Fails: there are only 2 elements
var.users[*].mail                        # `var.users` is a map, not a list. Probably meant:
var.site[*]                              # A list with the value in it, or an empty list if it's null
var.site[*].index                        # A list with the `index` of `var.site`, or an empty list if that's null
var.disks[*].size                        # The `size` of each element. Fails when `var.disks` is null
var.names[*]                             # The elements of the set as a list
var.grid[*][0]                           # The first element of each inner list
var.any[*]                               # The list itself, or a list with the value in it if it isn't one
var.any[*].id                            # The `id` of each element, if `var.any` is a list
module.remote.ids[*].id                  # The `id` of each element, if `module.remote.ids` is a list
concat(var.users[*], [])                 # A list with the whole map in it, or an empty list if it's null

[for o in var.hosts : o.name]            # The `name` of each element
[for host in var.hosts : host.name]      # The `name` of each host
[for host in var.hosts : upper(host.name)]                    # A string for each host
[for host in var.hosts : host.name if host.gpu != null]       # The `name` of each host that meets the condition
[for host in var.hosts : host.name if var.on]                 # The `name` of each host. Empty if `var.on` is false
[for host in var.hosts : [for nic in host.nics : nic.ip]]     # A list of lists: one for each host
[for s in terraform_data.single : s.id]  # Fails: `terraform_data.single` is a single resource. Probably meant:
[for s in local.null_ : s.id]            # Fails: `local.null_` is null
{ for host in var.hosts : host.name => host }                 # A map: each host, by `name`
{ for host in var.hosts : host.name => host.nics... }    # A map of lists: the `nics` of each host, grouped by `name`
{ for k, o in terraform_data.keyed : k => o.id }              # A map: the `id` of each of the 2 instances, by key
{ for i, zone in var.zones : i => zone }                      # A map: each zone, by position
{ for name in var.names : name => upper(name) }               # A map from each name to a string

[for k, v in var.users : k]              # The key of each element
{ for name, user in var.users : name => user.mail }           # A map: the `mail` of each user, by name
{ for k, v in var.users : k => v if var.on }                  # The map itself. Empty if `var.on` is false
{ for k, v in var.users : k => v if v.mail != "" }            # The elements that meet the condition, with their keys

one(terraform_data.switch[*].id)         # The only element, or null
one(terraform_data.web[*].id)            # Fails: there are 3 elements
one(terraform_data.none[*].id)           # Null: there are no elements
one(terraform_data.some[*].id)           # The only element, or null. Fails if there are several
flatten(var.hosts[*].nics)               # One list with the elements of all inner lists
flatten(var.hosts[*].name)               # The list itself: there are no lists in it
values(terraform_data.keyed)[*].id       # All instances, in the order of their keys
values(var.users)[*].mail                # The values of the map, in the order of its keys
"""
LINES = [re.split(r"\s+# ", line) for line in SENTENCES.splitlines() if line]


def said(expression: str, at: int) -> str | None:
    text = f'{DECLARATIONS}\noutput "x" {{\n  value = {expression}\n}}\n'
    found = hover(Tree.of(text), module_of(text), text.rindex(expression) + at)
    return found.explanation.sentence if found else None


@pytest.mark.parametrize(("expression", "sentence"), LINES)
def test_sentences(expression: str, sentence: str) -> None:
    is_about_function = sentence.startswith(
        ("The only", "Null", "Fails: there are 3", "One list", "The list itself: there", "All inst", "The values")
    )
    star = re.search(r"\.\*|\[\*", expression)
    assert (
        said(expression, 1 if is_about_function or expression[0] in "[{" or not star else star.start() + 1) == sentence
    )


@pytest.mark.parametrize(
    "expression", ["upper(var.region)", 'join(",", var.zones)', "one(var.zones)", "[var.on]", "1 + 1"]
)
def test_nothing_to_say(expression: str) -> None:
    assert [said(expression, at) for at in range(len(expression))] == [None] * len(expression)
