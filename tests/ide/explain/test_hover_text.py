"""Whole hovers, as plain text. Each example in `hovers/` is code with a cursor, and its hover in `#>` comments."""

import re
from pathlib import Path

import pytest

from splat_ls.ide.explain.hover_text import hover_text
from splat_ls.ide.hover import hover
from tests.module.support import module_of

FOLDER = Path(__file__).parent / "hovers"
DECLARATIONS = (FOLDER / "declarations.txt").read_text("utf-8")
EXAMPLES = [
    example
    for topic in ("calls", "loops", "mistakes", "names", "repetition", "shapes", "splats")
    for example in (FOLDER / f"{topic}.txt").read_text("utf-8").split("\n\n")
]


def hover_lines(marked):
    module = module_of({"declarations.tf": DECLARATIONS, "main.tf": marked.replace("$0", "")})
    found = hover(module.files["main.tf"], module, marked.index("$0"))
    if found is None:
        return ["(no hover)"]
    return re.split(r"\n+", hover_text(found.explanation, is_markdown=False))


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: re.search(r".*\$0.*", example)[0].strip())
def test_hover(example):
    marked, *expected = example.strip().split("\n#> ")
    assert hover_lines(marked) == expected
