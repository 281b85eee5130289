"""One cause gives one finding, and its fix repairs all uses. Two causes give two findings."""

import json

import pytest
from click.testing import CliRunner

from splat_ls.base.span import apply_edits
from splat_ls.cli.app import cli
from tests.support.findings import findings_of
from tests.support.terraform import write

MODULE = """
variable "teams" { type = map(list(string)) }
variable "hosts" { type = list(object({ name = string })) }
variable "sites" { type = map(object({ name = string, size = number })) }
variable "disk" { type = object({ name = string, type = string }) }
variable "vm" { type = object({ disks = optional(list(object({ size = number }))) }) }
variable "nics" {
  type    = list(object({ ip = string }))
  default = null
}
resource "aws_eip" "nat" { count = 2 }
resource "terraform_data" "m" { for_each = var.sites }
"""
PAIRS = "locals { pairs = [for team, users in var.teams : [for user in users : { team = team, user = user }]] }\n"
MEMBERS = """resource "terraform_data" "member" {
  for_each = { for pair in local.pairs : "${pair.team}/${pair.user}" => pair } # here
  input    = each.value.user
}
output "teams" { value = [for pair in local.pairs : pair.team] }
"""
DISKS = """resource "aws_instance" "web" {
  dynamic "ebs_block_device" {
    for_each = %s
    content {
      device_name = ebs_block_device.value.name # here
      volume_type = ebs_block_device.value.type
    }
  }
}
"""
SWITCH = 'resource "terraform_data" "s" { count = length(var.hosts) > 0 ? 1 : 0 }\n'
CAUSES = {
    "pairs = flatten([for team": PAIRS + MEMBERS,
    "flatten([for team": MEMBERS + PAIRS,
    "concat(values(var.teams)...)": """locals { users = concat(values(var.teams)) }
      output "a" { value = join(",", local.users) } # here""",
    "concat([], values(var.teams)...)": "locals { a = sort(concat([], values(var.teams))) } # here",
    "coalesce(var.hosts[*].name...)": "locals { a = upper(coalesce(var.hosts[*].name)) } # here",
    "id = sensitive(one(": SWITCH
    + """locals { id = sensitive(terraform_data.s[*].id) }
      output "a" { value = upper(local.id) } # here
      output "b" { value = "id-${local.id}" }""",
    "for key, site in": """resource "terraform_data" "site" {
      for_each = { for site, key in var.sites : key => site } # here
      input    = [each.value.name, each.value.size]
    }""",
    "for i, host in": 'locals { a = [for host, i in var.hosts : "${i}-${host.name}"] } # here',
    "for_each = var.disk[*]": DISKS % "var.disk",
    "? [var.disk] : []": DISKS % "var.disk != null ? var.disk : {}",
    "? [] : [var.disk]": DISKS % "var.disk == null ? {} : var.disk",
    "coalesce(var.nics, [])[*].ip": """locals { a = length(var.nics) } # here
      output "b" { value = var.nics[*].ip }
      provider "aws" { max_retries = length(var.nics) }
      output "c" { value = [for nic in var.nics : nic.ip] }""",
    "a = values(terraform_data.m)": """locals { a = terraform_data.m[*] } # here
      output "b" { value = join(",", [for o in local.a : o.id]) }""",
    'join(", ", values(': 'locals { a = "x ${terraform_data.m[*].id}" } # here',
}


@pytest.mark.parametrize(("repair", "code"), CAUSES.items(), ids=CAUSES)
def test_one_cause(repair, code):
    text = f"{MODULE}{code}\n"
    ((line, finding),) = findings_of({"main.tf": text})
    assert text.split("\n")[line].endswith("# here")
    fixed = apply_edits(text, finding.fixes[0].edits)
    assert repair in fixed
    assert findings_of({"main.tf": fixed}) == []


def test_a_fix_stays_in_its_file():
    ((_, finding),) = findings_of({"main.tf": MODULE + MEMBERS, "locals.tf": PAIRS})
    assert finding.replacement == "flatten(local.pairs)"


@pytest.mark.parametrize(
    ("value", "codes"),
    [
        ("[for o in terraform_data.m[*] : var.hosts[*].nmae]", {"map-splat", "unknown-attribute"}),
        ("{ a = terraform_data.m[*], b = var.hosts }.b[*].nmae", {"map-splat", "unknown-attribute"}),
        ("[aws_eip.nat[*].publc_ip]", {"bracketed-splat", "unknown-attribute"}),
        ("var.vm.disks.*.size[0]", {"legacy-splat-index", "nullable-list-splat"}),
        ('join(",", [var.hosts[*].name, var.disk.nmae])', {"bracketed-splat", "unknown-attribute"}),
    ],
)
def test_two_causes(value, codes):
    findings = findings_of({"main.tf": f"{MODULE}locals {{ a = {value} }}\n"})
    assert sorted(finding.code for _, finding in findings) == sorted(codes)


def test_one_wrong_variable_is_no_swap():
    ((_, finding),) = findings_of({"main.tf": MODULE + "locals { a = [for k, v in var.sites : [k.name, v.size]] }\n"})
    assert finding.replacement == "v.name"


def test_cause_in_an_installed_module(tmp_path):
    record = {"Key": "c", "Source": "acme/c/aws", "Dir": ".terraform/modules/c"}
    files = {
        "main.tf": 'module "c" { source = "acme/c/aws" }\nlocals { a = join(",", module.c.names) }\n',
        ".terraform/modules/modules.json": json.dumps({"Modules": [record]}),
        ".terraform/modules/c/main.tf": MODULE + 'output "names" { value = [var.hosts[*].name] }\n',
    }
    write(tmp_path, files)
    assert "flatten(module.c.names)" in CliRunner().invoke(cli, ["check", str(tmp_path)]).stdout


def test_identical_readers():
    twin = MEMBERS.replace('"member"', '"twin"').replace('"teams"', '"twins"')
    assert len(findings_of({"main.tf": MODULE + PAIRS + MEMBERS + twin})) == 1


def test_a_variable_named_key_is_the_key():
    ((_, finding),) = findings_of({"main.tf": MODULE + "locals { a = { for k, v in var.sites : k.name => v } }\n"})
    assert finding.replacement == "v.name"


def test_lists_that_are_nested_on_purpose():
    text = MODULE + "locals { users = [for team in var.teams : team] }\n"
    ((_, finding),) = findings_of({"main.tf": text + 'output "a" { value = "users ${local.users[0]}" }\n'})
    assert finding.replacement == 'join(", ", local.users[0])'
    ((_, finding),) = findings_of({"main.tf": text + 'locals { a = [length(local.users), join("", local.users)] }\n'})
    assert finding.best_fix is None


def test_a_rule_that_is_off_hides_no_other_use(tmp_path):
    write(tmp_path, {"main.tf": MODULE + "locals { a = length(var.nics) }\nlocals { b = var.nics[*].ip }\n"})
    assert (
        "nullable-list-splat" in CliRunner().invoke(cli, ["check", "--ignore=fails-by-default", str(tmp_path)]).stdout
    )


def test_brackets_in_a_block_that_is_off_by_default():
    text = """variable "n" { default = 0 }
    variable "id" { type = string }
    locals { ids = [var.id, var.id] }
    resource "aws_instance" "web" {
      count           = var.id != "" ? 0 : var.n
      security_groups = ["${local.ids}"]
    }"""
    assert [finding.code for _, finding in findings_of({"main.tf": text})] == ["bracketed-splat"]


@pytest.mark.parametrize(("name", "other_use"), [("ids", "1"), ("id", 'concat(local.id, ["a"])')])
def test_a_list_of_an_optional_instance_that_is_wanted(name, other_use):
    code = (
        f'locals {{ {name} = terraform_data.s[*].id }}\nlocals {{ a = ["in ${{local.{name}}}" == "", {other_use}] }}\n'
    )
    ((_, finding),) = findings_of({"main.tf": MODULE + SWITCH + code})
    assert finding.replacement == f'join(", ", local.{name})'


@pytest.mark.parametrize(
    ("later_use", "severity"),
    [
        ("local.pairs[0].user", "error"),
        ('try(local.pairs[0].user, "")', "warning"),
        ("[for pair in local.pairs : pair.user]", "warning"),
    ],
)
def test_the_finding_is_as_severe_as_the_worst_use(later_use, severity):
    uses = f"locals {{ a = [for pair in local.pairs : pair.team] }}\nlocals {{ b = {later_use} }}\n"
    ((_, finding),) = findings_of({"main.tf": MODULE + PAIRS + uses})
    assert finding.severity.value == severity


def test_a_cause_with_an_ignore_comment_is_not_fixed_unseen():
    ((_, finding),) = findings_of({"main.tf": MODULE + PAIRS.replace("\n", " # splat-ls: ignore\n") + MEMBERS})
    assert finding.replacement.startswith("flatten([for team")
    assert finding.best_fix is None


def test_the_null_that_fails_is_blamed():
    other = 'variable "own" {\n type = list(object({ ip = string }))\n default = null\n}\n'
    for value in ("length(var.own == null ? var.nics : [])", "length(var.own != null ? var.own : var.nics)"):
        ((_, finding),) = findings_of({"main.tf": f"{MODULE}{other}locals {{ a = {value} }}\n"})
        assert finding.full_message == "Fails when `var.nics` is null: use `coalesce(var.nics, [])`"
