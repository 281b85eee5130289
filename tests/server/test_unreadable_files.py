"""Files that can't be read are named once, but not while they're being typed."""

import pytest

from tests.support.editor import Editor
from tests.support.folders import write

SWITCH = """variable "on" { default = false }
resource "terraform_data" "a" { count = var.on ? 1 : 0 }
output "id" { value = terraform_data.a[0].id }
"""


def test_without_underlines_a_half_typed_file_is_named_once_it_is_saved(tmp_path):
    write(tmp_path, {"terraform.tfvars": "a = 1"})
    editor = Editor(tmp_path, options={"rules": {"syntax-error": "off"}})
    main = editor.open("main.tf", SWITCH)
    values = editor.open("terraform.tfvars", "a = 1", "terraform-vars")
    values.replace("1", "[")
    assert (main.codes, editor.messages) == ([], [])
    values.save()
    values.replace("[", "[\n(")
    values.save()
    (message,) = editor.messages
    assert "terraform.tfvars:1: " in message
    values.replace("[\n(", "1")
    assert main.codes == ["fails-by-default"]


def test_an_open_block_gets_no_message(tmp_path):
    editor = Editor(tmp_path)
    editor.open("main.tf", "locals {\n").save()
    assert editor.messages == []


def test_an_excluded_file_gets_no_message_and_may_replace_a_default(tmp_path):
    write(tmp_path, {"secrets.auto.tfvars": "\0GITCRYPT\0", ".splat-ls.toml": 'exclude = ["secrets.auto.tfvars"]'})
    editor = Editor(tmp_path)
    main = editor.open("main.tf", SWITCH)
    assert "fails-by-default" not in main.codes
    assert editor.messages == []


@pytest.mark.parametrize(
    ("setting", "codes"), [("", ["syntax-error"]), ('rules.syntax-error = "off"', []), ('exclude = ["*.tfvars"]', [])]
)
def test_the_settings_of_a_module_cover_a_file_that_they_list(tmp_path, setting, codes):
    settings = f'var-files = ["../prod.tfvars"]\n{setting}'
    write(tmp_path, {"app/main.tf": SWITCH, "app/.splat-ls.toml": settings, "prod.tfvars": "on = ["})
    editor = Editor(tmp_path)
    editor.open("app/main.tf", SWITCH)
    assert editor.open("prod.tfvars", "on = [", "terraform-vars").codes == codes
