"""A local may wrap a map in a list for `dynamic` blocks, if they take the map whole or not at all."""

import json

import pytest

from tests.support.editor import Editor
from tests.support.findings import check, codes
from tests.support.folders import with_lowercase_drive, write
from tests.support.terraform import json_values

VARIABLES = """\
variable "optional" {
  type    = map(string)
  default = null
}
variable "required" { type = map(string) }
variable "loose" {
  type    = map(any)
  default = { web = { port = 80 } }
}
variable "job" { type = object({ settings = optional(map(string)) }) }
variable "jobs" { type = list(object({ settings = optional(map(string)) })) }
variable "on" { type = bool }
variable "name" { type = string }
resource "terraform_data" "site" { for_each = var.required }
"""
WHOLE = "variables = environment.value"


def local(splat="var.optional[*]"):
    return f"locals {{\n  wrapped = {splat}\n}}\n"


def block(content=WHOLE, for_each="local.wrapped", resource='"aws_lambda_function" "a"'):
    return f"""\
resource {resource} {{
  dynamic "environment" {{
    for_each = {for_each}
    content {{
      {content}
    }}
  }}
}}
"""


def untyped_block(content):
    """Returns a block whose argument takes any value, so that `content` can't fail because of its type."""
    return block(f"value = {content}", resource='"acme_job" "a"')


@pytest.mark.engine
@pytest.mark.parametrize(("value", "blocks"), [("null", []), ('{ a = "x", b = "y" }', [{"a": "x", "b": "y"}])])
def test_the_engine_gives_one_element_or_none(tmp_path, value, blocks):
    files = {"main.tf": 'variable "optional" { type = map(string) }\n' + local()}
    results = json_values(tmp_path, ["local.wrapped"], {**files, "terraform.tfvars": f"optional = {value}\n"})
    assert json.loads(results["local.wrapped"]) == blocks


@pytest.mark.parametrize(
    "splat",
    [
        "var.optional[*]",
        "(var.optional[*])",
        "var.required[*]",
        "var.job.settings[*]",
        'merge(var.required, { MODE = "fast" })[*]',
    ],
)
def test_any_map_may_be_wrapped(splat):
    assert codes(VARIABLES + local(splat) + block()) == []


@pytest.mark.parametrize(
    "readers",
    [
        block("variables = {}"),
        block('variables = merge(environment["value"], { MODE = "fast" })'),
        block("variables = { for key, text in environment.value : upper(key) => text }"),
        block(for_each="(local.wrapped)"),
        block(for_each="var.on ? local.wrapped : []"),
        block("variables = settings.value", for_each="local.wrapped\n    iterator = settings"),
        block(for_each="local.alias") + "locals { alias = local.wrapped }\n",
        block() + block(resource='"aws_lambda_function" "b"'),
    ],
)
def test_blocks_that_take_the_map_whole_or_not_at_all(readers):
    assert codes(VARIABLES + local() + readers) == []


@pytest.mark.parametrize(
    "readers",
    [
        "",
        'output "a" { value = local.wrapped }\n',
        block() + 'output "a" { value = length(local.wrapped) }\n',
        block() + "locals { first = local.wrapped[0] }\n",
        block() + untyped_block("environment.key"),
        block(for_each="local.wrapped[*]"),
        block(for_each="concat(local.wrapped, [])"),
        block(for_each="var.on ? local.wrapped : {}"),
        block("variables = {}", for_each="local.wrapped[0]"),
        block("variables = environment.value.text"),
        block("variables = { TEXT = environment.value }"),
        untyped_block("environment.value[0]"),
        untyped_block("environment.value[var.name]"),
        untyped_block("(environment.value).text"),
        untyped_block('lookup(environment.value, "text", "")'),
        untyped_block("try(environment.value.text, null)"),
        untyped_block("upper(environment.value)"),
    ],
)
def test_any_other_reader_keeps_the_finding_at_the_local(readers):
    text = local() + VARIABLES + readers
    first, *_ = check(text)
    assert (first.code, text[first.span.start : first.span.end]) == ("map-splat", "var.optional[*]")


@pytest.mark.parametrize("splat", ["terraform_data.site[*]", "var.jobs[*].settings[*]", "var.required.*[0]"])
def test_other_splats_keep_their_finding(splat):
    assert codes(VARIABLES + local(splat) + untyped_block("environment.value")) == ["map-splat"]


def test_a_block_that_only_fails_in_a_plan_keeps_the_finding_at_the_local():
    text = VARIABLES + local("var.loose[*]") + block()
    (finding,) = check(text)
    assert text[finding.span.start : finding.span.end] == "var.loose[*]"


def test_the_legacy_spelling_is_reported():
    assert codes(VARIABLES + local("var.optional.*") + block()) == ["legacy-splat"]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("# outputs\n", 'output "a" { value = local.wrapped[0] }\n'),
        ("for_each = local.wrapped", "for_each = [{}]"),
        ("= environment.value", "= environment.value.text"),
    ],
    ids=["another reader", "no reader", "another content"],
)
def test_the_server_follows_the_readers_in_another_file(tmp_path, old, new):
    write(tmp_path, {"variables.tf": VARIABLES, "locals.tf": local()})
    editor = Editor(with_lowercase_drive(tmp_path))
    file = editor.open("main.tf", block() + "# outputs\n")
    assert editor.codes("locals.tf") == []
    file.replace(old, new)
    assert editor.codes("locals.tf") == ["map-splat"]
    file.replace(new, old)
    assert editor.codes("locals.tf") == []


def test_the_server_follows_a_file_that_comes_and_goes(tmp_path):
    write(tmp_path, {"variables.tf": VARIABLES, "main.tf": block()})
    editor = Editor(tmp_path)
    file = editor.open("locals.tf", local())
    write(tmp_path, {"outputs.tf": 'output "a" { value = local.wrapped }\n'})
    editor.file_changed("outputs.tf")
    assert file.codes == ["map-splat"]
    (tmp_path / "outputs.tf").unlink()
    editor.file_changed("outputs.tf")
    assert file.codes == []
