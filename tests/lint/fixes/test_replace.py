from __future__ import annotations

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.lint.fixes.replace import replace_node
from splat_ls.terraform.semantic.context import contexts
from tests.support.findings import check
from tests.support.modules import module_of


def replaced(expression: str, old: str, new: str) -> str | None:
    """Replaces the node with the text `old`. The context of any node has to give the same result."""
    text = f"locals {{\n  x = {expression}\n}}\n"
    module = module_of(text)
    placed = next(module.files["main.tf"].sections[0].attributes())
    found = list(contexts(module, placed))
    node = next(context.node for context in found if placed.text_of(context.node) == old)
    (fix,) = {replace_node(context, new, node) for context in found}
    return fix and apply_edits(text, fix.edits).removeprefix("locals {\n  x = ").removesuffix("\n}\n")


@pytest.mark.parametrize(
    ("expression", "new", "expected"),
    [
        ("f()[0]", "x[*].a", "(x[*].a)[0]"),
        ("f()[*].b", "x[*].a", "(x[*].a)[*].b"),
        ("f()[0]", "x.*.a", "x.*.a[0]"),
        ("f().b", "x.*.a", "(x.*.a).b"),
        ("f().*.b", "x.*.a", "(x.*.a).*.b"),
        ("f().1", "x.0", "(x.0).1"),
        ("f().b", "x[0]", "x[0].b"),
        ("f().b", "-x", "(-x).b"),
        ("(f())[0]", "x[*].a", "(x[*].a)[0]"),
        ("x[f()]", "a ? b : c", "x[a ? b : c]"),
        ("!f()", "a == b", "!(a == b)"),
        ("f() - 1", "a - b", "a - b - 1"),
        ("1 - f()", "a - b", "1 - (a - b)"),
        ("1 - f()", "a * b", "1 - a * b"),
        ("f() ? 1 : 2", "a ? b : c", "(a ? b : c) ? 1 : 2"),
        ("x ? 1 : f()", "a ? b : c", "x ? 1 : a ? b : c"),
        ("{ f() = 1 }", "x[0].a", "{ (x[0].a) = 1 }"),
        ("f()-1", "x.a", "x.a -1"),
        ("f()-1", "x[0]", "x[0]-1"),
        ("[{ a = f() }]", "x\n.a", "[{ a = (x\n  .a) }]"),
        ("[f()]", "x\n.a", "[x\n  .a]"),
        ("1 + f()", "x\n.a", "1 + (x\n  .a)"),
        ("f()[\n  0\n]", "x", "x[\n  0\n]"),
        ("[\n      f()\n]", "[\nx\n]", "[\n      [\n        x\n      ]\n]"),
        ("f()", "a b", None),
        ("[f()]", "a, b", None),
    ],
)
def test_parentheses(expression: str, new: str, expected: str | None) -> None:
    assert replaced(expression, "f()", new) == expected


def test_a_step() -> None:
    assert replaced("x[*].nmae[0]", ".nmae", ".name") == "x[*].name[0]"


def test_a_keyword_stays_apart() -> None:
    assert replaced("[for o in[a] : o]", "[a]", "a") == "[for o in a : o]"
    assert replaced("[for o in[a] : o]", "[a]", "[b]") == "[for o in[b] : o]"


@pytest.mark.parametrize(
    ("old", "new", "is_replaced"),
    [
        ('f("#", "https://a/*")', "x", True),
        ("f(<<EOT\n# text\nEOT\n)", "x", True),
        ("f(a # one\n)", "g(a # one\n)", True),
        ("f(a # one\n)", '"# one"', False),
        ('"${a /* one */}"', "a", False),
        ("x./* one */*", "x[*]", False),
    ],
)
def test_comments(old: str, new: str, is_replaced: bool) -> None:
    assert replaced(old, old, new) == (new if is_replaced else None)


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_indentation_leaves_heredocs_alone(newline: str) -> None:
    new = "g([\n       a,\n\n       <<EOT\n text\nEOT\n     ])".replace("\n", newline)
    assert replaced("f()", "f()", new) == "g([\n    a,\n\n    <<EOT\n text\nEOT\n  ])".replace("\n", newline)


@pytest.mark.parametrize(("argument", "is_inside"), [("each.value", True), ("each.key", False)])
def test_a_fix_is_only_inside_a_node_that_has_all_of_its_edits(argument, is_inside):
    """The fix of this `for_each` also replaces an `each.key` in the block."""
    text = f'resource "terraform_data" "a" {{\n  for_each = terraform_data.b[*].id\n  input = {argument}\n}}\n'
    text += 'resource "terraform_data" "b" { count = 2 }\n'
    module = module_of(text)
    for_each, *_ = contexts(module, next(module.files["main.tf"].sections[0].attributes()))
    (finding,) = check(text)
    assert finding.fixes[0].is_inside(for_each) is is_inside
