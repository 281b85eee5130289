"""Advice is what the author very likely meant. Other readings are only in the menu, or not offered at all."""

import pytest

from tests.support.findings import findings_of

MODULE = """
variable "on" { type = bool }
variable "any" {}
variable "names" { type = list(string) }
variable "hosts" { type = list(object({ name = string, up = bool })) }
variable "sites" { type = map(object({ name = string, net = string, group = optional(string) })) }
resource "aws_subnet" "a" { count = length(var.names) }
resource "aws_subnet" "b" { count = 3 }
resource "aws_eip" "off" { count = var.on ? 0 : 1 }
resource "aws_vpc" "site" { for_each = var.sites }
resource "aws_vpc" "named" { for_each = toset(var.names) }
resource "other_thing" "site" { for_each = var.sites }
resource "other_thing" "counted" { count = 2 }
resource "aws_eks_cluster" "main" {}
data "aws_route_table" "main" {}
data "other_thing" "off" { count = var.on ? 0 : 1 }
data "aws_instance" "off" { count = var.on ? 0 : 1 }
"""


def only_finding(code):
    ((_, finding),) = findings_of({"main.tf": MODULE + code})
    return finding


def local(value):
    return f"locals {{ value = {value} }}\n"


def instance(*lines):
    return "\n".join(['resource "aws_instance" "web" {', *lines, "}\n"])


def disks(for_each, line):
    return instance(
        'dynamic "ebs_block_device" {', f"for_each = {for_each}", "iterator = disk", "content {", line, "}", "}"
    )


@pytest.mark.parametrize(
    ("code", "advice"),
    [
        (local('aws_subnet.a[*].id + var.names + ["x"]'), 'concat(aws_subnet.a[*].id, var.names, ["x"])'),
        (local('join(",", [var.names, var.any])'), "flatten([var.names, var.any])"),
        (
            local("aws_eks_cluster.main.certificate_authority.data"),
            "aws_eks_cluster.main.certificate_authority[0].data",
        ),
        (local("var.on ? aws_subnet.b[0].id : aws_eip.off[*].id"), "aws_eip.off[0].id"),
        (local("[for name in var.names : aws_vpc.named.id]"), "aws_vpc.named[name].id"),
        (local("data.aws_route_table.main.routes.cidr_block"), "data.aws_route_table.main.routes[*].cidr_block"),
        (local("aws_vpc.named[*].id"), "values(aws_vpc.named)[*].id"),
        (instance("count = 3", 'ami = "in ${aws_subnet.b[*].id}"'), "aws_subnet.b[count.index].id"),
        (instance("count = length(var.hosts)", "ami = var.hosts.name"), "var.hosts[count.index].name"),
        (instance("for_each = var.sites", "ami = other_thing.site[*].id[each.key]"), "other_thing.site[each.key].id"),
        (
            instance("for_each = { for k, v in var.sites : k => v if var.on }", "ami = aws_vpc.site.id"),
            "aws_vpc.site[each.key].id",
        ),
        (instance("for_each = toset(var.sites[*].name)"), "values(var.sites)[*].name"),
        (disks("var.names", "device_name = var.names"), "disk.value"),
        (local('cidrsubnets("10.0.0.0/8", range(2, 4))'), 'cidrsubnets("10.0.0.0/8", range(2, 4)...)'),
        (local('join("", data.other_thing.off.name)'), "data.other_thing.off[*].name"),
        (local('var.on ? upper(data.other_thing.off.name) : ""'), "data.other_thing.off[0].name"),
        (local('join(",", var.names + var.names)'), "concat(var.names, var.names)"),
        (local('join(",", var.any + var.any)'), "concat(var.any, var.any)"),
        (instance("for_each = toset([var.names, keys(var.sites)])"), "flatten([var.names, keys(var.sites)])"),
        (
            local('{ a = { ami = "a" } }') + instance("for_each = local.value", "ami = local.value.ami"),
            "each.value.ami",
        ),
        (disks("var.names", "device_name = disk"), "disk.value"),
        (disks("var.any", "device_name = disk.name"), "disk.value.name"),
    ],
)
def test_applied(code, advice):
    assert only_finding(code).best_fix.replacement == advice


@pytest.mark.parametrize(
    ("code", "advice"),
    [
        (instance("count = 2", "ami = aws_subnet.b[*].id"), "aws_subnet.b[count.index].id"),
        (instance("for_each = aws_vpc.site", "subnet_id = each.value"), "each.value.id"),
        (
            instance("for_each = var.sites", "ami = aws_vpc.named.id", "host_id = aws_vpc.named[each.value.net].arn"),
            "aws_vpc.named[each.value.net].id",
        ),
        (instance("ami = [for o in var.hosts : o.name if o.up]"), "one([for o in var.hosts : o.name if o.up])"),
        (local('contains(var.sites, "a")'), "keys(var.sites)"),
        (local('"web-${var.names}"'), 'join(", ", var.names)'),
        (local('formatlist("n-%s", aws_vpc.site[*].id)[0]'), "values(aws_vpc.site)[*].id"),
        (local('split(",", join(",", aws_vpc.site[*].id))[0]'), "values(aws_vpc.site)[*].id"),
        (local("coalesce(aws_vpc.site[*].id...)"), "values(aws_vpc.site)[*].id"),
        (instance("count = 3", "security_groups = [aws_subnet.b.id]"), "aws_subnet.b[count.index].id"),
        (local('other_thing.site[*].labels["a"]'), 'values(other_thing.site)[*].labels["a"]'),
        (
            local("[for o in var.hosts : { ips = [o.name] }]") + "locals { n = length(local.value.ips) }",
            "local.value[*].ips",
        ),
        (local('join(",", data.other_thing.off.name)'), "data.other_thing.off[0].name"),
        (local("length(var.hosts.name)"), "var.hosts[*].name"),
        (local("compact([try(data.other_thing.off[*].a[0], null)])"), "try(data.other_thing.off[*].a[0], null)"),
        (local("aws_vpc.site[*].id") + "locals { first = local.value[0] }", "values(aws_vpc.site)[*].id"),
        (local("length(aws_eip.off.id)"), "aws_eip.off[*].id"),
        (local("[for o in var.hosts : o if o.up]") + 'output "a" { value = local.value.name }', "local.value[*].name"),
        (instance("for_each = var.sites", "unlisted = [other_thing.site[*].id]"), "values(other_thing.site)[*].id"),
        (local('var.on ? other_thing.counted[*].id[0] : "a"'), "other_thing.counted[0].id"),
        (
            local('{ a = { id = aws_subnet.b.id }, b = { id = "b" } }') + instance("for_each = local.value"),
            "aws_subnet.b[*].id",
        ),
        (local("aws_subnet.a[*].id > 0"), "length(aws_subnet.a[*].id)"),
        (local("element(aws_vpc.site[*].id, 0)"), "values(aws_vpc.site)[*].id"),
        (local("toset(aws_subnet.a[*].id)[0]"), "tolist(toset(aws_subnet.a[*].id))[0]"),
        (local("toset(var.names)[1]"), "tolist(toset(var.names))[1]"),
        (local("values(aws_subnet.a)[*].id"), "aws_subnet.a"),
        (local('["${var.hosts[*].name}/32"]'), 'formatlist("%s/32", var.hosts[*].name)'),
        (local('var.hosts["*"].name'), "var.hosts[*].name"),
        (local("[for i in range(2) : aws_vpc.named[i].id]"), "aws_vpc.named[var.names[i]].id"),
        (local('aws_vpc.named[index(var.names, "a")].id'), 'aws_vpc.named[var.names[index(var.names, "a")]].id'),
        (local('[for name in var.names : "${name} of ${var.names}"]'), 'join(", ", var.names)'),
        (local("element(aws_vpc.named, 0)"), "aws_vpc.named[element(var.names, 0)]"),
        (instance("count = aws_subnet.a[*].id"), "length(aws_subnet.a[*].id)"),
        (instance("for_each = var.sites", "security_groups = each.value.group"), "each.value.group[*]"),
        (instance("for_each = var.sites", "security_groups = each.value.name"), "[each.value.name]"),
        (local("aws_vpc.named.id") + "locals { a = local.value[0] }", "[for k in var.names : aws_vpc.named[k].id]"),
        (local("aws_vpc.site.id") + 'locals { a = local.value["a"] }', "{ for k, o in aws_vpc.site : k => o.id }"),
    ],
)
def test_left_to_the_author(code, advice):
    finding = only_finding(code)
    assert finding.replacement == advice
    assert finding.best_fix is None


@pytest.mark.parametrize(
    ("code", "remarks"),
    [
        (instance("ami = aws_subnet.b[*].id"), ["only the first"]),
        (local('"https://${var.hosts[*].name}/a"'), ["one string for all", "as JSON", "one string for each"]),
        (local("var.on ? aws_subnet.b[0].id : aws_subnet.a[*].id"), ["only the first", "both as lists"]),
        (local("alltrue([for host in var.hosts : var.names])"), []),
        (instance("root_block_device = { volume_size = length(var.names) }"), []),
        (instance("for_each = var.sites", "ami = aws_vpc.named.id"), ["if the keys match"]),
        (local("keys(aws_subnet.a)"), []),
        (local("max(var.hosts[*].name)"), []),
        (local("zipmap(aws_subnet.a[*].tags, aws_subnet.a[*].id)"), []),
    ],
)
def test_no_advice(code, remarks):
    finding = only_finding(code)
    assert finding.full_message == finding.message
    assert [fix.remark for fix in finding.menu] == remarks


def test_all_elements_or_its_own():
    finding = only_finding(instance("count = 3", "security_groups = [aws_subnet.b[*].id]"))
    assert [fix.replacement for fix in finding.fixes] == ["aws_subnet.b[*].id", "aws_subnet.b[count.index].id"]
    assert finding.best_fix is None


@pytest.mark.parametrize(
    ("row", "key"),
    [
        ("host = host.name, name = name", '"${o.host}/${o.name}"'),
        ("host = host.name, key = name", "o.key"),
        ("name = name", None),
    ],
)
def test_key_for_the_rows_of_nested_loops(row, key):
    rows = local(f"flatten([for host in var.hosts : [for name in var.names : {{ {row} }}]])")
    finding = only_finding(rows + instance("for_each = local.value"))
    assert finding.replacement == (key and f"{{ for o in local.value : {key} => o }}")
    assert finding.best_fix is None


def test_a_string_with_another_mistake_waits_for_that_fix():
    findings = findings_of({"main.tf": MODULE + local('["${aws_subnet.b.id}, ${var.names}"]')})
    assert [finding.replacement for _, finding in findings] == ["concat(aws_subnet.b[*].id, var.names)", None]


def test_fix_that_uncovers_another_fault():
    pools = 'resource "terraform_data" "pool" {\nfor_each = { web = 80 }\ninput = each.value\n}\n'
    finding = only_finding(pools + instance("for_each = toset(terraform_data.pool[*].input)"))
    assert finding.replacement == "values(terraform_data.pool)[*].input"
    assert finding.best_fix is None


@pytest.mark.parametrize(
    ("theirs", "ours", "is_advised"),
    [
        ("{ for k, v in var.sites : k => v if var.on }", "var.sites", True),
        ("{ for o in var.hosts : o.name => o }", "{ for host in var.hosts : host.name => 1 if host.up }", True),
        ('toset(["a", "b"])', "{ a = 1 }", True),
        ('toset(["a", "b"])', "{ a = 1, c = 2 }", False),
        ("{ for o in var.sites : o.name => o }", "{ for o in var.sites : o.net => o }", False),
        ("{ for o in var.sites : upper(o.name) => o }", "{ for o in var.sites : lower(o.name) => o }", False),
    ],
)
def test_own_key_of_a_similar_block(theirs, ours, is_advised):
    other = f'resource "aws_vpc" "other" {{ for_each = {theirs} }}\n'
    finding = only_finding(other + instance(f"for_each = {ours}", "ami = aws_vpc.other.id"))
    assert finding.replacement == ("aws_vpc.other[each.key].id" if is_advised else None)
    assert finding.best_fix is None


@pytest.mark.parametrize(
    ("argument", "message"),
    [
        ("root_block_device", "takes no object. A nested block is written without `=`"),
        ("security_groups", "takes a set, not an object"),
    ],
)
def test_object_for_a_list(argument, message):
    assert only_finding(instance(f"{argument} = {{ iops = var.any }}")).message == f"`{argument}` {message}"


@pytest.mark.parametrize(
    ("value", "advice"),
    [
        ("upper(aws_instance.web.root_block_device.volume_id)", "aws_instance.web.root_block_device[0].volume_id"),
        ("upper(aws_instance.web.ebs_block_device.volume_id)", "one(aws_instance.web.ebs_block_device[*].volume_id)"),
        ("[aws_instance.web][*].ebs_block_device.iops", "[aws_instance.web][*].ebs_block_device[*].iops"),
    ],
)
def test_a_set_gets_no_index_with_an_older_provider(value, advice):
    assert only_finding('provider "aws" { version = "~> 5.0" }\n' + instance() + local(value)).replacement == advice


def test_message_says_that_values_changes_a_known_order():
    assert only_finding('output "ids" { value = aws_vpc.named[*].id }').full_message.endswith(
        "use `values(aws_vpc.named)[*].id` (sorted by key)"
    )
    assert only_finding(local("aws_vpc.site[*].id")).full_message.endswith("use `values(aws_vpc.site)[*].id`")


NET = """\
variable "create" { type = bool }
resource "terraform_data" "this" { count = var.create ? 1 : 0 }
output "id" { value = try(terraform_data.this[0].id, null) }
"""
NET_CALLER = """\
variable "on" { type = bool }
variable "name" { type = string }
module "net" {
  source = "./net"
  create = var.on
}
output "ids" { value = concat(%s, ["a"]) }
"""


@pytest.mark.parametrize("value", ["module.net.id", "var.name"])
@pytest.mark.parametrize("output_format", ["full", "concise"])
@pytest.mark.parametrize(("off", "advice"), [("dev", "%s[*]"), ("prod", "%s[*]"), (None, "[%s]")])
def test_a_value_that_is_null_in_any_environment_gets_a_splat(splat_ls, value, output_format, off, advice):
    splat_ls.write({"main.tf": NET_CALLER % value, "net/main.tf": NET})
    for name in ("dev", "prod"):
        splat_ls.write({f"{name}.tfvars": "on = false\nname = null\n" if name == off else 'on = true\nname = "a"\n'})
    assert f"se `{advice % value}`" in splat_ls(f"check --format {output_format}").out
