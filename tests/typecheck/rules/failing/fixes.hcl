### A null or a map would break the string that reads it
variable "on" { default = false }
resource "terraform_data" "opt" { count = var.on ? 1 : 0 }
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "zone" { for_each = toset(var.zones) }
locals {
  a = terraform_data.opt[0].id # reported
  b = terraform_data.zone.id # reported
  c = "${local.a}/${local.b}"
  d = templatefile("${path.module}/ssh.tftpl", { id = terraform_data.zone.id }) # reported
}
#- ssh.tftpl
ssh ${id}

### A null would break the called module
variable "on" { default = false }
resource "terraform_data" "opt" { count = var.on ? 1 : 0 }
module "child" {
  source = "./child"
  id     = terraform_data.opt[0].id # reported
}
#- child/main.tf
variable "id" { type = string }
output "name" { value = "id-${var.id}" }

### An output that works keeps its shape, since other callers may rely on it
module "child" { source = "./child" }
output "ids" {
  value = join(",", [module.child.ids]) # reported
}
#- child/main.tf
resource "terraform_data" "web" { count = 2 }
output "ids" {
  value = [terraform_data.web[*].id] # reported
}

### Instances are paired with their sorted keys
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "zone" { for_each = toset(var.zones) }
output "ids" {
  value = zipmap(keys(terraform_data.zone), terraform_data.zone[*].id) # becomes zipmap(keys(terraform_data.zone), values(terraform_data.zone)[*].id)
}

### Instances are paired with their list, without a splat
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "zone" { for_each = toset(var.zones) }
output "ids" {
  value = zipmap(var.zones, terraform_data.zone.id) # advised zipmap(var.zones, [for k in var.zones : terraform_data.zone[k].id])
}

### A missing splat's fix keeps all elements
locals {
  hosts = [{ nics = [{ ip = "a" }, { ip = "b" }] }]
  ips   = join(",", local.hosts[*].nics.ip) # advised join(",", flatten(local.hosts[*].nics[*].ip))
}

### Each instance reads its counterpart by key
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "zone" { for_each = toset(var.zones) }
resource "terraform_data" "route" {
  for_each = toset(var.zones)
  input    = upper(terraform_data.zone[*].id) # becomes upper(terraform_data.zone[each.key].id)
}

### Counting the lists isn't counting their elements
resource "terraform_data" "web" {
  count = 2
  input = tolist(["a", "b", "c"])
}
resource "terraform_data" "record" {
  count = length(flatten(terraform_data.web[*].output)) # reported
}

### Brackets around a splat of lists are two levels too many
variable "cards" {
  type    = list(object({ addresses = list(string) }))
  default = [{ addresses = ["10.0.0.9"] }]
}
output "resolvers" {
  value = join(",", [var.cards[*].addresses]) # advised join(",", flatten(var.cards[*].addresses))
}

### Both blocks have gone from `count` to `for_each`
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "net" { for_each = toset(var.zones) }
resource "terraform_data" "link" {
  for_each = toset(var.zones)
  input    = element(terraform_data.net[*].id, count.index) # advised terraform_data.net[each.key].id
}

### The strings are the IDs already
resource "terraform_data" "net" { count = 2 }
locals { subnets = terraform_data.net[*].id }
output "ids" {
  value = local.subnets[*].id # advised local.subnets
}

### Only the author can drop a key, or take all instances for one
resource "terraform_data" "single" {}
resource "terraform_data" "group" { for_each = toset(["admin", "web"]) }
locals {
  first  = terraform_data.single["one"].id # reported
  groups = join(",", [terraform_data.group.id]) # advised join(",", values(terraform_data.group)[*].id)
}

### All arguments of `try` fail
variable "on" { default = false }
resource "terraform_data" "public" { count = var.on ? 1 : 0 }
resource "terraform_data" "private" { count = var.on ? 1 : 0 }
output "id" {
  value = try(terraform_data.public[0].id, terraform_data.private[0].id) # advised try(terraform_data.public[0].id, one(terraform_data.private[*].id))
}

### The ID of an optional block as a list, while the block is on
variable "create" { default = true }
resource "terraform_data" "vpc" { count = var.create ? 1 : 0 }
output "ids" {
  value = concat(terraform_data.vpc[0].id, ["a"]) # advised concat(terraform_data.vpc[*].id, ["a"])
}

### The ID of an optional block as a list, while the block is off
variable "create" { default = false }
resource "terraform_data" "vpc" { count = var.create ? 1 : 0 }
output "ids" {
  value = concat(terraform_data.vpc[0].id, ["a"]) # advised concat(terraform_data.vpc[*].id, ["a"])
}
