### Two resources hang on the same switch; the second one reads the first without an index
variable "audit" {
  type    = bool
  default = true
}

resource "terraform_data" "policy" {
  count = var.audit ? 1 : 0
  input = "policy"
}

resource "terraform_data" "attachment" {
  count = var.audit ? 1 : 0
  input = terraform_data.policy.id # becomes terraform_data.policy[0].id
}

### Networks and their cards share the same map
variable "nets" {
  type    = map(object({ cidr = string }))
  default = { a = { cidr = "10.0.0.0/24" }, b = { cidr = "10.0.1.0/24" } }
}

resource "terraform_data" "net" {
  for_each = var.nets
  input    = each.value.cidr
}

resource "terraform_data" "card" {
  for_each = var.nets
  input    = terraform_data.net.id # becomes terraform_data.net[each.key].id
}

### The state of the platform became optional; its values are read all over the place
variable "with_platform" {
  type    = bool
  default = false
}

data "terraform_remote_state" "platform" {
  count   = var.with_platform ? 1 : 0
  backend = "local"
  config  = { path = "platform.tfstate" }
}

locals {
  region = data.terraform_remote_state.platform.outputs.region # becomes one(data.terraform_remote_state.platform[*].outputs.region)
}

#- outputs.tf
output "region" {
  value = local.region
}

output "host" {
  value = data.terraform_remote_state.platform.outputs.host # becomes one(data.terraform_remote_state.platform[*].outputs.host)
}

### The subnets of all networks; each network has a list of its own
variable "areas" {
  type    = set(string)
  default = ["east", "west"]
}

resource "terraform_data" "network" {
  for_each = var.areas
  input    = [{ name = "${each.key}-app" }, { name = "${each.key}-db" }]
}

output "subnets" {
  value = terraform_data.network.input.*.name # advised { for k, o in terraform_data.network : k => o.input[*].name }
}

### Count is a flag
variable "on" {
  type    = number
  default = 1
  validation {
    condition     = contains([0, 1], var.on)
    error_message = "0 or 1."
  }
}

resource "terraform_data" "gate" {
  count = var.on
}

output "id" {
  value = terraform_data.gate.id # becomes one(terraform_data.gate[*].id)
}

### Index beyond count
resource "terraform_data" "a" {
  count = 2
}

output "third" {
  value = terraform_data.a[2].id # reported
}

### Known key
resource "terraform_data" "logs" {
  for_each = toset(["main"])
}

output "id" {
  value = terraform_data.logs.main.id # advised terraform_data.logs["main"].id
}

### Module takes a list
resource "terraform_data" "site" {
  for_each = toset(["a", "b"])
}

module "monitor" {
  source = "./monitor"
  sites  = terraform_data.site.id # becomes values(terraform_data.site)[*].id
}

#- monitor/main.tf
variable "sites" {
  type = list(string)
}

output "sites" {
  value = join(",", var.sites)
}

### Place takes a list
resource "terraform_data" "site" {
  for_each = toset(["a", "b"])
}

output "ids" {
  value = join(",", terraform_data.site.id) # becomes join(",", values(terraform_data.site)[*].id)
}

### Place takes one value
variable "sites" {
  type    = map(string)
  default = { a = "x", b = "y" }
}

resource "terraform_data" "site" {
  for_each = var.sites
}

resource "terraform_data" "check" {
  for_each = var.sites
  input    = upper(terraform_data.site.id) # becomes upper(terraform_data.site[each.key].id)
}

### Star after attribute
resource "terraform_data" "a" {
  count = 2
}

output "ids" {
  value = terraform_data.a.id[*] # advised terraform_data.a[*].id
}
