"""A loop that makes an instance of each attribute of an optional object gets no automatic `[*]`."""

import pytest

from tests.support.terraform import outputs

SOURCES = ["var.site", "try(var.site, [])"]
WORKING_KEYS = ["try(s.name, s)", "s.name if can(s.name)"]


def module_with(source, key):
    code = f"""
variable "site" {{
  type    = object({{ name = string, alias = string }})
  default = null
}}
resource "terraform_data" "a" {{ for_each = toset([for s in {source} : {key}]) }}
output "keys" {{ value = keys(terraform_data.a) }}
"""
    return {"main.tf": code}


@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.parametrize("key", [*WORKING_KEYS, "lower(s.name)"])
def test_the_splat_is_only_automatic_if_the_loop_cannot_work(splat_ls, source, key):
    splat_ls.write(module_with(source, key))
    assert "var.site[*]" in splat_ls("check").out
    splat_ls("fix --unsafe")
    assert ("var.site[*]" in splat_ls.read("main.tf")) is (key not in WORKING_KEYS)


@pytest.mark.engine
@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.parametrize("key", WORKING_KEYS)
def test_the_automatic_fixes_keep_the_instances(splat_ls, monkeypatch, source, key):
    splat_ls.write(module_with(source, key))
    monkeypatch.setenv("TF_VAR_site", '{ name = "a", alias = "b" }')
    before = outputs(splat_ls.folder)
    splat_ls("fix --unsafe")
    assert outputs(splat_ls.folder) == before
