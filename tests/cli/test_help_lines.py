"""A terminal has no menu that applies a fix, so the code on a `help:` line can be pasted."""

import json
import re

import pytest

from tests.support.editor import Editor

SECRET = "hunter2" * 15
OPTIONS = "aws_acm_certificate.site.domain_validation_options"
CERTIFICATE = f'resource "aws_acm_certificate" "site" {{}}\nlocals {{ a = {OPTIONS}[0].resource_record_value }}\n'


def help_lines(splat_ls, files):
    splat_ls.write(files)
    return re.findall("= help: (.*)", splat_ls("check").out)


def test_the_whole_replacement_is_printed(splat_ls):
    first, *_ = help_lines(splat_ls, {"main.tf": CERTIFICATE})
    assert first == f"Use `one({OPTIONS}[*].resource_record_value)` (if it has one element)"


def test_titles_stay_short(splat_ls):
    splat_ls.write({"main.tf": CERTIFICATE})
    (finding,) = json.loads(splat_ls("check --format json").out)
    action, *_ = Editor(splat_ls.folder).open("main.tf", CERTIFICATE).actions(CERTIFICATE.index("[0]"))
    title = "Use `one(…[*].resource_record_value)` (if it has one element)"
    assert finding["fix"]["message"] == title
    assert action["title"] == title


@pytest.mark.parametrize(("length", "code"), [(230, "var.{}[*].id"), (231, "…[*].id")])
def test_more_than_240_characters_are_shortened(splat_ls, length, code):
    name = "a" * length
    assert help_lines(splat_ls, {"main.tf": f"locals {{ a = var.{name}.*.id }}\n"}) == [f"Use `{code.format(name)}`"]


@pytest.mark.parametrize("secret", [f'"{SECRET}"', f"<<EOT\n{SECRET}\nEOT\n"], ids=["string", "heredoc"])
def test_long_code_of_several_lines_is_not_repeated(splat_ls, secret):
    main = f"locals {{\n  a = sensitive([\n    {{ id = {secret} }},\n  ]).*.id\n}}\n"
    (printed,) = help_lines(splat_ls, {"main.tf": main})
    assert SECRET not in printed


def test_long_strings_in_a_called_module_are_not_repeated(splat_ls):
    child = f"""variable "users" {{}}
locals {{ ids = merge(var.users, sensitive({{ admin = {{ id = "{SECRET}" }} }}))[*].id }}
"""
    main = 'module "child" {\n  source = "./child"\n  users = { ann = { id = "1" } }\n}\n'
    splat_ls.write({"main.tf": main, "child/main.tf": child})
    assert "There, use `values(…)[*].id`" in splat_ls("check main.tf").out


def test_the_replacement_in_a_called_module_is_whole_too(splat_ls):
    name = "a" * 100
    child = f"""variable "on" {{ default = true }}
resource "terraform_data" "{name}" {{ count = var.on ? 1 : 0 }}
output "id" {{ value = terraform_data.{name}[0].id }}
"""
    main = 'module "child" {\n  source = "./child"\n  on = false\n}\n'
    printed = help_lines(splat_ls, {"main.tf": main, "child/main.tf": child})
    assert printed == [f"There, use `one(terraform_data.{name}[*].id)` (null while off)"]
    (finding,) = Editor(splat_ls.folder).open("main.tf", main).findings
    assert "There, use `one(…[*].id)` (null while off)" in [note["message"] for note in finding["relatedInformation"]]
