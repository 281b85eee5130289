"""Splats in quotes, across files and in an editor. `rules/cases/quoted_splats.hcl` has the forms and near misses."""

import pytest

from tests.support.editor import Editor
from tests.support.findings import findings_of

WEB = 'resource "terraform_data" "web" {\n  count = 2\n}\n'
SETUP = 'resource "terraform_data" "setup" {\n  triggers_replace = "terraform_data.web.*.id"\n}\n'


def test_no_command_removes_the_quotes(splat_ls):
    splat_ls.write({"main.tf": WEB + SETUP})
    printed = splat_ls("check").out
    assert "help: Use `terraform_data.web[*].id`" in printed
    assert "note: `terraform_data.web` is declared at main.tf:1:1" in printed
    assert splat_ls("fix --unsafe").status == 0
    assert splat_ls.read("main.tf") == WEB + SETUP


@pytest.mark.parametrize(
    ("options", "status"),
    [("--select quoted-splat", 1), ("--select splat", 1), ("--ignore quoted-splat", 0), ("--select typecheck", 0)],
)
def test_selecting_the_rule(splat_ls, options, status):
    splat_ls.write({"main.tf": WEB + SETUP})
    assert splat_ls(f"check {options}").status == status


def test_a_baseline_hides_the_warning(splat_ls):
    splat_ls.write({"main.tf": WEB + SETUP})
    assert splat_ls("check --baseline baseline.json --update-baseline").status == 0
    assert splat_ls("check --baseline baseline.json").status == 0
    assert splat_ls("check").status == 1


@pytest.mark.parametrize(
    "text",
    [
        'variables {\n  ids = "terraform_data.web.*.id"\n}\n',
        'provider "aws" {\n  profile = "terraform_data.web.*.id"\n}\n',
        'run "a" {\n  assert {\n    condition = output.ids == "terraform_data.web.*.id"\n  }\n}\n',
    ],
)
def test_a_test_file_stays_quiet(text):
    assert findings_of({"main.tf": WEB, "main.tftest.hcl": text}, path="main.tftest.hcl") == []


def test_a_tfvars_file_stays_quiet(splat_ls):
    splat_ls.write(
        {"main.tf": WEB + 'variable "ids" { type = string }\n', "terraform.tfvars": 'ids = "terraform_data.web.*.id"\n'}
    )
    assert splat_ls("check").status == 0


def test_the_fix_is_validated_in_the_environments(splat_ls):
    """The splat would fail for the default, but each environment sets the variable."""
    splat_ls.write(
        {
            "main.tf": 'variable "hosts" { default = { a = 1 } }\noutput "names" { value = "var.hosts[*].name" }\n',
            "dev.tfvars": 'hosts = [{ name = "a" }]\n',
            "prod.tfvars": 'hosts = [{ name = "b" }]\n',
        }
    )
    printed = splat_ls("check").out
    assert printed.count("warning[quoted-splat]: This splat is in quotes") == 1
    assert "help: Use `var.hosts[*].name`" in printed


def test_the_warning_follows_a_declaration_in_another_file(tmp_path):
    editor = Editor(tmp_path)
    file = editor.open("main.tf", SETUP)
    assert file.codes == []
    other = editor.open("web.tf", WEB)
    assert file.codes == ["quoted-splat"]
    other.replace('"web"', '"app"')
    assert file.codes == []
    other.replace('"app"', '"web"')
    assert file.codes == ["quoted-splat"]


def test_the_advice_follows_a_declaration_in_another_file(tmp_path):
    editor = Editor(tmp_path)
    other = editor.open("web.tf", WEB)
    file = editor.open("main.tf", SETUP)
    (finding,) = file.findings
    assert finding["message"] == "This splat is in quotes, so it's only text: use `terraform_data.web[*].id`"

    other.replace("count = 2", 'for_each = toset(["a"])')
    (finding,) = file.findings
    assert finding["message"] == "This splat is in quotes, so it's only text"
    fix, _ = file.actions(file.text.index("web"))
    assert fix["title"] == "Use `terraform_data.web[*].id` (needs a second fix)"
    assert not fix.get("isPreferred")


def test_the_menu_removes_the_quotes_or_ignores_the_warning(tmp_path):
    file = Editor(tmp_path).open("main.tf", WEB + SETUP)
    fix, ignore = file.actions(file.text.index("web.*"))
    assert file.after(fix) == WEB + SETUP.replace('"terraform_data.web.*.id"', "terraform_data.web[*].id")
    assert ignore["title"] == "Ignore `quoted-splat` on this line"
    file.replace(file.text, file.after(ignore))
    assert file.codes == []


def test_the_hover_around_the_string_names_no_mistake(tmp_path):
    file = Editor(tmp_path).open("main.tf", WEB + 'locals {\n  a = [for i in [1] : "terraform_data.web.*.id"]\n}\n')
    assert file.codes == ["quoted-splat"]
    hover = file.ask("hover", file.text.index("for i"))["contents"]["value"]
    assert hover.startswith("A list")
    assert "meant" not in hover


CALL = {
    "main.tf": WEB + 'module "app" {\n  source = "./app"\n  ids    = "terraform_data.web.*.id"\n}\n',
    "app/main.tf": 'variable "ids" { type = list(string) }\n',
}
IN_BRACKETS = '["terraform_data.web.*.id"]'


@pytest.mark.parametrize("options", ["", "--select type-mismatch", "--select typecheck", "--ignore quoted-splat"])
def test_a_string_in_place_of_a_list_is_not_told_to_add_brackets(splat_ls, options):
    splat_ls.write(CALL)
    printed = splat_ls(f"check {options}").out
    assert "error[type-mismatch]" in printed
    assert IN_BRACKETS not in printed


def test_the_hover_does_not_add_brackets_either(tmp_path):
    loop = 'locals {\n  a = [for id in concat(["a"], "terraform_data.web.*.id") : upper(id)]\n}\n'
    file = Editor(tmp_path).open("main.tf", WEB + loop)
    hover = file.ask("hover", file.text.index("for id"))["contents"]["value"]
    assert hover.startswith("Fails")
    assert "meant" not in hover
