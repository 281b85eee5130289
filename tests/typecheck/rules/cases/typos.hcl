### One typo away
variable "nic" { type = object({ address = string }) }
locals { a = var.nic.addres }
#>           ^^^^^^^^^^^^^^ error unknown-attribute: `var.nic` has no `addres`
#> unsafe: Use `var.nic.address`

variable "nic" { type = object({ hostname = string }) }
locals { a = var.nic.hotname }
#>           ^^^^^^^^^^^^^^^ error unknown-attribute: `var.nic` has no `hotname`
#> unsafe: Use `var.nic.hostname`

### Only a valid name is offered
locals { a = { "first name" = 1 }["first nmae"] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `{ "first name" = 1 }` has no `"first nmae"`

### Too far away, or secret
locals { a = { a = 1 }.b }
#>           ^^^^^^^^^^^ error unknown-attribute: `{ a = 1 }` has no `b`

locals { a = var.host.namespace }
#>           ^^^^^^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `namespace`

locals { a = var.host.na }
#>           ^^^^^^^^^^^ error unknown-attribute: `var.host` has no `na`

locals { a = var.host.eman }
#>           ^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `eman`

locals { a = sensitive({ name = 1 }).nmae }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `sensitive({ name = 1 })` has no `nmae`

### The name belongs to the element, but only right after the loop variable
locals { a = [for host in var.hosts : host.nics[0].name] }
#>                                    ^^^^^^^^^^^^^^^^^ warning unknown-attribute: `host.nics[0]` has no `name`

locals { a = [for host in var.hosts : host.name.port] }
#>                                    ^^^^^^^^^^^^^^ warning unknown-attribute: `host.name` is a string, so it has no `port`

resource "terraform_data" "this" {
  for_each = var.sites
  input    = each.value.name.ips
#>           ^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `each.value.name` is a string, so it has no `ips`
}

### A literal may leave out an optional key
locals { a = [for user in [{ uid = 1, zone_a = "a" }] : [try(user.gid, 100), try(user.zone_b, "b")]] }

locals { a = [for user in [{ uid = 1 }] : try(user.udi, 100)] }
#>                                            ^^^^^^^^ warning unknown-attribute: The elements have no `udi` (the fallback always wins)
#> update: Use `user.uid`

locals { a = [for host in var.hosts : try(host.nmae, "")] }
#>                                        ^^^^^^^^^ warning unknown-attribute: The elements have no `nmae` (the fallback always wins)
#> update: Use `host.name`

variable "users" { type = list(object({ uid = number, vpc_id = string })) }
locals { a = [for user in var.users : [try(user.gid, 100), lookup(user, "vpc_if", "")]] }
#>                                         ^^^^^^^^ warning unknown-attribute: The elements have no `gid` (the fallback always wins)
#> manual: Use `user.uid`
#>                                                                      ^^^^^^^^ warning unknown-attribute: `user` has no `vpc_if` (the default always wins)
#> manual: Use `"vpc_id"`

### In a short word, another letter may be meant
locals {
  user = { gid = 1, key = "a", name = "a", zone_id = "a" }
  a    = local.user.uid
#>       ^^^^^^^^^^^^^^ error unknown-attribute: `local.user` has no `uid`
#> manual: Use `local.user.gid`
}

### These are typos all the same
locals {
  user = { gid = 1, key = "a", name = "a", zone_id = "a" }
  a    = local.user.kay
#>       ^^^^^^^^^^^^^^ error unknown-attribute: `local.user` has no `kay`
#> unsafe: Use `local.user.key`
  b    = local.user.mame
#>       ^^^^^^^^^^^^^^^ error unknown-attribute: `local.user` has no `mame`
#> unsafe: Use `local.user.name`
  c    = local.user.zone_i
#>       ^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.user` has no `zone_i`
#> unsafe: Use `local.user.zone_id`
}

### The fix keeps an index
locals { a = var.host["nmae"] }
#>           ^^^^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `nmae`
#> unsafe: Use `var.host["name"]`

### An instance's key isn't a misspelled attribute
locals { a = lookup(terraform_data.sorted, "eur", null) }

### A typo isn't read from an outer loop's element
variable "pools" { type = list(object({ nam = string, hosts = list(object({ name = string })) })) }
locals { a = [for pool in var.pools : [for host in pool.hosts : host.nam]] }
#>                                                              ^^^^^^^^ warning unknown-attribute: The elements have no `nam`
#> unsafe: Use `host.name`

### An element of unknown type may lack the attribute
locals { a = [for item in var.any : [for host in var.hosts : host.size]] }
#>                                                           ^^^^^^^^^ warning unknown-attribute: The elements have no `size`

### The author did write `value`, so another one may not be meant
resource "terraform_data" "this" {
  for_each = var.any
  input    = [each.size.value, each.size]
#>            ^^^^^^^^^^^^^^^ error unknown-attribute: `each` only has `key` and `value`
#> guess: Use `each.value.size` (if it's misplaced)
#>                             ^^^^^^^^^ error unknown-attribute: `each` only has `key` and `value`
#> unsafe: Use `each.value.size`
}
