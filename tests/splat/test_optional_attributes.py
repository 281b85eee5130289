"""The hover of `rules[*].redirect[*].host` warns that a list can't mix `[]` with `["a"]`."""

import pytest

from tests.support.editor import Editor
from tests.support.findings import check
from tests.support.folders import write
from tests.support.terraform import json_values

CAVEAT = "Fails if only some elements have `redirect`"
RULE = "object({ redirect = optional(object({ host = string })) })"
HOSTS = "var.rules[*].redirect[*].host"
SOME = 'rules = [{}, { redirect = { host = "a" } }]\n'
WARNED = [
    (f"list({RULE})", HOSTS),
    (f"set({RULE})", HOSTS),
    (f"list({RULE})", f"flatten({HOSTS})"),
    ("list(object({ redirect = optional(string) }))", "var.rules[*].redirect[*]"),
]
NOT_WARNED = [
    (f"tuple([{RULE}, {RULE}])", HOSTS),
    ('list(object({ redirect = optional(object({ host = string }), { host = "b" }) }))', HOSTS),
    (f"list({RULE})", f"try({HOSTS}, [])"),
    (f"list({RULE})", f"can({HOSTS})"),
    (f"list({RULE})", "[for rule in var.rules : rule.redirect[*].host]"),
]
NESTED = "list(object({ redirect = optional(object({ tls = optional(object({ cert = string })) })) }))"
CERTS = "var.rules[*].redirect[*].tls[*].cert"
WITH_TLS = '{ redirect = { tls = { cert = "a" } } }'
TLS_IN_SOME = f"[{WITH_TLS}, {{ redirect = {{}} }}]"
FAILING = [
    (f"[{WITH_TLS}, {{}}]", CERTS, "only some elements have `redirect`, so "),
    (TLS_IN_SOME, CERTS, "only some elements have `tls`, so "),
    (TLS_IN_SOME, "var.rules[*].redirect.tls[*]", "only some elements have `redirect.tls`, so "),
    (f"[{WITH_TLS}, null]", "var.rules[*][*].redirect", ""),
]
"""For a variable of the type `NESTED`: its value, a splat that fails, and the reason in the message."""


def variable(type_):
    return f'variable "rules" {{ type = {type_} }}\n'


def hover_and_codes(folder, type_, code):
    file = Editor(folder).open("main.tf", f'{variable(type_)}output "a" {{ value = {code} }}\n')
    return file.ask("hover", file.text.index("*"))["contents"]["value"], file.codes


@pytest.mark.parametrize(("type_", "code"), WARNED)
def test_the_hover_warns_without_a_finding(tmp_path, type_, code):
    hover, codes = hover_and_codes(tmp_path, type_, code)
    assert hover.partition("\n")[0].endswith(f". {CAVEAT}")
    assert codes == []


@pytest.mark.parametrize(("type_", "code"), NOT_WARNED)
def test_code_that_works_gets_no_warning(tmp_path, type_, code):
    hover, _ = hover_and_codes(tmp_path, type_, code)
    assert "Fails" not in hover


def test_a_required_attribute_gets_no_warning(tmp_path):
    hover, _ = hover_and_codes(tmp_path, "list(object({ redirect = object({ host = string }) }))", HOSTS)
    assert "Fails" not in hover


@pytest.mark.parametrize("path", ["terraform.tfvars", "prod.tfvars"])
def test_a_real_failure_replaces_the_warning(tmp_path, path):
    write(tmp_path, {"dev.tfvars": 'name = "a"\n', "name.tf": 'variable "name" {}\n', path: "rules = [{}]\n"})
    hover, _ = hover_and_codes(tmp_path, f"list({RULE})", HOSTS)
    assert CAVEAT in hover
    write(tmp_path, {path: SOME})
    hover, _ = hover_and_codes(tmp_path, f"list({RULE})", HOSTS)
    assert hover.startswith(f"With `{path}`, only some elements have `redirect`, so the results have different types. ")
    assert CAVEAT not in hover


@pytest.mark.parametrize(("value", "code", "reason"), FAILING)
def test_the_finding_names_what_only_some_elements_have(value, code, reason):
    module = f'{variable(NESTED)}output "a" {{ value = {code} }}\n#- terraform.tfvars\nrules = {value}\n'
    (finding,) = check(module)
    assert finding.message == f"With terraform.tfvars, {reason}the results have different types"


def test_a_source_that_is_null_in_another_iteration_is_not_the_reason():
    sites = f'variable "sites" {{ type = list(object({{ rules = list({RULE}) }})) }}\n'
    loop = 'output "a" { value = [for site in var.sites : site[*].rules[*].redirect[*].host] }\n'
    (finding,) = check(f"{sites}{loop}#- terraform.tfvars\nsites = [null, {{ {SOME.strip()} }}]\n")
    assert "only some elements have `redirect`" in finding.message


def test_the_finding_at_a_call_has_the_reason_too():
    call = f'module "a" {{\n  source = "./child"\n  {SOME}}}\n'
    child = variable(f"list({RULE})") + f'output "a" {{ value = {HOSTS} }}\n'
    (finding,) = check(f"{call}#- child/main.tf\n{child}")
    assert finding.message.endswith("fail: only some elements have `redirect`, so the results have different types")


@pytest.mark.parametrize("path", ["terraform.tfvars", "prod.tfvars"])
def test_a_null_in_a_plan_replaces_the_warning(tmp_path, path):
    write(tmp_path, {"dev.tfvars": "rules = []\n"} if path == "prod.tfvars" else {})
    write(tmp_path, {path: "rules = [{ redirect = {} }]\n"})
    hover, codes = hover_and_codes(tmp_path, NESTED, "var.rules[*].redirect[*].tls.cert")
    assert codes == ["fails-by-default"]
    assert f"With `{path}`" in hover
    assert CAVEAT not in hover


@pytest.mark.engine
@pytest.mark.parametrize(("type_", "code"), WARNED + NOT_WARNED)
def test_the_engine_agrees(tmp_path, type_, code):
    values = 'rules = [{}, { redirect = "a" }]\n' if "optional(string)" in type_ else SOME
    results = json_values(tmp_path, [code], {"main.tf": variable(type_), "terraform.tfvars": values})
    assert (results[code] is None) == ((type_, code) in WARNED)


@pytest.mark.engine
@pytest.mark.parametrize(("value", "code"), [case[:2] for case in FAILING])
def test_the_engine_refuses_the_reported_code(tmp_path, value, code):
    files = {"main.tf": variable(NESTED), "terraform.tfvars": f"rules = {value}\n"}
    assert json_values(tmp_path, [code], files) == {code: None}
