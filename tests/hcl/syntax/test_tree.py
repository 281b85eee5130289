"""A tree is a function of its text, however it was edited."""

from __future__ import annotations

import gc
import tracemalloc
from unittest.mock import patch

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from splat_ls.base.span import Span, TextEdit
from splat_ls.hcl.syntax.nodes import Traversal
from splat_ls.hcl.syntax.parser import parse_value
from splat_ls.hcl.syntax.tree import Tree
from tests.support.trees import sections

MODULE = """\
# A comment with a "quote
resource "aws_subnet" "a" {
  count = 2 # two
  tags  = { name = "a-${count.index}" }

  lifecycle { ignore_changes = [tags] }
}

locals {
  ids  = aws_subnet.a[*].id
  text = <<-EOT
    resource "x" "y" { ${join(",", local.ids)}
  EOT
}

output "ids" {
  value = [
    for o in aws_subnet.a : o.id
  ]
}
"""
PIECES = [
    "",
    "x",
    '"',
    "${",
    "}",
    "{",
    "[",
    "]",
    "\n",
    "<<EOT\n",
    "/*",
    "*/",
    "#",
    "\r\n",
    "= 1\n",
    "\n}\n",
    "locals {\n",
]


@example([(154, 0, "/*"), (164, 30, "*/")])
@given(st.lists(st.tuples(st.integers(0, len(MODULE)), st.integers(0, 30), st.sampled_from(PIECES)), max_size=6))
def test_an_edited_tree_is_that_of_the_new_text(edits: list[tuple[int, int, str]]) -> None:
    tree = Tree.of(MODULE)
    for start, length, text in edits:
        at = min(start, len(tree.text))
        edit = TextEdit(Span(at, min(at + length, len(tree.text))), text)
        tree = tree.edited(edit)
        assert "".join(section.text for section in tree.sections) == tree.text
        assert sections(tree) == sections(Tree.of(tree.text))


def test_what_an_edit_does_not_touch_stays_the_same() -> None:
    tree = Tree.of(MODULE)
    at = MODULE.index("count = 2") + 8
    edited = tree.edited(TextEdit(Span(at, at + 1), "3"))
    assert edited.sections[1:] == tree.sections[1:]
    old, new = ({p.attribute.name: p.attribute for p in each.sections[0].attributes()} for each in (tree, edited))
    assert new["tags"] is old["tags"]
    assert new["count"] is not old["count"]


def count_parses(tree: Tree) -> int:
    """Reads every value, and returns how many attributes that sends to the parser.

    The calls are counted before the parser's cache, which would hide a needless parse of a short attribute.
    """
    with patch("splat_ls.hcl.syntax.items.parse_value", wraps=parse_value) as parse:
        for section in tree.sections:
            for placed in section.attributes():
                _ = placed.attribute.value
    return parse.call_count


@pytest.mark.parametrize(
    ("old", "new", "reparsed"),
    [
        pytest.param("count = 2", "count = 3", 1, id="a value"),
        pytest.param("[tags]", "[tags, id]", 1, id="a nested block"),
        pytest.param("local.ids", "local.names", 1, id="a heredoc"),
        pytest.param("a[*].id", "a[*].", 1, id="half-typed code"),
        pytest.param("locals {\n", "locals {\n  a = b\n  c = d\n", 2, id="two new attributes"),
        pytest.param("  ids  = aws_subnet.a[*].id\n", "", 0, id="a deleted attribute"),
        pytest.param('"aws_subnet" "a"', '"aws_subnet" "public"', 0, id="a label"),
        pytest.param("# A comment", "\n# A longer comment", 0, id="a comment that moves everything"),
        pytest.param(MODULE, MODULE.replace("o.id", "o.arn"), 1, id="the whole text with one change"),
    ],
)
def test_incremental_parsing_only_reparses_changed_attributes(old: str, new: str, reparsed: int) -> None:
    tree = Tree.of(MODULE)
    assert count_parses(tree) == 6
    start = MODULE.index(old)
    edited = tree.edited(TextEdit(Span(start, start + len(old)), new))
    assert count_parses(edited) == reparsed


def test_an_open_brace_does_not_swallow_the_next_block() -> None:
    tree = Tree.of('resource "a" "b" {\n  x = [\n  y = 1\n\noutput "o" {\n  value = 1\n}\n')
    assert [section.block.type for section in tree.sections if section.block] == ["resource", "output"]
    assert [placed.attribute.name for placed in tree.sections[0].attributes()] == ["x", "y"]


@pytest.mark.parametrize(
    "body",
    [
        '  x = 1\n  dynamic "d" {\n    x = 2\n}\n  y = 1\n',
        "  x = <<EOT\n{\n  a\n}\nEOT\n  y = 1\n",
        "  x = <<EOT\n}\nEOT\n  y = 1\n",
        "  x = 1 # {\n  y = 1\n",
    ],
)
def test_a_brace_in_column_0_does_not_always_end_a_block(body: str) -> None:
    tree = Tree.of(f'resource "a" "b" {{\n{body}}}\nlocals {{\n}}\n')
    assert [section.block.type for section in tree.sections if section.block] == ["resource", "locals"]
    assert {"x", "y"} <= {placed.attribute.name for placed in tree.sections[0].attributes()}


def test_typing_in_a_long_value_does_not_keep_every_version() -> None:
    tree = Tree.of(f"locals {{\n  x = [{'a.b, ' * 1000}]\n}}\n")
    known = sum(isinstance(each, Traversal) for each in gc.get_objects())
    for _ in range(9):
        tree = tree.edited(TextEdit(Span(16, 16), "x"))
        assert [placed.attribute.value is not None for placed in tree.sections[0].attributes()] == [True]
    assert sum(isinstance(each, Traversal) for each in gc.get_objects()) - known < 3000


def test_a_comment_in_a_header_is_no_label():
    (section,) = Tree.of('resource /* "old" */ "a" /* b */ c "" {}').sections
    assert section.block.labels == ("a", "c", "")


def test_a_bare_label_needs_no_space_after_a_quoted_one():
    (section,) = Tree.of('resource "a"b {}').sections
    assert section.block.labels == ("a", "b")


def test_edited_blocks_do_not_keep_old_texts_of_the_file():
    tree = Tree.of("".join(f'locals {{ a{number} = "{"x" * 2000}" }}\n' for number in range(100)))
    tracemalloc.start()
    for number in range(100):
        start = tree.starts[number]
        tree = tree.edited(TextEdit(Span(start, start), " "))
    kept, _ = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert kept < 10 * len(tree.text)


def test_items_of_an_object_in_a_list_are_no_arguments():
    (section,) = Tree.of("locals {\n  x = [{\n  a = 1\n  b = 2 }]\n}\n").sections
    assert [placed.attribute.name for placed in section.attributes()] == ["x"]


def test_an_attribute_is_found_at_its_end():
    tree = Tree.of("locals {\n  x = 1\n}\n")
    assert tree.attribute_at(tree.text.index("1") + 1)
