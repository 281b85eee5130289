import pytest

from splat_ls.base.document import Document
from splat_ls.rules import RULES
from splat_ls.runner.suppression import Suppressions
from tests.support.findings import findings_of


@pytest.mark.parametrize(
    ("comment", "left"),
    [
        ("splat-ls: ignore legacy-index", ["legacy-splat"]),
        ("splat-ls: ignore syntax-error, legacy-index", ["legacy-splat"]),
        ("splat-ls: ignore: legacy-index", ["legacy-splat"]),
        ("splat-ls: ignore(legacy-index)", ["legacy-splat"]),
        ("splat-ls: ignore=legacy-index", ["legacy-splat"]),
        ("splat-ls: ignore-file: [map-splat, legacy-index] generated", ["legacy-splat"]),
        ("splat-ls: ignore legacy-indx", ["legacy-splat", "legacy-index"]),
        ("splat-ls: ignore legacy_index", ["legacy-splat", "legacy-index"]),
        ("splat-ls: ignore LEGACY-INDEX", ["legacy-splat", "legacy-index"]),
        ("splat-ls: ignore - legacy-index", ["legacy-splat"]),
        ("splat-ls: ignore legacy-index#123", ["legacy-splat"]),
        ("splat-ls: ignore legacy-index--for now", ["legacy-splat"]),
        ("splat-ls: ignore legacy-index - legacy-splat is still a problem", ["legacy-splat"]),
        ("splat-ls: ignore typecheck", ["legacy-splat", "legacy-index"]),
        ("splat-ls: ignore typecheck, legacy-index", ["legacy-splat"]),
        ("splat-ls: ignore - 0.11 reads this", []),
        ("splat-ls: ignore #123 legacy-index", []),
        ("splat-ls: ignore this splat", []),
        ("splat-ls: ignore until the upgrade", []),
        ("splat-ls: ignore known-issue", []),
        ("splat-ls: ignore -- map-splat is wrong here", []),
        ("splat-ls: ignore # map-splat is wrong here", []),
        ("splat-ls: ignore: legacy code", []),
        ("splat-ls: ignore (the map-splat is intended)", []),
        ("splat-ls: ignore[]", []),
        ("splat-ls: see the manual", ["legacy-splat", "legacy-index"]),
        ("tflint-ignore: terraform_deprecated_index", []),
        ("tflint-ignore: terraform_unused_declarations", ["legacy-splat", "legacy-index"]),
    ],
)
def test_codes_without_brackets(comment, left):
    found = findings_of({"main.tf": f"locals {{ a = [var.a.*.id, var.b.0] }} # {comment}\n"})
    assert [finding.code for _, finding in found] == left


@pytest.mark.parametrize(
    ("comment", "warnings"),
    [
        ("# splat-ls: see the manual", []),
        ("# splat-ls: disable[map-splat]", ["Unknown comment `splat-ls: disable`. Did you mean `ignore`?"]),
        ("/* splat-ls: disable */", ["Unknown comment `splat-ls: disable`. Did you mean `ignore`?"]),
        ("# splat-ls: ignore[null]", ["Unknown rule `null`. Did you mean `nullable-list-splat`?"]),
        ("# splat-ls: ignore: map-splt", ["Unknown rule `map-splt`. Did you mean `map-splat`?"]),
        ("# splat-ls: ignore known-issue", []),
        ("# splat-ls: ignore typecheck", ["A comment can't ignore the group `typecheck`. Name the rules instead."]),
        ("# splat-ls: ignore map-splat splat is intended", []),
        ("# splat-ls: ignore[n]", ["Unknown rule `n`."]),
    ],
)
def test_mistakes(comment, warnings):
    comments = Suppressions(Document(comment), [rule.code for rule in RULES])
    assert [message for _, message in comments.mistakes()] == warnings


def test_tflint_comments_only_silence_the_legacy_rules():
    ((_, finding),) = findings_of({"main.tf": "locals { a = upper([]) } # tflint-ignore: all\n"})
    assert finding.code == "type-mismatch"


def test_a_comment_on_a_later_line_leaves_a_fix_safe():
    text = "locals {\n  a = (var.a\n    .0) # splat-ls: ignore\n}\n"
    ((_, finding),) = findings_of({"main.tf": text})
    assert finding.safe_fix


@pytest.mark.parametrize(
    ("above", "left"),
    [
        ("# splat-ls: ignore[legacy-splat]\n# splat-ls: ignore[legacy-index]", []),
        ("# tflint-ignore: terraform_deprecated_index\n# splat-ls: ignore[map-splat]", []),
        ("/* Why:\n   splat-ls: ignore[legacy-splat] */\n# splat-ls: ignore[legacy-index]", []),
        ("# splat-ls: ignore[legacy-splat]\n\n# splat-ls: ignore[legacy-index]", ["legacy-splat"]),
        ("# splat-ls: ignore[legacy-splat]\nb = 1 # splat-ls: ignore", ["legacy-splat", "legacy-index"]),
        ('arn = "bucket/*"\nb = "splat-ls: ignore"', ["legacy-splat", "legacy-index"]),
        ('b = "${upper(\n"a")} splat-ls: ignore-file"', ["legacy-splat", "legacy-index"]),
    ],
)
def test_comments_above_a_line(above, left):
    found = findings_of({"main.tf": f"locals {{\n{above}\na = [var.a.*.id, var.b.0]\n}}\n"})
    assert [finding.code for _, finding in found] == left
