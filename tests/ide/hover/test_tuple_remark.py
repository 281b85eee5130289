"""The explanation of a `for` says that the result is a tuple, if the equivalent splat is surely a list."""

import pytest

from tests.support import engine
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
def test_only_a_for_whose_splat_is_a_list_has_the_remark(splat_ls, source, splat, kind):
    splat_ls.write({"main.tf": f"locals {{{LOCALS}}}\n"})
    printed = splat_ls(f"explain '[for o in {source} : o.id]'").out
    assert splat in printed
    assert "list(string)" in printed
    assert (REMARK in printed) == (kind == "list")
    assert REMARK not in splat_ls(f"explain '{splat}'").out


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
    assert "tuple" not in said(loop, at=loop.index("for"))


def test_a_for_that_is_compared_with_its_splat():
    assert REMARK in said("[for o in var.hosts : o.name] == var.hosts[*].name", at=1)
