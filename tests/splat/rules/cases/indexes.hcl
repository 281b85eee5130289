### With one instance at most, a legacy splat's index picks that instance
resource "aws_instance" "maybe" { count = var.on ? 1 : 0 }
resource "terraform_data" "this" {
  count = var.on ? 1 : 0
  input = [aws_instance.maybe.*.ipv6_addresses[0], aws_instance.maybe.*.ipv6_addresses[count.index]]
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `aws_instance.maybe[0].ipv6_addresses`
#>                                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `aws_instance.maybe[count.index].ipv6_addresses`
}

resource "aws_instance" "maybe" { count = var.on ? 1 : 0 }
locals { a = aws_instance.maybe.*.ipv6_addresses[var.size] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[var.size]` applies to the whole list, not to each element
#> manual: Use `aws_instance.maybe[var.size].ipv6_addresses`
#> manual: Use `aws_instance.maybe[*].ipv6_addresses[var.size]` (for each element)

locals { a = aws_instance.web.*.ipv6_addresses[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[0]` applies to the whole list, not to each element
#> manual: Use `(aws_instance.web[*].ipv6_addresses)[0]`
#> manual: Use `aws_instance.web[*].ipv6_addresses[0]` (for each element)
#> manual: Use `aws_instance.web[0].ipv6_addresses` (only waits for that instance)

### Only for a resource's attribute that's known to be a list may the index be meant for each element
locals { a = other_thing.two.*.id[0] }
#>           ^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(other_thing.two[*].id)[0]`
#> manual: Use `other_thing.two[0].id` (only waits for that instance)

locals { a = var.any.*.id[0] }
#>           ^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(var.any[*].id)[0]`
#> manual: Use `var.any[*].id[0]` (for each element)

### An empty list doesn't help if an index follows
variable "pool" { type = object({ nodes = optional(list(object({ id = string }))) }) }
locals { a = var.pool.nodes.*.id[0] }
#>           ^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `var.pool.nodes[0].id`
#>           ^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pool.nodes` is null

variable "pool" { type = object({ nodes = optional(list(object({ id = string }))) }) }
locals { a = var.pool.nodes.*.id[*] }
#>           ^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(var.pool.nodes[*].id)[*]`
#>           ^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pool.nodes` is null
#> unsafe: Use `coalesce(var.pool.nodes, [])` instead of `var.pool.nodes`

### A null list inside another splat
variable "pools" { type = list(object({ taints = optional(list(object({ key = string }))) })) }
locals { a = var.pools[*].taints.*.key[*] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning nullable-list-splat: Fails when `var.pools[*].taints` is null
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[*]` applies to the whole list, not to each element
#> manual: Use `[for o in var.pools : [for q in [for p in o.taints : p.key] : q]]`

### The steps after a legacy splat stay
resource "terraform_data" "this" { for_each = terraform_data.three.*.id[*] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(terraform_data.three[*].id)[*]`
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in terraform_data.three.*.id[*] : i => o }`

### An index after the splat of a set, or of an optional value
locals { a = var.zones[*][0] }
#>           ^^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each element, not to the list
#> unsafe: Use `(var.zones[*])[0]`

locals { a = var.null_object[*].name[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `name`, not to the list
#> manual: Use `one(var.null_object[*].name)`

### A list that may be a set takes no index
locals { a = [var.hosts, toset(var.hosts)][var.size][*].name[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `name`, not to the list
#> unsafe: Use `([var.hosts, toset(var.hosts)][var.size][*].name)[0]`

### `--unsafe` doesn't index a list that's empty by default
variable "v" {
  type    = list(object({ id = string }))
  default = []
}
locals { a = var.v[*].id[0] }
#>           ^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `id`, not to the list
#> manual: Use `var.v[0].id`
#> manual: Use `(var.v[*].id)[0]`

### `try` doesn't turn a nested legacy splat into a warning
locals { a = try(var.hosts[*].nics.*.ip[0], []) }
#>               ^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> manual: Use `[for o in var.hosts : [for p in o.nics : p.ip][0]]`

### An index that's always too high says so
resource "acme_net" "pair" { count = 2 }
resource "acme_net" "none" { count = 0 }
locals {
  literal  = acme_net.pair.*.id[2]
#>           ^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[2]` applies to the whole list, not to each element, and that list is too short
#> manual: Use `acme_net.pair[*].id[2]` (for each element)
  computed = acme_net.pair.*.id[length(acme_net.pair)]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[length(acme_net.pair)]` applies to the whole list, not to each element, and that list is too short
#> manual: Use `acme_net.pair[*].id[length(acme_net.pair)]` (for each element)
  empty    = acme_net.none.*.id[var.size]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[var.size]` applies to the whole list, not to each element, and that list is too short
#> manual: Use `acme_net.none[*].id[var.size]` (for each element)
}

### The list isn't called too short if the index fails for another reason, or not always
variable "key" { default = "team" }
variable "nets" { default = 1 }
resource "acme_net" "pair" { count = 2 }
resource "acme_net" "none" { count = 0 }
resource "acme_net" "some" { count = var.nets }
locals {
  key      = acme_net.pair.*.tags["team"]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `["team"]` applies to the whole list, not to each element
#> manual: Use `acme_net.pair[*].tags["team"]` (for each element)
  template = acme_net.none.*.tags["team-${var.size}"]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `["team-${var.size}"]` applies to the whole list, not to each element
#> manual: Use `acme_net.none[*].tags["team-${var.size}"]` (for each element)
  untyped  = acme_net.none.*.tags[var.key]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[var.key]` applies to the whole list, not to each element
#> manual: Use `acme_net.none[*].tags[var.key]` (for each element)
  negative = acme_net.pair.*.id[-1]
#>           ^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[-1]` applies to the whole list, not to each element
#> manual: Use `acme_net.pair[*].id[-1]` (for each element)
  last     = acme_net.none.*.id[-1]
#>           ^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[-1]` applies to the whole list, not to each element
#> manual: Use `acme_net.none[*].id[-1]` (for each element)
  fraction = acme_net.pair.*.id[0.5]
#>           ^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[0.5]` applies to the whole list, not to each element
#> manual: Use `acme_net.pair[*].id[0.5]` (for each element)
  later    = [{ ips = ["a"] }].*.ips[0][3]
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[0]` applies to the whole list, not to each element
  default  = acme_net.some.*.id[1]
#>           ^^^^^^^^^^^^^^^^^^^^^ warning splat-index: With the default of `var.nets`, `[1]` applies to the whole list, not to each element
#> manual: Use `acme_net.some[*].id[1]` (for each element)
  caught   = try(acme_net.pair.*.id[2], null)
#>               ^^^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[2]` applies to the whole list, not to each element (the fallback always wins)
#> manual: Use `acme_net.pair[*].id[2]` (for each element)
}

### A blamed index is underlined, if its traversal is on one line
locals {
  a = var.hosts.*.nics[0].ip
#>    ^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[0]` applies to the whole list, not to each element
#> manual: Use `var.hosts[*].nics[0].ip` (for each element)
  b = var.hosts.*.name[0]
#>    ^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `var.hosts[0].name`
  c = var.hosts.*.nics[
#>    ^^^^^^^^^^^^^^^^ error splat-index: `[0]` applies to the whole list, not to each element
#> manual: Use `var.hosts[*].nics[0].ip` (for each element)
    0
  ].ip
}
