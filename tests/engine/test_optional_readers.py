"""The engine applies a module. Its block `X` then gets a switch, and our repairs are judged by the plans.

While `X` is on, no plan changes anything. While `X` is off, no reader silently gets a gap or a null.
"""

import re
import subprocess
from itertools import product
from pathlib import Path

import pytest

from tests.support.engine import binary
from tests.support.moves import moved
from tests.support.optional_blocks import CHILD, MODULE, RESOURCE, SWITCH, action_with, applied, files_with, menu
from tests.support.terraform import outputs, plan_changes, write

pytestmark = pytest.mark.engine

NAMES = {RESOURCE: "X.input.names", MODULE: "X.names"}
USES = {
    # The use, and its value after the first fix while `X` is off.
    "X.id": None,
    "[X.id]": [],
    '["a", X.id, "b"]': ["a", "b"],
    'flatten([X.id, ["a"]])': ["a"],
    'concat(["c"], NAMES)': ["c"],
    "[for name in NAMES : upper(name)]": [],
    '"${X.id}:${X.id}"': None,
    "{ id = upper(X.id) }": {"id": None},
    'try(X.id, "none")': "none",
}
OUTPUT = 'output "oN" {\n  value = USE\n}\n'
SINGLE = 'resource "terraform_data" "singleN" {\n  triggers_replace = USE\n}\n'
SWITCHED = f'resource "terraform_data" "switchedN" {{\n  {SWITCH}\n\n  triggers_replace = USE\n}}\n'
CALL = 'module "callN" {\n  source = "./child"\n  zone   = jsonencode(USE)\n}\n'
STALE = r"\.x\.[a-z]"


def readers(source, *kinds):
    blocks = (kind.replace("N", str(number), 1).replace("USE", use) for kind, (number, use) in numbered(kinds))
    return "\n".join(blocks).replace("NAMES", NAMES[source])


def numbered(kinds):
    return product(kinds, enumerate(USES))


def apply_without_count(folder, files):
    write(folder, {**files, "x.tf": files["x.tf"].replace(f"  {SWITCH}\n", "")})
    outputs(folder)


def with_fixes(files, choose):
    """Applies the action that `choose` returns at the first broken reference, until there's no such reference."""
    for _ in range(100):
        if not re.search(STALE, files["main.tf"]):
            return files
        files = applied(choose(files), files)
    pytest.fail("A fix has left its reference as it was.")


def first_fix(files):
    return next(action for action in menu(files, at=STALE) if action.title.startswith("Use"))


def same_count(files):
    return action_with("same `count`", files, at=STALE) or first_fix(files)


@pytest.mark.parametrize("source", [RESOURCE, MODULE], ids=["resource", "module"])
def test_the_update_and_the_first_fixes(tmp_path, source):
    files = files_with(readers(source, OUTPUT, SINGLE, SWITCHED), source)
    apply_without_count(tmp_path, files)
    files = applied(action_with("Update", files), files)
    write(tmp_path, with_fixes(files, first_fix))
    assert plan_changes(tmp_path) == {}

    # A reader that always exists may stop the plan, so only the others are planned while `X` is off.
    only_outputs = files_with(readers(source, OUTPUT, SWITCHED), source)
    write(tmp_path, with_fixes(only_outputs, first_fix))
    changes = plan_changes(tmp_path, "-var", "on=false")
    assert [changes[f"o{number}"][1] for number in range(len(USES))] == list(USES.values())


@pytest.mark.parametrize("source", [RESOURCE, MODULE], ids=["resource", "module"])
def test_the_same_count(tmp_path, source):
    files = files_with(readers(source, SINGLE, CALL), source)
    apply_without_count(tmp_path, files)
    write(tmp_path, with_fixes(files, same_count))
    subprocess.run([binary(), "fmt", "-check", "main.tf"], cwd=tmp_path, check=True, capture_output=True)
    assert plan_changes(tmp_path) == {}

    changes = plan_changes(tmp_path, "-var", "on=false")
    # The readers with `try` keep their fallback, and all others go away.
    remaining = [address for address, (actions, _, _) in changes.items() if actions != ["delete"]]
    assert remaining == ["terraform_data.single8", "module.call8.terraform_data.node"]
    assert len(changes) == 2 * len(USES) + 1


@pytest.mark.parametrize(
    ("source", "older_move"),
    [
        (RESOURCE, ""),
        (RESOURCE, moved("terraform_data.old", "X")),
        (MODULE, moved("module.old", "X")),
        (MODULE, moved("terraform_data.old", "X.terraform_data.node")),
    ],
    ids=["resource", "renamed resource", "renamed module", "move into the module"],
)
def test_the_update_replaces_nothing(tmp_path, source, older_move):
    files = files_with('output "a" { value = X.id }\noutput "b" { value = [X.id] }\n' + older_move, source)
    apply_without_count(tmp_path, files)
    write(tmp_path, applied(action_with("Update", files), files))
    assert plan_changes(tmp_path) == {}


@pytest.mark.parametrize("is_count_applied", [True, False], ids=["applied", "never applied"])
@pytest.mark.parametrize(
    ("source", "older_move"),
    [(MODULE, ""), (RESOURCE, moved("terraform_data.old", "X")), (RESOURCE, "")],
    ids=["module", "renamed resource", "resource"],
)
def test_there_and_back(tmp_path, source, older_move, is_count_applied):
    files = files_with('output "a" { value = X.id }\noutput "b" { value = X.id }\n' + older_move, source)
    apply_without_count(tmp_path, files)
    files = applied(action_with("Update", files), files)
    if is_count_applied:
        write(tmp_path, files)
        assert plan_changes(tmp_path) == {}
        outputs(tmp_path)

    indexed = files_with('output "a" { value = X[0].id }\noutput "b" { value = X[0].id }\n' + older_move, source)
    files = {**indexed, "x.tf": files["x.tf"].replace(f"  {SWITCH}\n", "")}
    write(tmp_path, applied(action_with("Update", files), files))
    assert plan_changes(tmp_path) == {}


@pytest.mark.parametrize("is_count_applied", [True, False], ids=["applied", "never applied"])
@pytest.mark.parametrize(
    ("source", "older_move"),
    [(MODULE, ""), (RESOURCE, moved("terraform_data.old", "X"))],
    ids=["module", "renamed resource"],
)
def test_a_block_that_never_had_a_move_loses_its_count(tmp_path, source, older_move, is_count_applied):
    files = files_with('output "a" { value = X[0].id }\n' + older_move, source)
    single = {**files, "x.tf": files["x.tf"].replace(f"  {SWITCH}\n", "")}
    updated = applied(action_with("Update", single), single)
    write(tmp_path, files if is_count_applied else {**single, "main.tf": updated["main.tf"]})
    outputs(tmp_path)
    write(tmp_path, updated)
    assert plan_changes(tmp_path) == {}


@pytest.mark.parametrize("on", ["true", "false"])
@pytest.mark.parametrize(
    "child",
    [
        CHILD,
        CHILD + moved("terraform_data.old", "terraform_data.node"),
        'module "inner" { source = "../inner" }\noutput "id" { value = module.inner.id }\n',
    ],
    ids=["plain", "with a move", "only a call"],
)
def test_a_module_gets_enabled_instead_of_its_count(tmp_path, child, on):
    files = files_with('output "a" { value = var.on ? X[0].id : null }\n', MODULE)
    files |= {"child/main.tf": child, "inner/main.tf": CHILD, "terraform.tfvars": f"on = {on}\n"}
    write(tmp_path, files)
    outputs(tmp_path)

    # Only OpenTofu has `enabled`, so Terraform's module just loses its `count` while it's on.
    is_opentofu = Path(binary()).stem == "tofu"
    files["x.tf"] = files["x.tf"].replace(SWITCH, "lifecycle { enabled = var.on }" if is_opentofu else "")
    write(tmp_path, applied(action_with("moved", files), files))
    changes = [actions for actions, _, _ in plan_changes(tmp_path).values()]
    assert changes == ([] if is_opentofu or on == "true" else [["create"]])


@pytest.mark.parametrize("source", [RESOURCE, MODULE], ids=["resource", "module"])
def test_a_reader_that_counts_the_instances_survives_the_loss_of_the_count(tmp_path, source):
    reader = 'resource "terraform_data" "a" {\n  count = length(X) == 1 ? 1 : 0\n  input = X[0].id\n}\n'
    files = files_with(reader, source)
    write(tmp_path, files)
    outputs(tmp_path)

    files["x.tf"] = files["x.tf"].replace(f"  {SWITCH}\n", "")
    # The update leaves the length of a module to the author.
    if source is MODULE:
        files = applied(action_with("length(", files, at="length"), files)
    write(tmp_path, applied(action_with("Update", files, at=r"x\[0"), files))
    assert plan_changes(tmp_path) == {}
