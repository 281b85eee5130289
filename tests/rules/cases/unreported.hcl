### These fail with the defaults, but such a default is mostly a placeholder that callers replace
resource "terraform_data" "this" { count = var.null_list[0].name == "" ? 0 : 1 }

variable "label" {
  type    = string
  default = null
}
locals { a = [for name in ["a"] : upper(var.label)] }

variable "pools" { default = { a = { ips = [] } } }
resource "terraform_data" "this" {
  for_each = var.pools
  input    = each.value.ips[0]
}

variable "ids" { default = [] }
resource "terraform_data" "store" {
  count = 1
  input = var.off ? ["a"] : []
}
locals { a = terraform_data.store[0].input[0] }

variable "key" { default = 0 }
locals { a = terraform_data.sorted[var.key].id }

### These fail because of a module's argument that isn't followed that far
module "child" {
  source = "./child"
  on     = false
}
resource "terraform_data" "this" { count = module.child.size }
locals { a = terraform_data.this[0].id }
#- child/main.tf
variable "on" {}
output "size" { value = var.on ? 1 : 0 }

### The finding is in the called module
module "child" {
  source = "./child"
  id     = terraform_data.three[*].id
}
#- child/main.tf
variable "id" {}
module "inner" {
  source = "./inner"
  id     = [length(var.id)]
}
#- child/inner/main.tf
variable "id" {}
output "id" { value = upper(var.id) }

### These are left to `validate`
import {
  to = terraform_data.single
  id = each.value
}

resource "terraform_data" "this" {
  lifecycle { replace_triggered_by = [terraform_data.three[count.index]] }
}
