"""Loops in place of splats and the other way round, where null or a single object makes a difference."""

from __future__ import annotations

import pytest

from splat_ls.hcl.syntax.nodes import For, Traversal
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.lint.fixes.replace import replace_node
from splat_ls.splat.convert.from_for import from_for
from splat_ls.splat.convert.to_for import to_for
from splat_ls.terraform.semantic.context import contexts
from tests.support.modules import module_of

MODULE = """
variable "any" { default = null }
variable "site" {
  type    = object({ id = string })
  default = null
}
resource "terraform_data" "one" {}
locals {
  none  = null
  ports = { id = { id = 1 }, b = { id = 2 } }
}
"""


@pytest.mark.parametrize(
    ("expression", "converted"),
    [
        ("null[*].id", "[]"),
        ("local.none.*.id[0]", "[][0]"),
        ("var.any[*].id", "var.any == null ? [] : [for o in var.any : o.id]"),
        ("var.site[*].id", "var.site == null ? [] : [var.site.id]"),
        ("1 + var.site[*].id", "1 + (var.site == null ? [] : [var.site.id])"),
        ("[for s in terraform_data.one : s.id]", "[terraform_data.one.id]"),
        ("[for s in var.site : s.id]", "var.site[*].id"),
        ("[for s in local.ports : s.id]", "values(local.ports)[*].id"),
    ],
)
def test_conversions(expression: str, converted: str) -> None:
    text = f'{MODULE}\noutput "x" {{\n  value = {expression}\n}}\n'
    module, placed = module_of(text), next(Tree.of(text).sections[-1].attributes())
    context = next(each for each in contexts(module, placed) if isinstance(each.node, For | Traversal))
    convert = from_for if isinstance(context.node, For) else to_for
    new = convert(context.node, context.source_text, context.scope)
    fix = replace_node(context, new)
    assert fix
    edit = fix.edits[0]
    section = Tree.of(text).sections[-1].text
    assert f"value = {converted}\n" in section[: edit.span.start] + edit.text + section[edit.span.end :]
