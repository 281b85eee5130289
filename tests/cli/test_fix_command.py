"""What `splat-ls fix` does to files."""

from __future__ import annotations

import os
import re
import stat
import subprocess
from collections import Counter
from pathlib import Path

import pytest

from splat_ls.cli.atomic import write_text
from splat_ls.hcl.syntax.nodes import Traversal
from splat_ls.lint.fixes.fix import as_unsafe
from splat_ls.lint.fixes.replace import replace_node
from splat_ls.lint.rule import Rule, Violation
from splat_ls.lint.settings import Severity
from splat_ls.rules import RULES
from splat_ls.typecheck.rules.type_mismatch import TypeMismatch
from tests.support.command_line import CommandLine

MODULE = """\
variable "subnets" {
  type = map(object({ id = string }))
}

locals {
  rules = [{ ports = [80, 81] }]
  old   = var.x.*.id
  map   = var.subnets.*.id
  ports = local.rules.*.ports[0]
}
"""
MAP = "main.tf:8:11: warning[map-splat]: `var.subnets` is a map, not a list: use `values(var.subnets)[*].id`\n"
PORTS = (
    "main.tf:9:11: warning[legacy-splat-index]: `[0]` applies to the whole list, not to each element: "
    "use `local.rules[0].ports`\n"
)


@pytest.mark.parametrize(
    ("arguments", "old", "new", "told"),
    [
        (
            "",
            "var.x.*.id",
            "var.x[*].id",
            f"{MAP}{PORTS}Fixed 1 finding in 1 file.\n2 findings left. 1 can be fixed with `--unsafe`.\n",
        ),
        (
            "--unsafe --ignore legacy-splat",
            "var.subnets.*.id",
            "values(var.subnets)[*].id",
            f"{PORTS}Fixed 1 finding in 1 file.\n1 finding left.\n",
        ),
        ("--select for-each-list", "", "", "Nothing to fix.\n"),
        ("--select legacy-splat-index --unsafe", "", "", f"{PORTS}Nothing to fix.\n1 finding left.\n"),
    ],
)
def test_fix(splat_ls: CommandLine, arguments: str, old: str, new: str, told: str) -> None:
    splat_ls.write({"main.tf": MODULE})
    ran = splat_ls(f"fix {arguments}")
    assert (ran.status, ran.out, ran.err) == (0, told, "")
    assert splat_ls.read("main.tf") == MODULE.replace(old, new)


def test_everything_else_in_a_file_stays(splat_ls: CommandLine) -> None:
    text = "\ufefflocals {\r\n  a = x.*.a # ü\r\n\r\n  b = 1\n}"
    splat_ls.write({"real.tf": text})
    (splat_ls.folder / "real.tf").chmod(0o640)
    (splat_ls.folder / "link.tf").symlink_to("real.tf")
    assert splat_ls("fix link.tf").status == 0
    assert splat_ls.read("real.tf") == text.replace(".*", "[*]")
    assert stat.S_IMODE((splat_ls.folder / "real.tf").stat().st_mode) == (0o640 if os.name == "posix" else 0o666)
    assert sorted(os.listdir(splat_ls.folder)) == ["link.tf", "real.tf"]


@pytest.mark.skipif(os.name != "posix", reason="Windows has no groups")
@pytest.mark.parametrize("is_root", [True, False])
def test_a_file_keeps_its_group_even_if_it_cannot_keep_its_owner(splat_ls, monkeypatch, is_root):
    # Stand in for the system, because a test can't become a second user.
    owners = []
    groups = []

    def chown(_path, owner, group):
        if owner != -1 and not is_root:
            raise PermissionError
        owners.append(owner)
        groups.append(group)

    splat_ls.write({"main.tf": "locals {\n  a = x.*.a\n}\n"})
    status = (splat_ls.folder / "main.tf").stat()
    monkeypatch.setattr(os, "chown", chown)
    assert splat_ls("fix").status == 0
    assert "x[*].a" in splat_ls.read("main.tf")
    assert status.st_gid in groups
    assert (status.st_uid in owners) is is_root


def test_a_file_that_has_changed_is_left_alone(tmp_path: Path) -> None:
    path = tmp_path / "a.tf"
    path.write_text("edited")
    with pytest.raises(OSError, match="changed"):
        write_text(str(path), "fixed", expected="read")
    assert (path.read_text(), os.listdir(tmp_path)) == ("edited", ["a.tf"])


def test_git_apply_takes_the_diff(splat_ls: CommandLine) -> None:
    splat_ls.write({"main.tf": MODULE, "b/main.tf": MODULE})
    ran = splat_ls("fix --diff --unsafe")
    assert ran.status == 1
    assert ran.err.endswith("\nWould fix 4 findings in 2 files.\n2 findings left.\n")
    assert splat_ls.read("main.tf") == MODULE
    subprocess.run(["git", "apply", "-"], input=ran.out.encode(), check=True)
    assert "values(var.subnets)[*].id" in splat_ls.read("b/main.tf")
    assert splat_ls("fix --diff --unsafe").status == 0


def test_a_fix_in_a_child_module_brings_out_a_finding_in_its_caller(splat_ls):
    child = 'locals {\n  m = { a = { id = "x" } }\n}\noutput "ids" {\n  value = local.m[*].id\n}\n'
    caller = 'module "m" {\n  source = "./m"\n}\nresource "terraform_data" "a" {\n  for_each = module.m.ids\n}\n'
    splat_ls.write({"main.tf": caller, "m/main.tf": child})
    assert "for-each-list" not in splat_ls("check main.tf").out
    assert splat_ls("fix --unsafe").out == "Fixed 2 findings in 2 files.\n"
    assert splat_ls("check").status == 0


def test_a_splat_that_does_not_parse_is_mentioned(splat_ls):
    splat_ls.write({"a.tf": "locals {\n  a = x.y[*]id\n}\n"})
    ran = splat_ls("fix")
    assert ran.status == 0
    assert ran.err.startswith("warning: a.tf:2: Unexpected `id`. A `.` may be missing")


def test_standard_input_is_printed(splat_ls: CommandLine) -> None:
    ran = splat_ls("fix -", "locals {\n  a = x.*.a\n}")
    assert (ran.status, ran.out) == (0, "locals {\n  a = x[*].a\n}")


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.code)
def test_fix_does_what_check_announces(splat_ls: CommandLine, rule: Rule) -> None:
    """Takes the rule's examples for code that has several findings."""
    splat_ls.write({"main.tf": rule.examples})
    summary = splat_ls("check").out.split("\n")[-2]
    safe, unsafe = (fixed_by(splat_ls, options) for options in ("", "--unsafe"))
    summary = re.split(" If a tfvars file| 1 called module| 1 file couldn| Undeclared| . local module", summary)[0]
    assert summary.split(". ")[1:] == announced(safe, unsafe, int(summary.split()[0].replace("No", "0")))


@pytest.mark.parametrize(
    "options",
    [
        "--select fails-when-off",
        "--config 'my rules.toml'",
        "--var-file .off.tfvars",
        "--ignore legacy-index",
        "--level hint",
    ],
)
def test_the_recommended_command_fixes_as_many_as_announced(splat_ls, options):
    module = """
variable "on" { default = true }
resource "terraform_data" "a" { count = var.on ? 1 : 0 }
output "a" { value = terraform_data.a[0].id }
output "b" { value = terraform_data.a.*.id }
output "c" { value = split("-", "a-b").0 }
"""
    splat_ls.write({"main.tf": module, "my rules.toml": 'rules.fails-when-off = "error"', ".off.tfvars": "on = false"})
    summary = splat_ls(f"check {options}").out.splitlines()[-1]
    advice = re.search(r"(\d) findings? .* (\w+) can be fixed with `splat-ls fix(.*?)`(?:, (\d) more)?", summary)
    total, count, arguments, more = advice.groups(default="0")
    assert fixed_by(splat_ls, arguments) == int(count if count.isdigit() else total)
    assert fixed_by(splat_ls, f"{arguments} --unsafe") == int(more)


@pytest.mark.parametrize(
    ("checked", "recommended"),
    [
        ("app", "app"),
        ("app/main.tf app/clean.tf", "app/main.tf"),
        ("app/envs", "app/main.tf"),
        ("--modules app/clean.tf", "app/main.tf"),
        ("--files-from list.txt", "app"),
        ("--exclude 'vendor/**'", "--exclude 'vendor/**'"),
        (". --extend-exclude vendor --no-gitignore", "--extend-exclude vendor --no-gitignore"),
    ],
)
def test_the_recommended_command_only_fixes_what_was_checked(splat_ls, checked, recommended):
    module = 'variable "a" {}\noutput "a" { value = var.a.*.id }\n'
    splat_ls.write({"app/main.tf": module, "app/clean.tf": "", "app/envs/dev.tfvars": "a = []"})
    splat_ls.write({"vendor/main.tf": module, "list.txt": "app"})
    assert splat_ls(f"check {checked}").out.endswith(f"It can be fixed with `splat-ls fix {recommended}`.\n")
    assert fixed_by(splat_ls, recommended) == 1
    assert splat_ls(f"check {checked}").status == 0


def test_the_recommended_command_reads_standard_input_too(splat_ls):
    ran = splat_ls("check --stdin-filename a.tf", "locals { a = var.a.*.id }")
    assert ran.out.endswith("`splat-ls fix --stdin-filename a.tf -`.\n")


def fixed_by(splat_ls: CommandLine, options: str) -> int:
    fixed = re.search(r"^Fixed (\d+)", splat_ls(f"fix {options}").out, re.MULTILINE)
    return int(fixed[1]) if fixed else 0


def announced(safe: int, unsafe: int, total: int) -> list[str]:
    """Returns the sentence that says how many findings can be fixed, if any."""
    first = {total: "It" if total == 1 else "All"}.get(safe or unsafe, str(safe or unsafe))
    if safe:
        return [f"{first} can be fixed with `splat-ls fix`{f', {unsafe} more with `--unsafe`' if unsafe else ''}."]
    return [f"{first} can be fixed with `splat-ls fix --unsafe`."] if unsafe else []


@pytest.mark.parametrize("path", [".terraform/modules/net", ".terraform/modules/net/main.tf"])
def test_installed_modules_are_never_changed(splat_ls, path):
    splat_ls.write({".terraform/modules/net/main.tf": MODULE})
    assert "belongs to an installed module" in splat_ls(f"fix {path}").err
    assert splat_ls.read(".terraform/modules/net/main.tf") == MODULE


def test_a_fix_whose_finding_comes_back_is_not_written(splat_ls, monkeypatch):
    def check(_rule, attribute):
        for _, context in attribute.nodes(Traversal):
            if context.text == "var.a":
                yield Violation(context, "Again", fixes=[as_unsafe(replace_node(context, "sort(var.a)"))])

    monkeypatch.setattr(TypeMismatch, "check", check)
    monkeypatch.setattr(TypeMismatch, "severity", Severity.INFORMATION)  # Validation only looks for mistakes.
    splat_ls.write({"main.tf": "locals {\n  a = [var.a, var.b.*.id]\n}\n"})
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == "locals {\n  a = [var.a, var.b[*].id]\n}\n"


def test_a_number_that_names_a_block_does_not_become_an_index(splat_ls):
    splat_ls.write({"main.tf": 'resource "x_y" "200" {}\nlocals {\n  a = x_y.200.disks.0\n}\n'})
    splat_ls("fix")
    assert "x_y.200.disks" in splat_ls.read("main.tf")


@pytest.mark.parametrize(("count", "shown"), [(5, "0.tf 1.tf 2.tf 3.tf 4.tf"), (6, "PATH...")])
def test_the_summary_only_lists_a_few_paths(splat_ls, count, shown):
    files = {f"{number}.tf": f"locals {{\n  a{number} = [].*.id\n}}\n" for number in range(count)}
    splat_ls.write(files)
    assert splat_ls(f"check {' '.join(files)}").out.endswith(f"`splat-ls fix {shown}`.\n")


def test_a_file_is_not_read_again_for_each_other_file_that_is_fixed(splat_ls, monkeypatch):
    reads = Counter()
    real_open = open

    def counting_open(path, *arguments, **options):
        reads[os.path.basename(str(path))] += 1
        return real_open(path, *arguments, **options)

    monkeypatch.setattr("builtins.open", counting_open)
    for folder, count in (("few", 2), ("many", 20)):
        splat_ls.write({f"{folder}/variables.tf": 'variable "hosts" {}\n'})
        splat_ls.write({f"{folder}/{folder}{n}.tf": f"locals {{ ids{n} = var.hosts.*.id }}\n" for n in range(count)})
        assert splat_ls(f"fix --diff {folder}").status == 1
    assert reads["many0.tf"] == reads["few0.tf"] > 0
