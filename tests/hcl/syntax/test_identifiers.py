"""Names are what HCL takes for identifiers, wherever they're read."""

from __future__ import annotations

import pytest

from splat_ls.hcl.syntax.identifiers import is_name
from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.hcl.syntax.tree import Tree


@pytest.mark.parametrize("name", ["a", "_a-1", "a-", "paral·lel", "cafe\u0301", "café", "℘", "名前", "aⅧ", "a‿b"])
def test_names(name: str) -> None:
    assert is_name(name)
    assert parse_expression(f"var.{name}[*].{name}")
    section = Tree.of(f"{name} {name} {{\n  {name} = <<{name}\nx\n{name}\n}}\n").sections[0]
    assert section.block
    assert (section.block.type, section.block.labels) == (name, (name,))
    assert [placed.attribute.name for placed in section.attributes()] == [name]
    assert all(placed.attribute.value for placed in section.attributes())


@pytest.mark.parametrize("text", ["", "1a", "-a", "a b", "a²", "½", "·a", "\u0301", "a\u00a0", "“a”", "a…", "a€"])
def test_what_is_no_name(text: str) -> None:
    assert not is_name(text)
    assert parse_expression(f"var.{text}") is None
