### `enabled` guards like `count` (tofu only)
variable "names" {
  type    = list(string)
  default = null
}
variable "on" { default = false }
resource "terraform_data" "opt" {
  lifecycle { enabled = var.on }
}
resource "terraform_data" "web" { count = 2 }
resource "terraform_data" "each" { for_each = toset(terraform_data.opt[*].id) }
resource "terraform_data" "guarded" {
  input = [var.names[*], terraform_data.opt.id]
  lifecycle { enabled = var.names != null }
}
resource "terraform_data" "never" {
  input = terraform_data.web[5].id
  lifecycle { enabled = false }
}
output "id" { value = terraform_data.opt != null ? terraform_data.opt.id : null }

### `convert` and outputs with a type (terraform only)
variable "names" {
  type    = list(string)
  default = null
}
resource "terraform_data" "web" { count = 2 }
resource "terraform_data" "twin" { count = length(convert(terraform_data.web[*].id, list(string))) }
output "null" { value = convert(var.names, set(string)) }
output "converted" { value = convert([terraform_data.web[*].id], list(list(string))) }
output "typed" {
  type  = list(list(string))
  value = [terraform_data.web[*].id]
}

### A caller sees the type of an output (terraform only)
module "child" { source = "./child" }
resource "terraform_data" "user" { for_each = module.child.names }
#- child/main.tf
output "names" {
  type  = set(string)
  value = ["a"]
}

### Functions and operators that accept null or keep a length
variable "names" {
  type    = list(string)
  default = null
}
resource "terraform_data" "web" { count = try(null || true, false) ? 1 : 0 }
resource "terraform_data" "twin" { count = length(ephemeralasnull(terraform_data.web[*].id)) }
output "all" { value = [format("%v", var.names), terraform_data.web[0].id, element(terraform_data.web[*].id, -1)] }

### An import that's switched off
variable "names" {
  type    = list(string)
  default = null
}
variable "on" { default = false }
resource "terraform_data" "vpc" {}
import {
  for_each = var.on ? toset(["a"]) : toset([])
  to       = terraform_data.vpc
  id       = join(",", var.names)
}

### The tfvars count for every rule
variable "names" {
  type    = list(string)
  default = null
}
variable "on" { default = false }
resource "terraform_data" "opt" { count = var.on ? 1 : 0 }
output "all" { value = [var.names[*], length(var.names), terraform_data.opt[0].id] }
#- terraform.tfvars
names = ["a"]
#- .auto.tfvars
on = true

### A run's variables aren't converted (tofu only)
variable "servers" { type = list(object({ name = string })) }
variable "names" { type = set(string) }
#- main.tofutest.hcl
run "plan" {
  variables {
    servers = [{ name = "a" }]
    names   = ["a", "b"]
  }
  assert {
    condition     = var.servers[*].name == ["a"] && var.names.0 == "a"
    error_message = "Other names."
  }
}

### A test file declares its own variable (terraform only)
variable "hosts" { type = map(object({ ip = string })) }
#- main.tftest.hcl
variable "hosts" {
  type    = list(object({ ip = string }))
  default = [{ ip = "1" }]
}
run "plan" {
  variables {
    hosts = { for ip in var.hosts[*].ip : ip => { ip = ip } }
  }
}
