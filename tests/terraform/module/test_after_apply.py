"""What's only known after apply: as `count` or `for_each`, each of these was planned."""

from __future__ import annotations

import pytest

from splat_ls.hcl.value.value import Tristate
from splat_ls.terraform.module.values import value_at
from tests.support.modules import module_of

MODULE = """\
resource "terraform_data" "two" {
  count = 2
  input = "a"
}
resource "terraform_data" "one" {}
resource "terraform_data" "list" {
  input = ["a"]
}
resource "terraform_data" "typed" {
  input = tolist(["a"])
}
resource "terraform_data" "object" {
  input = { a = 1 }
}
variable "on" {
  type = bool
}
variable "names" {
  type = list(string)
}
variable "map" {
  type = map(string)
}
locals {
  ids = terraform_data.two[*].id
  id  = terraform_data.one.id
  map = { a = { id = local.id, list = ["a"] } }
  x   = EXPRESSION
}
"""

KNOWN = """\
length(local.ids)
length(toset([local.id]))
length(tolist(toset([local.id])))
length(concat(local.ids, ["a"]))
length(flatten([local.ids, [local.ids]]))
length(sort(local.ids))
length(reverse(local.ids))
length(slice(local.ids, 0, 1))
length(tolist(local.ids))
length(formatlist("a-%s", local.ids))
length(chunklist(local.ids, 1))
length(setproduct(local.ids, ["a"]))
length(zipmap(["a", "b"], local.ids))
length(coalescelist(local.ids, ["a"]))
length(coalesce(local.ids, ["a"]))
length(terraform_data.list.output)
length(terraform_data.list.output[*])
length({ for i, o in terraform_data.two : i => o.id })
length([for k, v in { a = local.id } : v if k == "a"])
length(local.id == "a" ? ["a"] : ["b"])
length(local.id == "a" ? tolist(["a"]) : tolist(["b"]))
length(try(terraform_data.two[*].input, []))
length(try(values(local.map)[0].list, []))
length(lookup(local.map, "a", {}).list)
length(merge({ a = local.id }, { b = 1 }))
keys(terraform_data.object.output)
toset(keys({ a = local.id }))
toset([for o in { a = merge({ api = "x" }, { id = local.id }) } : o.api])
toset([for o in { a = merge(var.map, { id = local.id }) } : o.api])
contains([local.id, "a"], "a")
local.id != null
(var.on ? { id = local.id } : null) != null
[local.id] == []
terraform_data.one.output == null
local.ids
"""

UNKNOWN = """\
length(distinct(local.ids))
length(distinct([local.id]))
length(distinct(local.ids)) > 0
length(compact(local.ids))
length(compact([local.id, "a"])) > 0
length(toset(local.ids))
length(setunion(["a"], [local.id]))
length(tolist(toset(local.ids)))
length(flatten([toset(local.ids)]))
length(flatten([distinct(local.ids), ["a"]]))
length(concat(distinct(local.ids), ["a"])) > 0
length(try(local.ids, []))
length(try([local.id], []))
length([for id in local.ids : id if id != ""])
length({ for i, id in local.ids : id => i })
length(matchkeys(["a", "b"], local.ids, ["a"]))
length(split(",", local.id))
length(terraform_data.typed.output)
length(local.id) > 0
length(local.id) * 0
length(timestamp())
local.id != ""
[local.id, "a"] == ["x", "b"]
coalesce(local.id, "a") != ""
contains([local.id, "a"], "b")
join("", ["a", local.id]) != ""
[1, 1][length(local.id) > 0 ? 0 : 1]
toset([uuid()])
toset(["a-${local.id}"])
toset([local.id])
toset(concat(var.names, [local.id]))
merge(var.map, { (local.id) = 1 })
merge(tomap(terraform_data.object.output), { b = 1 })
terraform_data.object.output
{ for k, v in terraform_data.object.output : k => v }
{ for k, v in terraform_data.list.output : k => v }
{ for i, id in distinct(local.ids) : i => id }
toset(local.id == "" ? ["a"] : [])
local.id == "" ? { a = 1 } : { a = 2 }
local.id == "" ? { a = 1 } : {}
local.id == "" ? toset(["a"]) : toset([])
"""

MAYBE = """\
length(toset(local.ids)) > 0
length([for id in toset(local.ids) : id])
length(toset(local.ids)[*])
"a-${local.id}" != ""
format("a-%s", local.id) != ""
jsonencode([local.id]) != ""
toset(var.on ? local.ids : [])
var.on ? local.id : "a"
"""


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        (expression, answer)
        for answer, text in ((Tristate.NO, KNOWN), (Tristate.YES, UNKNOWN), (Tristate.UNKNOWN, MAYBE))
        for expression in text.splitlines()
    ],
)
def test_known_before_apply(expression: str, expected: Tristate) -> None:
    value = value_at(module_of(MODULE.replace("EXPRESSION", expression)), "local.x")
    assert value.error is None
    assert value.computed is expected
