### An optional list that nobody has set is read in a `for`
variable "job" {
  type = object({
    steps = optional(list(string))
  })
  default = {}
}

output "script" {
  value = join("\n", [for s in var.job.steps : "run ${s}"]) # becomes join("\n", [for s in coalesce(var.job.steps, []) : "run ${s}"])
}

### A disk is attached to the first machine, and the machines can be turned off
variable "machines" {
  type    = number
  default = 0
}

resource "terraform_data" "machine" {
  count = var.machines
}

resource "terraform_data" "disk" {
  input = terraform_data.machine[0].id # reported
}

### The guard can be turned off; its id is then null, and stays in the list
variable "extra" {
  type    = list(string)
  default = ["sg-1"]
}

module "guard" {
  source  = "./guard"
  enabled = false
}

output "guards" {
  value = join(",", concat([module.guard.id], var.extra)) # advised join(",", concat(module.guard.id[*], var.extra))
}

#- guard/main.tf
variable "enabled" {
  type = bool
}

resource "terraform_data" "guard" {
  count = var.enabled ? 1 : 0
}

output "id" {
  value = one(terraform_data.guard[*].id)
}

### `try` is meant to catch the list that nobody has set; but null isn't an error
variable "host" {
  type = object({
    name  = string
    disks = optional(list(object({ size = number })))
  })
  default = { name = "a" }
}

output "sizes" {
  value = try(var.host.disks, [])[*].size # becomes coalesce(try(var.host.disks, []), [])[*].size
}

### Null list in length
variable "names" {
  type    = list(string)
  default = null
}

resource "terraform_data" "a" {
  count = length(var.names) # becomes length(coalesce(var.names, []))
}

### A module is switched off by an interpolated variable
variable "on" { default = false }
module "log" {
  source  = "./log"
  enabled = "${var.on}" # reported
}
#- log/main.tf
variable "enabled" { default = true }
resource "terraform_data" "log" { count = var.enabled ? 1 : 0 }
output "path" { value = "logs/${one(terraform_data.log[*].id)}" }

### A filter lets a null list through
variable "apps" {
  type    = map(object({ hosts = optional(list(object({ name = string }))) }))
  default = { db = {} }
}

output "names" {
  value = [for app in [for a in var.apps : a if can(a.hosts)] : app.hosts[*].name] # becomes [for app in [for a in var.apps : a if can(a.hosts)] : coalesce(app.hosts, [])[*].name]
}

### `one` keeps `try` from falling back in a string
variable "create" { default = false }
resource "terraform_data" "club" { count = var.create ? 1 : 0 }
output "path" {
  value = "a/${try(one(terraform_data.club[*].id), "none")}" # advised "a/${try(terraform_data.club[0].id, "none")}"
}
