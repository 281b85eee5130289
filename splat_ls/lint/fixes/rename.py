"""Fixes that replace a wrong name."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from splat_ls.base.record import Record, replace
from splat_ls.base.span import Span, TextEdit
from splat_ls.lint.fixes.fix import Applicability, Fix


class NameMenu(Record):
    """The corrections of a name. The message shows the `advice`, and only an editor's menu shows the `guesses`."""

    advice: Fix | None = None
    guesses: tuple[Fix, ...] = ()


def rename(written: str, span: Span, name: str) -> Fix:
    return Fix(written, name, edits=(TextEdit(span, name),))


def ranked(searches: Iterable[Sequence[Fix]]) -> NameMenu:
    """Builds a menu from several searches for the intended name.

    Each item of `searches` has one fix for each name that the search found. The most reliable search must come first.
    The first search that finds exactly one name gives the advice.
    An earlier search that finds several names only adds guesses, because the author has to choose.
    """
    guesses: dict[str, Fix] = {}
    for fixes in searches:
        if len(fixes) == 1:
            guesses.pop(fixes[0].replacement, None)
            return NameMenu(advice=fixes[0], guesses=tuple(guesses.values()))
        for fix in fixes:
            guesses[fix.replacement] = replace(fix, applicability=Applicability.GUESS)
    return NameMenu(guesses=tuple(guesses.values()))
