"""Which fixes can be applied together."""

import pytest

from splat_ls.base.span import Span, TextEdit
from splat_ls.lint.fixes.fix import Fix, compatible


@pytest.mark.parametrize(
    ("fixes", "chosen"),
    [
        pytest.param([[(8, 9)], [(0, 1)], [(4, 5)]], [(0, 1), (4, 5), (8, 9)], id="apart"),
        pytest.param([[(0, 1)], [(8, 9)], [(1, 2)]], [(0, 1), (8, 9)], id="touches the one before"),
        pytest.param([[(0, 1)], [(8, 9)], [(7, 8)]], [(0, 1), (8, 9)], id="touches the one after"),
        pytest.param([[(0, 9)], [(4, 4)]], [(0, 9)], id="inside"),
        pytest.param([[(4, 4)], [(0, 9)]], [(4, 4)], id="around"),
        pytest.param([[(4, 4)], [(4, 4)]], [(4, 4)], id="the same insertion"),
        pytest.param([[(8, 9)], [(0, 1), (8, 8)], [(1, 2)]], [(1, 2), (8, 9)], id="a fix is skipped as a whole"),
        pytest.param([[(1, 2), (0, 1)]], [(0, 1), (1, 2)], id="the edits of one fix may touch"),
    ],
)
def test_compatible(fixes, chosen):
    def edits(spans):
        return tuple(TextEdit(Span(*span), "b") for span in spans)

    assert compatible(Fix("a", "b", edits(spans)) for spans in fixes) == edits(chosen)
