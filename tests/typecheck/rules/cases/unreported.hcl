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

### These are left to `validate`
import {
  to = terraform_data.single
  id = each.value
}
