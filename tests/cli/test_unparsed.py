from __future__ import annotations

import pytest

from splat_ls.cli.unparsed import unparsed_splats
from splat_ls.syntax.tree import Tree


@pytest.mark.parametrize(
    ("value", "causes"),
    [
        ("[x.*.a b]", ["unexpected `b`"]),
        ("[x[*].a", ["the expression is incomplete"]),
        ('"\\d ${x.*.a}"', ["unexpected `\\`"]),
        ('"${x.*.a', ["the expression is incomplete"]),
        ("[1 b] # x.*.a", []),
        ('["x.*.a" b]', []),
        ('"{ \\"path\\": \\".*\\", \\"digits\\": \\"\\d.*\\" }"', []),
        ('"${var.x} \\d.*"', []),
        ("[x.*.a]", []),
        ("[2 * a b]", []),
        ("x[*", ["unexpected `*`"]),
        ("x.12e4567[*].id", ["unexpected `12e4567`"]),
        ("x.1e2e3[*].id", ["unexpected `1e2e3`"]),
        ("x.1e-1[*].id", ["unexpected `1e-1`"]),
        ("x.1e1[*].id", []),
    ],
)
def test_only_splats_in_code_matter(value: str, causes: list[str]) -> None:
    tree = Tree.of(f"locals {{\n  v = {value}\n}}\n")
    assert [message.partition(": ")[2] for _, message in unparsed_splats(tree)] == causes


@pytest.mark.parametrize(
    ("text", "line", "message"),
    [
        pytest.param('output "o" {\n  a = 1\n  value: x[*].id\n}\n', 3, "expected `name = value`", id="colon"),
        pytest.param("locals {\n  a = x\n    .*.id\n  b = 1\n}\n", 3, "expected `name = value`", id="continued line"),
        pytest.param("locals {}\na = x[*].id\n", 2, "inside a block", id="top level"),
        pytest.param("b {\n" * 51 + "a = x[*].id\n" + "}\n" * 51, 51, "more than 50 levels", id="blocks"),
        pytest.param("b {\na = " + "[" * 101 + "x[*]" + "]" * 101 + "\n}", 2, "too deeply nested", id="brackets"),
        pytest.param("b {\na = x[*]" + " + 1" * 200 + "\n}", 2, "too deeply nested", id="operators"),
        pytest.param("# Hosts\rlocals {\r  a = x[*].id\r}\r", 1, "end in CR", id="carriage returns"),
    ],
)
def test_unchecked_code_is_named_once(text, line, message):
    tree = Tree.of(text)
    ((offset, found),) = unparsed_splats(tree)
    assert tree.document.line_at(offset) + 1 == line
    assert message in found


@pytest.mark.parametrize(
    "text",
    [
        '# x.*.id\nresource "a" "b.*" {\n  /* x[*] */\n}\n// x[*]',
        'output /* a */ "o" /* b */ {\n  value /* c */ = x[*].id\n}\n',
        "locals { a = x[*].id }\r\n",
        "locals {\r\n  a = x[*].id\r\n}\r\n",
        "locals {\n  a = <<END\n}\nEND\n  b = x[*].id\n}\n",
        pytest.param("b {\n" * 50 + "a = x[*].id\n" + "}\n" * 50, id="blocks"),
    ],
)
def test_valid_code(text):
    assert list(unparsed_splats(Tree.of(text))) == []
