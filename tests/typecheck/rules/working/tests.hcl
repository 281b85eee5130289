### Runs that read outputs, resources and other runs (terraform only)
variable "names" {
  type    = list(string)
  default = ["a", "b"]
}

resource "terraform_data" "node" {
  count = length(var.names)
  input = var.names[count.index]
}

resource "terraform_data" "zone" {
  for_each = toset(var.names)
}

output "ids" {
  value = terraform_data.node[*].id
}

output "names" {
  value = terraform_data.node[*].input
}

output "zones" {
  value = { for name, zone in terraform_data.zone : name => zone.id }
}

#- main.tftest.hcl
run "two" {
  assert {
    condition     = output.names[0] == "a" && output.names[1] == "b"
    error_message = "Names are ${join(", ", output.names)}."
  }
  assert {
    condition     = terraform_data.node[1].input == "b" && length(terraform_data.node) == 2
    error_message = "No b."
  }
  assert {
    condition     = terraform_data.zone["a"].id == output.zones["a"] && output.zones.b != ""
    error_message = "No zone."
  }
  assert {
    condition     = terraform_data.node[*].input == ["a", "b"]
    error_message = "Other names."
  }
}

run "three" {
  variables {
    names = concat(run.two.names, ["c"])
  }
  assert {
    condition     = terraform_data.node[2].input == "c" && terraform_data.zone["c"].id != ""
    error_message = "No c."
  }
  assert {
    condition     = length(run.two.ids) == 2 && run.two.ids[0] != ""
    error_message = "The first run has other ids."
  }
}

run "none" {
  variables {
    names = []
  }
  assert {
    condition     = length(output.ids) == 0 && terraform_data.node[*].id == []
    error_message = "There's one."
  }
}

### Runs with another module (terraform only)
resource "terraform_data" "web" {
  count = 2
}

#- helper/main.tf
resource "terraform_data" "web" {
  input = "h"
}

resource "terraform_data" "key" {
  for_each = toset(["a"])
  input    = each.key
}

output "ids" {
  value = [terraform_data.web.id]
}

#- main.tftest.hcl
run "setup" {
  module {
    source = "./helper"
  }

  assert {
    condition     = terraform_data.web.input == "h" && terraform_data.key["a"].input == "a"
    error_message = "No h."
  }
}

run "main" {
  assert {
    condition     = terraform_data.web[1].id != "" && length(run.setup.ids) == 1
    error_message = "No second one."
  }
}

### Plans of parts
resource "terraform_data" "node" {
  count = 2
  input = "n${count.index}"
}

resource "terraform_data" "zone" {
  for_each = toset(["a", "b"])
  input    = each.key
}

#- tests/parts.tftest.hcl
run "part" {
  command = plan

  plan_options {
    target  = [terraform_data.node, terraform_data.zone["a"]]
    replace = [terraform_data.node[0], terraform_data.zone["a"]]
  }

  assert {
    condition     = terraform_data.node[1].input == "n1"
    error_message = "No n1."
  }
}

### Variables and expected failures (terraform only)
variable "ports" {
  type    = list(number)
  default = [80]

  validation {
    condition     = alltrue([for port in var.ports : port > 0])
    error_message = "Too small."
  }
}

variable "hosts" {
  type    = list(object({ name = string }))
  default = null
}

resource "terraform_data" "port" {
  count = length(var.ports)
  input = var.ports[count.index]

  lifecycle {
    precondition {
      condition     = length(var.ports) < 3
      error_message = "Too many."
    }
  }
}

output "hosts" {
  value = try(var.hosts[*].name, [])
}

#- main.tftest.hcl
variables {
  ports = [1, 2]
  hosts = [{ name = "a" }]
}

run "hosts" {
  assert {
    condition     = output.hosts[0] == "a" && var.hosts[*].name == tolist(["a"])
    error_message = "No host."
  }
  assert {
    condition     = var.ports[1] == 2 && terraform_data.port[1].input == 2
    error_message = "No second port."
  }
}

run "too_small" {
  command = plan
  variables {
    ports = [0]
  }
  expect_failures = [var.ports]
}

run "too_many" {
  command = plan
  variables {
    ports = [1, 2, 3]
  }
  expect_failures = [terraform_data.port]
}

### Values that a module's tests override (terraform only)
module "network" {
  source = "./network"
  count  = 2
}

resource "terraform_data" "node" {
  count = 2
}

output "subnets" {
  value = module.network[*].subnet
}

#- network/main.tf
resource "terraform_data" "subnet" {
}

output "subnet" {
  value = terraform_data.subnet.id
}

#- main.tftest.hcl
override_resource {
  target = terraform_data.node
  values = { id = "n" }
}

override_module {
  target  = module.network[0]
  outputs = { subnet = "s" }
}

run "overridden" {
  assert {
    condition     = output.subnets[0] == "s" && terraform_data.node[1].id == "n"
    error_message = "Not overridden."
  }
}

### A variables file
variable "names" {
  type    = list(string)
  default = null
}

variable "enabled" {
  type    = bool
  default = false
}

variable "nets" {
  type = map(object({ cidr = string }))
}

resource "terraform_data" "node" {
  count = var.enabled ? 2 : 0
}

resource "terraform_data" "net" {
  for_each = var.nets
}

output "names" {
  value = [for name in var.names : upper(name)]
}

output "first" {
  value = terraform_data.node[1].id
}

output "net" {
  value = terraform_data.net["a"].id
}

#- terraform.tfvars
names   = ["a"]
enabled = true
nets    = { a = { cidr = "10.0.0.0/24" } }

#- main.tftest.hcl
run "all" {
  assert {
    condition     = output.first != "" && output.names[0] == "A"
    error_message = "No first one."
  }
}
