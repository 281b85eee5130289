"""After any edits of the rules' examples, cached findings are those of a fresh check."""

from __future__ import annotations

import random
import re

import pytest

from splat_ls.lint.cache import FindingCache
from splat_ls.lint.checker import in_file
from splat_ls.lint.settings import Settings
from splat_ls.module.locations import locate
from splat_ls.rules import RULES
from splat_ls.text.span import Span, TextEdit, apply_edits, difference
from splat_ls.workspace.workspace import Workspace
from tests.rules.support import files_of
from tests.support.engine import SEED

ROOT = "mem://w/"
SWAPS = [
    (r"\bfalse\b", "true"),
    (r"\btrue\b", "false"),
    (r"\bnull\b", "[]"),
    (r"count += .*", 'for_each = toset(["b", "a"])'),
    (r"for_each += .*", "count = 1"),
    (r"\blist\(", "map("),
    (r"\[\*\]", "[0]"),
    (r"\bvar\.\w+", "local.a"),
    (r"(?m)^  \w+ += .*\n", ""),
    (r"\A", 'output "reader" { value = "${local.a}/${terraform_data.b["k"].id}" }\n'),
]


def workspace_of(files):
    workspace = Workspace([rule.code for rule in RULES], pytest.fail)
    for path, text in files.items():
        workspace.open(ROOT + path, text)
    return workspace


def published(workspace, cache):
    path = ROOT + "main.tf"
    module = workspace.module(path)
    found, unchecked = cache.check(workspace.tree(path), module, Settings())
    assert not unchecked
    return [(finding, finding.origin and locate(module, finding.origin)) for finding in in_file(found)]


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.code)
def test_edits_leave_nothing_stale(rule):
    rng = random.Random(f"{SEED} {rule.code}")
    original = files_of(rule.examples)
    files = dict(original)
    workspace = workspace_of(original)
    cache = FindingCache(RULES)
    published(workspace, cache)
    for _ in range(12):
        path = rng.choice(["main.tf", *files])
        choices = [
            [TextEdit(Span(*match.span()), new) for match in re.finditer(old, files[path])] for old, new in SWAPS
        ]
        edit = rng.choice(rng.choice([*filter(None, choices), [difference(files[path], original[path])]]))
        files[path] = apply_edits(files[path], [edit])
        workspace.change(ROOT + path, edit)
        assert published(workspace, cache) == published(workspace_of(files), FindingCache(RULES)), files
