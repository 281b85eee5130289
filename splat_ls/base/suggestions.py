"""Suggests a known name for a mistyped rule code, setting or option."""

from __future__ import annotations

from collections.abc import Collection
from difflib import get_close_matches


def did_you_mean(name: object, names: Collection[str]) -> str:
    """Returns a question that suggests one of `names`, empty if none is similar."""
    word = str(name).lower()
    # Prefer the names that start with `word`, such as `warning` for `warn`.
    longer = [known for known in names if len(word) > 2 and known.startswith(word)]
    nearest = longer or get_close_matches(word, names, n=1)
    return f" Did you mean `{nearest[0]}`?" if nearest else ""
