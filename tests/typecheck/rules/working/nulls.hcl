### Lists that nobody has to set
variable "names" {
  type    = list(string)
  default = null
}

variable "disks" {
  type    = list(object({ size = number }))
  default = null
}

output "coalesced" {
  value = coalesce(var.disks, [])[*].size
}

output "tested" {
  value = var.disks != null ? var.disks[*].size : []
}

output "tested_first" {
  value = var.disks == null ? [] : var.disks[*].size
}

output "tried" {
  value = try(var.disks[*].size, [])
}

output "length" {
  value = try(length(var.names), 0) + (var.names == null ? 0 : length(var.names))
}

output "loop" {
  value = [for name in coalesce(var.names, ["none"]) : upper(name)]
}

output "concatenated" {
  value = concat(coalesce(var.names, []), ["last"])
}

output "and" {
  value = var.names != null && length(coalesce(var.names, [])) > 0
}

output "flat" {
  value = var.names == null ? "all" : join(",", var.names[*])
}

### Optional attributes
variable "host" {
  type = object({
    name   = string
    disks  = optional(list(object({ size = number })))
    cards  = optional(list(string), [])
    labels = optional(map(string), {})
    owner  = optional(object({ name = string, mails = optional(list(string)) }))
  })
  default = { name = "a" }
}

output "sizes" {
  value = coalesce(var.host.disks, [])[*].size
}

output "maybe_sizes" {
  value = var.host.disks == null ? null : var.host.disks[*].size
}

output "cards" {
  value = [for card in var.host.cards : card]
}

output "label" {
  value = lookup(var.host.labels, "tier", "none")
}

output "owners" {
  value = var.host.owner[*].name
}

output "mails" {
  value = try(coalesce(var.host.owner.mails, []), [])
}

output "owner" {
  value = var.host.owner != null ? var.host.owner.name : "nobody"
}

output "first_disk" {
  value = try(var.host.disks[0].size, 10)
}

### Never null
variable "zones" {
  type     = list(string)
  default  = ["a"]
  nullable = false
}

module "child" {
  source = "./child"
  zones  = null
}

output "zones" {
  value = var.zones[*]
}

output "child" {
  value = module.child.upper[0]
}

#- child/main.tf
variable "zones" {
  type     = list(string)
  default  = ["z"]
  nullable = false
}

output "upper" {
  value = [for zone in var.zones : upper(zone)]
}

### Conditions in front of null
variable "policy" {
  type    = object({ statements = list(object({ action = string })) })
  default = null
}

locals {
  has_policy = var.policy != null
  statements = local.has_policy ? var.policy.statements : []
}

resource "terraform_data" "policy" {
  count = local.has_policy ? 1 : 0
  input = var.policy.statements[*].action
}

resource "terraform_data" "statement" {
  for_each = { for i, statement in local.statements : i => statement }
  input    = each.value.action
}

output "actions" {
  value = local.statements[*].action
}

output "chosen" {
  value = local.has_policy ? var.policy.statements[*].action : null
}

output "first" {
  value = local.has_policy ? var.policy.statements[0].action : null
}

### Null as a value among others
locals {
  values = ["a", null, "b"]
  object = { a = null, b = "x" }
}

output "compacted" {
  value = compact(local.values)
}

output "loop" {
  value = [for value in local.values : value if value != null]
}

output "coalesced" {
  value = [for value in local.values : coalesce(value, "none")]
}

output "set_only" {
  value = { for key, value in local.object : key => value if value != null }
}

output "starred" {
  value = flatten([for value in local.values : value[*]])
}

### Defaults for whole objects
variable "pools" {
  type = map(object({
    size  = optional(number, 1)
    zones = optional(list(string), ["a", "b"])
    taint = optional(object({ key = string, effect = optional(string, "NoSchedule") }))
  }))
  default = {
    system = {}
    batch  = { size = 3, taint = { key = "batch" } }
  }
}

resource "terraform_data" "pool" {
  for_each = var.pools
  input = {
    zones  = each.value.zones[*]
    taints = each.value.taint[*].effect
    first  = each.value.zones[0]
  }
}

output "effects" {
  value = flatten([for pool in var.pools : pool.taint[*].effect])
}

output "effect" {
  value = one(var.pools["batch"].taint[*].effect)
}

output "taints" {
  value = { for name, pool in var.pools : name => pool.taint.key if pool.taint != null }
}

### A null that makes a block go away
variable "timeouts" {
  type    = object({ create = optional(string), delete = optional(string) })
  default = null
}

variable "retention" {
  type    = number
  default = null
}

locals {
  blocks = {
    timeouts  = var.timeouts == null ? [] : [var.timeouts]
    retention = var.retention[*]
    both      = [for days in var.retention[*] : { days = days, timeouts = var.timeouts[*].create }]
  }
}

resource "terraform_data" "rule" {
  for_each = var.timeouts != null ? { main = var.timeouts } : {}
  input    = each.value.create
}

output "blocks" {
  value = local.blocks
}

output "create" {
  value = try(var.timeouts.create, null)
}

### A list that's null by default, compared with brackets
variable "ports" {
  type    = list(number)
  default = null
}

variable "vm" {
  type    = object({ disks = optional(list(string)) })
  default = {}
}

output "ports" {
  value = var.ports != [] ? "some" : "none" # expected list-comparison: it's always true
}

output "disks" {
  value = var.vm.disks == [] ? "none" : "some" # expected list-comparison: it's never true
}

### A filter has removed the null lists
variable "on" { default = true }

variable "apps" {
  type = map(object({
    public = optional(bool, true)
    hosts  = optional(list(object({ name = string })))
    backup = optional(object({ hosts = optional(list(object({ name = string }))) }), {})
  }))
  default = { web = { hosts = [{ name = "a" }], backup = { hosts = [] } }, db = {} }
}

locals {
  hosted = { for name, app in var.apps : name => app if app.hosts != null }
  public = { for name, app in local.hosted : (name) => (app) if app.public }
  listed = values(local.hosted)

  in_a_loop   = [for app in local.hosted : app.hosts[*].name]
  two_filters = [for app in local.public : app.hosts.*.name]
  by_name     = local.hosted["web"].hosts[*].name
  in_a_splat  = local.listed[*].hosts[*].name
  by_key      = [for name, _ in local.public : var.apps[name].hosts[*].name]
  after_try   = [for app in local.hosted : try(app.hosts, [])[*].name]
  in_a_string = "%{for app in local.hosted}${join(",", app.hosts[*].name)}%{endfor}"

  nested = [for app in [for a in var.apps : a if a.backup.hosts != null] : app.backup.hosts[*].name]
  part   = [for backup in [for a in var.apps : a.backup if a.backup.hosts != null] : backup.hosts[*].name]

  with_and      = [for app in [for a in var.apps : a if a.public && a.hosts != null] : app.hosts[*].name]
  with_not      = [for app in [for a in var.apps : a if !(a["hosts"] == null)] : app.hosts[*].name]
  with_can      = [for app in [for a in var.apps : a if can(a.hosts[0])] : app.hosts[*].name]
  with_try      = [for app in [for a in var.apps : a if try(a.hosts, null) != null] : app.hosts[*].name]
  with_lookup   = [for app in [for a in var.apps : a if lookup(a, "hosts", null) != null] : app.hosts[*].name]
  with_coalesce = [for app in [for a in var.apps : a if length(coalesce(a.hosts, [])) > 0] : app.hosts[*].name]
}

resource "terraform_data" "by_value" {
  for_each = { for name, app in var.apps : name => app if app.hosts != null }
  input    = each.value.hosts[*].name
}

resource "terraform_data" "optional" {
  for_each = var.on ? local.hosted : {}
  input    = [each.value.hosts[*].name, var.apps[each.key].hosts[*].name]
}

resource "terraform_data" "by_key" {
  for_each = toset([for name, app in var.apps : name if try(length(app.hosts), 0) > 0])
  input    = [var.apps[each.key].hosts[*].name, var.apps[each.value].hosts[*].name]
}

resource "terraform_data" "by_position" {
  count = length(local.listed)
  input = local.listed[count.index].hosts[*].name
}
