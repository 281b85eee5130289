### Each cause has one finding, and so does each mistake next to it
locals {
  rows = [for team in var.teams : [for user in team.users : { user = user }]]
  a    = [var.host.nmae, [for row in local.rows : row.user]]
#>        ^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `nmae`
#> unsafe: Use `var.host.name`
#>                                                ^^^^^^^^ warning missing-splat: `row` is a list, so it has no `user`
#> unsafe: Use `flatten([for team in var.teams : [for user in team.users : { user = user }]])` in `local.rows`
#> manual: Use `flatten(local.rows)` instead of `local.rows`
  b    = [for row in local.rows : row.user]
}

locals {
  users = [for team in var.teams : team.users]
  zones = [for team in var.teams : team.zones]
  a     = [join(",", local.users), join(",", local.zones)]
#>                   ^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
#> unsafe: Use `flatten([for team in var.teams : team.users])` in `local.users`
#> unsafe: Use `flatten(local.users)`
#>                                           ^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of sets
#> unsafe: Use `flatten([for team in var.teams : team.zones])` in `local.zones`
#> unsafe: Use `flatten(local.zones)`
}

locals { a = contains(terraform_data.site[*], "a") }
#>                    ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.site)`

locals {
  ids = [for o in terraform_data.single : o.id]
#>      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error single-value-splat: `terraform_data.single` is a single resource
#> update: Use `[terraform_data.single.id]`
  a   = one(local.ids)
}

resource "terraform_data" "this" {
  for_each = toset(var.names)
  input    = terraform_data.single[count.index].id
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.single` is a single resource, so it takes no index
#> update: Use `terraform_data.single.id`
}

resource "terraform_data" "this" { for_each = distinct(terraform_data.three[*].id) }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in terraform_data.three : i => o.id }`

locals {
  nested = [terraform_data.three[*].id]
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `terraform_data.three[*].id` (without the brackets)
  host   = { nested = local.nested }
}
output "a" { value = [var.name, var.name, var.name, local.host.size] }
#>                                                  ^^^^^^^^^^^^^^^ error unknown-attribute: `local.host` has no `size`

### Swapped loop variables
locals { a = [[for name in var.hosts : name.port], [for site, name in var.sites : site.ips]] }
#>                                                                                ^^^^^^^^ warning unknown-attribute: The key comes first, so `site` isn't the element
#> unsafe: Use `[for name, site in var.sites : site.ips]` for the whole loop

locals { a = [var.host.nmae, [for site, name in var.sites : site.ips]] }
#>            ^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `nmae`
#> unsafe: Use `var.host.name`
#>                                                          ^^^^^^^^ warning unknown-attribute: The key comes first, so `site` isn't the element
#> unsafe: Use `[for name, site in var.sites : site.ips]` for the whole loop

### The loop variables aren't swapped
locals { a = [for name, site in var.sites : [name.ips, site.name]] }
#>                                           ^^^^^^^^ warning unknown-attribute: `name` is a string, so it has no `ips`
#> unsafe: Use `site.ips`

locals { a = { for name, site in var.sites : site => 1 } }
#>                                           ^^^^ warning type-mismatch: A key must be a string, not an object

locals { a = [for name, site in var.sites : "${name}: ${site}"] }
#>                                                      ^^^^ warning type-mismatch: Can't insert an object into a string

locals { a = "%{for name, site in var.sites}${name}: ${site}%{endfor}" }
#>                                                     ^^^^ warning type-mismatch: Can't insert an object into a string

locals { a = [for name, site in var.sites : [upper(site), [for name in var.names : name.id]]] }
#>                                                 ^^^^ warning type-mismatch: `upper` takes a string, not an object
#>                                                                                 ^^^^^^^ warning unknown-attribute: `name` is a string, so it has no `id`

### No `one` or `...` is missing
locals { ids = terraform_data.maybe[*].id }
resource "aws_instance" "this" { ami = local.ids }
#>                                     ^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list

locals { id = try(terraform_data.maybe[*].id) }
resource "aws_instance" "this" { ami = local.id }
#>                                     ^^^^^^^^ error type-mismatch: `ami` takes a string, not a list

locals { id = var.host[*].name }
resource "aws_instance" "this" { ami = local.id }
#>                                     ^^^^^^^^ error type-mismatch: `ami` takes a string, not a list

locals { a = join(",", concat(var.teams[*].users, var.teams[*].users)) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of lists
#> unsafe: Use `flatten(concat(var.teams[*].users, var.teams[*].users))`

resource "aws_instance" "this" { ami = reverse(var.teams[*].users) }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list

locals { name = var.hosts[*].name }
resource "aws_instance" "this" { ami = local.name }
#>                                     ^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list

### A cause is an error if any of its uses always fails
locals {
  id = terraform_data.maybe[*].id
  a  = try(upper(local.id), "")
#>               ^^^^^^^^ warning type-mismatch: `upper` takes a string, not a list (the fallback always wins)
#> update: Use `one(terraform_data.maybe[*].id)` in `local.id` (null while off)
#> manual: Use `[for o in local.id : upper(o)]` for the whole call
  b  = try(lower(local.id), "")
}

### A placeholder that's read as an object
resource "other_thing" "this" {
  dynamic "host" {
    for_each = var.on ? [1] : []
    content {
      name = try(host.value.name, null)
#>               ^^^^^^^^^^^^^^^ warning unknown-attribute: The block iterates over `[1]`, so its `value` is a number and has no attributes (the fallback always wins)
      port = try(host.value.port, null)
    }
  }
}

### `...` fails for an empty list, so `flatten` is offered too
locals { a = join(",", concat(var.teams[*].users)) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of lists
#> unsafe: Use `concat(var.teams[*].users...)`
#> unsafe: Use `flatten(concat(var.teams[*].users))`

### A placeholder's value stands for the instance's
resource "other_thing" "this" {
  for_each = var.sites
  dynamic "site" {
    for_each = var.on ? [1] : []
    content { name = site.value.name }
#>                   ^^^^^^^^^^^^^^^ error unknown-attribute: The block iterates over `[1]`, so its `value` is a number and has no attributes
#> manual: Use `each.value.name`
  }
}

### An inner loop with the same variable says nothing about the outer one.
locals { a = [for site, name in var.sites : [site.name, [for name in var.hosts : name.port]]] }
#>                                           ^^^^^^^^^ warning unknown-attribute: The key comes first, so `site` isn't the element
#> unsafe: Use `[for name, site in var.sites : [site.name, [for name in var.hosts : name.port]]]` for the whole loop

### A placeholder is only the cause if the block reads an attribute of it
resource "other_thing" "this" {
  dynamic "disk" {
    for_each = var.on ? [1] : []
    content { size = length(disk.value) }
#>                          ^^^^^^^^^^ error type-mismatch: `length` takes a list, map or string, not a number
  }
}

resource "other_thing" "this" {
  dynamic "disk" {
    for_each = [for n in (var.on ? [1] : []) : n.size]
#>                                             ^^^^^^ warning unknown-attribute: `n` is a number, so it has no `size`
    content {}
  }
}

import {
  for_each = var.on ? [1] : []
  to       = terraform_data.single
  id       = each.value.id
#>           ^^^^^^^^^^^^^ error unknown-attribute: `each.value` is a number, so it has no `id`
}

### Only `+` may be meant for lists, so the use of another operator's result is a second mistake
locals { a = length(var.names * 2) }
#>                  ^^^^^^^^^ error type-mismatch: `*` takes a number, not a list
#>                  ^^^^^^^^^^^^^ error type-mismatch: `length` takes a list, map or string, not a number
#> guess: Use `[var.names * 2]` (a list of one)

### No `...` or `flatten` would help, so each use is reported
locals {
  users = coalesce(var.teams[*].users...)
  a     = keys(local.users)
#>             ^^^^^^^^^^^ error type-mismatch: `keys` takes a map, not a list
  b     = keys(local.users)
#>             ^^^^^^^^^^^ error type-mismatch: `keys` takes a map, not a list
}

locals {
  names = concat(var.names)
  a     = keys(local.names)
#>             ^^^^^^^^^^^ error type-mismatch: `keys` takes a map, not a list
  b     = keys(local.names)
#>             ^^^^^^^^^^^ error type-mismatch: `keys` takes a map, not a list
}

locals {
  nics = [for host in var.hosts : host.nics[0]]
  a    = local.nics[0].mac
#>       ^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.nics[0]` has no `mac`
  b    = local.nics[1].mac
#>       ^^^^^^^^^^^^^^^^^ error unknown-attribute: `local.nics[1]` has no `mac`
}

locals { a = [for team in [{ users = var.names }] : [team.users.name, team.users.mail]] }
#>                                                   ^^^^^^^^^^^^^^^ error missing-splat: `team.users` is a list, so it has no `name`
#>                                                                    ^^^^^^^^^^^^^^^ error missing-splat: `team.users` is a list, so it has no `mail`

### Brackets around an object are right
resource "other_thing" "this" {
  dynamic "host" {
    for_each = [var.hosts[0]]
    content { size = host.value.size }
#>                   ^^^^^^^^^^^^^^^ error unknown-attribute: `host.value` has no `size`
  }
}

### A map isn't one object
locals { sizes = tomap({ size = 1 }) }
resource "other_thing" "this" {
  dynamic "disk" {
    for_each = local.sizes
    content { size = disk.value.size }
#>                   ^^^^^^^^^^^^^^^ error unknown-attribute: `disk.value` is a number, so it has no `size`
  }
}

locals { a = [for tag in var.tags : tag.name] }
#>                                  ^^^^^^^^ warning unknown-attribute: `tag` is a string, so it has no `name`

### A cause that only fails with the defaults stays a warning
variable "groups" { default = [{ users = ["a"] }] }
locals {
  users = [for group in var.groups : group.users]
  a     = join(",", local.users)
#>                  ^^^^^^^^^^^ warning type-mismatch: With the default of `var.groups`, `join` takes a list of strings, not a list of lists
#> manual: Use `flatten([for group in var.groups : group.users])` in `local.users`
#> manual: Use `flatten(local.users)`
  b     = join(";", local.users)
}

### A name that only ends in `s` is no plural
locals {
  address = terraform_data.maybe[*].id
  a       = upper(local.address)
#>                ^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> unsafe: Use `one(terraform_data.maybe[*].id)` in `local.address` (null while off)
#> manual: Use `[for o in local.address : upper(o)]` for the whole call
  b       = lower(local.address)
}

### A type that only comes from an empty fallback points at the fallback
output "size" { value = local.settings.size }
locals { settings = var.on ? jsondecode(var.name) : [] }
#>                                                  ^^ error type-mismatch: The fallback `[]` is a list, but the result is used as a map
#> manual: Use `{}`

locals {
  rules = var.on ? {} : var.any
#>                 ^^ error type-mismatch: The fallback `{}` is a map, but the result is used as a list
#> manual: Use `[]`
  all   = concat(local.rules, ["a"])
}

locals { size = (var.on ? var.any : []).size }
#>                                  ^^ error type-mismatch: The fallback `[]` is a list, but the result is used as a map
#> manual: Use `{}`

### A null in an element doesn't make a map one object
variable "rules" {}
resource "other_thing" "this" {
  dynamic "rule" {
    for_each = var.rules
    content { name = upper(rule.value.name) }
#>                         ^^^^^^^^^^^^^^^ warning fails-by-default: With terraform.tfvars, `rule.value.name` is null
  }
}
#- terraform.tfvars
rules = { web = { name = null } }
