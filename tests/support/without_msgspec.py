"""Runs the tests on dataclasses, as in the playground and VS Code: `pytest -p tests.support.without_msgspec`."""

from __future__ import annotations

import sys
from dataclasses import is_dataclass

sys.modules["msgspec"] = None  # Python then treats it as not installed.


def pytest_configure():
    from splat_ls.base.span import Span

    assert is_dataclass(Span), "The records were defined before this plugin was loaded."
