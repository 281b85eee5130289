"""The engine judges the automatic fixes of the snippets that need no provider: what has no finding left must plan."""

import re
from pathlib import Path

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.lint.fixes.fix import Applicability, compatible
from tests.support.findings import files_of, findings_of
from tests.support.snippets import DECLARATIONS, paragraphs
from tests.support.terraform import failing_plans, outputs, plan_errors, write

INPUTS = {
    "on": "true",
    "size": "1",
    "name": '"eu"',
    "names": '["us", "eu"]',
    "ports": "[80, 443]",
    "zones": '["a", "b"]',
    "tags": '{ eu = "a" }',
    "host": '{ name = "a", port = 80 }',
    "hosts": '[{ name = "a", port = 80, nics = [{ ip = "a" }] }, { name = "b", port = 81, nics = [{ ip = "b" }] }]',
    "teams": '[{ name = "a", users = ["b", "c"], zones = ["a"] }]',
    "sites": '{ eu = { name = "a", ips = ["b"], tags = { a = "b" } } }',
}
"""Defaults for the variables in `declarations.tf`, so that a plan needs no input."""

NOT_PLANNED = re.compile(
    r"aws_|azurerm_|google_|other_|random_|provider|provisioner|action|import|module|var\.any|\benabled"
    r"|file\(|output .*\n +type"  # There are no files, and only Terraform has typed outputs.
)
FAIL_ANYWAY = (
    'count = "${var.create}"',  # Only Terraform 0.11 took a bool.
    "ids = toset(var.hosts[*].name)",  # `[0]` of a set becomes `one`, which needs a single host.
    'cidrsubnets("10.0.0.0/8", var.ports',  # Ports aren't numbers of bits.
    "var.on ? toset([]) : toset(var.names)",  # There are no instances.
    ")[var.size]",  # The index is too high.
    "element(values(var.v)[*].id, 0)",  # The default `{}` is a placeholder.
)
"""Parts of the snippets that fail with these inputs, for a reason that no finding claims to repair."""

AUTOMATIC = (Applicability.UNSAFE, Applicability.UPDATE)


def with_inputs():
    """Returns the declarations that both engines can plan without a provider."""
    text = re.sub(r'resource "terraform_data" "enabled" {.*', "", DECLARATIONS, flags=re.DOTALL)
    text = text.replace('variable "any" {}', "")
    for name, value in INPUTS.items():
        text = re.sub(rf'(variable "{name}" {{)(.*)}}', rf"\1\n\2\ndefault = {value}\n}}", text)
    return text


def findings(text):
    return [finding for _, finding in findings_of({"declarations.tf": DECLARATIONS, **files_of(text)})]


def needs_input(text):
    return text.count('variable "') > text.count("default")


def fixed_snippets():
    """Yields the name and new text of each snippet in which automatic fixes leave no finding."""
    for path in sorted(Path(__file__).parents[1].glob("*/rules/cases/*.hcl")):
        if path.name == "broken.hcl":
            continue  # These have other mistakes on purpose.
        for number, case in enumerate(paragraphs(path)):
            text = "".join(f"{line}\n" for line in case.split("\n") if not line.startswith(("#>", "###")))
            if NOT_PLANNED.search(text) or "#- " in text or needs_input(text):
                continue
            first_fixes = [finding.fixes[0] for finding in findings(text) if finding.fixes]
            fixes = [fix for fix in first_fixes if fix.applicability in AUTOMATIC]
            fixed = apply_edits(text, compatible(fixes))
            if fixes and not findings(fixed):
                yield f"{path.parts[-4]}-{path.stem}-{number}", fixed


@pytest.mark.engine
def test_fixed_snippets_plan(tmp_path):
    snippets = dict(fixed_snippets())
    assert len(snippets) > 50
    for name, text in snippets.items():
        write(tmp_path / name, {"declarations.tf": with_inputs(), "main.tf": text})
    failing = failing_plans(tmp_path, list(snippets))
    expected = {text for text in snippets.values() if any(part in text for part in FAIL_ANYWAY)}
    assert {snippets[name] for name in failing} == expected


@pytest.mark.engine
def test_a_list_as_a_command_plans_but_only_its_fix_applies(tmp_path):
    text = """
resource "terraform_data" "step" {
  count = 3
  input = "true"
}
resource "terraform_data" "this" {
  count = 3
  provisioner "local-exec" { command = terraform_data.step[*].input }
}
"""
    (finding,) = findings(text)
    write(tmp_path, {"broken/main.tf": text, "fixed/main.tf": apply_edits(text, finding.best_fix.edits)})
    assert plan_errors(tmp_path / "broken") == []
    with pytest.raises(AssertionError, match="string required"):
        outputs(tmp_path / "broken")
    assert outputs(tmp_path / "fixed") == {}


@pytest.mark.engine
def test_the_attribute_that_a_whole_resource_needs_plans(tmp_path):
    text = 'output "name" { value = "subnet-${terraform_data.single}" }\n'
    (finding,) = findings(text)
    (fix,) = finding.menu
    for name, code in (("broken", text), ("fixed", apply_edits(text, fix.edits))):
        write(tmp_path / name, {"declarations.tf": with_inputs(), "main.tf": code})
    assert list(failing_plans(tmp_path, ["broken", "fixed"])) == ["broken"]


@pytest.mark.engine
def test_an_output_of_an_optional_block_gives_its_caller_one_string_or_null(tmp_path):
    text = """
variable "create" { default = false }
resource "terraform_data" "bucket" { count = var.create ? 1 : 0 }
output "arn" { value = "arn:aws:s3:::${terraform_data.bucket[*].id}" }
"""
    (finding,) = findings(text)
    caller = """
module "off" { source = "./bucket" }
module "on" {
  source = "./bucket"
  create = true
}
output "is_null" { value = module.off.arn == null }
output "is_arn" { value = startswith(module.on.arn, "arn:aws:s3:::") }
"""
    write(tmp_path, {"bucket/main.tf": apply_edits(text, finding.advice.edits), "main.tf": caller})
    assert outputs(tmp_path) == {"is_null": True, "is_arn": True}
