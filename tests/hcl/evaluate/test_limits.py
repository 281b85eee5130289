"""Hostile expressions end with a value of limited size."""

from __future__ import annotations

import pytest

from splat_ls.hcl.value.value import MAX_SIZE
from tests.support.answer import evaluated, scope_of
from tests.support.slow import slow_except_first

BIG = "big = [" + ", ".join(f'{{ n{number} = {number}, s = "x{number}" }}' for number in range(700)) + "]"


def chain(first: str, following: str, count: int = 60) -> str:
    """Returns local values, each made of the one before, `P`. The last one is `a60`."""
    rest = (f"a{number} = {following.replace('P', f'local.a{number - 1}')}" for number in range(1, count + 1))
    return "\n".join([f"a0 = {first}", *rest])


HOSTILE = [
    (chain("1", "[P, P]"), "tolist([local.a60, local.a60])[*][*]"),
    (chain("1", "{ a = P, b = P }"), "local.a60 == local.a60"),
    (chain("1", "[P]", 200), "jsonencode(local.a200)"),
    (chain('"ab"', '"${P}${P}"'), "length(local.a60)"),
    (chain('"aaaaaaaa"', 'replace(P, "a", P)'), "local.a60"),
    (chain("99999999999999", "P * P"), "local.a60"),
    (chain("7.5", "P / 3 * 7.1"), "local.a60"),
    ("", "[for a in range(999) : [for b in range(999) : [for c in range(999) : a + b + c]]]"),
    ("", "setproduct(range(999), range(999), range(999))"),
    ("", f"1{' + 1' * 140}"),
    ("", f"{'var.x ? 1 : ' * 140}2"),
    ("", f"""jsondecode("{"[" * 3000 + "]" * 3000}")"""),
    ("", "1e999999999 + 1e-999999999"),
    (f't = "{chr(0x301) * 900}"', '[for a in range(999) : "${local.t}${a}"]'),
    (BIG, "[for a in range(999) : local.big[a + var.x]]"),
    (BIG, "[for a in range(999) : try(local.big[var.x], local.big)]"),
    (BIG, "[for a in range(999) : a > 5 ? local.big : []]"),
    (BIG, "[for a in range(999) : contains(local.big, a)]"),
    (BIG, "flatten([for o in local.big : [for p in local.big : [o, p]]])"),
    (BIG, "merge(local.big...)[*][*]"),
]


@pytest.mark.parametrize(("locals_text", "text"), slow_except_first(HOSTILE))
def test_hostile_expressions(locals_text: str, text: str) -> None:
    scope = scope_of(locals_text)
    assert evaluated(text, scope).size <= MAX_SIZE
