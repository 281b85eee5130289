"""A finding that stands for several uses has a note at the others."""

import json

import pytest

from tests.support.editor import Editor

VARIABLES = 'variable "zones" { type = list(object({ name = optional(string) })) }\n'
VALUES = {"dev.tfvars": "zones = [{}, {}]\n", "prod.tfvars": 'zones = [{ name = "a" }, {}]\n'}
OUTPUT = 'output "o%d" { value = upper(var.zones[%d].name) }\n'
ALSO = "This finding also applies"


def uses(*indexes):
    """Returns an output for each index. Index 0 only fails in dev, and index 1 fails in prod too."""
    return "".join(OUTPUT % (number, index) for number, index in enumerate(indexes))


def notes(splat_ls, *indexes):
    """Returns the notes in main.tf as the command line prints them."""
    splat_ls.write({"variables.tf": VARIABLES, "main.tf": uses(*indexes), **VALUES})
    printed = splat_ls("check").out.split("\n")
    return [line.partition("= note: ")[2] for line in printed if "= note: " in line and "main.tf" in line]


@pytest.mark.parametrize("count", [1, 2, 6])
def test_each_other_use_has_a_note(splat_ls, count):
    assert notes(splat_ls, *[0] * count) == [f"{ALSO} at main.tf:{line}:29" for line in range(2, count + 1)]


def test_the_last_note_counts_the_uses_that_are_cut(splat_ls):
    *listed, last = notes(splat_ls, *[0] * 7)
    assert listed == [f"{ALSO} at main.tf:{line}:29" for line in range(2, 6)]
    assert last == "This finding applies to 2 more uses, starting at main.tf:6:29"


def test_a_use_that_fails_in_another_environment_comes_first(splat_ls):
    first, *_ = notes(splat_ls, *[0] * 7, 1)
    assert first == "With prod.tfvars, another use fails at main.tf:8:29"
    (finding,) = json.loads(splat_ls("check --format json").out)
    assert finding["message"].startswith("With dev.tfvars, ")
    assert finding["message"].endswith(" (another use fails with prod.tfvars)")


@pytest.mark.parametrize("shows_notes", [True, False])
def test_an_editor_gets_notes_that_follow_the_edits(splat_ls, shows_notes):
    splat_ls.write({"variables.tf": VARIABLES, "dev.tfvars": VALUES["dev.tfvars"], "main.tf": ""})
    editor = Editor(splat_ls.folder, text_document={"publishDiagnostics": {"relatedInformation": shows_notes}})
    text = 'output "before" { value = "😀" }\n' + uses(0, 1)
    file = editor.open("main.tf", text)

    def noted(diagnostic):
        related = [note for note in diagnostic.get("relatedInformation", []) if note["location"]["uri"] == file.uri]
        return [(note["message"], file.text[file.span(note["location"]["range"])]) for note in related]

    expected = [(f"{ALSO} here", "var.zones[1].name")] if shows_notes else []
    assert [noted(finding) for finding in file.findings] == [expected, []]
    file.replace('output "o1"', '\n/* 😀 */ output "o1"')
    assert [noted(finding) for finding in file.findings] == [expected, []]
    fixed = [finding for action in file.actions(text.index("var.zones[0]")) for finding in action["diagnostics"]]
    assert noted(fixed[0]) == expected
