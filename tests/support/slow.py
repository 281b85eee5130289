"""Keeps long tests out of the default run. `pytest -m slow` runs them."""

from __future__ import annotations

import pytest


def slow_except_first(cases):
    """Returns the cases for `parametrize`, with all but the first marked `slow`. A tuple holds several arguments."""
    first, *others = cases
    rows = [case if isinstance(case, tuple) else (case,) for case in others]
    return [first, *(pytest.param(*row, marks=pytest.mark.slow) for row in rows)]
