"""A link that can't be followed hides no tfvars file beside it."""

from pathlib import Path

import pytest

from tests.support.editor import Editor
from tests.support.folders import findings_in, write
from tests.support.permissions import forbidden, needs_permissions, run_python, run_splat_ls

MODULE = 'variable "size" { type = number }\n'
FILES = {"main.tf": MODULE, "dev.tfvars": "size = []\n", "envs/prod.tfvars": "size = []\n"}
FOUND = ["dev.tfvars:1 type-mismatch", "prod.tfvars:1 type-mismatch"]

OPEN_IN_EDITOR = """
import pathlib, sys
from tests.support.editor import Editor
print(*Editor(pathlib.Path(sys.argv[1])).open("envs/prod.tfvars", "size = []", "terraform-vars").codes)
"""


@pytest.mark.parametrize("link", ["notes", "envs/notes", "loop.tfvars", "envs/loop.tf"])
def test_a_link_to_itself(splat_ls, link):
    splat_ls.write(FILES)
    (splat_ls.folder / link).symlink_to(Path(link).name)
    ran = splat_ls("check --format concise")
    assert (ran.status, findings_in(ran.out)) == (1, FOUND)


@pytest.mark.parametrize("link", ["notes", "envs/notes"])
def test_a_link_to_itself_in_an_editor(tmp_path, link):
    write(tmp_path, FILES)
    (tmp_path / link).symlink_to(Path(link).name)
    assert Editor(tmp_path).open("envs/prod.tfvars", "size = []", "terraform-vars").codes == ["type-mismatch"]


@pytest.fixture
def secret(tmp_path_factory):
    """Returns a file in a forbidden folder."""
    folder = tmp_path_factory.mktemp("vault")
    write(folder, {"values": "size = 1\n"})
    with forbidden(folder):
        yield folder / "values"


@needs_permissions
@pytest.mark.parametrize("link", ["notes", "envs/notes"])
def test_a_link_into_a_forbidden_folder(splat_ls, secret, link):
    splat_ls.write(FILES)
    (splat_ls.folder / link).symlink_to(secret)
    ran = run_splat_ls("check --format concise")
    assert (ran.status, ran.err, findings_in(ran.out)) == (1, "", FOUND)


@needs_permissions
def test_a_link_into_a_forbidden_folder_in_an_editor(tmp_path, secret, pytestconfig):
    write(tmp_path, FILES)
    (tmp_path / "envs/notes").symlink_to(secret)
    assert run_python("-c", OPEN_IN_EDITOR, str(tmp_path), cwd=pytestconfig.rootpath).out == "type-mismatch\n"


@needs_permissions
def test_an_environment_in_a_forbidden_folder_is_an_error_until_it_is_excluded(splat_ls, secret):
    splat_ls.write(FILES)
    (splat_ls.folder / "envs/live.tfvars").symlink_to(secret)
    ran = run_splat_ls("check --format concise")
    assert (ran.status, findings_in(ran.out)) == (2, FOUND)
    assert ran.err.startswith("error: envs/live.tfvars: Permission denied. To skip this file")
    splat_ls.write({".splat-ls.toml": 'exclude = ["live.tfvars"]'})
    assert run_splat_ls("check").status == 1


@needs_permissions
@pytest.mark.parametrize("command", ["check", "check shared.tf", "check --exit-zero", "fix"])
def test_code_in_a_forbidden_folder_is_an_error(splat_ls, secret, command):
    splat_ls.write({"main.tf": MODULE})
    (splat_ls.folder / "shared.tf").symlink_to(secret)
    ran = run_splat_ls(command)
    assert (ran.status, ran.err) == (2, "error: shared.tf: Permission denied\n")


@needs_permissions
def test_code_in_a_forbidden_folder_can_be_excluded(splat_ls, secret):
    splat_ls.write({"main.tf": MODULE})
    (splat_ls.folder / "shared.tf").symlink_to(secret)
    assert run_splat_ls("check --exclude shared.tf").status == 0


def test_a_link_to_missing_code_is_only_a_warning(splat_ls):
    splat_ls.write({"main.tf": MODULE})
    (splat_ls.folder / "shared.tf").symlink_to(Path("gone.tf"))
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (0, "warning: shared.tf: Links to gone.tf, which doesn't exist\n")
