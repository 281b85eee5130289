"""The release build, with stand-ins for its tools. tests/packaging/test_release.py tests the real files."""

import json
import os
import sys

import pytest
from click.testing import CliRunner

from scripts import build_release
from splat_ls import __version__
from tests.support.folders import git, write

URL = "https://github.com/example-org/splat-ls"
TAG = f"v{__version__}"
MANIFEST = "editors/vscode/package.json"
BUILD = """
import os, shutil, sys
os.mkdir("dist")
shutil.copy("pyproject.toml", "dist/package")
if os.environ.get("FAILING") == "-m build":
    print("The tool's own error")
    sys.exit(1)
"""
NPM = """
import os, shutil, sys
shutil.copy("README.md", "splat-ls.vsix")
if os.environ.get("FAILING") == f"npm {sys.argv[1]}":
    print("The tool's own error")
    sys.exit(1)
"""


@pytest.fixture
def project(tmp_path, monkeypatch):
    """Returns a project that has an earlier build, and too few files for another."""
    write(tmp_path, {MANIFEST: json.dumps({"version": __version__}), "README.md": "", "dist/earlier.whl": ""})
    monkeypatch.setattr(build_release, "ROOT", tmp_path)
    return tmp_path


@pytest.fixture
def buildable(project, tmp_path_factory, monkeypatch):
    """Returns a project with stand-ins for `python -m build` and `npm`.

    Each stand-in copies its input to its output, and then exits with 1 if `FAILING` names the command.
    """
    files = {
        "README.md": "## Installation\n\n```\n![Tour](tour.gif) [Manual](manual.md)\n",
        "pyproject.toml": "[project.scripts]\n",
        "editors/vscode/README.md": "The manual is `docs/editors.md` in the repository.\n",
        "build.py": BUILD,  # `python -m build` looks in the current folder first.
    }
    write(project, files)
    git(project, "init")
    git(project, "add editors README.md pyproject.toml build.py")
    tools = tmp_path_factory.mktemp("tools")
    write(
        tools,
        {
            "npm.py": NPM,
            "npm": f'#!/bin/sh\n"{sys.executable}" "$0.py" "$@"\n',
            "npm.cmd": f'@"{sys.executable}" "%~dpn0.py" %*\n',
        },
    )
    (tools / "npm").chmod(0o755)
    monkeypatch.setenv("PATH", str(tools), prepend=os.pathsep)
    return project


def refusal(project, url=URL, tag=TAG):
    result = CliRunner().invoke(build_release.main, [url, tag], catch_exceptions=False)
    assert result.exit_code != 0
    assert [path.name for path in (project / "dist").iterdir()] == ["earlier.whl"]
    return result.output


def test_the_extension_has_the_version_of_the_package():
    assert json.loads((build_release.ROOT / MANIFEST).read_text("utf-8"))["version"] == __version__


@pytest.mark.parametrize("tag", ["v0.1.0", __version__, f"{TAG}0", TAG[:-2], f"{TAG}-rc1"])
def test_a_tag_that_differs_from_the_package(project, tag):
    assert f"The tag is {tag}, but the version in splat_ls/__init__.py needs the tag {TAG}" in refusal(project, tag=tag)


def test_a_tag_that_differs_from_the_extension(project):
    write(project, {MANIFEST: '{"version": "0.1.0"}'})
    assert f"the version in {MANIFEST} needs the tag v0.1.0" in refusal(project)


@pytest.mark.parametrize(
    "url",
    [
        "git@github.com:a/b.git",
        "http://github.com/a/b",
        "https://example.com/a/b",
        "https://github.com/a",
        f"{URL}/wiki",
    ],
)
def test_an_address_that_is_not_a_repository_on_github(project, url):
    assert "The URL must look like https://github.com/OWNER/REPOSITORY" in refusal(project, url=url)


def test_a_missing_program(project, monkeypatch):
    monkeypatch.setenv("PATH", "")
    assert "Can't find `git`" in refusal(project)


def test_a_tracked_file_that_is_missing(project):
    git(project, "init")
    git(project, "add README.md")
    (project / "README.md").unlink()
    assert "README.md is missing" in refusal(project)


def test_a_readme_without_the_section_that_is_replaced(project):
    git(project, "init")
    git(project, "add README.md")
    assert "README.md has no text that matches" in refusal(project)


@pytest.mark.parametrize("ending", ["", "/", ".git", ".git/"])
def test_links_use_the_address_without_its_ending(buildable, ending):
    result = CliRunner().invoke(build_release.main, [URL + ending, TAG], catch_exceptions=False)
    assert result.exit_code == 0, result.output
    assert f'Issues = "{URL}/issues"' in (buildable / "dist/package").read_text("utf-8")
    assert f"({URL}/blob/{TAG}/docs/editors.md)" in (buildable / f"dist/splat-ls-{__version__}.vsix").read_text("utf-8")


@pytest.mark.parametrize("command", ["-m build", "npm pkg", "npm ci", "npm run"])
def test_a_tool_that_fails(buildable, monkeypatch, command):
    monkeypatch.setenv("FAILING", command)
    tool_error, message = refusal(buildable).splitlines()
    assert tool_error == "The tool's own error"
    assert command in message
    assert message.endswith("failed. Fix the error above, and try again.")
