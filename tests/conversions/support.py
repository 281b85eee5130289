"""Applies the editor's rewrites to a text."""

from __future__ import annotations

from splat_ls.ide.code_actions import REWRITE, actions
from splat_ls.text.span import Span, apply_edits
from tests.module.support import module_of


def rewrites(text: str, files: dict[str, str]) -> tuple[list[str], list[str]]:
    """Returns the text after each rewrite that's offered at `$0`, and the reasons of the disabled ones."""
    cursor = text.index("$0")
    text = text.replace("$0", "")
    module = module_of({**files, "case.tf": text})
    found = actions("case.tf", module.files["case.tf"], module, (), Span(cursor, cursor), [REWRITE])
    return (
        [apply_edits(text, action.edits["case.tf"]) for action in found if not action.disabled],
        [action.disabled for action in found if action.disabled],
    )
