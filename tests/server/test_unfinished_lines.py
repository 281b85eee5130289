"""Next to a half-typed line, the other lines keep their features, and nothing false is reported."""

import os
import random
import re

import pytest

from splat_ls.base.span import Span, TextEdit
from splat_ls.hcl.syntax.tree import Tree
from tests.support.editor import LITERALS, Editor
from tests.support.findings import check, codes
from tests.support.trees import sections

DECLARATIONS = """terraform {}
variable "hosts" { type = list(object({ id = string, zone = string })) }
variable "by_name" { type = map(object({ id = string })) }
variable "on" { default = false }
resource "terraform_data" "web" { count = 2 }
resource "terraform_data" "nat" { count = var.on ? 1 : 0 }
"""
PORTS = 'variable "ports" {\n  type = list(object({ number = number }))\n  default = null\n}\n'


def module(*values):
    """Returns a module with the locals `v0`, `v1` and so on. The first starts in line 8."""
    lines = "".join(f"\nv{number} = {value}" for number, value in enumerate(values))
    return DECLARATIONS + "locals {" + lines.replace("\n", "\n  ") + "\n}\n"


def hover(file, word):
    return file.ask("hover", file.text.rindex(word))["contents"]["value"]


@pytest.mark.parametrize(
    "value",
    [
        "{\n  b =\n  a = @\n}",
        "[\n  var.,\n  @,\n]",
        "concat(\n  var.,\n  @,\n)",
        "[\n  for h in @ :\n  h.\n]",
        "concat(var.hosts[*], @, var.)",
    ],
)
@pytest.mark.parametrize(
    ("wrong", "right"),
    [
        ("var.by_name[*].id", "values(var.by_name)[*].id"),
        ("var.hosts.*.id", "var.hosts[*].id"),
        ("var.hosts.[*].id", "var.hosts[*].id"),
        ("var.hosts[*].zoen", "var.hosts[*].zone"),
        ("var.hsots", "var.hosts"),
    ],
)
def test_a_finding_keeps_its_quick_fix_but_no_automatic_one(tmp_path, value, wrong, right):
    file = Editor(tmp_path).open("main.tf", module(value.replace("@", wrong)))
    at = file.text.index(wrong) + len(wrong)
    assert file.after(file.actions(at)[0]) == module(value.replace("@", right))
    assert file.actions(at, only=["source.fixAll"]) == []
    assert [finding.best_fix for finding in check(file.text)] == [None, None]


@pytest.mark.parametrize(("line", "is_automatic"), [("b = 1", True), ("b =", False)])
def test_a_reader_only_fixes_an_intact_local_automatically(line, is_automatic):
    nested = f"[\n  for o in var.hosts : [for p in var.hosts : {{\n    id = p.id\n    {line}\n  }}]\n]"
    finding = check(module(nested, "[for o in local.v0 : o.id]"))[-1]
    assert finding.replacement.startswith("flatten(")
    assert bool(finding.best_fix) is is_automatic


@pytest.mark.parametrize("value", ["{", "{\n    a = {\n    b = var.hosts.*.id\n  }"])
def test_a_value_without_its_brace_does_not_take_the_later_arguments(value):
    text = DECLARATIONS + f'resource "terraform_data" "a" {{\n  for_each = {value}\n  input = each.key\n}}\n'
    error, *others = check(text)
    assert error.message == "This block isn't closed"
    assert [(other.code, other.best_fix) for other in others] == [("legacy-splat", None)] * value.count("*")


@pytest.mark.parametrize("rest", ["", "  sensitive = true\n"])
def test_a_value_without_its_last_brace_keeps_its_splats(rest):
    text = DECLARATIONS + f'output "a" {{\n  value = {{\n    ids = var.by_name[*].id\n{rest}}}\n'
    assert codes(text) == ["syntax-error", "map-splat"]


def test_a_fix_keeps_the_keys_that_a_broken_line_may_read():
    block = 'resource "terraform_data" "site" { for_each = var.by_name }\n'
    finding, _ = check(block + module("{\n  for k, v in terraform_data.site[*] :\n  k => v.\n}"))
    assert [fix.replacement for fix in finding.menu] == ["terraform_data.site"]


def test_a_splat_keeps_its_hover_and_conversion(tmp_path):
    file = Editor(tmp_path).open("main.tf", module('{\n  b = upper("a"\n  a = var.hosts[*].id\n}'))
    assert "[for o in var.hosts : o.id]" in hover(file, "*")
    converted = file.after(file.actions(file.text.index("*"))[0])
    assert converted == file.text.replace("var.hosts[*].id", "[for host in var.hosts : host.id]")


@pytest.mark.parametrize(
    "line",
    ["@ +", "var.on ? @", "length(@) > 0 ?", '"a${element(@, count.)}"', "{ for o in @ : o }", '"%{ for o in @ }a'],
)
def test_a_splat_before_the_error_in_one_line_keeps_its_features(tmp_path, line):
    file = Editor(tmp_path).open("main.tf", module(line.replace("@", "var.hosts.*.id"), "local.v0.a[3]"))
    assert sorted(file.codes) == ["legacy-splat", "syntax-error"]
    assert "[for " in hover(file, "*")
    results = [file.after(action) for action in file.actions(file.text.index("*"))]
    assert results[0] == file.text.replace(".*", "[*]")
    assert "[for host in var.hosts : host.id]" in results[-1]


@pytest.mark.parametrize("below", ["", "\n  # A comment\n  count = 1\n", "\n  lifecycle {\n  }\n"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_an_unclosed_call_keeps_its_splat_whatever_is_below(below, newline):
    text = DECLARATIONS + f'resource "terraform_data" "a" {{\n  input = join(",", var.by_name[*].id\n{below}}}\n'
    assert sorted(codes(text.replace("\n", newline))) == ["map-splat", "syntax-error"]


@pytest.mark.parametrize("before", ["[", "[" + "1, " * 60])
def test_a_fix_can_remove_the_only_splat_of_an_unfinished_line(before):
    finding, _ = check(module(before + "var.hosts[*].id[0], var."))
    assert finding.replacement == "var.hosts[0].id"


@pytest.mark.parametrize(
    "line",
    [
        "concat(var.hosts[*].id, var.hosts[*].zone)",
        "[for h in var.hosts : var.ports[*].number if var.ports != null]",
        "[for id in var.hosts[*].id : terraform_data.nat[0].id if var.on]",
        '"a${var.hosts[*].id == null ? 1 : element(var.hosts[*].id, 0)}"',
    ],
)
def test_the_beginning_of_a_working_line_only_has_a_syntax_error(line):
    for length in range(line.index("*"), len(line)):
        assert codes(PORTS + module(line[:length])) == ["syntax-error"], line[:length]


@pytest.mark.parametrize(
    "value",
    [
        "var.hosts[*].id + HOLE.",
        "var.hosts.*.id[HOLE",
        "element(var.hosts[*].id, HOLE",
        "element(concat(var.hosts[*].id, [HOLE",
        "[for h in concat(var.hosts[*], HOLE",
        "[for h in var.hosts[*] : h[HOLE",
        "flatten(var.hosts[*][HOLE",
        "var.hosts[*].id + [\n  HOLE.,\n]",
        "var.hosts[*][max(\n  HOLE.,\n)]",
        "[for h in concat(\n  HOLE.,\n  var.hosts,\n) : h.id]",
        "element(concat(var.hosts[*].id, [\n  HOLE.,\n]), 0)",
    ],
)
def test_nothing_quotes_a_hole_or_objects_to_one(tmp_path, value):
    editor = Editor(tmp_path, text_document={"codeAction": {**LITERALS, "disabledSupport": True}})
    file = editor.open("main.tf", module(value, "local.v0"))
    assert file.codes == ["syntax-error"]
    for offset in range(file.text.index("v0"), len(file.text), 2):
        assert "HOLE" not in str([file.ask("hover", offset), file.actions(offset, only=["quickfix", "refactor"])])


def test_the_body_of_a_loop_with_a_broken_source_keeps_its_splat_findings():
    text = module("[for h in var. : {\n  a = var.by_name[*].id\n  b = h.nics.*.ip\n  c = var.hosts[*].zoen\n}]")
    assert codes(text) == ["syntax-error", "map-splat", "legacy-splat", "unknown-attribute"]


@pytest.mark.parametrize(
    ("source", "body"),
    [("var.on ? var.hosts : []", "terraform_data.nat[0].id"), ("range(0)", "terraform_data.web[4].id")],
)
def test_a_broken_source_may_be_empty(source, body):
    assert codes(module(f"[\n  for h in {source} :\n  {body}\n]")) == []
    for length in range(len(source) + 1):
        assert codes(module(f"[\n  for h in {source[:length]}\n  {body}\n]")) == ["syntax-error"]


@pytest.mark.parametrize("separator", ["\n  ", " "])
@pytest.mark.parametrize("condition", ["if", "if h.", 'if h.id == "a', "if can(h.id"])
def test_the_body_of_a_loop_with_a_broken_condition_keeps_its_splats(tmp_path, separator, condition):
    body = "{\n    a = var.by_name[*].id\n    b = var.hosts[*].id\n  }"
    file = Editor(tmp_path).open("main.tf", module(f"[\n  for h in var.hosts : {body}{separator}{condition}\n]"))
    assert file.codes == ["map-splat", "syntax-error"]
    assert "[for o in var.hosts : o.id]" in hover(file, "*")


@pytest.mark.parametrize(
    ("source", "body", "condition"),
    [
        ("var.hosts", "terraform_data.nat[0].id", "var.on"),
        ("var.hosts", "var.ports[*].number", "var.ports != null"),
        ("[{ nics = [{ ip = 1 }] }, {}]", "h.nics[*].ip", "can(h.nics)"),
    ],
)
def test_a_broken_condition_may_guard_the_body(source, body, condition):
    loop = f"[\n  for h in {source} :\n  {body}\n  if {condition}"
    assert codes(PORTS + module(f"{loop}\n]")) == []
    assert codes(PORTS + module(f"{loop} &&\n]")) == ["syntax-error"]


@pytest.mark.parametrize(
    ("loop", "sentence"),
    [
        ("h in var.hosts : h.id", "A list with the `id` of each element of `var.hosts`, unless it's filtered out"),
        ("h in var.hosts : h", "A list with only the elements of `var.hosts` that pass the filter"),
        (
            "h in [{ a = 1 }, {}] : h.a",
            "A list with the `a` of each element of `[{ a = 1 }, {}]`, unless it's filtered out",
        ),
    ],
)
def test_the_hover_of_a_loop_does_not_guess_its_broken_condition(tmp_path, loop, sentence):
    file = Editor(tmp_path).open("main.tf", module(f"[\n  for {loop}\n  if can(h.\n]"))
    assert hover(file, "for ").partition("\n")[0] == sentence


@pytest.mark.parametrize(("condition", "may_fail"), [("var.on", True), ("var.ports !=", False)])
def test_a_hover_does_not_warn_of_a_null_that_a_broken_condition_may_rule_out(tmp_path, condition, may_fail):
    loop = f"[\n  for h in var.hosts : var.ports[*].number\n  if {condition}\n]"
    file = Editor(tmp_path).open("main.tf", PORTS + module(loop))
    assert ("Fails when" in hover(file, "*")) is may_fail


@pytest.mark.parametrize("rest", ["\n  h.id", " : h.id\n  if h."])
def test_a_loop_with_a_broken_source_or_condition_is_not_converted(tmp_path, rest):
    file = Editor(tmp_path).open("main.tf", module(f"[\n  for h in var.hosts{rest}\n]"))
    assert file.actions(file.text.index("for h"), only=["refactor"]) == []


def test_readers_know_the_intact_entries_and_allow_others():
    text = module("{\n  hosts = var.hosts\n  na\n}", "local.v0.hosts[*].zoen", "local.v0.name")
    assert codes(text) == ["syntax-error", "unknown-attribute"]


def test_a_hover_names_the_broken_line(tmp_path):
    text = module(
        "{\n  first =\n  a = 1\n  second =\n}", "[for third in\n  x y\n]", "[\n  for h in var.hosts :\n  h.\n]"
    )
    file = Editor(tmp_path).open("main.tf", text)
    for word, line in [("first", 9), ("second", 11), ("third", 14)]:
        assert hover(file, word) == f"Line {line} doesn't parse, so this code isn't checked"
    assert "zone = string" in hover(file, "h in")


def test_a_hover_names_the_last_line_of_an_entry_that_ends_too_early(tmp_path):
    file = Editor(tmp_path).open("main.tf", module("[\n  var.on ?\n  var.hosts :\n]"))
    assert hover(file, "var.on") == "Line 10 doesn't parse, so this code isn't checked"


@pytest.mark.parametrize(
    "value",
    [
        '[\n  for h in var.hosts : h\n  if h.id == sensitive("hunter2"\n]',
        '[\n  sensitive("hunter2",\n  var.on\n]',
        '[\n  for h in var.hosts :\n  sensitive("hunter2"\n]',
        '[\n  for h in sensitive(["hunter2"] :\n  h\n]',
        'sensitive({\n  hunter2 = "hunter2"\n  b =\n})',
        "{\n  a = var.key\n  (var.key) = 1\n  b =\n}",
        "[for k in [var.key] : {\n  a = k\n  b =\n}]",
    ],
)
def test_no_secret_shows(tmp_path, value):
    text = 'variable "key" {\n  sensitive = true\n  default = "hunter2"\n}\n' + module(value, "upper(local.v0)")
    file = Editor(tmp_path).open("main.tf", text)
    hovers = [file.ask("hover", offset) for offset in range(text.index("v0"), len(text))]
    assert "Type" in str(hovers)
    assert "hunter2" not in str([hovers, file.findings])


WORKING = module(
    '{\n  ids = var.hosts[*].id\n  tags = {\n    name = "a-${upper("b")}"\n  }\n  port = 80\n}',
    "[local.v0.ids[0], local.v0.tags.name, local.v0.port + 1]",
    '[\n  { id = "a" },\n  { name = "b" },\n]',
    "[\n  for o in local.v2 : o.id\n  if can(o.id)\n]",
    '[\n  "a",\n  var.on ? terraform_data.nat[0].id : null,\n  [2],\n]',
    "local.v4[2][0]",
    'format(\n  "%s-%s",\n  upper("a"),\n  local.v2[1].name,\n)',
    "try(\n  local.v2[*].id,\n  [],\n)",
    "can(\n  terraform_data.web[4].id\n) ? terraform_data.web[4].id : null",
    "{\n  for host in var.hosts :\n  host.id => {\n    zone = host.zone\n  }\n}",
    "values(local.v9)[*].zone",
    "flatten([\n  for host in var.hosts :\n  [host.id, host.zone]\n])",
)


@pytest.mark.parametrize("line", list(re.finditer(r"(?<=\n {4}).+", WORKING)), ids=lambda line: line[0].strip())
def test_breaking_a_line_of_a_working_module_only_adds_a_syntax_error(line):
    assert codes(WORKING) == []
    chance = random.Random(f"{os.environ.get('SPLAT_LS_SEED', '0')} {line.start()}")
    broken_states = 0
    for typed in ["", "", "", "", *'.(["=?']:
        at = chance.randrange(line.end() - len(line[0].lstrip()), line.end())
        tree = Tree.of(WORKING).edited(TextEdit(Span(at, chance.choice([at, at + 1, line.end()])), typed))
        assert sections(tree) == sections(Tree.of(tree.text))
        # Skip a state that still parses, because it may have a real mistake.
        if tree.attribute_at(line.start() - len("\n    "))[1].attribute.value is None:
            broken_states += 1
            assert set(codes(tree.text)) == {"syntax-error"}, tree.text
    assert broken_states


def test_no_title_mentions_the_code_that_recovery_makes_up(tmp_path):
    file = Editor(tmp_path).open("main.tf", module('join(",", var.hosts[*].id'))
    assert [action["title"] for action in file.actions(file.text.index("*"))] == ["Convert to a `for` expression"]


@pytest.mark.parametrize(
    ("value", "word"),
    [
        ("flatten(var.hosts[*].id", "flatten"),
        ("var.hosts[*].id[0", "*"),
        ("[for h in var.hosts[*] : h.", "for h"),
        ("{ for k, v in var.hosts[*] ", "for k"),
        ("{ for k, v in var.hosts[*] ", "v in"),
    ],
)
def test_a_hover_on_the_unfinished_part_of_a_line_names_the_line(tmp_path, value, word):
    file = Editor(tmp_path).open("main.tf", module(value))
    assert hover(file, word) == "Line 8 doesn't parse, so this code isn't checked"


def test_a_hover_on_an_unfinished_call_names_the_line_of_its_error(tmp_path):
    file = Editor(tmp_path).open("main.tf", module("concat(var.hosts[*].id,\n  var.hosts[*].zone,\n  var.)"))
    assert hover(file, "concat") == "Line 10 doesn't parse, so this code isn't checked"
