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
  second = terraform_data.topic.id # reported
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
