"""Expressions parse as the reference parser does, except for splats that can be repaired."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from splat_ls.hcl.syntax.items import Attribute
from splat_ls.hcl.syntax.nodes import Binary, walk
from splat_ls.hcl.syntax.parser import MAX_DEPTH, parse_expression, parse_template
from splat_ls.hcl.syntax.tree import Tree

CASES: list[dict[str, Any]] = json.loads((Path(__file__).parents[2] / "cases" / "syntax.json").read_text("utf-8"))


@pytest.mark.parametrize("case", [case for case in CASES if case["kind"] == "expr"], ids=lambda case: case["id"])
def test_expressions(case: dict[str, Any]) -> None:
    attribute = Attribute(f"x = {case['text']}", "x", 3)
    assert (attribute.value is not None and not attribute.has_invalid_splat) is case["ok"]


@pytest.mark.parametrize(
    "case", [case for case in CASES if case["kind"] == "file" and case["ok"]], ids=lambda c: c["id"]
)
def test_files(case: dict[str, Any]) -> None:
    tree = Tree.of(case["text"])
    assert all(placed.attribute.value for section in tree.sections for placed in section.attributes())


@pytest.mark.parametrize(
    ("text", "shape"),
    [
        ("a + b * c == d || e", "((a + (b * c)) == d) || e"),
        ("a - b - c", "(a - b) - c"),
        ("-a[0] + !b", "(-a[0]) + !b"),
    ],
)
def test_operators_bind_as_specified(text: str, shape: str) -> None:
    def kinds(source: str) -> list[str]:
        expression = parse_expression(source)
        assert expression
        return [type(node).__name__ for node in walk(expression) if type(node).__name__ != "Parentheses"]

    assert kinds(text) == kinds(shape)


def test_every_node_is_where_it_says() -> None:
    text = '[for k, v in { a = "x${b[*].c}" } : (v.*.d[0]) if -1 < 2 ? true : f(x...)]'
    expression = parse_expression(text)
    assert expression
    for node in walk(expression):
        assert 0 <= node.start < node.end <= len(text)
        assert text[node.start : node.end].strip() == text[node.start : node.end]


def test_what_nests_too_deep_does_not_parse() -> None:
    assert parse_expression(f"{'(' * 90}1{')' * 90}")
    assert parse_expression("[" * 5000) is None
    assert parse_expression(" + ".join("1" * MAX_DEPTH * 2)) is None


def test_templates_of_json_files() -> None:
    template = parse_template('a "quoted" ${join(",", x.*.id)}')
    assert template
    assert len(template.parts) == 2


def test_a_comment_before_a_later_for_does_not_make_an_object_a_loop() -> None:
    assert parse_expression("{\n  /* a */\n  a = 1\n  b = [\n    /* b */\n    for o in x : o\n  ]\n}")


def test_code_between_two_comments_is_not_part_of_a_splat() -> None:
    expression = parse_expression("x. /* a */ size /* b */ * 2")
    assert isinstance(expression, Binary)
