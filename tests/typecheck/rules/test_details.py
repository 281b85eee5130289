"""A finding that has a condition but no advice says what goes wrong."""

import json

import pytest

from tests.support.editor import Editor
from tests.support.findings import check
from tests.support.terraform import plan_errors, write

MODULE = """\
variable "on" { default = false }
resource "terraform_data" "nat" { count = var.on ? 1 : 0 }
locals {
  alias = terraform_data.nat
  id    = one(terraform_data.nat[*].id)
  ids   = terraform_data.nat[*].id
}
"""
CONDITION = "Fails when `var.on` is false"
NO_INSTANCES = f"{CONDITION}: `terraform_data.nat` has no instances"


def output(code):
    return f'output "a" {{ value = {code} }}\n'


def resource(for_each, code):
    return f'resource "terraform_data" "a" {{\n  for_each = {for_each}\n  input = {code}\n}}\n'


FAILURES = [
    (output("upper(terraform_data.nat[0].id)"), NO_INSTANCES, "Invalid index"),
    (output("upper(local.alias[0].id)"), NO_INSTANCES, "Invalid index"),
    (output('"id-${local.id}"'), f"{CONDITION}: `local.id` is null", "The expression result is null"),
    (output("upper(local.ids[0])"), f"{CONDITION}: `local.ids` is empty", "Invalid index"),
    (output('[["a"], local.ids][*][0]'), f"{CONDITION}: the element `[1]` is empty", "Invalid index"),
    (
        resource('{ a = "x", b = local.id }', '"id-${each.value}"'),
        f'{CONDITION}: `each.value` is null (in the instance `"b"`)',
        "The expression result is null",
    ),
]
"""Code that gets no advice, its message, and words of the engine's error."""


@pytest.mark.parametrize(("code", "message"), [row[:2] for row in FAILURES])
def test_the_message_says_what_goes_wrong(code, message):
    (finding,) = check(MODULE + code)
    assert finding.full_message == message


@pytest.mark.engine
@pytest.mark.parametrize(("code", "words"), [(code, words) for code, _, words in FAILURES])
def test_the_engine_fails_for_that_reason(tmp_path, code, words):
    write(tmp_path, {"main.tf": MODULE + code})
    (error,) = plan_errors(tmp_path)
    assert words in f"{error['summary']}: {error['detail']}"


def test_advice_takes_the_place_of_the_detail(splat_ls):
    splat_ls.write({"main.tf": MODULE + output("terraform_data.nat[0].id")})
    assert (
        f"{CONDITION}: use `one(terraform_data.nat[*].id)` (null while off)\n" in splat_ls("check --format concise").out
    )
    assert f"{CONDITION}\n" in splat_ls("check").out


def test_each_underline_has_its_own_message(tmp_path):
    uses = 'locals {\n  a = terraform_data.nat[0].id\n  b = "id-${terraform_data.nat[0].id}"\n}\n'
    file = Editor(tmp_path).open("main.tf", MODULE + uses)
    messages = [finding["message"] for finding in file.findings]
    assert messages == [f"{CONDITION}: use `one(terraform_data.nat[*].id)` (null while off)", NO_INSTANCES]


def test_a_switch_that_is_on_by_default():
    (finding,) = check(MODULE.replace("false", "true") + output("upper(local.alias[0].id)"))
    assert (finding.code, finding.full_message) == ("fails-when-off", NO_INSTANCES)


def messages_with(splat_ls, module, dev, prod):
    splat_ls.write({"main.tf": module, "dev.tfvars": f"{dev}\n", "prod.tfvars": f"{prod}\n"})
    return [finding["message"] for finding in json.loads(splat_ls("check --format json").out)]


def test_the_condition_is_not_repeated(splat_ls):
    module = 'variable "zones" {}\n' + output("upper(var.zones[0])")
    messages = messages_with(splat_ls, module, dev="zones = []", prod='zones = ["a"]')
    assert messages == ["With dev.tfvars, this fails because `var.zones` is empty"]


def test_the_detail_does_not_blame_each_element_for_one(splat_ls):
    # The message can't name the element, because its position may depend on the tfvars file.
    messages = messages_with(splat_ls, MODULE + output('[["a"], local.ids][*][0]'), dev="on = false", prod="on = true")
    assert messages == ["With dev.tfvars, this fails because `var.on` is false: an element is empty"]


def test_each_element_is_blamed_if_only_an_enclosing_loop_has_a_working_iteration():
    (finding,) = check(output('[for ids in [["a"], []] : [ids, ids][*][0]]'))
    assert finding.full_message == "Each element is empty"


def test_the_detail_does_not_replace_a_reason(splat_ls):
    module = 'variable "name" { type = string }\n' + output('upper(try(var.name, "x"))')
    messages = messages_with(splat_ls, module, dev="name = null", prod='name = "a"')
    reason = "`try` only falls back for a missing value, not for null"
    assert messages == [f"With dev.tfvars, this fails because `var.name` is null: {reason}"]


def test_environments_with_the_same_detail_keep_it(splat_ls):
    messages = messages_with(splat_ls, MODULE + output("upper(local.ids[0])"), dev="on = false", prod="on = false")
    assert messages == ["With dev.tfvars and prod.tfvars, this fails because `var.on` is false: `local.ids` is empty"]


def test_environments_with_different_details_share_a_finding_without_one(splat_ls):
    # In dev, the element is too short for `[0]`. In prod, the element is an object, which has no positions.
    module = 'variable "zones" {}\n' + output("[var.zones][*][0]")
    messages = messages_with(splat_ls, module, dev="zones = []", prod="zones = {}")
    assert messages == ["With dev.tfvars and prod.tfvars, this fails because `var.zones` is empty"]
