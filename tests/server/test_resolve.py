"""After a cursor move, "Update all references" has no edits yet. The editor asks for them when it's chosen."""

from __future__ import annotations

import asyncio

import pytest
from lsprotocol.types import MessageType

from tests.server.reference_updates import AUTOMATIC, BLOCK, IDS, IPS, RESOLVING, TITLE
from tests.support.editor import LITERALS, Editor
from tests.support.moves import moved
from tests.support.terraform import write

AMBIGUOUS = 'output "one" { value = jsonencode({ Resource = aws_eip.a.id }) }\n'
RESOLVES_EDITS = {"resolveSupport": {"properties": ["edit"]}}


@pytest.fixture
def editor(tmp_path):
    return Editor(tmp_path, text_document=RESOLVING)


def updates(file, at=0, trigger=AUTOMATIC):
    return [action for action in file.actions(at, triggerKind=trigger) if action["title"].startswith("Update ")]


def test_edits_are_those_of_an_explicit_request(editor, tmp_path):
    write(tmp_path, {"outputs.tf": IPS})
    file = editor.open("main.tf", BLOCK + IDS)
    (offered,) = updates(file)
    assert (offered["title"], offered.get("edit")) == (TITLE, None)
    file.edit((0, 0, "# The edits are for the latest text.\n"))
    resolved = editor.ask("codeAction/resolve", offered)
    (explicit,) = updates(file, file.text.index("resource"), trigger=1)
    assert explicit["title"] == "Update all 2 references to `aws_eip.a`"
    assert resolved["edit"] == explicit["edit"]
    assert resolved["command"]["arguments"] == explicit["command"]["arguments"]
    assert editor.can["codeActionProvider"]["resolveProvider"]


@pytest.mark.parametrize(
    "support", [{}, {"dataSupport": True}, RESOLVES_EDITS, {**RESOLVES_EDITS, "dataSupport": False}]
)
def test_client_that_cannot_resolve_gets_the_edits_at_once(tmp_path, support):
    file = Editor(tmp_path, text_document={"codeAction": {**LITERALS, **support}}).open("main.tf", BLOCK + IDS + IPS)
    (action,) = updates(file)
    assert "values(aws_eip.a)[*].public_ip" in file.after(action)


@pytest.mark.parametrize(
    ("text", "cursor", "is_offered"),
    [
        (BLOCK + IDS + IPS, "resource", True),
        (BLOCK + IDS, "resource", False),
        (BLOCK + IDS + IPS, "[*].id", True),
        (BLOCK + IDS, "[*].id", False),
        (BLOCK + IDS + AMBIGUOUS, "a.id", False),
        (BLOCK + 'output "c" { value = aws_eip.a["unheard-of"].id }\n', "resource", False),
        (BLOCK, "resource", False),
        (BLOCK.replace('toset(["a", "b"])', '["a", "b"]') + IDS + IPS, "resource", False),
    ],
)
def test_where_it_is_offered(editor, text, cursor, is_offered):
    assert bool(updates(editor.open("main.tf", text), text.index(cursor))) is is_offered


def test_message_says_what_is_left(editor):
    (offered,) = updates(editor.open("main.tf", BLOCK + IDS + IPS + AMBIGUOUS))
    (message,) = editor.ask("codeAction/resolve", offered)["command"]["arguments"]
    assert message.startswith("To avoid being destroyed, instances need `moved` blocks")
    assert message.endswith("Updated 2 of 3 references. The others are left to you.")


def test_client_that_cannot_resolve_the_command_is_told_what_is_left(tmp_path):
    editor = Editor(tmp_path, text_document={"codeAction": {**LITERALS, **RESOLVES_EDITS, "dataSupport": True}})
    (offered,) = updates(editor.open("main.tf", BLOCK + IDS + IPS + AMBIGUOUS))
    assert editor.ask("codeAction/resolve", offered)["command"] == offered["command"]
    (message,) = editor.messages
    assert "Updated 2 of 3 references." in message
    assert editor.message_types == [MessageType.Warning]


OPTIONAL = 'resource "aws_eip" "a" { count = var.on ? 1 : 0 }\n'
KEYLESS = 'output "a" { value = aws_eip.a.id }\noutput "b" { value = aws_eip.a.public_ip }\n'


@pytest.mark.parametrize("resolved", [["edit"], ["edit", "command"]])
@pytest.mark.parametrize(("other", "reminds"), [("", False), ('output "c" { value = aws_eip.a["a"].id }\n', True)])
def test_a_new_count_only_gets_the_reminder_if_any_file_shows_keys(tmp_path, resolved, other, reminds):
    write(tmp_path, {"other.tf": other})
    support = {**LITERALS, "dataSupport": True, "resolveSupport": {"properties": resolved}}
    editor = Editor(tmp_path, text_document={"codeAction": support})
    (offered,) = updates(editor.open("main.tf", OPTIONAL + KEYLESS))
    command = editor.ask("codeAction/resolve", offered).get("command")
    messages = editor.messages + (command["arguments"] if command else [])
    (message,) = messages
    assert ("`moved` blocks" in message) is reminds
    assert "The new code gives null while `aws_eip.a` is off" in message


def test_the_light_bulb_offers_the_move_for_a_single_reference(editor):
    call = 'module "a" {\n  source = "example/a/aws"\n  count  = var.on ? 1 : 0\n}\n'
    file = editor.open("main.tf", call + 'resource "aws_eip" "b" { instance = module.a.id }\n')
    (offered,) = updates(file, file.text.index("a.id"))
    assert offered["title"] == "Update all references to `module.a`, and add a `moved` block"
    resolved = editor.ask("codeAction/resolve", offered)
    assert "  to   = module.a[0]\n" in file.after(resolved)
    assert resolved["command"]["arguments"][0].startswith("Added the `moved` block.")


def test_a_reference_in_a_test_shows_a_new_count_too(editor, tmp_path):
    write(tmp_path, {"a.tftest.hcl": 'run "a" {\n  assert { condition = module.a.id != "" }\n}\n'})
    file = editor.open("main.tf", 'module "a" {\n  source = "example/a/aws"\n  count  = var.on ? 1 : 0\n}\n')
    (offered,) = updates(file)
    assert "  to   = module.a[0]\n" in file.after(editor.ask("codeAction/resolve", offered))


CALL = 'module "a" {\n  source = "example/a/aws"\n  count  = var.on ? 1 : 0\n}\n'
CALL_READERS = KEYLESS.replace("aws_eip", "module")


def outcome(editor, file, trigger, at=0):
    """Returns whether the update adds a move, and whether it shows the reminder."""
    (offered,) = updates(file, at, trigger)
    resolved = editor.ask("codeAction/resolve", offered)
    assert "one(" in file.after(resolved)
    return "moved {" in str(resolved["edit"]), "To avoid being destroyed" in str(resolved.get("command"))


@pytest.mark.parametrize(
    ("text", "target", "expected"),
    [
        (OPTIONAL + KEYLESS, "module.m.aws_eip.a", (True, False)),
        (OPTIONAL + KEYLESS, "module.m.aws_eip.b", (False, False)),
        (OPTIONAL + KEYLESS, "module.m.aws_eip.a[0]", (False, True)),
        (OPTIONAL + KEYLESS, "module.m", (True, False)),
        (OPTIONAL + KEYLESS, "module.other", (False, False)),
        (OPTIONAL + KEYLESS, "module.other.aws_eip.a", (False, False)),
        (CALL + CALL_READERS, "module.m.module.a", (True, False)),
        (CALL + CALL_READERS, "module.m.module.a[0].aws_eip.b", (False, True)),
    ],
)
@pytest.mark.parametrize("trigger", [1, AUTOMATIC])
def test_the_moves_of_a_caller_count(editor, tmp_path, text, target, expected, trigger):
    # The caller comes after more folders than a check scans.
    write(tmp_path, {f"a{number}/main.tf": "" for number in range(120)})
    calls = 'module "m" { source = "../m" }\nmodule "other" { source = "../a0" }\n'
    caller = {"z/main.tf": calls, "z/moves.tf": moved("aws_eip.old", target)}
    write(tmp_path, {**caller, "m/main.tf": text})
    assert outcome(editor, editor.open("m/main.tf", text), trigger) == expected


@pytest.mark.parametrize(
    ("moves", "override", "expected"),
    [
        (moved("module.m.aws_eip.b", "aws_eip.b"), "", (False, False)),
        (moved("module.old", "module.m"), 'module "m" { source = "../fork" }\n', (True, False)),
    ],
    ids=["another resource leaves the module", "an override points the call elsewhere"],
)
def test_a_callers_move_only_counts_if_it_moves_the_block(editor, tmp_path, moves, override, expected):
    caller = {"z/main.tf": 'module "m" { source = "../m" }\n' + moves, "z/override.tf": override}
    write(tmp_path, {**caller, "m/main.tf": OPTIONAL + KEYLESS})
    assert outcome(editor, editor.open("m/main.tf", OPTIONAL + KEYLESS), trigger=1) == expected


def test_a_callers_move_counts_before_the_editor_reports_it(editor, tmp_path):
    call = 'module "m" { source = "../m" }\n'
    write(tmp_path, {"z/main.tf": call, "m/main.tf": OPTIONAL + KEYLESS})
    file = editor.open("m/main.tf", OPTIONAL + KEYLESS)
    write(tmp_path, {"z/main.tf": call + moved("aws_eip.old", "module.m.aws_eip.a")})
    assert outcome(editor, file, AUTOMATIC) == (True, False)
    assert "may need a `moved` block" in file.findings[-1]["message"]


def test_a_callers_move_counts_while_it_is_being_typed(tmp_path):
    call = 'module "m" { source = "../m" }\nmoved {\n  from = aws_eip.old\n  to = module.m.aws_eip.b\n}\n'
    write(tmp_path, {"z/main.tf": call, "m/main.tf": OPTIONAL + KEYLESS})
    editor = Editor(tmp_path, text_document=RESOLVING)
    caller = editor.open("z/main.tf", call)
    file = editor.open("m/main.tf", OPTIONAL + KEYLESS)

    async def ask_before_the_next_check():
        # In an event loop, the check after an edit waits for its delay.
        caller.replace("aws_eip.b", "aws_eip.a")
        return outcome(editor, file, trigger=1)

    assert asyncio.run(ask_before_the_next_check()) == (True, False)


@pytest.mark.parametrize("is_caller_open", [False, True])
def test_a_finding_follows_the_moves_of_a_caller(editor, tmp_path, is_caller_open):
    call = 'module "m" { source = "../m" }\n'
    write(tmp_path, {"z/main.tf": call, "m/main.tf": OPTIONAL + KEYLESS})
    caller = editor.open("z/main.tf", call) if is_caller_open else None
    file = editor.open("m/main.tf", OPTIONAL + KEYLESS)
    for text in (call, call + moved("aws_eip.old", "module.m.aws_eip.a"), call):
        if caller:
            caller.change([{"text": text}])
            caller.save()
        else:
            write(tmp_path, {"z/main.tf": text})
            editor.file_changed("z/main.tf")
        assert ("may need a `moved` block" in file.findings[-1]["message"]) is (text != call)


@pytest.mark.parametrize("trigger", [1, AUTOMATIC])
def test_a_block_in_a_linked_file_gets_the_reminder_instead_of_its_move(editor, tmp_path, trigger):
    write(tmp_path, {".git/HEAD": "", "dev/call.tf": CALL, "prod/main.tf": CALL_READERS})
    (tmp_path / "prod/call.tf").symlink_to(tmp_path / "dev/call.tf")
    file = editor.open("prod/main.tf", CALL_READERS)
    assert outcome(editor, file, trigger, at=CALL_READERS.index("a.id")) == (False, True)


async def test_the_reminder_is_a_warning(tmp_path):
    editor = Editor(tmp_path, text_document=RESOLVING)
    (offered,) = updates(editor.open("main.tf", BLOCK + IDS + IPS))
    command = editor.ask("codeAction/resolve", offered)["command"]
    await editor.run(command["command"], *command["arguments"])
    assert editor.message_types == [MessageType.Warning]


def test_message_says_if_nothing_is_updated(editor):
    file = editor.open("main.tf", BLOCK + IDS + AMBIGUOUS)
    (offered,) = updates(file)
    file.replace(IDS, "")
    resolved = editor.ask("codeAction/resolve", offered)
    assert resolved["edit"] == {"changes": {}}
    assert resolved["command"]["arguments"] == ["No reference to `aws_eip.a` can be updated automatically."]


def test_nothing_is_updated_if_for_each_has_become_invalid(editor):
    file = editor.open("main.tf", BLOCK + IDS + IPS)
    (offered,) = updates(file)
    file.replace('toset(["a", "b"])', '["a", "b"]')
    resolved = editor.ask("codeAction/resolve", offered)
    assert resolved["edit"] == {"changes": {}}
    assert resolved["command"]["arguments"] == ["Nothing was updated. Repair the `for_each` of `aws_eip.a` first."]


def test_linked_file_counts_although_the_open_one_has_two_references(tmp_path):
    write(tmp_path, {".git/HEAD": "", "a/z.tf": IPS.replace("ips", "more"), "b/main.tf": ""})
    (tmp_path / "b/z.tf").symlink_to(tmp_path / "a/z.tf")
    editor = Editor(tmp_path, text_document={"codeAction": {**RESOLVING["codeAction"], "disabledSupport": True}})
    (offered,) = updates(editor.open("a/main.tf", BLOCK + IDS + IPS))
    assert "linked file" in offered["disabled"]["reason"]


def test_file_that_has_been_linked_since_is_not_edited(editor, tmp_path):
    write(tmp_path, {".git/HEAD": "", "a/main.tf": BLOCK + IDS, "a/ips.tf": IPS, "b/main.tf": ""})
    (offered,) = updates(editor.open("a/main.tf", BLOCK + IDS))
    (tmp_path / "b/ips.tf").symlink_to(tmp_path / "a/ips.tf")
    resolved = editor.ask("codeAction/resolve", offered)
    assert resolved["edit"] == {"changes": {}}
    assert "linked file" in resolved["command"]["arguments"][0]


@pytest.mark.parametrize("data", [None, 1, {"uri": "file:///closed.tf", "address": "aws_eip.a"}])
def test_other_actions_come_back_unchanged(editor, data):
    text = BLOCK + IDS
    action = editor.open("main.tf", text).actions(text.index("[*]"))[0]
    resolved = editor.ask("codeAction/resolve", {**action, "data": data})
    assert action["diagnostics"]
    assert {**resolved, "data": None} == {**action, "data": None}
