"""Reads the bundled provider schemas ("tables"): the attributes and types of commonly used resources.

`providers/` has a compressed table for each provider. Its first line has the provider's source and the versions that
the table describes, newest first. Each other line is a resource or data source:

    hashicorp/aws 6.69.1 5.99.1
    aws_eip domain=s,public_ip=s,vpc@5=b
    aws_subnet arn=s,cidr_block=s,tags=ms,timeouts=(create=s,delete=s),vpc_id=s
    data.aws_subnets filter=t(name=s,values=ts),id=s,ids=ls,tags=ms

`s` is a string, `n` a number, `b` a bool, `a` anything, `l` a list, `t` a set, `m` a map, and `(…)` an object. `@5`
means that the attribute was removed after major version 5. Each type is valid for all listed versions.
"""

from __future__ import annotations

import re
import zlib
from collections.abc import Iterable, Iterator
from functools import cache
from typing import Final

from splat_ls.base.packaged import read_packaged
from splat_ls.base.record import replace
from splat_ls.hcl.value.type import BOOL, NUMBER, STRING, Kind, Type
from splat_ls.hcl.value.value import Nullness, Tristate, Value, unknown_value

TOKEN: Final = re.compile(r"[\w@-]+=|[a-z()]")
_SCALARS: Final = {
    "s": unknown_value(STRING),
    "n": unknown_value(NUMBER),
    "b": unknown_value(BOOL),
    "a": unknown_value(),
}
_OBJECT: Final = Type(Kind.OBJECT)
_COLLECTIONS: Final = {"l": Kind.LIST, "t": Kind.SET, "m": Kind.MAP}
_NOTHING: Final = Value(_OBJECT, null=Nullness.NEVER, sensitive=Tristate.NO)

_RELEASED_MAJORS: Final = {"gitlab": 19, "mongodbatlas": 2, "oci": 8, "okta": 6}
"""The latest released major version of each provider whose table is out of date, from the provider's changelog.

The tables lag behind because they're generated from CDK bindings (see `README.md`), and these releases have none.
An outdated table isn't used for a module that allows a newer major version, because the types may have changed.
An entry has no effect once the table has that version.
"""


@cache
def resource_schema(kind: str, type_: str, major: int) -> Value:
    """Returns the schema of a resource type in a major version of its provider, as an unknown object.

    The object may have more than its `known_attributes`, since the code may be written for a newer provider. `kind` is
    `resource`, `data` or `ephemeral`.
    """
    name = type_ if kind == "resource" else f"{kind}.{type_}"
    text = _provider(provider_name(type_))
    start = text.find(f"\n{name} ")
    if start < 0:
        return _NOTHING
    tokens = TOKEN.findall(text, start + len(name) + 2, text.index("\n", start + 1))
    return replace(_NOTHING, known_attributes=_attributes(iter(tokens), major))


def argument_type(schema: Value, path: Iterable[str]) -> Type:
    """Returns the type of a resource's argument.

    `path` lists the names of the enclosing nested blocks, followed by the argument's name. For example,
    `["root_block_device", "volume_size"]` in an `aws_instance` is a number.
    """
    for name in path:
        block = schema if schema.type.kind is Kind.OBJECT else schema.each
        schema = (block.known_attributes or {}).get(name) or unknown_value()
    return schema.type


def provider_name(type_: str) -> str:
    """Returns the provider name that a resource type implies: `aws` for `aws_subnet`."""
    return type_.partition("_")[0]


@cache
def is_usual_source(source: str, provider: str) -> bool:
    """Returns whether the table named `provider`, such as `aws`, applies to a `source`, such as `hashicorp/aws`."""
    *_, namespace, name = ["hashicorp", *source.lower().split("/")]
    usual, *_ = _header(provider)
    # Ignore a `-beta` suffix, because `google-beta` shares the table of `google`.
    return f"{namespace}/{name.removesuffix('-beta')}" in (usual.lower(), f"hashicorp/{provider}")


def table_majors(provider: str) -> list[int]:
    """Returns the major versions that the table of a provider such as `aws` describes."""
    _, *versions = _header(provider)
    return [major_of(version) for version in versions]


def is_behind(provider: str) -> bool:
    """Returns whether a provider is known to have a newer major version than its table."""
    return _RELEASED_MAJORS.get(provider, 0) > max(table_majors(provider), default=0)


def major_of(version: str) -> int:
    return int(version.partition(".")[0])


@cache
def _header(provider: str) -> tuple[str, ...]:
    return tuple(_provider(provider).partition("\n")[0].split(" "))


@cache
def _provider(name: str) -> str:
    compressed = read_packaged("terraform", "schemas", "providers", f"{name}.z")
    return zlib.decompress(compressed).decode() if compressed else ""


def _attributes(tokens: Iterator[str], major: int) -> dict[str, Value]:
    """Reads attributes up to the closing parenthesis. Skips attributes that were removed before version `major`."""
    attributes = {}
    while (token := next(tokens, ")")) != ")":
        name, _, last_major = token.removesuffix("=").partition("@")
        value = _value(tokens, major)
        if not last_major or major <= int(last_major):
            attributes[name] = value
    return attributes


def _value(tokens: Iterator[str], major: int) -> Value:
    token = next(tokens)
    if token in _SCALARS:
        return _SCALARS[token]
    if token == "(":
        return Value(_OBJECT, known_attributes=_attributes(tokens, major))
    element = _value(tokens, major)
    return Value(Type(_COLLECTIONS[token], element.type), element=element)
