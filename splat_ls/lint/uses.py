"""Finds the failing uses of causes in any file, whatever is being checked. Comments and baselines see all of them."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Final

from splat_ls.failures.shared_cause import SharedCause
from splat_ls.lint.attribute_checker import WITHOUT_FIXES, check_guarded, is_trivial
from splat_ls.lint.finding import Finding, PlacedFinding
from splat_ls.lint.name_checker import name_findings
from splat_ls.lint.rule import Rule
from splat_ls.lint.settings import Settings
from splat_ls.module.module import Module
from splat_ls.semantic.context import AttributeContext
from splat_ls.syntax.tree import Tree
from splat_ls.text.record import replace
from splat_ls.text.span import Span

_AS_CALLED: Final = replace(WITHOUT_FIXES, checks_environments=False)


def uses_in(
    tree: Tree, module: Module, rules: Sequence[Rule], touches: Callable[[Span], bool] = lambda _: True
) -> Iterator[PlacedFinding]:
    """Yields a finding without fixes for each use of a shared cause, in the attributes whose span `touches` accepts.

    Any failure or wrong shape counts as a use of itself, since it's the cause of findings in callers.
    """

    def find(attribute: AttributeContext) -> list[Finding]:
        # The check of the file itself reports an attribute that can't be checked.
        findings, _ = check_guarded(attribute.placed, attribute.module, rules, Settings(), WITHOUT_FIXES)
        if attribute.module.has_environments:  # An `example.tfvars` mustn't bring back what's hidden at calls.
            as_called, _ = check_guarded(attribute.placed, attribute.module, rules, Settings(), _AS_CALLED)
            spans = {finding.span for finding in findings}
            findings += [finding for finding in as_called if finding.span not in spans]
        uses = [replace(finding, cause=finding.cause or finding.as_cause) for finding in findings]
        return [use.shifted(-attribute.placed.start) for use in uses if use.cause]  # A local can move in its block.

    file_module = module.for_file(tree)
    for start, section in zip(tree.starts, tree.sections, strict=False):
        if section.block is None or not touches(Span(start, start + len(section.text))):
            continue
        yield from ((start, use) for use in name_findings(section.block, module, rules, Settings()) if use.cause)
        for placed in section.attributes():
            if touches(placed.text_span.shifted(start)) and not is_trivial(file_module, placed):
                uses = AttributeContext(file_module, placed).cached((uses_in, *rules), find)
                yield from ((start, use.shifted(placed.start)) for use in uses)


def files_with_uses(cause: SharedCause, module: Module) -> Iterator[tuple[str, Module, SharedCause]]:
    """Yields the files that can have uses of a cause outside its block, with their module and the cause there."""
    if cause.address is None:
        return
    for path in module.files:
        yield path, module, cause
    if cause.calls:
        child = module.child(cause.calls[0])
        assert child  # The value or the failure has come from there.
        yield from files_with_uses(replace(cause, calls=cause.calls[1:]), child)
