"""The server works with any client that follows LSP, however it reports its folders and settings."""

import json
import os
import sys

import pytest
from lsprotocol.types import ErrorCodes

from tests.support.editor import Editor, opened
from tests.support.folders import git, write

OLD = "locals {\n  x = var.m.*.a\n}\n"
EXCLUDED = {"exclude": ["main.tf"]}
ERROR = {"rules": {"legacy-splat": "error"}}
HINT = {"rules": {"legacy-splat": "hint"}}


@pytest.fixture
def two_modules(tmp_path):
    write(tmp_path, {"a/main.tf": OLD, "b/main.tf": OLD})
    return tmp_path


async def fixed_files(editor):
    """Runs the workspace command, and returns the names of the files that it edits."""
    editor.edits.clear()
    await editor.run("splat-ls.fixAllInWorkspace")
    return sorted(uri.removeprefix(f"{editor.root.as_uri()}/") for edit in editor.edits for uri in edit["changes"])


def push(editor, settings):
    editor.tell("workspace/didChangeConfiguration", {"settings": {"splat-ls": settings}})


def change_folders(editor, added=(), removed=()):
    event = {"added": [{"uri": uri, "name": "new"} for uri in added]}
    event["removed"] = [{"uri": uri, "name": "old"} for uri in removed]
    editor.tell("workspace/didChangeWorkspaceFolders", {"event": event})


def severities(file):
    return [finding["severity"] for finding in file.findings]


# ---------------------------------------------------------------------------------- the workspace command


@pytest.mark.parametrize(("name", "text"), [("a/variables.tf", ""), ("a/envs/dev.tfvars", "m = []")])
async def test_without_a_folder_the_modules_of_open_files_are_fixed_and_nothing_below(two_modules, name, text):
    write(two_modules, {"a/nested/main.tf": OLD, "a/m.tf": 'variable "m" {}\n', name: text})
    editor = Editor(two_modules, has_root=False)
    editor.open(name, text)
    editor.open("untitled:Untitled-1", "")
    assert await fixed_files(editor) == ["a/main.tf"]


async def test_without_a_folder_ignored_and_excluded_files_are_still_skipped(two_modules):
    write(two_modules, {"a/.gitignore": "b.tf\n", "a/b.tf": OLD, ".splat-ls.toml": 'exclude = ["c.tf"]', "a/c.tf": OLD})
    git(two_modules, "init -q")
    editor = Editor(two_modules, has_root=False)
    editor.open("a/main.tf", OLD)
    assert await fixed_files(editor) == ["a/main.tf"]


async def test_without_a_folder_the_editor_can_still_exclude_files_and_folders(two_modules):
    write(two_modules, {"a/other.tf": OLD.replace("x =", "y ="), "vendor/c/other.tf": OLD})
    editor = Editor(two_modules, settings={"exclude": ["main.tf", "vendor"]}, has_root=False)
    editor.open("a/variables.tf", "")
    editor.open("vendor/c/variables.tf", "")
    assert await fixed_files(editor) == ["a/other.tf"]


async def test_without_a_folder_a_glob_that_matches_a_parent_folder_does_not_hide_an_open_file(tmp_path):
    write(tmp_path, {"examples/app/main.tf": OLD})
    editor = Editor(tmp_path, settings={"exclude": ["examples"]}, has_root=False)
    file = await opened(editor, OLD, name="examples/app/main.tf")
    assert file.codes == ["legacy-splat"]
    assert await fixed_files(editor) == ["examples/app/main.tf"]


async def test_with_a_folder_the_neighbors_of_an_open_file_outside_it_stay(two_modules):
    editor = Editor(two_modules, folders={"a": None})
    editor.open("b/variables.tf", "")
    assert await fixed_files(editor) == ["a/main.tf"]


@pytest.mark.parametrize(
    ("folders", "message"),
    [("a", "Fixed 1 file. Save it to keep the changes."), ("ab", "Fixed 2 files. Save them to keep the changes.")],
)
async def test_the_command_says_how_many_files_it_changed(two_modules, folders, message):
    editor = Editor(two_modules, folders=dict.fromkeys(folders))
    await fixed_files(editor)
    assert editor.messages == [f"splat-ls: {message}"]


async def test_the_command_says_each_time_that_it_skips_an_old_module(tmp_path):
    write(tmp_path, {"main.tf": OLD, "versions.tf": 'terraform {\n  required_version = "< 0.12"\n}\n'})
    editor = Editor(tmp_path)
    assert await fixed_files(editor) == await fixed_files(editor) == []
    assert editor.messages == 2 * [
        "splat-ls: Skipped the modules whose `required_version` only allows Terraform 0.11 or older.",
        "splat-ls: Nothing was fixed.",
    ]


async def test_the_command_names_a_quoted_type_until_its_quotes_are_gone(tmp_path):
    write(tmp_path, {"main.tf": OLD, "variables.tf": 'variable "zones" {\n  type = "list"\n}\n'})
    editor = Editor(tmp_path)
    assert await fixed_files(editor) == []
    why = (
        "splat-ls: A quoted type suggests Terraform 0.11. "
        f"If the module is newer, remove the quotes. Skipped the module of {tmp_path / 'variables.tf'}:2."
    )
    assert editor.messages == [why, "splat-ls: Nothing was fixed."]
    editor.open("variables.tf", 'variable "zones" {\n  type = list\n}\n')
    assert await fixed_files(editor) == ["main.tf"]


@pytest.mark.skipif(sys.platform != "linux", reason="other systems refuse such a name")
async def test_a_folder_whose_name_is_not_utf8_does_not_stop_the_others(two_modules):
    caller = 'module "a" {\n  source = "../a"\n}\n'
    write(two_modules, {os.fsdecode(b"caf\xe9/main.tf"): OLD + caller})
    editor = Editor(two_modules)
    await opened(editor, OLD, "a/main.tf")
    assert await fixed_files(editor) == ["a/main.tf", "b/main.tf"]
    assert editor.messages == [
        "splat-ls: Skipped the files whose paths aren't valid UTF-8. Run `splat-ls fix` for those.",
        "splat-ls: Fixed 2 files. Save them to keep the changes.",
    ]


# ------------------------------------------------------------------------------------------------ folders


@pytest.mark.parametrize("folders", [{}, {".": None}], ids=["root URI", "workspace folder"])
async def test_the_last_folder_can_be_removed(two_modules, folders):
    editor = Editor(two_modules, folders=folders)
    change_folders(editor, removed=[two_modules.as_uri()])
    assert await fixed_files(editor) == []


@pytest.mark.parametrize(("old", "new"), [("%40", "@"), ("%40c", "%40c/"), ("file:///", "file://localhost/")])
async def test_a_folder_is_removed_in_any_spelling(two_modules, old, new):
    write(two_modules, {"b@c/main.tf": OLD})
    editor = Editor(two_modules, folders={"a": None, "b@c": None})
    change_folders(editor, removed=[(two_modules / "b@c").as_uri().replace(old, new)])
    assert await fixed_files(editor) == ["a/main.tf"]


async def test_a_folder_that_is_removed_and_added_in_one_event_stays(two_modules):
    editor = Editor(two_modules, folders={"a": None, "b": None})
    uri = (two_modules / "b").as_uri()
    change_folders(editor, added=[uri], removed=[uri])
    assert await fixed_files(editor) == ["a/main.tf", "b/main.tf"]


def test_localhost_is_this_computer(tmp_path):
    write(tmp_path, {"variables.tf": 'variable "m" {\n  type = map(object({ a = string }))\n}\n'})
    uri = (tmp_path / "main.tf").as_uri().replace("file:///", "file://localhost/")
    assert Editor(tmp_path).open(uri, OLD).codes == ["map-splat"]


# ----------------------------------------------------------------------------------------------- settings


async def test_pushed_settings_keep_those_of_a_folder(two_modules):
    editor = Editor(two_modules, folders={"a": {}, "b": EXCLUDED})
    push(editor, {})
    assert await fixed_files(editor) == ["a/main.tf"]


async def test_a_push_also_reports_a_change_in_the_settings_of_a_folder(two_modules):
    editor = Editor(two_modules, folders={"a": {}, "b": {}})
    editor.folders[(two_modules / "b").as_uri()] = EXCLUDED
    push(editor, {})
    assert await fixed_files(editor) == ["a/main.tf"]


def test_a_push_counts_in_each_folder_unless_the_folder_has_its_own_value(tmp_path):
    editor = Editor(tmp_path, folders={"a": None, "b": {"exclude": ["other.tf"]}, "c": HINT})
    files = [editor.open(f"{folder}/main.tf", OLD) for folder in "abc"]
    push(editor, ERROR)
    assert list(map(severities, files)) == [[1], [1], [4]]


@pytest.mark.parametrize("answer", [None, {}])
def test_an_empty_answer_does_not_replace_a_push(tmp_path, answer):
    editor = Editor(tmp_path, settings=answer)
    file = editor.open("main.tf", OLD)
    push(editor, ERROR)
    change_folders(editor, added=[(tmp_path / "other").as_uri()])
    assert severities(file) == [1]


def test_the_outdated_answer_that_follows_a_push_does_not_replace_it(tmp_path):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", OLD)
    editor.settings = HINT
    push(editor, ERROR)
    assert severities(file) == [1]


def test_a_late_answer_does_not_replace_a_newer_one(tmp_path):
    editor = Editor(tmp_path, settings=HINT)
    file = editor.open("main.tf", OLD)
    editor.held_answers = []
    editor.tell("workspace/didChangeConfiguration", {"settings": None})
    editor.settings = ERROR
    editor.tell("workspace/didChangeConfiguration", {"settings": None})
    for answer in reversed(editor.held_answers):
        editor.send_text(json.dumps({"jsonrpc": "2.0", **answer}))
    assert severities(file) == [1]


def test_a_push_for_another_tool_keeps_the_settings_of_a_client_that_cannot_answer(tmp_path):
    editor = Editor(tmp_path, workspace={"configuration": False})
    file = editor.open("main.tf", OLD)
    push(editor, ERROR)
    editor.tell("workspace/didChangeConfiguration", {"settings": {"python": {"version": 3}}})
    assert severities(file) == [1]


@pytest.mark.parametrize("pushed", [{}, {"inlayHints": {"enable": False}}], ids=["empty", "partial"])
def test_a_later_answer_brings_back_what_a_push_left_out(tmp_path, pushed):
    editor = Editor(tmp_path, settings=HINT)
    file = editor.open("main.tf", OLD)
    push(editor, pushed)
    change_folders(editor, added=[(tmp_path / "other").as_uri()])
    assert severities(file) == [4]


def test_a_later_answer_with_new_settings_replaces_a_push(tmp_path):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", OLD)
    push(editor, ERROR)
    editor.settings = HINT
    change_folders(editor, added=[(tmp_path / "other").as_uri()])
    assert severities(file) == [4]


def test_a_later_answer_that_has_lost_its_settings_replaces_a_push(tmp_path):
    editor = Editor(tmp_path, settings=HINT)
    file = editor.open("main.tf", OLD)
    push(editor, ERROR)
    editor.settings = None
    change_folders(editor, added=[(tmp_path / "other").as_uri()])
    assert severities(file) == [3]


@pytest.mark.parametrize("can_answer", [True, False])
def test_a_push_counts_at_once_and_only_a_client_that_can_answer_is_asked(tmp_path, can_answer):
    editor = Editor(tmp_path, workspace={"configuration": can_answer})
    file = editor.open("main.tf", OLD)
    editor.held_answers = []
    push(editor, ERROR)
    assert severities(file) == [1]
    assert bool(editor.held_answers) is can_answer


@pytest.mark.parametrize("can_answer", [True, False])
@pytest.mark.parametrize("without_setting", [None, {}, {"splat-ls": {}}, {"splat-ls": None}])
def test_a_pushed_setting_that_is_removed_stops_counting(tmp_path, can_answer, without_setting):
    editor = Editor(tmp_path, workspace={"configuration": can_answer})
    file = editor.open("main.tf", OLD)
    push(editor, ERROR)
    assert severities(file) == [1]
    editor.tell("workspace/didChangeConfiguration", {"settings": without_setting})
    assert severities(file) == [3]


@pytest.mark.parametrize("is_allowed", [True, False])
def test_the_server_registers_for_changes_of_settings(tmp_path, is_allowed):
    editor = Editor(tmp_path, workspace={"didChangeConfiguration": {"dynamicRegistration": is_allowed}})
    assert ("workspace/didChangeConfiguration" in editor.registered) is is_allowed


# ---------------------------------------------------------------------------------------------- lifecycle


async def test_an_unknown_request_without_parameters_is_not_found(tmp_path):
    editor = Editor(tmp_path)
    editor.send_text(json.dumps({"jsonrpc": "2.0", "id": 99, "method": "$/unknown"}))
    assert (await editor.answer(99))["error"]["code"] == ErrorCodes.MethodNotFound


async def test_nothing_is_published_after_shutdown(tmp_path):
    """A second editor, which isn't shut down, shows when the first one would have got its findings."""
    write(tmp_path, {"other.tf": ""})
    editors = [Editor(tmp_path, options={"diagnostics.delay": 10}, poll_seconds=0.01) for _ in range(2)]
    for editor in editors:
        (await opened(editor, OLD.replace(".*.a", ""))).replace("var.m", "var.m.*.a")
        if editor is editors[0]:
            await editor.answer(editor.request("shutdown", None))
            editor.published.clear()
    stopped, running = editors
    await running.until(lambda: running.codes("main.tf") == ["legacy-splat"])
    write(tmp_path, {"other.tf": OLD.replace("x =", "y =")})
    await running.until(lambda: running.codes("other.tf") == ["legacy-splat"])
    assert stopped.published == []
