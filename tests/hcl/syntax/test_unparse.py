from __future__ import annotations

import pytest

from splat_ls.hcl.syntax.unparse import one_line


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("{\n  a = 1\n  b = 2 # c\n}", "{ a = 1, b = 2 }"),
        ("{\n  for k, o in x :\n  k => o\n  if o.up\n}", "{ for k, o in x : k => o if o.up }"),
        ("{ for o in x : o.id => {\n  a = o\n  b = 2\n} }", "{ for o in x : o.id => { a = o, b = 2 } }"),
        ("merge(\n  x,\n  y,\n)", "merge(x, y)"),
        ("var.x\n  .*\n  .id", "var.x.*.id"),
        ('f("a )", "b .c")', 'f("a )", "b .c")'),
        ('f(\n  "a, ] ${g("#")}", // b\n)', 'f("a, ] ${g("#")}")'),
        ("{\r\n  a = 1,\r\n\r\n  format = 2\r\n}", "{ a = 1, format = 2 }"),
    ],
)
def test_one_line(text: str, expected: str) -> None:
    assert one_line(text) == expected
