"""Runs `splat-ls check` with the inputs of the GitHub action, which `action.yml` passes in the environment.

The inputs are split here instead of in Bash, because Bash only obeys their quotes with `eval`, which can run commands.
`shlex` doesn't fit either, because it refuses a quote without a partner, as in the folder name `bob's`.
"""

from __future__ import annotations

import os
import re
import sys
from typing import Final

from splat_ls.__main__ import main

_DOUBLE_QUOTED: Final = r'"[^"]*"'
# An apostrophe between two letters opens no quote, so that `ann's bob's` stays two folders.
_SINGLE_QUOTED: Final = r"(?!(?<=\w)'\w)'[^']*'"
_QUOTED: Final = re.compile(f"{_DOUBLE_QUOTED}|{_SINGLE_QUOTED}")
_WORD: Final = re.compile(rf"(?:{_QUOTED.pattern}|[^ \t\n])+")


def split_words(text: str) -> list[str]:
    """Splits `text` at white space outside quotes, and removes the quotes.

    All other characters are text, even backslashes, which separate folders on Windows.
    """
    return [_QUOTED.sub(_without_quotes, word) for word in _WORD.findall(text)]


def _without_quotes(quoted: re.Match[str]) -> str:
    return quoted[0][1:-1]


if __name__ == "__main__":
    options = split_words(os.environ["SPLAT_LS_ARGS"])
    paths = split_words(os.environ["SPLAT_LS_PATHS"])
    sys.argv[1:] = ["check", "--format", os.environ["SPLAT_LS_FORMAT"], *options, "--", *paths]
    main()
