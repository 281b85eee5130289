"""`wrong-instance-key`: the indexes that are left after `for_each` has replaced `count`."""

import pytest

from splat_ls.base.span import apply_edits
from splat_ls.ide.update_references import broken_references
from tests.support.findings import check, codes
from tests.support.modules import module_of

MODULE = """
variable "size" { type = number }
variable "cidrs" { type = list(string) }
variable "slots" { type = list(number) }
variable "pools" { type = map(number) }
data "aws_availability_zones" "all" {}
resource "aws_acm_certificate" "site" {}
resource "aws_iam_user" "all" { count = 2 }
resource "terraform_data" "job" { for_each = local.jobs }
locals {
  is_live  = terraform.workspace == "live"
  jobs     = local.is_live ? { rent = 1, tax = 2 } : {}
  hosts    = [{ zone = "west" }, { zone = "east" }]
  shards   = [for i, cidr in var.cidrs : { name = tostring(i) }]
  numbered = jsondecode(file("numbered.json"))
  loop     = merge(local.loop, local.jobs)
}
resource "terraform_data" "x" {
  for_each = %s
}
resource "terraform_data" "reader" {
  count = 2
  input = terraform_data.x[%s].id
}
"""


@pytest.mark.parametrize("index", ["0", "count.index"])
@pytest.mark.parametrize(
    "for_each",
    [
        "local.jobs",
        "terraform_data.job",
        "toset(keys(local.jobs))",
        'toset(local.is_live ? split(",", "a,b") : [])',
        'toset(concat(["a"], local.is_live ? ["b"] : []))',
        "merge(local.jobs, { audit = 3 })",
        "{ for key, job in terraform_data.job : key => job if job.input != null }",
        "{ for host in local.hosts : host.zone => host if local.is_live }",
        '{ main = 1, "db-${terraform.workspace}" = 2 }',
        '{ for i in range(var.size) : "web-${i}" => i }',
        'merge([for pool, size in var.pools : { for n in range(size) : format("%s-%s", pool, n) => n }]...)',
        "{ for o in aws_acm_certificate.site.domain_validation_options : o.domain_name => o }",
        "toset(aws_iam_user.all[*].name)",
        "{ for i, zone in data.aws_availability_zones.all.names : zone => var.cidrs[i] }",
    ],
)
def test_no_key_is_a_number(for_each, index):
    (finding,) = check(MODULE % (for_each, index))
    assert (finding.code, finding.origin) == ("wrong-instance-key", "terraform_data.x")


@pytest.mark.parametrize("index", ["0", "count.index"])
@pytest.mark.parametrize(
    "for_each",
    [
        "{ for i, cidr in var.cidrs : i => cidr }",
        '{ for i, cidr in var.cidrs : "${i}" => cidr }',
        '{ for i in range(var.size) : "1${i}" => i }',
        '{ for i, cidr in var.cidrs : format("%d", i) => cidr }',
        "{ for i, host in local.hosts : i => host if local.is_live }",
        "{ for slot in var.slots : slot => slot }",
        "{ for key, size in var.pools : size => key }",
        "{ for shard in local.shards : shard.name => shard }",
        "{ for disk in [for i, size in local.numbered : { name = i }] : disk.name => disk }",
        "{ for i in range(var.size) : local.numbered[i].name => i }",
        '{ for disk in [for i, cidr in var.cidrs : zipmap(["name"], [tostring(i)])] : disk.name => disk }',
        'local.is_live ? { 0 = "a" } : { web = "b" }',
        'merge(local.jobs, { for i in range(var.size) : i => "a" })',
    ],
)
def test_a_key_may_be_a_number(for_each, index):
    assert codes(MODULE % (for_each, index)) == []


@pytest.mark.parametrize(
    "for_each",
    [
        "merge(local.jobs, local.numbered)",
        "local.loop",
        '{ for disk in [for i, size in local.numbered : zipmap(["name"], [format("%d", i)])] : disk.name => disk }',
        '{ for disk in (local.is_live ? [{ name = "0" }, { name = "1" }] : []) : disk.name => disk }',
    ],
)
def test_fixed_keys_that_may_include_the_number(for_each):
    assert codes(MODULE % (for_each, "0")) == []


def test_a_name_that_is_used_as_a_number():
    for_each = "{ for o in local.numbered : o.name => o }"
    assert codes(MODULE % (for_each, "0")) == ["wrong-instance-key"]
    assert codes(MODULE % (for_each + "\ninput = tonumber(each.key)", "0")) == []


@pytest.mark.parametrize(("pattern", "expected"), [("%d", []), ("disk-%d", ["wrong-instance-key"])])
def test_a_formatted_name(pattern, expected):
    disks = f'[for i, size in local.numbered : {{ name = format("{pattern}", i) }}]'
    assert codes(MODULE % (f"{{ for disk in {disks} : disk.name => disk }}", "0")) == expected


@pytest.mark.parametrize(("keys", "expected"), [("1 = 1, 2 = 2", []), ("a = 1, b = 2", ["wrong-instance-key"])])
def test_a_name_that_is_the_key_of_a_map(keys, expected):
    text = f"""
variable "on" {{ type = bool }}
locals {{ disks = [for k, v in {{ {keys} }} : {{ name = k }} if var.on] }}
resource "terraform_data" "x" {{ for_each = {{ for disk in local.disks : disk.name => disk }} }}
output "id" {{ value = terraform_data.x[1].id }}
"""
    assert codes(text) == expected


@pytest.mark.parametrize(
    ("source", "name"),
    [
        ("{ 1 = {}, 2 = {} }", "try(v.name, k)"),
        ("{ 1 = {}, 2 = {} }", 'lookup(v, "name", k)'),
        ("{ 1 = {}, 2 = {} }", "lower(k)"),
        ("[for id, zone in { 1 = {}, 2 = {} } : { key = id }]", "v.key"),
        ("[for id, zone in { 1 = {}, 2 = {} } : { zone_name = id }]", "v.zone_name"),
        ('jsondecode(file("disks.json"))', "try(v.name, k)"),
    ],
)
def test_a_computed_name_may_be_a_number(source, name):
    text = f"""
variable "on" {{ type = bool }}
locals {{ disks = [for k, v in {source} : {{ name = {name} }} if var.on] }}
resource "terraform_data" "x" {{ for_each = {{ for disk in local.disks : disk.name => disk }} }}
output "id" {{ value = terraform_data.x[1].id }}
"""
    assert codes(text) == []


def test_a_computed_position_is_an_old_index_too():
    assert codes(MODULE % ("local.jobs", "count.index % 2")) == ["wrong-instance-key"]


def test_an_update_counts_the_index_that_it_leaves_to_the_author():
    text = MODULE % ("local.jobs", "0") + 'output "ids" { value = terraform_data.x[*].id }\n'
    update = broken_references(module_of(text), "terraform_data.x", tests={})
    assert update.title == "Update 1 of 2 references to `terraform_data.x`"


TRIGGER = """
variable "zones" { type = set(string) }
variable "others" { type = set(string) }
resource "terraform_data" "subnet" { %s }
resource "terraform_data" "server" {
  %s
  lifecycle { replace_triggered_by = [%s] }
}
"""
ZONES = "for_each = var.zones"
SUBNET = "terraform_data.subnet"


@pytest.mark.parametrize(
    ("subnet", "server"),
    [
        (ZONES, ZONES),
        (ZONES, f"for_each = {SUBNET}"),
        ('for_each = toset(["b", "a"])', "for_each = { a = 1, b = 2 }"),
    ],
)
def test_a_trigger_with_the_same_keys_gets_each_key(subnet, server):
    text = TRIGGER % (subnet, server, f"{SUBNET}[count.index].id")
    (finding,) = check(text)
    assert finding.message == "`count.index` only exists in a block with `count`"
    assert apply_edits(text, finding.advice.edits) == text.replace("count.index", "each.key")
    update = broken_references(module_of(text), "terraform_data.server", tests={})
    assert update.edits == {"main.tf": finding.advice.edits}


@pytest.mark.parametrize(
    ("subnet", "server", "trigger"),
    [
        ("for_each = var.others", ZONES, f"{SUBNET}[count.index]"),
        ("count = 2", ZONES, f"{SUBNET}[count.index]"),
        (ZONES, ZONES, f'{SUBNET}["a"].input[count.index]'),
        (ZONES, ZONES, f"{SUBNET}[count.index + 1]"),
        (ZONES, ZONES, f"element({SUBNET}, count.index)"),
        (ZONES, ZONES, "count.index"),
        ('for_each = toset(["a"])', "", f"{SUBNET}[count.index]"),
        (ZONES, "", f"{SUBNET}[each.key]"),
        (ZONES, "count = 2", f"{SUBNET}[each.key]"),
    ],
)
def test_any_other_unbound_name_in_a_trigger_has_no_fix(subnet, server, trigger):
    (finding,) = check(TRIGGER % (subnet, server, trigger))
    assert (finding.code, finding.menu) == ("wrong-instance-key", ())


@pytest.mark.parametrize(
    ("repetition", "key"), [("count = 2", "count.index"), (ZONES, "each.key"), ("for_each = {}", "count.index")]
)
def test_a_trigger_that_plans(repetition, key):
    assert codes(TRIGGER % (repetition, repetition, f"{SUBNET}[{key}]")) == []


@pytest.mark.parametrize(
    ("value", "is_keyed"),
    [
        ("X[1].id", False),
        ("X.1.id", False),
        ("(X)[1].id", False),
        ("local.all[1].id", False),
        ("X[count.index].id", False),
        ("X[var.any].id", False),
        ('X["1"].id', True),
        ("X[tostring(var.size)].id", True),
        ("values(X)[1].id", True),
    ],
)
def test_numbers_only_become_keys_if_no_index_is_left(value, is_keyed):
    text = MODULE % ("toset(var.slots)", "0") + 'variable "any" {}\nlocals { all = terraform_data.x }\n'
    findings = check(text.replace("terraform_data.x[0].id", value.replace("X", "terraform_data.x")))
    (finding,) = (found for found in findings if found.code == "for-each-list")
    assert any("o => o" in fix.replacement for fix in finding.menu) is is_keyed
