"""A menu that the user opens has the repairs of the cursor's whole line."""

import pytest

from tests.server.reference_updates import AUTOMATIC
from tests.support.editor import Editor

DECLARATIONS = """\
variable "hosts" { type = list(object({ id = string, nics = list(object({ name = string })) })) }
resource "terraform_data" "keyed" { for_each = toset(["a", "b"]) }
resource "terraform_data" "counted" { count = 2 }
"""
LOOP_AND_SPLAT = "concat([for o in var.hosts : o.id], var.hosts.*.id)"
TWO_FINDINGS = "concat(terraform_data.keyed[*].id, var.hosts.*.id)"
RESPELLING = "Use `var.hosts[*].id`"
VALUES = "Use `values(terraform_data.keyed)[*].id`"


@pytest.fixture
def editor(tmp_path):
    editor = Editor(tmp_path)
    editor.open("declarations.tf", DECLARATIONS)
    return editor


def opened(editor, expression):
    return editor.open("main.tf", f"locals {{ a = {expression} }}")


def titles(actions):
    return [action["title"] for action in actions]


@pytest.mark.parametrize(
    ("expression", "repair"),
    [
        ("var.hosts.*.nics[0].name", "Use `var.hosts[*].nics[0].name`"),
        ("var.hosts.*.id[0]", "Use `var.hosts[0].id`"),
        ('terraform_data.keyed.*.id["a"]', 'Use `terraform_data.keyed["a"].id`'),
        ("element(terraform_data.counted.*.id, 0)", "Use `terraform_data.counted[*].id`"),
        ("[for o in var.hosts.*.nics : o[0]]", "Use `var.hosts[*].nics`"),
        (TWO_FINDINGS, RESPELLING),
        (TWO_FINDINGS, VALUES),
    ],
)
def test_a_repair_is_offered_once_in_every_column(editor, expression, repair):
    file = opened(editor, expression)
    for column in range(len(file.text)):
        assert sum(title.startswith(repair) for title in titles(file.actions(column))) == 1, column


def test_the_repair_of_a_legacy_index_is_first_along_the_whole_traversal(editor):
    file = opened(editor, "var.hosts.*.nics[0].name")
    for column in range(file.text.index("var"), file.text.index(" }")):
        assert titles(file.actions(column))[0].startswith("Use `var.hosts[*].nics[0].name`"), column


def test_on_a_typo_in_a_legacy_index_its_correction_is_first(editor):
    file = opened(editor, "var.hosts.*.nics[length(var.hotss) - 1]")
    assert titles(file.actions(file.text.index("hotss")))[0] == "Use `var.hosts`"


def test_the_conversion_at_the_cursor_stays_first(editor):
    file = opened(editor, LOOP_AND_SPLAT)
    conversion, repair = file.actions(file.text.index("for"))
    assert conversion["title"].startswith("Convert to a splat")
    assert repair["title"] == RESPELLING
    assert not repair.get("isPreferred")


def test_only_the_fix_at_the_cursor_is_preferred(editor):
    file = opened(editor, TWO_FINDINGS)
    first, *others = file.actions(file.text.index(".*"))
    assert (first["title"], first["isPreferred"]) == (RESPELLING, True)
    assert not any(action.get("isPreferred") for action in others)


@pytest.mark.parametrize("context", [{"triggerKind": AUTOMATIC}, {"only": ["refactor"]}])
def test_the_light_bulb_and_the_refactor_menu_get_no_other_repairs(editor, context):
    file = opened(editor, LOOP_AND_SPLAT)
    assert {action["kind"] for action in file.actions(file.text.index("for"), **context)} == {"refactor.rewrite"}


def test_a_request_for_one_finding_gets_no_other_repairs(editor):
    file = opened(editor, TWO_FINDINGS)
    _, legacy = file.findings
    context = {"diagnostics": [], "only": ["quickfix"]}
    request = {"textDocument": {"uri": file.uri}, "range": legacy["range"], "context": context}
    assert titles(editor.ask("textDocument/codeAction", request)) == [RESPELLING, "Ignore `legacy-splat` on this line"]


def test_a_finding_of_several_lines_brings_no_repairs_from_its_other_lines(editor):
    file = opened(editor, "[var.hosts[*].nics, upper([\n1, var.hosts.*.id])]")
    assert RESPELLING not in titles(file.actions(file.text.index("*")))


@pytest.mark.parametrize("newline", ["\n", "\r\n"])
@pytest.mark.parametrize("margin", ["", "  "])
@pytest.mark.parametrize("selected", ["1", "var.hosts.*.id"])
def test_a_selected_line_gets_no_repairs_of_the_line_below(editor, selected, margin, newline):
    file = opened(editor, f"[\n{selected},\n{margin}terraform_data.keyed[*].id,\n]".replace("\n", newline))

    def menu(end_column):
        selection = {"start": {"line": 1, "character": 0}, "end": {"line": 2, "character": end_column}}
        request = {"textDocument": {"uri": file.uri}, "range": selection, "context": {"diagnostics": []}}
        return titles(editor.ask("textDocument/codeAction", request))

    assert (RESPELLING in menu(end_column=0)) == ("*" in selected)
    assert VALUES not in menu(end_column=0)
    assert VALUES in menu(end_column=1)
