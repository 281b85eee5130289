"""Rewrites a full splat for the code action "Convert to a legacy splat": `x[*].a[0]` becomes `x.*.a.0`."""

from __future__ import annotations

import re

from splat_ls.hcl.syntax.nodes import AttributeStep, FullSplatStep, IndexStep, LegacyIndexStep, Number, Traversal
from splat_ls.terraform.semantic.splat_site import splat_sites


def to_legacy(traversal: Traversal, text: str) -> str | None:
    """Returns the code of `traversal` with `[*]` rewritten as `.*`.

    None unless `traversal` has exactly one splat, and that splat is `[*]`. Also None if the meaning would change.
    """
    sites = splat_sites(traversal)
    if len(sites) != 1:
        return None
    written = ""
    for step in traversal.steps[sites[0].marker :]:
        match step:
            case FullSplatStep():
                written += ".*"
            case AttributeStep(name=name):
                written += f".{name}"
            case LegacyIndexStep(number=number):
                written += f".{number}"
            case IndexStep(key=Number(text=number)) if number.isdecimal():
                written += f".{number}"
            case _:
                return None
    # Give up if a dotted number would merge with the next step. The lexer reads the `0.1` of `x.*.0.1` as one number.
    if re.search(r"\.\d+\.(\d|[eE]-?\d)", written):
        return None
    return text[traversal.start : traversal.steps[sites[0].marker].start] + written
