"""The evaluator never contradicts the engine, and knows nearly all that it does."""

from __future__ import annotations

import json
from decimal import Decimal
from pathlib import Path
from random import Random

import pytest

from splat_ls.hcl.syntax.parser import parse_expression
from splat_ls.hcl.value.scope import Scope
from tests.support.answer import Answer, confirms, evaluated, false_claim, scope_of
from tests.support.engine import ask
from tests.support.partly_known import partly_known
from tests.support.random_expressions import LOCALS, random_expressions
from tests.support.type_text import type_text

STORED = json.loads((Path(__file__).parents[2] / "cases" / "engine.json").read_text("utf-8"), parse_float=Decimal)
"""For each expression the summary of an error, or type, value, and true if the value is sensitive."""

ANSWERS = {
    text: Answer(answer[0]) if len(answer) == 1 else Answer(None, answer[0], answer[1], len(answer) > 2)
    for text, answer in STORED["answers"].items()
}


def test_stored_answers() -> None:
    scope = scope_of(STORED["locals"])
    wrong = {text: claim for text, answer in ANSWERS.items() if (claim := false_claim(text, scope, answer))}
    assert not wrong
    confirmed = [text for text, answer in ANSWERS.items() if confirms(evaluated(text, scope), answer)]
    assert len(confirmed) >= 0.9 * len(ANSWERS)


def test_partly_known_values() -> None:
    """What's known of an expression if its local values are only known in part holds for what they really are."""
    known = scope_of(STORED["locals"])
    names = [line.partition(" ")[0] for line in STORED["locals"].split("\n")]
    random = Random(1)
    for _ in range(10):
        values = {name: partly_known(evaluated(f"local.{name}", known), random) for name in names}
        scope = Scope(lambda words, values=values: (values[words[1]], 2) if words[1:] else None)  # type: ignore[misc]
        texts = random.sample([text for text in ANSWERS if "local." in text], 100)
        wrong = {text: claim for text in texts if (claim := false_claim(text, scope, ANSWERS[text]))}
        assert not wrong, {name: type_text(value.type) for name, value in values.items()}


@pytest.mark.engine
def test_random_expressions() -> None:
    scope = scope_of(LOCALS)
    texts = [text for text in random_expressions(seed=1, count=120) if parse_expression(text)]
    answers = zip(texts, ask(texts, LOCALS), strict=True)
    wrong = {text: claim for text, answer in answers if (claim := false_claim(text, scope, answer))}
    assert not wrong
