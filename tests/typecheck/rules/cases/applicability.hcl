### `can` and `try`
locals { a = can(terraform_data.named[0]) }
#>               ^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.named` uses `for_each`, so it has no `[0]`
#> update: Use `terraform_data.named[var.names[0]]`

locals { a = try(terraform_data.site[*].id, var.any) }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> update: Use `values(terraform_data.site)[*].id` (skips the fallback)
#> update: Use `[for o in terraform_data.site : o.id]` (skips the fallback)
#> update: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys; skips the fallback)

output "a" { value = try(terraform_data.three.id, []) }
#>                       ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> update: Use `terraform_data.three[*].id`
#> guess: Use `terraform_data.three[0].id` (only the first)

locals { a = can(terraform_data.one.id) }
#>               ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.one` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.one[0].id`
#> guess: Use `terraform_data.one[*].id` (a list)

locals { a = try(terraform_data.site[*], []) }
#>               ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`
#> manual: Use `terraform_data.site`

locals { a = can(terraform_data.one.input) }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.one` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.one[0].input`
#> guess: Use `terraform_data.one[*].input` (a list)

locals { a = try(var.hosts.name, {}) }
#>               ^^^^^^^^^^^^^^ warning missing-splat: `var.hosts` is a list, so it has no `name` (the fallback always wins)
#> manual: Use `var.hosts[*].name`
#> guess: Use `var.hosts[0].name` (only the first)

### A reader that can't be checked
locals { a = jsonencode(terraform_data.site[*]) }
#>                      ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> manual: Use `values(terraform_data.site)`
#> manual: Use `[for o in terraform_data.site : o]`
#> manual: Use `terraform_data.site`

locals { a = jsonencode(terraform_data.named.id) }
#>                      ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)

locals { a = provider::lists::zip(terraform_data.three.id) }
#>                                ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[*].id`
#> guess: Use `terraform_data.three[0].id` (only the first)

output "a" { value = length(terraform_data.site[*]) }
#>                          ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`
#> manual: Use `terraform_data.site`

resource "terraform_data" "this" {
  provisioner "local-exec" { environment = terraform_data.site.id }
#>                                         ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.site)[*].id`
}

output "a" { value = { ids = terraform_data.three.id } }
#>                           ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> update: Use `terraform_data.three[*].id`
#> guess: Use `terraform_data.three[0].id` (only the first)

data "other_thing" "all" { count = 1 }
locals { a = join(",", data.other_thing.all.names) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `data.other_thing.all` uses `count`, so it needs an index
#> manual: Use `data.other_thing.all[0].names`
#> unsafe: Use `data.other_thing.all[*].names` (a list)

data "other_thing" "all" { count = 1 }
locals { a = upper(data.other_thing.all.name) }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `data.other_thing.all` uses `count`, so it needs an index
#> unsafe: Use `data.other_thing.all[0].name`

data "other_thing" "all" {}
locals { a = join(",", data.other_thing.all[0].names) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `data.other_thing.all` is a single data source, so it takes no index
#> unsafe: Use `data.other_thing.all.names`

locals { a = jsonencode(var.hosts[*].nics.ip) }
#>                      ^^^^^^^^^^^^^^^^^^^^ error missing-splat: `nics` is a list, so it has no `ip`
#> manual: Use `var.hosts[*].nics[*].ip`
#> manual: Use `flatten(var.hosts[*].nics[*].ip)`
#> guess: Use `var.hosts[*].nics[0].ip` (only the first)

### Null or nothing for a resource
resource "aws_instance" "this" {
  dynamic "ebs_block_device" {
    for_each = var.null_list[*].name
#>             ^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.null_list` is null
#> manual: Use `coalesce(var.null_list, [])[*].name`
    iterator = disk
    content { device_name = disk.value }
  }
}

locals { id = terraform_data.off[0].id }
#>            ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> unsafe: Use `one(terraform_data.off[*].id)` (null while off)
resource "aws_instance" "this" {
  count = var.off ? 1 : 0
  ami   = local.id
}

resource "terraform_data" "this" { input = concat(var.off ? [] : var.null_list, []) }
#>                                                               ^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_list` is null
#> manual: Use `coalesce(var.null_list, [])`

variable "users" { default = {} }
resource "terraform_data" "user" { for_each = var.users }
resource "terraform_data" "this" { input = [terraform_data.user[*].id, terraform_data.off[0].id] }
#>                                          ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.user` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.user)[*].id`
#> update: Use `[for o in terraform_data.user : o.id]`
#> manual: Use `{ for k, o in terraform_data.user : k => o.id }` (keeps the keys)
#>                                                                     ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `concat([…], terraform_data.off[*].id)` for the whole list (item omitted while off)

### One element of a `for_each` gets another shape
resource "terraform_data" "this" { for_each = { a = { id = terraform_data.site.id }, b = { id = "b" } } }
#>                                                         ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.site)[*].id`

resource "terraform_data" "this" { for_each = { a = { id = terraform_data.one.id }, b = { id = "b" } } }
#>                                                         ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.one` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.one[0].id`
#> manual: Use `terraform_data.one[*].id` (a list)

resource "terraform_data" "this" {
  for_each = { for name in var.names : name => { ids = terraform_data.three.id } }
#>                                                     ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> update: Use `terraform_data.three[*].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
}

### The readers decide between the candidates
locals {
  ids  = terraform_data.site.id
#>       ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> unsafe: Use `values(terraform_data.site)[*].id`
  copy = local.ids
  text = join(",", local.copy)
}

locals {
  ids  = terraform_data.site.id
#>       ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> unsafe: Use `values(terraform_data.site)[*].id`
  text = try(join(",", local.ids), "")
}

locals { ids = terraform_data.three.id }
#>             ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.three[*].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
resource "aws_instance" "this" { depends_on = [local.ids] }

resource "aws_vpc" "site" { for_each = var.sites }
locals { a = aws_vpc.site[*].added_next_year }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `aws_vpc.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(aws_vpc.site)[*].added_next_year`
#> update: Use `[for o in aws_vpc.site : o.added_next_year]`
#> update: Use `{ for k, o in aws_vpc.site : k => o.added_next_year }` (keeps the keys)

locals { a = [upper(var.names), upper(terraform_data.three.id)] }
#>                  ^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> manual: Use `[for o in var.names : upper(o)]` for the whole call
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> guess: Use `terraform_data.three[0].id` (only the first)

locals { a = var.hosts.nmae }
#>           ^^^^^^^^^^^^^^ error missing-splat: `var.hosts` is a list, so it has no `nmae`

resource "terraform_data" "this" { input = terraform_data.three.id }
#>                                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> guess: Use `terraform_data.three[0].id` (only the first)
output "a" { value = upper(terraform_data.this.input) }

locals { a = element(upper(terraform_data.three[*].id), 0) }
#>                         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> manual: Use `[for o in terraform_data.three : upper(o.id)]` for the whole call

output "a" { value = length(terraform_data.sorted[*]) == 1 }
#>                          ^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.sorted` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.sorted)`
#> update: Use `[for o in terraform_data.sorted : o]`
#> manual: Use `terraform_data.sorted`

locals { ids = terraform_data.sorted.id }
#>             ^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.sorted` uses `for_each`, so it needs a key
#> update: Use `{ for k, o in terraform_data.sorted : k => o.id }` (keeps the keys)
resource "terraform_data" "this" { for_each = local.ids }

### In a long list or string, only the item with the fix is checked again
locals { a = "a ${terraform_data.site.id} ${1} ${2} ${3} ${4} ${5} ${6} ${7} ${8} ${9} ${10}" }
#>                ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `join(", ", values(terraform_data.site)[*].id)`
#> guess: Use `jsonencode(values(terraform_data.site)[*].id)` (as JSON)
#> guess: Use `formatlist(…, values(…)[*].id, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10)` (one string for each)

### In code that's never evaluated, no failure rules out a candidate
resource "terraform_data" "this" {
  count = 0
  input = "ids: ${terraform_data.site.id}"
#>                ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `join(", ", values(terraform_data.site)[*].id)`
#> guess: Use `jsonencode(values(terraform_data.site)[*].id)` (as JSON)
#> guess: Use `formatlist("ids: %s", values(terraform_data.site)[*].id)` (one string for each)
}

### Other readers of a local work today
locals {
  id    = terraform_data.maybe[*].id
  upper = upper(local.id)
#>              ^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> manual: Use `one(terraform_data.maybe[*].id)` in `local.id` (null while off)
#> manual: Use `[for o in local.id : upper(o)]` for the whole call
  size  = length(local.id)
}

locals {
  users = [for team in var.teams : team.users]
  text  = join(",", local.users)
#>                  ^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
#> update: Use `flatten([for team in var.teams : team.users])` in `local.users`
#> unsafe: Use `flatten(local.users)`
  sizes = [for users in local.users : length(users)]
}

### A working reader is next to the failing one, or is an argument
locals {
  users = [for team in var.teams : team.users]
  both  = { a = join(",", local.users), b = [for users in local.users : length(users)] }
#>                        ^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
#> update: Use `flatten([for team in var.teams : team.users])` in `local.users`
#> unsafe: Use `flatten(local.users)`
}

locals {
  id    = terraform_data.maybe[*].id
  upper = upper(local.id)
#>              ^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> update: Use `one(terraform_data.maybe[*].id)` in `local.id` (null while off)
#> manual: Use `[for o in local.id : upper(o)]` for the whole call
}
resource "terraform_data" "this" { input = local.id }

### Another key may be meant
resource "aws_instance" "this" {
  for_each        = var.tags
  security_groups = [terraform_data.site.id]
#>                   ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `values(terraform_data.site)[*].id` without the brackets
#> guess: Use `terraform_data.site[each.key].id` (if the keys match)
}

locals { a = [for key, site in var.sites : [for peer in site.ips : terraform_data.site.id]] }
#>                                                                 ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `terraform_data.site[key].id`
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.site)[*].id`

locals { a = [for name in var.names : [for key, site in var.sites : terraform_data.site.id]] }
#>                                                                  ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.site[key].id`
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.site)[*].id`

### A doubt about one mistake doesn't affect the one next to it
locals {
  disk = { size = 1 }
  a    = [try(local.disk.sise, 10), var.host.nmae]
#>            ^^^^^^^^^^^^^^^ warning unknown-attribute: `local.disk` has no `sise` (the fallback always wins)
#> update: Use `local.disk.size`
#>                                  ^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `nmae`
#> unsafe: Use `var.host.name`
}

locals { a = [var.host.nmae, other_thing.two[*].ips[0]] }
#>            ^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `nmae`
#> unsafe: Use `var.host.name`

### No key is missing, though the fix is in a loop and gives a collection
resource "aws_instance" "site" { for_each = var.sites }
resource "aws_instance" "this" {
  for_each        = var.sites
  tags            = aws_instance.site.tags
#>                  ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.site` uses `for_each`, so it needs a key
#> unsafe: Use `aws_instance.site[each.key].tags`
  security_groups = [aws_instance.site[each.key].security_groups, "a"]
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `flatten([aws_instance.site[each.key].security_groups, "a"])`
}

resource "aws_instance" "maybe" { count = var.on ? 1 : 0 }
locals { a = [for name in var.names : aws_instance.maybe.tags] }
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `aws_instance.maybe` uses `count`, so it needs an index
#> manual: Use `aws_instance.maybe[0].tags` (fails while off)
#> update: Use `aws_instance.maybe[*].tags` (a list)

### In a loop, a key may be missing unless the use clearly takes a list
locals { a = [for name in var.names : keys(terraform_data.site.id)] }
#>                                         ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)

resource "aws_instance" "this" {
  count           = 2
  security_groups = var.on ? terraform_data.site.id : []
#>                           ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `values(terraform_data.site)[*].id`
}

### The author has chosen the outer loop's key
locals { a = [for key, site in var.sites : [for ip in site.ips : terraform_data.site[key].inptu]] }
#>                                                               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: `terraform_data.site[key]` has no `inptu`
#> unsafe: Use `terraform_data.site[key].input`

### A reader that can't be checked gets the shape that was written, or another one
locals { a = jsonencode([for site, name in var.sites : site.name]) }
#>                                                     ^^^^^^^^^ warning unknown-attribute: The key comes first, so `site` isn't the element
#> unsafe: Use `[for name, site in var.sites : site.name]` for the whole loop

resource "other_thing" "this" { zones = ["${var.names}"] }
#>                                      ^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `var.names` (without the brackets)

resource "other_thing" "this" { ids = terraform_data.named.id }
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in terraform_data.named : k => o.id }` (keeps the keys)
#> manual: Use `values(terraform_data.named)[*].id` (sorted by key)
#> manual: Use `[for k in var.names : terraform_data.named[k].id]` (keeps the order)

### A loop over the fix checks it, whatever becomes of the loop's result
resource "other_thing" "this" { ids = [for id in terraform_data.three.id : id] }
#>                                               ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.three[*].id`

### A switch that's off would give a resource null
resource "aws_instance" "this" { ami = terraform_data.off[*].id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not a list
#> manual: Use `one(terraform_data.off[*].id)` (null while off)

### Counting a block's instances doesn't sort them
locals { a = upper(element([for team in var.teams : [length(terraform_data.site)]], 0)) }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> unsafe: Use `flatten([for team in var.teams : [length(terraform_data.site)]])` instead of `[for …]`
#> manual: Use `[for o in … : upper(o)]` for the `upper` call

### `length` would count something else after `flatten`
locals {
  users = [for team in var.teams : team.users]
  a     = join(",", slice(tolist(local.users), 0, length(local.users)))
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of lists
#> manual: Use `flatten([for team in var.teams : team.users])` in `local.users`
#> unsafe: Use `flatten(slice(tolist(local.users), 0, length(local.users)))`
}

### The only reader fails, though further out
locals {
  users = [for team in var.teams : team.users]
  a     = join(",", setunion(toset(local.users), []))
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a set of lists
#> unsafe: Use `flatten([for team in var.teams : team.users])` in `local.users`
#> unsafe: Use `flatten(setunion(toset(local.users), []))`
}

### A map that's an attribute has a known name
variable "pool" { type = object({ tags = map(string) }) }
locals { a = var.pool.tgas }
#>           ^^^^^^^^^^^^^ error unknown-attribute: `var.pool` has no `tgas`
#> unsafe: Use `var.pool.tags`

### Only a map suits `for_each`
resource "terraform_data" "this" {
  for_each = var.on ? terraform_data.site[*].id : null
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> update: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
#>                                                ^^^^ warning type-mismatch: `for_each` doesn't take null
#> manual: Use `toset([])`
}

### A fix mustn't rely on a condition that may not hold
locals { a = var.name != "" ? terraform_data.enabled[0].id : null }
#>                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.enabled` is a single resource, so it takes no index
#> update: Use `one(terraform_data.enabled[*].id)` (null while off)
#> unsafe: Use `terraform_data.enabled.id` (may fail while off)

resource "terraform_data" "dark" {
  lifecycle { enabled = var.off }
}
locals { a = var.name != "" ? terraform_data.dark[0].id : null }
#>                            ^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.dark` is a single resource, so it takes no index
#> update: Use `one(terraform_data.dark[*].id)` (null while off)

### A short list is checked whole, since an index may pick another item
locals { a = upper([var.hosts[*].nmae, var.name][1]) }
#>                  ^^^^^^^^^^^^^^^^^ error unknown-attribute: The elements have no `nmae`
#> unsafe: Use `var.hosts[*].name`

### In a loop, another loop clearly takes all instances, but a map doesn't
locals { a = [for name in var.names : [for id in terraform_data.site.id : upper(id)]] }
#>                                               ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> update: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
#> unsafe: Use `values(terraform_data.site)[*].id`

resource "aws_instance" "this" {
  for_each = var.zones
  tags     = terraform_data.site.id
#>           ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)
}

### A fallback that wins today may reach a condition in ways that validation doesn't follow
resource "terraform_data" "this" {
  for_each = { for host in var.hosts : host.name => { port = try(host.prot, 80) } }
#>                                                               ^^^^^^^^^ warning unknown-attribute: The elements have no `prot` (the fallback always wins)
#> update: Use `host.port`
  input    = each.value.port == 80 ? "http" : "https"
}

locals { users = [for team in var.teams : team.users] }
output "a" { value = try(join(",", local.users), "none") }
#>                                 ^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists (the fallback hides this)
#> update: Use `flatten([for team in var.teams : team.users])` in `local.users`
#> update: Use `flatten(local.users)`

output "a" { value = lookup(var.host, "prot", 80) }
#>                                    ^^^^^^ warning unknown-attribute: `var.host` has no `prot` (the default always wins)
#> manual: Use `"port"`

### `length` counts the teams, even inside the operand that fails
locals {
  users = [for team in var.teams : team.users]
  a     = join(",", length(local.users) > 0 ? tolist(local.users) : [])
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
#> manual: Use `flatten([for team in var.teams : team.users])` in `local.users`
#> unsafe: Use `flatten(length(local.users) > 0 ? tolist(local.users) : [])`
}

### A `count`, a condition or an empty `for_each` that works isn't changed unseen
resource "terraform_data" "this" { count = contains([var.hosts[*].name], "a") ? 0 : 1 }
#>                                                  ^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> update: Use `var.hosts[*].name` (without the brackets; may change instance keys)

locals { a = try(var.host.nmae, "") == "" ? 1 : 2 }
#>               ^^^^^^^^^^^^^ warning unknown-attribute: `var.host` has no `nmae` (the fallback always wins)
#> update: Use `var.host.name`

resource "terraform_data" "this" { for_each = toset(try(var.sites[*].name, [])) }
#>                                                      ^^^^^^^^^^^^^^^^^ warning map-splat: `var.sites` is a map, not a list
#> update: Use `values(var.sites)[*].name` (may change instance keys)
#> update: Use `[for o in var.sites : o.name]` (may change instance keys)
#> update: Use `{ for k, o in var.sites : k => o.name }` (may change instance keys)

locals { a = "%{ if try(var.host.nmae, "") == "" }a%{ endif }" }
#>                      ^^^^^^^^^^^^^ warning unknown-attribute: `var.host` has no `nmae` (the fallback always wins)
#> update: Use `var.host.name`

output "a" { value = try(var.host.nmae, "") }
#>                       ^^^^^^^^^^^^^ warning unknown-attribute: `var.host` has no `nmae` (the fallback always wins)
#> update: Use `var.host.name`

module "child" {
  source = "./child"
  name   = try(var.host.nmae, "")
#>             ^^^^^^^^^^^^^ warning unknown-attribute: `var.host` has no `nmae` (the fallback always wins)
#> update: Use `var.host.name`
}
#- child/main.tf
variable "name" {}

module "child" {
  source = "./child"
  names  = [var.hosts[*].name]
#>         ^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `var.hosts[*].name` (without the brackets; may change instance keys)
}
#- child/main.tf
variable "names" {}
resource "terraform_data" "this" { count = length(var.names) }

### A name after an iterator may be a garbled `value`
resource "other_thing" "this" {
  dynamic "disk" {
    for_each = var.any
    content {
      size = disk.slue.size
#>           ^^^^^^^^^^^^^^ error unknown-attribute: `disk` only has `key` and `value`
#> guess: Use `disk.value.slue.size` (if it's an attribute)
      type = disk.settings.type
#>           ^^^^^^^^^^^^^^^^^^ error unknown-attribute: `disk` only has `key` and `value`
#> unsafe: Use `disk.value.settings.type`
    }
  }
}

### A block that's on by default may be off for the block that reads it
resource "terraform_data" "role" { count = var.on ? 1 : 0 }
resource "aws_instance" "web" {
  count           = var.size
  security_groups = [terraform_data.role.id]
#>                   ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.role` uses `count`, so it needs an index
#> manual: Use `terraform_data.role[*].id` without the brackets (empty while off)
#> unsafe: Use `terraform_data.role[0].id` (may fail while off)
}
resource "aws_instance" "this" { ami = terraform_data.role.id }
#>                                     ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.role` uses `count`, so it needs an index
#> manual: Use `terraform_data.role[0].id` (fails while off)
#> manual: Use `one(terraform_data.role[*].id)` (null while off)
output "role" { value = terraform_data.role.id }
#>                      ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.role` uses `count`, so it needs an index
#> unsafe: Use `one(terraform_data.role[*].id)` (null while off)
#> manual: Use `terraform_data.role[0].id` (fails while off)
#> update: Use `terraform_data.role[*].id` (a list)
