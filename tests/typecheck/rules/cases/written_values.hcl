### A default that isn't empty gets the rule and the advice that a type would
variable "subnets" { default = { a = { cidr = "10.0.1.0/24" } } }
locals {
  a = var.subnets[*].cidr
#>    ^^^^^^^^^^^^^^^^^^^ warning map-splat: With its default, `var.subnets` is an object, not a list
#> manual: Use `values(var.subnets)[*].cidr`
#> manual: Use `[for o in var.subnets : o.cidr]`
#> manual: Use `{ for k, o in var.subnets : k => o.cidr }` (keeps the keys)
  b = var.subnets.*.cidr
#>    ^^^^^^^^^^^^^^^^^^ warning map-splat: With its default, `var.subnets` is an object, not a list
#> manual: Use `values(var.subnets)[*].cidr`
#> manual: Use `[for o in var.subnets : o.cidr]`
#> manual: Use `{ for k, o in var.subnets : k => o.cidr }` (keeps the keys)
  c = [for subnet in var.subnets : subnet.cdir]
#>                                 ^^^^^^^^^^^ warning unknown-attribute: With the default of `var.subnets`, the elements have no `cdir`
#> manual: Use `subnet.cidr`
}

variable "pool" { default = { name = "a" } }
locals { a = var.pool.size }
#>           ^^^^^^^^^^^^^ warning unknown-attribute: With its default, `var.pool` has no `size`

variable "n" { default = 1 }
resource "terraform_data" "few" { count = var.n }
locals { a = terraform_data.few[1].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: With the default of `var.n`, `terraform_data.few` has no instance `[1]`
#> manual: Use `terraform_data.few[0].id`

variable "env" { default = "dev" }
variable "extra" { default = [] }
variable "label" {
  type    = string
  default = null
}
locals { sites = { dev = { a = { name = "a" } }, prod = { a = { size = 1 } } } }
resource "terraform_data" "this" {
  for_each = local.sites[var.env]
  input    = [each.value.size, var.extra, var.label, terraform_data.single.triggers_replace]
#>            ^^^^^^^^^^^^^^^ warning unknown-attribute: With the default of `var.env`, `each.value` has no `size`
}

module "child" {
  source = "./child"
  on     = false
}
locals { a = join(",", [module.child.id]) }
#>                      ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `module.child.id` is null
#> manual: Use `module.child.id[*]` for the whole list
#- child/main.tf
variable "on" {}
output "id" {
  type  = string
  value = var.on ? "a" : null
}

### So does a value in tfvars, but no advice shows one of its keys
variable "subnets" {}
locals {
  a = var.subnets[*].cidr
#>    ^^^^^^^^^^^^^^^^^^^ warning map-splat: With terraform.tfvars, `var.subnets` is an object, not a list
#> manual: Use `values(var.subnets)[*].cidr`
#> manual: Use `[for o in var.subnets : o.cidr]`
#> manual: Use `{ for k, o in var.subnets : k => o.cidr }` (keeps the keys)
  b = var.subnets.privat.cidr
#>    ^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: With terraform.tfvars, `var.subnets` has no `privat`
  c = [for subnet in var.subnets : subnet.cdir]
#>                                 ^^^^^^^^^^^ warning unknown-attribute: With terraform.tfvars, the elements have no `cdir`
}
#- terraform.tfvars
subnets = { private = { cidr = "10.0.1.0/24" } }

### Placeholders are quiet
variable "tenant" { default = "" }
variable "project" { default = "your-project-number" }
variable "pool" { default = { name = "", zones = [] } }
locals {
  ids = [for id in [var.tenant] : id if id != ""]
  a   = local.ids[0]
  b   = var.project + 1
  c   = var.pool.zones[0]
}

### A null decides no instances
variable "keep" {
  type    = bool
  default = null
}
resource "terraform_data" "this" { count = var.keep ? 1 : 0 }
#>                                         ^^^^^^^^ warning fails-by-default: Fails when `var.keep` is null
locals { a = var.keep ? 1 : 0 }

### A default that fails on purpose is quiet
variable "env" { default = "unset" }
locals { a = var.env != "unset" ? true : tobool("Set an environment") }

### A variable that only decides the instances isn't named
variable "copies" { default = 2 }
variable "users" { default = ["a"] }
resource "terraform_data" "this" {
  count = var.copies
  input = "for ${var.users}"
#>               ^^^^^^^^^ warning type-mismatch: With the default of `var.users`, can't insert a list into a string
#> manual: Use `join(", ", var.users)`
#> guess: Use `jsonencode(var.users)` (as JSON)
#> guess: Use `formatlist("for %s", var.users)` (one string for each)
}

### An empty string for a number is a placeholder, even in a default that says more
variable "jobs" { default = { example = { timeout = "", http = true } } }
resource "terraform_data" "this" {
  for_each = var.jobs
  input    = each.value.timeout * 60
}
