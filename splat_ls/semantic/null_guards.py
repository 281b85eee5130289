"""Decides whether a splat's source may be null when the splat is evaluated."""

from __future__ import annotations

from splat_ls.module.declaration import tfvars_address
from splat_ls.semantic.context import Splat
from splat_ls.semantic.references import leading_address, local_expression, resolved_path
from splat_ls.syntax.nodes import Traversal, walk
from splat_ls.value.value import Nullness


def may_splat_null(splat: Splat) -> bool:
    """Returns whether the source is a list that's null unless a caller sets it, and nothing allows for that."""
    source, context = splat.source_value, splat.context
    if not source.is_sequence or source.null is Nullness.NEVER or context.guard.is_caught:
        return False
    by_default = [each for each in context.attribute.by_default.inference.failures if each.operand is splat.star]
    if any(each.is_certain for each in by_default):
        return True
    is_set = not by_default and context.module.declaration(tfvars_address(source.origin or ""))
    return source.null is Nullness.DEFAULT and not is_set and not _is_tested(splat)


def _is_tested(splat: Splat) -> bool:
    """Returns whether a guard's condition mentions the source, also through locals. Any such test counts."""
    module = splat.context.module
    source = resolved_path(module, splat.site.source)
    waiting, seen = [guard.condition for guard in splat.context.guard], set[str]()
    for condition in waiting:
        for node in walk(condition) if condition else ():
            if isinstance(node, Traversal) and resolved_path(module, node)[: len(source)] == source:
                return True
            if (found := leading_address(node)) and found[0] not in seen:
                seen.add(found[0])
                waiting.append(local_expression(module, found[0]))
    return False
