variable "any" {}
variable "on" { default = false }
variable "size" { default = 10 }
variable "zones" {
  type    = list(string)
  default = ["a", "b"]
}
variable "names" { type = set(string) }
variable "members" { type = map(list(string)) }
variable "site" { type = object({ index = string }) }
variable "disks" {
  type    = list(object({ name = string }))
  default = []
}
variable "hosts" {
  type = list(object({ gpu = object({ id = string }), nics = list(object({ ip = string })) }))
}
variable "password" {
  type      = string
  default   = null
  sensitive = true
}

resource "aws_eip" "pair" { count = 2 }
resource "aws_eip" "many" { count = var.size }
resource "aws_eip" "switch" { count = var.on ? 1 : 0 }
resource "aws_eip" "keyed" { for_each = toset(["a", "b"]) }
resource "aws_eip" "only" { count = 1 }
resource "aws_eip" "single" {}

variable "grid" { type = list(list(object({ id = string }))) }
variable "maps" { type = list(map(string)) }
variable "extra" {
  type    = list(string)
  default = null
}
variable "cluster" {
  type    = object({ pools = list(string) })
  default = { pools = [] }
}
variable "label" {
  type    = string
  default = null
}

locals {
  eips  = aws_eip.keyed
  holes = [{ id = "a" }, { name = "b" }]
  ids   = aws_eip.pair[*].id
  rows  = [for zone in var.zones : { zone = zone }]
}
