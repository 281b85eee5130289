"""Guesses whether an English name is singular or plural."""

from __future__ import annotations

import re
from typing import Final

_NOT_PLURAL: Final = re.compile(r".{,3}|.*(ss|us|is)|alias|analytics|cors|https|kubernetes|postgres|series|windows")
"""Words that only look like plurals: `dns`, `ingress`, `status`, `redis`."""
_ABBREVIATIONS: Final = re.compile(r"(ami|api|az|ca|db|eni|id|ip|lb|ou|sa|sg|sku|uri|vm|v?[cg]pu)s")
"""Plurals of abbreviations, such as `ids` and `amis`, which `_NOT_PLURAL` would wrongly reject."""


def is_plural(name: str) -> bool:
    """Returns whether a name is like `subnet_ids`, `subnetIds` or `allow_list`, not `address` or `private_dns`."""
    last_word = re.split("[_-]|(?<=[a-z])(?=[A-Z])", name)[-1].lower()
    return last_word.endswith("list") or singular(last_word) is not None


def singular(word: str) -> str | None:
    """Returns the singular of a word, or None unless it's evidently a plural."""
    if not word.endswith("s"):
        return None
    if _NOT_PLURAL.fullmatch(word) and not _ABBREVIATIONS.fullmatch(word):
        return None
    if word.endswith("ies") and word != "cookies":
        return word.removesuffix("ies") + "y"
    if word.endswith(("sses", "xes", "shes", "tches", "nches", "aliases", "buses", "statuses")):
        return word.removesuffix("es")
    return "index" if word == "indices" else word.removesuffix("s")
