"""Applies the editor's rewrites to a text."""

from __future__ import annotations

import re

from splat_ls.base.span import Span, apply_edits
from splat_ls.ide.code_actions import REWRITE, Action, actions
from tests.support.modules import module_of


def menu(text: str, files: dict[str, str]) -> list[Action]:
    """Returns the Refactor menu at `$0`, or for the selection `$0…$0`."""
    start = text.index("$0")
    end = max(start, text.rindex("$0") - len("$0"))
    module = module_of({**files, "case.tf": text.replace("$0", "")})
    return actions("case.tf", module.files["case.tf"], module, (), Span(start, end), [REWRITE])


def after(text: str, action: Action) -> str:
    return apply_edits(text.replace("$0", ""), action.edits["case.tf"])


def rewrites(text: str, files: dict[str, str]) -> tuple[list[str], list[str]]:
    """Returns the text after each rewrite at `$0` that keeps the value of a list, and the reasons of disabled ones."""
    found = menu(text, files)
    exact = [
        action for action in found if not re.search(r"may change|a map|not a list|not null|same type", action.title)
    ]
    return (
        [after(text, action) for action in exact if not action.disabled],
        [action.disabled for action in found if action.disabled],
    )
