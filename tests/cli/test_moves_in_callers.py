"""The command line knows the `moved` blocks of calling modules, as an editor does."""

from pathlib import Path

import pytest

from tests.support.moves import moved

GAINED = 'resource "aws_vpc" "a" { count = var.on ? 1 : 0 }\nvariable "on" {}\noutput "id" { value = aws_vpc.a.id }\n'
LOST = 'resource "aws_vpc" "a" {}\noutput "id" { value = aws_vpc.a[0].id }\n'
CALLS = 'module "net" { source = "./net" }\nmodule "other" { source = "./other" }\n'
STACK = 'module "stack" { source = "./stack" }\n'


@pytest.mark.parametrize("text", [GAINED, LOST])
@pytest.mark.parametrize(
    ("inner", "outer", "waits"),
    [
        (moved("aws_vpc.a", "module.net.aws_vpc.a"), "", True),
        (moved("module.old", "module.net"), "", True),
        ("", moved("aws_vpc.a", 'module.stack["eu"].module.net.aws_vpc.a'), True),
        ("", moved("module.old", "module.stack"), True),
        ("", "", False),
        (moved("aws_vpc.a", "module.net.aws_vpc.b"), "", False),
        (moved("aws_vpc.a", "module.other.aws_vpc.a"), "", False),
        ("", moved("module.old", "module.stack.module.other"), False),
        ("", moved("aws_vpc.a", "module.stack.aws_vpc.a"), False),
    ],
)
def test_fix_waits_if_a_caller_has_moved_the_resource(splat_ls, text, inner, outer, waits):
    splat_ls.write({"main.tf": STACK + outer, "stack/main.tf": CALLS + inner, "stack/net/main.tf": text})
    splat_ls("fix --unsafe stack/net")
    assert (splat_ls.read("stack/net/main.tf") == text) is waits
    assert ("add a `moved` block with" in splat_ls("check stack/net").out) is waits


def test_workers_know_the_moves_too(splat_ls):
    others = {f"other/{number}.tf": "" for number in range(100)}
    splat_ls.write({**others, "main.tf": CALLS + moved("aws_vpc.a", "module.net.aws_vpc.a"), "net/main.tf": GAINED})
    assert "may need a `moved` block" in splat_ls("check --jobs 2").out


def test_a_callers_move_of_an_instance_withholds_the_reversal(splat_ls):
    stale = 'module "a" { source = "example/a/aws" }\n' + moved("module.a", "module.a[0]")
    splat_ls.write({"main.tf": CALLS, "net/main.tf": stale})
    assert "reverse the move" in splat_ls("check net").out
    splat_ls.write({"main.tf": CALLS + moved("aws_vpc.a", "module.net.module.a[0].aws_vpc.a")})
    assert "a move to `[0]`\n" in splat_ls("check net").out


@pytest.mark.parametrize(("folders", "waits"), [(["dev"], True), (["prod"], True), (["dev", "prod"], False)])
def test_a_linked_file_waits_until_each_module_has_the_move(splat_ls, tmp_path, folders, waits):
    text = 'module "a" {\n  source = "example/a/aws"\n  count  = 1\n}\noutput "id" { value = module.a.id }\n'
    moves = {f"{folder}/moved.tf": moved("module.a", "module.a[0]") for folder in folders}
    splat_ls.write({"dev/main.tf": text, "dev/moved.tf": "", "prod/moved.tf": "", **moves})
    (tmp_path / "prod/main.tf").symlink_to(Path("../dev/main.tf"))
    splat_ls("fix --unsafe dev prod")
    assert (splat_ls.read("dev/main.tf") == text) is waits


def test_a_move_is_found_above_a_cycle_of_calls(splat_ls):
    stack = CALLS + 'module "root" { source = "../" }\n'
    outer = moved("aws_vpc.a", "module.stack.module.net.aws_vpc.a")
    splat_ls.write({"main.tf": STACK + outer, "stack/main.tf": stack, "stack/net/main.tf": GAINED})
    assert "add a `moved` block with" in splat_ls("check stack/net").out
