"""Options, values and output that scripts rely on."""

from __future__ import annotations

import json
import re

import pytest

from tests.support.command_line import CommandLine


@pytest.mark.parametrize(
    ("arguments", "status", "printed"),
    [
        ("check --format concise main.tf", 1, r"main\.tf:35:11: \w+\[map-splat\]: `aws_subnet\.private` uses"),
        ("check --level error main.tf", 1, r"\A(?!.*nullable-list-splat\]).*\[map-splat\]"),
        ("check --level hint main.tf", 1, r"hint\[single-value-splat\]"),
        ("check --fail-level error --select legacy-splat", 0, r"\[legacy-splat\]"),
        ("check --fail-level error", 1, r"\[for-each-list\]"),
        ("check --no-gitignore", 1, r"main\.tf"),
        ("check -j 1 main.tf", 1, r"\[legacy-splat\]"),
        ("check --jobs 0 main.tf", 1, r"\[legacy-splat\]"),
        ("check --color always main.tf", 1, "\x1b\\["),
        ("check --color never main.tf", 1, "\\A[^\x1b]*\\Z"),
        ("check --select syntax-error", 0, r"No findings"),
        ("check --statistics main.tf", 1, r"2  map-splat"),
        ("check --baseline new.json --update-baseline", 0, r"Wrote \d+ findings to new\.json"),
        ("explain syntax-error", 0, r"doesn't parse"),
        ("explain MAP-SPLAT --examples --color never", 0, r"values\("),
        ("fix --stdin-filename main.tf -", 0, r"var\.hosts\[\*\]\.id"),
        ("fix --files-from -", 0, r"Fixed"),
        ("fix --no-gitignore --color never", 0, r"Fixed"),
        ("fix --diff", 1, r"\+\+\+ "),
        ("convert --color never --to for 'x[*].a'", 0, r"\[for"),
        ("rules --format markdown", 0, r"\| `map-splat` \|"),
        ("serve --tcp --help", 0, "language server"),
    ],
)
def test_options(splat_ls: CommandLine, arguments: str, status: int, printed: str) -> None:
    splat_ls.write({".git/objects/pack": "", ".gitignore": "main.tf" if "gitignore" in arguments else ""})
    ran = splat_ls(arguments, stdin=splat_ls.read("main.tf") if "stdin" in arguments else "main.tf\n")
    assert ran.status == status, ran
    assert re.search(printed, ran.out, re.DOTALL), ran
    assert "No such option" not in ran.err


def test_json(splat_ls: CommandLine) -> None:
    first = json.loads(splat_ls("check --format json main.tf").out)[0]
    old = {"cell", "code", "end_location", "filename", "fix", "location", "message", "noqa_row", "related", "url"}
    assert {*first} == {*old, "severity"}
    assert (first["location"], first["end_location"]) == ({"row": 23, "column": 11}, {"row": 23, "column": 25})
    assert (first["fix"]["applicability"], first["fix"]["edits"][0]["content"]) == ("safe", "[*]")
    counts = json.loads(splat_ls("check --statistics --format json main.tf").out)
    assert counts[0] == {"code": "map-splat", "count": 2, "fixable": False, "fixable_count": 0}
    severities = {rule["code"]: rule["severity"] for rule in json.loads(splat_ls("rules --format json").out)}
    assert (severities["map-splat"], severities["prefer-splat"]) == ("warning", "off")


FINGERPRINTS = {
    "legacy-splat": "312fb566dae2eca90fdc9cd9168ca594b272f8a40c03bf9ac4b48f6400cbfca7",
    "legacy-splat-index": "0f322d70c0ff399e66566d22f5118044468b48026a5997c2f426a1040d86b803",
    "map-splat": "ba5e3f1a5f782ca26b3e2b468c3a4c1eec125f90dc169c609004a29bea7ffca3",
    "nullable-list-splat": "3153dddf4b57fd6ebeee165663845391dc63723c5962c8fd1b3709c6cb815edf",
    "for-each-list": "07bb8de8eec9a64c0df8224425c76a36e57862d7a154afefe3186cfac685cf36",
}


def test_fingerprints_never_change(splat_ls: CommandLine) -> None:
    """Otherwise a merge request would show every old finding as fixed and found again."""
    issues = json.loads(splat_ls("check --format gitlab main.tf").out)
    results = json.loads(splat_ls("check --format sarif main.tf").out)["runs"][0]["results"]
    prints = {each["check_name"]: each["fingerprint"] for each in issues}
    assert {code: prints[code] for code in FINGERPRINTS} == FINGERPRINTS
    assert {each["ruleId"]: each["partialFingerprints"]["splat-ls/v1"] for each in results} == prints
