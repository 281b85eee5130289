"""Lists the rule codes and settings of earlier versions.

A name is never reused, so whatever was written for an earlier version keeps working.
"""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

RENAMED_RULES: Final[Mapping[str, str]] = MappingProxyType(
    {
        "dotted-splat": "invalid-splat",
        "nested-legacy-splat": "invalid-splat",
        "for-each-splat": "for-each-list",
    }
)

RETIRED_SETTINGS: Final = frozenset({"diagnostics.scope", "hover.value", "iterator"})
"""Accepted without effect."""


def current_code(code: str) -> str:
    """Returns what a rule is called today."""
    return RENAMED_RULES.get(code, code)
