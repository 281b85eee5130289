"""An update of the entries for a tfvars file that's outside its modules' folders."""

import pytest

from tests.support.baselines import UPDATE, entries

SHARED = "vars/prod.tfvars"
TYPO = "disk = { szie = 1 }\n"
MODULE = 'variable "disk" { type = object({ size = optional(number) }) }\n'
ANY_TYPE = 'variable "disk" {}\n'


@pytest.fixture(params=["--var-file", "var-files", "--var-file below a module"])
def update(splat_ls, request):
    """Returns a function that updates the baseline for some modules, and returns the paths of its entries."""
    splat_ls.write({"app/main.tf": MODULE, SHARED: TYPO})
    option = f"--var-file {SHARED}"
    if request.param == "var-files":
        splat_ls.write({".splat-ls.toml": f'var-files = ["../{SHARED}"]'})
        option = ""
    elif request.param == "--var-file below a module":
        splat_ls.write({"main.tf": ""})

    def run(arguments):
        assert splat_ls(f"{UPDATE} {option} {arguments}").status == 0
        return [entry["path"] for entry in entries(splat_ls)]

    return run


@pytest.mark.parametrize("repair", [{SHARED: TYPO.replace("szie", "size")}, {"app/main.tf": ANY_TYPE}])
def test_a_repaired_entry_is_dropped(splat_ls, update, repair):
    assert update("app") == [SHARED]
    splat_ls.write(repair)
    assert update("app") == []


@pytest.mark.parametrize("arguments", ["app", "app --exclude db"])
@pytest.mark.parametrize("app", [ANY_TYPE, 'variable "other" {}\n', MODULE], ids=["untyped", "undeclared", "typed"])
def test_the_entry_of_an_unchecked_module_stays_until_it_is_repaired(splat_ls, update, app, arguments):
    splat_ls.write({"app/main.tf": app, "db/main.tf": MODULE})
    assert update("app db") == [SHARED]
    before = splat_ls.read("old.json")
    update(arguments)
    assert splat_ls.read("old.json") == before
    splat_ls.write({SHARED: TYPO.replace("szie", "size")})
    assert update(arguments) == []


@pytest.mark.parametrize("arguments", ["app/outputs.tf", "app --select splat"])
def test_an_entry_stays_if_the_run_cannot_have_its_finding(splat_ls, update, arguments):
    splat_ls.write({"app/outputs.tf": ""})
    assert update("app") == update(arguments) == [SHARED]


def test_an_entry_stays_if_the_run_does_not_read_the_file(splat_ls):
    splat_ls.write({"app/main.tf": MODULE, SHARED: TYPO})
    splat_ls(f"{UPDATE} app --var-file {SHARED}")
    splat_ls(UPDATE)
    assert [entry["path"] for entry in entries(splat_ls)] == [SHARED]


@pytest.mark.parametrize("damage", [{"db/main.tf": "locals {\n" + MODULE}, {"db/override.tf": "}\n"}])
def test_the_entry_of_a_broken_module_stays(splat_ls, update, damage):
    splat_ls.write({"app/main.tf": ANY_TYPE, "db/main.tf": MODULE})
    assert update("app db") == [SHARED]
    splat_ls.write(damage)
    assert update("app") == [SHARED]


def test_each_of_several_files_keeps_the_entry_of_another_module(splat_ls):
    splat_ls.write({"app/main.tf": ANY_TYPE, "db/main.tf": MODULE, "vars/a.tfvars": TYPO, "vars/b.tfvars": TYPO})
    for name in "ab":
        splat_ls(f"{UPDATE} db --var-file vars/{name}.tfvars")
    splat_ls(f"{UPDATE} app --var-file vars/a.tfvars --var-file vars/b.tfvars")
    assert [entry["path"] for entry in entries(splat_ls)] == ["vars/a.tfvars", "vars/b.tfvars"]


def test_without_a_repository_the_modules_beside_the_baseline_count(splat_ls, monkeypatch):
    splat_ls.write({"app/main.tf": ANY_TYPE, "db/main.tf": MODULE, SHARED: TYPO})
    splat_ls(f"{UPDATE} --var-file {SHARED} app db")
    monkeypatch.chdir("app")
    assert splat_ls(f"check --baseline ../old.json --update-baseline --var-file ../{SHARED}").status == 0
    assert [entry["path"] for entry in entries(splat_ls)] == [SHARED]
