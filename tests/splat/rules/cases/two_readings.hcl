### Either of two indexes may be meant for the list
resource "terraform_data" "a" {
  count = length(var.teams)
  input = var.teams[*].users[count.index][0]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `users[count.index]`, not to the list
#> manual: Use `var.teams[count.index].users[0]`
#> guess: Use `var.teams[0].users[count.index]` (moves a later index)
}

resource "terraform_data" "a" {
  count = length(var.teams)
  input = var.teams[*].users[0][count.index]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[count.index]` applies to each `users[0]`, not to the list
#> manual: Use `var.teams[count.index].users[0]`
#> guess: Use `var.teams[0].users[count.index]` (moves the first index)
}

locals { a = var.teams[*].users[0][var.size] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[var.size]` applies to each `users[0]`, not to the list
#> guess: Use `var.teams[0].users[var.size]` (moves the first index)
#> guess: Use `var.teams[var.size].users[0]` (moves a later index)

locals { a = var.teams[*].users[1][0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `users[1]`, not to the list
#> guess: Use `var.teams[1].users[0]` (moves the first index)
#> guess: Use `var.teams[0].users[1]` (moves a later index)

locals { a = var.hosts[*].nics[var.size][0].ip }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `nics[var.size]`, not to the list
#> manual: Use `var.hosts[var.size].nics[0].ip`
#> guess: Use `var.hosts[0].nics[var.size].ip` (moves a later index)

### An earlier index that only fits its attribute leaves one reading
locals { a = var.hosts[*].nics[0].ip[var.size] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[var.size]` applies to each `nics[0].ip`, not to the list
#> unsafe: Use `var.hosts[var.size].nics[0].ip`
#> unsafe: Use `(var.hosts[*].nics[0].ip)[var.size]`

locals { a = var.host[*].name[0] }
#>           ^^^^^^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `name`, not to the list
#> unsafe: Use `(var.host[*].name)[0]`
#> manual: Use `one(var.host[*].name)`

### An earlier index is meant for the list, and a key fails
locals { a = values(var.sites)[*].tags[var.size]["Team"] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: `tags[var.size]` is a string, so it has no `Team`
#> manual: Use `values(var.sites)[var.size].tags["Team"]`

variable "nested" { type = list(object({ limits = map(map(string)) })) }
locals { a = var.nested[*].limits[var.size].cpu[var.name] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[var.name]` applies to each `limits[var.size].cpu`, not to the list
#> manual: Use `var.nested[var.size].limits.cpu[var.name]`
#> guess: Use `var.nested[var.name].limits[var.size].cpu` (moves a later index)

### A second splat wraps the result of a misplaced index
locals { a = join(",", var.teams[*].users[var.size][*]) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists

locals {
  users = var.teams[*].users[0][*]
  a     = join(",", local.users)
#>                  ^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
}

locals { a = [for nic in var.hosts[*].nics[0][*] : nic.ip] }
#>                                                 ^^^^^^ warning missing-splat: `nic` is a list, so it has no `ip`

locals { a = contains(var.teams[*].users[0][*], "ann") }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a string

resource "terraform_data" "a" { for_each = toset(var.teams[*].users[0][*]) }
#>                                         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

### A second splat of a list needs flatten
locals { a = join(",", var.teams[*].users[*]) }
#>                     ^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
#> unsafe: Use `flatten(var.teams[*].users[*])`

variable "racks" { type = list(object({ rows = list(list(string)) })) }
locals { a = join(",", var.racks[*].rows[0][*]) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
#> unsafe: Use `flatten(var.racks[*].rows[0][*])`

### Another argument reads another element
resource "terraform_data" "a" {
  count            = length(var.hosts)
  triggers_replace = var.hosts[0].port
  input            = upper(var.hosts.name)
#>                         ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> manual: Use `var.hosts[count.index].name`
#> manual: Use `var.hosts[0].name`
}

resource "terraform_data" "a" {
  count            = length(var.hosts)
  triggers_replace = var.hosts[count.index].port
  input            = upper(var.hosts.name)
#>                         ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `name`
#> unsafe: Use `var.hosts[count.index].name`
#> guess: Use `var.hosts[0].name` (only the first)
}

### The lists of all elements, or the reader's own
resource "terraform_data" "a" {
  count = length(var.teams)
  input = flatten(var.teams.users)
#>                ^^^^^^^^^^^^^^^ error missing-splat: `var.teams` is a list, so it has no `users`
#> manual: Use `var.teams[count.index].users`
#> manual: Use `var.teams[*].users`
#> guess: Use `var.teams[0].users` (only the first)
}

locals { a = element(var.teams.users, 1) }
#>                   ^^^^^^^^^^^^^^^ error missing-splat: `var.teams` is a list, so it has no `users`
#> manual: Use `var.teams[*].users`
#> guess: Use `var.teams[0].users` (only the first)

### A position isn't a key
resource "terraform_data" "a" {
  for_each = { for i, name in var.names : i => name }
  input    = terraform_data.named.*.id[each.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `terraform_data.named[var.names[each.key]].id` (keeps the order)
#> manual: Use `(values(terraform_data.named)[*].id)[each.key]` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id][each.key]` (sorted by key)
}

resource "terraform_data" "a" {
  for_each = { for i, name in var.names : i => name }
  input    = element(terraform_data.named[*].id, each.key)
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> update: Use `terraform_data.named[element(var.names, each.key)].id` for the whole call (keeps the order)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for o in terraform_data.named : o.id]` (sorted by key)
}

resource "terraform_data" "numbered" { for_each = { for i, name in var.names : i => name } }
resource "terraform_data" "a" {
  for_each = { for n, name in var.names : n => name }
  input    = terraform_data.numbered.*.id[each.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.numbered` uses `for_each`, so it's a map, not a list
#> unsafe: Use `terraform_data.numbered[each.key].id`
}

### A computed key may not be one of the map's
locals { a = terraform_data.named[*].id[var.name] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> manual: Use `terraform_data.named[var.name].id`

### `element` takes no name, with or without `values`
resource "terraform_data" "a" {
  for_each = var.tags
  input    = element(terraform_data.named[*].id, each.key)
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.named` uses `for_each`, so it's a map, not a list
#> guess: Use `terraform_data.named[each.key].id` (if the keys match)
}

### A map of lists inside its own loop
variable "groups" { type = map(list(object({ name = string }))) }
resource "terraform_data" "a" {
  for_each = var.groups
  input    = var.groups[*].name
#>           ^^^^^^^^^^^^^^^^^^ warning map-splat: `var.groups` is a map, not a list
#> manual: Use `each.value[*].name`
#> manual: Use `flatten(values(var.groups))[*].name`
}

variable "groups" { type = map(list(object({ name = string }))) }
locals {
  a = { for group, people in var.groups : group => var.groups[*].name }
#>                                                 ^^^^^^^^^^^^^^^^^^ warning map-splat: `var.groups` is a map, not a list
#> manual: Use `people[*].name`
#> manual: Use `flatten(values(var.groups))[*].name`
  b = zipmap(keys(var.groups), var.groups[*].name)
#>                             ^^^^^^^^^^^^^^^^^^ warning map-splat: `var.groups` is a map, not a list
}

### A splat that guards against a null map
variable "rules" {
  type    = map(list(object({ port = number })))
  default = null
}
locals {
  a = [for rule in flatten(var.rules[*].ingress) : rule.port]
  b = var.rules[*].prot
#>    ^^^^^^^^^^^^^^^^^ warning map-splat: `var.rules` is a map, not a list
}

### A number for a map of lists
variable "orgs" { type = list(object({ teams = map(list(string)), labels = list(map(string)) })) }
locals {
  a = join(",", var.orgs[*].teams[0])
#>              ^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
  b = join(",", [var.orgs[0].teams[var.size]])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
  c = join(",", var.orgs[*].teams["web"])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
#> unsafe: Use `flatten(var.orgs[*].teams["web"])`
}

### A list of maps has no id
variable "labels" { type = list(map(string)) }
locals { a = join(",", var.labels[*]) }
#>                     ^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of maps

### A wrong index nests the list of a block with one instance
resource "terraform_data" "host" {
  count = 1
  input = { ips = tolist(["a", "b"]) }
}
locals {
  ips = terraform_data.host[*].input.ips[0][*]
#>      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `terraform_data.host[*].input.ips[0]` is a single value
  a   = join(",", local.ips)
#>                ^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of lists
}

### The index may be left from a legacy splat
locals {
  a = join(",", var.teams.users[var.size])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.teams` is a list, so it has no `users`
#> manual: Use `var.teams[*].users[var.size]`
  b = join(",", var.hosts.nics[var.size].ip)
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nics`
#> unsafe: Use `var.hosts[*].nics[var.size].ip`
}

### flatten may be missing inside the loop
locals { a = join(",", [for name in var.names : element(var.teams[*].users, 1)]) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
#> manual: Use `flatten([for name in var.names : element(var.teams[*].users, 1)])`

### A key is missing before the index
variable "servers" { type = list(object({ disks = map(object({ paths = list(string) })) })) }
locals { a = var.servers[*].disks.paths[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `disks.paths`, not to the list

### The reader's own key may be meant for the attribute
resource "terraform_data" "numbered" {
  for_each = { for i, team in var.teams : i => team }
  input    = each.value
}
resource "terraform_data" "a" {
  for_each = terraform_data.numbered
  input    = terraform_data.numbered[*].input.users[each.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.numbered` uses `for_each`, so it's a map, not a list
#> manual: Use `terraform_data.numbered[each.key].input.users`
#> guess: Use `values(terraform_data.numbered)[*].input.users[each.key]` (for each element)
}

### A key may be missing before the index of a single value, or of a map of lists
variable "disks" { type = map(object({ size = number, paths = list(string) })) }
locals {
  orgs = [{ teams = { web = ["ann"] } }]
  a    = var.disks.paths[*][0]
#>       ^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `var.disks` is a map, so it needs a key before `paths`
  b    = local.orgs[*].teams[0]
#>       ^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[0]` applies to each `teams`, not to the list
}

### The elements have nothing in common
variable "disks" { type = map(object({ size = number })) }
locals {
  parts = [var.disks, "a"]
  a     = local.parts[*].nics[var.size]
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[var.size]` applies to each `nics`, not to the list
#> manual: Use `local.parts[var.size].nics`
}

### One element that's picked from brackets doesn't become all elements
locals {
  ids = [terraform_data.three[*].id]
#>      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
  a   = join(",", [local.ids[0]])
#>                ^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
  b   = join(",", [local.ids.0, "a"])
#>                ^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#>                 ^^^^^^^^^^^ information legacy-index: Legacy index syntax
#> safe: Use `local.ids[0]`
  c   = sort([element([terraform_data.three[*].id], var.size)])
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `terraform_data.three[*].id` (without the brackets)
  d   = [for id in local.ids : join(",", [id])]
#>                                       ^^^^ warning bracketed-splat: The brackets create a list of lists
  e   = join(",", [one(local.ids)])
#>                ^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
}
resource "aws_lb" "first" { subnets = [local.ids[0]] }
#>                                    ^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists

### The brackets may be in a conditional, or in a module
module "net" { source = "./net" }
locals {
  ids = var.on ? [terraform_data.three[*].id] : []
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `terraform_data.three[*].id` (without the brackets)
  a   = join(",", [local.ids[0]])
#>                ^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
  b   = join(",", [module.net.ids[0]])
#>                ^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
}
#- net/main.tf
resource "terraform_data" "a" { count = 2 }
output "ids" { value = [terraform_data.a[*].id] }

### The splat of a module with one instance isn't a pair of brackets
module "host" {
  source = "./host"
  count  = 1
}
locals {
  a = join(",", [module.host[*].ips[0]])
#>              ^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `module.host[*].ips[0]` (without the brackets)
  b = join(",", [one(module.host[*].ips)])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `one(module.host[*].ips)` (without the brackets)
}
#- host/main.tf
output "ips" { value = ["10.0.0.1", "10.0.0.2"] }

### A list that happens to have one inner list keeps its advice
locals {
  teams = { ops = ["ann", "bo"] }
  a     = join(",", [for users in values(local.teams) : [for user in users : upper(user)]])
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of lists
#> unsafe: Use `flatten([for users in values(local.teams) : [for user in users : upper(user)]])`
}

### `flatten` doesn't turn a picked element into all elements
locals {
  ids = [terraform_data.three[*].id]
  a   = join(",", [for i in [0] : local.ids[i]])
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of lists
  b   = contains([local.ids[0]], "a")
#>      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a string
}

### A list that's picked from a real list of lists loses its brackets
locals {
  a = join(",", [element(var.teams[*].users, 0)])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `element(var.teams[*].users, 0)` (without the brackets)
  b = join(",", [flatten([terraform_data.three[*].id])])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `flatten([terraform_data.three[*].id])` (without the brackets)
}

### So does a row of a written table
locals {
  rows = [["a", "b"], ["c"]]
  a    = join(",", [local.rows[0]])
#>                 ^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `local.rows[0]` (without the brackets)
}

### The first iteration doesn't decide on an index
locals {
  by_zone = { a = [{ ip = "1" }], b = [{ ip = "2" }, { ip = "3" }] }
  singles = { a = [{ ip = "1" }], b = [{ ip = "2" }] }
  a       = [for zone, hosts in local.by_zone : "${zone}: ${hosts.ip}"]
#>                                                          ^^^^^^^^ error missing-splat: `hosts` is a list, so it has no `ip`
#> guess: Use `hosts[0].ip` (only the first)
#> guess: Use `formatlist("%s: %s", zone, hosts[*].ip)` (one string for each)
  b       = [for zone, hosts in local.singles : "${zone}: ${hosts.ip}"]
#>                                                          ^^^^^^^^ error missing-splat: `hosts` is a list, so it has no `ip`
#> unsafe: Use `hosts[0].ip`
#> guess: Use `formatlist("%s: %s", zone, hosts[*].ip)` (one string for each)
}
resource "terraform_data" "zone" {
  for_each = local.by_zone
  input    = upper(each.value.ip)
#>                 ^^^^^^^^^^^^^ error missing-splat: `each.value` is a list, so it has no `ip`
#> guess: Use `each.value[0].ip` (only the first)
}

### A number is a key if the map's default has such keys
variable "subnets" {
  type    = map(list(string))
  default = { 0 = ["a"], 1 = ["b"] }
}
locals {
  a = join(",", [var.subnets[0], var.subnets[1]])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `concat(var.subnets[0], var.subnets[1])`
#> unsafe: Use `flatten([var.subnets[0], var.subnets[1]])`
  b = [for i in [0, 1] : join(",", [var.subnets[i]])]
#>                                 ^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `var.subnets[i]` (without the brackets)
}

### Parentheses don't tell where `flatten` is missing
locals {
  a = join(",", [for i in [0, 1] : (element(var.teams[*].users, i))])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of lists
#> manual: Use `flatten([for i in [0, 1] : (element(var.teams[*].users, i))])`
  b = join(",", [for i in [0, 1] : "${element(var.teams[*].users, i)}"])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of lists
#> manual: Use `flatten([for i in [0, 1] : "${element(var.teams[*].users, i)}"])`
}

### The brackets of a fallback aren't the mistake
locals {
  a = join(",", [coalescelist(var.teams[*].users, [["none"]])[0]])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `coalescelist(var.teams[*].users, [["none"]])[0]` (without the brackets)
#>                                                ^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
  b = join(",", [element(concat(var.teams[*].users, [[]]), 0)])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `element(concat(var.teams[*].users, [[]]), 0)` (without the brackets)
  c = join(",", [try(var.teams[*].users, [["none"]])[0]])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `try(var.teams[*].users, [["none"]])[0]` (without the brackets)
#>                                       ^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
  d = join(",", [(var.on ? [["none"]] : var.teams[*].users)[0]])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `(var.on ? [["none"]] : var.teams[*].users)[0]` (without the brackets)
#>                         ^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
}

### Brackets around a splat are still the mistake next to a fallback
locals {
  a = join(",", [element(concat([var.hosts[*].name], [""]), 0)])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#>                              ^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `var.hosts[*].name` (without the brackets)
  b = join(",", [coalescelist([var.hosts[*].name], [["none"]])[0]])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#>                            ^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `var.hosts[*].name` (without the brackets)
}

### A fallback may be in a local or in `tolist`
locals {
  none = [["none"]]
  a    = join(",", [coalescelist(var.teams[*].users, local.none)[0]])
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `coalescelist(var.teams[*].users, local.none)[0]` (without the brackets)
  b    = join(",", [coalescelist(var.teams[*].users, tolist([["none"]]))[0]])
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `coalescelist(var.teams[*].users, tolist([["none"]]))[0]` (without the brackets)
#>                                                          ^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
}

### Brackets with more levels than the other list are no fallback
output "a" { value = concat([var.teams[*].users], var.teams[*].users) }
#>                          ^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `var.teams[*].users` (without the brackets)
#> manual: Use `flatten(var.teams[*].users)`

### A local with another use is no fallback
locals {
  a = [var.hosts[*].name]
#>    ^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `var.hosts[*].name` (without the brackets)
  b = join(",", local.a)
  c = flatten(concat(local.a, var.teams[*].users))
}

### A module's output in brackets is no real list of lists, so the brackets beside it are no fallback
module "net" { source = "./net" }
locals {
  a = join(",", [element(concat([var.hosts[*].name], module.net.ids), 0)])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#>                              ^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `var.hosts[*].name` (without the brackets)
}
#- net/main.tf
resource "terraform_data" "b" { count = 2 }
output "ids" { value = [terraform_data.b[*].id] }

### A real list of lists from a module keeps its fallback
module "net" { source = "./net" }
locals {
  a = join(",", [coalescelist(module.net.rows, [["none"]])[0]])
#>              ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `coalescelist(module.net.rows, [["none"]])[0]` (without the brackets)
}
#- net/main.tf
output "rows" { value = [["a", "b"], ["c", "d"]] }

### A written list of lists with a fallback keeps its repair
locals {
  rows = [["a", "b"], ["c", "d"]]
  a    = join(",", [for row in coalescelist(local.rows, [["none"]]) : row])
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of lists
#> unsafe: Use `flatten([for row in coalescelist(local.rows, [["none"]]) : row])`
}

### A module's loop over a single instance is a real list of lists
module "net" { source = "./net" }
locals {
  rows = var.on ? module.net.rows : [["none"]]
  a    = join(",", [local.rows[0]])
#>                 ^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `local.rows[0]` (without the brackets)
}
#- net/main.tf
resource "terraform_data" "b" { count = 1 }
output "rows" { value = [for o in terraform_data.b : [o.id, "x"]] }
