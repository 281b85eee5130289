"""Maps deprecated rule codes, settings and options to their current names.

A name is never reused, so whatever was written for an earlier version keeps working.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from difflib import get_close_matches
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

OLD_FORMATS: Final[Mapping[str, str]] = MappingProxyType({"text": "full"})
"""Maps the old values of `check --format` to the current ones."""

OPTIONS_WITHOUT_EFFECT: Final[Mapping[str, tuple[str, ...]]] = MappingProxyType(
    {"fix": ("--jobs", "-j"), "serve": ("--clientProcessId",)}
)
"""The options that each command still accepts but ignores. Each option is followed by a value."""


def current_code(code: str) -> str:
    """Returns what a rule is called today."""
    return RENAMED_RULES.get(code, code)


def did_you_mean(name: object, names: Collection[str]) -> str:
    """Returns a question that suggests one of `names`, empty if none is similar."""
    word = str(name).lower()
    # Prefer the names that start with `word`, such as `warning` for `warn`.
    longer = [known for known in names if len(word) > 2 and known.startswith(word)]
    nearest = longer or get_close_matches(word, names, n=1)
    return f" Did you mean `{nearest[0]}`?" if nearest else ""
