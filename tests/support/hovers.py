"""Shows hovers, whole or just their sentences.

An example of a whole hover is code with a cursor, and its hover in `#>` comments. It can use the names in `hovers.tf`.
`#- path` starts another file. The tfvars files in `envs/` are environments.
With SPLAT_LS_UPDATE=1, the `#>` lines are written instead. Read their diff.

A row in a table of sentences is an expression, and its sentence in a comment. It can use the names in `sentences.tf`.
"""

import os
import re
from pathlib import Path

import pytest

from splat_ls.ide.hover.at_cursor import hover
from splat_ls.ide.hover.hover_text import hover_text
from tests.support.modules import module_of, module_with_environments
from tests.support.snippets import paragraphs

HOVERS_TF = Path(__file__).with_name("hovers.tf").read_text("utf-8")
SENTENCES_TF = Path(__file__).with_name("sentences.tf").read_text("utf-8")


def examples_in(*paths):
    return [
        pytest.param(path, number, id=re.search(r".*\$0.*", example)[0].strip())
        for path in paths
        for number, example in enumerate(paragraphs(path))
    ]


def check_hover(path, number):
    written = paragraphs(path)
    marked, _, _ = written[number].partition("\n#> ")
    found = "\n#> ".join([marked, *_hover_lines(marked)])
    if os.environ.get("SPLAT_LS_UPDATE"):
        written[number] = found
        path.write_text("\n\n".join(written) + "\n", "utf-8")
    assert found == written[number]


def sentences_in(table):
    return [re.split(r"\s+# ", line) for line in table.splitlines() if line]


def explained(expression, at):
    text = f'{SENTENCES_TF}\noutput "x" {{\n  value = {expression}\n}}\n'
    module = module_of(text)
    found = hover(module.files["main.tf"], module, text.rindex(expression) + at)
    return found and found.explanation


def said(expression, at):
    found = explained(expression, at)
    return found and found.sentence and hover_text(found, is_markdown=True).partition("\n")[0]


def _hover_lines(marked):
    main, *others = re.split(r"\n#- (\S+)\n", marked.replace("$0", ""))
    files = {"declarations.tf": HOVERS_TF, "main.tf": main, **dict(zip(others[::2], others[1::2], strict=True))}
    module = module_with_environments(files)
    found = hover(module.files["main.tf"], module, marked.index("$0"))
    if found is None:
        return ["(no hover)"]
    return re.split(r"\n+", hover_text(found.explanation, is_markdown=False))
