import pytest

from splat_ls.terraform.semantic.context import AttributeContext
from splat_ls.terraform.semantic.readers import affected_attributes
from tests.support.modules import module_of


def affected(text, passes_on=lambda _: True):
    """Returns the names of the attributes that are checked again after a fix for the first one."""
    module = module_of(text)
    first = AttributeContext(module, next(module.files["main.tf"].sections[0].attributes()))
    return [placed.attribute.name for placed in affected_attributes(first, passes_on)]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("locals {\na = 1\nb = local.a\nc = [local.a, local.b]\nd = var.a\n}", ["b", "c"]),
        ("locals {\nfor_each = 1\nb = 2\n}", []),
        ("locals {\na = local.b\nb = local.a\n}", ["b"]),
        ('locals { a = {} }\nresource "x" "a" {\nfor_each = local.a\nname = each.key\n}', ["for_each", "name"]),
        ('resource "x" "a" {\nfor_each = {}\nname = each.key\n}\nlocals { b = x.a }', ["name", "b"]),
        ('resource "x" "a" {\nsize = 1\nname = "a"\n}\nlocals { b = x.a }', []),
        ('resource "terraform_data" "a" { input = 1 }\nlocals { b = terraform_data.a }', ["b"]),
    ],
)
def test_affected_attributes(text, names):
    assert affected(text) == names


def test_reader_that_passes_nothing_on():
    assert affected("locals {\na = 1\nb = local.a\nc = local.b\n}", passes_on=lambda _: False) == ["b"]
