### Lists where something else belongs
resource "terraform_data" "web" { count = 2 }
variable "zones" { default = ["b", "a"] }
resource "terraform_data" "zone" { for_each = toset(var.zones) }
locals {
  a = { (terraform_data.web[*].id) = 1 } # reported
  b = join("", terraform_data.web[*]) # reported
  c = [for i, o in terraform_data.zone : i + 1] # reported
  d = "https://${terraform_data.web[*].id[0]}" # becomes "https://${terraform_data.web[0].id}"
}

### Brackets, loops and indexes in less common forms
resource "terraform_data" "vpc" {}
resource "terraform_data" "web" { count = 2 }
locals {
  vpc = terraform_data.vpc
  ids = tolist(["a", "b"])

  a = join(",", ["c", local.ids]) # becomes join(",", concat(["c"], local.ids))
  b = join(",", [slice(local.ids, 0, 1)]) # becomes join(",", slice(local.ids, 0, 1))
  c = join(",", [[for id in local.ids : upper(id)]]) # becomes join(",", [for id in local.ids : upper(id)])
  d = [for o in local.vpc : o.id] # advised [local.vpc.id]
  e = terraform_data.vpc["id"] # becomes terraform_data.vpc.id
  f = terraform_data.web[-1].id # advised terraform_data.web[length(terraform_data.web) - 1].id
}

### A null list in a template, and in an operand that runs
variable "names" {
  type    = list(string)
  default = null
}
locals {
  a = "%{for n in var.names}${n}%{endfor}" # becomes "%{for n in coalesce(var.names, [])}${n}%{endfor}"
  b = var.names != null || length(var.names) > 0 # becomes var.names != null || length(coalesce(var.names, [])) > 0
}

### A block without instances
variable "on" { default = false }
resource "terraform_data" "opt" { count = var.on ? 1 : 0 }
locals {
  a = coalesce("", join("", terraform_data.opt[*].id)) # reported
}

### An operand of a block without instances
variable "on" { default = false }
resource "terraform_data" "opt" { count = var.on ? 1 : 0 }
locals {
  b = !var.on && terraform_data.opt[0].id == "a" # reported
}

### An element of a block without instances
variable "on" { default = false }
resource "terraform_data" "opt" { count = var.on ? 1 : 0 }
locals {
  c = element(flatten(terraform_data.opt[*].id), 0) # advised try(element(flatten(terraform_data.opt[*].id), 0), null)
}

### A step after `one` of a block without instances
variable "on" { default = false }
resource "terraform_data" "opt" { count = var.on ? 1 : 0 }
locals {
  id = one(terraform_data.opt).id # reported
}

### An id decides a count through another resource
resource "terraform_data" "vpc" {}
resource "terraform_data" "link" { input = terraform_data.vpc.id }
resource "terraform_data" "subnet" {
  count = terraform_data.link.input != "" ? 1 : 0 # reported
}

### The elements lack an attribute that a module requires
resource "terraform_data" "web" { count = 2 }
module "child" {
  source = "./child"
  hosts  = [for o in terraform_data.web : { key = o.id }] # reported
}
#- child/main.tf
variable "hosts" { type = list(object({ id = string })) }

### The tfvars switch a block off
variable "on" { default = true }
resource "terraform_data" "opt" { count = var.on ? 1 : 0 }
output "id" {
  value = terraform_data.opt[0].id # becomes one(terraform_data.opt[*].id)
}
#- terraform.tfvars
on = false

### Either the one or the other value is expected, but both are there
variable "secret_value" {
  type    = string
  default = "v"
}

variable "plain_value" {
  type    = string
  default = "v"
}

output "value" {
  value = one(compact([var.secret_value, var.plain_value])) # reported
}

### Nothing set means no conditions: a map or an empty list
variable "statement" {
  type = object({
    conditions = optional(map(object({ test = string })))
  })
  default = {}
}

locals {
  conditions = var.statement.conditions != null ? var.statement.conditions : [] # advised var.statement.conditions != null ? var.statement.conditions : {}
}

output "tests" {
  value = [for c in local.conditions : c.test]
}
