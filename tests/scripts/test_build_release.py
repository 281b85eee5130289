"""What the release build refuses. tests/packaging/test_release.py tests what it builds."""

import json

import pytest
from click.testing import CliRunner

from scripts import build_release
from splat_ls import __version__
from tests.support.folders import git, write

URL = "https://github.com/example-org/splat-ls"
TAG = f"v{__version__}"
MANIFEST = "editors/vscode/package.json"


@pytest.fixture
def project(tmp_path, monkeypatch):
    """Returns a project that has an earlier build, and too few files for another."""
    write(tmp_path, {MANIFEST: json.dumps({"version": __version__}), "README.md": "", "dist/earlier.whl": ""})
    monkeypatch.setattr(build_release, "ROOT", tmp_path)
    return tmp_path


def refusal(project, url=URL, tag=TAG):
    result = CliRunner().invoke(build_release.main, [url, tag], catch_exceptions=False)
    assert result.exit_code != 0
    assert [path.name for path in (project / "dist").iterdir()] == ["earlier.whl"]
    return result.stderr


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
