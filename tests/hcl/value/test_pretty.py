import pytest

from splat_ls.hcl.value.display import value_outline
from splat_ls.hcl.value.pretty import lay_out
from splat_ls.hcl.value.scope import Scope
from tests.support.answer import evaluated

NESTED = '{ a = { deep = { one = "first", two = "second" } }, bb = { one = "first", two = "second" } }'


def lines(code, height):
    return lay_out(value_outline(evaluated(code, Scope())), width=30, height=height).split("\n")


def test_inner_levels_are_cut_first():
    assert lines(NESTED, height=10) == [
        "{",
        "  a  = {",
        "    deep = { … }",
        "  }",
        "  bb = {",
        '    one = "first"',
        '    two = "second"',
        "  }",
        "}",
    ]


@pytest.mark.parametrize("height", range(1, 14))
def test_outer_names_stay_at_any_height(height):
    shown = lines(NESTED, height)
    assert len(shown) <= height
    assert max(map(len, shown)) <= 30
    assert "bb = " in "".join(shown)


def test_attributes_without_a_line_are_named():
    assert lines("{ a = 1, b = 2, c = 3, d = 4, e = 5 }", height=5) == [
        "{",
        "  a = 1",
        "  b = 2",
        "  # and c, d, e",
        "}",
    ]


def test_elements_without_a_line_are_counted():
    assert lines("range(100)", height=5) == ["[", "  0,", "  1,", "  # and 98 more", "]"]
