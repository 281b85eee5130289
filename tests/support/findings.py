"""Checks modules that are written as one text, in which `#- path` begins another file."""

from __future__ import annotations

import re

from splat_ls.hcl.syntax.tree import Tree
from splat_ls.lint.rule import Rule
from splat_ls.lint.settings import Settings, Severity
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import check_file
from splat_ls.runner.finding import Finding
from tests.support.modules import module_of


def files_of(text: str) -> dict[str, str]:
    main, *others = re.split(r"^#- (.+)\n", text, flags=re.MULTILINE)
    return {"main.tf": main, **dict(zip(others[::2], others[1::2], strict=True))}


def findings_of(files: dict[str, str], rule: Rule | None = None, path: str = "main.tf") -> list[tuple[int, Finding]]:
    """Returns the findings of one file, each after its line, counted from 0. `rule` is turned on if it's off."""
    module = module_of(files)
    tree = module.files.get(path) or Tree.of(files[path])
    settings = Settings({rule.code: Severity.INFORMATION} if rule and rule.severity is Severity.OFF else {})
    findings = check_file(tree, module, settings, RULES)
    return [(tree.document.line_at(finding.span.start), finding) for finding in findings]


def uses_of(files: dict[str, str], rule: Rule) -> list[tuple[int, Finding]]:
    """Like `findings_of`, but with each use of a cause. Otherwise, a wrong finding could hide behind a right one."""
    uses = [use for _, finding in findings_of(files, rule) for use in (finding, *finding.other_uses)]
    return [(files["main.tf"].count("\n", 0, use.span.start), use) for use in sorted(uses, key=lambda use: use.span)]


def check(text):
    """Returns the findings of main.tf."""
    return [finding for _, finding in findings_of(files_of(text))]


def codes(text):
    return [finding.code for finding in check(text)]
