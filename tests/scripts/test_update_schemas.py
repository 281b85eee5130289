"""The table is made from the schemas of providers, whatever form they have."""

from __future__ import annotations

import io
import json
import os
import tarfile
import zipfile
from datetime import date
from itertools import permutations
from pathlib import Path

import pytest

from hatch_build import old_tables
from scripts.update_schemas import ROW, SCHEMAS, Provider, both, convert, month_of, providers, table_type, written
from splat_ls.terraform.schemas.table import TOKEN, major_of, table_majors

SCHEMA = {
    "attributes": {
        "name": {"type": "string"},
        "ports": {"type": ["list", "number"]},
        "tags": {"type": ["map", "string"]},
        "rules": {"type": ["set", ["object", {"port": "number"}]]},
        "secret_wo": {"type": "string", "write_only": True},
        "options": {"nested_type": {"nesting_mode": "single", "attributes": {"on": {"type": "bool"}}}},
    },
    "block_types": {"disk": {"nesting_mode": "list", "block": {"attributes": {"size": {"type": "number"}}}}},
}
BINDINGS = """
class ServerDiskOutputReference extends cdktn.ComplexObject {
    get size() {
        return this.getNumberAttribute('size');
    }
}
class ServerDiskList extends cdktn.ComplexList {
    get(index) {
        return new ServerDiskOutputReference(this.terraformResource, this.terraformAttribute, index, this.wrapsSet);
    }
}
class Server extends cdktn.TerraformResource {
    constructor(scope, id, config) {
        super(scope, id, {
            terraformResourceType: 'example_server',
        });
    }
    // disk - computed: false, optional: true, required: false
    _disk = new ServerDiskList(this, "disk", false);
    get name() {
        return this.getStringAttribute('name');
    }
    get ports() {
        return cdktn.Token.asNumberList(cdktn.Fn.tolist(this.getNumberListAttribute('ports')));
    }
    get anything() {
        return cdktn.Token.asAny(cdktn.Fn.tolist(this.interpolationForAttribute('anything')));
    }
    get secretWo() {
        return this.getStringAttribute('secret_wo');
    }
}
"""
PROVIDER = """
            terraformGeneratorMetadata: {
                providerVersion: '2.1.0',
            },
            terraformProviderSource: 'someone/example'
"""


def from_json(folder: Path) -> Provider:
    path = folder / "schemas.json"
    resources = {"resource_schemas": {"example_server": {"block": SCHEMA}}}
    path.write_text(json.dumps({"provider_schemas": {"registry.terraform.io/someone/example": resources}}))
    return next(providers(path))


def from_wheel(folder: Path) -> Provider:
    data = io.BytesIO()
    with tarfile.open(fileobj=data, mode="w:gz") as package:
        for name, text in (("server", BINDINGS), ("provider", PROVIDER)):
            member = tarfile.TarInfo(f"package/lib/{name}/index.js")
            member.size = len(text)
            package.addfile(member, io.BytesIO(text.encode()))
    path = folder / "cdktn_provider_example.whl"
    with zipfile.ZipFile(path, "w") as wheel:
        name = "cdktn_provider_example/_jsii/provider-example@1.0.0.jsii.tgz"
        wheel.writestr(zipfile.ZipInfo(name, date_time=(2020, 9, 30, 0, 0, 0)), data.getvalue())
    return next(providers(path))


def test_schemas_as_terraform_prints_them(tmp_path: Path) -> None:
    found = from_json(tmp_path)
    assert found.source == "someone/example"
    server = "disk=l(size=n),name=s,options=(on=b),ports=ln,rules=t(port=n),tags=ms"
    assert written(found.resources["example_server"]) == server


def test_bindings(tmp_path: Path) -> None:
    found = from_wheel(tmp_path)
    assert (found.source, found.versions) == ("someone/example", ["2.1.0"])
    assert written(found.resources["example_server"]) == "anything=a,disk=l(size=n),name=s,ports=tn"


@pytest.mark.parametrize(
    ("newer", "older", "result"),
    [
        ("s", "s", "s"),
        ("ls", "ts", "a"),
        ("l(a=s,b=n)", "l(a=s,b=s,c=s)", "l(a=s,b=a,c=s)"),
        ("(a=s)", "l(a=s)", "a"),
        ("l(a=s)", "ls", "a"),
        ("(a@2=s,b=s)", "(a@1=n,b@1=s)", "(a@2=a,b=s)"),
    ],
)
def test_a_type_that_has_changed_is_anything(newer: str, older: str, result: str) -> None:
    types = (table_type(iter(TOKEN.findall(each))) for each in (newer, older))
    assert str(both(*types)) == result


@pytest.mark.parametrize("sources", list(permutations(["schemas.json", "cdktn_provider_example.whl"])))
def test_an_update_keeps_older_versions_and_other_dates(tmp_path: Path, sources: tuple[str, ...]) -> None:
    (tmp_path / "providers").mkdir()
    note = tmp_path / "README.md"
    note.write_text("## Providers\n\n| a/other | 1.0, 0.9 | 2020-01 |\n")
    lock = 'provider "registry.terraform.io/someone/example" {\n  version = "1.5.0"\n}\n'
    (tmp_path / ".terraform.lock.hcl").write_text(lock)
    from_json(tmp_path)
    from_wheel(tmp_path)
    for source in sources:
        convert([tmp_path / source], tmp_path)

    (provider,) = providers(tmp_path / "providers" / "example.z")
    server = "anything=a,disk=l(size=n),name=s,options@1=(on@1=b),ports=a,rules@1=t(port@1=n),tags@1=ms"
    assert written(provider.resources["example_server"]) == server
    assert provider.versions == ["2.1.0", "1.5.0"]
    assert "| a/other | 1.0, 0.9 | 2020-01 |\n| someone/example | 2.1.0, 1.5.0 | 2020-09 |" in note.read_text()
    assert old_tables(note.read_text(), date(2021, 1, 1)) == ["a/other"]


def test_the_version_comes_from_the_lock_file(tmp_path: Path) -> None:
    assert from_json(tmp_path).versions == []
    lock = 'provider "registry.terraform.io/someone/example" {\n  version     = "3.2.1"\n}\n'
    (tmp_path / ".terraform.lock.hcl").write_text(lock)
    assert from_json(tmp_path).versions == ["3.2.1"]


def test_each_table_has_the_listed_versions() -> None:
    rows = ROW.findall((SCHEMAS / "README.md").read_text("utf-8"))
    listed = {source.partition("/")[2]: list(map(major_of, versions.split(", "))) for source, versions, _ in rows}
    del listed["google-beta"]  # It shares the table of `google`.
    assert {path.stem: table_majors(path.stem) for path in (SCHEMAS / "providers").iterdir()} == listed
    assert table_majors("unheardof") == []


def test_the_table_says_how_old_it_is() -> None:
    note = (SCHEMAS / "README.md").read_text("utf-8")
    assert old_tables(note, date(2020, 1, 1)) == []
    assert old_tables(note, date(2100, 1, 1)) == [source for source, _, _ in ROW.findall(note)]


def test_json_is_as_old_as_its_file(tmp_path: Path) -> None:
    from_json(tmp_path)
    os.utime(tmp_path / "schemas.json", (0, 1_600_000_000))
    assert month_of(tmp_path / "schemas.json") == "2020-09"
