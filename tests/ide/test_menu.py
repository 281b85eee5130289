"""Which of the actions that aren't a finding's own fix an editor offers, and where."""

import pytest

from tests.server.editor import Editor

HOSTS = """
variable "hosts" { type = list(object({ name = string, ips = list(string) })) }
"""


@pytest.fixture
def menu(tmp_path):
    """Returns a function that lists the titles at the `$0` in the values of some outputs."""

    def titles(*values):
        text = HOSTS + "".join(f'output "o{number}" {{ value = {value} }}\n' for number, value in enumerate(values))
        file = Editor(tmp_path).open("main.tf", text.replace("$0", ""))
        return [action["title"] for action in file.actions(text.index("$0"))]

    return titles


@pytest.mark.parametrize(
    ("values", "is_offered"),
    [
        (["var.hosts.$0*.name", "var.hosts.*.ips"], True),
        (["var.hosts.$0*.name"], False),
        (["var.hosts.$0*.name", "var.hosts.[*].name"], False),
        (["var.hosts.$0*.name", "var.hosts.*.ips[0]"], False),
        (["var.hosts.*.name", "var.hosts.*.ips", "$01"], False),
    ],
)
def test_replacing_all_legacy_splats(menu, values, is_offered):
    assert any(title.startswith("Replace all") for title in menu(*values)) is is_offered


def test_fix_all_is_not_in_the_menu(menu):
    assert menu("var.hosts.*.name", "$01") == []


def test_the_ignore_comment_goes_at_the_end_of_the_line(tmp_path):
    text = HOSTS + "locals { names = var.hosts.*.name }"
    file = Editor(tmp_path).open("main.tf", text)
    (action,) = [action for action in file.actions(text.index("*")) if action["title"].startswith("Ignore")]
    assert file.after(action) == text + " # splat-ls: ignore[legacy-splat]"


def test_the_fix_of_a_cause_in_another_file_follows_its_local(tmp_path):
    editor = Editor(tmp_path)
    rows = "[for host in var.hosts : [for ip in host.ips : { ip = ip }]]"
    cause = editor.open("locals.tf", f"{HOSTS}locals {{\n  other = 1\n  rows = {rows}\n}}\n")
    use = editor.open("main.tf", 'output "ips" { value = [for row in local.rows : row.ip] }\n')
    cause.replace("other = 1", "other = 1000")

    at_cause, at_use, *_ = use.actions(use.text.index(".ip"))
    assert at_cause["title"] == "Use `flatten(…)` where `local.rows` is defined"
    assert cause.after(at_cause) == cause.text.replace(rows, f"flatten({rows})")
    assert at_use["title"] == "Use `flatten(local.rows)`"
