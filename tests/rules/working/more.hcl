### Secrets
variable "accounts" {
  type      = list(object({ name = string, secret = string }))
  sensitive = true
  default   = [{ name = "ann", secret = "x" }]
}

variable "password" {
  type      = string
  sensitive = true
  default   = null
}

resource "terraform_data" "user" {
  for_each = toset(nonsensitive(var.accounts[*].name))
}

resource "terraform_data" "counted" {
  count = length(var.accounts)
  input = var.accounts[count.index].secret
}

resource "terraform_data" "password" {
  count = nonsensitive(var.password == null) ? 1 : 0
}

output "secrets" {
  value     = var.accounts[*].secret
  sensitive = true
}

output "ann" {
  value = [terraform_data.user["ann"].id, terraform_data.password[0].id]
}

### A set or nothing
variable "backup" {
  type    = object({ days = set(string) })
  default = null
}

variable "names" {
  type    = set(string)
  default = null
}

resource "terraform_data" "backup" {
  for_each = var.backup != null ? var.backup.days : toset([])
}

resource "terraform_data" "name" {
  for_each = coalesce(var.names, toset(["default"]))
}

resource "terraform_data" "tried" {
  for_each = try(toset(var.backup.days), toset([]))
}

output "default" {
  value = terraform_data.name["default"].id
}

output "monday" {
  value = try(terraform_data.backup["monday"].id, null)
}

### A switch around a map
variable "enabled" {
  type    = bool
  default = true
}

variable "nets" {
  type    = map(string)
  default = { a = "10.0.0.0/24" }
}

resource "terraform_data" "net" {
  for_each = var.enabled ? var.nets : {}
  input    = each.value
}

resource "terraform_data" "zone" {
  for_each = { for name, cidr in var.nets : name => cidr if var.enabled }
}

resource "terraform_data" "none" {
  for_each = var.enabled ? {} : { x = 1 }
}

output "a" {
  value = var.enabled ? terraform_data.net["a"].id : null
}

output "zone" {
  value = try(terraform_data.zone["a"].id, null)
}

output "none" {
  value = var.enabled ? null : terraform_data.none["x"].id
}

output "first" {
  value = one([for net in terraform_data.net : net.id])
}

### Splats with more after them
variable "hosts" {
  type = any
  default = [
    { tags = { Name = "a", "dark-mode" = "on" }, nics = [{ ips = ["1", "2"] }], pair = ["x", "y"] },
    { tags = { Name = "b", "dark-mode" = "off" }, nics = [{ ips = ["3"] }], pair = ["z", "w"] },
  ]
}

variable "key" {
  type    = string
  default = "Name"
}

output "tags" {
  value = [var.hosts[*].tags.Name, var.hosts[*].tags["Name"], var.hosts[*].tags[var.key], var.hosts[*].tags.dark-mode]
}

output "nics" {
  value = [var.hosts[*].nics[0].ips[0], var.hosts[*].nics[*].ips[*], flatten(var.hosts[*].nics[*].ips)]
}

output "second" {
  value = [var.hosts[*].pair[1], (var.hosts[*].pair)[1], var.hosts[*]["pair"][0]]
}

output "negative" {
  value = -length(var.hosts[*].pair) + 1
}

### Values that refer to each other over several steps
locals {
  a = local.b[*].id
  b = concat(local.c, terraform_data.node)
  c = [for name in local.d : { id = name }]
  d = keys(local.e)
  e = { x = 1, y = 2 }
}

resource "terraform_data" "node" {
  count = length(local.d)
  input = local.d[count.index]
}

resource "terraform_data" "each" {
  for_each = toset(local.d)
  input    = terraform_data.node[index(local.d, each.key)].id
}

output "third" {
  value = local.a[3]
}

output "y" {
  value = terraform_data.each["y"].input
}

### Numbers that are texts and texts that are numbers
variable "index" {
  type    = string
  default = "1"
}

variable "key" {
  type    = number
  default = 7
}

resource "terraform_data" "node" {
  count = 2
}

resource "terraform_data" "port" {
  for_each = { 7 = "a", "8" = "b", "09" = "c" }
}

output "nodes" {
  value = [terraform_data.node[var.index].id, terraform_data.node["0"].id, terraform_data.node[1.0].id]
}

output "ports" {
  value = [terraform_data.port[var.key].id, terraform_data.port["7"].id, terraform_data.port[8].id, terraform_data.port["09"].id]
}

### Single resources beside lists of others
resource "terraform_data" "vpc" {
  input = { cidrs = ["10.0.0.0/16"], tags = { a = "b" } }
}

resource "terraform_data" "peer" {
  count = 1
  input = terraform_data.vpc.id
}

output "cidr" {
  value = terraform_data.vpc.input.cidrs[0]
}

output "cidrs" {
  value = concat(terraform_data.vpc.input.cidrs, terraform_data.peer[*].input)
}

output "tag" {
  value = terraform_data.vpc.input.tags["a"]
}

output "one" {
  value = length(terraform_data.vpc[*]) == 1 ? terraform_data.vpc.id : null
}

output "entries" {
  value = [for key, value in terraform_data.vpc : key if value != null]
}

### Resources made from a tree of folders
variable "tree" {
  type    = map(map(list(string)))
  default = { eu = { dev = ["a", "b"], prod = ["c"] }, us = { dev = [] } }
}

locals {
  accounts = merge([for region, envs in var.tree : { for env, names in envs : "${region}/${env}" => names }]...)
  hosts = merge(flatten([
    for region, envs in var.tree : [
      for env, names in envs : { for name in names : "${region}-${env}-${name}" => { region = region, env = env } }
    ]
  ])...)
}

resource "terraform_data" "account" {
  for_each = local.accounts
  input    = each.value[*]
}

resource "terraform_data" "host" {
  for_each = local.hosts
  input    = terraform_data.account["${each.value.region}/${each.value.env}"].id
}

output "host" {
  value = terraform_data.host["eu-dev-b"].id
}

output "account" {
  value = terraform_data.account["us/dev"].id
}

output "in_eu" {
  value = [for key, host in terraform_data.host : host.id if startswith(key, "eu-")]
}

### Ranges of addresses
variable "cidr" {
  type    = string
  default = "10.0.0.0/16"
}

locals {
  azs     = ["a", "b", "c"]
  private = [for i, az in local.azs : cidrsubnet(var.cidr, 4, i)]
  public  = { for i, az in local.azs : az => cidrsubnet(var.cidr, 8, i + 48) }
  blocks  = cidrsubnets(var.cidr, 4, 4)
}

resource "terraform_data" "private" {
  count = length(local.private)
  input = local.private[count.index]
}

resource "terraform_data" "public" {
  for_each = local.public
  input    = each.value
}

resource "terraform_data" "block" {
  for_each = toset(local.blocks)
}

output "ids" {
  value = [terraform_data.private[2].id, terraform_data.public["c"].id, terraform_data.block["10.0.16.0/20"].id, local.blocks[1]]
}

### Blue and green
variable "active" {
  type    = string
  default = "blue"

  validation {
    condition     = contains(["blue", "green"], var.active)
    error_message = "Blue or green."
  }
}

resource "terraform_data" "stage" {
  for_each = toset(["blue", "green"])
  input    = each.key == var.active ? 100 : 0
}

locals {
  other = one([for name in keys(terraform_data.stage) : name if name != var.active])
}

output "active" {
  value = terraform_data.stage[var.active].id
}

output "other" {
  value = terraform_data.stage[local.other].id
}

output "weights" {
  value = { for name, stage in terraform_data.stage : name => stage.input }
}

### A queue for each entry that asks for one
variable "services" {
  type = map(object({
    replicas = optional(number, 1)
    queue    = optional(object({ size = optional(number, 10), readers = optional(list(string), []) }))
  }))
  default = {
    web  = { replicas = 2 }
    mail = { queue = { readers = ["web"] } }
  }
}

locals {
  queues  = { for name, service in var.services : name => service.queue if service.queue != null }
  readers = merge([for name, queue in local.queues : { for reader in queue.readers : "${name}-${reader}" => { queue = name, reader = reader } }]...)
}

resource "terraform_data" "service" {
  for_each = var.services
  input    = { queue = try(terraform_data.queue[each.key].id, null), size = one(each.value.queue[*].size) }
}

resource "terraform_data" "queue" {
  for_each = local.queues
  input    = each.value.size
}

resource "terraform_data" "reader" {
  for_each = local.readers
  input    = [terraform_data.queue[each.value.queue].id, terraform_data.service[each.value.reader].id]
}

output "mail" {
  value = terraform_data.queue["mail"].input
}

output "reader" {
  value = terraform_data.reader["mail-web"].input[1]
}

output "sizes" {
  value = flatten([for service in var.services : service.queue[*].size])
}

### Defaults that make everything empty
variable "users" {
  type    = list(object({ name = string, keys = list(string) }))
  default = []
}

variable "dns" {
  type    = object({ zone = string, records = optional(map(string), {}) })
  default = null
}

resource "terraform_data" "user" {
  for_each = { for user in var.users : user.name => user }
  input    = each.value.keys[0]
}

resource "terraform_data" "zone" {
  count = var.dns == null ? 0 : 1
  input = var.dns.zone
}

resource "terraform_data" "record" {
  for_each = var.dns == null ? {} : var.dns.records
  input    = "${each.key}.${terraform_data.zone[0].input}"
}

output "users" {
  value = values(terraform_data.user)[*].id
}

output "keys" {
  value = flatten(var.users[*].keys)
}

output "zone" {
  value = one(terraform_data.zone[*].id)
}

output "records" {
  value = [for record in terraform_data.record : record.input]
}

### Conditions with lists of different types
variable "names" {
  type    = list(string)
  default = ["a"]
}

variable "extra" {
  type    = bool
  default = true
}

resource "terraform_data" "node" {
  count = 2
}

locals {
  ids     = var.extra ? terraform_data.node[*].id : []
  either  = var.extra ? concat(var.names, ["b"]) : var.names
  objects = var.extra ? [{ id = "x" }] : []
}

resource "terraform_data" "either" {
  for_each = toset(local.either)
}

output "ids" {
  value = [local.ids[1], local.either[1], local.objects[0].id, one(local.objects[*].id)]
}

output "b" {
  value = terraform_data.either["b"].id
}

### Resources that refer to the one before
variable "steps" {
  type    = list(string)
  default = ["build", "test", "ship"]
}

resource "terraform_data" "step" {
  for_each = { for i, step in var.steps : step => { before = i > 0 ? var.steps[i - 1] : null, after = try(var.steps[i + 1], null) } }
  input    = each.value.before
}

resource "terraform_data" "report" {
  for_each = terraform_data.step
  input    = each.value.input == null ? "first" : terraform_data.step[each.value.input].id
}

output "first" {
  value = terraform_data.report[var.steps[0]].input
}

output "last" {
  value = terraform_data.step[element(var.steps, length(var.steps) - 1)].id
}

### Workspaces and paths
locals {
  sizes = { default = [1, 2], prod = [3] }
  size  = lookup(local.sizes, terraform.workspace, [1])
  names = { for name in fileset(path.module, "*.md") : trimsuffix(name, ".md") => name }
}

resource "terraform_data" "node" {
  count = terraform.workspace == "prod" ? 0 : length(local.size)
}

resource "terraform_data" "page" {
  for_each = local.names
  input    = file("${path.module}/${each.value}")
}

output "node" {
  value = terraform.workspace == "prod" ? null : terraform_data.node[0].id
}

output "page" {
  value = [terraform_data.page["read"].id, basename(path.cwd) == "" ? terraform_data.page["no"].id : "yes"]
}

#- read.md
Read me.

### Instances that only some callers get
variable "pools" {
  type    = list(object({ name = string, spot = optional(bool, false) }))
  default = [{ name = "a" }, { name = "b", spot = true }]
}

locals {
  spot   = [for pool in var.pools : pool if pool.spot]
  steady = { for pool in var.pools : pool.name => pool if !pool.spot }
}

resource "terraform_data" "spot" {
  count = length(local.spot)
  input = local.spot[count.index].name
}

resource "terraform_data" "steady" {
  for_each = local.steady
}

output "spot" {
  value = terraform_data.spot[0].input
}

output "steady" {
  value = terraform_data.steady["a"].id
}

output "ids" {
  value = { for pool in var.pools : pool.name => pool.spot ? terraform_data.spot[index(local.spot[*].name, pool.name)].id : terraform_data.steady[pool.name].id }
}

### Whole resources in functions and comparisons
resource "terraform_data" "node" {
  count = 2
}

resource "terraform_data" "zone" {
  for_each = toset(["a"])
}

resource "terraform_data" "vpc" {
}

output "lengths" {
  value = [length(terraform_data.node), length(terraform_data.zone), length(keys(terraform_data.zone))]
}

output "tests" {
  value = [terraform_data.node != [], terraform_data.zone != {}, terraform_data.vpc != null, terraform_data.zone == null]
}

output "objects" {
  value = [terraform_data.node[0], terraform_data.zone["a"], terraform_data.vpc][*].id
}

output "by_kind" {
  value = { node = terraform_data.node, zone = terraform_data.zone, vpc = terraform_data.vpc }["node"][1].id
}

### The same name for a variable, a local value, a resource and a module
variable "net" {
  type    = map(object({ id = string }))
  default = { a = { id = "v" } }
}

locals {
  net = [{ id = "l" }]
}

resource "terraform_data" "net" {
  count = 1
}

module "net" {
  source   = "./net"
  for_each = var.net
}

output "ids" {
  value = [var.net["a"].id, local.net[0].id, terraform_data.net[0].id, module.net["a"].net[0].id]
}

output "all" {
  value = concat(values(var.net)[*].id, local.net[*].id, terraform_data.net[*].id, flatten(values(module.net)[*].net[*].id))
}

#- net/main.tf
resource "terraform_data" "net" {
  count = 2
}

output "net" {
  value = terraform_data.net
}

### Sets of objects that are empty unless somebody fills them (terraform only)
variable "grants" {
  type    = set(object({ who = string }))
  default = []
}

resource "terraform_data" "grant" {
  for_each = var.grants # expected for-each-list: fails as soon as there's a grant
}

resource "terraform_data" "named" {
  for_each = { for grant in var.grants : grant.who => grant }
}
