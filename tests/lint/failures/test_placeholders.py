"""Text that a tool replaces before the plan."""

import pytest


@pytest.mark.parametrize(
    ("argument", "status"),
    [
        ('input = tonumber("<SIZE>")', 0),
        ("input = tonumber(local.size)", 0),
        ('input = "__ENABLED__" ? 1 : 0', 0),
        ('input = range("{{ size }}")', 0),
        ('input = jsondecode("<%= subnets %>")[*].id', 0),
        (r'input = jsondecode("{\"size\": <%= size %>}")', 0),
        ('count = "<SIZE>"', 0),
        ('count = "three"', 1),
        (r'input = jsondecode("{\"op\": \"replace\",}")', 1),
        ('input = tonumber("three")', 1),
        ('input = tonumber("")', 1),
        ('input = jsondecode("{size: 3}")', 1),
        ('input = "your-" + path.module', 1),
        ('input = keys("<TAGS>")', 1),
    ],
)
def test_a_placeholder_stands_for_any_text(splat_ls, argument, status):
    splat_ls.write({"main.tf": f'locals {{ size = "<SIZE>" }}\nresource "terraform_data" "a" {{\n  {argument}\n}}\n'})
    assert splat_ls("check").status == status


def test_explain_agrees_with_check(splat_ls):
    out = splat_ls("""explain '[for n in ["<SIZE>"] : tonumber(n)]'""").out
    assert "Error" not in out
    assert "Type" in out
