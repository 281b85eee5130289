"""What explanations claim, compared with what the real engine made of the same expressions."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from splat_ls.ide.hover.explanation import Explanation, explain, meaning
from splat_ls.terraform.semantic.context import contexts
from tests.support.answer import evaluated
from tests.support.modules import module_of

CASES = Path(__file__).parents[2] / "cases"
UNDECLARED = ("Invalid reference", "Reference to undeclared local value")
"""Other language servers report these."""


def answers() -> Iterator[tuple[str, str, Any]]:
    """Yields local values, an expression with a splat or a loop, and its value; `...` if it fails."""
    for case in json.loads((CASES / "conformance.json").read_text("utf-8")):
        if "terraform_data" in str(case):
            continue
        alike = [{**case, "expr": text} for text in (case["expr"], *case["equivalents"])]
        for each in [*alike, *case["not_equivalent"]]:
            if each["error"] not in UNDECLARED:
                yield case["locals"], each["expr"], ... if each["error"] else each["value"]
    engine = json.loads((CASES / "engine.json").read_text("utf-8"))
    for expression, answer in engine["answers"].items():
        if "*" in expression or "for " in expression:
            yield engine["locals"], expression, answer[1] if len(answer) > 1 else ...


def explained(locals_: str, expression: str) -> tuple[Explanation | None, Any]:
    module = module_of(f"locals {{\n{locals_}\nit = {expression}\n}}\n")
    placed = list(module.files["main.tf"].sections[0].attributes())[-1]
    if placed.attribute.name != "it" or placed.attribute.value is None or placed.attribute.has_invalid_splat:
        return None, None
    context = next(contexts(module, placed))
    return None if meaning(context) is None else explain(context), context.scope


def false_claim(said: Explanation, scope: Any, value: Any) -> str | None:
    """Returns what's wrong with an explanation, None if that's nothing."""
    if said.sentence.startswith("Fails:"):
        return None if value is ... else "it doesn't fail"
    if value is ...:
        return "it fails" if not said.is_mistake else None
    if said.is_mistake:
        return None
    if said.sentence.startswith("A list of lists") and not all(isinstance(each, list) for each in value):
        return "it isn't a list of lists"
    counts = {"An empty list": 0, "A list with one element:": 1, "of the only ": 1}
    count = next((count for text, count in counts.items() if text in said.sentence), None)
    if found := re.search(r"each of the (\d+)", said.sentence):
        count = int(found[1])
    if count is not None and isinstance(value, list) and "applies" not in said.sentence and len(value) != count:
        return f"there are {len(value)}"
    if said.equivalent and evaluated(said.equivalent, scope).error:
        return "the equivalent fails"
    return None


def test_claims() -> None:
    found = []
    explanations = 0
    for locals_, expression, value in answers():
        said, scope = explained(locals_, expression)
        explanations += said is not None
        if said and (wrong := false_claim(said, scope, value)):
            found.append((expression, locals_, said.sentence, said.equivalent, wrong))
    assert found == []
    assert explanations > 500
