"""Finds the old idioms that "Convert all old idioms in this file" rewrites."""

from __future__ import annotations

from typing import Final

from splat_ls.base.span import TextEdit
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.lint.fixes.fix import compatible
from splat_ls.lint.settings import Settings, Severity
from splat_ls.rules import RULES
from splat_ls.runner.attribute_checker import FOR_OWN_MESSAGES, try_check_attribute
from splat_ls.runner.file_checker import in_file, unsuppressed
from splat_ls.runner.finding import Finding, PlacedFinding
from splat_ls.splat.rules.legacy_idiom import LegacyIdiom, may_have_idiom
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext

_SELECTED: Final = Settings(rules={LegacyIdiom.code: Severity.INFORMATION})


def idioms_in_file(tree: Tree, module: Module) -> tuple[PlacedFinding, ...]:
    """Returns the findings of `check --select legacy-idiom` that have a fix, whatever the user's settings are.

    Each attribute's findings are cached, because every menu on an idiom counts them, and 200 idioms take 0.1 s.
    """
    found: list[PlacedFinding] = []
    for section, start in tree.start_of.items():
        for placed in filter(may_have_idiom, section.attributes()):
            findings = AttributeContext(module, placed).cached(idioms_in_file, _idioms_in_attribute)
            found += [(start + placed.start, finding) for finding in findings if finding.fixes]
    return unsuppressed(found, tree, RULES)


def idiom_edits(tree: Tree, module: Module) -> tuple[TextEdit, ...]:
    """Returns the edits that `fix --unsafe --select legacy-idiom` makes in a file."""
    return compatible(finding.best_fix for finding in in_file(idioms_in_file(tree, module)))


def _idioms_in_attribute(attribute: AttributeContext) -> list[Finding]:
    """Returns findings whose offsets count from the attribute's start, so that they stay valid if the code moves."""
    placed = attribute.placed
    findings, unchecked = try_check_attribute(placed, attribute.module, [LegacyIdiom()], _SELECTED, FOR_OWN_MESSAGES)
    if unchecked and unchecked.crash:
        raise unchecked.crash
    return [finding.shifted(-placed.start) for finding in findings]
