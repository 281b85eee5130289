"""Converts between the client's URIs and paths."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Final

from pygls.uris import from_fs_path, to_fs_path

_LOCALHOST: Final = re.compile(r"^file://localhost/", re.IGNORECASE)
_UNDECODABLE: Final = re.compile(r"[\ud800-\udfff]")


def uri_to_path(uri: str) -> str:
    """Returns the path of a `file:` URI. Any other URI, such as `untitled:a.tf`, serves as its own path."""
    # The host `localhost` means this computer (RFC 8089), but pygls takes it for a network share.
    return to_fs_path(_LOCALHOST.sub("file:///", uri)) or uri


def path_to_uri(path: str) -> str:
    if not is_utf8(path):
        return Path(path).as_uri()  # pygls raises an error for such a path.
    return from_fs_path(path) or path


def is_utf8(path: str) -> bool:
    """Returns whether a path is valid UTF-8. Python reads each invalid byte of a file's name as a lone surrogate."""
    return not _UNDECODABLE.search(path)
