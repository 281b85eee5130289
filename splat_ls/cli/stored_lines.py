"""Recognizes the lines of code in a baseline, also after `fmt` or `splat-ls fix` has respelled them."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Final

_MAX_TEXT: Final = 200

_TOKEN: Final = re.compile(r"\w+|[-+/%=!<>&|?:,]")
"""Names, numbers and operators. Other punctuation comes and goes: `x.*.a`, `x.0`, `(x[*].a)[0]`, `"${x}"`.

The lexer can't read a single line, which may start inside a heredoc or a string.
"""


def stored_text(line: str) -> str:
    """Returns what a baseline stores of a line: its start, with single spaces."""
    line = line.encode("utf-8", "replace").decode()  # Comments can have any bytes.
    return " ".join(line.split())[:_MAX_TEXT]


class StoredLines:
    """The texts in a baseline. The order of their tokens doesn't count, because `x.*.a[i]` becomes `x[i].a`."""

    def __init__(self, texts: Iterable[str]) -> None:
        self._whole: dict[tuple[str, ...], list[str]] = {}  # By their sorted tokens.
        self._cut: dict[str, list[str]] = {}  # With their tokens.
        for text in dict.fromkeys(texts):
            tokens = _TOKEN.findall(text)
            if tokens and len(text) == _MAX_TEXT:
                self._cut[text] = tokens
            else:
                self._whole.setdefault(tuple(sorted(tokens)), []).append(text)

    def matching(self, line: str) -> Iterator[str]:
        """Yields the texts that may stand for a line, starting with the one that would be stored today."""
        yield stored_text(line)
        tokens = _TOKEN.findall(line)
        yield from self._whole.get(tuple(sorted(tokens)), ())
        counts = Counter(tokens)
        for text, (*complete, last) in self._cut.items():
            # A respelling moves the cut, which may also have split a name.
            if any(token.startswith(last) for token in counts) and Counter(complete) <= counts:
                yield text
