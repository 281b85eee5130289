"""Snippets with all that users see of their findings: the range, severity, message and menu of fixes.

Each paragraph in `cases/*.hcl` is a module of its own, together with `declarations.tf`. The lines that start with
`#>` show the findings in the line above, and there are no others. `#- path` starts a file that isn't checked.
A line `### …` names a paragraph, and those after it that have no title of their own.

With SPLAT_LS_UPDATE=1, the `#>` lines are written instead. Read their diff.
"""

import os
from pathlib import Path

import pytest

from tests.support.findings import files_of, findings_of

DECLARATIONS = Path(__file__).with_name("declarations.tf").read_text("utf-8")


def paragraphs(path):
    return path.read_text("utf-8").removesuffix("\n").split("\n\n")


def snippets_in(folder, pattern="*.hcl"):
    for path in sorted(folder.glob(pattern)):
        title = None
        for number, case in enumerate(paragraphs(path)):
            if case.startswith("### "):
                title, first = case.removeprefix("### ").partition("\n")[0], number
            assert title, f"{path.name} must start with a title"
            variant = f" ({number - first + 1})" if number > first else ""
            yield pytest.param(path, number, id=f"{path.stem}: {title}{variant}")


def annotated(case):
    """Returns a case with the `#>` lines that it should have."""
    lines = [line for line in case.split("\n") if not line.startswith("#>")]
    text = "\n".join(lines) + "\n"
    for line, finding in findings_of({"declarations.tf": DECLARATIONS, **files_of(text)}):
        before = text[: finding.span.start].rpartition("\n")[2]
        marked = text[finding.span.start : finding.span.end].partition("\n")[0]
        lines[line] += "\n" + "#>".ljust(len(before)) + "^" * len(marked)
        lines[line] += f" {finding.severity.value} {finding.code}: {finding.message}"
        if finding.help_in_module:
            lines[line] += f"\n#> There, use {finding.help_in_module}"
        for fix in finding.menu:
            lines[line] += f"\n#> {fix.applicability.name.lower()}: {fix.title}"
    return "\n".join(lines)


def check_snippet(path, number):
    written = paragraphs(path)
    found = annotated(written[number])
    if os.environ.get("SPLAT_LS_UPDATE"):
        written[number] = found
        path.write_text("\n\n".join(written) + "\n", "utf-8")
    assert found == written[number]
