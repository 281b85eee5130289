"""JSON as HCL's specification reads it."""

import json

import pytest

from splat_ls.terraform.module.locations import locate
from splat_ls.terraform.module.values import value_at
from tests.support.modules import module_of


@pytest.mark.parametrize("text", ["1.20", "${a}", "$${a}", "%{", "a\f\\n\n"])
def test_the_strings_of_defaults_and_tfvars_are_text(text):
    variables = json.dumps({"variable": {"a": {"default": text}, "b": {}}})
    module = module_of({"a.tf.json": variables, "terraform.tfvars.json": json.dumps({"b": text})}).in_plan
    assert (value_at(module, "var.a").data, value_at(module, "var.b").data) == (text, text)


def test_keys_can_repeat():
    module = module_of({"a.tf.json": '{"locals": {"a": 1, "//": "note"}, "locals": {"b": 2}}'})
    assert module.addresses == {"local.a", "local.b"}


def test_declaration_is_located_at_its_key():
    text = '{"variable": {"last": {}}, "output": {"first": {"value": "last"}, "last": {"value": 2}}}'
    _, span = locate(module_of({"main.tf.json": text}), "output.last")
    assert text[span.start :] == '"last": {"value": 2}}}'
