"""Files that can't be read are named once, but not while they're being typed."""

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
