### A call with `count` or `for_each` passes its arguments
module "counted" {
  source  = "./guard"
  count   = 1
  enabled = false
}
module "keyed" {
  source   = "./guard"
  for_each = { a = false }
  enabled  = each.value
}
module "on" {
  source  = "./guard"
  count   = 1
  enabled = true
}
locals {
  a = join(",", [module.counted[0].id]) # advised join(",", module.counted[0].id[*])
  b = "id-${module.keyed["a"].id}" # reported
  c = join(",", [module.on[0].id])
}
#- guard/main.tf
variable "enabled" { default = true }
resource "terraform_data" "guard" { count = var.enabled ? 1 : 0 }
output "id" { value = one(terraform_data.guard[*].id) }

### Two arguments reach the same `count` through different inner calls
resource "terraform_data" "topic" {}
module "alarms" {
  source = "./alarms"
  first  = terraform_data.topic.id # reported
  second = terraform_data.topic.id # silent: one failing expression blames one argument
  unused = terraform_data.topic.id
}
#- alarms/main.tf
variable "first" {}
variable "second" {}
variable "unused" {}
module "first" {
  source = "./alarm"
  topic  = var.first
}
module "second" {
  source = "./alarm"
  topic  = var.second
}
module "unused" {
  source = "./alarm"
  count  = 0
  topic  = var.unused
}
#- alarms/alarm/main.tf
variable "topic" {}
resource "terraform_data" "alarm" { count = var.topic != "" ? 1 : 0 }

### A literal argument lacks an attribute
module "site" {
  source = "./site"
  parts  = { shop = { route = "/*" }, mailer = { copies = 1 } } # reported
}
#- site/main.tf
variable "parts" { default = {} }
output "routes" { value = values(var.parts)[*].route }

### A switch that's turned on needs another argument
module "net" {
  source       = "./net"
  with_gateway = true # reported
}
#- net/main.tf
variable "ranges" { default = [] }
variable "with_gateway" { default = false }
resource "terraform_data" "subnet" { count = length(var.ranges) }
resource "terraform_data" "gateway" {
  count = var.with_gateway ? 1 : 0
  input = element(terraform_data.subnet[*].id, count.index)
}

### A null replaces the default
locals { zone = { name = "plain" } }
module "zone" {
  source   = "./zone"
  features = try(local.zone.features, null) # reported
}
#- zone/main.tf
variable "features" {
  type    = map(bool)
  default = {}
}
output "names" { value = [for name, on in var.features : name if on] }

### An argument omits an optional map, which is null and not absent
module "cluster" {
  source  = "./cluster"
  members = { reader = { role = "reader" } } # reported
}
#- cluster/main.tf
variable "members" { type = map(object({ role = string, grants = optional(map(string)) })) }
locals { everyone = merge({}, var.members) }
output "grants" { value = [for member in local.everyone : [for grant in try(member.grants, {}) : grant]] }

### An argument gives two elements the same key
module "cloud" {
  source = "./cloud"
  hosts  = [{ role = "web" }, { role = "web" }] # reported
}
#- cloud/main.tf
variable "hosts" {}
output "by_role" { value = { for host in var.hosts : host.role => host } }

### A call doesn't replace a placeholder
module "net" {
  source = "./net" # reported
}
#- net/main.tf
variable "zones" { default = [] }
output "first" { value = element(var.zones, 0) }

### One instance of a call has a wrong argument
module "net" {
  source   = "./net"
  for_each = { eu = ["a"], us = [] }
  zones    = each.value # reported
}
#- net/main.tf
variable "zones" { type = list(string) }
output "first" { value = var.zones[0] }

### Only one instance of a call passes an ID for a `count`
resource "terraform_data" "topic" {}
module "alarm" {
  source   = "./alarm"
  for_each = { web = terraform_data.topic.id, mail = "" }
  topic    = each.value # reported
}
#- alarm/main.tf
variable "topic" { type = string }
resource "terraform_data" "alarm" { count = var.topic != "" ? 1 : 0 }
