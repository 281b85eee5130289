"""A block `X` that has just lost its `count` is never replaced in silence."""

import pytest

from tests.support.findings import findings_of
from tests.support.moves import moved
from tests.support.optional_blocks import MODULE, RESOURCE, SWITCH, action_with, applied, files_with, menu

SINGLE_MODULE = MODULE.replace(f"  {SWITCH}\n\n", "")
SINGLE_RESOURCE = RESOURCE.replace(f"  {SWITCH}\n", "")
ENABLED = "lifecycle { enabled = var.on }"
ENABLED_MODULE = MODULE.replace(SWITCH, ENABLED)
ONE_OUTPUT = 'output "a" { value = X[0].id }\n'
TWO_OUTPUTS = ONE_OUTPUT + 'output "b" { value = [X[0].id] }\n'
READER = 'resource "terraform_data" "a" {\n  %s\n  input = X[count.index].id\n}\n'
MOVE = moved("X", "X[0]")
MOVE_BACK = moved("X[0]", "X")

NEEDED = [
    (SINGLE_MODULE, ""),
    (SINGLE_MODULE, moved("module.old", "X")),
    (SINGLE_MODULE, READER % SWITCH),
    (SINGLE_MODULE, 'output "c" { value = X[*].id }\n'),
    (SINGLE_RESOURCE, moved("terraform_data.old", "X")),
]
UNNEEDED = [
    (SINGLE_MODULE, MOVE_BACK),
    (SINGLE_RESOURCE, ""),
    (SINGLE_RESOURCE, moved("terraform_data.old", "X") + MOVE_BACK),
]
IN_DOUBT = [
    (SINGLE_MODULE, 'output "c" { value = X[1].id }\n'),
    (SINGLE_MODULE, READER % "count = 2"),
    (SINGLE_MODULE, moved("X[1]", "X")),
    (SINGLE_MODULE, moved('module.old["a"]', "X")),
    (SINGLE_RESOURCE, moved("terraform_data.old[0]", "X")),
    (SINGLE_MODULE, moved("X[0]", "module.y")),
    (SINGLE_MODULE, MOVE + moved("terraform_data.node", "X[0].terraform_data.node")),
    (SINGLE_MODULE, 'terraform { required_version = "~> 1.0.0" }\n'),
]


def update(files, **where):
    return action_with("Update", files, **where)


@pytest.mark.parametrize(("source", "rest"), NEEDED)
def test_the_update_comes_first_and_adds_the_move_below_the_block(source, rest):
    files = files_with(ONE_OUTPUT + rest, source)
    action = menu(files)[0]
    assert action.title.endswith(", and add a `moved` block")
    assert action.message is None
    assert applied(action, files)["x.tf"] == files["x.tf"] + "\n" + files_with(MOVE_BACK, source)["main.tf"]


@pytest.mark.parametrize(("source", "is_moved"), [(MODULE, True), (RESOURCE, False)])
def test_a_block_with_enabled_is_moved_like_a_single_one(splat_ls, source, is_moved):
    files = files_with(ONE_OUTPUT + 'output "b" { value = X[0].id }\n', source.replace(SWITCH, ENABLED))
    assert ("from = module.x[0]" in applied(update(files), files)["x.tf"]) is is_moved
    splat_ls.write(files)
    assert ("add a `moved` block with" in splat_ls("check").out) is is_moved


@pytest.mark.parametrize(("source", "rest"), UNNEEDED + IN_DOUBT)
def test_otherwise_only_a_doubt_gets_the_reminder(source, rest):
    action = update(files_with(TWO_OUTPUTS + rest, source))
    assert list(action.edits) == ["main.tf"]
    assert "moved" not in action.title
    assert (action.message is not None) is ((source, rest) in IN_DOUBT)


@pytest.mark.parametrize(("source", "rest"), NEEDED + UNNEEDED + IN_DOUBT)
def test_the_command_waits_for_the_move(splat_ls, source, rest):
    splat_ls.write(files_with(ONE_OUTPUT + rest, source))
    report = splat_ls("check").out
    assert ("If you've removed a `count`, add a `moved` block with" in report) is ((source, rest) in NEEDED)
    is_unneeded = (source, rest) in UNNEEDED
    assert ("(may need a `moved` block)" in report) is not is_unneeded
    splat_ls("fix --unsafe")
    assert (".x[0].id" not in splat_ls.read("main.tf")) is is_unneeded


@pytest.mark.parametrize(("source", "waits"), [(SINGLE_MODULE, True), (SINGLE_RESOURCE, False)])
def test_a_computed_index_waits_too(splat_ls, source, waits):
    splat_ls.write(files_with(READER % "count = 2", source))
    splat_ls("fix --unsafe")
    assert ("[count.index]" in splat_ls.read("main.tf")) is waits


def test_another_index_of_a_resource_keeps_the_reminder():
    assert update(files_with(ONE_OUTPUT + 'output "b" { value = X[1].id }\n', SINGLE_RESOURCE)).message


def test_the_note_gives_the_block(splat_ls):
    splat_ls.write(files_with(ONE_OUTPUT, SINGLE_MODULE))
    assert "a `moved` block with `from = module.x[0]` and `to = module.x` to avoid" in splat_ls("check").out


def test_a_data_source_has_nothing_to_move(splat_ls):
    splat_ls.write({"main.tf": 'data "other_thing" "a" {}\noutput "a" { value = data.other_thing.a[0].id }\n'})
    assert "moved" not in splat_ls("check").out


@pytest.mark.parametrize("source", [SINGLE_MODULE, SINGLE_RESOURCE])
def test_the_update_reverses_the_move_that_came_with_the_count(splat_ls, source):
    files = files_with(TWO_OUTPUTS + "#- moved.tf\n" + MOVE, source)
    action = update(files)
    assert action.title.endswith(", and reverse its `moved` block")
    assert action.message is None
    assert applied(action, files) == files_with(TWO_OUTPUTS.replace("[0]", "") + "#- moved.tf\n" + MOVE_BACK, source)

    splat_ls.write(files)
    splat_ls("fix --unsafe")
    assert "If you've removed a `count`, swap `from` and `to` in the `moved` block" in splat_ls("check main.tf").out


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (MOVE, MOVE_BACK),
        (MOVE.replace("\n", "\r\n"), MOVE_BACK.replace("\n", "\r\n")),
        ("moved {\n  to   = X[0]\n  from = X\n}\n", "moved {\n  to   = X\n  from = X[0]\n}\n"),
        (moved("X    # Old", "X[0] # New"), moved("X[0] # Old", "X    # New")),
    ],
)
def test_a_quick_fix_reverses_the_move(old, new):
    files = files_with(old, SINGLE_MODULE)
    ((_, finding),) = findings_of(files)
    assert finding.full_message == (
        "`module.x` is a single module, so a plan refuses a move to `[0]`. "
        "If you've removed its `count`, reverse the move"
    )
    (action,) = menu(files, at=r"x\[0")
    assert action.title == "Reverse the move"
    assert applied(action, files) == files_with(new, SINGLE_MODULE)


@pytest.mark.parametrize(
    "other",
    [moved("terraform_data.node", "X[0].terraform_data.node"), moved("X[1]", "X"), MOVE_BACK, MOVE],
)
def test_another_move_of_an_instance_withholds_the_reversal(other):
    files = files_with(MOVE + "#- other.tf\n" + other, SINGLE_MODULE)
    ((_, finding),) = findings_of(files)
    assert finding.full_message == "`module.x` is a single module, so a plan refuses a move to `[0]`"
    assert menu(files, at=r"x\[0") == []


@pytest.mark.parametrize(
    ("rest", "skipped"),
    [
        ('#- moved.tf.json\n{"moved": [{"from": "X", "to": "X[0]"}]}', []),
        ("#- moved.tf\n" + MOVE, ["moved.tf"]),
    ],
)
def test_a_move_that_cannot_be_edited_gets_the_reminder(rest, skipped):
    action = update(files_with(TWO_OUTPUTS + rest, SINGLE_MODULE), skipped_files=skipped)
    assert list(action.edits) == ["main.tf"]
    assert "`moved` blocks" in action.message


WHOLE_USES = ["[for o in X : o.id]", "length(X)"]


@pytest.mark.parametrize("use", WHOLE_USES)
@pytest.mark.parametrize(("source", "rest"), [*NEEDED[:2], NEEDED[-1], *UNNEEDED, IN_DOUBT[-1], (SINGLE_MODULE, MOVE)])
def test_a_use_of_the_whole_block_gets_the_label_and_the_note_of_an_index(use, source, rest):
    def advice(value):
        (_, finding), *_ = findings_of(files_with(f'output "a" {{ value = {value} }}\n' + rest, source))
        return finding.notes("main.tf"), finding.advice.warning_suffix

    assert advice(use) == advice("X[0].id")


def test_the_length_of_a_module_with_enabled_names_the_move(splat_ls):
    splat_ls.write(files_with('output "a" { value = length(X) > 0 }\n', ENABLED_MODULE))
    report = splat_ls("check").out
    assert "help: Use `module.x[*]` (may need a `moved` block)" in report
    assert "a `moved` block with `from = module.x[0]` and `to = module.x` to avoid" in report


def test_an_update_that_adds_the_move_does_not_ask_for_it():
    action = update(files_with('output "a" { value = length(X) > 0 ? X[0].id : null }\n', ENABLED_MODULE))
    assert action.title == "Update all 2 references to `module.x`, and add a `moved` block"
    assert "moved" not in (action.message or "")


@pytest.mark.parametrize("use", WHOLE_USES)
@pytest.mark.parametrize("source", [SINGLE_MODULE, SINGLE_RESOURCE])
def test_only_an_index_shows_that_the_block_had_no_for_each(use, source):
    loop = WHOLE_USES[0]
    whole = f'output "whole" {{ value = [{use}, {loop}, {loop}] }}\n'
    assert "`moved` blocks" in update(files_with(whole, source), at="for o in [mt]").message
    assert update(files_with(whole + ONE_OUTPUT, source)).message is None
