"""Finds the wrong shape that a value is built from, such as `map[*]`. Its uses need no findings of their own."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial

from splat_ls.diagnose.causes import ANY_VALUE
from splat_ls.diagnose.error_site import ErrorSite
from splat_ls.diagnose.type_errors import is_repaired_by
from splat_ls.lint.rule import Rule
from splat_ls.module.file_names import local_path
from splat_ls.module.locations import defining_attribute
from splat_ls.module.module import Module
from splat_ls.semantic.context import AttributeContext, Context
from splat_ls.semantic.definitions import upstream
from splat_ls.syntax.nodes import Binary
from splat_ls.text.span import Span


def follows_from_wrong_shape(site: ErrorSite, attribute: AttributeContext, rules: Sequence[Rule]) -> bool:
    """Returns whether a failure goes away once a wrong shape is repaired.

    `attribute` is inferred for any caller, as the rules see it, even if only the defaults cause the failure.
    """
    for part in upstream(attribute.context_of(site.context.node)):
        if _has_own_finding(part, rules) and is_repaired_by(site, part, ANY_VALUE):
            return True
    return _is_from_called_module(site, rules)


def is_built_from_wrong_shape(context: Context, rules: Sequence[Rule]) -> bool:
    return any(_has_own_finding(part, rules) for part in upstream(context))


def _has_own_finding(context: Context, rules: Sequence[Rule]) -> bool:
    if isinstance(context.node, Binary) and context.node.operator == "+":
        return context.value().error is not None  # `list + list` fails, but still counts as a number.
    attribute = context.attribute
    find = partial(_wrong_shapes, attribute, rules)
    found = attribute.cached((_wrong_shapes, *rules), find)
    return Span(context.node.start, context.node.end) in found


def _wrong_shapes(attribute: AttributeContext, rules: Sequence[Rule]) -> Mapping[Span, str]:
    """Returns the rule that reports each wrong shape, by the span of its node."""
    found: dict[Span, str] = {}
    for rule in rules:
        for violation in rule.check_shapes(attribute):
            node = violation.context.node
            found.setdefault(Span(node.start, node.end), rule.code)
    return found


def _is_from_called_module(site: ErrorSite, rules: Sequence[Rule]) -> bool:
    """Returns whether the failing value comes from the `x[*]` of a map in a local module."""
    provenance = site.provenance
    if provenance is None or not provenance.calls:
        return False
    found = defining_attribute(site.attribute.module, provenance)
    if found is None or not _are_local(site.attribute.module, provenance.calls):
        return False  # An installed module has no findings, so its caller needs one.
    module, _, placed = found
    splat = AttributeContext(module, placed).context_of(provenance.node)
    return _has_own_finding(splat.outer.parent if splat.is_alone_in_brackets else splat, rules)


def _are_local(module: Module, calls: Sequence[str]) -> bool:
    """Returns whether a chain of calls stays within the user's own code."""
    for name in calls:
        child = module.child(name)
        assert child  # The value has come from there.
        sources = {call.name: call.source for call in module.sources.index.calls()}
        if local_path(sources[name]) is None:
            return False
        module = child
    return True
