"""An example that's pasted outside of any block has its finding, hover and actions in editors."""

import pytest

from tests.support.editor import Editor
from tests.support.findings import codes

MAP = 'variable "by_name" { type = map(object({ id = string })) }\n'
HOSTS = 'variable "hosts" { type = list(object({ nics = list(object({ ip = string })) })) }\n'


@pytest.mark.parametrize("name", ["main.tf", "untitled:Untitled-1"])
@pytest.mark.parametrize("line", ["@", "ids = @\n", "# 😀\r\n  @\r\n"])
@pytest.mark.parametrize(
    ("above", "wrong", "code", "right"),
    [
        ("", "var.list.*.id", "legacy-splat", "var.list[*].id"),
        ("", "var.list.*.id[0]", "legacy-splat-index", "(var.list[*].id)[0]"),
        (HOSTS, "var.hosts.*.nics[0].ip", "splat-index", "var.hosts[*].nics[0].ip"),
        ("", 'var.list.*.tags["a"]', "splat-index", 'var.list[*].tags["a"]'),
        ("", "var.list.[*].id", "invalid-splat", "var.list[*].id"),
        (MAP, "var.by_name[*].id", "map-splat", "values(var.by_name)[*].id"),
    ],
)
def test_a_finding_has_a_quick_fix_but_no_automatic_one(tmp_path, name, line, above, wrong, code, right):
    file = Editor(tmp_path).open(name, above + line.replace("@", wrong))
    at = file.text.index("*")
    assert sorted(file.codes) == [code, "syntax-error"]
    assert "`locals {" in file.findings[file.codes.index("syntax-error")]["message"]
    assert file.after(file.actions(at)[0]) == above + line.replace("@", right)
    assert file.actions(at, only=["source.fixAll"]) == []


@pytest.mark.parametrize(
    ("pasted", "other_form"),
    [("x[*].id", "[for o in x : o.id]"), ("[\n  for o in x : o.id\n]", "x[*].id"), ("x == null ? [] : [x]", "x[*]")],
)
def test_a_paste_into_an_empty_buffer_has_a_hover_and_a_conversion(tmp_path, pasted, other_form):
    file = Editor(tmp_path).open("untitled:Untitled-1", "")
    file.edit((0, 0, pasted))
    assert other_form in file.ask("hover", 0)["contents"]["value"]
    assert file.after(file.actions(0)[0]) == other_form


def test_other_rules_are_left_out(tmp_path):
    file = Editor(tmp_path).open("main.tf", "terraform {}\n" + MAP + "upper(values(var.by_name)[*].di, var.other)")
    assert file.codes == ["syntax-error"]


@pytest.mark.parametrize("rest", ["}\n", "  lifecycle {\n  }\n}\n"])
def test_the_rest_of_a_broken_block_is_no_example(tmp_path, rest):
    file = Editor(tmp_path).open("main.tf", f'resource "a_b" "c"\n  input = x.*.id\n{rest}')
    assert file.codes == ["syntax-error"]


def test_a_paste_does_not_take_the_finding_of_a_block(tmp_path):
    variable = 'variable "m" { default = { a = { id = 1 } } }\n'
    file = Editor(tmp_path).open("main.tf", variable + "var.m[*].id\nlocals { a = var.m[*].id }\n")
    assert file.codes.count("map-splat") == 2


def test_check_does_not_read_pasted_code():
    assert codes("ids = var.list.*.id\n") == ["syntax-error"]
