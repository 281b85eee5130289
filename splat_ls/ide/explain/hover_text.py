"""Writes an explanation as the text of a hover. The playground's panel parses the Markdown."""

from __future__ import annotations

from typing import Final

from splat_ls.ide.explain.explanation import Explanation
from splat_ls.ide.explain.shape import Shape
from splat_ls.splat.render import one_line
from splat_ls.text.markup import code_block, code_span, visible
from splat_ls.value.outline import Outline, lay_out

_WIDTH: Final = 76
_HEIGHT: Final = 24
_BLOCK_FRAME: Final = 3
"""The lines around a block: its label and two fences."""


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
        value_lines = 2 if shape.value or shape.default else 0  # At least a paragraph of one line.
        label = "Type by default" if shape.is_type_by_default else "Type"
        page.add(label, shape.type, height=page.room - value_lines)
    if shape.value:
        page.add("Value", shape.value, height=page.room)
    if shape.default:
        page.add("By default", shape.default, height=page.room)
    return "\n\n".join(page.paragraphs)


def _is_type_evident(shape: Shape) -> bool:
    """Returns whether the value is shown whole, like `["a", "b"]`, but not `[(object({ … }))]`."""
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
