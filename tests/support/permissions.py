"""Runs the product without the right to open some folders."""

from __future__ import annotations

import os
import shlex
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from tests.support.command_line import Ran

needs_permissions = pytest.mark.skipif(sys.platform == "win32", reason="On Windows, `chmod` can't forbid a folder.")


@contextmanager
def forbidden(folder: Path, mode: int = 0) -> Iterator[None]:
    folder.chmod(mode)
    try:
        yield
    finally:
        folder.chmod(0o755)


def run_python(*arguments: str, cwd: Path | None = None) -> Ran:
    """Runs Python in a process that permissions apply to. Root gives up its right to open everything."""
    limits = ["setpriv", "--bounding-set=-dac_override,-dac_read_search"] if os.geteuid() == 0 else []
    ran = subprocess.run([*limits, sys.executable, *arguments], cwd=cwd, capture_output=True, text=True, check=False)
    return Ran(ran.returncode, ran.stdout, ran.stderr)


def run_splat_ls(line: str) -> Ran:
    """Runs `splat-ls` with the arguments in `line`, as `run_python` does."""
    return run_python("-m", "splat_ls", *shlex.split(line))
