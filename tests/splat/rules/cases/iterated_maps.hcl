### A `for_each` shows that a value of unknown type is a map
resource "terraform_data" "a" {
  for_each = var.any
  input    = each.value.name
}
output "full" { value = var.any[*].name }
#>                      ^^^^^^^^^^^^^^^ warning map-splat: `var.any` is used in `for_each`, so it's a map, not a list
#> manual: Use `values(var.any)[*].name`
#> manual: Use `[for o in var.any : o.name]`
#> manual: Use `{ for k, o in var.any : k => o.name }` (keeps the keys)
output "legacy" { value = var.any.*.port }
#>                        ^^^^^^^^^^^^^^ warning map-splat: `var.any` is used in `for_each`, so it's a map, not a list
#> manual: Use `values(var.any)[*].port`
#> manual: Use `[for o in var.any : o.port]`
#> manual: Use `{ for k, o in var.any : k => o.port }` (keeps the keys)

locals { repos = yamldecode(file("repos.yaml")) }
module "repo" {
  source   = "org/repo/github"
  for_each = (local.repos)
  name     = lookup(each.value, "name", each.key)
}
output "a" { value = join(",", local.repos[*].name) }
#>                             ^^^^^^^^^^^^^^^^^^^ warning map-splat: `local.repos` is used in `for_each`, so it's a map, not a list
#> manual: Use `values(local.repos)[*].name`
#> manual: Use `[for o in local.repos : o.name]`

### It only counts for the same reference
data "aws_route53_zone" "a" {
  for_each = var.any.zones
  name     = each.value["name"]
}
output "same" { value = join(",", var.any["zones"][*].name) }
#>                                ^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `var.any["zones"]` is used in `for_each`, so it's a map, not a list
#> manual: Use `values(var.any["zones"])[*].name`
#> manual: Use `[for o in var.any["zones"] : o.name]`
output "other" { value = var.any.hosts[*].name }
output "whole" { value = var.any[*].name }

locals { alias = var.any }
resource "terraform_data" "a" {
  for_each = local.alias
  input    = each.value.name
}
output "a" { value = var.any[*].name }

### A null default keeps its fallback
variable "groups" { default = null }
resource "terraform_data" "a" {
  for_each = var.groups
  input    = each.value.name
}
output "a" { value = var.groups[*].name }
#>                   ^^^^^^^^^^^^^^^^^^ warning map-splat: `var.groups` is used in `for_each`, so it's a map, not a list
#> manual: Use `values(merge(var.groups, {}))[*].name`
#> manual: Use `[for o in merge(var.groups, {}) : o.name]`
#> manual: Use `{ for k, o in merge(var.groups, {}) : k => o.name }` (keeps the keys)

### A `dynamic` block and an `import` also take lists
resource "aws_instance" "a" {
  dynamic "ebs_block_device" {
    for_each = var.any
    content { device_name = ebs_block_device.value.name }
  }
}
import {
  for_each = var.any
  to       = terraform_data.named[each.value.name]
  id       = each.value.id
}
output "a" { value = var.any[*].name }

### A list can be turned into a map
resource "terraform_data" "a" {
  for_each = { for o in var.any : o.name => o }
  input    = each.value.ip
}
output "a" { value = var.any[*].name }

### The values may be strings, and the name a key
resource "terraform_data" "a" {
  for_each = var.any
  input    = each.value
}
output "a" { value = var.any[*].team }

resource "terraform_data" "a" {
  for_each = var.any
  input    = lookup(var.tags, "team", each.value)
}
output "a" { value = var.any[*].team }

### A splat that reads no attribute, or has a fallback, may work
resource "terraform_data" "a" {
  for_each = var.any
  input    = each.value.name
}
output "bare" { value = var.any[*] }
output "key" { value = var.any[*]["admin"] }
output "either" { value = try(var.any[*].name, values(var.any)[*].name) }
output "test" { value = can(var.any[*].name) }

### A splat with an error gets no second finding
resource "terraform_data" "a" {
  for_each = var.any
  input    = each.value.ami
}
resource "aws_instance" "a" { ami = var.any[*].ami }
#>                                  ^^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list
#> guess: Use `var.any[0].ami` (only the first)

### The error keeps its repair
resource "terraform_data" "a" {
  for_each = var.any
  input    = each.value.name
}
resource "terraform_data" "b" { for_each = var.any[*].name }
#>                                         ^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `toset(var.any[*].name)`

### An empty map is only a placeholder
variable "groups" { default = {} }
resource "terraform_data" "a" {
  for_each = var.groups
  input    = each.value.name
}
resource "terraform_data" "b" {
  count = length(var.groups)
  input = join(",", var.groups[*].name)
#>                  ^^^^^^^^^^^^^^^^^^ warning map-splat: `var.groups` is used in `for_each`, so it's a map, not a list
#> manual: Use `values(var.groups)[*].name`
#> manual: Use `[for o in var.groups : o.name]`
#> manual: Use `var.groups[count.index].name`
}

### A written value decides
variable "groups" { default = { name = { name = "a" } } }
resource "terraform_data" "a" {
  for_each = var.groups
  input    = each.value.name
}
output "a" { value = var.groups[*].name }

variable "groups" { default = [] }
resource "terraform_data" "a" {
  for_each = var.groups
  input    = each.value.name
}
output "a" { value = var.groups[*].name }
