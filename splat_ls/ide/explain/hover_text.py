"""Writes an explanation as the text of a hover. The playground's panel parses the Markdown."""

from __future__ import annotations

from typing import Final

from splat_ls.ide.explain.explanation import Explanation
from splat_ls.ide.explain.shape import Shape
from splat_ls.splat.render import one_line
from splat_ls.text.markup import code_block, code_span, visible
from splat_ls.value.outline import Group, Outline, lay_out

_WIDTH: Final = 76
_HEIGHT: Final = 24
_BLOCK_FRAME: Final = 3
"""The lines around a block: its label and two fences."""
_VALUE_HEIGHT: Final = 8
"""The lines that the inner levels of a type leave to a long value."""


def hover_text(explanation: Explanation, *, is_markdown: bool) -> str:
    """Returns the sentence, the equivalent, the type and the value."""
    page = _Page(is_markdown=is_markdown)
    shape = explanation.shape
    if explanation.sentence:
        page.paragraphs.append(explanation.sentence)
    if explanation.equivalent:
        page.paragraphs.append(page.block(visible(one_line(explanation.equivalent))))
    if explanation.repair:
        page.paragraphs += ["Probably meant:", page.block(visible(one_line(explanation.repair)))]
    if shape.type and not _is_type_evident(shape):
        page.add("Type", shape.type, height=_type_height(shape, page.room))
    if shape.value:
        page.add("Value", shape.value, height=page.room)
    if shape.default:
        page.add("By default", shape.default, height=page.room)
    return "\n\n".join(page.paragraphs)


def _is_type_evident(shape: Shape) -> bool:
    """Returns whether the value is short enough to be shown whole, like `["a", "b"]`."""
    return shape.value is not None and len(str(shape.value)) <= _WIDTH


def _type_height(shape: Shape, room: int) -> int:
    """Shares the lines: first the type's own attributes, then the value, then the type's inner levels."""
    value = shape.value or shape.default
    if value is None:
        return room
    room -= 2  # The value gets at least a paragraph of one line.
    if len(str(value)) <= _WIDTH or not isinstance(shape.type, Group):
        return room
    return min(room, max(shape.type.height, room - _VALUE_HEIGHT))


class _Page:
    """The paragraphs of a hover so far."""

    def __init__(self, *, is_markdown: bool) -> None:
        self.paragraphs: list[str] = []
        self._is_markdown = is_markdown

    def block(self, code: str) -> str:
        return code_block(code, "terraform") if self._is_markdown else code

    @property
    def room(self) -> int:
        """How many lines of code another block can have."""
        used_lines = sum(paragraph.count("\n") + 2 for paragraph in self.paragraphs)
        return _HEIGHT - used_lines - _BLOCK_FRAME

    def add(self, label: str, outline: Outline, *, height: int) -> None:
        code = lay_out(outline, width=_WIDTH, height=height)
        if "\n" in code:
            self.paragraphs.append(f"{label}:\n{self.block(code)}")
        elif self._is_markdown:
            self.paragraphs.append(f"{label}: {code_span(code)}")
        else:
            self.paragraphs.append(f"{label}: {code}")
