"""If a splat or `x[0].a` itself fails with the defaults, its hover says so."""

import pytest

from tests.support.editor import Editor
from tests.support.folders import write

MODULE = """
variable "on" { default = false }
variable "disks" {
  type    = list(object({ size = number }))
  default = null
}
variable "ports" {
  type    = list(object({ number = number, tls = optional(object({ cert = string })) }))
  default = [{ number = 80 }, { number = 443, tls = { cert = "site" } }]
}
resource "terraform_data" "lamp" { count = var.on ? 1 : 0 }
"""
FAILING = ["terraform_data.lamp[0].$0id", "terraform_data.lamp.$0*.id[0]", "var.ports[$0*].tls.cert"]


def hover_and_findings(folder, marked, options=None):
    text = f'output "a" {{ value = {marked} }}\n{MODULE}'
    file = Editor(folder, options=options).open("main.tf", text.replace("$0", ""))
    hover = file.ask("hover", text.index("$0"))
    return hover["contents"]["value"] if hover else "", file.findings


@pytest.mark.parametrize("marked", [*FAILING, "var.disks[$0*].size"])
def test_the_hover_agrees_with_the_finding(tmp_path, marked):
    hover, findings = hover_and_findings(tmp_path, marked)
    (message,) = [finding["message"] for finding in findings if not finding["code"].startswith("legacy")]
    assert hover.count(message.partition(": use ")[0]) == 1


@pytest.mark.parametrize(
    "marked",
    [
        "element(terraform_data.lamp[$0*].id, 0)",
        'var.on ? terraform_data.lamp[0].$0id : ""',
        "[try(terraform_data.lamp[0].$0id, null), terraform_data.lamp[0].id]",
        "[var.ports[$0*].number, terraform_data.lamp[0].id]",
    ],
)
def test_code_that_works_is_not_said_to_fail(tmp_path, marked):
    hover, _ = hover_and_findings(tmp_path, marked)
    assert "Fails" not in hover


def test_a_file_name_is_quoted(tmp_path):
    write(tmp_path, {"__dev__.auto.tfvars": "on = false"})
    hover, _ = hover_and_findings(tmp_path, FAILING[0])
    assert hover.startswith("With `__dev__.auto.tfvars`, this fails")


def test_a_later_environment_counts_too(tmp_path):
    write(tmp_path, {"envs/prod.tfvars": "on = true", "envs/test.tfvars": "on = false"})
    hover, _ = hover_and_findings(tmp_path, FAILING[0])
    assert hover.startswith("With `envs/test.tfvars`, this fails")


def test_alone_the_hover_keeps_its_type(tmp_path):
    hover, _ = hover_and_findings(tmp_path, FAILING[0], options={"standalone": True})
    assert hover.startswith("Fails when `var.on` is false: `terraform_data.lamp` has no instances\n\nType: `string`")


@pytest.mark.parametrize("marked", FAILING)
def test_explain_says_it_once(splat_ls, marked):
    splat_ls.write({"main.tf": MODULE})
    output = splat_ls(f"explain '{marked.replace('$0', '')}'").out
    assert output.count("is false") + output.count("is null") == 1
