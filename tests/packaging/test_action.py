"""Runs the script of the GitHub action in a repository, as a runner would."""

import json
import os
import subprocess
import sys
from pathlib import Path
from textwrap import dedent

import pytest

from tests.support.folders import write

ROOT = Path(__file__).parents[2]

pytestmark = [
    pytest.mark.packaging,
    pytest.mark.skipif(sys.version_info < (3, 11), reason="The action installs a Python that has `-P`."),
]


def run_action(repository, output, paths=".", args=""):
    _, script = (ROOT / "action.yml").read_text("utf-8").split("run: |\n")
    variables = {
        "PYTHON": sys.executable,
        "RUNNER_TEMP": str(repository.parent),
        "GITHUB_ACTION_PATH": str(ROOT),
        "SPLAT_LS_PATHS": paths,
        "SPLAT_LS_ARGS": f"--strict --exit-zero {args}",
        "SPLAT_LS_FORMAT": "json",
        "SPLAT_LS_OUTPUT": output,
    }
    command = ["bash", "-eo", "pipefail", "-c", dedent(script)]
    subprocess.run(command, cwd=repository, env=os.environ | variables, check=True)
    return [finding["code"] for finding in json.loads((repository / output).read_text("utf-8"))]


@pytest.fixture
def repository(tmp_path):
    write(tmp_path, {"repository/main.tf": "locals { ids = var.hosts.*.id }\n"})
    return tmp_path / "repository"


def test_no_code_of_the_repository_is_run(repository):
    write(repository, dict.fromkeys(["pip.py", "splat_ls.py", "click.py"], "open('executed', 'w').close()\n"))
    assert run_action(repository, output="findings.json") == ["legacy-splat"]
    assert not (repository / "executed").exists()


def test_quotes_group_words_and_nothing_is_run(repository):
    write(repository, {"my app/main.tf": "locals { a = var.x.0 }\n", "my app/vendor/main.tf": "locals { a = 1 2 }\n"})
    args = '--exclude "**/vendor/**" --exclude "$(touch executed)"'
    assert run_action(repository, output="findings.json", paths="'my app'", args=args) == ["legacy-index"]
    assert not (repository / "executed").exists()


def test_the_folder_of_the_output_is_created(repository):
    assert run_action(repository, output="my reports/lint/findings.json") == ["legacy-splat"]


def test_pip_starts_no_program_in_the_repository(repository, tmp_path, monkeypatch):
    # pip asks `rustc` for its version. rustup's `rustc` would obey a `rust-toolchain.toml` in its current folder.
    write(tmp_path, {"tools/rustc": '#!/bin/sh\npwd -P >> "$0.folders"\n'})
    (tmp_path / "tools/rustc").chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path / "tools"), prepend=os.pathsep)
    run_action(repository, output="findings.json")
    assert str(repository) not in (tmp_path / "tools/rustc.folders").read_text("utf-8")


@pytest.mark.parametrize("output", ["findings.json", "reports/lint/findings.json"])
def test_a_link_in_the_repository_is_replaced(repository, tmp_path, monkeypatch, output):
    write(tmp_path, {"outside/reports/lint/notes.txt": "Keep this."})
    notes = tmp_path / "outside/reports/lint/notes.txt"
    monkeypatch.setenv("CDPATH", str(tmp_path / "outside"))  # A plain `cd reports/lint` would leave the repository.
    (repository / "reports/lint").mkdir(parents=True)
    (repository / output).symlink_to(notes)
    assert run_action(repository, output=output) == ["legacy-splat"]
    assert notes.read_text("utf-8") == "Keep this."


def test_a_dangling_link_is_replaced_under_any_path(repository, tmp_path):
    (tmp_path / "alias").symlink_to(repository)
    (repository / "findings.json").symlink_to(tmp_path / "new.json")
    assert run_action(repository, output=str(tmp_path / "alias/findings.json")) == ["legacy-splat"]
    assert not (tmp_path / "new.json").exists()


def test_a_link_outside_the_repository_is_followed(repository, tmp_path):
    link = tmp_path / "repository-reports/findings.json"
    link.parent.mkdir()
    link.symlink_to(tmp_path / "new.json")
    assert run_action(repository, output=str(link)) == ["legacy-splat"]
    assert link.is_symlink()
