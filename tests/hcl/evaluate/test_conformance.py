"""The conformance cases: each expression, those that are equivalent, and those that only look it."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest

from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.type import STRING
from splat_ls.hcl.value.value import (
    NULL,
    Nullness,
    Tristate,
    Value,
    number_value,
    object_value,
    string_value,
    tuple_value,
    unknown_value,
)
from tests.support.answer import Answer, confirms, evaluated, false_claim, read_type, scope_of

CASES = json.loads((Path(__file__).parents[2] / "cases" / "conformance.json").read_text("utf-8"))
EXPECTED_ERRORS = 0.95
"""How many errors have to be found. Terraform reports some that we leave to other tools, like undeclared names."""


def resource(given: Value) -> Value:
    """Returns an instance of `terraform_data` as it's planned."""
    computed = unknown_value(given.type, sensitive=Tristate.NO, computed=Tristate.YES)
    id_ = unknown_value(STRING, Nullness.NEVER, Tristate.NO, computed=Tristate.YES)
    return object_value({"id": id_, "input": given, "output": computed, "triggers_replace": NULL})


RESOURCES = {
    "u": resource(tuple_value([string_value("p"), string_value("q")])),
    "cnt": tuple_value([resource(number_value(0)), resource(number_value(1))]),
    "fe": object_value({key: resource(string_value(key)) for key in ("k1", "k2")}),
    "none": tuple_value([]),
    "o": resource(object_value({"a": number_value(1)})),
}
"""What the `config` of the cases declares; it's the same in all."""


def scope(case: Mapping[str, Any]) -> Scope:
    local = scope_of(case["locals"])
    return Scope(lambda names: (RESOURCES[names[1]], 2) if names[0] == "terraform_data" else local.lookup(names))


def answers(case: Mapping[str, Any]) -> Iterator[tuple[str, Answer]]:
    """Yields the expressions of a case that parse."""
    alike = [case["expr"], *case["equivalents"], *case.get("same_error", ())]
    marks = case.get("sensitive_whole", False)
    for each in [*({**case, "expr": text, "marks": marks} for text in alike), *case["not_equivalent"]]:
        type_ = read_type(each["type_1line"]) if each["type_1line"] else None
        answer = Answer(each["error"], type_, each["value"], each.get("marks"), not each.get("unknown"))
        if parse_expression(each["expr"]):
            yield each["expr"], answer


@pytest.mark.parametrize("case", CASES, ids=[case["id"] for case in CASES])
def test_case(case: Mapping[str, Any]) -> None:
    for text, answer in answers(case):
        assert false_claim(text, scope(case), answer) is None, text


def test_nearly_everything_is_known() -> None:
    found = [
        (answer, confirms(evaluated(text, scope(case)), answer)) for case in CASES for text, answer in answers(case)
    ]
    errors = [confirmed for answer, confirmed in found if answer.error]
    values = [confirmed for answer, confirmed in found if not answer.error]
    assert sum(errors) >= EXPECTED_ERRORS * len(errors)
    assert sum(values) >= 0.98 * len(values)
