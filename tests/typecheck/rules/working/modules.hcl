### A module that's called once
module "network" {
  source = "./network"
  cidrs  = ["10.0.1.0/24", "10.0.2.0/24"]
}

resource "terraform_data" "server" {
  count = length(module.network.subnet_ids)
  input = module.network.subnet_ids[count.index]
}

resource "terraform_data" "named" {
  for_each = module.network.subnets
  input    = each.value.id
}

output "first" {
  value = module.network.subnet_ids[0]
}

output "all" {
  value = join(",", module.network.subnet_ids)
}

output "whole_objects" {
  value = values(module.network.subnets)[*].id
}

output "one" {
  value = terraform_data.named["10.0.1.0/24"].id
}

output "module" {
  value = keys(module.network)
}

#- network/main.tf
variable "cidrs" {
  type = list(string)
}

resource "terraform_data" "subnet" {
  count = length(var.cidrs)
  input = var.cidrs[count.index]
}

output "subnet_ids" {
  value = terraform_data.subnet[*].id
}

output "subnets" {
  value = { for subnet in terraform_data.subnet : subnet.input => subnet }
}

### A module that can be switched off
variable "enabled" {
  type    = bool
  default = false
}

module "guard" {
  source = "./guard"
  count  = var.enabled ? 1 : 0
}

module "watch" {
  source  = "./guard"
  count   = var.enabled ? 1 : 0
  partner = module.guard[0].id
}

output "id" {
  value = one(module.guard[*].id)
}

output "tried" {
  value = try(module.guard[0].id, null)
}

output "guarded" {
  value = var.enabled ? module.guard[0].id : null
}

output "ids" {
  value = concat([], module.guard[*].ids...)
}

output "flat" {
  value = flatten(module.guard[*].ids)
}

#- guard/main.tf
variable "partner" {
  type    = string
  default = null
}

resource "terraform_data" "guard" {
  count = 2
}

output "id" {
  value = terraform_data.guard[0].id
}

output "ids" {
  value = terraform_data.guard[*].id
}

### A module for each key (terraform only)
variable "teams" {
  type    = map(object({ members = list(string) }))
  default = { web = { members = ["ann"] }, db = { members = ["bob", "cleo"] } }
}

module "team" {
  source   = "./team"
  for_each = var.teams
  members  = each.value.members
}

output "web" {
  value = module.team["web"].ids[0]
}

output "dotted" {
  value = module.team.db.ids[1]
}

output "ids" {
  value = flatten(values(module.team)[*].ids)
}

output "map" {
  value = { for name, team in module.team : name => team.ids }
}

output "merged" {
  value = merge(values(module.team)[*].by_name...)["ann"]
}

output "by_loop" {
  value = [for name in keys(var.teams) : module.team[name].first]
}

output "tried" {
  value = try(module.team["ops"].first, "nobody")
}

#- team/main.tf
variable "members" {
  type = list(string)
}

resource "terraform_data" "member" {
  for_each = toset(var.members)
}

output "ids" {
  value = values(terraform_data.member)[*].id
}

output "by_name" {
  value = { for name, member in terraform_data.member : name => member.id }
}

output "first" {
  value = terraform_data.member[var.members[0]].id
}

### A module with a number of instances
module "node" {
  source = "./node"
  count  = 2
  name   = "n${count.index}"
}

module "disk" {
  source = "./node"
  count  = 2
  name   = module.node[count.index].name
}

output "ids" {
  value = module.node[*].id
}

output "second" {
  value = module.node[1].id
}

output "nested" {
  value = module.node[*].object.parts[*].label
}

output "last" {
  value = element(module.node[*].name, length(module.node) - 1)
}

#- node/main.tf
variable "name" {
  type = string
}

resource "terraform_data" "node" {
  input = var.name
}

output "id" {
  value = terraform_data.node.id
}

output "name" {
  value = var.name
}

output "object" {
  value = { parts = [{ label = var.name }] }
}

### Outputs that are null or missing
module "optional" {
  source = "./optional"
}

output "given" {
  value = coalesce(module.optional.id, "none")
}

output "listed" {
  value = concat(module.optional.id[*], ["x"])
}

output "names" {
  value = module.optional.names == null ? [] : module.optional.names[*]
}

output "empty" {
  value = length(module.optional.ids)
}

#- optional/main.tf
resource "terraform_data" "a" {
  count = 0
}

output "id" {
  value = one(terraform_data.a[*].id)
}

output "ids" {
  value = terraform_data.a[*].id
}

output "names" {
  value = null
}

### Modules in modules
variable "regions" {
  type    = list(string)
  default = ["eu", "us"]
}

module "region" {
  source   = "./region"
  for_each = toset(var.regions)
  name     = each.key
}

output "zones" {
  value = { for name, region in module.region : name => region.zones[*].id }
}

output "all" {
  value = flatten([for region in module.region : region.zones[*].id])
}

output "eu" {
  value = module.region["eu"].zones[0].id
}

#- region/main.tf
variable "name" {
  type = string
}

module "zone" {
  source = "./zone"
  count  = 2
  name   = "${var.name}-${count.index}"
}

output "zones" {
  value = module.zone
}

#- region/zone/main.tf
variable "name" {
  type = string
}

resource "terraform_data" "zone" {
  input = var.name
}

output "id" {
  value = terraform_data.zone.id
}

### Two modules that share a folder
module "front" {
  source = "./app"
  size   = 2
}

module "back" {
  source = "./app"
  size   = 0
}

output "front" {
  value = module.front.ids[1]
}

output "back" {
  value = length(module.back.ids) > 0 ? module.back.ids[0] : null
}

output "both" {
  value = concat(module.front.ids, module.back.ids)
}

output "first" {
  value = coalesce(module.back.first, module.front.first)
}

#- app/main.tf
variable "size" {
  type = number
}

resource "terraform_data" "app" {
  count = var.size
}

output "ids" {
  value = terraform_data.app[*].id
}

output "first" {
  value = var.size > 0 ? terraform_data.app[0].id : null
}

### Inputs of every type
resource "terraform_data" "node" {
  count = 2
  input = "n${count.index}"
}

resource "terraform_data" "zone" {
  for_each = toset(["a", "b"])
}

module "all" {
  source  = "./all"
  list    = terraform_data.node[*].input
  set     = terraform_data.node[*].input
  map     = { for key, zone in terraform_data.zone : key => zone.id }
  objects = terraform_data.node
  any     = terraform_data.zone
  text    = join(",", terraform_data.node[*].id)
  lists   = { nodes = terraform_data.node[*].id, zones = values(terraform_data.zone)[*].id }
  nested  = [terraform_data.node[*].id]
}

output "first" {
  value = module.all.first
}

#- all/main.tf
variable "list" {
  type = list(string)
}

variable "set" {
  type = set(string)
}

variable "map" {
  type = map(string)
}

variable "objects" {
  type = list(object({ id = string }))
}

variable "any" {
  type = any
}

variable "text" {
  type = string
}

variable "lists" {
  type = map(list(string))
}

variable "nested" {
  type = list(list(string))
}

resource "terraform_data" "set" {
  for_each = var.set
}

resource "terraform_data" "any" {
  for_each = var.any
  input    = each.value.id
}

output "first" {
  value = [var.list[0], var.objects[0].id, var.map["a"], var.any["a"].id, terraform_data.set["n0"].id, var.lists["zones"][0], var.nested[0][0]]
}

### A module and a resource of the same name
module "web" {
  source = "./web"
}

resource "terraform_data" "web" {
  count = 2
}

data "terraform_remote_state" "web" {
  for_each = toset([])
  backend  = "local"
}

output "ids" {
  value = [module.web.id, terraform_data.web[1].id, module.web.web.id]
}

output "states" {
  value = values(data.terraform_remote_state.web)[*].outputs
}

#- web/main.tf
resource "terraform_data" "web" {
}

output "id" {
  value = terraform_data.web.id
}

output "web" {
  value = terraform_data.web
}

### An output with the name of an instance (terraform only)
module "stage" {
  source   = "./stage"
  for_each = { id = "a", dev = "b" }
  name     = each.value
}

output "instance" {
  value = module.stage.id.id
}

output "other" {
  value = module.stage.dev.id
}

#- stage/main.tf
variable "name" {
  type = string
}

output "id" {
  value = var.name
}

### A module wrapped around a single resource
module "bucket" {
  source = "./bucket"
  name   = "logs"
  grants = [{ who = "ann" }, { who = "bob", level = "write" }]
}

output "arn" {
  value = module.bucket.this.output.name
}

output "grants" {
  value = module.bucket.grants[*].input.level
}

output "levels" {
  value = [for grant in module.bucket.grants : grant.input.level if grant.input.who != "ann"]
}

#- bucket/main.tf
variable "name" {
  type = string
}

variable "grants" {
  type    = list(object({ who = string, level = optional(string, "read") }))
  default = []
}

resource "terraform_data" "this" {
  input = { name = var.name }
}

resource "terraform_data" "grant" {
  count = length(var.grants)
  input = var.grants[count.index]
}

output "this" {
  value = terraform_data.this
}

output "grants" {
  value = terraform_data.grant
}

### depends_on and providers between modules
module "base" {
  source = "./part"
  count  = 2
}

module "top" {
  source     = "./part"
  depends_on = [module.base, terraform_data.ready]
}

resource "terraform_data" "ready" {
  count      = 2
  depends_on = [module.base[0]]
}

resource "terraform_data" "last" {
  depends_on = [terraform_data.ready, terraform_data.ready[1], module.top]
}

output "id" {
  value      = module.top.id
  depends_on = [module.base]
}

#- part/main.tf
resource "terraform_data" "part" {
}

output "id" {
  value = terraform_data.part.id
}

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

### Each instance of a call has what its own switch needs
module "net" {
  source   = "./net"
  for_each = { eu = ["a"], us = [] }
  zones    = each.value
  pinned   = each.key == "eu"
}
#- net/main.tf
variable "pinned" { default = false }
variable "zones" { default = [] }
resource "terraform_data" "subnet" {
  count = length(var.zones)
  input = var.zones[count.index]
}
output "first" { value = var.pinned ? terraform_data.subnet[0].id : "" }

### A null doesn't replace the default of a variable that isn't nullable
module "zone" {
  source   = "./zone"
  features = null
}
#- zone/main.tf
variable "features" {
  default  = {}
  nullable = false
}
output "names" { value = keys(var.features) }

### An override changes an argument of a call
module "net" {
  source = "./net"
  zones  = []
}
#- override.tf
module "net" { zones = ["a"] }
#- net/main.tf
variable "zones" {}
output "first" { value = var.zones[0] }

### An empty map of objects that lack optional attributes
locals { on = false }
module "child" {
  source = "./child"
  sites  = local.on ? { a = { name = "a" } } : {}
  hosts  = local.on ? [{ name = "a" }] : []
}

#- child/main.tf
variable "sites" { type = map(object({ name = string, port = optional(number, 80) })) }
variable "hosts" { type = list(object({ name = string, port = optional(number, 80) })) }
