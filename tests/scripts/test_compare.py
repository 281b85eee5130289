"""Compares two versions in a copy of the project."""

import re
import shutil
import subprocess
import sys

import pytest

from scripts.compare import WORKING_TREE

CODE = "locals {\n  a = var.x.*.id\n\n  b = var.x.0\n}"


@pytest.fixture
def project(tmp_path):
    """A repository with one commit, and Terraform code in `code`."""
    for folder in ("splat_ls", "grammar", "scripts"):
        shutil.copytree(WORKING_TREE / folder, tmp_path / folder, ignore=shutil.ignore_patterns("__pycache__"))
    identity = ["-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
    for command in ("init", "add .", "commit -m Start"):
        subprocess.run(["git", *identity, *command.split()], cwd=tmp_path, check=True, capture_output=True)
    (tmp_path / "code").mkdir()
    (tmp_path / "code/main.tf").write_text(CODE)
    return tmp_path


def compare(project, arguments):
    command = [sys.executable, "-m", "scripts.compare", *arguments.split()]
    return subprocess.run(command, cwd=project, capture_output=True, encoding="utf-8", check=False)


def change_rules(project, code):
    with (project / "splat_ls/rules.py").open("a") as rules:
        rules.write(code)


@pytest.mark.slow
def test_a_removed_rule_and_a_renamed_one(project):
    change_rules(project, "RULES = [rule for rule in RULES if rule.code == 'legacy-splat']\n")
    change_rules(project, "type(RULES[0]).code = 'renamed'\n")
    ran = compare(project, "HEAD code")
    assert (ran.returncode, ran.stderr) == (1, "")
    assert re.sub(r"\d+\.\d\d s", "N s", ran.stdout).splitlines() == [
        "# code",
        "CPU time of check: N s before, N s now",
        "Findings: 2 before, 1 now",
        "- main.tf:2:7: information[legacy-splat]: Legacy splat syntax: use `var.x[*].id`",
        "+ main.tf:2:7: information[renamed]: Legacy splat syntax: use `var.x[*].id`",
        "- main.tf:4:7: information[legacy-index]: Legacy index syntax: use `var.x[0]`",
        "Hunks of fix --unsafe: 2 before, 1 now",
        "- main.tf:4",
        "    -  b = var.x.0",
        "    +  b = var.x[0]",
        "Not hidden by the old baseline: 1 on accepted lines, 0 elsewhere",
        "+ main.tf:2:7: information[renamed]: Legacy splat syntax: use `var.x[*].id`",
        "",
        "Differences: 5",
    ]
    assert [file.read_text() for file in (project / "code").iterdir()] == [CODE]


def test_python_files_in_the_checked_folder_are_not_run(project):
    (project / "code/click.py").write_text("raise RuntimeError")
    ran = compare(project, "HEAD code --only findings")
    assert ran.returncode == 0
    assert ran.stdout.endswith("Findings: 2 before, 2 now\n\nDifferences: 0\n")


@pytest.mark.parametrize(
    ("commit", "message"), [("HEAD", "The working tree failed"), ("typo", "Can't read the commit")]
)
def test_a_version_that_does_not_run(project, commit, message):
    change_rules(project, "raise RuntimeError\n")
    ran = compare(project, f"{commit} code")
    assert ran.returncode == 2
    assert message in ran.stderr
