"""Comments, baselines and settings that people wrote for earlier versions."""

from __future__ import annotations

import json

import pytest

from tests.compat.conftest import HERE
from tests.support.command_line import CommandLine

BASELINES = ("baseline-version-1.json", "baseline-list.json")


@pytest.mark.parametrize("name", BASELINES)
def test_a_baseline_hides_its_findings(splat_ls: CommandLine, name: str) -> None:
    splat_ls.write({"old.json": (HERE / name).read_text("utf-8")})
    # `legacy-index` was a hint when the first one was written.
    ran = splat_ls("check --ignore legacy-index --baseline old.json")
    assert (ran.status, ran.out) == (0, "No new findings in 2 files.\n")


@pytest.mark.parametrize("name", BASELINES)
def test_a_baseline_is_updated(splat_ls: CommandLine, name: str) -> None:
    splat_ls.write({"old.json": (HERE / name).read_text("utf-8")})
    assert splat_ls("check --baseline old.json --update-baseline").status == 0
    assert json.loads(splat_ls.read("old.json"))["version"] == 1
    assert splat_ls("check --baseline old.json").status == 0


def test_a_baseline_with_expressions_and_environments(splat_ls: CommandLine) -> None:
    splat_ls.write({f"app/{path.name}": path.read_text("utf-8") for path in (HERE / "with-environments").iterdir()})
    assert splat_ls("check app").status == 1
    assert splat_ls("check app --baseline app/baseline.json").status == 0
    splat_ls.write({"app/prod.tfvars": splat_ls.read("app/dev.tfvars")})
    assert "not in the baseline for prod.tfvars" in splat_ls("check app --baseline app/baseline.json").out


def test_settings(splat_ls: CommandLine) -> None:
    splat_ls.write({".splat-ls.toml": (HERE / "settings.toml").read_text("utf-8")})
    ran = splat_ls("check --format concise")
    assert (ran.status, ran.err) == (1, "")
    assert "[invalid-splat]" not in ran.out


VARIABLE = 'variable "s" {\n  type = list(object({ id = string, n = list(string) }))\n}\n'


@pytest.mark.parametrize(
    ("value", "comment"),
    [
        ("var.s.[*].id", "# splat-ls: ignore[dotted-splat]"),
        ("var.s.*.n.*.b", "# splat-ls: ignore[nested-legacy-splat]"),
        ("var.s[*].id", "# splat-ls: ignore[syntax-error]"),
        ("var.s.*.id", "# splat-ls: ignore third-party code"),
        ("var.s.*.id", "# splat-ls: ignore read-only for now"),
        ("var.s.*.id", "# splat-ls: ignore legacy-splat"),
        ("var.s.*.id", "# splat-ls: ignore legacy-splat because it's generated"),
        ("var.s.*.id", "# TODO later splat-ls: ignore[legacy-splat]"),
        ("var.s.*.id", "# tflint-ignore: aws-x, terraform_deprecated_index"),
        ("var.s.*.id", "# why tflint-ignore: terraform_deprecated_index # reason"),
        ("var.s.*.id", "/** splat-ls: ignore[legacy-splat] */"),
        ('join("#", var.s.*.id)', "# splat-ls: ignore"),
    ],
)
def test_comments(splat_ls: CommandLine, value: str, comment: str) -> None:
    assigned = f'{VARIABLE}output "a" {{\n  value = {value}'
    splat_ls.write({"at_the_end.tf": f"{assigned} {comment}\n}}\n"})
    splat_ls.write({"above.tf": assigned.replace("  value", f"  {comment}\n  value") + "\n}\n"})
    ran = splat_ls("check at_the_end.tf above.tf")
    assert (ran.status, ran.out, ran.err) == (0, "No findings in 2 files.\n", "")


def test_comments_for_a_file(splat_ls: CommandLine) -> None:
    block = 'resource "aws_eip" "x" {\n  for_each = var.s[*]\n}\n'
    splat_ls.write({"a.tf": f"/*\n * splat-ls: ignore-file[for-each-splat]\n */\n{VARIABLE}{block}"})
    assert splat_ls("check a.tf").status == 0


def test_what_is_no_comment(splat_ls: CommandLine) -> None:
    splat_ls.write({"a.tf": 'locals {\n  a = { "x splat-ls: ignore-file" = var.s.*.id }\n}\n'})
    assert splat_ls("check a.tf").status == 1
