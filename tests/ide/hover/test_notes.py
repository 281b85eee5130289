"""A hover quotes the `count` that decides a splat's length, and says what becomes of an old idiom."""

import pytest

from tests.support.editor import Editor
from tests.support.terraform import write

DECLARATIONS = """
variable "on" { type = bool }
variable "n" { type = number }
variable "token" { sensitive = true }
variable "hosts" { type = list(object({ name = string })) }
locals {
  size   = var.on ? var.n : 0
  three  = length(["a", "b", "c"])
  secret = var.token == "sesame" ? 1 : 0
}
resource "aws_vpc" "a" { count = var.on ? 1 : 0 }
resource "aws_subnet" "many" { count = var.n }
resource "aws_subnet" "three" { count = 3 }
resource "aws_instance" "web" { count = var.n }
"""
COUNT_OF_A = "`aws_vpc.a` has `count = var.on ? 1 : 0`"
LONG_COUNT = " && ".join(f"var.n != {number}" for number in range(12)) + " ? 0 : 1"


def hover(tmp_path, marked, files=None):
    """Returns the paragraphs of the hover at `$0`."""
    write(tmp_path, {"declarations.tf": DECLARATIONS, **(files or {})})
    text = f'output "x" {{\n  value = {marked}\n}}\n'
    editor = Editor(tmp_path)
    file = editor.open("main.tf", text.replace("$0", ""))
    position = {"line": 1, "character": len("  value = ") + marked.index("$0")}
    found = editor.ask("textDocument/hover", {"textDocument": {"uri": file.uri}, "position": position})
    return found["contents"]["value"].split("\n\n") if found else []


def counts(paragraphs):
    return [paragraph for paragraph in paragraphs if "count =" in paragraph or "enabled =" in paragraph]


def test_the_count_has_its_own_paragraph_below_the_sentence(tmp_path):
    assert hover(tmp_path, "aws_vpc.a[$0*].id") == [
        "A list with the `id` of the instance, or an empty list if there's none",
        COUNT_OF_A,
        "```terraform\n[for o in aws_vpc.a : o.id]\n```",
        "Type: `list(string)`",
    ]


def test_try_around_an_instance_is_explained(tmp_path):
    assert hover(tmp_path, '$0try(aws_vpc.a[0].id, "")') == [
        "The first argument, or the fallback if the instance doesn't exist or reading it fails",
        COUNT_OF_A,
    ]


@pytest.mark.parametrize(
    "marked",
    [
        "aws_vpc.a.$0*.id",
        "[$0for vpc in aws_vpc.a : vpc.id]",
        "{ $0for id in aws_vpc.a[*].id : id => 1 }",
        "$0one(aws_vpc.a[*].id)",
        "$0one([for vpc in aws_vpc.a : vpc.id])",
        '$0join(",", (aws_vpc.a[*].id))',
        '$0element(concat(aws_vpc.a[*].id, [""]), 0)',
        "$0element(aws_vpc.a[*].id, length(aws_subnet.many[*].id))",
        "$0try(aws_vpc.a[0].id, aws_subnet.many[0].id)",
        "$0try(one(aws_vpc.a[*].id), null)",
    ],
)
def test_where_the_count_is_quoted(tmp_path, marked):
    assert counts(hover(tmp_path, marked)) == [COUNT_OF_A]


@pytest.mark.parametrize(
    "marked",
    [
        "aws_subnet.three[$0*].id",
        "aws_instance.web[0].root_block_device[$0*].volume_id",
        "$0one(aws_instance.web[0].root_block_device[*].volume_id)",
        "$0element(var.hosts[*].name, length(aws_vpc.a[*].id))",
        "$0join(one(aws_vpc.a[*].id), var.hosts[*].name)",
        "$0try(var.hosts[0].name, aws_vpc.a[0].id)",
        "$0concat(var.hosts[*].name, aws_vpc.a[*].id)",
    ],
)
def test_where_no_count_is_quoted(tmp_path, marked):
    assert counts(hover(tmp_path, marked)) == []


@pytest.mark.parametrize(
    ("body", "quoted"),
    [
        ("count = local.size", "`count = local.size`, which is `var.on ? var.n : 0`"),
        ("count = (\n  var.on # Why.\n  ? 0\n  : 2\n)", "`count = var.on ? 0 : 2`"),
        (f"count = {LONG_COUNT}", f"`count = {LONG_COUNT}`"),
        ("lifecycle { enabled = var.on }", "`enabled = var.on`"),
        ("lifecycle { enabled = true }", None),
        ("count = local.three", None),
        ("count = local.secret", None),
        ('count = var.token == "sesame" ? 1 : 0', None),
        ('count = nonsensitive(var.token == "sesame") ? 1 : 0', None),
        ('count = try(var.n, length(sensitive("sesame")))', None),
        ("count = var.on ? 1 :", None),
    ],
)
def test_what_is_quoted(tmp_path, body, quoted):
    paragraphs = hover(tmp_path, "aws_eip.a[$0*].id", {"eip.tf": f'resource "aws_eip" "a" {{\n{body}\n}}\n'})
    assert counts(paragraphs) == ([f"`aws_eip.a` has {quoted}"] if quoted else [])


@pytest.mark.parametrize(
    "override", ['{"resource": {"aws_eip": {"a": {"count": "${var.n}"}}}}', '{"locals": {"size": "${var.n}"}}']
)
def test_an_overridden_count_is_not_quoted(tmp_path, override):
    files = {"eip.tf": 'resource "aws_eip" "a" { count = local.size }\n', "override.tf.json": override}
    assert counts(hover(tmp_path, "aws_eip.a[$0*].id", files)) == []


MODERN = (
    'This is an old idiom. Its modern form is `try(aws_vpc.a[0].id, "")`, but a `count` that reads the result may fail'
)


@pytest.mark.parametrize(
    ("marked", "notes"),
    [
        ('$0join("", aws_vpc.a[*].id)', [MODERN]),
        ('$0element(concat(aws_vpc.a[*].id, [""]), 0)', [MODERN]),
        ('$0concat(aws_vpc.a[*].id, [""])[0]', [MODERN]),
        ("$0element(aws_vpc.a[*].id, 0)", ["This is an old idiom. Its modern form is `aws_vpc.a[0].id`"]),
        (
            '$0join("", aws_subnet.many[*].id)',
            ["splat-ls leaves this old idiom as it is, because `join` may get more than one element"],
        ),
        ('$0join(",", aws_subnet.many[*].id)', []),
        ('join("", aws_vpc.a[$0*].id)', []),
    ],
)
def test_the_function_of_an_idiom_gives_its_modern_form_or_the_reason(tmp_path, marked, notes):
    assert [paragraph for paragraph in hover(tmp_path, marked) if "idiom" in paragraph] == notes


@pytest.mark.parametrize("code", ['join("", aws_vpc.a[*].id)', 'concat(aws_vpc.a[*].id, [""])[0]'])
def test_explain_prints_the_same_notes(splat_ls, code):
    splat_ls.write({"main.tf": DECLARATIONS})
    assert f"{COUNT_OF_A}\n{MODERN}\n" in splat_ls(f"explain '{code}'").out
