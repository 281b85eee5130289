"""What's known of a unified value holds for the engine's, however little is known of the operands."""

from __future__ import annotations

from random import Random

import pytest

from splat_ls.hcl.value.scope import Scope
from tests.support.answer import evaluated, false_claim
from tests.support.engine import ask
from tests.support.partly_known import partly_known
from tests.support.type_text import type_text

FAMILIES = [
    ["[]", "[@]", "[@, @]", "tolist([@])", "toset([@])"],
    ["{}", "{ a = @ }", "{ a = @, b = @ }", "{ a = @, c = [1] }", "tomap({ a = @ })"],
]
LEAVES = ['"1"', '"x"', "1", "2", "true", "null"]
USES = [
    "true ? A : B", "false ? A : B", "true ? [for v in A : v] : []", "true ? { for k, v in [A, B] : k => v } : {}",
    "flatten([for v in [A, B] : true ? [for w in v : w] : []])", "merge(A, B)", "merge(A, { z = 1 }).a",
    "true ? [for v in A : merge(v, { z = 1 })] : []", "tolist(A)", "tomap(A)", "distinct([A, B])", "coalesce(A, B)",
]  # fmt: skip


def random_literal(families, random):
    """Returns a literal with a collection of each family, one inside the other."""
    if not families:
        return random.choice(LEAVES)
    first, *parts = random.choice(families[0]).split("@")
    return first + "".join(random_literal(families[1:], random) + part for part in parts)


@pytest.mark.engine
def test_partly_known_operands():
    random = Random(1)
    cases = []
    for _ in range(1000):
        families = random.choices(FAMILIES, k=random.randint(1, 3))
        cases.append((random.choice(USES), {name: random_literal(families, random) for name in "AB"}))
    texts = [use.replace("A", operands["A"]).replace("B", operands["B"]) for use, operands in cases]

    wrong = {}
    for (use, operands), text, answer in zip(cases, texts, ask(texts), strict=True):
        for _ in range(5):
            bound = {name: partly_known(evaluated(literal, Scope()), random) for name, literal in operands.items()}
            if claim := false_claim(use, Scope(bound=bound), answer):
                wrong[text] = f"{text} with {type_text(bound['A'].type)} and {type_text(bound['B'].type)}: {claim}"
    assert not wrong, "\n".join(wrong.values())
