"""Finds the old idioms of a whole file, whatever the user's settings are."""

from __future__ import annotations

from collections.abc import Iterator

from splat_ls.base.record import Record
from splat_ls.base.span import Offset, TextEdit
from splat_ls.hcl.syntax.tree import Tree
from splat_ls.lint.fixes.fix import Fix, compatible
from splat_ls.rules import RULES
from splat_ls.runner.file_checker import comments_in
from splat_ls.splat.convert.modernize import modern_idioms
from splat_ls.splat.rules.legacy_idiom import LegacyIdiom
from splat_ls.terraform.module.module import Module
from splat_ls.terraform.semantic.context import AttributeContext


class PlacedIdiom(Record):
    """The start of an idiom, with the `reason` or the `fix` of its `Verdict`. Unlike a `Verdict`, it can be cached."""

    start: Offset
    reason: str | None
    fix: Fix | None

    def shifted(self, by: Offset) -> PlacedIdiom:
        return PlacedIdiom(self.start + by, self.reason, self.fix and self.fix.shifted(by))


def idioms_in_file(tree: Tree, module: Module) -> Iterator[PlacedIdiom]:
    """Yields the idioms that no ignore comment hides."""
    module = module.for_file(tree)
    comments = comments_in(tree, RULES)
    for section, section_start in tree.start_of.items():
        # The search for `*` is a fast path, because few attributes have a splat.
        for placed in (placed for placed in section.attributes() if "*" in placed.attribute.text):
            start = section_start + placed.start
            # Cache the idioms, because each menu on an idiom may need all of them, and 300 idioms take 0.15 s.
            for idiom in AttributeContext.of(module, placed).cached(idioms_in_file, _idioms_in_attribute):
                if not comments.hides(LegacyIdiom.code, (start, start + idiom.start)):
                    yield idiom.shifted(start)


def idiom_edits(tree: Tree, module: Module) -> tuple[TextEdit, ...]:
    """Returns the edits that `fix --unsafe --select legacy-idiom` makes in a file."""
    return compatible(idiom.fix for idiom in idioms_in_file(tree, module))


def _idioms_in_attribute(attribute: AttributeContext) -> list[PlacedIdiom]:
    """Returns idioms whose offsets count from the attribute's start, so that they stay valid if the code moves."""
    return [
        PlacedIdiom(verdict.idiom.context.span().start, verdict.reason, verdict.fix).shifted(-attribute.placed.start)
        for verdict in modern_idioms(attribute)
    ]
