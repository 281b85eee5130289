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
