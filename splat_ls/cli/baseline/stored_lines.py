"""Recognizes the lines of code in a baseline, even after `terraform fmt` or `splat-ls fix` has rewritten them.

Two lines match if they have the same tokens, in any order.
The order is ignored because a fix can change it: `x.*.a[i]` becomes `x[i].a`.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Final

_MAX_TEXT: Final = 200

_TOKEN: Final = re.compile(r"\d+|\w[\w-]*|[-+/%=!<>&|?:,]")
"""Matches numbers, names and operators. As in HCL, a name can have hyphens, so `web` is no part of `web-2`.

Other punctuation is ignored, because rewriting changes it: `x.*.a` becomes `x[*].a`, and `"${x}"` becomes `x`.
The real lexer can't be used, because a single line may start inside a heredoc or a string.
"""


def stored_text(line: str) -> str:
    """Returns a line as a baseline stores it: with whitespace collapsed, and truncated to `_MAX_TEXT` characters."""
    # Replace invalid UTF-8, which a comment may contain, so that the baseline is valid JSON.
    line = line.encode("utf-8", "replace").decode()
    return " ".join(line.split())[:_MAX_TEXT]


def is_same_code(stored: str, code: str) -> bool:
    """Returns whether one of two underlined expressions has all tokens of the other. `stored` may be truncated.

    The tokens needn't be equal, because an underline grows and shrinks with the values.
    For example, a `for_each` of `toset(var.zones)` is underlined whole if a zone is null.
    If the list itself is null, only `var.zones` is underlined.
    """
    stored_tokens = _TOKEN.findall(stored)
    if len(stored) == _MAX_TEXT:
        stored_tokens = stored_tokens[:-1]  # The last token may be incomplete.
    before = Counter(stored_tokens)
    now = Counter(_TOKEN.findall(code))
    return before <= now or now <= before


class StoredLines:
    """An index of the lines that a baseline stores."""

    def __init__(self, texts: Iterable[str]) -> None:
        self._whole: dict[tuple[str, ...], list[str]] = {}  # The complete lines, by their sorted tokens.
        self._cut: dict[str, list[str]] = {}  # Maps each truncated line to its tokens.
        for text in dict.fromkeys(texts):
            tokens = _TOKEN.findall(text)
            if tokens and len(text) == _MAX_TEXT:
                self._cut[text] = tokens
            else:
                self._whole.setdefault(tuple(sorted(tokens)), []).append(text)

    def matching(self, line: str) -> Iterator[str]:
        """Yields the stored texts that may be a spelling of `line`. `stored_text(line)` always comes first."""
        yield stored_text(line)
        tokens = _TOKEN.findall(line)
        yield from self._whole.get(tuple(sorted(tokens)), ())
        counts = Counter(tokens)
        for text, (*complete, last) in self._cut.items():
            # `text` is only the start of a long line, so it matches if all of its tokens are somewhere in `line`.
            # Truncating `line` too wouldn't work: `x[*].a` is longer than `x.*.a`, so a fix moves the cut.
            # The `last` token of `text` may be incomplete, so it only has to be a prefix of a token in `line`.
            if any(token.startswith(last) for token in counts) and Counter(complete) <= counts:
                yield text
