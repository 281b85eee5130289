"""Files that come with the package."""

from __future__ import annotations

import os
from typing import Final

_PACKAGE: Final = os.path.dirname(os.path.dirname(__file__))


def read_packaged(*names: str) -> bytes:
    """Returns the content of a file in the package, or empty bytes if the file doesn't exist.

    `names` are the components of the file's path, relative to the package.
    """
    # Use `os.path`, because importing pathlib would add 3% to the time of checking a small file.
    path = os.path.join(_PACKAGE, *names)
    if not os.path.isfile(path):
        return b""
    with open(path, "rb") as file:
        return file.read()
