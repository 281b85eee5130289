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

### Text is no placeholder for a number if a splat has picked it
variable "v" { default = [{ name = "a", port = 80 }] }
locals { a = one(var.v[*].name) + 1 }
#>           ^^^^^^^^^^^^^^^^^^ warning type-mismatch: With the default of `var.v`, `+` can't join strings

### A key is missing because a switch leaves a loop's result empty
locals {
  ids = { for i, o in terraform_data.off : "n${i}" => o.id }
  a   = local.ids["n0"]
#>      ^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `local.ids` is empty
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
