### An argument has to convert to its variable's type
module "child" {
  source = "./child"
  v      = { web = { port = 80, hosts = ["a"] }, db = { port = 5432 } }
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `v` takes elements of one type
}
#- child/main.tf
variable "v" { type = map(any) }

module "child" {
  source = "./child"
  v      = [{ port = 80, host = "a" }, { port = 5432 }]
}
#- child/main.tf
variable "v" { type = list(any) }

module "child" {
  source = "./child"
  v      = concat([{ a = "x" }], [{ b = "y" }])
}
#- child/main.tf
variable "v" { type = tuple([object({ a = string }), object({ b = string, c = optional(string) })]) }

### A `validation` that crashes
module "child" {
  source = "./child"
  v      = [{ name = "ping" }]
#>         ^^^^^^^^^^^^^^^^^^^ warning fails-by-default: This makes the module's validation of `var.v` fail: `rule.ports` is null
#> There, use `coalesce(rule.ports, [])`
}
#- child/main.tf
variable "v" {
  type = list(object({ name = string, ports = optional(list(number)) }))
  validation {
    condition     = alltrue([for rule in var.v : length(rule.ports) <= 10])
    error_message = "Too many ports."
  }
}

### With `nullable = false`, each instance that passes null gets the default
module "child" {
  source   = "./child"
  for_each = { web = { on = null }, db = { on = false } }
  on       = each.value.on
}
locals { a = module.child["web"].ids[0] }
#- child/main.tf
variable "on" {
  type     = bool
  default  = true
  nullable = (false)
}
resource "terraform_data" "log" { count = var.on ? 1 : 0 }
output "ids" { value = terraform_data.log[*].id }

### An override of `type` keeps the defaults of `optional`
variable "v" { type = object({ zones = optional(list(string), ["a"]) }) }
locals { a = var.v.zones[0] }
#- override.tf
variable "v" { type = object({ zones = optional(list(string)) }) }
#- terraform.tfvars
v = {}

### A fix has to work two calls deep
module "child" {
  source = "./child"
  v      = terraform_data.sorted[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.sorted` uses `for_each`, so it's a map, not a list
#> manual: Use `{ for k, o in terraform_data.sorted : k => o.id }` (keeps the keys)
}
#- child/main.tf
variable "v" {}
module "inner" {
  source = "./inner"
  v      = var.v
}
#- child/inner/main.tf
variable "v" {}
resource "terraform_data" "node" { for_each = var.v }

### A placeholder doesn't count against a fix
variable "v" {
  type    = map(object({ id = string }))
  default = {}
}
locals { a = element(var.v[*].id, 0) }
#>                   ^^^^^^^^^^^ warning map-splat: `var.v` is a map, not a list
#> unsafe: Use `values(var.v)[*].id` (sorted by key)
#> update: Use `[for o in var.v : o.id]` (sorted by key)

### But `--unsafe` doesn't break a plan that works with it
variable "v" {
  type    = list(object({ id = string }))
  default = []
}
locals { a = var.v[*].id[0] }
#>           ^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `id`, not to the list
#> manual: Use `var.v[0].id`
#> manual: Use `(var.v[*].id)[0]`

### Text is no placeholder for a number if a splat has picked it
variable "v" { default = [{ name = "a", port = 80 }] }
locals { a = one(var.v[*].name) + 1 }
#>           ^^^^^^^^^^^^^^^^^^ warning type-mismatch: With the default of `var.v`, `+` can't join strings

### A `for_each` that works today may rely on the nesting
locals { nested = [terraform_data.three[*].id] }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> update: Use `terraform_data.three[*].id` (without the brackets)
resource "terraform_data" "this" {
  for_each = { ids = local.nested }
}

### A fix has to work in a call that may have no instances, and behind a condition
module "child" {
  source   = "./child"
  for_each = var.zones
  v        = terraform_data.off.id
#>           ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.off` uses `count`, so it needs an index
}
#- child/main.tf
variable "v" { type = string }
output "name" { value = "a-${var.v}" }

module "child" {
  source = "./child"
  on     = var.on
  v      = terraform_data.sorted[*].id
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.sorted` uses `for_each`, so it's a map, not a list
#> manual: Use `{ for k, o in terraform_data.sorted : k => o.id }` (keeps the keys)
}
#- child/main.tf
variable "on" {}
variable "v" {}
output "first" { value = var.on ? var.v["eu"] : "" }

### A key is missing because a switch leaves a loop's result empty
locals {
  ids = { for i, o in terraform_data.off : "n${i}" => o.id }
  a   = local.ids["n0"]
#>      ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
}

### A map that's passed on may lack an attribute of the next variable
module "child" {
  source = "./child"
  disk   = { sise = "10" }
#>         ^^^^^^^^^^^^^^^ warning type-mismatch: This makes the module's `module.inner` fail: `var.disk` lacks `size`
}
#- child/main.tf
variable "disk" { type = map(string) }
module "inner" {
  source = "./inner"
  disk   = var.disk
}
#- child/inner/main.tf
variable "disk" { type = object({ size = number }) }
