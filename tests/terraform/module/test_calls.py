"""A called module is evaluated with its arguments, once for each distinct set of them."""

from __future__ import annotations

import pytest

from splat_ls.hcl.syntax.items import Attribute
from splat_ls.hcl.value.display import shown
from splat_ls.terraform.module.called_module import called_module
from splat_ls.terraform.module.locations import locate
from splat_ls.terraform.module.values import inference_of, single_output, value_at
from tests.support.modules import module_of

ECHO = """\
variable "a" { default = 0 }
variable "b" { default = 0 }
output "a" { value = var.a }
output "b" { value = var.b }
output "fixed" { value = 7 }
"""


def call(name, *arguments, source="./m"):
    return "\n".join([f'module "{name}" {{', f'source = "{source}"', *arguments, "}\n"])


def in_plan(expression, calls, child=ECHO, others=()):
    files = {"main.tf": f"{calls}locals {{ x = {expression} }}\n", "m/main.tf": child, **dict(others)}
    return shown(value_at(module_of(files).in_plan, "local.x"), 200)


@pytest.mark.parametrize(
    ("first", "second", "is_shared"),
    [
        ("[1, { k = 2 }]", "[1, { k = 1 + 1 }]", True),
        ("[1, { k = 2 }]", "[1, { k = 3 }]", False),
        ("tomap({ k = 1 })", "tomap({ l = 1 })", False),
        ("1", "true", False),
        ("1", "sensitive(1)", False),
    ],
)
def test_calls_share_an_output_if_the_arguments_that_it_reads_are_equal(first, second, is_shared):
    calls = call("p", f"a = {first}", "b = 1") + call("q", f"a = {second}", "b = 2")
    module = module_of({"main.tf": calls, "m/main.tf": ECHO})
    output = module.child("p").declaration("output.a").placed("value")
    assert (
        inference_of(called_module(module, "p"), output) is inference_of(called_module(module, "q"), output)
    ) is is_shared


def test_callers_in_different_modules_share_an_output():
    files = {"main.tf": "".join(call(name, source=f"./{name}") for name in "pqr"), "m/main.tf": ECHO}
    for name, argument in {"p": "a = 1", "q": "a = 1", "r": "a = 2"}.items():
        files[f"{name}/main.tf"] = call("m", argument, source="../m")
    root = module_of(files)
    output = root.child("p").child("m").declaration("output.a").placed("value")
    first, same, other = [inference_of(called_module(root.child(name), "m"), output) for name in "pqr"]
    assert same is first
    assert (first.value.data, other.value.data) == (1, 2)


@pytest.mark.parametrize(
    ("block", "expression"),
    [
        ("locals { l = var.a }", "local.l"),
        ('resource "terraform_data" "r" { count = var.a }', "length(resource.terraform_data.r)"),
        (
            'resource "terraform_data" "r" {\nfor_each = { k = var.a }\ninput = each.value\n}',
            "terraform_data.r.k.input",
        ),
        ("locals {\nbroken = 1 +\n}", "try(var.a, local.broken)"),
        (call("n", "b = var.a"), "module.n.b"),
        (call("n", "for_each = { k = var.a }", "b = each.value"), 'module.n["k"].b'),
    ],
)
def test_an_argument_counts_however_it_reaches_an_output(block, expression):
    child = f'variable "a" {{}}\n{block}\noutput "o" {{ value = {expression} }}\n'
    calls = call("p", "a = 1") + call("q", "a = 2")
    assert in_plan("[module.p.o, module.q.o]", calls, child, {"m/m/main.tf": ECHO}) == "[1, 2]"


def test_two_calls_can_pass_each_other_their_outputs():
    calls = call("p", "a = 1", "b = module.q.a") + call("q", "a = module.p.a")
    assert in_plan("module.p.b", calls) == "1"


def test_repeated_calls_that_read_each_other_keep_their_general_outputs():
    calls = call("p", "count = 1", "b = module.q[0].a") + call("q", "count = 1", "a = module.p[0].a")
    assert in_plan("module.p[0].fixed", calls) == "7"


@pytest.mark.parametrize(
    "files",
    [
        {"main.tf": call("p"), "override.tf": call("p", "a = 1")},
        {"main.tf.json": '{"module": {"p": {"source": "./m", "a": 1}}}'},
    ],
)
def test_a_default_does_not_stand_in_for_an_argument_that_is_not_read(files):
    module = module_of({**files, "m/main.tf": ECHO})
    assert not single_output(module.in_plan, "p", "a").is_wholly_known


def test_an_edit_of_an_argument_reaches_the_called_module():
    module = module_of({"main.tf": call("p", "a = 1"), "m/main.tf": ECHO})
    *_, argument = module.files["main.tf"].sections[0].attributes()
    edited = module.with_edit(argument, Attribute("a = 2", "a", 4))
    assert [value_at(called_module(variant.in_plan, "p"), "output.a").data for variant in (module, edited, module)] == [
        1,
        2,
        1,
    ]


def test_variants_of_a_called_module_have_their_own_values():
    called = called_module(module_of({"main.tf": call("p", "a = 1"), "m/main.tf": ECHO}), "p")
    assert value_at(called, "output.a").data == 1
    assert not value_at(called.with_unknown({"var.a"}), "output.a").is_wholly_known


def test_a_splat_that_passes_through_a_module_is_not_located_there():
    caller = "locals { ids = [{ id = 1 }][*].id }\n" + call("p", "a = local.ids")
    module = module_of({"main.tf": caller, "m/main.tf": ECHO + "locals { ids = [] }\n"})
    assert locate(module, single_output(module.in_plan, "p", "a").provenance) is None


def test_an_inner_call_with_unknown_keys_keeps_its_general_outputs():
    factory = call("n", 'for_each = yamldecode(file("all.yaml"))', "a = 1") + 'output "o" { value = module.n["k"] }\n'
    module = module_of({"main.tf": call("p"), "m/main.tf": factory, "m/m/main.tf": ECHO})
    instance = single_output(module.in_plan, "p", "o")
    assert instance.member("fixed").data == 7
    assert not instance.member("a").is_wholly_known


def test_an_argument_reaches_an_output_past_a_cycle_that_is_never_evaluated():
    child = 'variable "a" {}\nlocals { a = try(var.a, local.a) }\noutput "o" { value = local.a }\n'
    calls = call("p", "a = 1") + call("q", "a = 2")
    assert in_plan("[module.p.o, module.q.o]", calls, child) == "[1, 2]"


@pytest.mark.parametrize("value", ["{ ids = local.ids }", "merge({ ids = local.ids }, var.a)"])
def test_a_splat_inside_an_output_is_located_in_the_module(value):
    child = f'variable "a" {{}}\nlocals {{\nsize = 1\nids = var.a[*].id\n}}\noutput "o" {{ value = {value} }}\n'
    module = module_of({"main.tf": call("p") + "locals { x = module.p.o.ids }\n", "m/main.tf": child})
    path, span = locate(module, value_at(module, "local.x").provenance_within)
    assert (path, child[span.start : span.end]) == ("m/main.tf", "var.a[*].id")


def test_an_output_of_a_remote_module_is_located_at_its_call():
    path, span = locate(module_of(call("p", source="example/remote/any")), "module.p.id")
    assert (path, span.start) == ("main.tf", 0)
