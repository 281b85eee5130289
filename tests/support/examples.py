"""Checks a rule's examples. Their comments say what's found, and nothing else is."""

import os
import re

import pytest

from splat_ls.rules import RULES
from tests.support.findings import files_of, uses_of

CODES = "|".join(rule.code for rule in RULES)
EXPECTED = re.compile(rf"# ({CODES})(?:: (.*?))?(?=  # |$)")


def rules_in(group):
    return [pytest.param(rule, id=rule.code) for rule in RULES if rule.group == group]


def check_examples(rule, snapshots):
    """Compares the findings with the comments, and their messages and menus with a file in `snapshots`.

    With SPLAT_LS_UPDATE=1, that file is written instead. Read its diff.
    """
    lines = rule.examples.split("\n")
    uses = uses_of(files_of(rule.examples), rule)
    reported = [(lines[line], finding.code, finding.replacement) for line, finding in uses]
    assert reported == [(line, *mark.groups()) for line in lines for mark in EXPECTED.finditer(line)]
    assert any(code == rule.code for _, code, _ in reported)

    text = ""
    for line, finding in uses:
        code = " ".join(lines[line].partition(" # ")[0].split())
        text += f"{code}\n  {finding.severity.value}: {finding.message}\n"
        text += "".join(f"  {fix.applicability.name.lower()}: {fix.title}\n" for fix in finding.menu)
    snapshot = snapshots / f"{rule.code}.txt"
    if os.environ.get("SPLAT_LS_UPDATE"):
        snapshot.write_text(text, "utf-8")
    assert text == snapshot.read_text("utf-8")
