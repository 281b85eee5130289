"""A misspelled required key in tfvars is underlined and corrected, but hidden like the object that lacks it."""

import pytest

from tests.support.tfvars_findings import MODULE, findings, underlined

LACKS_SIZE = "`var.queues[…]` lacks `size`"
TYPO = f"{LACKS_SIZE}, and this key looks like a typo"


@pytest.mark.parametrize(
    ("entry", "text", "message"),
    [
        ("{ owner = 1, szie = 1 }", "szie", TYPO),
        ("({ Size = null })", "Size", TYPO),
        ("{ encryptd = true }", "{ encryptd = true }", LACKS_SIZE),
    ],
)
def test_what_is_underlined(splat_ls, entry, text, message):
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": f"queues = {{ mail = {entry} }}"})
    assert underlined(splat_ls) == [(text, message)]


@pytest.mark.parametrize("name", ["prod.tfvars", "prod.tfvars.json"])
def test_the_advice_comes_from_the_type_and_is_never_applied(splat_ls, name):
    value = '{ "mail": { "szie": 1 } }'
    text = f'{{ "queues": {value} }}' if name.endswith("json") else f"queues = {value}"
    splat_ls.write({"main.tf": MODULE, name: text})
    assert underlined(splat_ls) == [('"szie"', TYPO)]
    assert ": use `size`" in splat_ls("check --format concise").out
    assert "szie" not in splat_ls("check --format json").out
    splat_ls("fix --unsafe")
    assert splat_ls.read(name) == text


@pytest.mark.parametrize(("line", "left"), [("queues = {", 0), ("mail = {", 1), ("szie = 1", 0), ("readers = []", 1)])
def test_comments(splat_ls, line, left):
    text = "queues = {\n  mail = {\n    szie = 1\n    readers = []\n  }\n}\n"
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": text.replace(line, f"{line} # splat-ls: ignore[type-mismatch]")})
    assert len(findings(splat_ls)) == left


def test_a_baseline_entry_for_the_object_hides_the_typo(splat_ls):
    splat_ls.write({"main.tf": MODULE, "prod.tfvars": "queues = { mail = {} }"})
    splat_ls("check --baseline b.json --update-baseline")
    splat_ls.write({"prod.tfvars": "queues = { mail = { szie = 1 } }"})
    assert findings(splat_ls, "--baseline b.json") == []


def test_an_object_where_a_tuple_belongs_has_no_key_to_correct(splat_ls):
    splat_ls.write({"main.tf": 'variable "pair" { type = tuple([string, number]) }', "prod.tfvars": "pair = { a = 1 }"})
    assert [text for text, _ in underlined(splat_ls)] == ["{ a = 1 }"]
