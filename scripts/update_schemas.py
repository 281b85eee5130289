"""Converts the schemas of providers into the table that splat-ls reads, and says in its README what's in it.

    python -m scripts.update_schemas SOURCE …

A source is a wheel of CDK Terrain's bindings, whose generated JavaScript names each attribute with its type, or the
output of `terraform providers schema -json`.

Each source is merged into the existing table, so the order of the sources doesn't matter.
An attribute that a major version removed stays valid for the older versions.
A type that differs between versions becomes unknown, so that it can't cause a false finding.
"""

from __future__ import annotations

import io
import json
import re
import sys
import tarfile
import zipfile
import zlib
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timezone
from pathlib import Path
from typing import Any, NamedTuple, TypeAlias

from splat_ls.terraform.schemas.table import TOKEN, major_of, provider_name

SCHEMAS = Path(__file__).parents[1] / "splat_ls" / "terraform" / "schemas"

ROW = re.compile(r"^\| (\S+/\S+) \| (.+) \| (\S+) \|$", re.MULTILINE)
"""A provider in the README: its source, its versions, and the month in which the newest schema was generated."""

MAX_DEPTH = 4
"""Blocks that are nested deeper are `a`. Some are nested without end, such as the statements of a web ACL."""


class Type(NamedTuple):
    """`text` is what's written before the attributes of an object, or all there is.

    `last_major` is the last major version that has an attribute of this type, None if the newest one has it.
    """

    text: str
    attributes: Attributes | None = None
    last_major: int | None = None

    def __str__(self) -> str:
        return self.text if self.attributes is None else f"{self.text}({written(self.attributes)})"


class Provider(NamedTuple):
    source: str
    versions: list[str]
    """Newest first. A table can have several, and JSON without a lock file has none."""
    resources: dict[str, Attributes]
    """The attributes of each resource, and of each data source (`data.aws_ami`)."""


Attributes: TypeAlias = "dict[str, Type]"
Classes: TypeAlias = "dict[str, tuple[str, str]]"
"""The base class and the body of each class."""

ANYTHING = Type("a")


def written(attributes: Attributes) -> str:
    entries = []
    for name, type_ in sorted(attributes.items()):
        suffix = "" if type_.last_major is None else f"@{type_.last_major}"
        entries.append(f"{name}{suffix}={type_}")
    return ",".join(entries)


def merged(first: Attributes, second: Attributes) -> Attributes:
    """Returns the attributes of two versions, with the types that are true for both."""
    shared = {name: both(first[name], second[name]) for name in first.keys() & second.keys()}
    return first | second | shared


def both(first: Type, second: Type) -> Type:
    last_major = None
    if first.last_major is not None and second.last_major is not None:
        last_major = max(first.last_major, second.last_major)
    if first.text != second.text:
        return ANYTHING._replace(last_major=last_major)
    if first.attributes is None or second.attributes is None:
        return first._replace(last_major=last_major)
    return Type(first.text, merged(first.attributes, second.attributes), last_major)


def until(major: int, attributes: Attributes) -> Attributes:
    """Marks the attributes of an older major version, unless they have the mark of an even older one."""
    marked = {}
    for name, type_ in attributes.items():
        last_major = major if type_.last_major is None else type_.last_major
        marked[name] = Type(type_.text, type_.attributes and until(major, type_.attributes), last_major)
    return marked


# ------------------------------------------------------------------- `terraform providers schema -json`

KINDS = {"string": "s", "number": "n", "bool": "b", "dynamic": "a"}
NESTING = {"list": "l", "set": "t", "map": "m", "single": "", "group": ""}
LOCKED = re.compile(r'provider "(\S+)" \{\s+version += "(\S+)"')


def from_json(path: Path) -> Iterator[Provider]:
    """Yields the providers in a file. It has no versions, so they come from the lock file next to it."""
    lock = path.with_name(".terraform.lock.hcl")
    versions = dict(LOCKED.findall(lock.read_text("utf-8"))) if lock.exists() else {}
    for address, schemas in json.loads(path.read_text("utf-8"))["provider_schemas"].items():
        sections = (("", "resource"), ("data.", "data_source"), ("ephemeral.", "ephemeral_resource"))
        resources = {
            prefix + name: block(schema["block"], MAX_DEPTH)
            for prefix, section in sections
            for name, schema in schemas.get(f"{section}_schemas", {}).items()
        }
        yield Provider(address.partition("/")[2], versions.get(address, "").split(), resources)


def block(content: dict[str, Any], depth: int) -> Attributes:
    known = {name: each for name, each in content.get("attributes", {}).items() if not each.get("write_only")}
    found = {name: attribute(each, depth) for name, each in known.items()}
    for name, inner in content.get("block_types", {}).items():
        found[name] = nested(inner["nesting_mode"], inner["block"], depth)
    return found


def attribute(content: dict[str, Any], depth: int) -> Type:
    if inner := content.get("nested_type"):
        return nested(inner["nesting_mode"], inner, depth)
    return type_of(content["type"], depth)


def nested(mode: str, content: dict[str, Any], depth: int) -> Type:
    return Type(NESTING[mode], block(content, depth - 1)) if depth else ANYTHING


def type_of(content: Any, depth: int) -> Type:
    if isinstance(content, str):
        return Type(KINDS[content])
    kind, of = content
    if kind == "object":
        return Type("", {name: type_of(each, depth - 1) for name, each in of.items()}) if depth else ANYTHING
    if kind == "tuple":
        return ANYTHING
    inner = type_of(of, depth)
    return Type(NESTING[kind] + inner.text, inner.attributes)


# ------------------------------------------------------------------------------- bindings of CDK Terrain

CLASS = re.compile(r"^class (\w+) extends \w+\.(\w+) \{$(.*?)^\}", re.MULTILINE | re.DOTALL)
RESOURCE = re.compile(r"terraformResourceType: ['\"]([\w-]+)['\"]")
VERSION = re.compile(r"providerVersion: '([^']+)'")
SOURCE = re.compile(r"terraformProviderSource: '([^']+)'")
PREFIXES = {"TerraformResource": "", "TerraformDataSource": "data.", "TerraformEphemeralResource": "ephemeral."}
ATTRIBUTE = re.compile(
    r" = new (?:\w+\.)?(?P<class>\w+)\(this, \"(?P<block>[\w-]+)\"(?:, (?P<set>true|false))?\)"
    r"|return (?P<around>[\w.(]*)this\.(?P<getter>\w+)\(['\"](?P<name>[\w-]+)['\"]\)"
)
ELEMENT = re.compile(r"return new (?:\w+\.)?(\w+)\(this\.terraformResource")
ONE_IN_LIST = re.compile(r"super\(terraformResource, terraformAttribute, (true|false), 0\)")
SIMPLE = {
    "getStringAttribute": "s",
    "getNumberAttribute": "n",
    "getBooleanAttribute": "b",
    "getListAttribute": "ls",
    "getNumberListAttribute": "ln",
    "StringMap": "ms",
    "NumberMap": "mn",
    "BooleanMap": "mb",
    "StringMapList": "lms",
    "getStringMapAttribute": "ms",
    "getNumberMapAttribute": "mn",
    "getBooleanMapAttribute": "mb",
}


def from_bindings(path: Path) -> Iterator[Provider]:
    """Yields what the JavaScript in a wheel declares. One folder has one resource, often in several files."""
    with zipfile.ZipFile(path) as wheel:
        data = wheel.read(next(name for name in wheel.namelist() if name.endswith(".jsii.tgz")))
    folders: dict[str, Classes] = {}
    source = version = ""
    with tarfile.open(fileobj=io.BytesIO(data)) as package:
        for member in package:
            parts = member.name.split("/")
            if len(parts) > 3 and parts[1] == "lib" and parts[-1].endswith(".js"):
                text = (package.extractfile(member) or io.BytesIO()).read().decode()
                folders.setdefault(parts[2], {}).update((each[0], (each[1], each[2])) for each in CLASS.findall(text))
                if found := SOURCE.search(text):
                    source, version = found[1], VERSION.findall(text)[0]
    resources = {}
    for classes in folders.values():
        for base, body in classes.values():
            if base in PREFIXES and (found := RESOURCE.search(body)):
                resources[PREFIXES[base] + found[1]] = members(body, classes, MAX_DEPTH)
    yield Provider(source if "/" in source else f"hashicorp/{source}", [version], resources)


def members(body: str, classes: Classes, depth: int) -> Attributes:
    found = {}
    for each in ATTRIBUTE.finditer(body):
        if each["class"]:
            found[each["block"]] = class_type(each["class"], "t" if each["set"] == "true" else "l", classes, depth)
        elif not each["name"].endswith("_wo"):  # Write-only arguments are always null.
            text = SIMPLE.get(each["getter"], "a")
            found[each["name"]] = Type(f"t{text[1:]}" if "tolist(" in each["around"] and text != "a" else text)
    return found


def class_type(name: str, kind: str, classes: Classes, depth: int) -> Type:
    if name not in classes or not depth:
        return Type(SIMPLE.get(name, "a"))
    base, body = classes[name]
    if base in ("ComplexList", "ComplexMap") and (element := ELEMENT.search(body)):
        return Type("m" if base == "ComplexMap" else kind, members(classes[element[1]][1], classes, depth - 1))
    if base != "ComplexObject":
        return ANYTHING
    item = ONE_IN_LIST.search(body)
    kind = "" if item is None else "t" if item[1] == "true" else "l"
    return Type(kind, members(body, classes, depth - 1))


# --------------------------------------------------------------------------------------------- the table


def from_table(path: Path) -> Iterator[Provider]:
    header, *lines = zlib.decompress(path.read_bytes()).decode().splitlines()
    source, *versions = header.split()
    pairs = (line.split(" ", 1) for line in lines)
    yield Provider(source, versions, {name: attributes(iter(TOKEN.findall(text))) for name, text in pairs})


def attributes(tokens: Iterator[str]) -> Attributes:
    found = {}
    while (token := next(tokens, ")")) != ")":
        name, _, last_major = token.removesuffix("=").partition("@")
        found[name] = table_type(tokens)._replace(last_major=int(last_major) if last_major else None)
    return found


def table_type(tokens: Iterator[str]) -> Type:
    text = ""
    while (token := next(tokens)) in ("l", "t", "m"):
        text += token
    return Type(text, attributes(tokens)) if token == "(" else Type(text + token)


def providers(path: Path) -> Iterator[Provider]:
    readers = {".json": from_json, ".whl": from_bindings, ".z": from_table}
    return readers[path.suffix](path)


def convert(paths: Sequence[Path], folder: Path = SCHEMAS) -> None:
    """Merges sources into the tables in `folder`, in any order."""
    for path in paths:
        for provider in providers(path):
            print(path.name, provider.source, *provider.versions, len(provider.resources), file=sys.stderr)
            tables: dict[str, dict[str, Attributes]] = {}
            for name, resource in provider.resources.items():
                tables.setdefault(provider_name(name.rpartition(".")[2]), {})[name] = resource
            for name, resources in tables.items():
                update_table(folder / "providers" / f"{name}.z", provider._replace(resources=resources))
            if provider.versions:
                update_readme(folder / "README.md", provider, month_of(path))


def month_of(source: Path) -> str:
    """Returns the month in which a source was generated, such as `2025-12`.

    A wheel's own time is that of its download, so the date comes from the files inside.
    """
    if source.suffix != ".whl":
        return datetime.fromtimestamp(source.stat().st_mtime, timezone.utc).strftime("%Y-%m")
    with zipfile.ZipFile(source) as wheel:
        year, month, *_ = max(member.date_time for member in wheel.infolist())
    return f"{year}-{month:02}"


def update_table(path: Path, added: Provider) -> None:
    sources = [*from_table(path), added] if path.exists() else [added]
    versions = newest_of_each_major(version for provider in sources for version in provider.versions)
    resources: dict[str, Attributes] = {}
    for provider in sources:
        is_older = provider.versions and major_of(provider.versions[0]) < major_of(versions[0])
        for name, resource in provider.resources.items():
            marked = until(major_of(provider.versions[0]), resource) if is_older else resource
            resources[name] = merged(resources.get(name, {}), marked)

    header = " ".join([sources[0].source, *versions])
    names = sorted(resources, key=lambda name: (name.rpartition(".")[2], name))  # What's alike compresses better.
    text = "".join(f"{name} {written(resources[name])}\n" for name in names)
    path.write_bytes(zlib.compress(f"{header}\n{text}".encode(), 9))


def update_readme(path: Path, added: Provider, month: str) -> None:
    """Rewrites a provider's row. Its date only changes if `added` has the newest version."""
    head, _, table = path.read_text("utf-8").partition("## ")
    versions = {source: listed.split(", ") for source, listed, _ in ROW.findall(table)}
    dates = {source: date for source, _, date in ROW.findall(table)}
    versions[added.source] = newest_of_each_major([*versions.get(added.source, ()), *added.versions])
    if versions[added.source][0] in added.versions:
        dates[added.source] = month

    sources = sorted(versions, key=str.lower)
    rows = "".join(f"| {source} | {', '.join(versions[source])} | {dates[source]} |\n" for source in sources)
    heading = "## Providers\n\n| provider | versions | source date |\n|---|---|---|\n"
    path.write_text(head + heading + rows, "utf-8")


def newest_of_each_major(versions: Iterable[str]) -> list[str]:
    """Returns one version for each major version, newest first."""
    ascending = sorted(versions, key=lambda version: [int(part) for part in version.partition("-")[0].split(".")])
    newest = {major_of(version): version for version in ascending}
    return list(reversed(newest.values()))


if __name__ == "__main__":
    convert([Path(each) for each in sys.argv[1:]])
