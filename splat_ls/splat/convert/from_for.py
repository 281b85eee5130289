"""From `for` to splat: `[for o in x : o.a]` is `x[*].a`, or `values(x)[*].a` if `x` is a map.

If `x` is a single object with the attribute `a`, the loop is probably a mistake. It then becomes `[x.a]`,
or `x[*].a` if `x` is null by default.
"""

from __future__ import annotations

from splat_ls.hcl.evaluate.evaluate import evaluate
from splat_ls.hcl.syntax.nodes import (
    Broken,
    For,
)
from splat_ls.hcl.syntax.unparse import before_splat
from splat_ls.hcl.value.scope import Scope
from splat_ls.hcl.value.value import Nullness
from splat_ls.terraform.semantic.projections import is_over_one_value, loop_steps


def from_for(node: For, text: str, scope: Scope, *, is_map: bool = False) -> str | None:
    """Returns the code of the splat that's equivalent to a `for`, or None if there's no such splat.

    A loop that mistakes a single object for a list has no equivalent, so it gets a repair instead.
    `is_map` says that a source of unknown type is a map.
    """
    steps = loop_steps(node, text, scope)
    if steps is None or isinstance(node.source, Broken):
        return None
    source = evaluate(node.source, scope)
    if is_over_one_value(node, scope):
        # An optional object needs the splat, because `[x.a]` fails for null.
        if source.null is Nullness.DEFAULT:
            return f"{before_splat(node.source, text)}[*]{steps}"
        return f"[{before_splat(node.source, text)}{steps}]"
    if source.is_single and not source.is_map:
        return None
    if source.is_map or is_map:
        written = f"values({text[node.source.start : node.source.end]})"
        return f"{written}[*]{steps}" if steps else written
    return f"{before_splat(node.source, text)}[*]{steps}"
