from __future__ import annotations

import pytest

from splat_ls.hcl.value.display import shown, type_outline
from splat_ls.hcl.value.pretty import single_line
from splat_ls.hcl.value.scope import Scope
from tests.support.answer import evaluated


@pytest.mark.parametrize(
    ("text", "width", "expected"),
    [
        ('{ b = [1.50, true], "a b" = null }', 60, '{ "a b" = null, b = [1.5, true] }'),
        ("[{}, []]", 60, "[{}, []]"),
        ("range(100)", 20, "[0, 1, 2, 3, 4, …]"),
        ('[{ a = "first", b = 2 }]', 20, '[{ a = "first", … }]'),
        ('{ a = [1, 2, 3, 4], b = 5, c = "a-long-name" }', 24, "{ a = […], b = 5, … }"),
        ('["a-long-name", "b"]', 12, "[…]"),
        (r'"a\n\"$${b}"', 60, r'"a\n\"$${b}"'),
        ('"abcdefghij"', 8, '"abcde…"'),
        (r'"a\u202eb"', 60, r'"a\u202eb"'),
        ("[sensitive(1)]", 60, None),
        ("[var.x]", 60, None),
        ("1 + []", 60, None),
    ],
)
def test_shown(text: str, width: int, expected: str | None) -> None:
    assert shown(evaluated(text, Scope()), width) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ('["a", "b"]', "list(string)"),
        ('["a", null]', "list(string)"),
        ('[1, "a"]', "tuple([number, string])"),
        ("[[1], [2, 3]]", "list(list(number))"),
        ("[{ a = 1 }, {}]", "list(object({ a = optional(number) }))"),
        ('[{ a = 1 }, "b"]', "list(any)"),
        ("toset([1])", "set(number)"),
        ("tomap({ a = 1 })", "map(number)"),
        ('{ for o in var.x : o => "a" }', "map(string)"),
        ('{ a = 1, b = "x" }', "object({ a = number, b = string })"),
        ("{ a_long_name = 1, another_long_name = 2 }", "object({ a_long_name = number, … })"),
        ("{ a_name_that_is_much_too_long = 1 }", "object({ … })"),
        ("merge(var.x, { a = 1 })", "object({ a = number, … })"),
        ("[sensitive({ secret = 1 })]", "list(object)"),
        ("[for o in var.x : { pin = sensitive(1) }]", "list(object({ pin = number }))"),
        ('[for o in var.x : { "a b" = sensitive({ secret = 1 }) }]', 'list(object({ "a b" = object }))'),
        ("[for o in var.x : o ? sensitive({ secret = 1 }) : { a = 1 }]", "list(map(number))"),
        ("sensitive([for o in var.x : { secret = 1 }])", "list(object)"),
        ("[var.x]", "list(any)"),
        ("null", "any"),
    ],
)
def test_shown_type(text: str, expected: str) -> None:
    assert single_line(type_outline(evaluated(text, Scope())), 40) == expected
