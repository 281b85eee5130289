"""A cause is reported once in each file, whatever else is checked. A comment or entry at any use hides all."""

import json
import os
import random
from pathlib import Path

import pytest

from tests.support.engine import SEED

DECLARATIONS = """variable "teams" { type = list(object({ users = list(object({ name = string })) })) }
variable "on" { default = false }
variable "nics" {
  type    = list(object({ ip = string }))
  default = null
}
resource "terraform_data" "cache" { count = var.on ? 1 : 0 }
locals { users = [for team in var.teams : [for user in team.users : user]] }
"""
USES = {
    "flatten": ("local.users[*].name", "merge(local.users...)", "[for user in local.users : user.name]"),
    "null": ("length(var.nics)", "var.nics[*].ip"),
    "switch": ("terraform_data.cache[0].id", "[terraform_data.cache[0].id]"),
}
each_cause = pytest.mark.parametrize("uses", USES.values(), ids=USES)


def output(name, value, comment=""):
    return f'output "{name}" {{ value = {value} }}{comment}\n'


def found(splat_ls, arguments=""):
    """Returns the file, line and code of each finding."""
    findings = json.loads(splat_ls(f"check --format json {arguments}").out)
    return [(os.path.basename(each["filename"]), each["location"]["row"], each["code"]) for each in findings]


@each_cause
def test_once_in_each_file(splat_ls, uses):
    first, second = uses[:2]
    splat_ls.write({"main.tf": DECLARATIONS, "a.tf": output("a", first) + output("b", second)})
    splat_ls.write({"b.tf": output("c", second) + output("d", first)})
    assert [finding[:2] for finding in found(splat_ls)] == [("a.tf", 1), ("b.tf", 1)]
    assert [finding[:2] for finding in found(splat_ls, "b.tf")] == [("b.tf", 1)]


def test_at_the_first_use_whose_rule_is_on(splat_ls):
    splat_ls.write({"main.tf": DECLARATIONS, "a.tf": "".join(map(output, "abc", USES["flatten"]))})
    assert found(splat_ls, "--select type-mismatch") == [("a.tf", 2, "type-mismatch")]
    splat_ls.write({".splat-ls.toml": '[rules]\nmissing-splat = "hint"\n'})
    assert found(splat_ls) == [("a.tf", 2, "type-mismatch")]


@each_cause
def test_one_fix_repairs_more_uses_than_fix_has_rounds(splat_ls, uses):
    splat_ls.write({"main.tf": DECLARATIONS + "".join(output(f"o{n}", uses[-(n % 2)]) for n in range(30))})
    assert splat_ls("fix --unsafe").out == "Fixed 1 finding in 1 file.\n"
    assert found(splat_ls) == []


@each_cause
@pytest.mark.parametrize("arguments", ["", "a.tf", "--select missing-splat,fails-by-default"])
def test_a_comment_at_any_use_hides_all(splat_ls, uses, arguments):
    splat_ls.write({"main.tf": DECLARATIONS, "a.tf": output("a", uses[0])})
    splat_ls.write({"b.tf": output("b", uses[0]) + output("c", uses[1], " # splat-ls: ignore[legacy-index]")})
    assert found(splat_ls, arguments) != []
    splat_ls.write({"b.tf": output("b", uses[0]) + output("c", uses[1], " # splat-ls: ignore")})
    assert found(splat_ls, arguments) == []


def test_an_entry_for_the_first_use_alone_hides_the_other_files(splat_ls):
    line = output("a", USES["flatten"][0])
    entry = {"path": "a.tf", "code": "missing-splat", "text": line.strip(), "count": 1}
    splat_ls.write({"main.tf": DECLARATIONS, "a.tf": line, "b.tf": output("b", USES["flatten"][1])})
    splat_ls.write({"old.json": json.dumps({"version": 1, "findings": [entry]})})
    for arguments in ("", "b.tf", "--select type-mismatch"):
        assert found(splat_ls, f"--baseline old.json {arguments}") == []


def test_a_later_use_without_an_entry_leaves_its_neighbor_hidden(splat_ls):
    """The second line's only entry is for `var.teams.users`."""
    lines = [output("a", USES["flatten"][0]), output("b", f"[{USES['flatten'][0]}, var.teams.users]")]
    entries = [{"path": "a.tf", "code": "missing-splat", "text": line.strip(), "count": 1} for line in lines]
    splat_ls.write({"main.tf": DECLARATIONS, "a.tf": "".join(lines)})
    splat_ls.write({"old.json": json.dumps({"version": 1, "findings": entries})})
    assert len(found(splat_ls)) == 2
    assert found(splat_ls, "--baseline old.json") == []


def test_a_copy_of_an_accepted_block_is_new(splat_ls):
    block = """resource "terraform_data" "%s" {
      for_each         = { for team, name in { a = { id = 1, size = 2 } } : name => team }
      input            = each.value.id
      triggers_replace = each.value.size
    }\n"""
    splat_ls.write({"main.tf": block % "a"})
    assert "Wrote 1 finding" in splat_ls("check --baseline b.json --update-baseline").out
    splat_ls.write({"main.tf": block % "a" + block % "b"})
    assert len(found(splat_ls, "--baseline b.json")) == 1


NET = 'resource "terraform_data" "m" { for_each = toset(["a"]) }\n' + output("all", "terraform_data.m[*]", "%s")
PROD = 'module "net" { source = "../net" }\n' + "".join(output(name, "module.net.all[*].id") for name in "ab")


def test_a_cause_in_a_called_module_is_also_reported_once_in_its_caller(splat_ls):
    splat_ls.write({"net/net.tf": NET % "", "prod/prod.tf": PROD})
    assert found(splat_ls) == [("net.tf", 2, "map-splat"), ("prod.tf", 2, "unknown-attribute")]
    assert found(splat_ls, "prod") == [("prod.tf", 2, "unknown-attribute")]


def test_only_a_comment_at_a_cause_in_a_called_module_hides_its_uses(splat_ls):
    splat_ls.write({"net/net.tf": NET % "", "prod/prod.tf": PROD})
    assert found(splat_ls, "prod --ignore map-splat") == [("prod.tf", 2, "unknown-attribute")]
    splat_ls("check net --baseline old.json --update-baseline")
    assert found(splat_ls, "prod --baseline old.json") == [("prod.tf", 2, "unknown-attribute")]
    splat_ls.write({"net/net.tf": NET % " # splat-ls: ignore[map-splat]"})
    assert found(splat_ls, "prod") == []


def random_files(rng):
    """Returns the blocks of three files: uses of all causes, and other mistakes."""
    values = [use for uses in USES.values() for use in uses] + ["var.teams[*].usrs", "var.teams.*.users"]
    files = {"a.tf": [], "b.tf": [], "c.tf": []}
    for number in range(12):
        comment = " # splat-ls: ignore" if rng.random() < 0.05 else ""
        # On a line of its own, a value has the same text as in other blocks.
        files[rng.choice(list(files))].append(f'output "o{number}" {{\n  value = {rng.choice(values)}{comment}\n}}\n')
    return files


@pytest.mark.parametrize("round_", range(8))
def test_the_findings_of_a_file_are_the_same_whichever_others_are_checked(splat_ls, round_):
    files = random_files(random.Random(f"{SEED} {round_}"))
    splat_ls.write({"main.tf": DECLARATIONS} | {name: "".join(blocks) for name, blocks in files.items()})
    together = found(splat_ls)
    assert together != []
    for name in files:
        assert found(splat_ls, name) == [finding for finding in together if finding[0] == name]
        assert found(splat_ls, f"--exclude {name}") == [finding for finding in together if finding[0] != name]


@pytest.mark.parametrize("round_", range(8))
def test_reordering_or_deleting_blocks_brings_back_no_accepted_finding(splat_ls, round_):
    rng = random.Random(f"{SEED} {round_}")
    files = random_files(rng)
    splat_ls.write({"main.tf": DECLARATIONS} | {name: "".join(blocks) for name, blocks in files.items()})
    assert found(splat_ls) != []
    splat_ls("check --baseline b.json --update-baseline")
    for name, blocks in files.items():
        kept = [block for block in blocks if "ignore" in block or rng.random() < 0.7]
        splat_ls.write({name: "".join(rng.sample(kept, len(kept)))})
        assert found(splat_ls, "--baseline b.json") == []
        assert found(splat_ls, f"--baseline b.json {name}") == []


def test_ignoring_a_file_leaves_a_switch_in_the_others(splat_ls):
    uses = [USES["switch"][0], USES["flatten"][0]]
    splat_ls.write({"main.tf": DECLARATIONS, "a.tf": "# splat-ls: ignore-file\n" + "".join(map(output, "ab", uses))})
    splat_ls.write({"b.tf": "".join(map(output, "cd", uses))})
    assert found(splat_ls) == [("b.tf", 1, "fails-by-default")]


def test_a_rule_that_is_turned_down_takes_no_other_severity(splat_ls):
    splat_ls.write({"main.tf": DECLARATIONS, "a.tf": "".join(map(output, "ab", reversed(USES["null"])))})
    splat_ls.write({".splat-ls.toml": '[rules]\nnullable-list-splat = "information"\n'})
    assert found(splat_ls) == [("a.tf", 2, "fails-by-default")]


def test_an_entry_of_a_linked_file_counts_in_each_module(splat_ls):
    line = output("a", USES["flatten"][0])
    for module in ("one", "two"):
        splat_ls.write({f"{module}/main.tf": DECLARATIONS + output("b", USES["flatten"][1])})
    entry = {"path": "one/a.tf", "code": "missing-splat", "text": line.strip(), "count": 1}
    splat_ls.write({"one/a.tf": line, "old.json": json.dumps({"version": 1, "findings": [entry]})})
    os.symlink(Path("../one/a.tf"), "two/a.tf")
    assert found(splat_ls) != []
    assert found(splat_ls, "--baseline old.json") == []
