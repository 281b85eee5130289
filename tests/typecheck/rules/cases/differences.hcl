### A module without that output
module "box" {
  source = "./box"
  count  = 2
}
locals { a = module.box[*].terraform_data.machine.id }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `module.box` has no output `terraform_data`
#- box/main.tf
resource "terraform_data" "machine" {}

module "box" { source = "./box" }
locals {
  a = module.box.nmae
#>    ^^^^^^^^^^^^^^^ error unknown-attribute: `module.box` has no output `nmae`
#> unsafe: Use `module.box.name`
  b = module.box.host.nmae
#>    ^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `module.box.host` has no `nmae`
#> unsafe: Use `module.box.host.name`
}
#- box/main.tf
output "name" { value = "a" }
output "host" { value = { name = "a" } }

### Where two results differ
locals { a = var.on ? { vm = { disks = [{ size = 1 }] } } : { vm = { disks = [{ size = [1] }] } } }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `vm.disks[*].size` is a number in one result, but a list in the other

locals { a = var.on ? [{ name = "a", ports = [1] }] : [{ name = "b" }] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: Only one result has `ports`, so their types differ

locals { a = var.on ? { vm = { name = "a", ports = [1] } } : { vm = { name = "b" } } }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: Only one result has `vm.ports`, so their types differ

locals { a = var.on ? { name = "a" } : sensitive({ name = "b", hidden = [1] }) }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: The results have different types

### Where an argument differs from its type
module "child" {
  source = "./child"
  hosts  = var.hosts
#>         ^^^^^^^^^ error type-mismatch: `hosts` needs `nics[*].ip` to be a list, not a string
}
#- child/main.tf
variable "hosts" { type = list(object({ nics = list(object({ ip = list(string) })) })) }

### Secret keys stay out of the message at any depth
locals { a = var.on ? { vm = { name = "a" } } : { vm = sensitive({ name = "b", hidden = [1] }) } }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: The results have different types

### A map's key isn't written as a splat
variable "site" { type = object({ teams = map(object({ hosts = list(object({ port = list(number) })) })) }) }
module "app" {
  source = "./app"
  site   = var.site
#>         ^^^^^^^^ error type-mismatch: `site` needs `teams[…].hosts[*].port` to be a number, not a list
}
#- app/main.tf
variable "site" { type = object({ teams = map(object({ hosts = list(object({ port = number })) })) }) }
