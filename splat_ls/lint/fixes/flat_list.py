"""Fixes for `x.nics.ip`, where `nics` is a list too. `x` is a list, a map, or a block with instances."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.hcl.evaluate.evaluate import apply_steps
from splat_ls.hcl.syntax.nodes import has_splat
from splat_ls.hcl.value.value import Nullness
from splat_ls.lint.fixes.fix import Fix, manual, sorted_by_key
from splat_ls.lint.fixes.keep_order import members_of, order_to_keep
from splat_ls.lint.fixes.one_element import own_element
from splat_ls.lint.fixes.replace import replace_node
from splat_ls.lint.heuristics.late_splat import with_inner_stars
from splat_ls.terraform.semantic.skipped_key import SkippedKey


def flat_list_fixes(skipped: SkippedKey, list_code: str) -> Iterator[Fix | None]:
    """Yields the fixes for two lists that both lack their star, such as `flatten(x[*].nics[*].ip)` for `x.nics.ip`.

    `list_code` is the collection as a list: `x`, or `values(x)` for a map.
    """
    context = skipped.context
    if steps := with_inner_stars(skipped):
        # The reader's own element comes first, because the flat list would plan too, but with other values.
        # For example, with `count = length(x)`, each instance would get the addresses of all hosts.
        yield from map(manual, own_element(context, skipped.collection, steps))
    elif _iterates_over_inner_lists(skipped):
        steps = skipped.steps_code()
    else:
        return
    members = members_of(context, skipped.collection, steps, list_code)
    code = members.code if context.consuming_function == "flatten" else f"flatten({members.code})"
    fix = members.warn(replace_node(context, code))
    yield sorted_by_key(fix) if members.positions is None and order_to_keep(context, skipped.collection) else fix


def _iterates_over_inner_lists(skipped: SkippedKey) -> bool:
    """Returns whether a loop or `dynamic` block takes the list that each element has, as `for nic in x.nics` does."""
    context = skipped.context
    is_iterated = context.consuming_loop is not None or context.is_dynamic_for_each
    if not is_iterated or has_splat(skipped.node):
        return False
    inner = apply_steps(skipped.element, skipped.steps, context.scope)
    # Skip an optional list, because `flatten` keeps its null as an element, and the loop would fail there instead.
    return inner.is_sequence and inner.null is not Nullness.DEFAULT
