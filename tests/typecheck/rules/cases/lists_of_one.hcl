### A value that's null in the plan gets a splat, because brackets would give `[null]`
module "net" { source = "./net" }
locals { a = concat(module.net.id, ["a"]) }
#>                  ^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `module.net.id[*]`
locals { b = join(",", (module.net.id)) }
#>                      ^^^^^^^^^^^^^ error type-mismatch: `join` takes a list, not a string
#> guess: Use `module.net.id[*]` (a list of one)
#- net/main.tf
variable "create" { default = false }
resource "terraform_data" "this" { count = var.create ? 1 : 0 }
output "id" { value = one(terraform_data.this[*].id) }

locals { ids = { audit = one(terraform_data.off[*].id) } }
resource "aws_instance" "this" { security_groups = local.ids.audit }
#>                                                 ^^^^^^^^^^^^^^^ warning type-mismatch: `security_groups` takes a set, not a string
#> update: Use `local.ids.audit[*]`

locals { a = concat(var.name, ["a"]) }
#>                  ^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `var.name[*]`
locals { b = var.on ? var.name : [] }
#>           ^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: One result is a string, the other a list
#> manual: Use `var.on ? var.name[*] : []`
#- terraform.tfvars
name = null

resource "other_thing" "this" {
  dynamic "host" {
    for_each = var.on ? var.host : {}
    content { port = host.value.port }
#>                   ^^^^^^^^^^^^^^^ warning unknown-attribute: `var.host` is one object, so `for_each` iterates over its attributes
#> unsafe: Use `var.on ? var.host[*] : []` in `for_each`
  }
}
#- terraform.tfvars
host = null

### Brackets come first if a plan may need the list's length
locals { ids = { audit = one(terraform_data.off[*].id) } }
locals { all = concat(local.ids.audit, ["a"]) }
#>                    ^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `[local.ids.audit]`
#> update: Use `local.ids.audit[*]`
resource "terraform_data" "this" { count = length(local.all) }

locals { ids = { audit = one(terraform_data.off[*].id) } }
module "net" {
  source = "example/net/aws"
  ids    = concat(local.ids.audit, ["a"])
#>                ^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> manual: Use `[local.ids.audit]`
#> manual: Use `local.ids.audit[*]`
}

### Near misses: the value isn't null in the plan, or its conditional doesn't choose it
locals { ids = { audit = one(terraform_data.one[*].id) } }
locals { a = concat(local.ids.audit, ["a"]) }
#>                  ^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `[local.ids.audit]`

locals { a = var.name != null ? var.name : [] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: One result is a string, the other a list
#> manual: Use `var.name != null ? [var.name] : []`
#- terraform.tfvars
name = null

### A `dynamic` block gets no brackets around `one`
resource "other_thing" "this" {
  dynamic "host" {
    for_each = var.on ? (one(var.hosts)) : {}
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `(one(var.hosts))` is one object, so `for_each` iterates over its attributes
#> unsafe: Use `var.on ? var.hosts : []`
    content { port = host.value.port }
  }
}

locals { host = one(var.hosts) }
resource "other_thing" "this" {
  dynamic "host" {
    for_each = var.on ? {} : local.host
#>             ^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `local.host` is one object, so `for_each` iterates over its attributes
#> unsafe: Use `var.on ? [] : local.host[*]`
    content { port = host.value.port }
  }
}

### Near miss: any other object in a `dynamic` block gets brackets
resource "other_thing" "this" {
  dynamic "host" {
    for_each = var.on ? var.host : {}
    content { port = host.value.port }
#>                   ^^^^^^^^^^^^^^^ error unknown-attribute: `var.host` is one object, so `for_each` iterates over its attributes
#> unsafe: Use `var.on ? [var.host] : []` in `for_each`
  }
}

### `concat` gets no brackets around `one`
locals { id = one(terraform_data.maybe[*].id) }
locals { a = join(",", [one(terraform_data.maybe[*].id), var.names, "a", local.id]) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `concat(terraform_data.maybe[*].id, var.names, ["a"], local.id[*])`
#> manual: Use `flatten([one(terraform_data.maybe[*].id), var.names, "a", local.id])`

locals { a = join(",", [one(terraform_data.maybe[*].id), var.names]) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `concat(terraform_data.maybe[*].id, var.names)`
#> unsafe: Use `flatten([one(terraform_data.maybe[*].id), var.names])`

### Near miss: `concat` keeps an item that the author has put in the list, even if it's null in the plan
variable "create" { default = false }
locals { group = var.create ? "sg-1" : null }
locals { a = compact([local.group, var.names]) }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `concat([local.group], var.names)`
#> unsafe: Use `flatten([local.group, var.names])`

### The argument of `one(x...)` isn't the list
locals { lists = [["b"]] }
locals { a = concat(one(local.lists...), ["a"]) }
#>                  ^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `one(local.lists...)[*]`

### The other result of a conditional decides whether the set in `one` needs `tolist`
locals { a = var.on ? one(var.zones) : var.names }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: One result is a string, the other a list
#> guess: Use `var.on ? tolist(var.zones) : var.names` (both as lists)

locals { a = var.on ? one(var.zones) : toset(var.names) }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: One result is a string, the other a set
#> guess: Use `var.on ? var.zones : toset(var.names)` (both as lists)

### The instance of an optional block gets a splat first, because brackets fail while the block is off
locals {
  maybe = terraform_data.maybe
  a     = concat(terraform_data.maybe[0].id, var.names)
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `terraform_data.maybe[*].id`
#> update: Use `[terraform_data.maybe[0].id]`
  b     = concat(var.names, (terraform_data.maybe.0.id))
#>                           ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-index: Legacy index syntax
#> safe: Use `terraform_data.maybe[0].id`
#>                           ^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `terraform_data.maybe[*].id`
#> update: Use `[terraform_data.maybe.0.id]`
  c     = concat(local.maybe[0].id, var.names)
#>               ^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `local.maybe[*].id`
#> update: Use `[local.maybe[0].id]`
}

locals { a = concat(terraform_data.off[0].id, var.names) }
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `concat` takes lists, not a string
#> update: Use `terraform_data.off[*].id`
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `terraform_data.off` has no instances

resource "aws_instance" "this" { security_groups = terraform_data.maybe[0].id }
#>                                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `security_groups` takes a set, not a string
#> update: Use `terraform_data.maybe[*].id`
#> update: Use `[terraform_data.maybe[0].id]`

### Near misses: the instance exists, or the splat would list other instances too
resource "terraform_data" "several" { count = var.on ? 3 : 0 }
locals {
  a = concat(terraform_data.one[0].id, var.names)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `[terraform_data.one[0].id]`
  b = concat(terraform_data.several[0].id, var.names)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not a string
#> update: Use `[terraform_data.several[0].id]`
  c = var.on ? concat(terraform_data.maybe[0].id, var.names) : []
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `concat` takes lists, not a string
#> update: Use `[terraform_data.maybe[0].id]`
}

### Near miss: in `try`, the missing instance selects the fallback
locals { a = try(concat(terraform_data.maybe[0].id, var.names), ["none"]) }
#>                      ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `concat` takes lists, not a string (the fallback always wins)
#> update: Use `[terraform_data.maybe[0].id]`
