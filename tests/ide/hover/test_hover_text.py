"""Whole hovers, as plain text. Each example in `hovers/` is code with a cursor, and its hover in `#>` comments.

`#- path` starts another file. The tfvars files in `envs/` are environments.
"""

import re
from pathlib import Path

import pytest

from splat_ls.ide.hover.at_cursor import hover
from splat_ls.ide.hover.hover_text import hover_text
from tests.support.modules import module_with_environments

FOLDER = Path(__file__).parent / "hovers"
DECLARATIONS = (FOLDER / "declarations.txt").read_text("utf-8")
TOPICS = sorted(path for path in FOLDER.glob("*.txt") if path.stem != "declarations")
EXAMPLES = [example for topic in TOPICS for example in topic.read_text("utf-8").split("\n\n")]


def hover_lines(marked):
    main, *others = re.split(r"\n#- (\S+)\n", marked.replace("$0", ""))
    files = {"declarations.tf": DECLARATIONS, "main.tf": main, **dict(zip(others[::2], others[1::2], strict=True))}
    module = module_with_environments(files)
    found = hover(module.files["main.tf"], module, marked.index("$0"))
    if found is None:
        return ["(no hover)"]
    return re.split(r"\n+", hover_text(found.explanation, is_markdown=False))


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: re.search(r".*\$0.*", example)[0].strip())
def test_hover(example):
    marked, *expected = example.strip().split("\n#> ")
    assert hover_lines(marked) == expected
