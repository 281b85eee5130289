""" "Convert old idioms in this file" makes the edits of `fix --unsafe --select legacy-idiom`."""

from pathlib import Path

import pytest

from tests.server.reference_updates import AUTOMATIC, RESOLVING
from tests.support.editor import Editor
from tests.support.terraform import write

TEXT = """variable "on" { default = true }
resource "aws_vpc" "a" { count = var.on ? 1 : 0 }
resource "aws_subnet" "two" { count = 2 }
locals {
  first   = ["größe 🙂", join("", aws_vpc.a.*.id)]
  second  = element(concat(aws_vpc.a[*].arn, [""]), 0)
  third   = concat(aws_vpc.a[*].cidr_block, [""])[0]
  ignored = join("-", aws_vpc.a[*].id) # splat-ls: ignore[legacy-idiom]
  noted   = join("+", /* Only one. */ aws_vpc.a[*].id)
  waits   = element(aws_subnet.two[*].id, 0)
}
"""
TITLE = "Convert old idioms in this file"
WITH_WARNING = f"{TITLE} (a `count` that reads the result may fail)"
RULE_ON = {"rules": {"legacy-idiom": "warning"}}


def action_for_file(file, cursor='join("",', **context):
    actions = file.actions(file.text.index(cursor), **context)
    return next((action for action in actions if action["title"].startswith(TITLE)), None)


def after_the_command(splat_ls, text):
    return splat_ls("fix --unsafe --select legacy-idiom -", text).out


@pytest.mark.parametrize("options", [None, RULE_ON, {"rules": {"legacy-idiom": "off"}}])
@pytest.mark.parametrize("trigger", [1, AUTOMATIC])
def test_the_edits_are_those_of_the_command(splat_ls, tmp_path, options, trigger):
    file = Editor(tmp_path, options=options).open("main.tf", TEXT)
    action = action_for_file(file, triggerKind=trigger)
    assert (action["title"], action["kind"]) == (WITH_WARNING, "refactor.rewrite")
    assert file.after(action) == after_the_command(splat_ls, TEXT)
    assert file.after(action).count("try(") == 3


def test_an_editor_that_can_resolve_gets_the_edits_for_the_latest_text(splat_ls, tmp_path):
    editor = Editor(tmp_path, text_document=RESOLVING)
    file = editor.open("main.tf", TEXT)
    offered = action_for_file(file)
    assert "edit" not in offered
    file.replace("  second ", "  added = 1\n  second ")
    assert file.after(editor.ask("codeAction/resolve", offered)) == after_the_command(splat_ls, file.text)


@pytest.mark.parametrize("cursor", ["ignored =", 'join("-"', 'join("+"', "element(aws_subnet", "second"])
def test_it_is_only_offered_on_an_idiom_that_it_converts(tmp_path, cursor):
    assert action_for_file(Editor(tmp_path).open("main.tf", TEXT), cursor) is None


def test_it_needs_two_idioms_and_follows_edits_of_other_files(tmp_path):
    editor = Editor(tmp_path)
    other = editor.open("other.tf", 'resource "aws_eip" "a" { count = 1 }\n')
    file = editor.open("main.tf", TEXT)
    assert file.after(action_for_file(file)).count("try(") == 3
    other.replace("1", "local.second != null ? 1 : 0")
    assert file.after(action_for_file(file)).count("try(") == 2
    other.replace("null", "local.third")
    assert action_for_file(file) is None
    other.replace("local.second != local.third", "true")
    assert file.after(action_for_file(file)).count("try(") == 3


def test_the_title_only_has_a_warning_if_the_action_writes_try(tmp_path):
    text = """variable "on" { type = bool }
resource "aws_vpc" "a" { count = var.on ? 1 : 0 }
resource "aws_subnet" "a" {
  count  = var.on ? 1 : 0
  vpc_id = join("", aws_vpc.a[*].id)
  tags   = { Vpc = join("", aws_vpc.a[*].arn) }
}
# The end.
"""
    file = Editor(tmp_path).open("main.tf", text)
    assert action_for_file(file)["title"] == TITLE
    file.replace("# The end.", 'output "id" { value = join("", aws_vpc.a[*].id) }')
    assert action_for_file(file)["title"] == WITH_WARNING


def test_a_file_that_another_module_shares_is_not_converted(tmp_path):
    write(tmp_path, {"shared/main.tf": TEXT, "app/other.tf": ""})
    (tmp_path / "app/main.tf").symlink_to(Path("../shared/main.tf"))
    assert action_for_file(Editor(tmp_path).open("app/main.tf", TEXT)) is None


def test_fix_all_converts_no_idiom_even_if_the_rule_is_on(tmp_path):
    file = Editor(tmp_path, options=RULE_ON).open("main.tf", TEXT)
    assert file.codes.count("legacy-idiom") == 3
    (action,) = file.actions(0, only=["source.fixAll"])
    assert file.after(action) == TEXT.replace(".*.", "[*].")
