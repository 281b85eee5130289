### A step that fails
resource "terraform_data" "none" { for_each = {} }
locals { a = [for port in var.ports : terraform_data.none[port].id] }
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.none` is empty

locals { a = [null][*].id }
#>           ^^^^^^^^^^^^ error type-mismatch: An element is null

locals { a = ["a"][*].id }
#>           ^^^^^^^^^^^ error unknown-attribute: Each element is a string, so it has no `id`

locals { a = [[]][*][0] }
#>           ^^^^^^^^^^ error type-mismatch: Each element is empty

locals { a = var.host[*].size }
#>           ^^^^^^^^^^^^^^^^ warning unknown-attribute: `var.host` has no `size`

locals { a = [for pool in [{ size = 1 }, { name = "a" }] : pool.size] }
#>                                                         ^^^^^^^^^ error unknown-attribute: The element `[1]` has no `size`

locals { a = var.zones["0"] }
#>           ^^^^^^^^^^^^^^ error missing-splat: `var.zones` is a set, so it has no `["0"]`
#> manual: Use `tolist(var.zones)["0"]`
#> guess: Use `var.zones` (all elements)

locals { a = "id-${(terraform_data.three[*].id)[5]}" }
#>                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `(terraform_data.three[*].id)` has no `[5]`

### A value of the wrong type
locals { a = var.on ? { a = [1] } : { b = { c = 1 } } }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: Only one result has `a`, so their types differ

locals { a = var.on + 1 }
#>           ^^^^^^ error type-mismatch: `+` takes a number, not a bool

locals { a = tonumber(var.names) }
#>                    ^^^^^^^^^ error type-mismatch: `tonumber` takes a number, not a list

locals { a = merge(var.names...) }
#>                 ^^^^^^^^^ warning type-mismatch: `merge` takes a map, not a string

locals { a = tolist(["a", {}]) }
#>                  ^^^^^^^^^ error type-mismatch: `tolist` takes elements of one type

locals { a = tolist(var.name) }
#>                  ^^^^^^^^ error type-mismatch: `tolist` takes a list, not a string
#> guess: Use `[var.name]` (a list of one)

resource "aws_instance" "this" { tags = { "Name" = var.names, (var.name) = var.names } }
#>                                                 ^^^^^^^^^ error type-mismatch: `Name` takes a string, not a list
#>                                                                         ^^^^^^^^^ error type-mismatch: `(var.name)` takes a string, not a list

locals { a = "host: ${one(var.hosts[*])}" }
#>                    ^^^^^^^^^^^^^^^^^ error type-mismatch: Can't insert an object into a string

resource "aws_instance" "this" { root_block_device = { volume_size = length(var.names) } }
#>                                                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `root_block_device` takes no object. A nested block is written without `=`

resource "aws_instance" "this" { security_groups = { a = var.name } }
#>                                                 ^^^^^^^^^^^^^^^^ error type-mismatch: `security_groups` takes a set, not an object

resource "aws_instance" "this" { root_block_device = concat({ volume_size = var.size }, []) }
#>                                                          ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `concat` takes lists, not an object
#> update: Use `[{ volume_size = var.size }]`

resource "aws_instance" "this" { ami = { a = var.name } }
#>                                     ^^^^^^^^^^^^^^^^ error type-mismatch: `ami` takes a string, not an object

resource "aws_instance" "this" { security_groups = { for host in var.hosts : host.name => host } }
#>                                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `security_groups` takes a set, not a map

module "child" {
  source = "./child"
  host   = sensitive(var.host)
#>         ^^^^^^^^^^^^^^^^^^^ error type-mismatch: `host` needs `port` to be a list, not a number
}
#- child/main.tf
variable "host" { type = object({ name = string, port = list(number) })  }

### The part of a value that doesn't fit
module "child" {
  source = "./child"
  host   = var.host
#>         ^^^^^^^^ error type-mismatch: `var.host` lacks `zone`
}
#- child/main.tf
variable "host" { type = object({ name = string, zone = string }) }

module "child" {
  source = "./child"
  host   = var.host
#>         ^^^^^^^^ error type-mismatch: `host` needs `port` to be a list, not a number
}
#- child/main.tf
variable "host" { type = object({ name = string, port = list(number) }) }

### Arguments whose type the language sets
resource "aws_instance" "this" {
  dynamic "ebs_block_device" {
    for_each = var.size
#>             ^^^^^^^^ error type-mismatch: `for_each` takes a list or map, not a number
#> update: Use `[var.size]`
    iterator = disk
    content { iops = 1 }
  }
}

resource "terraform_data" "this" {
  lifecycle {
    precondition {
      condition     = var.hosts[*].name
#>                    ^^^^^^^^^^^^^^^^^ error type-mismatch: `condition` takes a bool, not a list
      error_message = var.hosts[*].name
#>                    ^^^^^^^^^^^^^^^^^ error type-mismatch: `error_message` takes a string, not a list
#> guess: Use `var.hosts[0].name` (only the first)
    }
  }
}

resource "terraform_data" "this" { count = "many" }
#>                                         ^^^^^^ error type-mismatch: `count` takes a number, not a string
locals { a = terraform_data.this[*].id }

import {
  for_each = var.tags
  to       = terraform_data.site[each.key]
  id       = var.hosts[*].name
#>           ^^^^^^^^^^^^^^^^^ error type-mismatch: `id` takes a string, not a list
#> guess: Use `var.hosts[0].name` (only the first)
}

### These names are only special in some blocks
locals {
  condition     = var.hosts[*].name
  error_message = var.hosts[*].name
  for_each      = upper(var.name)
  count         = var.hosts[*].name
}

resource "other_thing" "this" {
  logging { enabled = var.hosts[*].name }
}

resource "other_thing" "this" {
  name = var.host.nmae
#>       ^^^^^^^^^^^^^ error unknown-attribute: `var.host` has no `nmae`
#> unsafe: Use `var.host.name`
  module { name = "a" }
}

output "terraform_data" { value = terraform_data.three.id }
#>                                ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.three` uses `count`, so it needs an index
#> update: Use `terraform_data.three[*].id`
#> guess: Use `terraform_data.three[0].id` (only the first)

import {
  to       = terraform_data.single
  provider = aws
  identity = { name = var.name }
}

### The type of `each.key`
import {
  for_each = ["a"]
  to       = terraform_data.three[each.key]
  id       = each.key.id
#>           ^^^^^^^^^^^ error unknown-attribute: `each.key` is a number, so it has no `id`
}

resource "terraform_data" "this" {
  for_each = toset(var.hosts)
#>           ^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in toset(var.hosts) : o.name => o }`
  input    = each.key.name
}

### A value of the right type that doesn't work
locals { a = coalescelist([], []) }
#>           ^^^^^^^^^^^^^^^^^^^^ error type-mismatch: All arguments of `coalescelist` are empty

locals { a = { for port in [80, 443] : "port" => port } }
#>                                     ^^^^^^ error type-mismatch: Several elements have the same key

locals { a = tolist([{ disk = { size = 1 } }, { disk = false ? { size = 0 } : null }])[*].disk[*].size }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: Only some elements have `disk`, so the results have different types

locals { a = { cidr = "10.0.0.0/8" }[" cidr"] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error unknown-attribute: `{ cidr = "10.0.0.0/8" }` has no `" cidr"`
#> unsafe: Use `{ cidr = "10.0.0.0/8" }["cidr"]`

locals { a = 0 / 0 }
#>           ^^^^^ error type-mismatch: `0 / 0` has no result

### The elements of one argument have different types
locals { a = tolist(["a", {}]) }
#>                  ^^^^^^^^^ error type-mismatch: `tolist` takes elements of one type

### Each argument of `lookup` has its own sentence
locals { a = lookup(var.name, "a", "") }
#>                  ^^^^^^^^ error type-mismatch: `lookup` takes a map, not a string

locals { a = lookup(var.tags, "a", []) }
#>                                 ^^ error type-mismatch: The default of `lookup` must be a string, not a list

### An index, an output with a type, and a map
locals { a = var.names[var.ports] }
#>                     ^^^^^^^^^ error type-mismatch: The index must be a number, not a list

output "a" {
  type  = string
  value = var.hosts[*].name
#>        ^^^^^^^^^^^^^^^^^ error type-mismatch: The output takes a string, not a list
#> guess: Use `var.hosts[0].name` (only the first)
}

locals { tags = { team = ["a"] } }
resource "aws_instance" "this" { tags = local.tags }
#>                                      ^^^^^^^^^^ error type-mismatch: `tags` takes a map of strings, not a map of lists

### The attribute that differs is named, unless it's secret
locals { a = var.on ? { port = 80 } : { port = [80] } }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `port` is a number in one result, but a list in the other

locals { a = var.on ? sensitive({ port = 80 }) : sensitive({ port = [80] }) }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: One result is an object of numbers, the other an object of lists

### A value with several lines is reported at its name
resource "terraform_data" "this" {
  for_each = [
#>^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `toset(["a"])`
    "a",
  ]
}

### An argument of a nested block has the provider's type
resource "aws_instance" "this" {
  root_block_device { volume_size = var.hosts[*].port }
#>                                  ^^^^^^^^^^^^^^^^^ error type-mismatch: `volume_size` takes a number, not a list
#> guess: Use `var.hosts[0].port` (only the first)
}

### `lookup` names the missing key
locals { a = [for host in var.hosts : lookup(host, "size")] }
#>                                           ^^^^ warning type-mismatch: `host` has no key `"size"`

### The difference is too deep to name
locals { a = lookup(tomap({ a = { x = 1 } }), "b", { y = [] }) }
#>                                                 ^^^^^^^^^^ error type-mismatch: The default of `lookup` must be an object of another type

### Each of several possible types is in the plural
variable "rows" { type = list(object({ on = bool, size = number, name = string })) }
resource "aws_security_group" "this" { ingress = [for row in var.rows : try(row.on, row.size, row.name)] }
#>                                               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `ingress` takes a set of objects, not a list of bools, numbers or strings
