"""Every built-in function, with the calls that ran on the engine."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from splat_ls.hcl.functions.signatures import signature
from tests.support.answer import Answer, confirms, evaluated, false_claim, read_type, scope_of

FUNCTIONS = json.loads((Path(__file__).parents[2] / "cases" / "functions.json").read_text("utf-8"))
SCOPE = scope_of("""
ls = tolist(["b", "a"])
ln = tolist([1, 2])
st = toset(["a", "b"])
tu = ["a", 1]
mp = tomap({ a = "x", b = "y" })
ob = { a = 1, b = "x" }
lo = tolist([{ id = "a" }, { id = "b" }])
lol = tolist([tolist(["a", "b"]), tolist(["c"])])
mo = tomap({ k = { id = "i" } })
s = "x"
""")
WITHOUT_SIGNATURE = {"can", "list", "map", "type"}
"""`can` doesn't take a value. The others don't exist any more, or only in the console."""

KIND_UNKNOWN = {
    "ephemeralasnull",
    "list",
    "map",
    "merge",
    "regex",
    "templatefile",
    "templatestring",
    "type",
    "yamldecode",
}


@pytest.mark.parametrize("name", FUNCTIONS)
def test_calls(name: str) -> None:
    assert (signature(name) is None) is (name in WITHOUT_SIGNATURE)
    for call in FUNCTIONS[name]["checked"]:
        type_ = read_type(" ".join(call["type"].split())) if call["type"] else None
        answer = Answer(call["error"], type_, is_known=False)
        assert false_claim(call["call"], SCOPE, answer) is None
        value = evaluated(call["call"], SCOPE)
        assert name in KIND_UNKNOWN or value.error or confirms(value, answer), call["call"]
