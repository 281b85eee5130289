"""Results are computed once, and again only after an edit that can change them."""

import pytest

from splat_ls.base.span import difference
from splat_ls.hcl.syntax.items import Attribute
from splat_ls.terraform.module.inputs import variables_read
from splat_ls.terraform.module.values import inference_of, value_at
from tests.support.modules import module_of

TEXT = """
variable "size" { default = 1 }
locals { sizes = [1, 2] }
resource "terraform_data" "a" { count = 2 }
resource "terraform_data" "b" { count = 2 }
output "sizes" { value = local.sizes }
"""


def edited(module, old, new):
    tree = module.files["main.tf"].edited(difference(TEXT, TEXT.replace(old, new)))
    return module.edited(lambda: {"main.tf": tree})


@pytest.mark.parametrize(
    ("address", "argument"), [("local.sizes", "value"), ("output.sizes", "value"), ("terraform_data.a", "count")]
)
def test_inference_that_reads_no_variable(address, argument):
    module = module_of(TEXT)
    placed = module.declaration(address).placed(argument)
    inference = inference_of(module, placed)
    assert inference_of(module, placed) is inference
    assert inference_of(module.in_plan, placed) is inference
    assert inference_of(edited(module, "default = 1", "default = 2"), placed) is inference


@pytest.mark.parametrize(
    ("old", "new", "is_same"),
    [("[1, 2]", "[1, /* large */ 2]", True), ("[1, 2]", "[1, 3]", False), ("output", "variable", False)],
)
def test_interface_for_callers(old, new, is_same):
    module = module_of(TEXT)
    assert (edited(module, old, new).database.interface == module.database.interface) is is_same


def test_a_comment_line_in_an_object_is_no_change_for_callers():
    module = module_of(TEXT)
    assert (
        edited(module, "[1, 2]", "{\na = 1\n}").database.interface
        == edited(module, "[1, 2]", "{\n# a\na = 1\n}").database.interface
    )


def test_trial_leaves_an_attribute_with_the_same_text_alone():
    module = module_of(TEXT)
    count = module.declaration("terraform_data.a").placed("count")
    trial = module.with_edit(count, Attribute("count = 3", "count", 8))
    assert value_at(trial, "terraform_data.a").length == 3
    assert value_at(trial, "terraform_data.b").length == 2


@pytest.mark.parametrize(("code", "is_shared"), [("[3]", True), ("[var.size]", False)])
def test_trial_is_only_evaluated_again_if_a_default_matters(code, is_shared):
    module = module_of(TEXT)
    sizes = module.declaration("local.sizes").placed("value")
    reader = module.declaration("output.sizes").placed("value")
    trial = module.with_edit(sizes, Attribute(f"sizes = {code}", "sizes", 8))
    assert (inference_of(trial, reader) is inference_of(trial.in_plan, reader)) is is_shared


def test_trial_reads_the_variables_of_its_edit():
    module = module_of(TEXT)
    output = module.declaration("output.sizes").placed("value")
    assert variables_read(module, output) == set()
    sizes = module.declaration("local.sizes").placed("value")
    trial = module.with_edit(sizes, Attribute("sizes = [var.size]", "sizes", 8))
    assert variables_read(trial, output) == {"var.size"}
    assert variables_read(module, output) == set()
