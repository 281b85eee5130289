"""Compares the `source` and `version` of a call with those that `init` has recorded.

Source: the packages `getmodules` and `configload` of the engines, and Terraform's manual, "Version Constraints".
"""

from __future__ import annotations

import operator
import posixpath
import re
from typing import Final
from urllib.parse import parse_qsl

from splat_ls.text.record import Record

_DEFAULT_REGISTRY: Final = re.compile(r"^registry\.(?:terraform\.io|opentofu\.org)/")
_GETTER: Final = re.compile(r"^\w+::")
_SCHEME: Final = re.compile(r"^\w+://")
_SCP_ADDRESS: Final = re.compile(r"^(git@[^:/]+):/?")
_HOSTED_REPOSITORY: Final = re.compile(r"^((?:github\.com|bitbucket\.org)/[^/]+/[^/]+?)(?:\.git)?(?:/|$)")
_S3_BUCKET_HOST: Final = re.compile(r"^([^./]+)\.((?:s3\.)?[^./]+\.amazonaws\.com)/")

_VERSION: Final = re.compile(r"v?(\d{1,18}(?:\.\d{1,18}){0,2})(?:-([\w.-]+))?(?:\+[\w.-]+)?")
_OPERATORS: Final = {
    "": operator.eq,
    "=": operator.eq,
    "!=": operator.ne,
    ">": operator.gt,
    ">=": operator.ge,
    "<": operator.lt,
    "<=": operator.le,
}


def is_same_source(written: str, recorded: str) -> bool:
    """Returns whether two addresses name the same folder of the same package. `init` expands shorthands."""
    return _normalized(written) == _normalized(recorded)


def _normalized(source: str) -> tuple[str, list[tuple[str, str]]]:
    """Returns the host and path of an address, and its parameters. The protocol makes no difference to the code."""
    location, _, query = source.partition("?")
    location = _GETTER.sub("", location)
    location = _SCP_ADDRESS.sub(r"ssh://\1/", location)  # `git@example.com:org/net.git`
    location = _S3_BUCKET_HOST.sub(r"https://\2/\1/", location)  # `bucket.s3.amazonaws.com/net.zip`
    location = _SCHEME.sub("", location)
    location = _HOSTED_REPOSITORY.sub(r"\1.git/", location)  # `github.com/org/net`
    location = _DEFAULT_REGISTRY.sub("", location)  # `org/net/aws`
    return posixpath.normpath(location), sorted(parse_qsl(query))


def allows_version(constraints: str, version: str) -> bool:
    """Returns whether a version definitely meets constraints such as `>= 1.2, < 2`."""
    installed = _parse_version(version)
    if installed is None:
        return False
    return all(_meets(installed, constraint) for constraint in constraints.split(","))


class _Version(Record):
    numbers: tuple[int, ...]
    prerelease: str | None

    @property
    def padded(self) -> tuple[int, ...]:
        return (*self.numbers, 0, 0)[:3]


def _parse_version(text: str) -> _Version | None:
    match = _VERSION.fullmatch(text.strip())
    if match is None:
        return None
    return _Version(numbers=tuple(map(int, match[1].split("."))), prerelease=match[2])


def _meets(version: _Version, constraint: str) -> bool:
    operand = constraint.lstrip(" ~<>=!")
    symbol = constraint.removesuffix(operand).strip()
    bound = _parse_version(operand)
    if bound is None:
        return False
    if version.prerelease:  # `init` only installs a prerelease that's named exactly.
        return symbol in ("", "=") and version == bound
    if symbol == "~>":
        fixed = bound.numbers[:-1]  # Only the last number may grow.
        return version.padded >= bound.padded and version.padded[: len(fixed)] == fixed
    if symbol not in _OPERATORS:
        return False
    # A release comes after its prereleases.
    return bool(_OPERATORS[symbol]((version.padded, True), (bound.padded, bound.prerelease is None)))
