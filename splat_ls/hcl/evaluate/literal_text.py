"""The literal text of templates: escapes, `~`, and the indentation of heredocs."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from itertools import pairwise
from typing import Final

from splat_ls.base.record import Record
from splat_ls.hcl.syntax.nodes import Interpolation, Literal, Template, TemplateFor, TemplateIf, TemplatePart

_ESCAPE: Final = re.compile(r"\\(?:u(.{4})|U(.{8})|(.))|([$%])\4(?=\{)", re.DOTALL)
_CONTROLS: Final = {"n": "\n", "r": "\r", "t": "\t"}
_BARE_ESCAPE: Final = re.compile(r"([$%])\1(?=\{)")
_LINE: Final = re.compile(r"[^\n]*\n|[^\n]+")


class _Piece(Record, frozen=False):
    """A run of literal text between `${…}` or `%{…}` sequences. In a heredoc, each line is a separate piece."""

    literal: int
    """The start offset of the `Literal` node that the text belongs to."""
    text: str


class _Sequence(Record):
    """A `${…}` or `%{…}` sequence. The fields say on which sides a `~` strips the adjacent whitespace."""

    strips_before: bool
    strips_after: bool


def literal_texts(template: Template) -> Mapping[int, str]:
    """Returns the final text of each literal in a template, keyed by the literal's start offset."""
    is_bare = not template.parts or template.parts[0].start == template.start
    pieces = list(_pieces(template.parts, template.heredoc is not None or is_bare))
    for before, after in pairwise(pieces):
        if isinstance(before, _Piece) and isinstance(after, _Sequence) and after.strips_before:
            before.text = before.text.rstrip()
        if isinstance(before, _Sequence) and isinstance(after, _Piece) and before.strips_after:
            after.text = after.text.lstrip()
    if template.heredoc is not None and template.heredoc.startswith("<<-"):
        _outdent(pieces)
    texts: dict[int, str] = {}
    for piece in pieces:
        if isinstance(piece, _Piece):
            texts[piece.literal] = texts.get(piece.literal, "") + piece.text
    return texts


def _pieces(parts: Iterable[TemplatePart], by_line: bool) -> Iterator[_Piece | _Sequence]:
    for part in parts:
        match part:
            case Literal(start=start, text=text) if by_line:
                yield from (_Piece(start, _BARE_ESCAPE.sub(r"\1", line)) for line in _LINE.findall(text))
            case Literal(start=start, text=text):
                yield _Piece(start, _ESCAPE.sub(_unescaped, text))
            case Interpolation(strip_before=before, strip_after=after):
                yield _Sequence(before, after)
            case TemplateIf(strips=strips):
                yield _Sequence(*strips[:2])
                yield from _pieces(part.then, by_line)
                if len(strips) > 4:
                    yield _Sequence(*strips[2:4])
                    yield from _pieces(part.otherwise, by_line)
                yield _Sequence(*strips[-2:])
            case TemplateFor(strips=strips):
                yield _Sequence(*strips[:2])
                yield from _pieces(part.body, by_line)
                yield _Sequence(*strips[-2:])


def _unescaped(found: re.Match[str]) -> str:
    short, long, letter, sign = found.groups()
    if short or long:
        code = int(short or long, 16)
        return chr(code) if code <= 0x10FFFF else "\ufffd"
    return str(sign or _CONTROLS.get(letter, letter))


def _outdent(pieces: Iterable[_Piece | _Sequence]) -> None:
    """Removes the indentation that all non-blank lines share."""
    starts: list[_Piece] = []
    shared: int | None = None
    is_start = True
    for piece in pieces:
        text = piece.text if isinstance(piece, _Piece) else ""
        if is_start and not (text.endswith("\n") and not text.strip()):
            indent = len(text) - len(text.lstrip())
            shared = indent if shared is None else min(shared, indent)
            if isinstance(piece, _Piece):
                starts.append(piece)
        is_start = text.endswith("\n")
    for piece in starts:
        piece.text = piece.text[shared:]
