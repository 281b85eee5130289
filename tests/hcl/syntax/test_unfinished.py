"""What an expression lacks at its end."""

from __future__ import annotations

import pytest

from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.hcl.syntax.unfinished import finished


@pytest.mark.parametrize(
    ("text", "missing"),
    [
        ("x", ""),
        ("f(x", ")"),
        ("f([{ a = x", "}])"),
        ("f([x], {}, x", ")"),
        ("a ? x", " : null"),
        ("f(a ? [x", "] : null)"),
        ("f(a ? b : x", ")"),
        ("a ? b ? c : x", " : null"),
        ("[for o in x", " : null]"),
        ("[for o in x : o", "]"),
        ("[for o in a ? b : x", " : null]"),
        ("{ for k, o in x", " : null => null}"),
        ("{ for k, o in x : k", " => null}"),
        ("{ for k, o in x : k => o", "}"),
        ('"a ${x', '}"'),
        ('"a ${b} ${f("c", x', ')}"'),
        ('"%{ for o in x', '}%{ endfor }"'),
        ('"%{ for o in x }${o', '}%{ endfor }"'),
        ('"%{ for o in x }${o}%{ endfor }${x', '}"'),
        ('"%{ if a }b%{ else }${x', '}%{ endif }"'),
        ("<<EOT\na ${x", "}\nEOT\n"),
        ("<<-EOT\n  a\n  EOT\n", ""),
    ],
)
def test_finished(text: str, missing: str) -> None:
    assert finished(text) == text + missing
    assert parse_expression(text + missing)


@pytest.mark.parametrize("text", ["", "}", "a b", "f(]", '"a', "%{", "x ? : ", "a : b => c"])
def test_what_is_wrong_stays_wrong(text: str) -> None:
    assert finished(text).startswith(text)
