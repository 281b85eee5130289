"""An index that fails after `.*` is a `splat-index`, which no switch for style hides."""

import json

import pytest

TYPE = "type = list(object({ nics = list(object({ ip = string })) }))"
ONE = '[{ nics = [{ ip = "a" }] }]'
TWO = '[{ nics = [{ ip = "a" }] }, { nics = [{ ip = "b" }] }]'
FAILING = "var.hosts.*.nics[0].ip"
ADVICE = "Use `var.hosts[*].nics[0].ip` (for each element)"
NO_STYLE = "--ignore legacy-splat,legacy-splat-index"
TFLINT = "# tflint-ignore: terraform_deprecated_index"


def module(variable, value=FAILING, **tfvars):
    files = {f"{name}.tfvars": f"hosts = {hosts}\n" for name, hosts in tfvars.items()}
    return {**files, "main.tf": f'variable "hosts" {{\n{variable}\n}}\noutput "o" {{\n  value = {value}\n}}\n'}


def findings(splat_ls, options=""):
    """Returns the code and the advice of each finding."""
    found = json.loads(splat_ls(f"check --format json {options}").out)
    return [(finding["code"], finding["fix"] and finding["fix"]["message"]) for finding in found]


def codes(splat_ls, options=""):
    return [code for code, _ in findings(splat_ls, options)]


FAILING_MODULES = {
    "type": module(TYPE),
    "default": module(f"default = {ONE}"),
    "tfvars": module("", terraform=ONE),
    "all environments": module("", dev=ONE, prod=TWO),
    "the first environment fails at the index": module("", dev="[]", prod=ONE),
    "the last environment fails at the index": module("", dev=ONE, prod="[]"),
    "typed environments fail at different steps": module(TYPE, dev="[]", prod=ONE),
}


@pytest.mark.parametrize("options", ["", NO_STYLE, "--select splat-index"])
@pytest.mark.parametrize("name", FAILING_MODULES)
def test_the_finding_and_its_advice(splat_ls, name, options):
    splat_ls.write(FAILING_MODULES[name])
    # An empty list in tfvars is a second mistake, which `fails-by-default` may report.
    assert findings(splat_ls, f"{options} --ignore fails-by-default") == [("splat-index", ADVICE)]


@pytest.mark.parametrize("name", FAILING_MODULES)
def test_fix_leaves_the_code_alone_if_the_rule_is_off(splat_ls, name):
    splat_ls.write(FAILING_MODULES[name])
    splat_ls("fix --unsafe --ignore splat-index")
    assert FAILING in splat_ls.read("main.tf")
    assert "legacy-splat-index" not in codes(splat_ls, "--ignore splat-index")


def test_the_fix_of_a_later_star_leaves_the_code_alone_too(splat_ls):
    value = "var.hosts.*.nics[0].ips.*.v4"
    splat_ls.write(module("default = [{ nics = [{ ips = [{ v4 = 1 }] }] }]", value))
    splat_ls("fix --ignore splat-index")
    assert value in splat_ls.read("main.tf")


@pytest.mark.parametrize(
    ("comment", "expected"),
    [
        (TFLINT, ["splat-index"]),
        ("# splat-ls: ignore[legacy-splat, legacy-splat-index]", ["splat-index"]),
        ("# splat-ls: ignore[splat-index]", []),
    ],
)
def test_ignore_comments(splat_ls, comment, expected):
    splat_ls.write(module(TYPE, f"{FAILING} {comment}"))
    assert codes(splat_ls) == expected


@pytest.mark.parametrize("options", ["", NO_STYLE])
@pytest.mark.parametrize(("dev", "prod"), [(ONE, TWO), (TWO, ONE)])
def test_an_index_that_only_fails_in_one_environment(splat_ls, dev, prod, options):
    splat_ls.write(module(TYPE, f"var.hosts.*.nics[1] {TFLINT}", dev=dev, prod=prod))
    assert codes(splat_ls, options) == ["splat-index"]


def test_the_environments_share_one_finding_whichever_rule_reports_the_index(splat_ls):
    splat_ls.write(module(TYPE, "var.hosts.*.nics[1]", dev=TWO, prod=ONE))
    assert "warning[splat-index]: `[1]` applies to the whole list" in splat_ls("check --format concise").out


def test_a_map_in_another_environment_does_not_hide_the_failure(splat_ls):
    splat_ls.write(module("", dev='[{ nics = { ip = "a" } }]', prod=ONE, test="{ web = { nics = [] } }"))
    assert sorted(codes(splat_ls)) == ["map-splat", "splat-index"]


def test_a_more_severe_finding_about_style_does_not_displace_the_failure(splat_ls):
    splat_ls.write(module(TYPE, f"var.hosts.*.nics[1].*.ip {TFLINT}", terraform=ONE))
    splat_ls.write({".splat-ls.toml": '[rules]\nlegacy-splat = "error"\n'})
    assert codes(splat_ls) == ["splat-index"]


def test_an_index_that_only_fails_in_a_call(splat_ls):
    call = f'module "child" {{\n  source = "./child"\n  hosts = {ONE}\n}}\n'
    splat_ls.write({"main.tf": call, "child/main.tf": module("")["main.tf"]})
    assert codes(splat_ls, NO_STYLE) == ["splat-index"]


@pytest.mark.parametrize(
    "files",
    [
        module(TYPE, "var.hosts.*.nics[0]"),
        module(""),
        module(TYPE, "try(var.hosts.*.nics[1], [])", terraform=ONE),
        module(TYPE, "length(var.hosts) > 1 ? var.hosts.*.nics[1] : []", terraform=ONE),
        module(f"{TYPE}\ndefault = []", "var.hosts.*.nics[0]"),
    ],
    ids=["ambiguous", "unknown type", "try", "condition", "placeholder"],
)
def test_code_that_may_work_is_a_matter_of_style(splat_ls, files):
    splat_ls.write(files)
    assert codes(splat_ls) == ["legacy-splat-index"]
    assert codes(splat_ls, NO_STYLE) == []
