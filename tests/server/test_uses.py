"""Each use of a cause that needs its own edit gets an underline, with its own message and fixes."""

import subprocess

import pytest

from splat_ls.rules import RULES
from tests.server.reference_updates import AUTOMATIC
from tests.support.editor import Editor, checked, opened
from tests.support.folders import write
from tests.support.recorder import Recorder

SWITCH = 'variable "on" { default = false }\nresource "terraform_data" "x" { count = var.on ? 1 : 0 }\n'
ID = "terraform_data.x[0].id"
OUTPUT = "terraform_data.x[0].output"
TWO_USES = f'{SWITCH}output "a" {{ value = {ID} }}\noutput "b" {{ value = [{ID}] }}\n'
IGNORE = "Ignore `fails-by-default` here and at its other uses"
ONE_REPAIR = """\
variable "apps" { type = list(object({ ports = list(object({ number = number })) })) }
locals { ports = [for app in var.apps : app.ports] }
output "a" { value = [for port in local.ports : port.number] }
output "b" { value = [for port in local.ports : port.number] }
"""


def many_uses(count):
    return SWITCH + "".join(f'output "o{number}" {{ value = {ID} }}\n' for number in range(count))


def underlines(file):
    return [file.text[file.span(finding["range"])] for finding in file.findings]


def titles(actions):
    return [action["title"] for action in actions]


def actions_in(editor, file, range_):
    params = {"textDocument": {"uri": file.uri}, "range": range_, "context": {"diagnostics": [], "only": ["quickfix"]}}
    return editor.ask("textDocument/codeAction", params)


# -------------------------------------------------------------------------------------- underlines


def test_each_use_has_its_own_advice(tmp_path):
    file = Editor(tmp_path).open("main.tf", TWO_USES)
    first, second = (finding["message"] for finding in file.findings)
    assert first == "Fails when `var.on` is false: use `one(terraform_data.x[*].id)` (null while off)"
    assert second == "Fails when `var.on` is false: use `terraform_data.x[*].id` without the brackets (empty while off)"


def test_the_command_line_still_has_one_finding(splat_ls):
    splat_ls.write({"main.tf": TWO_USES})
    assert splat_ls("check --statistics").out.startswith("1  fails-by-default\n")


def test_the_underlines_follow_an_edit_between_them(tmp_path):
    file = Editor(tmp_path).open("main.tf", TWO_USES)
    before = underlines(file)
    file.replace('output "b"', '\n/* 😀 */ output "b"')
    assert underlines(file) == before == [ID, ID]


def test_a_cause_that_one_edit_repairs_has_one_underline(tmp_path):
    file = Editor(tmp_path).open("main.tf", ONE_REPAIR)
    assert file.codes == ["missing-splat"]


def test_a_cause_in_a_child_module_has_one_underline(tmp_path):
    child = 'resource "terraform_data" "x" { for_each = { a = 1 } }\noutput "all" { value = terraform_data.x[*] }\n'
    write(tmp_path, {"child/main.tf": child})
    uses = 'output "a" { value = module.m.all[0].id }\noutput "b" { value = module.m.all[0].id }\n'
    file = Editor(tmp_path).open("main.tf", f'module "m" {{ source = "./child" }}\n{uses}')
    (finding,) = file.findings
    assert finding["relatedInformation"][-1]["message"] == "This finding also applies here"


# ----------------------------------------------------------------------------------------- actions


@pytest.mark.parametrize("context", [{}, {"only": ["quickfix"]}, {"triggerKind": AUTOMATIC}])
def test_the_fix_of_a_later_use_only_edits_that_use(tmp_path, context):
    file = Editor(tmp_path).open("main.tf", TWO_USES)
    fix, *_ = file.actions(file.text.rindex(ID), **context)
    assert file.after(fix) == TWO_USES.replace(f"[{ID}]", "terraform_data.x[*].id")
    assert fix["diagnostics"] == file.findings[1:]


def test_the_first_use_still_fixes_all(tmp_path):
    file = Editor(tmp_path).open("main.tf", TWO_USES)
    fix, *_ = file.actions(file.text.index(ID))
    assert fix["title"] == "Use `one(terraform_data.x[*].id)` (fixes 2 uses; empty while off; null while off)"
    assert "[0]" not in file.after(fix)


def test_a_later_use_has_the_menu_that_it_would_have_alone(tmp_path):
    menus = []
    last = 'output "last" { value = element(terraform_data.x[*].id, 0) }\n'
    for count in (0, 2):
        file = Editor(tmp_path).open("main.tf", many_uses(count) + last)
        actions = file.actions(file.text.rindex("*"), triggerKind=AUTOMATIC)
        menus.append([title for title in titles(actions) if title.startswith("Use")])
    alone, later = menus
    assert len(alone) > 1
    assert later == alone


def test_the_line_of_a_later_use_has_its_menu(tmp_path):
    file = Editor(tmp_path).open("main.tf", TWO_USES)
    assert titles(file.actions(file.text.index('output "b"'))) == titles(file.actions(file.text.rindex(ID)))


def test_a_light_bulb_at_a_later_use_only_validates_that_use(tmp_path, monkeypatch):
    recorder = Recorder()
    monkeypatch.setattr("splat_ls.server.file.RULES", [*RULES, recorder])
    file = Editor(tmp_path).open("main.tf", many_uses(3) + f'output "last" {{ value = {OUTPUT} }}\n')
    recorder.checked.clear()
    assert IGNORE in titles(file.actions(file.text.index(OUTPUT), triggerKind=AUTOMATIC))
    assert recorder.checked
    assert all(".output" in attribute for attribute in recorder.checked)


@pytest.mark.parametrize("first_output", ['output "o0"', 'output "o1"'])
def test_a_selection_gets_one_use_of_a_cause(tmp_path, first_output):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", many_uses(10))
    start = file.text.index(first_output)
    selected = actions_in(editor, file, file.range(start, len(file.text)))
    assert selected == file.actions(file.text.index(ID, start), only=["quickfix"])


def test_a_selection_is_ignored_at_its_first_underline(tmp_path):
    editor = Editor(tmp_path)
    other_switch = SWITCH.replace('"on"', '"logs"').replace("var.on", "var.logs").replace('"x"', '"y"')
    outputs = f'output "y" {{ value = terraform_data.y[0].id }}\noutput "x" {{ value = {ID} }}\n'
    file = editor.open("main.tf", other_switch + many_uses(1) + outputs)
    ignore = actions_in(editor, file, file.range(file.text.index('output "y"'), len(file.text)))[-1]
    assert "y[0].id } # splat-ls: ignore" in file.after(ignore)


def test_a_request_for_one_underline_gets_no_other_use_on_its_line(tmp_path):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", f'{SWITCH}output "a" {{ value = {{ id = {ID}, output = {OUTPUT} }} }}\n')
    second = file.findings[1]
    actions = actions_in(editor, file, second["range"])
    assert actions
    assert all(action["diagnostics"] == [second] for action in actions)


def test_no_fix_of_a_later_use_is_preferred_in_a_linked_file(tmp_path):
    declaration, outputs = TWO_USES.split("output", maxsplit=1)
    write(tmp_path, {"a/main.tf": declaration, "a/outputs.tf": f"output{outputs}", "b/main.tf": ""})
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)

    def is_preferred():
        file = Editor(tmp_path).open("a/outputs.tf", f"output{outputs}")
        fix, *_ = file.actions(file.text.rindex(ID))
        return fix.get("isPreferred", False)

    assert is_preferred()
    (tmp_path / "b/outputs.tf").symlink_to(tmp_path / "a/outputs.tf")
    assert not is_preferred()


# ------------------------------------------------------------------------------------------ ignore


@pytest.mark.parametrize("find", [str.index, str.rindex])
def test_ignoring_any_use_hides_all(tmp_path, find):
    file = Editor(tmp_path).open("main.tf", TWO_USES)
    at = find(file.text, ID)
    ignore = file.actions(at, only=["quickfix"])[-1]
    assert ignore["title"] == IGNORE
    ignored = file.after(ignore)
    assert "# splat-ls: ignore[fails-by-default]" in ignored[at:].partition("\n")[0]
    file.replace(TWO_USES, ignored)
    assert file.codes == []


def test_a_single_use_is_ignored_on_its_line(tmp_path):
    file = Editor(tmp_path).open("main.tf", many_uses(1))
    assert titles(file.actions(file.text.index(ID)))[-1] == "Ignore `fails-by-default` on this line"


def test_a_warning_is_not_ignored_if_another_use_is_an_error(tmp_path):
    text = 'variable "ids" {\n  type = list(string)\n  default = null\n}\n'
    text += 'output "a" { value = var.ids[*] }\noutput "b" { value = length(var.ids) }\n'
    file = Editor(tmp_path, options={"rules": {"nullable-list-splat": "error"}}).open("main.tf", text)
    assert [finding["severity"] for finding in file.findings] == [1, 2]
    assert titles(file.actions(file.text.rindex("var.ids"))) == ["Use `coalesce(var.ids, [])`"]


# ------------------------------------------------------------------------------------------ typing


@pytest.mark.parametrize(
    "uses",
    [
        f"locals {{\n  old = {ID}\n  new = TODO\n}}\n",
        f"locals {{\n  new = TODO\n  old = {ID}\n}}\n",
        f"locals {{\n  both = {{\n    old = {ID}\n    new = TODO\n  }}\n}}\n",
        f"locals {{\n  both = {{\n    new = TODO\n    old = {ID}\n  }}\n}}\n",
    ],
    ids=["below", "above", "below in one attribute", "above in one attribute"],
)
async def test_a_new_use_waits_for_the_end_of_typing(editor, uses):
    file = await opened(editor, SWITCH + uses.replace("TODO", "null"))
    file.replace("null", OUTPUT)
    await checked(editor, file)
    assert underlines(file) == [ID]
    file.save()
    await editor.until(lambda: sorted(underlines(file)) == [ID, OUTPUT])


async def test_a_pause_shows_a_new_use(editor, monkeypatch):
    # Let the check come before the pause, so that the use is held back first.
    monkeypatch.setattr("splat_ls.server.publisher.pause_seconds", lambda _delay: 0.3)
    file = await opened(editor, f"{SWITCH}locals {{\n  old = {ID}\n  new = null\n}}\n")
    file.replace("null", OUTPUT)
    await editor.until(lambda: underlines(file) == [ID, OUTPUT])


@pytest.mark.parametrize("others", [[], [OUTPUT]])
async def test_an_old_use_stays_if_one_edit_replaces_it(editor, others):
    file = await opened(editor, f"{SWITCH}locals {{\n  old = [{', '.join([ID, *others])}]\n}}\n")
    file.replace(ID, f"upper({ID})")
    await checked(editor, file)
    assert underlines(file) == [ID, *others]


async def test_a_single_underline_moves_to_the_next_use_at_once(editor):
    file = await opened(editor, ONE_REPAIR)
    file.replace("port.number", "port")
    assert await checked(editor, file) == ["missing-splat"]
    assert file.findings[0]["range"]["start"]["line"] == 3


async def test_an_old_use_stays_while_the_author_types_before_it(editor):
    file = await opened(editor, TWO_USES)
    at = file.text.rindex(ID)
    file.edit((at, at, '"a", '))
    await checked(editor, file)
    assert underlines(file) == [ID, ID]


async def test_an_old_use_stays_if_a_new_use_fails_in_another_environment(editor, tmp_path):
    variable = 'variable "zones" { type = list(object({ name = optional(string) })) }\n'
    write(tmp_path, {"dev.tfvars": "zones = [{}, {}]\n", "prod.tfvars": 'zones = [{ name = "a" }, {}]\n'})
    file = await opened(editor, f"{variable}locals {{\n  old = upper(var.zones[0].name)\n  new = null\n}}\n")
    file.replace("null", "upper(var.zones[1].name)")
    await checked(editor, file)
    assert underlines(file) == ["var.zones[0].name"]


def test_each_fix_of_a_cause_writes_its_own_code_at_all_uses(tmp_path):
    variable = 'variable "site" {\n  type    = object({ name = string, port = number })\n  default = null\n}\n'
    blocks = "".join(f'resource "terraform_data" "{name}" {{ count = length(var.site) }}\n' for name in "ab")
    file = Editor(tmp_path).open("main.tf", variable + blocks)
    splat, merge, *_ = file.actions(file.text.index("var.site"))
    assert file.after(splat) == variable + blocks.replace("var.site", "var.site[*]")
    assert file.after(merge) == variable + blocks.replace("var.site", "merge(var.site, {})")
