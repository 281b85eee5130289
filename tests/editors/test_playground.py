"""The playground's fragments, syntax errors and examples, without a browser."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from editors.web.python.playground import Playground

EXAMPLES = Path(__file__).parents[2] / "editors" / "web" / "examples"
VPCS = """variable "on" { type = bool }
resource "aws_vpc" "one" { count = var.on ? 1 : 0 }
resource "aws_vpc" "many" { count = 3 }
"""


def last_answer(text, *requests):
    """Opens a text, sends some requests, and returns the server's last message."""
    answers: list[str] = []
    playground = Playground(answers.append)
    document = {"uri": "untitled:main.tf", "languageId": "terraform", "version": 1, "text": text}
    for message in (
        {"id": 1, "method": "initialize", "params": {"capabilities": {}}},
        {"method": "textDocument/didOpen", "params": {"textDocument": document}},
        *requests,
    ):
        playground.receive(json.dumps({"jsonrpc": "2.0", **message}))
    return json.loads(answers[-1])


def findings(text: str, field: str = "code") -> list[tuple[int, str]]:
    """Returns the line and one field of each diagnostic."""
    return [(each["range"]["start"]["line"], each[field]) for each in last_answer(text)["params"]["diagnostics"]]


def staying_idioms(text):
    """Returns the code of each idiom that stays. An idiom has to be on one line."""
    found = []
    for idiom in last_answer(text)["params"]["stayingIdioms"]:
        start = idiom["range"]["start"]
        end = idiom["range"]["end"]
        line = text.split("\n")[start["line"]].encode("utf-16-le")
        found.append(line[2 * start["character"] : 2 * end["character"]].decode("utf-16-le"))
    return found


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("", []),
        ("value = 1\nvalue = [for o in var.a : p.id]", [(1, "unknown-name")]),
        ('variable "a" {}\nvariable "a" {}', [(1, "duplicate-name")]),
        ("var.a.*.id # A comment.", [(0, "legacy-splat")]),
        ("var.a.[*]", [(0, "invalid-splat")]),
        ("a = 1\n\nb = {\n  c = var.a.*.id\n}\nvar.a.0\n", [(3, "legacy-splat"), (5, "legacy-index")]),
        ('variable "a" { type = map(object({ id = string })) }\nvar.a[*].id', [(1, "map-splat")]),
        ('for_each = ["a"]', [(0, "for-each-list")]),
        ("for_each = var.setting[*]\nvar.a.0", [(1, "legacy-index")]),
        ('variable "a" { type = list(object({ id = string })) }\nfor_each = var.a[*].id', [(1, "for-each-list")]),
        ("a = <<END\n}\nEND\nb = [1 2]\nc = var.a.0", [(3, "syntax-error"), (4, "legacy-index")]),
    ],
)
def test_fragments(text, expected):
    assert findings(text) == expected


@pytest.mark.parametrize(
    ("text", "line", "reason"),
    [
        ("var.a[*].", 0, "The expression is incomplete, expected a name"),
        ('a = "b\nc = 1', 0, 'The expression is incomplete, expected `"`'),
        ("locals {\n  a = [\n    1\n    2\n  ]\n}", 3, "Unexpected `2`, expected `,` or `]`"),
        ("locals {\n  a = [1\n}", 1, "A `[` isn't closed, expected `]`"),
        ("[1, 2", 0, "A `[` isn't closed, expected `]`"),
        ("locals {\n  a\n}", 1, "Expected `name = value` or a block"),
        ("locals {\n  a = 1\n", 0, "This block isn't closed"),
        ("locals {\n}\n}", 2, "Unexpected `}`, expected a value"),
        ('output "a" {\n  value = 1\n  value = 2\n}', 2, "`value` is already set in this block"),
        ("[for s in x : s => 1]", 0, "`=>` needs braces instead of brackets: `{ for … }`"),
    ],
)
def test_syntax_errors(text, line, reason):
    assert findings(text, field="message") == [(line, reason)]


@pytest.mark.parametrize(
    ("name", "code"),
    [
        ("10-get-one-id", "splat-index"),
        ("11-find-a-typo", "unknown-attribute"),
        ("12-find-a-missing-splat", "missing-splat"),
        ("13-join-inner-lists", "type-mismatch"),
    ],
)
def test_examples_of_type_errors(name, code):
    assert [found for _, found in findings((EXAMPLES / f"{name}.tf").read_text("utf-8"))] == [code]


@pytest.mark.parametrize(
    ("code", "expected"),
    [
        ('a = join("", aws_vpc.one[*].id)', []),
        ('a = join("", aws_vpc.many[*].id)', ['join("", aws_vpc.many[*].id)']),
        ('a = join("", aws_vpc.many[*].id) # splat-ls: ignore[legacy-idiom]', []),
        ('a = 1\r\n["😀", element(aws_vpc.many[*].id, 0)]\r\n', ["element(aws_vpc.many[*].id, 0)"]),
        ('a = concat(aws_vpc.many[*].id, [""])[0] != ""', ['concat(aws_vpc.many[*].id, [""])[0]']),
    ],
)
def test_idioms_that_stay(code, expected):
    assert staying_idioms(VPCS + code) == expected


def test_the_reasons_are_those_that_fix_prints(splat_ls):
    text = (EXAMPLES / "16-modernize-old-idioms.tf").read_text("utf-8")
    splat_ls.write({"main.tf": text})
    [idiom] = last_answer(text)["params"]["stayingIdioms"]
    ran = splat_ls("fix --unsafe --select legacy-idiom")
    assert idiom["reason"].lower() in (ran.out + ran.err).lower()


def test_no_hover_names_a_line_of_an_added_block():
    params = {"textDocument": {"uri": "untitled:main.tf"}, "position": {"line": 0, "character": 6}}
    hover = {"id": 2, "method": "textDocument/hover", "params": params}
    assert last_answer("var.a[*].id", hover)["result"]
    assert last_answer("var.a[*].id +", hover)["result"] is None
