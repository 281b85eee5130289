"""An accepted finding stays accepted after `splat-ls fix` or `fmt` has touched its line."""

import random
import re
import subprocess

import pytest

from tests.support.engine import SEED, binary
from tests.support.slow import slow_except_first

CHECK = "check --baseline old.json --format concise"
PASSES = "No new findings in 2 files.\n"
VARIABLES = """
variable "hosts" { type = list(object({ name = string, disks = list(object({ size = number })) })) }
variable "zones" { type = set(object({ name = string })) }
variable "i" { type = number }
variable "any" {}
"""
MISTAKES = [
    "var.hosts.*.nmae",
    "var.hosts.0.nmae",
    "var.hosts.*.disks.0.szie",
    "var.hosts[*].disks.*.szie",
    "upper(var.hosts.*.name)",
    "var.hosts.*.name + var.zones.*.name",
    "var.hosts[*].nmae",
    "var.hosts.*.name[var.i - 1].first",
    "var.zones.*.name[0].first",
]
# Without invalid splats: their attributes have no other findings to accept.
OLD_SPELLINGS = [
    "var.hosts.*.name",
    "var.hosts.*.name[var.i + 1]",
    "var.hosts.*.disks.0.size[length(var.zones.*.name) - 1]",
    "var.hosts.*.disks[*]",
    "var.hosts.0.name",
    "var.zones.*.name[0]",
    "var.any.*.id[0]",
]
PLACES = [
    "MISTAKE",
    '"${MISTAKE}"',
    "[OLD, MISTAKE]",
    "{ a = MISTAKE, b = OLD } # it's \"odd",
    "[\n    OLD, MISTAKE,\n  ]",
    "[{\n    a = OLD }, MISTAKE, {\n    b = 1\n  }]",
    '"${jsonencode([\n    OLD, MISTAKE])}"',
    '<<-EOT\n    # "${jsonencode(OLD)} // ${jsonencode(MISTAKE)}\n  EOT',
    '["PADDING", OLD, MISTAKE, OLD]',
    '[MISTAKE, "PADDING", OLD, OLD]',
]


def random_locals(chance):
    parts = {
        "MISTAKE": lambda: chance.choice(MISTAKES),
        "OLD": lambda: chance.choice(OLD_SPELLINGS),
        "PADDING": lambda: "x" * chance.randrange(100, 200),  # An entry is cut at 200 characters.
    }
    values = [re.sub("|".join(parts), lambda name: parts[name[0]](), chance.choice(PLACES)) for _ in range(40)]
    return "locals {\n" + "".join(f"  v{number} = {value}\n" for number, value in enumerate(values)) + "}\n"


def respaced(chance, code):
    def spaces():
        return chance.choice(["", " ", "  ", "\t"])

    return re.sub(r" *([,()=+]) *", lambda found: spaces() + found[1] + spaces(), code)


def accept(splat_ls, code):
    splat_ls.write({"variables.tf": VARIABLES, "main.tf": code})
    ran = splat_ls(f"{CHECK} --update-baseline")
    assert (ran.status, ran.err) == (0, "")


@pytest.mark.parametrize("seed", slow_except_first(range(SEED, SEED + 3)))
def test_no_finding_returns_after_fix_or_a_change_of_spacing(splat_ls, seed):
    chance = random.Random(seed)
    code = respaced(chance, random_locals(chance))
    accept(splat_ls, code)
    splat_ls.write({"main.tf": respaced(chance, code)})
    assert splat_ls(CHECK).out == PASSES
    splat_ls("fix")
    assert ".*" not in splat_ls.read("main.tf")
    assert splat_ls(CHECK).out == PASSES
    assert splat_ls("check --fail-level error").status == 1


@pytest.mark.engine
def test_no_finding_returns_after_fmt(splat_ls):
    chance = random.Random(SEED)
    code = respaced(chance, random_locals(chance))
    accept(splat_ls, code)
    subprocess.run([binary(), "fmt"], check=True, capture_output=True)
    assert splat_ls.read("main.tf").count('= "${') < len(re.findall(r'=\s*"\$\{', code))
    assert splat_ls(CHECK).out == PASSES


LONG = "x" * 200


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("a = var.hosts.*.nmae", "b = var.hosts[*].nmae"),
        ("a = var.hosts.*.nmae", "a = var.hosts[*].naem"),
        ("a = var.hosts.*.nmae", "a = var.zones[*].nmae"),
        ("a = var.hosts.0.nmae", "a = var.hosts[1].nmae"),
        ("a = var.hosts.0.nmae + 1", "a = var.hosts[0].nmae - 1"),
        ("a = var.hosts.*.nmae", "a = reverse(var.hosts[*].nmae)"),
        (f'a = [var.hosts.*.nmae, "{LONG}"]', f'a = [var.hosts[*].naem, "{LONG}"]'),
        (f'a = ["{LONG}", var.hosts.*.nmae]', 'a = ["y", var.hosts[*].nmae]'),
    ],
)
def test_a_finding_in_other_code_is_new(splat_ls, old, new):
    accept(splat_ls, f"locals {{\n  {old}\n}}\n")
    splat_ls.write({"main.tf": f"locals {{\n  {new}\n}}\n"})
    assert "unknown-attribute" in splat_ls(CHECK).out


def test_a_respelled_copy_is_new(splat_ls):
    old = 'output "a" {\n  value = var.hosts.*.nmae\n}\n'
    accept(splat_ls, old)
    splat_ls.write({"main.tf": old + 'output "b" {\n  value = var.hosts[*].nmae\n}\n'})
    assert splat_ls(CHECK).out.startswith("main.tf:5:")


def test_an_update_replaces_a_respelled_entry(splat_ls):
    accept(splat_ls, "locals {\n  a = var.hosts.*.nmae\n}\n")
    splat_ls("fix")
    splat_ls(f"{CHECK} --update-baseline")
    assert re.findall(r'"text": "(.*)", "count": (\d)', splat_ls.read("old.json")) == [("a = var.hosts[*].nmae", "1")]
