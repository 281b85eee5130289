"""The `for` of a splat that has a mistake: as its meaning in the hover, or as its repair."""

import pytest

from tests.support.editor import Editor
from tests.support.terraform import json_values

VARIABLES = """
variable "hosts" {
  type    = list(object({ name = string, disk = optional(object({ size = number })) }))
  default = [{ name = "a" }, { name = "b", disk = { size = 20 } }]
}
variable "sites" { default = { a = { id = "1" } } }
variable "tags" {
  type    = map(list(string))
  default = { a = ["1"] }
}
"""
SIZES = "[for o in var.hosts : o.disk == null ? [] : [o.disk.size]]"
REASON = "only some elements have `disk`, so the results have different types"
MEANINGS = {
    "var.hosts[*].mail": "[for o in var.hosts : o.mail]",
    "var.hosts[*].name[0]": "[for o in var.hosts : o.name[0]]",
    "var.sites[*].mail": "var.sites == null ? [] : [var.sites.mail]",
    "var.tags.*[0]": "(var.tags == null ? [] : [var.tags])[0]",
}
REPAIRS = {
    "var.hosts[*].disk[*].size": SIZES,
    "var.hosts[*].disk.*.size": SIZES,
    "flatten(var.hosts[*].disk[*].size)": f"flatten({SIZES})",
    "(var.hosts[*].disk[*].size)[1]": f"({SIZES})[1]",
}


def module(expression):
    return f"{VARIABLES}locals {{ x = {expression} }}\n"


def hover(file):
    return file.ask("hover", file.text.index("*"))["contents"]["value"].split("\n\n")


def quick_fixes(file):
    found = file.actions(file.span(file.findings[-1]["range"]).start, only=["quickfix"])
    return [action for action in found if action["title"].startswith("Use")]


@pytest.mark.parametrize(("splat", "meaning"), MEANINGS.items())
def test_the_hover_shows_what_a_mistake_means(tmp_path, splat, meaning):
    sentence, code, *_ = hover(Editor(tmp_path, hover_format="plaintext").open("main.tf", module(splat)))
    assert sentence.endswith(". It means:")
    assert code == meaning


@pytest.mark.parametrize(("splat", "repair"), REPAIRS.items())
def test_a_splat_with_mixed_results_becomes_a_loop(tmp_path, splat, repair):
    file = Editor(tmp_path, hover_format="plaintext").open("main.tf", module(splat))
    assert hover(file) == [f"With the default of `var.hosts`, {REASON}. Probably meant:", SIZES]
    assert file.after(quick_fixes(file)[0]) == module(repair)


def test_a_loop_that_does_not_fit_its_place_is_no_advice(tmp_path):
    file = Editor(tmp_path, hover_format="plaintext").open("main.tf", module('join(",", var.hosts[*].disk[*].size)'))
    assert SIZES not in hover(file)
    assert [action["title"] for action in quick_fixes(file)] == [f"Use `{SIZES}` (needs a second fix)"]


def test_a_loop_says_if_it_may_change_a_result(tmp_path):
    """The splat works if every host has a disk. It then gives tuples, but the loop's null checks give lists."""
    expression = "contains(var.hosts[*].disk[*].size, [20])"
    file = Editor(tmp_path, hover_format="plaintext").open("main.tf", module(expression))
    assert SIZES not in hover(file)
    assert [action["title"] for action in quick_fixes(file)] == [f"Use `{SIZES}` (may change the result of `contains`)"]


def test_an_address_means_no_loop(tmp_path):
    text = 'resource "terraform_data" "a" {\n  lifecycle { ignore_changes = [input[*].size] }\n}\n'
    file = Editor(tmp_path, hover_format="plaintext").open("main.tf", text)
    assert hover(file) == ["Fails: `ignore_changes` takes no splats"]


def test_mixed_results_in_one_environment(tmp_path):
    (tmp_path / "dev.tfvars").write_text('hosts = [{ name = "a" }]')
    (tmp_path / "prod.tfvars").write_text('hosts = [{ name = "a" }, { name = "b", disk = { size = 1 } }]')
    file = Editor(tmp_path, hover_format="plaintext").open("main.tf", module("var.hosts[*].disk[*].size"))
    assert hover(file) == [f"With `prod.tfvars`, {REASON}. Probably meant:", SIZES]
    assert [file.after(action) for action in quick_fixes(file)] == [module(SIZES)]


@pytest.mark.engine
def test_the_engine_agrees(tmp_path):
    expressions = [*MEANINGS, *MEANINGS.values(), *REPAIRS, *REPAIRS.values()]
    values = json_values(tmp_path, expressions, {"main.tf": VARIABLES})
    assert [values[splat] for splat in MEANINGS] == [values[meaning] for meaning in MEANINGS.values()]
    assert {values[splat] for splat in REPAIRS} == {None}
    assert {values[repair] for repair in REPAIRS.values()} == {"[[],[20]]", "[20]"}
