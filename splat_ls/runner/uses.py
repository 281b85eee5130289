"""Finds the uses of a shared cause: the expressions that fail because of it.

An ignore comment or baseline entry at one use can hide the others. So the search also covers files and rules that
aren't being checked.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from splat_ls.base.record import replace
from splat_ls.base.span import Span
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.lint.failures.shared_cause import SharedCause
from splat_ls.lint.rule import NameRule, Rule
from splat_ls.lint.settings import Settings
from splat_ls.runner.attribute_checker import WITHOUT_FIXES, is_trivial, try_check_attribute
from splat_ls.runner.finding import Finding, PlacedFinding
from splat_ls.runner.name_checker import name_findings
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext


def uses_in(
    tree: Tree,
    module: Module,
    rules: Sequence[Rule],
    touches: Callable[[Span], bool] = lambda _: True,
    *,
    follows_calls: bool = True,
) -> Iterator[PlacedFinding]:
    """Yields a finding without fixes for each use of a shared cause, in the attributes whose span `touches` accepts.

    If a finding has no `cause`, it's yielded with `cause` set to `as_cause`, which links it to findings in callers.
    For example, suppose that `var.hosts[*].nmae` in `module` also makes a call to `module` fail. The findings at `nmae`
    and at the call then share a cause, so an ignore comment at `nmae` hides both.
    """
    request = replace(WITHOUT_FIXES, follows_calls=follows_calls)
    without_tfvars = replace(request, checks_environments=False)

    def find(attribute: AttributeContext) -> list[Finding]:
        # Ignore the `Unchecked` result. It's reported when the attribute's file is checked.
        findings, _ = try_check_attribute(attribute.placed, attribute.module, rules, Settings(), request)
        # Also check without environments, because code that works with `example.tfvars` may still fail for a caller.
        # That code has to count as a use. Otherwise, an ignore comment on it wouldn't hide the caller's finding.
        if attribute.module.has_environments:
            as_called, _ = try_check_attribute(attribute.placed, attribute.module, rules, Settings(), without_tfvars)
            locations = {finding.location_key for finding in findings}
            findings += [finding for finding in as_called if finding.location_key not in locations]
        uses = [replace(finding, cause=finding.cause or finding.as_cause) for finding in findings]
        # Cache offsets relative to the attribute, because a local can move in its block without being invalidated.
        return [use.shifted(-attribute.placed.start) for use in uses if use.cause]

    name_rules = [rule for rule in rules if isinstance(rule, NameRule)]
    file_module = module.for_file(tree)
    for start, section in zip(tree.starts, tree.sections, strict=False):
        if section.block is None or not touches(Span(start, start + len(section.text))):
            continue
        yield from ((start, use) for use in name_findings(section.block, module, name_rules, Settings()) if use.cause)
        for placed in section.attributes():
            if touches(placed.text_span.shifted(start)) and not is_trivial(file_module, placed):
                uses = AttributeContext(file_module, placed).cached((uses_in, follows_calls, *rules), find)
                yield from ((start, use.shifted(placed.start)) for use in uses)


def files_with_uses(cause: SharedCause, module: Module) -> Iterator[tuple[str, Module, SharedCause]]:
    """Yields `(path, module, cause)` for each file that can have uses of `cause`, also in child modules.

    For a child module, the yielded cause's `calls` start at that child: `("net", "vpc")` becomes `("vpc",)` in `net`.
    Yields nothing if `cause.address` is None, because all uses are then in one top-level block.
    """
    if cause.address is None:
        return
    for path in module.files:
        yield path, module, cause
    if cause.calls:
        child = module.child(cause.calls[0])
        # `child` exists, because `cause.calls` only lists calls that were followed to find the cause.
        assert child
        yield from files_with_uses(replace(cause, calls=cause.calls[1:]), child)
