# Every case can use these.

variable "any" {}
variable "on" { type = bool }
variable "size" { type = number }
variable "name" { type = string }
variable "names" { type = list(string) }
variable "ports" { type = list(number) }
variable "zones" { type = set(string) }
variable "tags" { type = map(string) }
variable "host" { type = object({ name = string, port = number }) }
variable "hosts" { type = list(object({ name = string, port = number, nics = list(object({ ip = string })) })) }
variable "teams" { type = list(object({ name = string, users = list(string), zones = set(string) })) }
variable "sites" { type = map(object({ name = string, ips = list(string), tags = map(string) })) }
variable "off" { default = false }

variable "null_list" {
  type    = list(object({ name = string }))
  default = null
}

variable "null_object" {
  type    = object({ name = string })
  default = null
}

resource "terraform_data" "single" { input = 1 }
resource "terraform_data" "one" { count = 1 }
resource "terraform_data" "three" { count = 3 }
resource "terraform_data" "maybe" { count = var.on ? 1 : 0 }
resource "terraform_data" "off" { count = var.off ? 1 : 0 }
resource "terraform_data" "named" { for_each = toset(var.names) }
resource "terraform_data" "site" { for_each = var.sites }
resource "terraform_data" "sorted" { for_each = toset(["eu", "us"]) }

resource "terraform_data" "enabled" {
  lifecycle { enabled = var.on }
}

resource "aws_instance" "web" { count = 2 }

# This provider has no table, so its attributes have no types.
resource "other_thing" "two" { count = 2 }
resource "other_thing" "keyed" { for_each = toset(["eu", "us"]) }
