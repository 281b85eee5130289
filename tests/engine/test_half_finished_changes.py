"""The engine applies a module with `count`, and plans it after a half-finished change to `for_each`.

That plan fails or destroys a resource, and `check` says why. After the repair, the plan changes nothing.
"""

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.ide.update_references import broken_references
from tests.support.findings import findings_of
from tests.support.modules import module_of
from tests.support.terraform import outputs, plan_errors, plan_without_failing, write

pytestmark = pytest.mark.engine

BLOCK = 'resource "terraform_data" "%s" {\n  %s\n}\n'
CALL = 'module "net" {\n  source = "./net"\n  %s\n}\n'
MOVED = "moved {\n  from = %s\n  to   = %s\n}\n"
COUNT = "count = 1"
KEYS = 'for_each = toset(["web-0"])'
TRIGGER = "\n  lifecycle { replace_triggered_by = [terraform_data.x[%s].id] }"
X = "terraform_data.x"
THIS = "terraform_data.this"
MOVED_X = MOVED % (f"{X}[0]", f'{X}["web-0"]')
MOVED_Y = MOVED_X.replace(".x", ".y")


def change(folder, old, new):
    write(folder, {"main.tf": old, "net/main.tf": BLOCK % ("this", "")})
    outputs(folder)
    write(folder, {"main.tf": new})


def actions(folder, text):
    changes = plan_without_failing(folder, {"main.tf": text})
    assert (folder / "main.tf").exists(), "The plan failed."
    return {action for change in changes for action in change["change"]["actions"]}


def codes(text):
    return [finding.code for _, finding in findings_of({"main.tf": text, "net/main.tf": BLOCK % ("this", "")})]


@pytest.mark.parametrize("index", ["0", "count.index"])
@pytest.mark.parametrize(
    "for_each",
    [
        'terraform.workspace == "default" ? { web-0 = 1 } : {}',
        '{ for i in range(length(terraform.workspace) - 6) : "web-${i}" => i }',
        '{ for i in range(length(terraform.workspace) - 6) : format("%s-%d", "web", i) => i }',
    ],
)
def test_an_old_index(tmp_path, for_each, index):
    reader = BLOCK % ("reader", f"{COUNT}\n  triggers_replace = {X}[{index}].id")
    new = BLOCK % ("x", f"for_each = {for_each}") + MOVED_X + reader
    change(tmp_path, BLOCK % ("x", COUNT) + reader, new)
    assert [error["summary"] for error in plan_errors(tmp_path)] == ["Invalid index"]
    assert codes(new) == ["wrong-instance-key"]

    repaired = new.replace(f"[{index}].id", '["web-0"].id')
    assert codes(repaired) == []
    assert actions(tmp_path, repaired) == {"no-op"}


def test_an_old_index_in_a_trigger(tmp_path):
    trigger = TRIGGER % "count.index"
    new = BLOCK % ("x", KEYS) + BLOCK % ("y", KEYS + trigger) + MOVED_X + MOVED_Y
    change(tmp_path, BLOCK % ("x", COUNT) + BLOCK % ("y", COUNT + trigger), new)
    assert [error["summary"] for error in plan_errors(tmp_path)] == ['Reference to "count" in non-counted context']
    assert codes(new) == ["wrong-instance-key"]

    update = broken_references(module_of(new), "terraform_data.y", tests={})
    repaired = apply_edits(new, update.edits["main.tf"])
    assert codes(repaired) == []
    assert actions(tmp_path, repaired) == {"no-op"}


@pytest.mark.parametrize(
    ("old", "new", "source", "target", "meant"),
    [
        (BLOCK % ("old", ""), BLOCK % ("x", KEYS), "terraform_data.old", f"{X}[0]", f'{X}["web-0"]'),
        (BLOCK % ("x", COUNT), BLOCK % ("x", KEYS), f"{X}[0]", X, f'{X}["web-0"]'),
        (BLOCK % ("x", KEYS), BLOCK % ("x", COUNT), f'{X}["web-0"]', f'{X}["0"]', f"{X}[0]"),
        (BLOCK % ("x", KEYS), BLOCK % ("x", COUNT), f'{X}["web-0"]', X, f"{X}[0]"),
        (
            BLOCK % ("x", ""),
            CALL % KEYS,
            X,
            "module.net.terraform_data.this",
            'module.net["web-0"].terraform_data.this',
        ),
        (BLOCK % ("x", ""), CALL % COUNT, X, f"module.net.{THIS}", f"module.net[0].{THIS}"),
    ],
    ids=["number", "no key", "string", "no index", "module without a key", "module without an index"],
)
def test_a_target_that_no_instance_can_have(tmp_path, old, new, source, target, meant):
    wrong = new + MOVED % (source, target)
    change(tmp_path, old, wrong)
    assert "delete" in actions(tmp_path, wrong)
    assert codes(wrong) == ["moved-typo"]

    repaired = new + MOVED % (source, meant)
    assert codes(repaired) == []
    assert actions(tmp_path, repaired) == {"no-op"}


@pytest.mark.parametrize(
    ("new", "moves"),
    [
        (BLOCK % ("y", COUNT), [(X, "terraform_data.y[0.0]")]),
        (BLOCK % ("y", KEYS), [(X, "terraform_data.y[0]"), ("terraform_data.y[0]", 'terraform_data.y["web-0"]')]),
        (CALL % KEYS, [(X, "module.net.terraform_data.this"), ("module.net", 'module.net["web-0"]')]),
        (CALL % KEYS, [(X, "module.net[0].terraform_data.this"), ("module.net[0]", 'module.net["web-0"]')]),
    ],
)
def test_moves_that_only_look_wrong(tmp_path, new, moves):
    new += "".join(MOVED % move for move in moves)
    change(tmp_path, BLOCK % ("x", ""), new)
    assert actions(tmp_path, new) == {"no-op"}
    assert codes(new) == []
