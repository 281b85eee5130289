variable "on" { type = bool }
variable "zero" { type = number }
variable "key" { type = string }
variable "names" { type = list(string) }
variable "host" { type = object({ name = string }) }
variable "hosts" { type = list(object({ name = string, tags = map(string), nics = list(object({ ip = string })) })) }
variable "sites" { type = map(object({ name = string, nics = list(object({ ip = string })) })) }
variable "groups" { type = map(list(string)) }
variable "regions" { type = list(map(object({ name = string }))) }
variable "pair" { type = object({ a = object({ name = string }), b = object({ name = string }) }) }
variable "loose" { type = map(any) }

variable "any_list" {}
variable "any_map" {}
variable "any_object" {}
variable "unset" { default = null }
variable "blank" { default = "" }
variable "letters" { default = ["a"] }

variable "no_pair" {
  type    = object({ a = object({ name = string }), b = object({ name = string }) })
  default = null
}

variable "no_hosts" {
  type    = list(object({ ips = list(string) }))
  default = []
}

resource "terraform_data" "single" { input = "a" }

resource "terraform_data" "only" {
  count = 1
  input = [{ ips = ["a"] }]
}

resource "terraform_data" "on" {
  count = var.on ? 1 : 0
  input = 1
}

resource "terraform_data" "off" {
  count = var.on ? 0 : 1
  input = 1
}

resource "terraform_data" "off_too" {
  count = var.on ? 0 : 1
  input = 2
}

resource "terraform_data" "unnamed" {
  count = var.blank != "" ? 1 : 0
  input = 1
}

resource "terraform_data" "keyed" {
  for_each = toset(["eu", "us"])
  input    = var.any_object
}

resource "terraform_data" "json" { input = var.key }

locals {
  unknown = jsondecode("[{ \"name\": \"${terraform_data.json.output}\" }]")
  disks   = tolist([{ disk = { size = 1 } }, { disk = false ? { size = 2 } : null }])
  off     = terraform_data.off
  ports   = { web = { port = 80 }, tls = { port = 443 } }

  off_input = one(terraform_data.off[*].input)
}
