"""An argument that a syntax error has displaced may still count, and valid code isn't taken for broken."""

import pytest

VARIABLE = 'variable "pw" {\n  type = list(string)\n}\n'


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": VARIABLE + "sensitive = true\n"},
        {"main.tf": VARIABLE, "override.tf": 'variable "pw" {\n  description = "a" sensitive = true\n}\n'},
        {"main.tf": VARIABLE, "other.tf": VARIABLE.replace("}", "  sensitive: true\n}")},
    ],
)
def test_a_variable_that_may_be_sensitive_is(splat_ls, files):
    splat_ls.write({"main.tf": VARIABLE, "terraform.tfvars": 'pw = ["hunter2"]\n'})
    assert "hunter2" in splat_ls("explain var.pw[*]").out
    splat_ls.write(files)
    assert "hunter2" not in splat_ls("explain var.pw[*]").out


@pytest.mark.parametrize("body", ['input = "a" count = 2\n}', 'input = "a"\n}\ncount = 2'])
def test_a_block_that_may_have_count_keeps_its_index(splat_ls, body):
    reader = 'output "o" { value = terraform_data.a[0].id }\n'
    splat_ls.write({"main.tf": f'resource "terraform_data" "a" {{\n{body}\n', "outputs.tf": reader})
    splat_ls("fix --unsafe")
    assert splat_ls.read("outputs.tf") == reader


def test_an_unclosed_override_fails_the_check(splat_ls):
    splat_ls.write({"main.tf": VARIABLE, "override.tf": 'variable "pw" {\n'})
    ran = splat_ls("check")
    assert (ran.status, ran.err) == (2, "error: override.tf:1: This block isn't closed\n")


def test_the_data_source_of_a_check_need_not_be_indented(splat_ls):
    splat_ls.write({"main.tf": 'check "a" {\ndata "http" "b" {\nurl = "c"\n}\n}\n'})
    assert splat_ls("check").err == ""
