"""When the values in tfvars files count as the defaults."""

import pytest

from tests.support.findings import check, codes

MODE = """variable "mode" {
  validation {
    condition     = %s
    error_message = "Use a or b."
  }
}
resource "terraform_data" "b" { count = var.mode == "b" ? 1 : 0 }
output "id" { value = var.mode == "a" ? "" : terraform_data.b[0].id }
#- terraform.tfvars
mode = "fill this in before the first run"
"""


@pytest.mark.parametrize("condition", ['contains(["a", "b"], var.mode)', 'can(regex("^(a|b)$", var.mode))'])
def test_placeholder_in_tfvars_is_no_default(condition):
    assert codes(MODE % condition) == []


def test_message_names_the_tfvars_file():
    (finding,) = check(MODE % 'var.mode != ""')
    assert finding.message == "With terraform.tfvars, `terraform_data.b` is empty"


def test_empty_list_only_counts_if_tfvars_set_it():
    text = """variable "zones" { default = [] }
resource "terraform_data" "a" { count = length(var.zones) }
output "id" { value = terraform_data.a[0].id }
"""
    assert codes(text) == []
    assert codes(f"{text}#- terraform.tfvars\nzones = []\n") == ["fails-by-default"]


def test_text_that_may_pass_a_regex_is_a_value():
    module = MODE % 'can(regex("^[a-z ]+$", var.mode))'
    assert codes(module.replace("fill this in before the first run", "some mode")) == ["fails-by-default"]
