"""If neither Git nor its index can be read, a file that matches `.gitignore` is checked, but not edited unasked."""

import asyncio
import gc
import json
import subprocess
import sys
import tracemalloc
from pathlib import Path

import pytest

from tests.server.reference_updates import AUTOMATIC, BLOCK, IDS, IPS, RESOLVING
from tests.support.editor import Editor
from tests.support.folders import git, write

OLD = 'variable "on" { type = bool }\nprovider "aws" { allowed_account_ids = var.accounts.*.id }\n'
HOSTS = 'locals { hosts = [for zone in ["a", "b"] : [for n in [1, 2] : { name = "${zone}${n}" }]] }\n'
NAMES = 'output "names" { value = [for host in local.hosts : host.name] }\n'
MAYBE_IGNORED = ["net/local_override.tf", "generated/main.tf"]
FILES = ["net/main.tf", *MAYBE_IGNORED]
UPDATE = "check --baseline baseline.json --update-baseline"
WARNING = (
    "warning: Can't tell whether Git ignores generated/main.tf and 1 other file, because neither Git nor its index can "
    "be read. `check` reads such a file, but `fix` skips it unless you name it or pass --no-gitignore\n"
)


@pytest.fixture(autouse=True)
def worktree_without_repository(tmp_path):
    write(tmp_path, {".git": "gitdir: /missing/.git/worktrees/a\n", ".gitignore": "*_override.tf\ngenerated/\n"})


def fixed_files(splat_ls, command):
    splat_ls.write(dict.fromkeys(FILES, OLD))
    assert splat_ls(command).status == 0
    return [path for path in FILES if splat_ls.read(path) != OLD]


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("fix", ["net/main.tf"]),
        ("fix --unsafe net generated", ["net/main.tf"]),
        ("fix net net/local_override.tf", ["net/main.tf", "net/local_override.tf"]),
        ("fix --no-gitignore", FILES),
    ],
)
def test_what_fix_edits(splat_ls, command, expected):
    assert fixed_files(splat_ls, command) == expected


@pytest.mark.parametrize("command", ["check", "check net generated", "fix"])
def test_both_commands_say_why_once(splat_ls, command):
    splat_ls.write(dict.fromkeys(FILES, OLD))
    assert splat_ls(command).err == WARNING


@pytest.mark.parametrize(
    "command", ["check --no-gitignore", "check net/local_override.tf", "check --exclude net,generated ."]
)
def test_no_warning_without_a_doubt(splat_ls, command):
    splat_ls.write(dict.fromkeys([*FILES, "main.tf"], OLD))
    assert splat_ls(command).err == ""


def test_fix_does_not_claim_that_there_is_nothing_to_fix(splat_ls):
    splat_ls.write({"main.tf": "", "generated/main.tf": OLD})
    assert splat_ls("fix").out == "Nothing was fixed.\n"


def test_json_only_calls_a_fix_safe_if_fix_would_apply_it(splat_ls):
    splat_ls.write(dict.fromkeys(FILES, OLD))
    findings = json.loads(splat_ls("check --format json").out)
    assert {Path(finding["filename"]): finding["fix"]["applicability"] for finding in findings} == {
        splat_ls.folder / "net/main.tf": "safe",
        splat_ls.folder / "net/local_override.tf": "displayonly",
        splat_ls.folder / "generated/main.tf": "displayonly",
    }
    (counts,) = json.loads(splat_ls("check --format json --statistics").out)
    assert counts["fixable_count"] == 1


def test_check_only_counts_what_fix_would_edit(splat_ls):
    splat_ls.write(dict.fromkeys(FILES, OLD))
    assert splat_ls("check").out.endswith("3 findings in 3 files. 1 can be fixed with `splat-ls fix`.\n")


@pytest.mark.parametrize("paths", ["", "--modules net/main.tf generated"])
def test_a_baseline_stores_nothing_of_such_a_file(splat_ls, paths):
    splat_ls.write({"net/main.tf": OLD, **dict.fromkeys(MAYBE_IGNORED, OLD.replace("accounts", "hunter2"))})
    ran = splat_ls(f"{UPDATE} {paths}")
    assert ran.status == 0
    assert ran.out == (
        "Wrote 1 finding to baseline.json. Left out generated/main.tf and 1 other file, which Git may ignore. "
        "Exclude such a file, or name it to accept its findings.\n"
    )
    assert not any(text in splat_ls.read("baseline.json") for text in ["hunter2", *MAYBE_IGNORED])
    assert splat_ls("check --baseline baseline.json").out.endswith("2 findings in 2 files.\n")


def test_a_baseline_stores_nothing_of_a_link_to_such_a_file(splat_ls):
    splat_ls.write({"generated/main.tf": OLD, "net/other.tf": ""})
    Path("net/link.tf").symlink_to(Path("../generated/main.tf"))
    splat_ls(UPDATE)
    assert "accounts" not in splat_ls.read("baseline.json")


def test_a_baseline_stores_nothing_of_a_caller_that_may_be_ignored(splat_ls):
    caller = 'module "net" { source = "../net" }\noutput "dsn" { value = ["hunter2"][1] }\n'
    splat_ls.write({"net/main.tf": "", "generated/main.tf": caller})
    assert "Left out generated/main.tf" in splat_ls(f"{UPDATE} --modules net/main.tf").out
    assert "hunter2" not in splat_ls.read("baseline.json")


@pytest.mark.parametrize("arguments", ["--no-gitignore", ". generated/main.tf"])
def test_an_update_keeps_the_entries_that_such_a_file_already_has(splat_ls, arguments):
    splat_ls.write({"main.tf": OLD, "generated/main.tf": OLD})
    assert splat_ls(f"{UPDATE} {arguments}").out == "Wrote 2 findings to baseline.json.\n"
    stored = splat_ls.read("baseline.json")
    splat_ls(UPDATE)
    assert splat_ls.read("baseline.json") == stored
    assert splat_ls("check --baseline baseline.json").status == 0

    splat_ls.write({"generated/main.tf": ""})
    assert "clean it up" not in splat_ls("check --baseline baseline.json").out


@pytest.mark.parametrize(
    ("command", "is_edited"), [("fix", False), ("fix alias", False), ("fix . generated/main.tf", True)]
)
def test_a_link_is_treated_like_its_target(splat_ls, command, is_edited):
    splat_ls.write({"generated/main.tf": OLD, "generated/other.tf": "", "net/other.tf": ""})
    Path("net/link.tf").symlink_to(Path("../generated/main.tf"))
    Path("alias").symlink_to(splat_ls.folder, target_is_directory=True)
    ran = splat_ls(command)
    assert (splat_ls.read("generated/main.tf") != OLD) is is_edited
    assert ("2 other files" in ran.err) is not is_edited


@pytest.mark.parametrize(("version", "is_edited"), [(">= 1.0", True), ("< 0.12", False)])
def test_the_module_of_a_link_that_may_be_ignored_still_has_to_allow_a_fix(splat_ls, version, is_edited):
    versions = f'terraform {{ required_version = "{version}" }}\n'
    splat_ls.write({"app/main.tf": OLD, "app/other.tf": "", "generated/versions.tf": versions})
    Path("generated/link.tf").symlink_to(Path("../app/main.tf"))
    splat_ls("fix")
    assert (splat_ls.read("app/main.tf") != OLD) is is_edited


def test_fix_edits_a_committed_file_if_the_index_can_be_read(splat_ls, monkeypatch):
    Path(".git").unlink()
    splat_ls.write(dict.fromkeys(FILES, OLD))
    git(splat_ls.folder, "init -q")
    git(splat_ls.folder, "add --force net")
    with monkeypatch.context() as patch:
        patch.setenv("PATH", "")
        assert fixed_files(splat_ls, "fix") == ["net/main.tf", "net/local_override.tf"]
    # A change of the index is noticed, as it has to be in the server.
    git(splat_ls.folder, "add --force generated")
    monkeypatch.setenv("PATH", "")
    assert fixed_files(splat_ls, "fix") == FILES


@pytest.mark.skipif(sys.platform == "win32", reason="The path of the index is spelled differently on Windows.")
def test_the_index_is_read_once_for_all_folders(splat_ls, monkeypatch):
    Path(".git").unlink()
    splat_ls.write({f"infra/{name}/a_override.tf": OLD for name in "abc"})
    git(splat_ls.folder, "init -q")
    git(splat_ls.folder, "add --force .")
    monkeypatch.setenv("PATH", "")
    read = []
    read_bytes = Path.read_bytes
    monkeypatch.setattr(Path, "read_bytes", lambda path: read.append(path.name) or read_bytes(path))
    assert "3 files" in splat_ls("check infra/a infra/b infra/c").out
    assert read.count("index") == 1


def record_commands(monkeypatch):
    """Returns a list that gets each command that's started from now on."""
    commands = []
    run = subprocess.run

    def record(command, **options):
        commands.append(command)
        return run(command, **options)

    monkeypatch.setattr(subprocess, "run", record)
    return commands


@pytest.mark.parametrize("command", ["check main.tf", "fix main.tf"])
def test_a_named_file_without_findings_needs_no_git(splat_ls, monkeypatch, command):
    splat_ls.write({"main.tf": "terraform {}\n"})
    commands = record_commands(monkeypatch)
    assert splat_ls(command).status == 0
    assert commands == []


def edited_files(tmp_path, edit):
    return sorted(uri.removeprefix(f"{tmp_path.as_uri()}/") for uri in edit["changes"])


@pytest.mark.parametrize("has_root", [True, False])
def test_fix_all_in_workspace_only_edits_such_a_file_if_it_is_open(tmp_path, has_root):
    write(tmp_path, dict.fromkeys(["main.tf", "closed_override.tf", "open_override.tf"], OLD))

    async def run():
        editor = Editor(tmp_path, has_root=has_root)
        editor.open("open_override.tf", OLD)
        await editor.run("splat-ls.fixAllInWorkspace")
        return editor

    editor = asyncio.run(run())
    assert edited_files(tmp_path, *editor.edits) == ["main.tf", "open_override.tf"]
    assert any("Skipped the closed files that match .gitignore" in message for message in editor.messages)


@pytest.mark.parametrize("link", ["app/link.tf", "net/link.tf"])
def test_fix_all_in_workspace_does_not_edit_such_a_file_through_a_link(tmp_path, link):
    write(tmp_path, {"main.tf": OLD, "generated/main.tf": OLD, "app/other.tf": "", "net/other.tf": ""})
    (tmp_path / link).symlink_to(Path("../generated/main.tf"))

    async def run():
        editor = Editor(tmp_path)
        await editor.run("splat-ls.fixAllInWorkspace")
        return editor

    assert edited_files(tmp_path, *asyncio.run(run()).edits) == ["main.tf"]


def test_fix_all_in_workspace_edits_a_file_if_only_a_link_to_it_may_be_ignored(tmp_path):
    write(tmp_path, {"app/main.tf": OLD, "generated/other.tf": ""})
    (tmp_path / "generated/link.tf").symlink_to(Path("../app/main.tf"))

    async def run():
        editor = Editor(tmp_path)
        await editor.run("splat-ls.fixAllInWorkspace")
        return editor

    assert len(edited_files(tmp_path, *asyncio.run(run()).edits)) == 1


@pytest.mark.parametrize("trigger", [1, AUTOMATIC])
def test_updating_references_leaves_such_a_file_to_the_author(tmp_path, trigger):
    write(tmp_path, {".gitignore": "local.tf\n", "local.tf": IPS, "outputs.tf": IDS})
    editor = Editor(tmp_path, text_document=RESOLVING)
    file = editor.open("main.tf", BLOCK)
    (offered,) = [action for action in file.actions(0, triggerKind=trigger) if action["title"].startswith("Update ")]
    action = editor.ask("codeAction/resolve", offered)
    assert edited_files(tmp_path, action["edit"]) == ["outputs.tf"]
    assert "1 of 2" in action["title"] + action["command"]["arguments"][0]
    assert any("local.tf, because it matches .gitignore" in message for message in editor.messages)


@pytest.mark.parametrize("trigger", [1, AUTOMATIC])
def test_updating_references_edits_such_a_file_once_it_is_open(tmp_path, trigger):
    write(tmp_path, {".gitignore": "local.tf\n", "local.tf": IPS, "outputs.tf": IDS})
    editor = Editor(tmp_path, text_document=RESOLVING)
    file = editor.open("main.tf", BLOCK)
    editor.open("local.tf", IPS)
    (offered,) = [action for action in file.actions(0, triggerKind=trigger) if action["title"].startswith("Update ")]
    action = editor.ask("codeAction/resolve", offered)
    assert edited_files(tmp_path, action["edit"]) == ["local.tf", "outputs.tf"]
    assert not any(".gitignore" in message for message in editor.messages)


def test_a_menu_that_updates_references_in_many_files_starts_git_once(tmp_path, monkeypatch):
    write(tmp_path, {f"{name}.tf": IDS.replace("ids", name) for name in "abc"})
    file = Editor(tmp_path).open("main.tf", BLOCK)
    commands = record_commands(monkeypatch)
    assert [action["title"] for action in file.actions(0)] == ["Update all 3 references to `aws_eip.a`"]
    assert len(commands) == 1


def offers_fix_of_local(file):
    offered = file.actions(NAMES.index("host.name") + 6, triggerKind=AUTOMATIC)
    return any("where `local.hosts` is defined" in action["title"] for action in offered)


@pytest.mark.parametrize(("name", "is_offered"), [("locals.tf", True), ("generated.tf", False)])
def test_a_local_in_such_a_file_gets_no_fix(tmp_path, name, is_offered):
    write(tmp_path, {".gitignore": "generated.tf\n", name: HOSTS})
    assert offers_fix_of_local(Editor(tmp_path).open("main.tf", NAMES)) is is_offered


def test_a_local_in_such_a_file_gets_its_fix_once_the_file_is_open(tmp_path):
    write(tmp_path, {".gitignore": "generated.tf\n", "generated.tf": HOSTS})
    editor = Editor(tmp_path)
    file = editor.open("main.tf", NAMES)
    assert not offers_fix_of_local(file)
    editor.open("generated.tf", HOSTS)
    assert offers_fix_of_local(file)


def test_a_named_file_with_only_a_manual_fix_needs_no_git(splat_ls, monkeypatch):
    splat_ls.write({"main.tf": 'resource "aws_eip" "a" { for_each = {} }\noutput "a" { value = aws_eip.a.id }\n'})
    commands = record_commands(monkeypatch)
    assert "1 finding left" in splat_ls("fix main.tf").out
    assert commands == []


def memory_kept_after_light_bulb(file):
    tracemalloc.start()
    try:
        assert file.actions(OLD.index(".*"), triggerKind=AUTOMATIC)
        gc.collect()
        return tracemalloc.get_traced_memory()[0]
    finally:
        tracemalloc.stop()


def test_the_memory_for_a_light_bulb_does_not_grow_with_the_repository(tmp_path):
    editor = Editor(tmp_path)
    memory_kept_after_light_bulb(editor.open("first/main.tf", OLD))  # Fills the caches that all files share.
    in_small_repository = memory_kept_after_light_bulb(editor.open("second/main.tf", OLD))
    write(tmp_path, {f"other/{number}.tf": "" for number in range(1000)})
    in_large_repository = memory_kept_after_light_bulb(editor.open("third/main.tf", OLD))
    assert in_large_repository < 2 * in_small_repository
