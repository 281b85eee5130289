"""Shortens code for a message or a title. No cut falls inside a word."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from itertools import product
from typing import Final

from splat_ls.base.span import Span, TextEdit, apply_edits
from splat_ls.hcl.syntax.nodes import AttributeStep, Expression, IndexStep, Node, ObjectItem, Traversal, walk
from splat_ls.hcl.syntax.parser import parse_expression

_MIN_PART: Final = 8
"""A shorter part, such as `o.name`, says more than its `…` would save."""

_MIN_NEW_CODE: Final = 80
"""This much new code is shown even if a message has less room, because the reader can't see that code elsewhere."""

_ROOM_FOR_NAME: Final = 4
"""Code may exceed its width by this much to keep a block's name. A title then still has at most 110 characters."""


def shortened(new: str, old: str, width: int, address: str = "") -> str:
    """Returns the code `new`, which replaces `old`, in about `width` characters.

    The parts that `old` has too become `…`, longest first, because the reader has them on the screen.
    For example, the repair of `aws_subnet.private[*].id` becomes `values(…)[*].id`.
    New parts only follow if that isn't enough.

    The block at `address` goes last, because a label such as "null while off" is about that block.
    If the whole address doesn't fit, its last name may: `one(….private[*].id)`.
    """
    if len(new) <= width:
        return new
    unchanged = set(_written_parts(old))
    parts = [span for span in _cuttable_parts(new) if _MIN_PART <= span.end - span.start < len(new)]
    parts.sort(key=lambda span: span.end - span.start, reverse=True)
    old_parts = [span for span in parts if new[span.start : span.end] in unchanged]
    if found := address and re.search(rf"(?<![\w.-]){re.escape(address)}(?![\w-])", new):
        names = Span(*found.span()), Span(new.rindex(".", 0, found.end()) + 1, found.end())
        for name, spans in product(names, (old_parts, parts)):
            code = _without_parts(new, [([span for span in spans if not span.touches(name)], width)])
            if len(code) <= width + _ROOM_FOR_NAME:
                return code
    limit = max(width, _MIN_NEW_CODE)
    return truncated(_without_parts(new, [(old_parts, width), (parts, limit)]), limit)


def _without_parts(new: str, rounds: Iterable[tuple[list[Span], int]]) -> str:
    """Replaces parts of `new` with `…`. Each of the `rounds` has some parts, and the width at which to stop."""
    cuts: list[TextEdit] = []
    length = len(new)
    for spans, room in rounds:
        for span in spans:
            if length > room and not any(cut.span.touches(span) for cut in cuts):
                # Keep the brackets of an expanded list, because `merge([…]...)` is easier to read than `merge(…...)`.
                mark = "[…]" if new[span.start] == "[" and new.startswith("...", span.end) else "…"
                cuts.append(TextEdit(span, mark))
                length -= span.end - span.start - len(mark)
    return re.sub("…(, …)+", "…", apply_edits(new, sorted(cuts)))


def truncated(code: str, width: int) -> str:
    """Cuts the end off `code`, after the last space, dot or opening bracket that fits. A lone name stays whole."""
    start = re.match(r".*[ ./(\[{]", code[: width - 1])
    return f"{start[0]}…" if start and len(code) > width else code


def _cuttable_parts(new: str) -> Iterator[Span]:
    """Yields the expressions and object items in `new`, and the starts of its references: `var.a` in `var.a[0].b`."""
    nodes = _nodes(new)
    index_keys = {node.key.start for node in nodes if isinstance(node, IndexStep)}
    object_keys = {Span(node.key.start, node.key.end) for node in nodes if isinstance(node, ObjectItem)}
    for node in nodes:
        if Span(node.start, node.end) in object_keys:
            continue  # A key is only cut with its whole item, because `… = …` says nothing.
        if node.start in index_keys:
            continue  # `…[each.key].id` shows which key has moved, and `…[…].id` doesn't.
        if isinstance(node, Expression | ObjectItem):
            yield Span(node.start, node.end)
        if isinstance(node, Traversal):
            # Cut before a bracket if there's one, because `…[*].id` says more than `….id`.
            brackets = [step for step in node.steps if not isinstance(step, AttributeStep)]
            yield from (Span(node.start, step.start) for step in brackets or node.steps)


def _written_parts(old: str) -> Iterator[str]:
    """Yields the code of each node in `old`, and each start of its references."""
    for node in _nodes(old):
        yield old[node.start : node.end]
        if isinstance(node, Traversal):
            yield from (old[node.start : step.start] for step in node.steps)


def _nodes(code: str) -> list[Node]:
    root = parse_expression(code)
    return list(walk(root)) if root else []
