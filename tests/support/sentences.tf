variable "on" { type = bool }
variable "any" {}
variable "zones" { type = list(string) }
variable "names" { type = set(string) }
variable "members" { type = map(list(string)) }
variable "grid" { type = list(list(string)) }
variable "users" { type = map(object({ mail = string })) }
variable "region" {
  type    = string
  default = null
}
variable "site" {
  type    = object({ index = string })
  default = null
}
variable "disks" {
  type    = list(object({ size = number }))
  default = null
}
variable "hosts" {
  type = list(object({
    name  = string
    gpu   = optional(object({ id = string }))
    nics  = list(object({ ip = string, ports = list(string) }))
    mount = map(object({ path = string }))
  }))
}

resource "terraform_data" "web" { count = 3 }
resource "terraform_data" "some" {
  count = length(var.zones)
  input = { name = "a" }
}
resource "terraform_data" "switch" { count = var.on ? 1 : 0 }
resource "terraform_data" "none" { count = 0 }
resource "terraform_data" "keyed" { for_each = { a = 1, b = 2 } }
resource "terraform_data" "zoned" { for_each = toset(var.zones) }
resource "terraform_data" "single" {}
resource "terraform_data" "only" { count = 1 }
resource "terraform_data" "enabled" {
  lifecycle { enabled = var.on }
}
resource "aws_instance" "web" { count = 2 }
variable "sizes" { default = [{ gb = 20 }, { gb = 40 }] }
module "remote" { source = "example/remote/test" }

locals {
  pair  = [{ id = "a" }, { id = "b" }]
  holes = [{ id = "a" }, { name = "b" }]
  ports = { web = { port = 80 }, tls = { port = 443 } }
  null_ = null
  first_use = var.disks[*].size
}
