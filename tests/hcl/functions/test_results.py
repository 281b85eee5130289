"""The results of the functions on networks, and of `formatlist` and `trimspace`."""

from __future__ import annotations

import json
from itertools import product

import pytest

from splat_ls.hcl.value.scope import Scope
from tests.support.answer import evaluated, false_claim
from tests.support.engine import ask

RESULTS = {
    'cidrhost("10.0.1.7/24", 5)': "10.0.1.5",
    'cidrhost("10.0.1.0/24", -2)': "10.0.1.254",
    'cidrhost("10.0.1.0/24", 256)': "fails",
    'cidrsubnet("10.0.0.0/16", 8, 2)': "10.0.2.0/24",
    'cidrsubnet("fd00:1::/56", 8, 171)': "fd00:1:0:ab::/64",
    'cidrsubnet("10.0.0.0/16", 2, 4)': "fails",
    'cidrsubnet("10.0.0.0/30", 3, 0)': "fails",
    'cidrsubnets("10.0.0.0/16", 8, 4, 8)': ["10.0.0.0/24", "10.0.16.0/20", "10.0.32.0/24"],
    'cidrsubnets("10.0.0.0/16", 1, 1, 1)': "fails",
    'formatlist("%s/%d", ["a", "b"], 32)': ["a/32", "b/32"],
    'formatlist("%s-%02d", toset(["b", "a"]), [1, 2])': ["a-01", "b-02"],
    'formatlist("%s", "a")': ["a"],
    'formatlist("%s%s", [], "a")': [],
    'formatlist("%s%s", ["a"], ["a", "b"])': "fails",
    r'trimspace("\u00a0a\u00a0b\u00a0")': "a\u00a0b",
    r'trimspace("\u0085 a\r\n")': "a",
    r'trimspace("\u3000\u00e9\u2028")': "\u00e9",
    r'trimspace("\u001ca\u200b")': "\u001ca\u200b",
}
PREFIXES = [
    "10.1.2.3/16", "10.0.0.0/31", "10.0.0.1/32", "0.0.0.0/0", "0.0.0.0/8", "255.255.255.0/24", "010.0.0.0/8",
    "10.0.0.0", "10.0.0.0/255.0.0.0", "10.0.0.0/08", "FD00:0:0:1::/64", "fd00::/8", "::/0", "::/112",
    "::ffff:10.0.0.0/104", "",
]  # fmt: skip
NUMBERS = [-3, -1, 0, 1, 1.5, 2, 8, 33, 256]
FORMATTED = ['"a"', "1", "true", "null", "[]", '["a"]', "[1, 2]", "[null]", "[[1]]", "{}", "tolist(null)"]


@pytest.mark.parametrize("call", RESULTS)
def test_result(call):
    assert json.loads(evaluated(f'jsonencode(try({call}, "fails"))', Scope()).data) == RESULTS[call]


@pytest.mark.engine
def test_the_engine_agrees():
    calls = [*RESULTS, 'formatlist("a")', 'cidrsubnets("10.0.0.0/8")']
    for prefix, first in product(PREFIXES, NUMBERS):
        calls.append(f'cidrhost("{prefix}", {first})')
        for second in NUMBERS:
            calls.append(f'cidrsubnet("{prefix}", {first}, {second})')
            calls.append(f'cidrsubnets("{prefix}", {first}, {second}, {first})')
    for template, first, second in product(["%s%v", "%d%s", "%s"], FORMATTED, FORMATTED):
        calls.append(f'formatlist("{template}", {first}, {second})')
    calls += [f'trimspace("\\u{code:04x}a\\u{code:04x}")' for code in range(0x10000) if chr(code).isspace()]
    answers = zip(calls, ask(calls), strict=True)
    assert {call: claim for call, answer in answers if (claim := false_claim(call, Scope(), answer))} == {}
