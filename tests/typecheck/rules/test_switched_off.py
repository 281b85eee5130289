"""The cause of a missing instance is its block, not the variable that switches the block off."""

import re

import pytest

CHECK = "check --baseline old.json --format concise"
BLOCKS = """variable "on" { default = false }
resource "terraform_data" "a" { count = var.on ? 1 : 0 }
resource "terraform_data" "b" { count = var.on ? 1 : 0 }
locals {
  a     = terraform_data.a
  b     = terraform_data.b
  a_ids = terraform_data.a[*].id
  b_ids = terraform_data.b[*].id
}
"""
USES = [
    "terraform_data.@[0].id",
    '"id-${one(terraform_data.@[*].id)}"',
    "element(terraform_data.@[*].id, 0)",
    "one(terraform_data.@).id",
    "[for o in terraform_data.@ : o.id][0]",
    "element(local.@[*].id, 0)",
    "local.@_ids[0]",
]


def output(name, code, block):
    return f'output "{name}" {{ value = {code.replace("@", block)} }}\n'


def places(ran):
    return re.findall(r"(?m)^(\S+:\d+):\d+: warning\[fails-by-default\]", ran.out)


def test_each_block_has_one_finding(splat_ls):
    uses = [output(f"{block}{number}", use, block) for block in "ab" for number, use in enumerate(USES)]
    splat_ls.write({"blocks.tf": BLOCKS, "uses.tf": "".join(uses)})
    assert places(splat_ls("check")) == ["uses.tf:1", f"uses.tf:{len(USES) + 1}"]


@pytest.mark.parametrize("use", USES)
def test_a_baseline_only_accepts_further_uses_of_the_same_block(splat_ls, use):
    splat_ls.write({"blocks.tf": BLOCKS, "old.tf": output("old", USES[0], "a")})
    splat_ls(f"{CHECK} --update-baseline")
    splat_ls.write({"new.tf": output("a", use, "a") + output("b", use, "b")})
    assert places(splat_ls(CHECK)) == ["new.tf:2"]


def test_a_comment_only_covers_its_own_block(splat_ls):
    ignored = "# splat-ls: ignore[fails-by-default]\n" + output("old", USES[0], "a")
    new = output("a", USES[1], "a") + output("b", USES[1], "b")
    splat_ls.write({"blocks.tf": BLOCKS, "old.tf": ignored, "new.tf": new})
    assert places(splat_ls("check")) == ["new.tf:2"]


def test_a_list_that_the_block_leaves_too_short_has_the_same_cause(splat_ls):
    short = output("short", 'concat(["a"], terraform_data.@[*].id)[1]', "a")
    splat_ls.write({"blocks.tf": BLOCKS, "uses.tf": short})
    assert "type-mismatch" in splat_ls("check").out
    splat_ls.write({"old.tf": "# splat-ls: ignore[fails-by-default]\n" + output("old", USES[0], "a")})
    assert splat_ls("check").status == 0


def test_the_blocks_of_a_called_module(splat_ls):
    outputs = output("a", "terraform_data.@[*].id", "a") + output("b", "terraform_data.@[*].id", "b")
    call = 'module "net" {\n  source = "./net"\n  on     = var.on\n}\nvariable "on" { default = false }\n'
    uses = [output(f"use{number}", "module.net.@[0]", block) for number, block in enumerate("aab")]
    splat_ls.write({"net/main.tf": BLOCKS + outputs, "main.tf": call, "uses.tf": "".join(uses)})
    assert places(splat_ls("check")) == ["uses.tf:1", "uses.tf:3"]


def test_a_loop_over_a_disabled_block_has_one_finding(splat_ls):
    block = 'variable "on" { default = false }\nresource "terraform_data" "a" {\n  lifecycle { enabled = var.on }\n}\n'
    splat_ls.write({"main.tofu": block + output("ids", "[for o in terraform_data.@ : o.id]", "a")})
    assert splat_ls("check --statistics").out.startswith("1  single-value-splat\n1 finding")
