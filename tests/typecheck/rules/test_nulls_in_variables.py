"""Each null inside a variable that somebody has set is a cause of its own, however the code spells it."""

import re
from itertools import combinations

import pytest

from tests.support.terraform import json_values

DECLARATIONS = """variable "services" {
  type = list(object({
    name   = string
    health = optional(object({ path = string, port = number }))
    backup = optional(object({ vault = string }))
    owner  = optional(string)
    team   = optional(string)
    paths  = optional(list(string), [])
    port   = optional(number)
    ips    = optional(list(string))
    zones  = optional(set(string))
  }))
}
variable "hosts" { type = list(object({ name = string, ip = string })) }
variable "site" { type = object({ host = string }) }
variable "stage" { default = "dev" }
variable "unset" {
  type    = list(object({ owner = optional(string), port = optional(number) }))
  default = [{}]
}
resource "terraform_data" "always" {}
resource "terraform_data" "in_prod" { count = var.stage == "prod" ? 1 : 0 }
locals {
  ip_sets = [for service in var.services : toset(service.ips)]
  public  = [for service in var.services : service if service.name == "proxy"]
  zones   = var.stage == "prod" ? ["west"] : []
  by_name = { for service in var.services : service.name => service }
  with_id = [for service in var.services : merge(service, { id = terraform_data.always.id })]
}
"""
VALUES = """services = [
  {
    name = "web", health = { path = "/", port = 80 }, backup = { vault = "v" }, owner = "ann", paths = ["/a"]
    team = "shop", port = 80, ips = ["10.0.0.1"], zones = ["west"]
  },
  { name = "worker" },
]
hosts = []
site  = null
"""
FILES = {"variables.tf": DECLARATIONS, "terraform.tfvars": VALUES}
HEALTH = "var.services[*].health.path"
PATHS = "var.services[*].paths[0]"
OWNERS = 'join(",", var.services[*].owner)'
PORTS = 'join(",", var.services[*].port)'
IPS = "var.services[*].ips[0]"
ZONES = "[for service in var.services : length(service.zones)]"
DIFFERENT = [
    *combinations([HEALTH, PATHS, OWNERS, "var.services[*].backup.vault"], 2),
    (OWNERS, PORTS),
    (OWNERS, 'join(",", var.services[*].team)'),
    (IPS, ZONES),
    ("local.with_id[*].health.path", "local.with_id[*].paths[0]"),
]
SAME = [
    (HEALTH, "var.services[*].health.port"),
    (HEALTH, "[for service in var.services : service.health.port]"),
    (HEALTH, "[for health in var.services[*].health : health.port]"),
    (HEALTH, "values(local.by_name)[*].health.port"),
    (HEALTH, 'lookup(reverse(var.services)[0].health, "port", 80)'),
    (OWNERS, "[for service in var.services : upper(service.owner)]"),
    (OWNERS, 'join(",", toset(var.services[*].owner))'),
    (PORTS, "[for service in var.services : service.port + 1]"),
    (PORTS, "[for service in var.services : upper(tostring(service.port))]"),
    (IPS, "[for service in var.services : [for ip in toset(service.ips) : ip]]"),
    (PORTS, 'join(",", [for service in var.services : tostring(service.port)])'),
    (IPS, "[for ips in local.ip_sets : length(ips)]"),
    (ZONES, "[for service in var.services : tolist(service.zones)[0]]"),
    (PATHS, "[for service in var.services : service.paths[0]]"),
    (PATHS, "[for service in var.services : [for path in service.paths : path][0]]"),
    ("element(var.hosts[*].name, 0)", "var.hosts[0].ip"),
    ("element(var.hosts[*].name, 0)", '"ip-${one(var.hosts[*].ip)}"'),
    ("terraform_data.in_prod[0].id", '"id-${one(terraform_data.in_prod[*].id)}"'),
    ("var.site.host", "element(var.site[*].host, 0)"),
    ("local.zones[0]", '"zone-${one(local.zones)}"'),
    ("local.public[0].name", '"name-${one(local.public[*].name)}"'),
    ('join(",", var.unset[*].owner)', "max(var.unset[*].port...)"),
]
CHECK = "check --baseline old.json"


def output(name, code, comment=""):
    return f'output "{name}" {{ value = {code} }}{comment}\n'


def lines(ran):
    return re.findall(r"(?m)^main\.tf:(\d+):\d+: warning\[fails-by-default\]", ran.out)


@pytest.mark.parametrize(("first", "second"), DIFFERENT + SAME)
def test_only_another_cause_gets_a_second_finding(splat_ls, first, second):
    shown = ["2"] if (first, second) in DIFFERENT else []
    splat_ls.write({**FILES, "main.tf": output("a", first)})
    splat_ls(f"{CHECK} --update-baseline")
    splat_ls.write({"main.tf": output("a", first) + output("b", second)})
    assert lines(splat_ls("check")) == ["1", *shown]
    assert lines(splat_ls(CHECK)) == shown
    splat_ls.write({"main.tf": output("a", first, " # splat-ls: ignore[fails-by-default]") + output("b", second)})
    assert lines(splat_ls("check")) == shown


@pytest.mark.parametrize(
    ("first", "arguments"),
    [
        (HEALTH, "for_each = local.by_name\n  input = each.value.health.port"),
        (OWNERS, "for_each = toset(var.services[*].owner)"),
        (IPS, "for_each = local.by_name\n  input = [for ip in toset(each.value.ips) : ip]"),
    ],
)
def test_a_block_that_fails_for_the_same_null(splat_ls, first, arguments):
    block = f'resource "terraform_data" "b" {{\n  {arguments}\n}}\n'
    splat_ls.write({**FILES, "main.tf": block})
    assert len(lines(splat_ls("check"))) == 1
    splat_ls.write({"main.tf": output("a", first) + block})
    assert lines(splat_ls("check")) == ["1"]


def test_a_null_that_every_instance_has(splat_ls):
    block = 'resource "terraform_data" "b" {\n  for_each = local.by_name\n  input = each.value.health.port\n}\n'
    splat_ls.write({**FILES, "terraform.tfvars": 'services = [{ name = "a" }, { name = "b" }]\nhosts = []\n'})
    splat_ls.write({"main.tf": block + output("a", HEALTH)})
    assert lines(splat_ls("check")) == ["3"]


NULL_HOSTS = "{ db = { host = null, port = null }, cache = { host = null, port = null } }"
SERVER = "object({ host = string, port = string })"


@pytest.mark.parametrize(
    ("type_", "value", "second", "is_same"),
    [
        (f"object({{ db = {SERVER}, cache = {SERVER} }})", NULL_HOSTS, "cache.host", False),
        (f"map({SERVER})", NULL_HOSTS, "cache.host", True),
        (f"map({SERVER})", NULL_HOSTS, "db.port", False),
        ("any", NULL_HOSTS, "cache.host", True),
        ("any", NULL_HOSTS, "db.port", False),
        ("any", "{ db = { host = null }, cache = { host = null }, retired = null }", "cache.host", True),
        ("any", '{ db = { host = null }, cache = { host = null }, name = "a" }', "cache.host", False),
    ],
)
def test_a_path_has_attributes_but_no_keys(splat_ls, type_, value, second, is_same):
    uses = output("a", "upper(var.app.db.host)") + output("b", f"upper(var.app.{second})")
    splat_ls.write({"main.tf": uses + f'variable "app" {{ type = {type_} }}\n', "dev.tfvars": f"app = {value}\n"})
    assert lines(splat_ls("check")) == (["1"] if is_same else ["1", "2"])


def test_a_path_has_no_keys_of_an_untyped_map_of_lists(splat_ls):
    uses = output("a", "upper(var.teams.web[0].mail)") + output("b", "upper(var.teams.ops[1].mail)")
    values = 'teams = { web = [{ mail = null }], ops = [{ mail = "a" }, { mail = null }] }\n'
    splat_ls.write({"main.tf": uses + 'variable "teams" {}\n', "dev.tfvars": values})
    assert lines(splat_ls("check")) == ["1"]


def test_the_nulls_behind_a_variable_that_is_off_are_one_cause(splat_ls):
    """Each use needs both variables to fail, and switching `managed` on repairs both uses."""
    uses = "".join(output(name, f'var.managed ? "" : upper(var.services[1].{name})') for name in ("owner", "team"))
    splat_ls.write({**FILES, "main.tf": uses + 'variable "managed" {}\n', "dev.tfvars": "managed = false\n"})
    assert lines(splat_ls("check")) == ["1"]


def test_a_null_and_an_empty_list_in_a_default_without_a_type(splat_ls):
    variable = 'variable "services" { default = [{ name = "worker", health = null, paths = [] }] }\n'
    splat_ls.write({"main.tf": output("a", HEALTH) + output("b", PATHS) + variable})
    assert lines(splat_ls("check")) == ["1", "2"]


@pytest.mark.parametrize(
    "uses", [("module.net.ids[0]", '"id-${one(module.net.ids)}"'), ("module.net.vpc.id", "upper(module.net.name)")]
)
def test_the_empty_block_of_a_called_module_is_one_cause(splat_ls, uses):
    child = 'variable "stage" {}\nresource "terraform_data" "a" { count = var.stage == "prod" ? 1 : 0 }\n'
    child += output("ids", "terraform_data.a[*].id")
    child += output("vpc", "try(terraform_data.a[0], null)")
    child += output("name", 'length(terraform_data.a) > 0 ? "main" : null')
    call = 'module "net" {\n  source = "./net"\n  stage  = var.stage\n}\n'
    splat_ls.write({**FILES, "net/main.tf": child})
    for chosen in (uses, uses[1:]):
        splat_ls.write({"main.tf": "".join(map(output, "ab", chosen)) + call})
        assert lines(splat_ls("check")) == ["1"]


def test_the_nulls_of_a_variable_store_no_entry_for_their_neighbor(splat_ls):
    line = output("a", f"[{HEALTH}, {OWNERS}, terraform_data.in_prod[0].id]")
    splat_ls.write({**FILES, "main.tf": line, "terraform.tfvars": VALUES + 'stage = "prod"\n'})
    splat_ls(f"{CHECK} --update-baseline")
    assert splat_ls(CHECK).status == 0
    splat_ls.write(FILES)
    ran = splat_ls(CHECK)
    assert lines(ran) == ["1"]
    assert "var.stage" in ran.out


@pytest.mark.engine
def test_each_use_fails_in_the_engine(tmp_path):
    uses = list(dict.fromkeys(use for pair in DIFFERENT + SAME for use in pair))
    assert json_values(tmp_path, uses, FILES) == dict.fromkeys(uses)
