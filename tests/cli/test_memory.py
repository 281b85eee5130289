"""Memory depends on the largest module, not on the number of modules."""

import tracemalloc

import pytest

MODULE = "locals {\n  old = var.hosts.*.id\n  long = [" + "var.a.b, " * 150 + "]\n}\n"
CALL = 'module "inner" {\n  source = "./inner"\n}\noutput "o" {\n  value = module.inner.o\n}\n'
CHILD = 'locals {\n  m = { a = { id = "x" } }\n}\noutput "ids" {\n  value = local.m[*].id\n}\n'
CALLER = 'module "m" {\n  source = "../m"\n}\nresource "terraform_data" "a" {\n  for_each = module.m.ids\n}\n'


@pytest.fixture
def _free_called_modules(monkeypatch):
    monkeypatch.setattr("splat_ls.cli.memory._CACHE_BUDGET", -float("inf"))


def peak_memory(splat_ls, command):
    tracemalloc.start()
    try:
        assert splat_ls(command).status == 1
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()


@pytest.mark.parametrize("command", ["check", "fix --diff"])
def test_finished_modules_are_freed(splat_ls, command):
    splat_ls.write({f"{name}/main.tf": MODULE for name in "abcdef"})
    splat_ls(f"{command} a")  # Imports the command, and builds the parser.
    assert peak_memory(splat_ls, command) < 1.5 * peak_memory(splat_ls, f"{command} a b")


@pytest.mark.slow
@pytest.mark.usefixtures("_free_called_modules")
def test_called_modules_are_freed_at_the_budget(splat_ls):
    for name in "abcdef":
        splat_ls.write({f"{name}/main.tf": CALL, f"{name}/inner/main.tf": MODULE + 'output "o" { value = local.long }'})
    splat_ls("check a")
    assert peak_memory(splat_ls, "check") < 1.5 * peak_memory(splat_ls, "check a b")


@pytest.mark.usefixtures("_free_called_modules")
def test_callers_still_see_the_fixes_of_a_freed_module(splat_ls):
    splat_ls.write({"a/main.tf": CALLER, "m/main.tf": CHILD, "z/main.tf": CALLER})
    assert splat_ls("fix --unsafe").out == "Fixed 3 findings in 3 files.\n"
    assert splat_ls("check").status == 0
