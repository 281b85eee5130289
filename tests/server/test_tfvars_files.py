"""An editor underlines the mistakes in a tfvars file, and offers their corrections."""

import pytest

from tests.support.editor import Editor
from tests.support.folders import write

MODULE = 'variable "services" {\n  type = map(object({ image = string, replicas = optional(number, 1) }))\n}\n'
HCL = 'services = {\n  "🚀" = { image = "web", replica = 3 }\n}\n'
JSON = '{"services": {"🚀": {"image": "web", "replica": 3}}}'
CORRECT = "Use `replicas`"


@pytest.mark.parametrize(
    ("name", "text", "key", "titles"),
    [
        ("envs/prod.tfvars", HCL, "replica", [CORRECT, "Ignore `ignored-attribute` on this line"]),
        ("terraform.tfvars.json", JSON, '"replica"', [CORRECT]),
    ],
)
def test_each_action_removes_the_finding(tmp_path, name, text, key, titles):
    write(tmp_path, {"main.tf": MODULE, name: text})
    file = Editor(tmp_path).open(name, text, "terraform-vars")
    (finding,) = file.findings
    assert text[file.span(finding["range"])] == key
    assert finding["message"] == "`var.services[…]` has no such attribute, so it's ignored: use `replicas`"

    actions = file.actions(text.index("replica"))
    assert [action["title"] for action in actions] == titles
    texts = [file.after(action) for action in actions]
    assert texts[0] == text.replace("replica", "replicas")
    for changed in texts:
        file.edit((0, len(file.text), changed))
        assert file.codes == []


def test_a_closed_file_follows_the_type(tmp_path):
    write(tmp_path, {"main.tf": MODULE, "envs/prod.tfvars": HCL})
    editor = Editor(tmp_path)
    main = editor.open("main.tf", MODULE)
    assert editor.codes("envs/prod.tfvars") == ["ignored-attribute"]
    main.replace("replicas", "replica")
    assert editor.codes("envs/prod.tfvars") == []
    main.replace("replica", "copies")
    assert editor.codes("envs/prod.tfvars") == ["ignored-attribute"]
    main.close()
    assert editor.codes("envs/prod.tfvars") == []


def test_a_finding_in_the_module_links_to_the_value(tmp_path):
    module = 'variable "zones" {}\noutput "zone" { value = var.zones[1] }\n'
    write(tmp_path, {"main.tf": module, "envs/prod.tfvars": '\nzones = ["a"]\n'})
    (finding,) = Editor(tmp_path).open("main.tf", module).findings
    note = finding["relatedInformation"][-1]
    assert note["message"] == "`var.zones` is set here"
    assert note["location"]["uri"].endswith("envs/prod.tfvars")
    assert note["location"]["range"]["start"] == {"line": 1, "character": 0}


def test_a_default_starts_to_count_when_another_environment_sets_it(tmp_path):
    module = 'variable "stage" {}\nvariable "host" { default = null }\noutput "url" { value = "//${var.host}" }\n'
    write(tmp_path, {"main.tf": module, "dev.tfvars": "stage = 1\n", "a.tfvars": "stage = 2\n"})
    editor = Editor(tmp_path)
    dev = editor.open("dev.tfvars", "stage = 1\n", "terraform-vars")
    assert editor.codes("main.tf") == []
    dev.replace("\n", '\nhost = "a"\n')
    assert editor.codes("main.tf") == ["fails-by-default"]
    dev.replace('host = "a"', "")
    assert editor.codes("main.tf") == []


@pytest.mark.parametrize(("name", "text"), [("prod.tfvars", HCL), ("prod.json", JSON)])
def test_a_listed_file_outside_the_module_is_checked_for_each_open_module(tmp_path, name, text):
    other = MODULE.replace("image = string, replicas", "replica")
    settings = f'var-files = ["../envs/{name}"]'
    write(tmp_path, {"app/main.tf": MODULE, "db/main.tf": other, f"envs/{name}": text, ".splat-ls.toml": settings})
    editor = Editor(tmp_path)
    app = editor.open("app/main.tf", MODULE)
    (finding,) = editor.findings[(tmp_path / "envs" / name).as_uri()]
    assert finding["relatedInformation"][0]["location"]["uri"] == app.uri

    db = editor.open("db/main.tf", other)
    assert editor.codes(f"envs/{name}") == ["ignored-attribute", "ignored-attribute"]
    db.replace("replica", "image = string, replicas")
    assert editor.codes(f"envs/{name}") == ["ignored-attribute"]
    app.close()
    db.close()
    assert editor.codes(f"envs/{name}") == []


def test_an_override_that_does_not_parse_may_change_the_type(tmp_path):
    write(tmp_path, {"main.tf": MODULE, "prod.tfvars": HCL})
    editor = Editor(tmp_path)
    override = editor.open("override.tf.json", "{}")
    assert editor.codes("prod.tfvars") == ["ignored-attribute"]
    override.replace("}", "")
    assert editor.codes("prod.tfvars") == []


def test_an_excluded_file_has_no_findings(tmp_path):
    write(tmp_path, {"main.tf": MODULE, "terraform.tfvars": HCL, ".splat-ls.toml": 'exclude = ["*.tfvars"]'})
    assert Editor(tmp_path).open("terraform.tfvars", HCL, "terraform-vars").codes == []


@pytest.mark.parametrize(
    ("name", "text"), [("terraform.tfvars", "servcies = {}\n"), ("terraform.tfvars.json", '{"servcies": {}}')]
)
def test_a_misspelled_variable_is_corrected(tmp_path, name, text):
    write(tmp_path, {"main.tf": MODULE, name: text})
    file = Editor(tmp_path).open(name, text, "terraform-vars")
    fix, *_ = file.actions(text.index("servcies"))
    assert fix["title"] == "Use `services`"
    assert file.after(fix) == text.replace("servcies", "services")


@pytest.mark.parametrize("code", ['variable "servcies" {}', 'variable "servcies {}'])
def test_a_misspelled_variable_follows_a_file_without_variables(tmp_path, code):
    write(tmp_path, {"main.tf": MODULE, "terraform.tfvars": "servcies = {}\n"})
    editor = Editor(tmp_path)
    other = editor.open("other.tf", "locals {}\n")
    assert editor.codes("terraform.tfvars") == ["ignored-attribute"]
    other.replace("locals {}", code)
    assert editor.codes("terraform.tfvars") == []
    other.replace(code, "locals {}")
    assert editor.codes("terraform.tfvars") == ["ignored-attribute"]


def test_a_typo_does_not_depend_on_other_modules(tmp_path):
    write(tmp_path, {"a/main.tf": 'variable "mysql_version" {}\n', "a/terraform.tfvars": "mssql_version = 1\n"})
    write(tmp_path, {"b/main.tf": 'variable "mssql_version" {}\n'})
    values = Editor(tmp_path).open("a/terraform.tfvars", "mssql_version = 1\n", "terraform-vars")
    assert values.codes == ["ignored-attribute"]
