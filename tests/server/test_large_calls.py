"""Directly after an edit of a module call, code actions don't wait for the call's findings, unless a menu is empty."""

from __future__ import annotations

from cProfile import Profile

import pytest

from splat_ls.rules import RULES
from splat_ls.runner.calls.call_path import CallStep
from tests.server.reference_updates import AUTOMATIC, RESOLVING
from tests.support.editor import Editor, checked, opened
from tests.support.folders import write
from tests.support.recorder import Recorder

CHILD = """\
variable "name" { type = string }
variable "zones" { type = list(string) }
variable "ids" { default = [] }
output "zone" { value = "${var.name}${var.zones[0]}" }
"""
CALLER = """\
terraform {}
variable "on" { default = false }
resource "terraform_data" "pair" { count = 2 }
resource "terraform_data" "nat" { count = var.on ? 1 : 0 }
resource "terraform_data" "keyed" { for_each = toset(["a"]) }
locals { more = terraform_data.pair[*].id }
module "m" {
  source   = "./m"
  for_each = toset([for n in range(3) : "k${n}"])
  name     = "old-${each.key}"
  zones    = each.key == "k1" ? [] : ["b"]
  ids      = concat(terraform_data.pair.*.id, local.more)
}
output "zones" { value = module.m[*].zone }
output "zone" { value = module.m.zone }
output "pair" { value = terraform_data.pair.*.output }
output "nat" { value = terraform_data.nat[0].id }
"""
CALLERS = {
    "plain": CALLER,
    "past the limit": CALLER.replace("range(3)", "range(40)"),
    "an ignore comment at the call": CALLER.replace('["b"]', '["b"] # splat-ls: ignore'),
    "an ignore comment for the file": "# splat-ls: ignore-file[legacy-index]\n" + CALLER,
    "a mistake in an argument": CALLER.replace("old-${each.key}", "old-${each.kye}"),
    "a mistake in a local that's passed": CALLER.replace("pair[*].id", "keyed[*].id"),
}
REQUESTS = {
    "light bulb": {"triggerKind": AUTOMATIC},
    "menu": {},
    "fix all": {"triggerKind": AUTOMATIC, "only": ["source.fixAll"]},
}


async def edited(tmp_path, text, child=CHILD):
    """Returns an editor and its file, directly after an edit. Nothing is checked until the test awaits something."""
    write(tmp_path, {"m/main.tf": child})
    editor = Editor(tmp_path, options={"diagnostics": {"delay": 0}}, text_document=RESOLVING)
    file = await opened(editor, text)
    file.replace("old-", "new-")
    return editor, file


def evaluations(profile):
    """Counts the evaluations of a called module that look for failures."""
    return sum(entry.callcount for entry in profile.getstats() if entry.code is CallStep.called_by.__code__)


def action(file, code, title, **context):
    (found,) = (found for found in file.actions(file.text.index(code), **context) if found["title"].startswith(title))
    return found


@pytest.mark.parametrize("kind", REQUESTS)
@pytest.mark.parametrize("caller", CALLERS)
async def test_actions_at_a_splat_do_not_evaluate_the_call(tmp_path, caller, kind):
    editor, file = await edited(tmp_path, CALLERS[caller])
    findings_before = file.codes
    cursor = file.text.index("[*].zone")
    with Profile() as profile:
        at_once = file.actions(cursor, **REQUESTS[kind])
    assert at_once
    assert evaluations(profile) == 0
    assert await checked(editor, file) == findings_before
    assert file.actions(cursor, **REQUESTS[kind]) == at_once


ARGUMENTS = {
    "whole": "terraform_data.pair[*].id",
    "nested": 'concat(terraform_data.pair[*].id, ["x"])',
    "legacy": "terraform_data.pair.*.id",
    "ignored": "terraform_data.pair.*.id # splat-ls: ignore",
    "beside an expected failure": "concat(terraform_data.pair[*].id, try([local.more[5]], []))",
    "beside a mistake": "concat(terraform_data.pair[*].id,\n  terraform_data.keyed[*].id)",
}


@pytest.mark.parametrize("kind", ["light bulb", "menu"])
@pytest.mark.parametrize("argument", ARGUMENTS)
async def test_actions_in_an_argument_do_not_evaluate_the_call(tmp_path, argument, kind):
    text = CALLER.replace("concat(terraform_data.pair.*.id, local.more)", ARGUMENTS[argument])
    editor, file = await edited(tmp_path, text)
    cursor = file.text.index("*", file.text.index("  ids "))
    with Profile() as profile:
        at_once = file.actions(cursor, **REQUESTS[kind])
    assert [found for found in at_once if found["title"].startswith("Convert to a `for`")]
    assert evaluations(profile) == 0
    await checked(editor, file)
    assert file.actions(cursor, **REQUESTS[kind]) == at_once


@pytest.mark.parametrize("kind", ["light bulb", "menu"])
async def test_a_repair_in_an_argument_is_validated_against_the_called_module(tmp_path, kind):
    text = CALLER.replace("concat(terraform_data.pair.*.id, local.more)", "terraform_data.keyed[*].id")
    _, file = await edited(tmp_path, text, CHILD + 'output "a" { value = var.ids["a"] }\n')
    repair = action(file, "keyed[*]", "Use", **REQUESTS[kind])
    assert "{ for k, o in terraform_data.keyed : k => o.id }" in file.after(repair)


@pytest.mark.parametrize("kind", ["light bulb", "menu"])
async def test_a_splat_beside_a_mistake_in_a_local_does_not_evaluate_the_call(tmp_path, kind):
    _, file = await edited(tmp_path, CALLER.replace("terraform_data.pair[*].id", ARGUMENTS["beside a mistake"]))
    with Profile() as profile:
        assert action(file, "pair[*]", "Convert to a `for`", **REQUESTS[kind])
    assert evaluations(profile) == 0


async def test_refusing_a_rewrite_does_not_evaluate_the_call(tmp_path):
    text = CALLER.replace("terraform_data.pair[*].id", "[terraform_data.pair]")
    _, file = await edited(tmp_path, text.replace("concat(terraform_data.pair.*.id, local.more)", "local.more[*].id"))
    with Profile() as profile:
        assert file.actions(file.text.index("more[*]"), only=["refactor"]) == []
    assert evaluations(profile) == 0


async def test_an_empty_menu_waits_for_the_finding_of_a_call(tmp_path):
    _, file = await edited(tmp_path, CALLER)
    with Profile() as profile:
        ignore = action(file, '== "k1"', "Ignore")
    assert '["b"] # splat-ls: ignore[fails-by-default]' in file.after(ignore)
    assert evaluations(profile) > 0


async def test_an_empty_menu_on_another_line_does_not_evaluate_the_call(tmp_path):
    _, file = await edited(tmp_path, CALLER)
    with Profile() as profile:
        assert file.actions(0) == []
    assert evaluations(profile) == 0


async def test_the_menu_of_a_line_with_a_splat_does_not_evaluate_the_call(tmp_path):
    _, file = await edited(tmp_path, CALLER)
    with Profile() as profile:
        assert action(file, "  ids ", "Use")
    assert evaluations(profile) == 0


async def test_a_light_bulb_gets_the_finding_of_a_call_after_the_check(tmp_path):
    editor, file = await edited(tmp_path, CALLER)
    with Profile() as profile:
        assert file.actions(file.text.index('== "k1"'), triggerKind=AUTOMATIC) == []
    assert evaluations(profile) == 0
    await checked(editor, file)
    assert action(file, '== "k1"', "Ignore", triggerKind=AUTOMATIC)


async def test_a_new_spelling_is_not_preferred_if_the_argument_makes_the_call_fail(tmp_path):
    text = CALLER.replace('each.key == "k1" ? [] : ["b"]', "terraform_data.nat.*.id")
    editor, file = await edited(tmp_path, text)
    await checked(editor, file)
    assert action(file, "nat.*", "Ignore `fails-by-default`")
    assert "isPreferred" not in action(file, "nat.*", "Use")


async def test_the_menu_of_a_line_has_the_finding_of_a_call(tmp_path):
    _, file = await edited(tmp_path, CALLER)
    assert action(file, "  zones ", "Ignore")


@pytest.mark.parametrize(
    ("title", "kind"), [("Fix all", "fix all"), ("Replace all 2", "menu"), ("Replace all 2", "light bulb")]
)
async def test_an_action_covers_a_legacy_splat_in_an_argument(tmp_path, title, kind):
    _, file = await edited(tmp_path, CALLER)
    assert file.after(action(file, ".*.output", title, **REQUESTS[kind])) == file.text.replace(".*.", "[*].")


async def test_the_rewrites_of_a_line_cover_the_finding_of_a_call(tmp_path):
    text = CALLER.replace('each.key == "k1" ? [] : ["b"]', "terraform_data.nat[*].id")
    _, file = await edited(tmp_path, text)
    assert action(file, "  zones ", "Convert to a `for`", only=["refactor"])


async def test_a_line_without_rewrites_does_not_evaluate_the_call(tmp_path):
    _, file = await edited(tmp_path, CALLER)
    with Profile() as profile:
        assert file.actions(file.text.index("new-"), only=["refactor"]) == []
    assert evaluations(profile) == 0


async def test_an_output_is_not_checked_again_after_a_request(tmp_path, monkeypatch):
    recorder = Recorder()
    monkeypatch.setattr("splat_ls.server.file.RULES", [*RULES, recorder])
    editor, file = await edited(tmp_path, CALLER)
    assert file.actions(0, only=["source.fixAll"])
    recorder.checked.clear()
    await checked(editor, file)
    assert recorder.checked
    assert not [code for code in recorder.checked if "module.m" in code]


async def test_a_local_is_not_checked_again_after_a_light_bulb_has_counted_it(tmp_path, monkeypatch):
    recorder = Recorder()
    monkeypatch.setattr("splat_ls.server.file.RULES", [*RULES, recorder])
    second_reference = 'output "keyed" { value = terraform_data.keyed.id }\n'
    editor, file = await edited(tmp_path, CALLERS["a mistake in a local that's passed"] + second_reference)
    file.replace('toset(["a"])', 'toset(["b"])')
    assert action(file, "for_each", "Update", triggerKind=AUTOMATIC)
    recorder.checked.clear()
    await checked(editor, file)
    assert recorder.checked
    assert not [code for code in recorder.checked if "keyed[*].id" in code]


async def test_fixing_the_workspace_does_not_evaluate_the_call(tmp_path):
    write(tmp_path, {"main.tf": CALLERS["a mistake in an argument"], "m/main.tf": CHILD})
    editor = Editor(tmp_path)
    with Profile() as profile:
        await editor.run("splat-ls.fixAllInWorkspace")
    (edits,) = editor.edits[0]["changes"].values()
    assert {edit["range"]["start"]["line"] for edit in edits} == {11, 15}
    assert evaluations(profile) == 0


async def test_updating_references_covers_an_argument(tmp_path):
    _, file = await edited(tmp_path, CALLER.replace("pair.*", "keyed[*]"))
    updated = file.after(action(file, "[*].output", "Update all 2 references"))
    assert "concat(values(terraform_data.keyed)[*].id," in updated


async def test_a_light_bulb_counts_the_references_through_a_local(tmp_path):
    lines = ["all = terraform_data.keyed", "ids = local.all[*].id", "outputs = local.all[*].output", 'name = "old-"']
    text = 'resource "terraform_data" "keyed" { for_each = toset(["a"]) }\nlocals {\n' + "\n".join(lines) + "\n}\n"
    _, file = await edited(tmp_path, text + 'module "m" { source = "./m" }\n')
    assert action(file, "[*].id", "Update all references", triggerKind=AUTOMATIC)

    file.replace('["a"]', '["b"]')
    assert action(file, "for_each", "Update all 2 references")
    assert action(file, "for_each", "Update all references", triggerKind=AUTOMATIC)


@pytest.mark.parametrize("code", ["for_each = toset([for", ".*.id"])
async def test_a_hover_on_a_part_of_a_call_does_not_evaluate_it(tmp_path, code):
    _, file = await edited(tmp_path, CALLER)
    with Profile() as profile:
        assert file.ask("hover", file.text.index(code) + 1)
    assert evaluations(profile) == 0


async def test_a_new_finding_of_the_call_arrives_after_a_request(tmp_path):
    editor, file = await edited(tmp_path, CALLER.replace("? [] :", '? ["a"] :'))
    file.replace('? ["a"] :', "? [] :")
    assert file.actions(file.text.index("[*].zone"))
    await checked(editor, file)
    assert '? [] : ["b"]' in file.text[file.span(file.findings[0]["range"])]


WRONG_CHILD = """\
variable "name" { type = string }
resource "terraform_data" "pair" { count = 2 }
locals { ids = [terraform_data.pair[*].id] }
output "ids" { value = local.ids }
output "joined" { value = join(var.name, local.ids) }
"""
SHARED_CAUSE = """\
module "m" {
  source = "./m"
  name   = "old-"
}
output "joined" { value = var.on ? join(",", module.m.ids) : "" }
output "legacy" { value = var.hosts.*.id }
"""


async def test_a_cause_in_the_called_module_can_be_ignored_at_a_use_before_the_check(tmp_path):
    editor, file = await edited(tmp_path, SHARED_CAUSE, WRONG_CHILD)
    file.replace(file.text, file.after(action(file, "module.m.ids", "Ignore")))
    assert await checked(editor, file) == ["legacy-splat"]


async def test_an_ignored_cause_in_the_called_module_has_no_actions_before_the_check(tmp_path):
    _, file = await edited(tmp_path, SHARED_CAUSE.replace('"./m"', '"./m" # splat-ls: ignore'), WRONG_CHILD)
    assert file.actions(file.text.index("module.m.ids")) == []


async def test_an_ignored_cause_in_the_called_module_does_not_hold_up_another_menu(tmp_path):
    _, file = await edited(tmp_path, SHARED_CAUSE.replace('"./m"', '"./m" # splat-ls: ignore'), WRONG_CHILD)
    assert file.codes == ["legacy-splat"]
    with Profile() as profile:
        assert action(file, ".*.id", "Use")
    assert evaluations(profile) == 0
