"""Compares the `source` of a call with the one that `init` has recorded.

The comparison is based on the engines' Go packages `getmodules` and `configload`.
"""

from __future__ import annotations

import posixpath
import re
from typing import Final
from urllib.parse import parse_qsl

_DEFAULT_REGISTRY: Final = re.compile(r"^registry\.(?:terraform\.io|opentofu\.org)/")
_GETTER: Final = re.compile(r"^\w+::")
_SCHEME: Final = re.compile(r"^\w+://")
_SCP_ADDRESS: Final = re.compile(r"^(git@[^:/]+):/?")
_HOSTED_REPOSITORY: Final = re.compile(r"^((?:github\.com|bitbucket\.org)/[^/]+/[^/]+?)(?:\.git)?(?:/|$)")
_S3_BUCKET_HOST: Final = re.compile(r"^([^./]+)\.((?:s3\.)?[^./]+\.amazonaws\.com)/")


def is_same_source(written: str, recorded: str) -> bool:
    """Returns whether two `source` strings name the same folder of the same package.

    Comparing the strings isn't enough, because `init` expands shorthands before it records a `source`.
    """
    return _normalized(written) == _normalized(recorded)


def _normalized(source: str) -> tuple[str, list[tuple[str, str]]]:
    """Returns `(host and path, query parameters)`. The protocol is dropped, since it doesn't affect the content."""
    location, _, query = source.partition("?")
    # Give each shorthand the same spelling as its expanded form. The comments show the shorthands.
    location = _GETTER.sub("", location)
    location = _SCP_ADDRESS.sub(r"ssh://\1/", location)  # `git@example.com:org/net.git`
    location = _S3_BUCKET_HOST.sub(r"https://\2/\1/", location)  # `bucket.s3.amazonaws.com/net.zip`
    location = _SCHEME.sub("", location)
    location = _HOSTED_REPOSITORY.sub(r"\1.git/", location)  # `github.com/org/net`
    location = _DEFAULT_REGISTRY.sub("", location)  # `org/net/aws`
    return posixpath.normpath(location), sorted(parse_qsl(query))
