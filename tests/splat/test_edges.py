"""Edge cases of conversions and fixes, each with the engine's value before and after.

A paragraph in `edges/*.txt` has one expression, which can use the names in `edges/declarations.tf`.

    ###   names the paragraph, and those after it that have no title of their own
    #>    shows the Refactor menu at `$0`. Without a cursor, it shows the findings and their fixes
    #=    is the engine's value for the expression or action above, with `edges/terraform.tfvars`

splat-ls doesn't see those tfvars, and only the engine test checks the values.
With SPLAT_LS_UPDATE=1, the engine test writes the `#>` and `#=` lines instead. Read their diff.
"""

import os
from pathlib import Path

import pytest

from splat_ls.base.span import apply_edits
from tests.support.findings import findings_of
from tests.support.rewrites import after, menu
from tests.support.snippets import paragraphs, snippets_in
from tests.support.terraform import json_values

FOLDER = Path(__file__).parent / "edges"
FILES = {"declarations.tf": (FOLDER / "declarations.tf").read_text("utf-8")}
TFVARS = {"terraform.tfvars": (FOLDER / "terraform.tfvars").read_text("utf-8")}
BEFORE = "locals {\n  x = "
AFTER = "\n}\n"


@pytest.mark.parametrize(("path", "number"), list(snippets_in(FOLDER, "*.txt")))
def test_edge(path, number):
    case = paragraphs(path)[number]
    written = [line for line in case.split("\n") if not line.startswith("#=")]
    assert [line for line, _ in rows_of(case)] == written


@pytest.mark.engine
@pytest.mark.parametrize("path", sorted(FOLDER.glob("*.txt")), ids=lambda path: path.stem)
def test_the_engine_computes_the_values(tmp_path, path):
    cases = [list(rows_of(case)) for case in paragraphs(path)]
    values = json_values(tmp_path, [code for rows in cases for _, code in rows if code], FILES | TFVARS)
    found = [with_values(rows, values) for rows in cases]
    if os.environ.get("SPLAT_LS_UPDATE"):
        path.write_text("\n\n".join(found) + "\n", "utf-8")
    assert found == paragraphs(path)


def with_values(rows, values):
    return "\n".join(f"{line}\n#= {values[code] or 'fails'}" if code else line for line, code in rows)


def rows_of(case):
    """Yields the lines that a case should have, each with the code whose value follows it, or with None."""
    *title, expression = [line for line in case.split("\n") if not line.startswith(("#>", "#="))]
    assert all(line.startswith("###") for line in title), "Put a blank line between two expressions"
    yield from ((line, None) for line in title)
    yield expression, expression.replace("$0", "")
    text = BEFORE + expression + AFTER
    yield from conversion_rows(text) if "$0" in text else finding_rows(text)


def conversion_rows(text):
    for action in menu(text, FILES):
        if action.disabled:
            yield f"#> Disabled: {action.disabled}", None
        else:
            code = expression_in(after(text, action))
            yield f"#> {action.title}: {code}", code


def finding_rows(text):
    for _, finding in findings_of({**FILES, "main.tf": text}):
        yield f"#> {finding.severity.value} {finding.code}: {finding.message}", None
        for fix in finding.menu:
            yield f"#> {fix.applicability.name.lower()}: {fix.title}", expression_in(apply_edits(text, fix.edits))


def expression_in(text):
    return text.removeprefix(BEFORE).removesuffix(AFTER)
