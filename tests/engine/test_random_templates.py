"""A template gets a finding if, and only if, the engine can't render it."""

import random

import pytest

from tests.support.engine import SEED, ask
from tests.support.findings import findings_of

VALUES = ['"a"', "2", "true", "null", "[]", '["a", "b"]', '{ ip = "a" }', '[{ ip = "a" }]', '{ web = { ip = "a" } }']
PARTS = [
    "text\n",
    "$${NAME}",
    "${NAME}",
    "${NAME.ip}",
    "${NAME[0]}",
    "${jsonencode({ key = NAME })}",
    '${join(",", NAME[*].ip)}',
    '${try(NAME, "")}',
    "%{ for o in NAME ~}\n${o}\n%{ endfor ~}",
    "%{ for k, o in NAME }${k}=${o.ip}%{ endfor }",
    "%{ if NAME }on%{ else }off%{ endif }",
    "%{ if NAME != null }${NAME}%{ endif }",
    "%{ if false }${NAME}%{ endif }",
    "${NAME:-none}",
]


@pytest.mark.engine
def test_findings_agree_with_the_engine(tmp_path):
    rng = random.Random(SEED)
    templates = {}
    calls = []
    for number in range(400):
        path = tmp_path / f"{number}.tftpl"
        parts = [part.replace("NAME", rng.choice("aaabbbc")) for part in rng.choices(PARTS, k=rng.randint(1, 2))]
        templates[path.as_posix()] = "".join(parts) + "\n"
        path.write_text(templates[path.as_posix()])
        calls.append(f'templatefile("{path.as_posix()}", {{ a = {rng.choice(VALUES)}, b = {rng.choice(VALUES)} }})')

    answers = ask(calls)
    for call, (path, text), answer in zip(calls, templates.items(), answers, strict=True):
        findings = findings_of({"main.tf": f"locals {{\n  a = {call}\n}}\n", path: text})
        assert bool(findings) == bool(answer.error), (call, text)
    assert 40 < sum(bool(answer.error) for answer in answers) < 360
