### Instances by key
variable "nets" {
  type = map(object({
    cidr = string
    zone = optional(string, "a")
  }))
  default = {
    front = { cidr = "10.0.0.0/24" }
    back  = { cidr = "10.0.1.0/24", zone = "b" }
  }
}

resource "terraform_data" "net" {
  for_each = var.nets
  input    = each.value.cidr
}

resource "terraform_data" "card" {
  for_each = var.nets
  input    = { net = terraform_data.net[each.key].id, zone = each.value.zone }
}

resource "terraform_data" "chained" {
  for_each = terraform_data.net
  input    = each.value.id
}

output "front" {
  value = terraform_data.net["front"].id
}

output "ids" {
  value = values(terraform_data.net)[*].id
}

output "map" {
  value = { for name, net in terraform_data.net : name => net.id }
}

output "keys" {
  value = keys(terraform_data.net)
}

output "by_loop" {
  value = [for name in ["back", "front"] : terraform_data.net[name].id]
}

output "in_zone" {
  value = [for name, net in terraform_data.net : net.id if var.nets[name].zone == "b"]
}

output "looked_up" {
  value = lookup(terraform_data.net, "middle", null)
}

output "tried" {
  value = try(terraform_data.net["middle"].id, "none")
}

### Keys that are numbers
variable "nets" {
  type    = map(string)
  default = { 0 = "a", 1 = "b" }
}

resource "terraform_data" "net" {
  for_each = var.nets
  input    = parseint(each.key, 10)
}

resource "terraform_data" "port" {
  for_each = toset([for port in [80, 443] : tostring(port)])
}

resource "terraform_data" "rule" {
  for_each = { for i, cidr in ["10.0.0.0/8", "192.168.0.0/16"] : i => cidr }
  input    = each.value
}

output "nets" {
  value = [terraform_data.net[0].id, terraform_data.net["1"].id]
}

output "port" {
  value = terraform_data.port[443].id
}

output "rules" {
  value = [terraform_data.rule[0].id, terraform_data.rule["1"].id]
}

output "all_rules" {
  value = [for i in range(2) : terraform_data.rule[i].id]
}

### Keys of combined parts
locals {
  envs    = ["dev", "prod"]
  regions = ["eu", "us"]
  pairs   = { for pair in setproduct(local.envs, local.regions) : "${pair[0]}-${pair[1]}" => { env = pair[0], region = pair[1] } }
  folders = merge([for env in local.envs : { for region in local.regions : "${env}/${region}" => env }]...)
}

resource "terraform_data" "stack" {
  for_each = local.pairs
  input    = each.value.region
}

resource "terraform_data" "folder" {
  for_each = local.folders
  input    = each.value
}

output "dev_eu" {
  value = terraform_data.stack["dev-eu"].id
}

output "folder" {
  value = terraform_data.folder["prod/us"].id
}

output "by_env" {
  value = { for env in local.envs : env => [for key, stack in terraform_data.stack : stack.id if local.pairs[key].env == env] }
}

output "by_loop" {
  value = { for env in local.envs : env => terraform_data.stack["${env}-us"].input }
}

### Lists of objects become a map
variable "users" {
  type = list(object({
    name  = string
    roles = optional(list(string), [])
  }))
  default = [
    { name = "ann", roles = ["admin", "dev"] },
    { name = "bob" },
  ]
}

locals {
  grants = flatten([for user in var.users : [for role in user.roles : { user = user.name, role = role }]])
}

resource "terraform_data" "user" {
  for_each = { for user in var.users : user.name => user }
  input    = each.value.roles
}

resource "terraform_data" "grant" {
  for_each = { for grant in local.grants : "${grant.user}:${grant.role}" => grant }
  input    = terraform_data.user[each.value.user].id
}

resource "terraform_data" "name" {
  for_each = toset(var.users[*].name)
}

resource "terraform_data" "role" {
  for_each = toset(flatten(var.users[*].roles))
}

output "ann" {
  value = terraform_data.user["ann"].id
}

output "admin" {
  value = terraform_data.grant["ann:admin"].id
}

output "first_role" {
  value = terraform_data.role[var.users[0].roles[0]].id
}

### Groups with several members
variable "rules" {
  type = list(object({ team = string, port = number }))
  default = [
    { team = "web", port = 80 },
    { team = "web", port = 443 },
    { team = "db", port = 5432 },
  ]
}

locals {
  by_team = { for rule in var.rules : rule.team => rule.port... }
}

resource "terraform_data" "team" {
  for_each = local.by_team
  input    = each.value
}

output "web" {
  value = local.by_team["web"][0] + local.by_team.web[1]
}

output "all" {
  value = flatten(values(local.by_team))
}

output "ports" {
  value = flatten(values(terraform_data.team)[*].input)
}

### Parts of a map
variable "apps" {
  type = map(object({ public = bool, cpu = optional(number) }))
  default = {
    shop = { public = true, cpu = 2 }
    mail = { public = false }
  }
}

resource "terraform_data" "app" {
  for_each = var.apps
}

resource "terraform_data" "address" {
  for_each = { for name, app in var.apps : name => app if app.public }
  input    = terraform_data.app[each.key].id
}

resource "terraform_data" "limit" {
  for_each = { for name, app in var.apps : name => app.cpu if app.cpu != null }
  input    = each.value * 2
}

output "addresses" {
  value = { for name in keys(var.apps) : name => try(terraform_data.address[name].id, null) }
}

output "shop" {
  value = var.apps["shop"].public ? terraform_data.address["shop"].id : null
}

output "public_only" {
  value = [for name, app in var.apps : terraform_data.address[name].id if app.public]
}

### Only one key
resource "terraform_data" "main" {
  for_each = toset(["main"])
}

resource "terraform_data" "settings" {
  for_each = { settings = { size = 1 } }
  input    = each.value.size
}

output "main" {
  value = terraform_data.main["main"].id
}

output "one" {
  value = one(values(terraform_data.main)).id
}

output "first" {
  value = values(terraform_data.settings)[0].id
}

output "by_key" {
  value = terraform_data.settings[keys(terraform_data.settings)[0]].id
}

output "length" {
  value = length(terraform_data.main)
}

### Keys that aren't names
resource "terraform_data" "member" {
  for_each = toset(["ann@example.com", "bob smith", "10.0.0.0/8", "größe", "a.b"])
  input    = each.key
}

output "mail" {
  value = terraform_data.member["ann@example.com"].id
}

output "others" {
  value = [terraform_data.member["bob smith"].id, terraform_data.member["10.0.0.0/8"].id, terraform_data.member["größe"].id]
}

output "dotted" {
  value = terraform_data.member["a.b"].id
}

### Set functions decide about the keys
locals {
  first = "a"
  all   = ["a", "b", "c"]
  off   = ["b"]
}

resource "terraform_data" "left" {
  for_each = setsubtract(local.all, local.off)
}

resource "terraform_data" "shared" {
  for_each = setintersection([local.first, "1"], ["1", "a"])
}

resource "terraform_data" "union" {
  for_each = setunion([local.first], ["b"])
}

resource "terraform_data" "numbered" {
  for_each = setintersection([local.first, "1"], ["1"])
}

resource "terraform_data" "without" {
  for_each = setsubtract([local.first, "2"], ["a"])
}

output "ids" {
  value = [
    terraform_data.left["a"].id,
    terraform_data.shared["a"].id,
    terraform_data.union["b"].id,
    terraform_data.numbered[1].id,
    terraform_data.without[2].id,
  ]
}

### Keys in another order and case
variable "names" {
  type    = set(string)
  default = ["Web", "DB"]
}

resource "terraform_data" "host" {
  for_each = { for name in var.names : lower(name) => name }
  input    = each.value
}

output "web" {
  value = terraform_data.host["web"].id
}

output "all" {
  value = [for name in var.names : terraform_data.host[lower(name)].id]
}

output "sorted" {
  value = [for name in sort(keys(terraform_data.host)) : terraform_data.host[name].input]
}

### A set of keys beside a map of values
variable "sizes" {
  type    = map(number)
  default = { small = 1, large = 4 }
}

resource "terraform_data" "pool" {
  for_each = toset(keys(var.sizes))
  input    = var.sizes[each.key]
}

resource "terraform_data" "node" {
  for_each = var.sizes
  input    = terraform_data.pool[each.key].id
}

resource "terraform_data" "again" {
  for_each = toset(["small", "large"])
  input    = terraform_data.node[each.value].id
}

output "total" {
  value = sum(values(terraform_data.pool)[*].input)
}

### Nothing to repeat
variable "nets" {
  type    = map(string)
  default = {}
}

resource "terraform_data" "net" {
  for_each = var.nets
}

resource "terraform_data" "tag" {
  for_each = toset([])
}

resource "terraform_data" "rule" {
  for_each = {}
  input    = each.value.port
}

output "ids" {
  value = values(terraform_data.net)[*].id
}

output "map" {
  value = { for name, net in terraform_data.net : name => net.id }
}

output "none" {
  value = length(terraform_data.tag) + length(terraform_data.rule)
}

output "any" {
  value = length(terraform_data.net) > 0 ? values(terraform_data.net)[0].id : null
}

output "maybe" {
  value = try(values(terraform_data.net)[0].id, null)
}

output "looped" {
  value = [for name in keys(var.nets) : terraform_data.net[name].id]
}

### for_each over another resource's instances
resource "terraform_data" "vpc" {
  count = 2
  input = "vpc-${count.index}"
}

resource "terraform_data" "gateway" {
  for_each = { for i, vpc in terraform_data.vpc : "gateway-${i}" => vpc.id }
  input    = each.value
}

resource "terraform_data" "route" {
  for_each = { for vpc in terraform_data.vpc : vpc.input => vpc }
  input    = each.value.id
}

resource "terraform_data" "table" {
  for_each = toset(terraform_data.vpc[*].input)
}

resource "terraform_data" "zipped" {
  for_each = zipmap(["a", "b"], terraform_data.vpc[*].id)
  input    = each.value
}

output "gateway" {
  value = terraform_data.gateway["gateway-1"].id
}

output "route" {
  value = terraform_data.route["vpc-0"].id
}

output "zipped" {
  value = terraform_data.zipped["b"].id
}

### A number is converted to a string, both as a key and as an index
module "house" {
  source = "./house"
  floors = [{ number = 0, exit = 0 }, { number = 4, exit = 0 }]
}
#- house/main.tf
variable "floors" { type = list(object({ number = number, exit = number })) }
resource "terraform_data" "floor" {
  for_each = { for floor in var.floors : floor.number => floor }
}
resource "terraform_data" "stairs" {
  for_each = { for floor in var.floors : floor.number => floor }
  input    = [terraform_data.floor[each.value.exit].id, terraform_data.floor[0].id]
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

### A port that some caller adds
variable "ports" { default = ["80"] }
variable "more" { default = [] }
resource "terraform_data" "port" { for_each = toset(var.ports) }
resource "terraform_data" "more" { for_each = toset(var.more) }
output "ids" {
  value = [try(terraform_data.port[7].id, null), try(terraform_data.more[443].id, null)]
}

### No provisioner uses the connection
resource "terraform_data" "host" {
  for_each = { a = { ip = "10.0.0.1" }, b = {} }
  connection { host = each.value.ip }
}
