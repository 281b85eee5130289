"""The explanation of a `for` says that the result is a tuple, if its splat is a list and the module notices."""

import pytest

from tests.support import engine
from tests.support.editor import Editor
from tests.support.hovers import said

REMARK = "Strictly speaking, the `for` gives a tuple"
LOCALS = """
  tuple  = [{ id = "a" }]
  object = { web = { id = "a" } }
"""
SOURCES = [
    ("tolist(local.tuple)", "tolist(local.tuple)[*].id", "list"),
    ("toset(local.tuple)", "toset(local.tuple)[*].id", "list"),
    ("tomap(local.object)", "values(tomap(local.object))[*].id", "list"),
    ("values(tomap(local.object))", "values(tomap(local.object))[*].id", "list"),
    ("local.tuple", "local.tuple[*].id", "tuple"),
    ("local.object", "values(local.object)[*].id", "tuple"),
    ("flatten([tolist(local.tuple)])", "flatten([tolist(local.tuple)])[*].id", "tuple"),
]
"""The source of a `for`, the equivalent splat, and the kind of that splat's result."""


@pytest.mark.engine
@pytest.mark.parametrize(("source", "splat", "kind"), SOURCES)
def test_the_engine_agrees(source, splat, kind):
    answers = engine.ask([f"[for o in {source} : o.id]", splat], LOCALS)
    assert [answer.type[0] for answer in answers] == ["tuple", kind]


@pytest.mark.parametrize(("source", "splat", "kind"), SOURCES)
def test_only_a_compared_for_whose_splat_is_a_list_has_the_remark(splat_ls, tmp_path, source, splat, kind):
    splat_ls.write({"main.tf": f"locals {{{LOCALS}}}\n"})
    loop = f"[for o in {source} : o.id]"
    printed = splat_ls(f"explain '{loop}'").out
    assert splat in printed
    assert "list(string)" in printed
    assert REMARK not in printed

    comparison = f"{loop} == {splat}"
    file = Editor(tmp_path).open("main.tf", f"locals {{{LOCALS}  same = {comparison}\n}}\n")
    assert (REMARK in file.ask("hover", file.text.index("for"))["contents"]["value"]) == (kind == "list")
    assert REMARK not in file.ask("hover", file.text.index("*"))["contents"]["value"]


@pytest.mark.parametrize(
    "loop",
    [
        "[for o in terraform_data.web : o.id]",
        "[for o in terraform_data.keyed : o.id]",
        "[for o in var.destinations : o.ip]",
        "[for o in var.hosts : upper(o.name)]",
        '[for o in var.hosts : o.name if o.name != ""]',
        "[for o in var.users : o]",
        "{ for o in var.hosts : o.name => o }",
    ],
)
def test_other_loops_have_no_remark(loop):
    assert "tuple" not in said(f"{loop} == var.hosts", at=loop.index("for"))


@pytest.mark.parametrize(
    ("reader", "has_remark"),
    [
        ('output "a" { value = local.ids == tolist(["a"]) }', True),
        ('resource "terraform_data" "a" { triggers_replace = local.ids }', True),
        ('output "a" { value = local.ids }', False),
        ('output "a" { value = join(",", local.ids) }', False),
        ('output "a" { value = local.ids[0] == "a" }', False),
    ],
)
def test_a_reader_of_the_local_decides(tmp_path, reader, has_remark):
    text = f"locals {{{LOCALS}  ids = [for o in tolist(local.tuple) : o.id]\n}}\n{reader}\n"
    file = Editor(tmp_path).open("main.tf", text)
    assert (REMARK in file.ask("hover", text.index("for"))["contents"]["value"]) == has_remark
