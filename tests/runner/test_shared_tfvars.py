"""A variable isn't renamed in a tfvars file outside its module's folder, because another module may need the name."""

import json
from pathlib import Path

import pytest

from tests.support.baselines import UPDATE, entries, new_messages
from tests.support.editor import Editor
from tests.support.tfvars_findings import findings

MODULE = 'variable "mysql_version" {}\nvariable "disk" { type = object({ size = optional(number) }) }\n'
TYPO = 'mssql_version = "2022"\n'
MESSAGE = "The module has no such variable, so this value is ignored"
ADVISED = f"{MESSAGE}: use `mysql_version`"


@pytest.fixture(autouse=True)
def _files(splat_ls):
    splat_ls.write({"app/main.tf": MODULE})


def link(splat_ls, links):
    for name, target in links.items():
        path = splat_ls.folder / name
        path.parent.mkdir(exist_ok=True)
        path.symlink_to(Path(target), target_is_directory=(path.parent / target).is_dir())


def message(splat_ls, arguments):
    """Returns the message of the only finding, with its advice."""
    (line, _summary) = splat_ls(f"check --format concise {arguments}").out.splitlines()
    return line.partition("[ignored-attribute]")[2].lstrip(": ")


@pytest.mark.parametrize(
    ("file", "links", "arguments"),
    [
        ("vars/all.tfvars", {}, "app --var-file vars/all.tfvars"),
        ("all.tfvars", {}, "app --var-file all.tfvars"),
        ("app-vars/all.tfvars", {}, "app --var-file app-vars/all.tfvars"),
        ("vars/all.tfvars", {"app/all.auto.tfvars": "../vars/all.tfvars"}, "app"),
        ("vars/all.tfvars", {"app/envs/prod.tfvars": "../../vars/all.tfvars"}, "app"),
        ("vars/all.tfvars", {"app/envs": "../vars"}, "app --var-file app/envs/all.tfvars"),
        ("app/.all.tfvars", {"vars/all.tfvars": "../app/.all.tfvars"}, "app --var-file vars/all.tfvars"),
        ("app/all.tfvars", {"db/main.tf": "../app/main.tf"}, "db --var-file app/all.tfvars"),
    ],
)
def test_a_file_outside_only_gets_the_warning(splat_ls, file, links, arguments):
    splat_ls.write({file: TYPO})
    link(splat_ls, links)
    assert message(splat_ls, arguments) == MESSAGE
    assert [finding["fix"] for finding in findings(splat_ls, arguments)] == [None]


@pytest.mark.parametrize(
    ("file", "links", "arguments"),
    [
        ("app/envs/prod.tfvars", {}, "app"),
        ("app/envs/prod.tfvars", {}, "app --var-file app/envs/prod.tfvars"),
        ("app/.values", {"app/terraform.tfvars": ".values"}, "app"),
        ("app/envs/prod.tfvars", {"current": "app"}, "current"),
        ("app/envs/prod.tfvars", {"current": "app"}, "current --var-file app/envs/prod.tfvars"),
        ("app/envs/prod.tfvars", {"current": "app"}, "app --var-file current/envs/prod.tfvars"),
        ("db/prod.tfvars", {"db/main.tf": "../app/main.tf"}, "db"),
    ],
)
def test_a_file_inside_gets_the_advice(splat_ls, file, links, arguments):
    splat_ls.write({file: TYPO})
    link(splat_ls, links)
    assert message(splat_ls, arguments) == ADVISED


def test_an_encrypted_file_outside_gets_no_advice_either(splat_ls):
    splat_ls.write({"all.tfvars.json": json.dumps({"mssql_version": "ENC[AES256_GCM,data:Aw==,type:str]"})})
    assert message(splat_ls, "app --var-file all.tfvars.json") == MESSAGE


def test_an_attribute_is_still_corrected(splat_ls):
    splat_ls.write({"all.tfvars": "disk = { szie = 1 }\n"})
    assert message(splat_ls, "app --var-file all.tfvars").endswith(": use `size`")


def test_a_baseline_still_tells_the_names_apart(splat_ls):
    splat_ls.write({"all.tfvars": TYPO})
    splat_ls(f"{UPDATE} app --var-file all.tfvars")
    assert [entry["text"] for entry in entries(splat_ls)] == ["tfvars.mysql_version"]
    splat_ls.write({"all.tfvars": "dsik = {}\n"})
    assert new_messages(splat_ls, "app --var-file all.tfvars") == [MESSAGE]


@pytest.mark.parametrize(("name", "is_inside"), [("vars/all.tfvars", False), ("app/all.tfvars", True)])
def test_an_editor_only_offers_the_rename_inside(splat_ls, name, is_inside):
    splat_ls.write({name: TYPO, "app/.splat-ls.toml": f'var-files = ["../{name}"]'})
    editor = Editor(splat_ls.folder)
    editor.open("app/main.tf", MODULE)
    file = editor.open(name, TYPO, "terraform-vars")
    assert [finding["message"] for finding in file.findings] == [ADVISED if is_inside else MESSAGE]
    assert ("Use `mysql_version`" in [action["title"] for action in file.actions(0)]) is is_inside
