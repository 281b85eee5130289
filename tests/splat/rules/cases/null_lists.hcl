### A collection that's null by default
variable "labels" {
  type    = map(string)
  default = null
}
locals { a = keys(var.labels) }
#>                ^^^^^^^^^^ warning fails-by-default: Fails when `var.labels` is null
#> unsafe: Use `coalesce(var.labels, {})`

locals {
  a = false ? var.null_list[*].name : []
  b = var.null_list[*].name
#>    ^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.null_list` is null
#> unsafe: Use `coalesce(var.null_list, [])[*].name`
}

variable "pools" { type = list(object({ taints = optional(list(string)) })) }
locals {
  a = [for i in [0] : var.pools[i].taints[*]]
#>                    ^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pools[i].taints` is null
#> update: Use `coalesce(var.pools[i].taints, [])[*]`
  b = [for i in [1] : var.pools[i].taints[*]]
#>                    ^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pools[i].taints` is null
#> update: Use `coalesce(var.pools[i].taints, [])[*]`
}

locals { a = var.on ? var.null_list[*].name : [] }
#>                    ^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.null_list` is null
#> unsafe: Use `coalesce(var.null_list, [])[*].name`
#- terraform.tfvars
null_list = null

check "names" {
  assert {
    condition     = length(var.null_list) > 0
#>                         ^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_list` is null
    error_message = "None"
  }
}

locals { a = length(var.null_list) }
#>                  ^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_list` is null
#> manual: Use `coalesce(var.null_list, [])` (fixes 2 uses)
resource "aws_instance" "this" { security_groups = var.null_list[*].name }

variable "extra" {
  type    = list(string)
  default = ["a"]
}
locals { a = length(length(var.extra) > 0 ? var.null_list : []) }
#>                                          ^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_list` is null
#> unsafe: Use `coalesce(var.null_list, [])`

locals { a = var.on ? var.null_list.*.name[0] : "" }
#>                    ^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `var.null_list[0].name`
#>                    ^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.null_list` is null

### Two null attributes of one variable are two causes
variable "vm" { type = object({ disks = optional(list(string)), nics = optional(list(string)) }) }
locals {
  a = var.vm.disks[*]
#>    ^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.vm.disks` is null
#> unsafe: Use `coalesce(var.vm.disks, [])[*]`
  b = var.vm.nics[*]
#>    ^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.vm.nics` is null
#> unsafe: Use `coalesce(var.vm.nics, [])[*]`
}

### The null warning takes the place of the note about old syntax, but not of a typo
locals { a = var.null_list.*.name }
#>           ^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.null_list` is null
#> unsafe: Use `coalesce(var.null_list, [])[*].name`

locals { a = var.null_list[*].nmae }
#>           ^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.null_list` is null
#>           ^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: The elements have no `nmae`

### A fix only edits the uses in its own file
locals { a = var.null_list[*].name }
#>           ^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.null_list` is null
#> unsafe: Use `coalesce(var.null_list, [])[*].name`
#- other.tf
locals { b = var.null_list[*].name }

### `try` doesn't replace a null
variable "groups" { type = map(object({ options = optional(list(string)) })) }
locals { a = [for group in var.groups : try(group.options, null)[*]] }
#>                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `try(group.options, null)` is null
#> update: Use `coalesce(try(group.options, null), [])[*]`

variable "groups" { type = map(object({ options = optional(list(string), []) })) }
locals { a = [for group in var.groups : try(group.options, null)[*]] }

variable "groups" { type = map(object({ options = optional(list(string)) })) }
locals { a = [for group in var.groups : try(group.options[*], [])] }

### A loop's source tests for null
locals { a = [for name in (var.null_list == null ? [] : var.names) : var.null_list[*].name] }

### An optional inner list gets a loop
variable "pools" { type = list(object({ taints = optional(list(object({ key = string }))) })) }
locals { a = flatten(var.pools[*].taints.*.key) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pools[*].taints` is null
#> manual: Use `[for o in var.pools : coalesce(o.taints, [])[*].key]`

variable "pools" { type = list(object({ taints = optional(list(object({ key = string }))) })) }
locals { a = [for o in var.names : var.pools[*].taints[*].key] }
#>                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pools[*].taints` is null
#> manual: Use `[for p in var.pools : coalesce(p.taints, [])[*].key]`

variable "zones_of" { type = list(object({ pools = list(object({ taints = optional(list(object({ key = string }))) })) })) }
locals { a = var.zones_of[*].pools[*].taints[*].key }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.zones_of[*].pools[*].taints` is null
#> manual: Use `[for o in var.zones_of : [for p in o.pools : coalesce(p.taints, [])[*].key]]`

### The loop around an optional inner list works for an outer null too
variable "pools" {
  type    = list(object({ taints = optional(list(object({ key = string }))) }))
  default = null
}
locals { a = var.pools[*].taints[*].key }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pools` is null
#> manual: Use `[for o in coalesce(var.pools, []) : coalesce(o.taints, [])[*].key]`
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pools[*].taints` is null
#> manual: Use `[for o in coalesce(var.pools, []) : coalesce(o.taints, [])[*].key]`

variable "pool" {
  type    = object({ taints = optional(list(object({ key = string }))) })
  default = null
}
locals { a = var.pool[*].taints[*].key }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pool[*].taints` is null
#> manual: Use `[for o in var.pool[*] : coalesce(o.taints, [])[*].key]`

### The loop around an optional inner list says if a trigger would change
variable "pools" { type = list(object({ taints = optional(list(object({ key = string }))) })) }
resource "terraform_data" "a" { triggers_replace = var.pools[*].taints[*].key }
#>                                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pools[*].taints` is null
#> manual: Use `[for o in var.pools : coalesce(o.taints, [])[*].key]` (may change the result of `triggers_replace`)

### A filter protects the iterator of a `dynamic` block
variable "apps" { type = map(object({ public = bool, hosts = optional(list(string)) })) }
resource "other_thing" "this" {
  dynamic "app" {
    for_each = [for app in var.apps : app if app.hosts != null]
    content { hosts = app.value.hosts[*] }
  }
}

### Near misses: the filter lets null through
variable "apps" { type = map(object({ public = bool, hosts = optional(list(string)) })) }
locals {
  a = [for app in [for a in var.apps : a if a.public || a.hosts != null] : app.hosts[*]]
#>                                                                         ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
  b = [for app in [for a in var.apps : a if can(a.hosts)] : app.hosts[*]]
#>                                                          ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
  c = [for app in [for a in var.apps : a if a.hosts == null] : app.hosts[*]]
#>                                                             ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
  d = [for app in [for a in var.apps : a if try(a.hosts, []) != []] : app.hosts[*]]
#>                                                                    ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
}

### Near misses: the filter tests another list
variable "apps" {
  type = map(object({
    public = optional(bool, true)
    hosts  = optional(list(object({ name = string })))
    disks  = optional(list(object({ name = string })))
    backup = optional(object({ hosts = optional(list(object({ name = string }))) }), {})
  }))
}
locals {
  a = [for app in [for a in var.apps : a if a.disks != null] : app.hosts[*]]
#>                                                             ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
  b = [for app in [for a in var.apps : a if a.hosts != null] : app.backup.hosts[*]]
#>                                                             ^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.backup.hosts` is null
#> update: Use `coalesce(app.backup.hosts, [])[*]`
  c = [for app in [for a in var.apps : a if a.backup.hosts != null] : app.hosts[*]]
#>                                                                    ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
  d = [for app in [for a in var.apps : a.backup if a.hosts != null] : app.hosts[*]]
#>                                                                    ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
}

### Near misses: the filter tests another element
variable "apps" { type = map(object({ public = bool, hosts = optional(list(string)) })) }
variable "others" { type = map(object({ hosts = optional(list(string)) })) }
locals {
  hosted = { for name, app in var.apps : name => app if app.hosts != null }
  a      = [for name, app in local.hosted : var.others[name].hosts[*]]
#>                                          ^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.others[name].hosts` is null
#> update: Use `coalesce(var.others[name].hosts, [])[*]`
  b      = [for app in local.hosted : [for app in var.others : app.hosts[*]]]
#>                                                             ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
  c      = [for o in var.others : [for app in [for a in var.apps : o if a.hosts != null] : app.hosts[*]]]
#>                                                                                         ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
}

### Near miss: other elements join those that passed the filter
variable "apps" { type = list(object({ hosts = optional(list(string)) })) }
locals { a = [for app in concat([for a in var.apps : a if a.hosts != null], var.apps) : app.hosts[*]] }
#>                                                                                      ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`

### Near misses: the index isn't the key that passed the filter
variable "apps" { type = list(object({ hosts = optional(list(string)) })) }
locals {
  a = [for i, _ in [for j, app in var.apps : j if app.hosts != null] : var.apps[i].hosts[*]]
#>                                                                     ^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.apps[i].hosts` is null
#> update: Use `coalesce(var.apps[i].hosts, [])[*]`
  b = [for i, _ in values({ for j, app in var.apps : j => j if app.hosts != null }) : var.apps[i].hosts[*]]
#>                                                                                    ^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.apps[i].hosts` is null
#> update: Use `coalesce(var.apps[i].hosts, [])[*]`
  c = [for i in { for j, app in var.apps : j => 0 if app.hosts != null } : var.apps[i].hosts[*]]
#>                                                                         ^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.apps[i].hosts` is null
#> update: Use `coalesce(var.apps[i].hosts, [])[*]`
  d = [for i in [for name in var.names : name if name == "0"] : var.apps[i].hosts[*]]
#>                                                              ^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.apps[i].hosts` is null
#> update: Use `coalesce(var.apps[i].hosts, [])[*]`
}

### Near miss: a shadowed name makes two maps look alike
variable "groups" { type = list(map(object({ hosts = optional(list(string)) }))) }
locals {
  a = [for group in var.groups : [
    for name in [for key, app in group : key if app.hosts != null] : [for group in var.groups : group[name].hosts[*]]
#>                                                                                              ^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `group[name].hosts` is null
#> update: Use `coalesce(group[name].hosts, [])[*]`
  ]]
}

### Near miss: a grouped element is a list, so the filter tests another level
variable "groups" { type = list(map(object({ hosts = optional(list(string)) }))) }
locals {
  grouped = { for group in var.groups : "all" => group... if try(group.hosts, null) != null }
  a       = [for app in local.grouped["all"][0] : app.hosts[*]]
#>                                                ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
}

### Near miss: an override replaces the filter
variable "apps" { type = map(object({ public = bool, hosts = optional(list(string)) })) }
resource "terraform_data" "this" {
  for_each = { for name, app in var.apps : name => app if app.hosts != null }
  input    = each.value.hosts[*]
#>           ^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `each.value.hosts` is null
#> manual: Use `coalesce(each.value.hosts, [])[*]` (relies on an override file)
}
#- override.tf
resource "terraform_data" "this" { for_each = var.apps }

### The search for a filter ends in a cycle of locals
variable "apps" { type = map(object({ public = bool, hosts = optional(list(string)) })) }
locals {
  name = try(local.name)
  a    = var.apps[local.name].hosts[*]
}

### A filter doesn't protect the splat inside it
variable "places" { type = map(object({ on = optional(bool, true), hosts = optional(list(object({ name = string }))) })) }
locals { a = [for name, place in var.places : name if place.on ? contains(place.hosts[*].name, "a") : false] }
#>                                                                        ^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `place.hosts` is null
#> unsafe: Use `coalesce(place.hosts, [])[*].name`

### A filtered element passes through `merge`
variable "apps" { type = map(object({ public = bool, hosts = optional(list(string)) })) }
resource "terraform_data" "this" {
  for_each = { for name, app in var.apps : name => merge(app, { key = name }) if app.hosts != null }
  input    = each.value.hosts[*]
}

variable "apps" { type = map(object({ public = bool, hosts = optional(list(string)) })) }
locals {
  owner  = { team = "web" }
  hosted = [for app in var.apps : app if app.hosts != null]
  a      = [for app in local.hosted : merge(app, local.owner, var.host).hosts[*]]
  b      = [for app in local.hosted : merge(merge(app, { port = 80 }), {}).hosts[*]]
  c      = [for app in local.hosted : merge({ hosts = var.null_list }, app).hosts[*]]
}

### Near misses: a later argument of `merge` may replace the filtered list
variable "apps" { type = map(object({ hosts = optional(list(string)), spares = optional(list(string)) })) }
resource "terraform_data" "this" {
  for_each = { for name, app in var.apps : name => merge(app, { hosts = app.spares }) if app.hosts != null }
  input    = each.value.hosts[*]
#>           ^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `each.value.hosts` is null
#> manual: Use `coalesce(each.value.hosts, [])[*]`
}

variable "apps" { type = map(object({ hosts = optional(list(string)) })) }
variable "forced" { type = object({ hosts = optional(list(string)) }) }
locals {
  hosted = [for app in var.apps : merge(app, var.forced, { port = 80 }) if app.hosts != null]
  a      = [for app in local.hosted : app.hosts[*]]
#>                                    ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
}

variable "apps" { type = map(object({ hosts = optional(list(string)) })) }
variable "forced" { type = map(object({ hosts = optional(list(string)) })) }
locals {
  hosted = { for name, app in var.apps : name => app if app.hosts != null }
  a      = merge(local.hosted, var.forced)["web"].hosts[*]
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `merge(local.hosted, var.forced)…hosts` is null
#> unsafe: Use `coalesce(merge(local.hosted, var.forced)["web"].hosts, [])[*]`
}

### Near miss: `merge` gets an element that hasn't passed the filter
variable "apps" { type = map(object({ public = bool, hosts = optional(list(string)) })) }
locals {
  public = [for name, app in var.apps : merge(app, { key = name }) if app.public]
  a      = [for app in local.public : app.hosts[*]]
#>                                    ^^^^^^^^^^^^ warning nullable-list-splat: Fails when `app.hosts` is null
#> update: Use `coalesce(app.hosts, [])[*]`
}

### Near miss: an earlier argument of `merge` gives the element that the filter has dropped
variable "apps" { type = map(object({ hosts = optional(list(string)) })) }
locals {
  hosted = { for name, app in var.apps : name => app if app.hosts != null }
  all    = merge(var.apps, local.hosted)
  a      = local.all.web.hosts[*]
#>         ^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `local.all.web.hosts` is null
#> unsafe: Use `coalesce(local.all.web.hosts, [])[*]`
}
