### The wrapper goes with the splat, if the value stays the same
locals { a = join(",", terraform_data.single[*].id) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `terraform_data.single` is a single resource
#> unsafe: Use `[terraform_data.single.id]`

locals { a = join("", terraform_data.single[*].input) }
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `terraform_data.single` is a single resource
#> unsafe: Use `[terraform_data.single.input]`

locals { a = terraform_data.single.*.id[var.size] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(terraform_data.single[*].id)[var.size]`

locals { a = var.null_object.*.name[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(var.null_object[*].name)[0]`
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.null_object` is null: `var.null_object.*.name` is empty

locals {
  pools = [{ disk = { size = 1 } }]
  a     = element(local.pools[*].disk[*].size, 0)
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `local.pools[*].disk` is a single value
}

locals { a = [for id in terraform_data.single[*].id : id] }
#>                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `terraform_data.single` is a single resource
#> unsafe: Use `[terraform_data.single.id]`

locals { a = terraform_data.single[*].id[0] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `terraform_data.single` is a single resource
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[0]` applies to each `id`, not to the list
#> unsafe: Use `terraform_data.single.id`
#> unsafe: Use `(terraform_data.single[*].id)[0]`
#> manual: Use `one(terraform_data.single[*].id)`

variable "pool" { type = object({ ips = list(string) }) }
locals { a = join(",", var.pool[*].ips) }
#>                     ^^^^^^^^^^^^^^^ warning type-mismatch: `join` takes a list of strings, not a list of lists
#> unsafe: Use `flatten(var.pool[*].ips)`

locals { a = var.host[*].name[0] }
#>           ^^^^^^^^^^^^^^^^^^^ warning splat-index: `[0]` applies to each `name`, not to the list
#> unsafe: Use `(var.host[*].name)[0]`
#> manual: Use `one(var.host[*].name)`

locals { a = var.host.*.name[0] }
#>           ^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(var.host[*].name)[0]`

locals { a = [for value in var.host : value.name if var.on] }
#>                                    ^^^^^^^^^^ warning unknown-attribute: `value` is a string, so it has no `name`

### The index or argument doesn't just unwrap the value
locals { a = (terraform_data.single[*].id)[var.size] }
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `terraform_data.single` is a single resource
#> unsafe: Use `[terraform_data.single.id]`

locals { a = try(element(var.names, terraform_data.single[*].input), "") }
#>                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `terraform_data.single` is a single resource
#>                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `element` takes a number, not a list (the fallback always wins)
#> manual: Use `terraform_data.single.input`
#> update: Use `one(terraform_data.single[*].input)`
#> guess: Use `[for o in terraform_data.single[*].input : element(var.names, o)]` (for each element)

### A block with `enabled` is no list, but it can be an element
resource "terraform_data" "this" {
  lifecycle { enabled = var.on }
}
locals {
  a = chunklist(terraform_data.this, 2)
#>              ^^^^^^^^^^^^^^^^^^^ warning missing-splat: `terraform_data.this` uses `enabled`, so it's one object or null, not a list
#> update: Use `terraform_data.this[*]`
  b = index([terraform_data.this], terraform_data.this)
  c = coalesce(terraform_data.this, null)
}

### An object isn't a map, even if not all of its attributes are known
locals { a = merge(var.any, { name = "a" })[*].name }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `merge(var.any, { name = "a" })` is a single value
#> unsafe: Use `[merge(var.any, { name = "a" }).name]`

locals { a = merge(var.any, { name = "a" })[*].port }

locals { a = merge(var.any.defaults, var.any.overrides)[*].name }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information map-splat: `merge(…)` is a map, so this splat only reads its key `name`. To get all elements, use `values`
#> guess: Use `values(merge(var.any.defaults, var.any.overrides))[*].name` (all elements)

locals { a = merge(var.sites, { name = { name = "a" } })[*].name }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `merge(…)` is a single value
#> unsafe: Use `[merge(var.sites, { name = { name = "a" } }).name]`

resource "terraform_data" "this" {
  for_each = { db = { name = "a", disk = { name = "b" } }, web = { name = "c" } }
  input    = [each.value[*].name, each.value[*]]
#>            ^^^^^^^^^^^^^^^^^^ hint single-value-splat: `each.value` is a single value
#> manual: Use `[each.value.name]`
#>                                ^^^^^^^^^^^^^ hint single-value-splat: `each.value` is a single value
#> manual: Use `[each.value]`
}

variable "backup" {
  type    = map(any)
  default = { name = "nightly" }
}
locals { a = var.backup[*].name }

### Only `enabled` in `lifecycle` makes a block optional
resource "other_thing" "this" {
  backup { enabled = var.off }
  lifecycle { prevent_destroy = true }
}
locals { a = other_thing.this[*].id }
#>           ^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `other_thing.this` is a single resource
#> unsafe: Use `[other_thing.this.id]`

### The splat of one value adds a level of lists
data "aws_availability_zones" "all" {}
resource "aws_instance" "this" { availability_zone = element(data.aws_availability_zones.all[*].names, 0) }
#>                                                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `availability_zone` takes a string, not a list
#> manual: Use `data.aws_availability_zones.all.names` instead of `data.aws_availability_zones.all[*].names`
#>                                                           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint single-value-splat: `data.aws_availability_zones.all` is a single data source

### A block with `enabled` needs its splat, even if it's always on
resource "terraform_data" "on" {
  lifecycle { enabled = true }
}
locals {
  a = terraform_data.on[*].id
  b = [for o in terraform_data.enabled : o.id]
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error single-value-splat: `terraform_data.enabled` is a single resource
#> update: Use `terraform_data.enabled[*].id`
}
