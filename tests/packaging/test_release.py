"""The files in `dist` are fit for the stores. Build them first, with `python -m scripts.build_release URL TAG`."""

import json
import os
import re
import subprocess
import sys
import tarfile
import venv
from email import message_from_string
from pathlib import Path
from zipfile import ZipFile

import pytest

from splat_ls import __version__

pytestmark = pytest.mark.packaging

ROOT = Path(__file__).parents[2]
WHEEL = ROOT / "dist" / f"splat_ls-{__version__}-py3-none-any.whl"
SDIST = ROOT / "dist" / f"splat_ls-{__version__}.tar.gz"
VSIX = ROOT / "dist" / f"splat-ls-{__version__}.vsix"
WITH_STORED_TABLES = """
from splat_ls.terraform.schemas import table
from splat_ls.hcl.syntax import parser
from splat_ls.base.packaged import read_packaged
del parser.build_tables
assert parser.parse_expression("x[*].a")
assert table.resource_schema("resource", "aws_instance", major=6).known_attributes
assert b"MPL-2.0" in read_packaged("terraform", "schemas", "README.md")
"""


@pytest.fixture(autouse=True)
def _three_files():
    assert set(ROOT.glob("dist/*")) == {WHEEL, SDIST, VSIX}, "run `python -m scripts.build_release URL TAG`"


def read(archive, name):
    with ZipFile(archive) as files:
        return files.read(name).decode()


@pytest.fixture
def metadata():
    return message_from_string(read(WHEEL, f"splat_ls-{__version__}.dist-info/METADATA"))


@pytest.fixture
def repository(metadata):
    return dict(url.split(", ") for url in metadata.get_all("Project-URL"))["Repository"]


def links_in(page):
    return re.findall(r"(!?)\[[^\]]*\]\((.+?)\)", page)


def run(folder: Path, program: str, *arguments: str) -> str:
    """Runs a program of the new environment. Nothing leads it to this checkout."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
    command = [str(folder / "venv" / "bin" / program), *arguments]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=True).stdout


@pytest.mark.parametrize("package", [WHEEL, SDIST], ids=["wheel", "sdist"])
def test_the_package_works_in_a_new_environment(tmp_path, package):
    venv.create(tmp_path / "venv", with_pip=True)
    (tmp_path / "main.tf").write_text("locals {\n  ids = var.hosts.*.id\n}\n")
    run(tmp_path, "pip", "install", "--quiet", "--disable-pip-version-check", str(package))
    assert run(tmp_path, "splat-ls", "check", "--exit-zero").startswith("main.tf:2:9: information[legacy-splat]")
    run(tmp_path, "python", "-c", WITH_STORED_TABLES)


def test_the_sdist_has_the_same_page_as_the_wheel(metadata):
    with tarfile.open(SDIST) as files:
        info = message_from_string(files.extractfile(f"splat_ls-{__version__}/PKG-INFO").read().decode())
    assert info.get_payload() == metadata.get_payload()


def test_the_wheel_declares_the_license_of_the_provider_tables(metadata):
    assert metadata["License-Expression"] == "MIT AND MPL-2.0"
    notices = [
        read(WHEEL, f"splat_ls-{__version__}.dist-info/licenses/{name}") for name in metadata.get_all("License-File")
    ]
    assert any("https://www.mozilla.org/MPL/2.0/" in notice for notice in notices)


def test_the_page_on_pypi_installs_the_package_by_name(metadata):
    assert "uv tool install splat-ls" in metadata.get_payload()
    assert "uv tool install ." not in metadata.get_payload()


def test_each_link_of_the_readme_leads_to_its_file_at_the_tag(metadata, repository):
    expected = {
        (mark, target if "://" in target else f"{repository}/{'raw' if mark else 'blob'}/v{__version__}/{target}")
        for mark, target in links_in((ROOT / "README.md").read_text("utf-8"))
    }
    installation = ("", f"{repository}/blob/v{__version__}/README.md#installation")
    assert set(links_in(metadata.get_payload())) == expected | {installation}


def test_the_extension_declares_the_same_license_as_the_wheel(metadata):
    assert json.loads(read(VSIX, "extension/package.json"))["license"] == metadata["License-Expression"]


def test_the_extension_links_to_the_repository(repository):
    assert json.loads(read(VSIX, "extension/package.json"))["repository"]["url"] == f"{repository}.git"
    targets = [target for _, target in links_in(read(VSIX, "extension/readme.md"))]
    assert targets == [f"{repository}/blob/v{__version__}/docs/editors.md", repository]


def test_the_server_in_the_extension_works(tmp_path):
    with ZipFile(VSIX) as files:
        files.extractall(tmp_path)
    # `-S` hides the installed libraries, so that only the bundled ones are used.
    command = [sys.executable, "-I", "-S", tmp_path / "extension/server", "serve"]
    request = b'{"jsonrpc": "2.0", "id": 1, "method": "initialize", "params": {"capabilities": {}}}'
    with subprocess.Popen(command, cwd=tmp_path, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        server.stdin.write(b"Content-Length: %d\r\n\r\n%s" % (len(request), request))
        server.stdin.flush()
        header = server.stdout.readline()
        server.stdin.close()
        answer = server.stdout.read().split(b"\r\n")[-1]
    assert header.startswith(b"Content-Length")
    assert json.loads(answer)["result"]["serverInfo"] == {"name": "splat-ls", "version": __version__}


def test_neither_server_in_the_extension_has_the_mpl_licensed_tool_of_lark():
    with ZipFile(VSIX) as files:
        for_python = files.namelist()
    for_node = json.loads(read(VSIX, "extension/node/files.json"))
    for paths in (for_python, for_node):
        assert any(path.endswith("/lark/indenter.py") for path in paths)
        assert not any(path.endswith("/lark/tools/standalone.py") for path in paths)


@pytest.mark.parametrize(
    ("folder", "library", "words"),
    [
        ("extension", "vscode-languageclient", "Copyright (c) Microsoft Corporation"),
        ("extension", "minimatch", "Blue Oak Model License"),  # Only a dependency of a dependency.
        ("extension", "tomli", "Permission is hereby granted"),
        ("extension", "Provider", "Mozilla Public License"),
        ("extension/node", "lark", "Erez Shinan"),
        ("extension/node", "pyodide", "https://github.com/pyodide/pyodide/tree/"),
        ("extension/node", "CPython", "Python Software Foundation License"),
    ],
)
def test_the_extension_has_a_notice(folder, library, words):
    notices = read(VSIX, f"{folder}/ThirdPartyNotices.txt").split("=" * 80 + "\n")
    (notice,) = [notice for notice in notices if notice.startswith(f"{library} ")]
    assert words in notice
