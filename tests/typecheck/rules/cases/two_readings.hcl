### A position isn't a key
resource "terraform_data" "a" {
  for_each = { for i, name in var.names : i => name }
  input    = upper(terraform_data.named.id)
#>                 ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> guess: Use `terraform_data.named[each.key].id` (if the keys match)
}

resource "terraform_data" "numbered" { for_each = { for n, name in concat(var.names, ["a"]) : n => name } }
locals { a = [for name in concat(var.names, ["a"]) : upper(terraform_data.numbered.id)] }
#>                                                         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.numbered` uses `for_each`, so it needs a key

resource "terraform_data" "keyed" { for_each = toset(var.any) }
resource "terraform_data" "a" {
  for_each = { for key, name in var.any : key => name }
  input    = upper(terraform_data.keyed.id)
#>                 ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.keyed` uses `for_each`, so it needs a key
#> guess: Use `terraform_data.keyed[each.key].id` (if the keys match)
}

### A value that for_each takes as it is has no positions
resource "terraform_data" "keyed" { for_each = var.any }
resource "terraform_data" "a" {
  for_each = { for i, site in var.any : i => site }
  input    = upper(terraform_data.keyed.id)
#>                 ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.keyed` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.keyed[each.key].id`
}

### Two blocks with the same positions
resource "terraform_data" "numbered" { for_each = { for i, name in var.names : i => name } }
resource "terraform_data" "a" {
  for_each = { for i, name in var.names : i => upper(name) }
  input    = upper(terraform_data.numbered.id)
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.numbered` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.numbered[each.key].id`
}

### Another argument reads another instance
resource "terraform_data" "a" {
  count            = 3
  triggers_replace = terraform_data.three[0].id
  input            = upper(terraform_data.three.id)
#>                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[count.index].id`
#> manual: Use `terraform_data.three[0].id`
}

resource "terraform_data" "a" {
  count            = 3
  triggers_replace = terraform_data.three.0.id
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-index: Legacy index syntax
#> safe: Use `terraform_data.three[0].id`
  input            = upper(terraform_data.three.id)
#>                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[count.index].id`
#> manual: Use `terraform_data.three[0].id`
}

### Another argument has the same wrong index
resource "terraform_data" "a" {
  triggers_replace = [for i, name in var.names : terraform_data.named[i].id]
#>                                               ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.named[name].id`
#> update: Use `terraform_data.named[var.names[i]].id`
  input            = [for i, name in var.names : terraform_data.named[i].output]
#>                                               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> unsafe: Use `terraform_data.named[name].output`
#> update: Use `terraform_data.named[var.names[i]].output`
}

### A shifted index, or another loop's, isn't the reader's own
locals { a = [for i, name in var.names : terraform_data.named[(i + 1) % 2].id] }
#>                                       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> update: Use `terraform_data.named[var.names[(i + 1) % 2]].id`
#> guess: Use `terraform_data.named[name].id` (the matching instance)

resource "terraform_data" "a" {
  for_each = toset(var.names)
  input    = [for i in range(2) : terraform_data.named[i].id]
#>                                ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.named` uses `for_each`, so it needs a key
#> update: Use `terraform_data.named[var.names[i]].id`
#> guess: Use `terraform_data.named[each.key].id` (the matching instance)
}

### A named key isn't the reader's own position
resource "terraform_data" "a" {
  count = 3
  input = terraform_data.three["web"].id
#>        ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it has no `["web"]`
#> guess: Use `terraform_data.three[count.index].id` (the matching instance)
}

### One instance has a list too
resource "terraform_data" "lists" {
  count = 2
  input = { ips = ["a", "b"] }
}
locals {
  a = length(terraform_data.lists.input.ips[*])
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.lists` uses `count`, so it needs an index
#> guess: Use `terraform_data.lists[*].input.ips` (all instances)
#> guess: Use `terraform_data.lists[0].input.ips[*]` (only the first)
  b = length(terraform_data.lists.input.ips)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.lists` uses `count`, so it needs an index
#> guess: Use `terraform_data.lists[*].input.ips` (all instances)
#> guess: Use `terraform_data.lists[0].input.ips` (only the first)
  c = element(terraform_data.lists.input.ips, 1)
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.lists` uses `count`, so it needs an index
#> guess: Use `terraform_data.lists[*].input.ips` (all instances)
#> guess: Use `terraform_data.lists[0].input.ips` (only the first)
}

### A trailing splat after a string is probably misplaced
locals { a = join(",", terraform_data.three.id[*]) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[*].id`
#> guess: Use `terraform_data.three[0].id[*]` (only the first)

### each may be left from a for_each
resource "terraform_data" "a" {
  count = length(var.teams)
  input = [for host in var.hosts : each.value.name]
#>                                 ^^^^^^^^^^^^^^^ error wrong-instance-key: `each.value` only exists in a block with `for_each`
#> guess: Use `host.name` (from the inner loop)
}

resource "terraform_data" "a" {
  count = var.on ? 1 : 0
  input = [for host in var.hosts : each.value.name]
#>                                 ^^^^^^^^^^^^^^^ error wrong-instance-key: `each.value` only exists in a block with `for_each`
#> manual: Use `host.name`
}

### A test for each element
locals {
  a = alltrue(var.hosts[*].port > 0)
#>            ^^^^^^^^^^^^^^^^^ error type-mismatch: `>` takes a number, not a list
#> manual: Use `[for o in var.hosts : o.port > 0]` for the whole expression
  b = anytrue(var.hosts[*].name == "web")
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `anytrue` takes a list, not a bool
#> manual: Use `[for o in var.hosts : o.name == "web"]`
  c = alltrue([var.hosts[*].name != ""])
#>             ^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a string
#> manual: Use `[for o in var.hosts : o.name != ""]` for the whole list
  d = alltrue([0 < var.ports])
#>                 ^^^^^^^^^ error type-mismatch: `<` takes a number, not a list
#> manual: Use `[for o in var.ports : 0 < o]` for the whole list
}

variable "checks" { type = list(object({ failed = bool })) }
locals { a = alltrue(!var.checks[*].failed) }
#>                    ^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `!` takes a bool, not a list
#> manual: Use `[for o in var.checks : !o.failed]` for the whole expression

### No test for each element
locals {
  d = alltrue(var.ports != null)
#>            ^^^^^^^^^^^^^^^^^ error type-mismatch: `alltrue` takes a list, not a bool
#> guess: Use `[var.ports != null]` (a list of one)
  e = alltrue([var.teams[*].users == "ann"])
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: A list never equals a string
  a = alltrue(var.size > 0)
#>            ^^^^^^^^^^^^ error type-mismatch: `alltrue` takes a list, not a bool
#> guess: Use `[var.size > 0]` (a list of one)
  b = alltrue([var.hosts[*].port > 0, var.on])
#>             ^^^^^^^^^^^^^^^^^ error type-mismatch: `>` takes a number, not a list
#> guess: Use `var.hosts[0].port` (only the first)
  c = var.hosts[*].name > 0
#>    ^^^^^^^^^^^^^^^^^ error type-mismatch: `>` takes a number, not a list
#> manual: Use `length(var.hosts[*].name)`
}

### A map has keys as well as values
locals { a = join(",", var.tags) }
#>                     ^^^^^^^^ error type-mismatch: `join` takes a list, not a map
#> manual: Use `values(var.tags)`

locals { a = concat(terraform_data.site, []) }
#>                  ^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a map
#> unsafe: Use `values(terraform_data.site)`

### A map takes no position
resource "terraform_data" "a" {
  count = length(var.sites)
  input = upper(var.sites.name)
#>              ^^^^^^^^^^^^^^ error type-mismatch: `var.sites` is a map, so it needs a key before `name`
}

### `one` is meant for the instances, even if each has a list
resource "terraform_data" "lists" {
  count = var.on ? 1 : 0
  input = { ips = var.names }
}
locals { a = one(terraform_data.lists.input.ips) }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.lists` uses `count`, so it needs an index
#> manual: Use `terraform_data.lists[*].input.ips` (a list)
#> manual: Use `length(terraform_data.lists) > 0 ? one(…[0].input.ips) : null` for the whole call (null while off)
#> manual: Use `terraform_data.lists[0].input.ips` (fails while off)

### `length` may count the instances of a switch
resource "terraform_data" "lists" {
  count = var.on ? 1 : 0
  input = { ips = var.names }
}
locals { a = length(terraform_data.lists.input.ips) > 0 }
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.lists` uses `count`, so it needs an index
#> manual: Use `terraform_data.lists[0].input.ips` (fails while off)
#> guess: Use `terraform_data.lists[*].input.ips` (a list)

### Inverting a map isn't a swap of the loop variables
locals { a = { for name, site in var.sites : site => name } }
#>                                           ^^^^ warning type-mismatch: A key must be a string, not an object

### An element can be called `key`
variable "ssh_keys" { type = map(object({ id = string })) }
locals { a = { for user, key in var.ssh_keys : key => user } }
#>                                             ^^^ warning type-mismatch: A key must be a string, not an object

### The readers of an inverted map share its finding
resource "terraform_data" "this" {
  for_each = { for site, label in var.sites : label => site }
#>                                            ^^^^^ error type-mismatch: A key must be a string, not an object
  input    = each.value.name
}

### A default shows that maps are records
variable "settings" {
  type    = list(map(string))
  default = [{ name = "a", value = "1" }, { name = "b", value = "2", secret = true }]
}
locals { a = merge(var.settings) }
#>                 ^^^^^^^^^^^^ error type-mismatch: `merge` takes maps, not a list

### Merging records would only keep the last one
variable "settings" { default = [{ name = "a", value = "1" }, { name = "b", value = "2" }] }
variable "pairs" { type = list(object({ name = string, value = string })) }
locals {
  a = merge(var.tags, var.pairs)
#>                    ^^^^^^^^^ error type-mismatch: `merge` takes maps, not a list
  b = merge(var.pairs, var.tags)
#>          ^^^^^^^^^ error type-mismatch: `merge` takes maps, not a list
  c = merge(var.settings)
#>          ^^^^^^^^^^^^ warning type-mismatch: With the default of `var.settings`, `merge` takes maps, not a list
  d = merge([for name in var.names : { name = name }])
#>          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `merge` takes maps, not a list
  e = merge([{ name = "a", value = 1 }, { name = "b", value = "2" }])
#>          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `merge` takes maps, not a list
}
resource "aws_vpc" "tagged" { tags = var.pairs }
#>                                   ^^^^^^^^^ error type-mismatch: `tags` takes a map, not a list

### Maps with different keys can be merged
locals {
  a = merge([for name in var.names : { (name) = 1 }])
#>          ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `merge` takes maps, not a list
#> unsafe: Use `merge([for name in var.names : { (name) = 1 }]...)` for the whole call
  b = merge([{ a = 1 }, { b = 2 }])
#>          ^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `merge` takes maps, not a list
#> unsafe: Use `merge([{ a = 1 }, { b = 2 }]...)` for the whole call
  c = merge([{ a = 1 }])
#>          ^^^^^^^^^^^ error type-mismatch: `merge` takes maps, not a list
#> unsafe: Use `merge([{ a = 1 }]...)` for the whole call
#> manual: Use `{ a = 1 }` (without the brackets)
}

### A neighbor picks another instance from a splat
resource "terraform_data" "parentheses" {
  count            = 3
  input            = (terraform_data.three[*].id)[0]
  triggers_replace = upper(terraform_data.three.id)
#>                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[count.index].id`
#> manual: Use `terraform_data.three[0].id`
}
resource "terraform_data" "legacy" {
  count            = 3
  input            = terraform_data.three.*.id[2 - count.index]
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `terraform_data.three[2 - count.index].id`
  triggers_replace = upper(terraform_data.three.id)
#>                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[count.index].id`
#> manual: Use `terraform_data.three[2 - count.index].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
}
resource "terraform_data" "wrapping" {
  count            = 3
  input            = element(concat(terraform_data.three[*].id, [""]), count.index + 1)
  triggers_replace = upper(terraform_data.three.id)
#>                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[count.index].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
}
resource "terraform_data" "misplaced" {
  count            = 3
  input            = terraform_data.three[*].id[0]
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[0]` applies to each `id`, not to the list
#> unsafe: Use `terraform_data.three[0].id`
#> unsafe: Use `(terraform_data.three[*].id)[0]`
  triggers_replace = upper(terraform_data.three.id)
#>                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> manual: Use `terraform_data.three[count.index].id`
#> manual: Use `terraform_data.three[0].id`
}
resource "terraform_data" "same_instance" {
  count            = 3
  input            = element(terraform_data.three[*].id, count.index)
  triggers_replace = upper(terraform_data.three.id)
#>                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.three[count.index].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
}
resource "terraform_data" "all_instances" {
  count            = 3
  input            = terraform_data.three[*].id
  triggers_replace = upper(terraform_data.three.id)
#>                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.three[count.index].id`
#> guess: Use `terraform_data.three[0].id` (only the first)
}
