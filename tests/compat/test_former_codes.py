"""Whatever hid a finding under its former code still hides it."""

import json

import pytest
from click.testing import CliRunner

from splat_ls.cli.app import cli
from tests.support.terraform import write

HOSTS = 'variable "hosts" { type = list(object({ name = string })) }\n'
LINE = 'output "o" { value = "id-${var.hosts[*].name[0]}" }'
CHECK = "check new --baseline old.json"


def accept(splat_ls, line):
    entry = {"path": "new/main.tf", "code": "splat-in-string", "text": line, "count": 1}
    splat_ls.write({"new/main.tf": HOSTS + line, "old.json": json.dumps({"version": 1, "findings": [entry]})})


@pytest.mark.parametrize(
    ("options", "code"),
    [
        ("", "splat-index"),
        ("--select splat-index", "splat-index"),
        ("--select splat-in-string", "splat-in-string"),
        ("--ignore splat-index", "splat-in-string"),
        ("--ignore splat-in-string", "splat-in-string"),
    ],
)
def test_a_baseline_hides_it_before_and_after_an_update(splat_ls, options, code):
    accept(splat_ls, LINE)
    assert splat_ls(CHECK).status == 0
    splat_ls(f"{CHECK} --update-baseline {options}")
    (entry,) = json.loads(splat_ls.read("old.json"))["findings"]
    assert (entry["code"], entry["count"]) == (code, 1)
    assert splat_ls(CHECK).status == 0


def test_an_entry_goes_to_the_finding_that_still_has_its_code(splat_ls):
    accept(splat_ls, 'output "o" { value = ["a${var.hosts[*].name[0]}", "b${var.hosts[*].name}"] }')
    (finding,) = json.loads(splat_ls(f"{CHECK} --format json").out)
    assert finding["code"] == "splat-index"


MODULE = """
variable "hosts" { type = list(object({ name = string })) }
resource "terraform_data" "m" { for_each = toset(["a"]) }
module "net" { source = "./net" }
locals { nested = [var.hosts] }
"""


@pytest.mark.parametrize(
    ("line", "former", "current"),
    [
        ('input = "id-${var.hosts[*].name[0]}"', "splat-in-string", "splat-index"),
        ('input = [for host in local.nested : lookup(host, "name")]', "type-mismatch", "bracketed-splat"),
        ("input = local.nested[*].name", "missing-splat", "bracketed-splat"),
        ("input = [var.hosts[*].nmae]", "bracketed-splat", "unknown-attribute"),
        ("for_each = var.hosts[*].nmae", "for-each-list", "unknown-attribute"),
        ('input = "id-${sort(var.hosts[*].name)}"', "type-mismatch", "splat-in-string"),
        ('input = "id-${module.net.subnets[*].id}"', "splat-in-string", "map-splat"),
        ('input = [for key in ["b"] : terraform_data.m[key].id]', "type-mismatch", "wrong-instance-key"),
        ("input = { a = var.hosts }[*].name", "unknown-attribute", "map-splat"),
        ('input = "id-${tomap({ a = var.hosts })[*].name}"', "splat-in-string", "map-splat"),
        ('input = tomap({ a = "b" })[*].value', "unknown-attribute", "map-splat"),
        ("input = terraform_data.*.id", "legacy-splat", "invalid-splat"),
        ("input = merge(terraform_data.m.*...)", "map-splat", "legacy-splat"),
    ],
)
def test_hidden_stays_hidden(tmp_path, line, former, current):
    write(tmp_path, {"net/main.tf": 'output "subnets" { value = { a = { id = 1 } } }'})

    def codes(*options, comment=""):
        (tmp_path / "main.tf").write_text(f'{MODULE}resource "terraform_data" "a" {{\n{line}{comment}\n}}\n')
        result = CliRunner().invoke(cli, ["check", "--format=json", *options, str(tmp_path)], catch_exceptions=False)
        return [finding["code"] for finding in json.loads(result.stdout)]

    assert codes() == [current]
    assert codes("--select", current) == [current]
    assert codes("--ignore", "legacy-index") == [current]

    assert codes("--ignore", former) == []
    assert codes("--select", current, "--ignore", former) == []
    assert codes(comment=f" # splat-ls: ignore[{former}]") == []
    baseline = tmp_path / "baseline.json"
    baseline.write_text(json.dumps([["main.tf", former, line, 0]]))
    assert codes("--baseline", str(baseline)) == []
    for severity in ("off", "hint"):
        (tmp_path / ".splat-ls.toml").write_text(f'rules.{former} = "{severity}"\n')
        assert codes() == []


def test_better_inference_brings_no_finding_back(tmp_path):
    text = """variable "sites" {
      type    = map(object({ name = string }))
      default = { a = { name = "a" } }
    }
    locals { names = [for site in var.sites : merge(site, {}).nmae] } %s
    """
    for comment, status in (("", 1), ("# splat-ls: ignore[fails-by-default]", 0)):
        (tmp_path / "main.tf").write_text(text % comment)
        assert CliRunner().invoke(cli, ["check", "--ignore=fails-by-default", str(tmp_path)]).exit_code == status


@pytest.mark.parametrize("options", ["--ignore fails-by-default", "--baseline old.json"])
def test_a_wrong_shape_in_a_default_stays_hidden(splat_ls, options):
    line = 'output "o" { value = var.subnets[*].cidr }'
    entry = {"path": "new/main.tf", "code": "fails-by-default", "text": line, "count": 1}
    splat_ls.write({"new/main.tf": f'variable "subnets" {{ default = {{ a = {{ cidr = "b" }} }} }}\n{line}\n'})
    splat_ls.write({"old.json": json.dumps({"version": 1, "findings": [entry]})})
    assert "map-splat" in splat_ls("check new").out
    assert splat_ls(f"check new {options}").status == 0


def test_a_wrong_shape_in_a_default_stays_an_error(splat_ls):
    splat_ls.write({"main.tf": 'variable "a" { default = { b = { c = 1 } } }\noutput "o" { value = var.a[*].c }\n'})
    assert splat_ls("check --fail-level error main.tf").status == 0
    splat_ls.write({".splat-ls.toml": '[rules]\nfails-by-default = "error"\n'})
    assert splat_ls("check --fail-level error main.tf").status == 1


def test_a_comment_for_the_use_of_a_map_splat_still_hides_it(splat_ls):
    text = 'variable "teams" { type = map(list(object({ name = string }))) }\nlocals { a = var.teams[*].name == "a" }'
    assert "map-splat" in splat_ls("check -", stdin=text).out
    assert splat_ls("check -", stdin=f"{text} # splat-ls: ignore[type-mismatch]").status == 0
