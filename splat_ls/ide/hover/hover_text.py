"""Writes an explanation as the text of a hover.

If you change the labels or the layout, check the playground's `editors/web/src/panel.ts`, which parses this text.
"""

from __future__ import annotations

from typing import Final

from splat_ls.base.markup import code_block, code_span, visible
from splat_ls.hcl.syntax.unparse import one_line
from splat_ls.hcl.value.pretty import lay_out
from splat_ls.ide.hover.explanation import Explanation
from splat_ls.ide.values.shape import Shape
from splat_ls.ide.values.value_table import Cell, Words, table_lines

_WIDTH: Final = 76
_HEIGHT: Final = 24
_POPUP_HEIGHT: Final = 10
"""How many lines of code fit in VS Code's hover popup without scrolling, below a one-line label such as "Value:".

`_Page.visible_room` counts each gap between paragraphs as half a line.
"""
_MIN_TABLE_HEIGHT: Final = 4
_BLOCK_FRAME: Final = 3
"""The lines around a block: its label and two fences."""


def hover_text(explanation: Explanation, *, is_markdown: bool) -> str:
    """Returns a hover with the parts that `explanation` has: a sentence, notes, other code, type and value."""
    page = _Page(is_markdown=is_markdown)
    shape = explanation.shape
    if first := _first_paragraph(explanation):
        page.paragraphs.append(first)
    page.paragraphs += explanation.notes
    if explanation.equivalent:
        page.paragraphs.append(page.block(visible(one_line(explanation.equivalent))))
    # A label that names a place gets its own line, because Neovim wraps a long line in the middle of a name.
    if explanation.repair and (explanation.equivalent or explanation.repair_place):
        page.paragraphs.append(explanation.repair_label)
    if explanation.repair:
        page.paragraphs.append(page.block(visible(one_line(explanation.repair))))
    planned = shape.planned
    if planned and planned.only_cell is None:
        # The table comes before the type, so that the table is visible without scrolling.
        height = max(page.visible_room, _MIN_TABLE_HEIGHT)
        table = "\n".join(table_lines(planned.listings, planned.skipped, width=_WIDTH, height=height))
        page.paragraphs.append(f"{planned.label}:\n{page.block(table)}")
        type_fits = page.visible_room >= 0 and len(str(shape.type)) <= _WIDTH
        if shape.type and (type_fits or "…" in table):
            page.add(_type_label(shape), shape.type, height=page.room)
        return page.text

    if shape.type and not _is_type_evident(shape):
        # Reserve two lines for the value: a blank line and one line of text.
        value_lines = 2 if shape.value or planned else 0
        page.add(_type_label(shape), shape.type, height=page.room - value_lines)
    height = page.room if page.paragraphs else page.visible_room
    if shape.value:
        page.add("Value", shape.value, height=height)
    if planned and planned.only_cell:
        page.add(planned.label, planned.only_cell, height=height)
    return page.text


def _first_paragraph(explanation: Explanation) -> str:
    """Returns the sentence. For a mistake, adds the words that introduce the following code."""
    if explanation.is_mistake and explanation.equivalent:
        return f"{explanation.sentence}. It means:"
    if explanation.repair and not explanation.repair_place:
        return f"{explanation.sentence}. {explanation.repair_label}"
    return ". ".join(filter(None, (explanation.sentence, explanation.plan_failure)))


def _type_label(shape: Shape) -> str:
    if not shape.is_type_by_default:
        return "Type"
    return "Type with tfvars" if shape.reads_tfvars else "Type by default"


def _is_type_evident(shape: Shape) -> bool:
    """Returns whether the type is obvious from the value, as for `["a", "b"]`.

    The value must fit on one line, with no part shortened to `…`.
    """
    if shape.value is None or "set(" in str(shape.type):  # A set's value looks like a list.
        return False
    code = str(shape.value)
    return len(code) <= _WIDTH and "…" not in code


class _Page:
    """The paragraphs of a hover so far."""

    def __init__(self, *, is_markdown: bool) -> None:
        self.paragraphs: list[str] = []
        self._is_markdown = is_markdown

    def block(self, code: str) -> str:
        return code_block(code) if self._is_markdown else code

    @property
    def room(self) -> int:
        """How many lines of code another block can have before the whole hover is longer than `_HEIGHT`."""
        used_lines = sum(paragraph.count("\n") + 2 for paragraph in self.paragraphs)
        return _HEIGHT - used_lines - _BLOCK_FRAME

    @property
    def text(self) -> str:
        return "\n\n".join(self.paragraphs)

    @property
    def visible_room(self) -> int:
        """How many lines of code another block can have before the popup scrolls."""
        lines = [line for line in self.text.split("\n") if line and not line.startswith("```")]
        wrapped = sum(len(line) > _WIDTH for line in lines)
        return _POPUP_HEIGHT - len(lines) - wrapped - len(self.paragraphs) // 2

    def add(self, label: str, cell: Cell, *, height: int) -> None:
        if isinstance(cell, Words):
            self.paragraphs.append(f"{label}: {cell.text}")
            return
        code = lay_out(cell, width=_WIDTH, height=height)
        if "\n" in code:
            self.paragraphs.append(f"{label}:\n{self.block(code)}")
        elif self._is_markdown:
            self.paragraphs.append(f"{label}: {code_span(code)}")
        else:
            self.paragraphs.append(f"{label}: {code}")
