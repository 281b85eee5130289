### A disabled block is read like a list or an object (tofu only)
variable "on" { default = false }
resource "terraform_data" "opt" {
  lifecycle { enabled = var.on }
}
locals {
  a = terraform_data.opt.id # becomes one(terraform_data.opt[*].id)
  b = [for o in terraform_data.opt : o.id] # advised terraform_data.opt[*].id
  c = "id-${try(terraform_data.opt[0].id, "none")}" # becomes "id-${try(terraform_data.opt.id, "none")}"
}

### A disabled block in a string (tofu only)
variable "on" { default = false }
resource "terraform_data" "opt" {
  lifecycle { enabled = var.on }
}
output "name" {
  value = "id-${terraform_data.opt[0].id}" # reported
}

### `enabled` is only known after apply (tofu only)
resource "terraform_data" "web" { count = 2 }
resource "terraform_data" "probe" {
  lifecycle {
    enabled = length(compact(terraform_data.web[*].id)) > 0 # reported
  }
}

### A provider for each element of a list (tofu only)
provider "terraform" {
  alias    = "zone"
  for_each = ["a", "b"] # becomes toset(["a", "b"])
}

### An import for each member of a map
locals { hosts = tomap({ a = { id = "1" } }) }
resource "terraform_data" "web" { count = 2 }
import {
  for_each = local.hosts[*].id # advised [for o in local.hosts : o.id]
  to       = terraform_data.web[each.key]
  id       = each.value
}

### An import with unknown keys
resource "terraform_data" "web" { count = 2 }
resource "terraform_data" "zone" { for_each = toset(["a"]) }
import {
  for_each = toset(terraform_data.web[*].id) # reported
  to       = terraform_data.zone[each.key]
  id       = each.value
}

### The type of an output decides the fix (terraform only)
resource "terraform_data" "zone" { for_each = toset(["a", "b"]) }
output "list" {
  type  = list(string)
  value = terraform_data.zone.id # becomes values(terraform_data.zone)[*].id
}
output "map" {
  type  = map(string)
  value = terraform_data.zone[*].id # advised { for k, o in terraform_data.zone : k => o.id }
}

### An output takes one of two instances (terraform only)
resource "terraform_data" "web" { count = 2 }
output "id" {
  type  = string
  value = terraform_data.web.id # reported
}

### `convert` returns a list (terraform only)
locals { names = convert(["a"], list(string)) }
resource "terraform_data" "user" {
  for_each = local.names # becomes toset(local.names)
}
