"""Finds the old idioms of a whole file, whatever the user's settings are."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.base.span import Offset, TextEdit
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.lint.fixes.fix import compatible
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import comments_in
from splat_ls.runner.suppression import Suppressions
from splat_ls.splat.convert.modernize import Verdict, modern_idioms
from splat_ls.splat.rules.legacy_idiom import LegacyIdiom
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext


def idioms_in_file(tree: Tree, module: Module) -> Iterator[tuple[Offset, Verdict]]:
    """Yields `(section_start, verdict)` for each idiom that no ignore comment hides."""
    module = module.for_file(tree)
    comments = comments_in(tree, RULES)
    for section, start in tree.start_of.items():
        # The search for `*` is a fast path, because most sections have no splat.
        if "*" not in section.text:
            continue
        for placed in section.attributes():
            for verdict in modern_idioms(AttributeContext.of(module, placed)):
                if not is_ignored(verdict, start, comments):
                    yield start, verdict


def is_ignored(verdict: Verdict, section_start: Offset, comments: Suppressions) -> bool:
    context = verdict.idiom.context
    offsets = (section_start + context.placed.start, section_start + context.span().start)
    return comments.hides(LegacyIdiom.code, offsets)


def idiom_edits(tree: Tree, module: Module) -> tuple[TextEdit, ...]:
    """Returns the edits that `fix --unsafe --select legacy-idiom` makes in a file."""
    return compatible(verdict.fix.shifted(start) for start, verdict in idioms_in_file(tree, module) if verdict.fix)
