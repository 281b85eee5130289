"""The hover of a splat says if an optional attribute puts nulls into the result."""

import pytest

from splat_ls.ide.hover.at_cursor import hover
from tests.support.modules import module_of

DECLARATIONS = """
variable "on" { type = bool }
variable "label" { default = null }
variable "owner" { default = null }
variable "site" { type = object({ index = optional(string) }) }
variable "users" { type = map(object({ mail = optional(string) })) }
variable "nodes" {
  type = list(object({
    name   = string
    script = optional(string)
    zone   = optional(string, null)
    size   = optional(number, 1)
    gpu    = optional(object({ id = string }))
    disk   = object({ kind = optional(string) })
    nics   = list(object({ ip = optional(string) }))
  }))
}
locals {
  nodes    = var.nodes
  scripted = [for node in var.nodes : node if node.script != null]
  scripts  = var.nodes[*].script
}
"""
NULL_SCRIPT = "The `script` of each element. The result can have null elements, because `script` is optional"


def sentence(marked):
    text = f'{DECLARATIONS}output "x" {{ value = {marked} }}\n'
    module = module_of(text.replace("$0", ""))
    return hover(module.files["main.tf"], module, text.index("$0")).explanation.sentence


@pytest.mark.parametrize("marked", ["var.nodes[$0*].script", "local.$0scripts"])
def test_the_sentence_follows_the_description(marked):
    assert sentence(marked) == NULL_SCRIPT


def test_explain_prints_the_same_sentence(splat_ls):
    splat_ls.write({"main.tf": DECLARATIONS})
    assert splat_ls("explain 'var.nodes[*].script'").out.startswith(f"{NULL_SCRIPT}\n")


@pytest.mark.parametrize(
    ("marked", "attribute"),
    [
        ("var.nodes.$0*.script", "script"),
        ('var.nodes[$0*]["script"]', "script"),
        ("var.nodes[$0*].zone", "zone"),
        ("var.nodes[$0*].gpu", "gpu"),
        ("var.nodes[$0*].disk.kind", "kind"),
        ("var.nodes[$0*].nics[0].ip", "ip"),
        ("var.nodes[$0*].nics[*].ip", "ip"),
        ("flatten(var.nodes[*].nics)[$0*].ip", "ip"),
        ("[for node in var.nodes : node.nics[$0*].ip]", "ip"),
        ("local.nodes[$0*].script", "script"),
        ("(var.on ? var.nodes : [])[$0*].script", "script"),
        ("values(var.users)[$0*].mail", "mail"),
        ("var.site[$0*].index", "index"),
    ],
)
def test_an_optional_attribute_is_named(marked, attribute):
    assert f"null elements, because `{attribute}` is optional" in sentence(marked)


@pytest.mark.parametrize(
    "marked",
    [
        "var.nodes[$0*].name",
        "var.nodes[$0*].size",
        "var.nodes[$0*].disk",
        "var.nodes[$0*].gpu.id",
        "var.nodes[$0*]",
        # The nulls are removed.
        "var.nodes[$0*].gpu[*]",
        "local.scripted[$0*].script",
        "distinct(local.scripted)[$0*].script",
        "$0compact(var.nodes[*].script)",
        "[$0for script in var.nodes[*].script : script if script != null]",
        # The result is no list.
        "var.nodes.$0*.script[0]",
        "var.nodes.$0*.disk[0]",
        # A variable is null, but no attribute is optional.
        "[{ script = var.label }][$0*].script",
        "[{ script = var.label }, { script = var.owner }][$0*].script",
        "{ script = var.label }[$0*].script",
        "merge(var.site, { index = var.label })[$0*].index",
    ],
)
def test_other_results_get_no_such_sentence(marked):
    assert "optional" not in sentence(marked)
