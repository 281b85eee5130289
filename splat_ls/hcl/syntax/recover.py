"""Parses the intact lines of an expression that has a syntax error.

An *entry* is an item of an object or list, an argument of a call, or the body of a `for`. The entry around an error
becomes a *hole*, which the lexer emits as a single token. Lark then parses again, until no error is left.

Brackets can't say where a half-typed entry ends, so indentation does, and a hole covers whole lines.
Skipping only the offending tokens would misread the code: `b =` above `a = 1` would become `b = a`.

A loop's `in source :` can be a hole too, and so can its `if condition`. These may share a line with intact code.

If no entry is to blame, the first line is kept up to the error, provided that part has a splat. The rest is one hole.

Entries aren't recovered beside an invalid splat, in a `for` without its `in`, or without their opening bracket.
A half-typed value that still parses is checked as it stands.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from itertools import islice, pairwise
from typing import Final

from splat_ls.base.span import RelOffset, Span
from splat_ls.hcl.syntax.identifiers import NAME
from splat_ls.hcl.syntax.lexer import BROKEN, CLOSING, HEREDOC_SPACE, JOINING, OPENING, SPLATS, TOO_DEEP, Token, lex
from splat_ls.hcl.syntax.nodes import Broken, Expression, before_hole
from splat_ls.hcl.syntax.parser import Refused, parse_tokens, parse_value
from splat_ls.hcl.syntax.unfinished import finished

_MAX_HOLES: Final = 5
"""A value with more holes isn't recovered, because each hole takes another parse."""

# Matches the next line that has code. A heredoc belongs to the line that opens it, whatever its indentation.
_LINE: Final = re.compile(
    rf"""(?:[ \t]*(?:(?:\#|//)[^\r\n]*)?\r?\n)*
    (?P<margin>[ \t]*)
    (?P<code>(?:<<-?(?P<word>{NAME})\r?\n(?:.*\n)*?(?:{HEREDOC_SPACE}*(?P=word)(?=\s)|.*\Z)|[^\r\n<]+|<)*)""",
    re.VERBOSE,
)
_CONTINUATION: Final = re.compile(r"[\])}?:&|]|if\b(?!\s*=)")
_AFTER_CLOSERS: Final = re.compile(r"[?:]|if\b(?!\s*=)")
_ONLY_CLOSERS: Final = re.compile(r"[\])}, \t]+(?:(?:#|//).*)?")
_OPEN_CONDITION: Final = re.compile(r"(?:\?|:\s*$|[&|])(?!.*,\s*(?:#|//|$))")
# Matches a loop's header up to its `:`, or else to the end of the line.
# The `:` of a conditional or of an inner loop doesn't end the header.
_LOOP_HEADER: Final = re.compile(
    rf"for +{NAME}(?: *, *{NAME})? +(?P<source>in\b(?:(?:\?|\bfor\b)[^:\r\n]*:?|[^:\r\n])*:?)"
)
# Matches the `if` of a loop at the start of a line, or after the brackets that close the loop's body: `} if o.on`.
_LOOP_CONDITION: Final = re.compile(r"\n[ \t\])}.]*(?P<keyword>if)\b")
_OBJECT_ITEM: Final = re.compile(r"[^\s=]+[ \t]*=(?![=>])")
_IN_REFERENCE: Final = frozenset({"IDENT", "NUMBER", "DOT", "NAMESPACE", *SPLATS})


def recover(text: str, start: RelOffset, unexpected: Token) -> Expression | None:
    """Returns the expression with a `Broken` node for each hole, or None if nothing can be recovered.

    `unexpected` is the token at which parsing has failed.
    """
    if expression := _without_entries(text, start, unexpected):
        return expression
    cuts = islice(_cuts(text, start, unexpected), _MAX_HOLES)
    return next(filter(None, (recover_beginning(text, start, cut) for cut in cuts)), None)


def _without_entries(text: str, start: RelOffset, unexpected: Token) -> Expression | None:
    """Returns the expression with a hole for each broken entry. None if an error is outside of all entries."""
    if "\n" not in text or _closes_early(text):
        return None
    holes: dict[RelOffset, RelOffset] = {}
    for _ in range(_MAX_HOLES):
        error = unexpected.blamed if isinstance(unexpected, Refused) else unexpected.start
        firsts = _first_tokens(error, text, lex(text, start, holes=holes))
        if expression := _without_source(text, start, holes, firsts):
            return expression
        # The header of a `for` isn't an entry. Without it, the loop's variables would mean something else.
        entries = [first.start for first in firsts if first.text != "for"]
        if not entries or unexpected.type == TOO_DEEP:
            break
        # Blame the entry that ends first. Of several on one line, take the outermost: the whole line is half typed.
        end, entry = min((max(last_line(text, entry)[0].end(), entry + 1), entry) for entry in entries)
        if expression := _without_condition(text, start, holes, Span(entry, end)):
            return expression
        holes[entry] = end
        result = parse_value(text, start, holes)
        if not isinstance(result, Token):
            return result
        unexpected = result
    return None


def recover_beginning(text: str, start: RelOffset, cut: RelOffset) -> Expression | None:
    """Parses a line up to `cut`. The rest becomes a hole, which also closes all that's still open."""
    tokens = list(lex(finished(text[:cut], start), start))
    kept = [token for token in tokens if token.start < cut]
    closers = [
        Token("REST" if token.text == "null" else token.type, cut, len(text), token.text)
        for token in tokens[len(kept) :]
    ]
    for hole_type in ("REST", BROKEN):  # Only `BROKEN` can stand for a whole item of an object.
        result = parse_tokens([*kept, Token(hole_type, cut, len(text), ""), *closers], len(text))
        if not isinstance(result, Token):
            return before_hole(result, Broken(cut, len(text)))
    return None


def _cuts(text: str, start: RelOffset, unexpected: Token) -> Iterator[RelOffset]:
    """Yields the offsets between a line's first splat and its error at which a hole can start, the last one first.

    A reference is never split. One without a splat goes into the hole, because it may be half typed: `var.ho`.
    """
    if unexpected.type == TOO_DEEP:
        return
    error = max(unexpected.start, unexpected.blamed) if isinstance(unexpected, Refused) else unexpected.start
    # An unclosed bracket takes the blank lines, comments and blocks below it, so `text` can have more lines.
    line = text.partition("\n")[0].rstrip()
    tokens = [token for token in lex(line, start) if token.text and token.start < error]
    cuts: list[RelOffset] = []
    is_in_splat = False
    for token, after in pairwise([*tokens, unexpected]):
        is_in_reference = token.type in _IN_REFERENCE and token.text != "if"
        is_in_splat = token.type in SPLATS or (is_in_splat and is_in_reference)
        lacks_dot = after.type == "IDENT" and after.start == token.end  # `x.*id` is no complete splat.
        is_continued = lacks_dot or token.type == "DOT" or after.type in ("DOT", "LBRACK", *SPLATS)
        if (is_in_splat and not is_continued) or (not is_in_reference and token.type != "TEXT"):
            cuts.append(token.end)
    first_star = next((token.end for token in tokens if token.type in SPLATS), None)
    yield from (cut for cut in reversed(cuts) if first_star and cut >= first_star)


def _without_source(
    text: str, start: RelOffset, holes: Mapping[RelOffset, RelOffset], firsts: Iterable[Token]
) -> Expression | None:
    """Returns the expression if its last error is in a loop's `in source :`, which then becomes a hole.

    The loop keeps its variables, so that its body can still be read.
    """
    for first in firsts:
        if header := _LOOP_HEADER.match(text, first.start):
            result = parse_value(text, start, {**holes, header.start("source"): header.end()})
            if not isinstance(result, Token):
                return result
    return None


def _without_condition(
    text: str, start: RelOffset, holes: Mapping[RelOffset, RelOffset], entry: Span
) -> Expression | None:
    """Returns the expression if its last error is in the `if` that ends `entry`. That `if` then becomes a hole.

    The loop keeps its body, which is often much longer than the condition.
    """
    keywords = [found.start("keyword") for found in _LOOP_CONDITION.finditer(text, entry.start, entry.end)]
    if not keywords:
        return None
    result = parse_value(text, start, {**holes, keywords[-1]: entry.end})
    return None if isinstance(result, Token) else result


def last_line(text: str, at: RelOffset) -> tuple[re.Match[str], RelOffset]:
    """Returns the last line that continues the line at an offset, and how far `text` was read to find it."""
    lines = _LINE.finditer(text, text.rfind("\n", 0, at) + 1)
    last = next(lines)
    margin = len(last["margin"])
    for line in lines:
        if not _continues(line, last, margin):
            return last, line.end()
        last = line
    return last, len(text)


def _continues(line: re.Match[str], previous: re.Match[str], margin: int) -> bool:
    """Returns whether a line belongs to the same entry as the previous one. `margin` is the entry's indentation."""
    if not line["code"] or len(line["margin"]) < margin:
        return False
    if len(previous["margin"]) == margin and _ONLY_CLOSERS.fullmatch(previous["code"]):
        return bool(_AFTER_CLOSERS.match(line["code"]))
    if len(line["margin"]) > margin or _CONTINUATION.match(line["code"]):
        return True
    # Keep the line after a condition, because it could fail without its guard: `web[0].id :` after `var.on ?`.
    return bool(_OPEN_CONDITION.search(previous["code"])) and not _OBJECT_ITEM.match(line["code"])


def _closes_early(text: str) -> bool:
    """Returns whether the last bracket is indented like an entry.

    An inner opening bracket is then missing. So `text` lacks the later entries, and readers would miss real keys.
    """
    above, _, last = text.rpartition("\n")
    margin = re.match(r"[ \t]*(?=[\])}])", last)
    return bool(margin and re.search(rf'\n{margin[0]}[\w"(\[{{]', above))


def _first_tokens(error: RelOffset, text: str, tokens: Iterable[Token]) -> list[Token]:
    """Returns the first token of the current entry or loop header in each bracket that's open at `error`.

    Holes aren't listed again.
    """
    firsts: list[Token] = []
    for token, after in pairwise(tokens):
        if token.start >= error:
            break
        if token.type in OPENING:
            firsts.append(after)
        elif not firsts:
            continue
        elif token.type in CLOSING:
            firsts.pop()
        elif firsts[-1].text == "for":
            if token.type == "QUESTION":
                firsts.append(firsts[-1])  # The next `:` doesn't end the header: `for o in on ? a : b :`.
            elif token.type == "COLON":
                header = firsts.pop()
                if header not in firsts:
                    firsts.append(after)
        elif after.type in ("NEWLINE", *JOINING):
            continue  # A line that starts with an operator changes the value above, so it starts no entry.
        elif token.type in ("COMMA", "NEWLINE", BROKEN) and "\n" in text[token.start : after.start]:
            firsts[-1] = after
    return [first for first in firsts if first.text.strip() and first.type not in CLOSING]
