from __future__ import annotations

import pytest

from splat_ls.base.markup import code_block, code_span, visible


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("var.x", "`var.x`"),
        ("a`b", "``a`b``"),
        ("`a`", "`` `a` ``"),
        ("a``b`c", "```a``b`c```"),
        (" a ", "`  a  `"),
        ("a\n\n# b", r"`a\n\n# b`"),
    ],
)
def test_code_span(text: str, expected: str) -> None:
    assert code_span(text) == expected


def test_code_block() -> None:
    assert code_block("a\n\rb") == "```terraform\na\n\\rb\n```"
    assert code_block("x") == "```terraform\nx\n```"
    assert code_block('"```"') == '````terraform\n"```"\n````'


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("é → 日本 👩‍🚀", "é → 日本 👩‍🚀"),
        ("\x1b[31m\t\r\n", r"\u001b[31m\t\r\n"),
        ("a\u202eb\u2066c", r"a\u202eb\u2066c"),
        ("\U000e0041", r"\U000e0041"),
    ],
)
def test_visible(text: str, expected: str) -> None:
    assert visible(text) == expected
