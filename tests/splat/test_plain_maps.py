"""The finding about a splat on a map of strings displaces nothing. `rules/cases/plain_maps.hcl` shows its text."""

import json

import pytest

from tests.support.editor import Editor
from tests.support.terraform import json_values

DECLARATIONS = """\
variable "ids" { type = map(string) }
variable "stage" {}
resource "terraform_data" "web" { for_each = toset(["a", "b"]) }
"""
BESIDE_AN_ERROR = "locals { a = concat(var.ids[*].id, terraform_data.web[*].id) }"


def module_with(expression):
    return f"{DECLARATIONS}locals {{ a = {expression} }}\n"


@pytest.mark.engine
def test_the_splat_reads_one_key(tmp_path):
    files = {"main.tf": 'locals { ids = tomap({ id = "a", other = "b" }) }\n'}
    expected = {"local.ids[*].id": '["a"]', "local.ids[*].name": None, "values(local.ids)": '["a","b"]'}
    assert json_values(tmp_path, list(expected), files) == expected


def test_fix_only_updates_the_spelling(splat_ls):
    splat_ls.write({"main.tf": module_with("var.ids.*.id")})
    splat_ls("fix --unsafe")
    assert splat_ls.read("main.tf") == module_with("var.ids[*].id")
    (finding,) = json.loads(splat_ls("check --format json").out)
    assert (finding["code"], finding["severity"], finding["fix"]) == ("map-splat", "information", None)


def test_the_splat_keeps_its_hover_its_first_fix_and_its_conversion(tmp_path):
    file = Editor(tmp_path).open("main.tf", module_with("var.ids.*.id"))
    star = file.text.index("*")
    assert "var.ids == null ? [] : [var.ids.id]" in file.ask("hover", star)["contents"]["value"]
    respelling, values, *_, conversion = file.actions(star)
    assert (respelling["title"], respelling["isPreferred"]) == ("Use `var.ids[*].id`", True)
    assert file.after(values) == module_with("values(var.ids)")
    assert conversion["title"].startswith("Convert to a null check")


def test_the_references_to_a_block_can_be_updated_from_a_splat_in_its_for_each(tmp_path):
    block = 'resource "terraform_data" "db" { for_each = toset(var.ids[*].id) }\n'
    readers = "locals {\n  a = terraform_data.db[*].id\n  b = terraform_data.db[*].input\n}\n"
    file = Editor(tmp_path).open("main.tf", DECLARATIONS + block + readers)
    titles = [action["title"] for action in file.actions(file.text.index("*"))]
    assert "Update all 2 references to `terraform_data.db`" in titles


@pytest.mark.parametrize("name", ["dev.tfvars", "test.tfvars"])
@pytest.mark.parametrize(
    ("values", "messages"),
    [
        ("", ["`var.ids` is a map, so this splat only reads its key `value`. To get all elements, use `values`"]),
        ('ids = { value = "a" }', []),
        ("ids = null", []),
        ('ids = { eu = "a" }', ["With {}, `var.ids` is a map, not a list"]),
    ],
)
def test_one_environment_can_settle_the_doubt(splat_ls, name, values, messages):
    splat_ls.write({"main.tf": module_with("var.ids[*].value"), "prod.tfvars": "stage = 1\n"})
    splat_ls.write({name: f"stage = 2\n{values}\n"})
    findings = json.loads(splat_ls("check --format json").out)
    assert [finding["message"] for finding in findings] == [message.format(name) for message in messages]


def test_a_baseline_entry_stays_with_the_error_on_the_same_line(splat_ls):
    splat_ls.write({"main.tf": DECLARATIONS + BESIDE_AN_ERROR})
    splat_ls("check --level error --baseline accepted.json --update-baseline")
    (finding,) = json.loads(splat_ls("check --baseline accepted.json --format json").out)
    assert finding["severity"] == "information"
    splat_ls("check --baseline accepted.json --update-baseline")
    assert splat_ls("check --baseline accepted.json").status == 0


def test_a_fingerprint_stays_with_the_error_on_the_same_line(splat_ls):
    splat_ls.write({"main.tf": DECLARATIONS + BESIDE_AN_ERROR})
    (alone,) = json.loads(splat_ls("check --level error --format gitlab").out)
    information, error = json.loads(splat_ls("check --format gitlab").out)
    assert alone["fingerprint"] == error["fingerprint"] != information["fingerprint"]


def test_the_repair_of_an_error_comes_first_in_the_menu_of_the_line(tmp_path):
    file = Editor(tmp_path).open("main.tf", DECLARATIONS + BESIDE_AN_ERROR)
    first, *_ = file.actions(len(DECLARATIONS))
    assert first["title"] == "Use `values(terraform_data.web)[*].id`"
