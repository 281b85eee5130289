### A resource that can be switched off, and everything that people do to read it
variable "enabled" {
  type    = bool
  default = true
}

resource "terraform_data" "bucket" {
  count = var.enabled ? 1 : 0
  input = "logs"
}

locals {
  id = one(terraform_data.bucket[*].id)
}

output "one" {
  value = one(terraform_data.bucket[*].id)
}

output "first" {
  value = try(terraform_data.bucket[0].id, null)
}

output "guarded" {
  value = var.enabled ? terraform_data.bucket[0].id : ""
}

output "joined" {
  value = join("", terraform_data.bucket[*].id)
}

output "by_length" {
  value = length(terraform_data.bucket) > 0 ? terraform_data.bucket[0].id : null
}

output "old_fallback" {
  value = element(concat(terraform_data.bucket[*].id, [""]), 0)
}

output "indexed_fallback" {
  value = concat(terraform_data.bucket[*].id, [""])[0]
}

output "coalesced" {
  value = coalesce(one(terraform_data.bucket[*].id), "none")
}

output "text" {
  value = "bucket: ${try(terraform_data.bucket[0].input, "none")}, ${join("", terraform_data.bucket[*].input)}"
}

### The same with the switch off
variable "enabled" {
  type    = bool
  default = false
}

resource "terraform_data" "bucket" {
  count = var.enabled ? 1 : 0
  input = "logs"
}

output "one" {
  value = one(terraform_data.bucket[*].id)
}

output "first" {
  value = try(terraform_data.bucket[0].id, null)
}

output "guarded" {
  value = var.enabled ? terraform_data.bucket[0].id : ""
}

output "joined" {
  value = join("", terraform_data.bucket[*].id)
}

output "by_length" {
  value = length(terraform_data.bucket) > 0 ? terraform_data.bucket[0].id : null
}

output "old_fallback" {
  value = element(concat(terraform_data.bucket[*].id, [""]), 0)
}

output "or_else" {
  value = length(terraform_data.bucket[*].id) == 0 ? "none" : terraform_data.bucket[0].id
}

### Two resources on one switch
variable "enabled" {
  type    = bool
  default = false
}

resource "terraform_data" "role" {
  count = var.enabled ? 1 : 0
  input = "role"
}

resource "terraform_data" "attachment" {
  count = var.enabled ? 1 : 0
  input = terraform_data.role[0].id
}

resource "terraform_data" "policy" {
  count = length(terraform_data.role)
  input = terraform_data.role[count.index].id
}

resource "terraform_data" "tag" {
  count = var.enabled ? 3 : 0
  input = "${terraform_data.role[0].output}-${count.index}"
}

### A switch behind local values and other conditions
variable "create" {
  type    = bool
  default = true
}

variable "name" {
  type    = string
  default = ""
}

locals {
  create        = var.create
  create_suffix = local.create && var.name == ""
  name          = local.create_suffix ? terraform_data.suffix[0].output : var.name
}

resource "terraform_data" "suffix" {
  count = local.create_suffix ? 1 : 0
  input = "a1b2"
}

resource "terraform_data" "named" {
  count = local.create ? 1 : 0
  input = local.create_suffix ? "x-${terraform_data.suffix[0].output}" : "x-${var.name}"
}

output "name" {
  value = local.create ? local.name : null
}

### Either a new resource or one that's there already
variable "existing_id" {
  type    = string
  default = null
}

resource "terraform_data" "vpc" {
  count = var.existing_id == null ? 1 : 0
}

locals {
  vpc_id  = var.existing_id == null ? terraform_data.vpc[0].id : var.existing_id
  also_id = coalesce(var.existing_id, one(terraform_data.vpc[*].id))
  vpc_ids = coalescelist(terraform_data.vpc[*].id, [var.existing_id])
}

resource "terraform_data" "subnet" {
  count = 2
  input = { vpc = local.vpc_id, also = local.also_id, first = local.vpc_ids[0] }
}

### The existing one is given
variable "existing_id" {
  type    = string
  default = "vpc-1"
}

resource "terraform_data" "vpc" {
  count = var.existing_id == null ? 1 : 0
}

locals {
  vpc_id  = var.existing_id != null ? var.existing_id : terraform_data.vpc[0].id
  vpc_ids = coalescelist(terraform_data.vpc[*].id, [var.existing_id])
}

output "vpc" {
  value = "${local.vpc_id} ${local.vpc_ids[0]}"
}

### A number as a switch
variable "create" {
  type    = number
  default = 1

  validation {
    condition     = contains([0, 1], var.create)
    error_message = "0 or 1."
  }
}

resource "terraform_data" "gate" {
  count = var.create
}

output "id" {
  value = var.create == 1 ? terraform_data.gate[0].id : ""
}

output "ids" {
  value = join(",", terraform_data.gate[*].id)
}

### Words as a switch, from the time before there were conditions
variable "enabled" {
  type    = string
  default = "true"
}

variable "legacy" {
  type    = string
  default = "0"
}

resource "terraform_data" "web" {
  count = var.enabled == "true" ? 1 : 0
}

resource "terraform_data" "old" {
  count = var.legacy
}

resource "terraform_data" "both" {
  count = "${var.enabled == "true" ? 2 : 0}"
}

output "ids" {
  value = concat(terraform_data.web[*].id, terraform_data.old[*].id, terraform_data.both[*].id)
}

output "first" {
  value = var.enabled == "true" ? terraform_data.both[1].id : ""
}

### A for_each that's a switch
variable "enabled" {
  type    = bool
  default = true
}

resource "terraform_data" "alarm" {
  for_each = var.enabled ? toset(["this"]) : toset([])
}

resource "terraform_data" "topic" {
  for_each = var.enabled ? { main = "alerts" } : {}
  input    = each.value
}

resource "terraform_data" "queue" {
  for_each = { for name in ["jobs"] : name => name if var.enabled }
  input    = each.value
}

output "alarm" {
  value = try(terraform_data.alarm["this"].id, null)
}

output "topic" {
  value = one(values(terraform_data.topic)[*].id)
}

output "queue" {
  value = var.enabled ? terraform_data.queue["jobs"].id : null
}

output "all" {
  value = concat(values(terraform_data.alarm)[*].id, [for queue in terraform_data.queue : queue.id])
}

### One of two variants of the same thing
variable "protected" {
  type    = bool
  default = false
}

resource "terraform_data" "open" {
  count = var.protected ? 0 : 1
  input = "open"
}

resource "terraform_data" "protected" {
  count = var.protected ? 1 : 0
  input = "protected"
}

locals {
  gate = var.protected ? terraform_data.protected[0] : terraform_data.open[0]
}

output "id" {
  value = local.gate.id
}

output "id_again" {
  value = one(concat(terraform_data.open[*].id, terraform_data.protected[*].id))
}

output "id_by_try" {
  value = try(terraform_data.protected[0].id, terraform_data.open[0].id)
}

output "id_in_brackets" {
  value = [terraform_data.open, terraform_data.protected][var.protected ? 1 : 0][0].id
}

### A configuration object with a switch in it
variable "monitoring" {
  type = object({
    enabled = optional(bool, false)
    email   = optional(string)
    hours   = optional(list(number), [])
  })
  default = {}
}

resource "terraform_data" "monitor" {
  count = var.monitoring.enabled ? 1 : 0
  input = var.monitoring.hours
}

resource "terraform_data" "mail" {
  count = var.monitoring.enabled && var.monitoring.email != null ? 1 : 0
  input = { to = var.monitoring.email, monitor = terraform_data.monitor[0].id }
}

output "monitor" {
  value = var.monitoring.enabled ? { id = terraform_data.monitor[0].id, hours = var.monitoring.hours[*] } : null
}

### Addons with a map of options, as charts of Kubernetes have them
variable "ingress" {
  type    = any
  default = {}
}

locals {
  ingress = merge(
    {
      enabled     = false
      create_ns   = false
      namespace   = "ingress"
      allow_cidrs = []
    },
    var.ingress,
  )
}

resource "terraform_data" "namespace" {
  count = local.ingress["enabled"] && local.ingress["create_ns"] ? 1 : 0
  input = local.ingress["namespace"]
}

resource "terraform_data" "release" {
  count = local.ingress["enabled"] ? 1 : 0
  input = {
    namespace = local.ingress["create_ns"] ? terraform_data.namespace.*.input[count.index] : local.ingress["namespace"]
    cidrs     = [for cidr in local.ingress["allow_cidrs"] : { block = cidr }]
  }
}

resource "terraform_data" "policy" {
  count = local.ingress["create_ns"] && local.ingress["enabled"] ? 1 : 0
  input = "${terraform_data.namespace.*.output[count.index]}-default-deny"
}

### Switched off with a local value that never changes
locals {
  with_cache = false
}

resource "terraform_data" "cache" {
  count = local.with_cache ? 1 : 0
}

output "address" {
  value = local.with_cache ? terraform_data.cache[0].output.address : "none"
}

output "guarded_by_and" {
  value = local.with_cache && try(terraform_data.cache[0].output, null) != null
}

output "in_a_list" {
  value = [for name in(local.with_cache ? ["cache"] : []) : "${name}-${terraform_data.cache[0].id}"]
}

output "in_a_text" {
  value = "%{if local.with_cache}${terraform_data.cache[0].id}%{endif}"
}

### Different switches for the same condition
variable "env" {
  type    = string
  default = "dev"
}

locals {
  is_prod = var.env == "prod"
}

resource "terraform_data" "replica" {
  count = local.is_prod ? 2 : 0
}

resource "terraform_data" "standby" {
  count = var.env == "prod" ? 1 : 0
  input = terraform_data.replica[1].id
}

output "replica" {
  value = var.env == "prod" ? terraform_data.replica[1].id : null
}

output "not_dev" {
  value = var.env != "dev" ? terraform_data.replica[*].id : null
}

### A switch around a map
variable "enabled" {
  type    = bool
  default = true
}

variable "nets" {
  type    = map(string)
  default = { a = "10.0.0.0/24" }
}

resource "terraform_data" "net" {
  for_each = var.enabled ? var.nets : {}
  input    = each.value
}

resource "terraform_data" "zone" {
  for_each = { for name, cidr in var.nets : name => cidr if var.enabled }
}

resource "terraform_data" "none" {
  for_each = var.enabled ? {} : { x = 1 }
}

output "a" {
  value = var.enabled ? terraform_data.net["a"].id : null
}

output "zone" {
  value = try(terraform_data.zone["a"].id, null)
}

output "none" {
  value = var.enabled ? null : terraform_data.none["x"].id
}

output "first" {
  value = one([for net in terraform_data.net : net.id])
}

### Blue and green
variable "active" {
  type    = string
  default = "blue"

  validation {
    condition     = contains(["blue", "green"], var.active)
    error_message = "Blue or green."
  }
}

resource "terraform_data" "stage" {
  for_each = toset(["blue", "green"])
  input    = each.key == var.active ? 100 : 0
}

locals {
  other = one([for name in keys(terraform_data.stage) : name if name != var.active])
}

output "active" {
  value = terraform_data.stage[var.active].id
}

output "other" {
  value = terraform_data.stage[local.other].id
}

output "weights" {
  value = { for name, stage in terraform_data.stage : name => stage.input }
}

### Defaults that make everything empty
variable "users" {
  type    = list(object({ name = string, keys = list(string) }))
  default = []
}

variable "dns" {
  type    = object({ zone = string, records = optional(map(string), {}) })
  default = null
}

resource "terraform_data" "user" {
  for_each = { for user in var.users : user.name => user }
  input    = each.value.keys[0]
}

resource "terraform_data" "zone" {
  count = var.dns == null ? 0 : 1
  input = var.dns.zone
}

resource "terraform_data" "record" {
  for_each = var.dns == null ? {} : var.dns.records
  input    = "${each.key}.${terraform_data.zone[0].input}"
}

output "users" {
  value = values(terraform_data.user)[*].id
}

output "keys" {
  value = flatten(var.users[*].keys)
}

output "zone" {
  value = one(terraform_data.zone[*].id)
}

output "records" {
  value = [for record in terraform_data.record : record.input]
}
