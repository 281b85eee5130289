"""A block `X` that has just got its `count` is never replaced in silence."""

import pytest

from tests.support.moves import moved
from tests.support.optional_blocks import MODULE, RESOURCE, SWITCH, action_with, applied, files_with, menu

ONE_OUTPUT = 'output "a" { value = X.id }\n'
TWO_OUTPUTS = ONE_OUTPUT + 'output "b" { value = [X.id] }\n'
ARGUMENT = 'resource "terraform_data" "a" { input = X.id }\n'
MOVE = moved("X", "X[0]")

NEEDED = [
    (MODULE, ""),
    (MODULE.replace("var.on ? 1 : 0", "1"), ""),
    (MODULE, moved("module.old", "X")),
    (MODULE, moved("terraform_data.node", "X.terraform_data.node")),
    (MODULE, moved("X.terraform_data.old", "terraform_data.old")),
    (MODULE, 'terraform { required_version = ">= 0.15" }\n'),
    (MODULE, '#- override.tf\nmodule "x" { zone = "a" }\n'),
    (RESOURCE, moved("terraform_data.old", "X")),
]
UNNEEDED = [
    (MODULE, MOVE),
    (RESOURCE, ""),
    (RESOURCE, moved("terraform_data.old", "X") + MOVE),
    (RESOURCE, moved("terraform_data.old", "terraform_data.new")),
    (RESOURCE, 'terraform { required_version = "~> 0.15.0" }\n'),
]
IN_DOUBT = [
    (MODULE, moved("X.terraform_data.node", "X[0].terraform_data.node")),
    (MODULE, moved("X", "module.y")),
    (MODULE, 'terraform { required_version = "~> 1.0.0" }\n'),
    (RESOURCE, moved("X[0]", "X")),
    (RESOURCE, moved("terraform_data.old", "X[0]")),
]


def update(files, **where):
    return action_with("Update", files, **where)


def reminds(action):
    return "`moved` blocks" in (action.message or "")


@pytest.mark.parametrize(("source", "rest"), NEEDED)
def test_the_update_adds_the_move_below_the_block(source, rest):
    files = files_with(TWO_OUTPUTS + rest, source)
    action = update(files)
    assert action.title.endswith(", and add a `moved` block")
    assert not reminds(action)
    assert applied(action, files)["x.tf"] == files["x.tf"] + "\n" + files_with(MOVE, source)["main.tf"]


@pytest.mark.parametrize(("source", "rest"), UNNEEDED + IN_DOUBT)
def test_otherwise_only_a_doubt_gets_the_reminder(source, rest):
    action = update(files_with(TWO_OUTPUTS + rest, source))
    assert list(action.edits) == ["main.tf"]
    assert "moved" not in action.title
    assert reminds(action) is ((source, rest) in IN_DOUBT)


@pytest.mark.parametrize(("source", "rest"), NEEDED + UNNEEDED + IN_DOUBT)
def test_the_command_waits_for_the_move(splat_ls, source, rest):
    splat_ls.write(files_with(ONE_OUTPUT + rest, source))
    report = splat_ls("check").out
    assert ("add a `moved` block with `from = " in report) is ((source, rest) in NEEDED)
    is_unneeded = (source, rest) in UNNEEDED
    assert ("may need a `moved` block)" in report) is not is_unneeded
    splat_ls("fix --unsafe")
    assert (".x.id" not in splat_ls.read("main.tf")) is is_unneeded


def test_the_note_gives_the_block(splat_ls):
    splat_ls.write(files_with(ONE_OUTPUT, MODULE))
    assert "a `moved` block with `from = module.x` and `to = module.x[0]` to avoid" in splat_ls("check").out


@pytest.mark.parametrize(
    ("readers", "title"),
    [
        (ONE_OUTPUT, "Update the reference to `module.x`, and add a `moved` block"),
        (ARGUMENT + ONE_OUTPUT, "Update 1 of 2 references to `module.x`, and add a `moved` block"),
        (ARGUMENT, "Add a `moved` block for `module.x`"),
    ],
)
def test_the_move_comes_first_on_any_reference(readers, title):
    assert menu(files_with(readers, MODULE))[0].title == title


def test_the_move_of_a_block_with_several_instances_comes_last():
    offered = menu(files_with(ONE_OUTPUT, MODULE.replace("var.on ? 1 : 0", "2")))
    assert ["Update" in action.title for action in offered] == [False, False, True]


def test_a_single_reference_without_a_move_only_has_its_own_fixes():
    assert update(files_with(ONE_OUTPUT)) is None


def test_a_key_shows_that_the_instances_need_other_moves():
    assert "`moved` blocks" in update(files_with(TWO_OUTPUTS + 'output "c" { value = X["a"].id }\n')).message


def test_a_skipped_file_gets_no_move():
    action = update(files_with(TWO_OUTPUTS, MODULE), skipped_files=["x.tf"])
    assert list(action.edits) == ["main.tf"]
    assert "`moved` blocks" in action.message


@pytest.mark.parametrize(
    ("ending", "newline"), [("}", "\n"), ("} # The cache\n", "\n"), ("}\n", "\r\n"), ("} /* a\nb */\n", "\n")]
)
def test_the_move_starts_on_a_line_of_its_own(ending, newline):
    files = files_with(ONE_OUTPUT, MODULE.removesuffix("}\n") + ending)
    files["x.tf"] = files["x.tf"].replace("\n", newline)
    expected = ending.rstrip("\n") + "\n\n" + moved("module.x", "module.x[0]")
    assert applied(update(files), files)["x.tf"].endswith(expected.replace("\n", newline))


def test_a_count_that_an_override_adds_gets_no_move():
    files = files_with(ONE_OUTPUT + f'#- override.tf\nmodule "x" {{ {SWITCH} }}\n', MODULE.replace(SWITCH, ""))
    offered = menu(files)
    assert offered
    assert not [action for action in offered if "from = " in "".join(applied(action, files).values())]
