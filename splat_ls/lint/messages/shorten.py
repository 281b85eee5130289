"""Shortens code for a message or a title. No cut falls inside a word."""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import takewhile
from typing import Final

from splat_ls.base.span import Span, TextEdit, apply_edits
from splat_ls.hcl.syntax.nodes import AttributeStep, Expression, ObjectItem, Traversal, walk
from splat_ls.hcl.syntax.parser import parse_expression

_MIN_PART: Final = 8
"""A shorter part, such as `o.name`, says more than its `…` would save."""

_MIN_NEW_CODE: Final = 60
"""This much new code is shown even if a message has less room, because the reader can't see that code elsewhere."""


def shortened(new: str, old: str, width: int) -> str:
    """Returns the code `new`, which replaces `old`, in about `width` characters.

    The parts that `old` has too become `…`, longest first, because the reader has them on the screen.
    For example, the repair of `aws_subnet.private[*].id` becomes `values(…)[*].id`.
    """
    excess = len(new) - width
    if excess <= 0:
        return new
    unchanged = {code for code, _ in _parts(old) if len(code) >= _MIN_PART and code != new}
    cuts: list[TextEdit] = []
    for code, span in sorted(_parts(new), key=lambda part: len(part[0]), reverse=True):
        if excess > 0 and code in unchanged and not any(cut.span.contains(span) for cut in cuts):
            # Keep the brackets of an expanded list, because `merge([…]...)` is easier to read than `merge(…...)`.
            mark = "[…]" if code.startswith("[") and new.startswith("...", span.end) else "…"
            cuts.append(TextEdit(span, mark))
            excess -= len(code) - len(mark)
    new = re.sub("…(, …)+", "…", apply_edits(new, sorted(cuts)))
    return truncated(new, max(width, _MIN_NEW_CODE))


def truncated(code: str, width: int) -> str:
    """Cuts the end off `code`, after the last space, dot or opening bracket that fits. A lone name stays whole."""
    start = re.match(r".*[ ./(\[{]", code[: width - 1])
    return f"{start[0]}…" if start and len(code) > width else code


def _parts(code: str) -> Iterator[tuple[str, Span]]:
    """Yields the expressions and object items in `code`, and the starts of its references: `var.a` in `var.a[0].b`."""
    root = parse_expression(code)
    if root is None:
        return
    for node in walk(root):
        ends = [node.end] if isinstance(node, Expression | ObjectItem) else []
        if isinstance(node, Traversal):
            ends += [step.end for step in takewhile(lambda step: isinstance(step, AttributeStep), node.steps)]
        for end in ends:
            yield code[node.start : end], Span(node.start, end)
