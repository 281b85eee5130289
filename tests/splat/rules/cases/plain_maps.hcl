### A map of plain values
variable "sizes" { type = map(number) }
variable "cidrs" { type = map(list(string)) }
locals {
  upper = { for name in var.names : name => upper(name) }
  alias = var.tags
  a     = var.tags[*].id
#>        ^^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#> guess: Use `values(var.tags)` (all elements)
  b     = var.tags[*].key
#>        ^^^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `key`. To get all keys, use `keys`
#> guess: Use `keys(var.tags)` (all elements)
#> guess: Use `values(var.tags)` (all elements)
  c     = var.sizes[*].value
#>        ^^^^^^^^^^^^^^^^^^ information map-splat: `var.sizes` is a map, so this splat only reads its key `value`. To get all elements, use `values`
#> guess: Use `values(var.sizes)` (all elements)
  d     = var.cidrs[*].cidr
#>        ^^^^^^^^^^^^^^^^^ information map-splat: `var.cidrs` is a map, so this splat only reads its key `cidr`. To get all elements, use `values`
#> guess: Use `values(var.cidrs)` (all elements)
  e     = local.upper[*].name
#>        ^^^^^^^^^^^^^^^^^^^ information map-splat: `local.upper` is a map, so this splat only reads its key `name`. To get all elements, use `values`
#> guess: Use `values(local.upper)` (all elements)
  f     = local.alias[*].id
#>        ^^^^^^^^^^^^^^^^^ information map-splat: `local.alias` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#> guess: Use `values(local.alias)` (all elements)
}

### A map of unknown values
locals {
  all    = merge(var.any, var.any)
  paired = zipmap(var.names, var.any)
  a      = local.all[*].id
#>         ^^^^^^^^^^^^^^^ information map-splat: `local.all` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#> guess: Use `values(local.all)[*].id` (all elements)
  b      = local.paired[*].id
#>         ^^^^^^^^^^^^^^^^^^ information map-splat: `local.paired` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#> guess: Use `values(local.paired)[*].id` (all elements)
}

### The splat keeps its other findings and fixes
variable "labels" {
  type    = map(string)
  default = { team = "web" }
}
locals {
  a = var.tags.*.id
#>    ^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#> guess: Use `values(var.tags)` (all elements)
#>    ^^^^^^^^^^^^^ information legacy-splat: Legacy splat syntax
#> safe: Use `var.tags[*].id`
  b = "id-${var.tags[*].id}"
#>          ^^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#>          ^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> unsafe: Use `one(var.tags[*].id)`
#> manual: Use `join(", ", var.tags[*].id)`
#> guess: Use `jsonencode(var.tags[*].id)` (as JSON)
#> guess: Use `formatlist("id-%s", var.tags[*].id)` (one string for each)
  c = upper(var.tags[*].id)
#>          ^^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#>          ^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> unsafe: Use `one(var.tags[*].id)`
#> manual: Use `[for o in var.tags[*].id : upper(o)]` for the whole call
  d = var.labels[*].name
#>    ^^^^^^^^^^^^^^^^^^ information map-splat: `var.labels` is a map, so this splat only reads its key `name`. To get all elements, use `values`
#> guess: Use `values(var.labels)` (all elements)
#>    ^^^^^^^^^^^^^^^^^^ warning unknown-attribute: With its default, `var.labels` has no `name`
}
resource "terraform_data" "counted" { count = var.tags[*].size }
#>                                            ^^^^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `size`. To get all elements, use `values`
#>                                            ^^^^^^^^^^^^^^^^ error type-mismatch: `count` takes a number, not a list
#> update: Use `length(var.tags[*].size)`

### A splat gets no second `map-splat`
variable "labels" {
  type    = map(string)
  default = { team = "web" }
}
variable "anything" { type = map(any) }
locals {
  a = var.labels[*].value
#>    ^^^^^^^^^^^^^^^^^^^ warning map-splat: With its default, `var.labels` is a map, not a list
#> manual: Use `values(var.labels)`
  b = var.anything[*].id
#>    ^^^^^^^^^^^^^^^^^^ warning map-splat: `var.anything` is a map, not a list
#> manual: Use `values(var.anything)[*].id`
#> manual: Use `[for o in var.anything : o.id]`
#> manual: Use `{ for k, o in var.anything : k => o.id }` (keeps the keys)
}

### The name is evidently a key, or a typo of one
variable "labels" {
  type    = map(string)
  default = { environment = "prod" }
}
locals {
  a = var.labels[*].environment
  b = var.labels[*].enviroment
#>    ^^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: With its default, `var.labels` has no `enviroment`
#> manual: Use `var.labels[*].environment`
  c = var.tags[*]["team"]
  d = merge(var.any, { port = 80 })[*].name
}

### The splat may guard against null
variable "backup" {
  type    = map(string)
  default = null
}
resource "aws_vpc" "tagged" {}
locals {
  a = var.backup[*].name
  b = try(var.tags[*].team, [])
  c = one(var.tags[*].team)
  d = values(var.sites)[*].tags[*].Name
  e = aws_vpc.tagged.tags[*].Name
}

### An index follows, before and after `fix`
locals {
  a = var.tags.*.id[0]
#>    ^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#> guess: Use `values(var.tags)[0]` (by position)
#>    ^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(var.tags[*].id)[0]`
  b = (var.tags[*].id)[0]
#>     ^^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#> guess: Use `values(var.tags)` (all elements)
  c = merge(var.any, var.any).*.id[0]
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information map-splat: `merge(var.any, var.any)` is a map, so this splat only reads its key `id`. To get all elements, use `values`
#> guess: Use `(values(merge(var.any, var.any))[*].id)[0]` (by position)
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> unsafe: Use `merge(var.any, var.any).id`
#> safe: Use `(merge(var.any, var.any)[*].id)[0]`
}

locals { a = var.tags.*.key[0] }
#>           ^^^^^^^^^^^^^^ information map-splat: `var.tags` is a map, so this splat only reads its key `key`. To get all keys, use `keys`
#> guess: Use `keys(var.tags)[0]` (by position)
#> guess: Use `values(var.tags)[0]` (by position)
#>           ^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(var.tags[*].key)[0]`
