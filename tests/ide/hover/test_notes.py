"""A hover quotes the `count` that decides a splat's length, and says what becomes of an old idiom."""

import re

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
resource "aws_vpc" "single" {}
"""
COUNT_OF_A = "`aws_vpc.a` has `count = var.on ? 1 : 0`"
TRY = "The first argument, or the fallback if the instance doesn't exist or reading it fails"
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
    return [paragraph for paragraph in paragraphs if re.search("`(count|enabled|for_each) =", paragraph)]


def test_the_count_has_its_own_paragraph_below_the_sentence(tmp_path):
    assert hover(tmp_path, "aws_vpc.a[$0*].id") == [
        "A list with the `id` of the instance, or an empty list if there's none",
        COUNT_OF_A,
        "```terraform\n[for o in aws_vpc.a : o.id]\n```",
        "Type: `list(string)`",
    ]


def test_try_around_an_instance_is_explained(tmp_path):
    assert hover(tmp_path, '$0try(aws_vpc.a[0].id, "")') == [TRY, COUNT_OF_A]


@pytest.mark.parametrize("count", ["1", 'var.token == "sesame" ? 1 : 0', " && ".join(["var.on"] * 60) + " ? 1 : 0"])
def test_try_is_explained_if_the_count_is_not_quoted(tmp_path, count):
    files = {"eip.tf": f'resource "aws_eip" "a" {{ count = {count} }}\n'}
    assert hover(tmp_path, '$0try(aws_eip.a[0].id, "")', files) == [TRY]


@pytest.mark.parametrize(
    "marked",
    [
        '$0join(",", try(aws_instance.web[0].security_groups, []))',
        "$0one(try(aws_instance.web[0].security_groups, []))",
        '$0try(join(",", try(aws_instance.web[0].security_groups, [])), "")',
        '$0try(aws_vpc.single.id, "")',
        '$0try(var.hosts[0].name, "")',
    ],
)
def test_other_calls_do_not_get_the_sentence_for_try(tmp_path, marked):
    assert TRY not in hover(tmp_path, marked)


WRAPS = "The element at that index, which wraps around at the end"
FIRST_OR = "The first element, or %s if there's none"


@pytest.mark.parametrize(
    ("code", "sentence"),
    [
        ('element(concat(aws_vpc.a[*].id, [""]), 0)', FIRST_OR % '`""`'),
        ("element(coalescelist(aws_vpc.a[*].id, [null]), 0)", FIRST_OR % "`null`"),
        ('element(concat(aws_vpc.a[*].id, aws_subnet.many[*].id, list("")), 0)', FIRST_OR % '`""`'),
        ('element(concat(aws_vpc.a[*].id, [sensitive("a")]), 0)', FIRST_OR % "the fallback"),
        ('element(concat(aws_vpc.a[*].id, [""]), var.n)', WRAPS),
        ('element(concat([""], aws_vpc.a[*].id), 0)', WRAPS),
        ("element(concat(aws_vpc.a[*].id, aws_subnet.many[*].id), 0)", f"{WRAPS}. Fails if the list is empty"),
        ("element(aws_subnet.many[*].id, var.n)", f"{WRAPS}. Fails if the list is empty"),
        ('coalescelist(aws_vpc.a[*].id, [""])', "The first list that isn't empty"),
        (
            "coalescelist(aws_vpc.a[*].id, aws_subnet.many[*].id)",
            "The first list that isn't empty. Fails if all are empty",
        ),
    ],
)
def test_only_a_call_that_can_fail_says_so(tmp_path, code, sentence):
    assert hover(tmp_path, f"$0{code}")[0] == sentence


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
        "$0coalescelist(aws_vpc.a[*].id, aws_vpc.a[*].arn)[0]",
        "$0try(aws_vpc.a[0].id, aws_vpc.single.id)",
        "$0try(aws_vpc.a[0].id, aws_vpc.a[0].arn)",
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
        # Two blocks decide.
        "$0element(concat(aws_vpc.a[*].id, aws_subnet.many[*].id), var.n)",
        '$0element(concat(aws_vpc.a[*].id, aws_subnet.many[*].id, [""]), 0)',
        "$0coalescelist(aws_vpc.a[*].id, aws_subnet.three[*].id)[0]",
        '$0join("", aws_vpc.a[*].id, aws_subnet.many[*].id)',
        '$0try(aws_vpc.a[0].id, aws_subnet.many[0].id, "")',
        "$0try(aws_vpc.a[0].id, one(aws_subnet.many[*].id))",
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
    "marked",
    [
        "values(aws_eip.a)[$0*].id",
        "$0values(aws_eip.a)[*].id",
        "[$0for eip in aws_eip.a : eip.id]",
        "[$0for eip in values(aws_eip.a) : eip.id]",
        "$0one(values(aws_eip.a)[*].id)",
        '$0try(aws_eip.a["web"].id, "")',
    ],
)
def test_where_a_for_each_is_quoted(tmp_path, marked):
    files = {"eip.tf": 'resource "aws_eip" "a" { for_each = toset(var.hosts[*].name) }\n'}
    assert counts(hover(tmp_path, marked, files)) == ["`aws_eip.a` has `for_each = toset(var.hosts[*].name)`"]


@pytest.mark.parametrize(
    "for_each",
    [
        'toset(["a", "b"])',
        "{ a = var.n }",
        f"{{ for host in var.hosts : host.name => host if {LONG_COUNT} == 1 }}",
        '{ for host in var.hosts : host.name => sensitive("sesame") }',
    ],
)
def test_a_for_each_is_not_quoted_if_its_keys_are_constant_or_it_is_long_or_secret(tmp_path, for_each):
    files = {"eip.tf": f'resource "aws_eip" "a" {{ for_each = {for_each} }}\n'}
    assert counts(hover(tmp_path, "values(aws_eip.a)[$0*].id", files)) == []


@pytest.mark.parametrize(
    "override", ['{"resource": {"aws_eip": {"a": {"count": "${var.n}"}}}}', '{"locals": {"size": "${var.n}"}}']
)
def test_an_overridden_count_is_not_quoted(tmp_path, override):
    files = {"eip.tf": 'resource "aws_eip" "a" { count = local.size }\n', "override.tf.json": override}
    assert counts(hover(tmp_path, "aws_eip.a[$0*].id", files)) == []


CREATE = "`count = local.create ? 1 : 0`"
WHERE_CREATE = ", where `local.create` is `var.n > 0`"


def eip_files(body, local="var.n > 0"):
    return {"eip.tf": f'locals {{\ncreate = {local}\n}}\nresource "aws_eip" "a" {{\n{body}\n}}\n'}


@pytest.mark.parametrize("marked", ["aws_eip.a[$0*].id", "$0one(aws_eip.a.*.id)", '$0try(aws_eip.a[0].id, "")'])
def test_the_only_local_of_a_count_is_quoted(tmp_path, marked):
    paragraphs = hover(tmp_path, marked, eip_files("count = local.create ? 1 : 0"))
    assert counts(paragraphs) == [f"`aws_eip.a` has {CREATE}{WHERE_CREATE}"]


@pytest.mark.parametrize(
    ("argument", "clause"),
    [
        ("count = local.create && var.on ? var.n : 0", WHERE_CREATE),
        ("count = local.create ? 1 : local.create == var.on ? 2 : 0", WHERE_CREATE),
        ("count = local.create ? local.size : 0", ""),
        ("enabled = !local.create", WHERE_CREATE),
        ("enabled = local.create", ", which is `var.n > 0`"),
    ],
)
def test_a_local_is_quoted_if_no_other_is_read(tmp_path, argument, clause):
    body = f"lifecycle {{ {argument} }}" if argument.startswith("enabled") else argument
    paragraphs = hover(tmp_path, "aws_eip.a[$0*].id", eip_files(body))
    assert counts(paragraphs) == [f"`aws_eip.a` has `{argument}`{clause}"]


@pytest.mark.parametrize(
    ("local", "quoted"),
    [
        ("(\n  var.on # Why.\n  && var.n > 0\n)", "var.on && var.n > 0"),
        ("local.size > 0", "local.size > 0"),
        (f"({LONG_COUNT}) == 1", f"({LONG_COUNT}) == 1"),
        (" && ".join(["var.on"] * 60), None),
        ("var.n == length(<<-END\n  text\n  END\n)", None),
        ('try(var.on, sensitive("sesame") == "")', None),
        ("var.on &&", None),
    ],
)
def test_the_local_has_the_limits_of_a_count(tmp_path, local, quoted):
    paragraphs = hover(tmp_path, "aws_eip.a[$0*].id", eip_files("count = local.create ? 1 : 0", local))
    clause = f", where `local.create` is `{quoted}`" if quoted else ""
    assert counts(paragraphs) == [f"`aws_eip.a` has {CREATE}{clause}"]


@pytest.mark.parametrize(
    ("count", "local"),
    [
        ("local.create ? 1 : 0", 'var.token == "sesame"'),
        ("local.create ? 1 : 0", 'nonsensitive(var.token == "sesame")'),
        ("local.create.on ? 1 : 0", '{ on = var.on, is_open = var.token == "sesame" }'),
    ],
)
def test_a_local_that_may_spell_out_a_secret_is_not_quoted(tmp_path, count, local):
    assert "sesame" not in "".join(hover(tmp_path, "aws_eip.a[$0*].id", eip_files(f"count = {count}", local)))


@pytest.mark.parametrize(
    "files",
    [
        {"a.tf.json": '{"locals": {"make": "${var.on}"}}'},
        {"a.tf": "locals { make = var.n > 0 }", "override.tf": "locals { make = var.on }"},
        {"a.tf": "locals { make = var.n > 0 }", "override.tf.json": '{"locals": {"make": "${var.on}"}}'},
    ],
)
def test_a_local_from_json_or_an_override_is_not_quoted(tmp_path, files):
    paragraphs = hover(tmp_path, "aws_eip.a[$0*].id", files | eip_files("count = local.make ? 1 : 0"))
    assert counts(paragraphs) == ["`aws_eip.a` has `count = local.make ? 1 : 0`"]


@pytest.mark.parametrize(("local", "clause"), [("var.n > 0", WHERE_CREATE), (f"({LONG_COUNT}) == 1", "")])
def test_the_local_of_a_for_each_is_only_quoted_if_it_is_short(tmp_path, local, clause):
    for_each = 'for_each = toset(local.create ? ["a"] : [])'
    paragraphs = hover(tmp_path, "values(aws_eip.a)[$0*].id", eip_files(for_each, local))
    assert counts(paragraphs) == [f"`aws_eip.a` has `{for_each}`{clause}"]


def test_explain_quotes_the_same_local(splat_ls):
    splat_ls.write({"main.tf": DECLARATIONS, **eip_files("count = local.create ? 1 : 0")})
    assert f"\n`aws_eip.a` has {CREATE}{WHERE_CREATE}\n" in splat_ls("explain 'aws_eip.a[*].id'").out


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
            '$0join("", aws_vpc.single[*].id)',
            ["`splat-ls fix` leaves this old idiom as it is, because `aws_vpc.single` has no `count`"],
        ),
        ("(aws_vpc.a[$0*].id)[0]", ["This is an old idiom. Its modern form is `aws_vpc.a[0].id`"]),
        ("(aws_vpc.a[$0*].tags)[0].Name", ["This is an old idiom. Its modern form is `aws_vpc.a[0].tags.Name`"]),
        ("(aws_subnet.many[$0*].id)[0]", []),
        ("(aws_subnet.many[*].tags)[$00].Name", []),
        ("$0element(aws_subnet.many[*].id, var.n)", []),
        ('$0join(",", aws_subnet.many[*].id)', []),
        ('join("", aws_vpc.a[$0*].id)', []),
    ],
)
def test_the_function_of_an_idiom_gives_its_modern_form_or_the_reason(tmp_path, marked, notes):
    assert [paragraph for paragraph in hover(tmp_path, marked) if "idiom" in paragraph] == notes


def test_the_note_notices_a_new_declaration(tmp_path):
    write(tmp_path, {"declarations.tf": DECLARATIONS})
    editor = Editor(tmp_path)
    file = editor.open("main.tf", 'output "x" { value = concat(aws_vpc.a[*].id, [var.id])[0] }\n')
    request = {"textDocument": {"uri": file.uri}, "position": {"line": 0, "character": 22}}
    assert "it reads `var.id`" in editor.ask("textDocument/hover", request)["contents"]["value"]
    editor.open("variables.tf", 'variable "id" { type = string }\n')
    assert "Its modern form" in editor.ask("textDocument/hover", request)["contents"]["value"]


@pytest.mark.parametrize("code", ['join("", aws_vpc.a[*].id)', 'concat(aws_vpc.a[*].id, [""])[0]'])
def test_explain_prints_the_same_notes(splat_ls, code):
    splat_ls.write({"main.tf": DECLARATIONS})
    assert f"{COUNT_OF_A}\n{MODERN}\n" in splat_ls(f"explain '{code}'").out
