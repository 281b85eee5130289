"""A character from a web page or a word processor is named, and hides no other error."""

import random
import re
import subprocess

import pytest

from splat_ls.hcl.syntax.tree import Tree
from tests.support.engine import SEED, binary
from tests.support.findings import codes
from tests.support.trees import all_parse_errors

SPACE = "Unexpected no-break space (U+00A0)"
ZERO_WIDTH = "Unexpected zero width space (U+200B)"
QUOTE = "Unexpected left double quotation mark (U+201C)"
PASTED = "\u00a0\u202f\u3000\u200b\u201c\u2019\u2013\u2014"
VALUES = """\
  # A note.
  name  = "a b ${1 + 2} c" /* Another note. */
  größe = [for o in [{ a = 1 }] : o.a if true]
  ids   = [{ id = 1 }][*].id
  tags = {
    team = "→ web"
  }
"""
BLOCKS = f'resource "a" b {{\n{VALUES}\n  rule {{ port = 80 }}\n  rule {{\n  }}\n}} # The end.\n\nlocals {{\n}}\n'


def errors_of(text):
    """Returns `(line, message)` for each error. A `~` in `text` stands for a no-break space."""
    tree = Tree.of(text.replace("~", "\u00a0"))
    return sorted((tree.document.line_at(error.span.start) + 1, error.reason) for error in all_parse_errors(tree))


@pytest.mark.parametrize(
    ("text", "line", "message"),
    [
        ("locals {\n~~a = 1\n~~b = 2\n}\n", 2, SPACE),
        ("\ufefflocals {\r\n~~a = 1\r\n}\r\n", 2, SPACE),
        ("\ufefflocals {\n}\n\ufefflocals {\n}\n", 3, "Unexpected zero width no-break space (U+FEFF)"),
        ("locals {\n  a~= 1\n}\n", 2, SPACE),
        ("locals {\n  a =~1\n}\n", 2, f"{SPACE}, expected a value"),
        ("locals {\n  a ~= 1\n}\n", 2, f"{SPACE}, expected `name = value` or a block"),
        ("locals {\n  a = x[~*].id\n}\n", 2, SPACE),
        ("locals {~\n  a = 1\n}\n", 1, SPACE),
        ("locals {\n}~\n\nlocals {\n}\n", 2, SPACE),
        ("locals {\n  a = <<EOT\u200b\nEOT\n}\n", 2, ZERO_WIDTH),
        ("locals {\n  \u200ba = 1\n}\n", 2, ZERO_WIDTH),
        ("output \u201ca\u201d {\n}\n", 1, QUOTE),
        ("locals {\n  a = \u201cb\u201d\n}\n", 2, f"{QUOTE}, expected a value"),
        ("locals {\n  a = 2 \u2013 1\n}\n", 2, "Unexpected en dash (U+2013)"),
    ],
)
def test_the_character_is_named_once(text, line, message):
    assert errors_of(text) == [(line, message)]


def test_strings_comments_and_names_are_free():
    assert errors_of('\ufeff#~\nblock "~" {\n  größe = x[/*~*/*]["~${"~"}"] //~\n  b = <<É\n~\nÉ\n}\n') == []


@pytest.mark.parametrize(
    "body",
    [
        'a = "open\n  b = "→"',
        'a = "open\n  text → more"',
        'a = "${var.a\n  b = "→"',
        'a = ["a, "b → c"]',
        "a = 1 /* open →\n  b = 2",
        "/* open →",
        "a = 1\n<<<<<<< HEAD\n  b = 1\n=======\n  b = 2\n>>>>>>> abc (a → b)",
    ],
)
def test_text_in_broken_code_is_not_blamed(body):
    text = f"locals {{\n  {body}\n}}\n"
    assert errors_of(text) == errors_of(text.replace("→", "x")) != []


@pytest.mark.parametrize("mistake", ["b = [1 2]", "a = 2", "count: 2", "b { c {} }"])
def test_other_errors_stay(mistake):
    text = f"locals {{\n~~a = 1\n  {mistake}\n}}\n"
    (other,) = errors_of(text.replace("~", " "))
    assert errors_of(text) == [(2, SPACE), other]


@pytest.mark.parametrize("item", ["\u00a01", "length(x[\u00a0*])"])
def test_a_comment_above_the_argument_hides_the_error(item):
    argument = f"  a = [\n    {item},\n  ]\n"
    assert codes(f"locals {{\n{argument}}}\n") == ["syntax-error"]
    assert codes(f"locals {{\n  # splat-ls: ignore[syntax-error]\n{argument}}}\n") == []


@pytest.mark.parametrize("quotes", ["\u201c{}\u201d", "\u2018{}\u2019", "\u201e{}\u201c"])
@pytest.mark.parametrize("label", ["größe", "acme_bucket", "logs-1", "website"])
def test_curly_quotes_around_a_label_cause_no_other_finding(label, quotes):
    text = """terraform {}
variable "größe" {}
resource "acme_bucket" "logs-1" {
  dynamic "website" {
    for_each = var.größe[*]
    content { index = website.value }
  }
}
output "id" { value = acme_bucket.logs-1.id }
"""
    assert codes(text.replace(f'"{label}"', quotes.format(label))) == ["syntax-error"]


def test_a_dash_inside_a_label_is_not_dropped():
    assert codes("terraform {}\nvariable a\u2013b {}\nvariable ab {}\n") == ["syntax-error"]


def test_the_block_is_still_checked_and_fixed(splat_ls):
    splat_ls.write({"main.tf": "locals {\n\u00a0\u00a0ids = var.hosts.*.id\n}\n"})
    assert splat_ls("check").status == 1
    assert splat_ls("fix").err == f"warning: main.tf:2: {SPACE}\n"
    assert "var.hosts[*].id" in splat_ls.read("main.tf")


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("~~b = 1", f"{SPACE}, expected `name = value`"),
        ("b~= 1", SPACE),
        ("b ~= 1", f"{SPACE}, expected `name = value`"),
        ("b = 1~", SPACE),
        ("~", f"{SPACE}, expected `name = value`"),
        ("b = \u201csecret\u201d", QUOTE),
        ('b = ["a, "b → c"]', "Can't parse this value"),
    ],
)
def test_tfvars(splat_ls, line, message):
    splat_ls.write({"main.tf": 'variable "a" {}\n', "dev.tfvars": f'a = "~"\n{line}\n'.replace("~", "\u00a0")})
    finding = splat_ls("check dev.tfvars").out.splitlines()[0]
    assert finding.startswith("dev.tfvars:2:")
    assert f"error[syntax-error]: {message}. To skip this file" in finding


@pytest.mark.engine
@pytest.mark.parametrize(("name", "text"), [("main.tf", BLOCKS), ("dev.tfvars", VALUES)], ids=["tf", "tfvars"])
def test_a_random_character_is_named_if_the_engine_refuses_it(splat_ls, name, text):
    rng = random.Random(SEED)
    places = list(re.finditer(r"(?m) |^|$|(?<= )", text))
    pasted = {}
    for number in range(300):
        place = rng.choice(places)
        character = rng.choice(PASTED)
        splat_ls.write({f"m{number}/variables.tf": 'variable "name" {}\n'})
        splat_ls.write({f"m{number}/{name}": text[: place.start()] + character + text[place.end() :]})
        line = text.count("\n", 0, place.start()) + 1
        pasted[f"m{number}"] = str(line), f"{ord(character):04X}"
    command = [binary(), "fmt", "-no-color", "-recursive", "-write=false"]
    engine = subprocess.run(command, capture_output=True, encoding="utf-8", check=False)
    refused = set(re.findall(r"on (m\d+)/\S+ line", engine.stderr))
    assert set() < refused < set(pasted)

    ran = splat_ls("check --format concise --select syntax-error --jobs 1")
    printed = ran.out + ran.err
    assert set(re.findall(r"(m\d+)/", printed)) == refused
    named = set(re.findall(r"(m\d+)/[\w.]+:(\d+):.*\(U\+(\w+)\)", printed))
    assert named == {(folder, *pasted[folder]) for folder in refused}
