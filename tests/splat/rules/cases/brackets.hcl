### Brackets that nest a list on purpose
locals { a = [[terraform_data.three[*].id]] }

locals { a = provider::lists::zip([terraform_data.three[*].id]) }

locals { nested = [terraform_data.three[*].id] }
output "a" { value = local.nested[0] }

locals { a = setproduct([terraform_data.site[*].id], var.names) }
#>                       ^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> unsafe: Use `values(terraform_data.site)[*].id`
#> update: Use `[for o in terraform_data.site : o.id]`
#> update: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys)

### After an index, it isn't the splat that's in brackets
locals { a = [var.hosts.*.nics[0]] }
#>            ^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[0]` applies to the whole list, not to each element
#> manual: Use `var.hosts[0].nics`

resource "aws_instance" "this" { security_groups = [terraform_data.site.*.id[0]] }
#>                                                  ^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> manual: Use `(values(terraform_data.site)[*].id)[0]` (sorted by key)
#> manual: Use `[for o in terraform_data.site : o.id][0]` (sorted by key)

### Brackets that nest a list by mistake
locals {
  nested = [terraform_data.three[*].id]
#>         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> update: Use `terraform_data.three[*].id` (without the brackets)
  count  = length(local.nested)
}

locals { a = [terraform_data.site[*]] }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `terraform_data.site[*]` (without the brackets)
#>            ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` is a map, so `[*]` wraps it in a one-element list
#> update: Use `values(terraform_data.site)`
#> update: Use `[for o in terraform_data.site : o]`
#> manual: Use `terraform_data.site`

resource "aws_instance" "this" {
  count           = var.on ? 1 : 0
  security_groups = [terraform_data.maybe[*].id]
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `terraform_data.maybe[*].id` (without the brackets)
}

### The brackets aren't what fails
locals { a = { rows = [var.names], text = join(",", var.name) } }
#>                                                  ^^^^^^^^ error type-mismatch: `join` takes a list, not a string
#> guess: Use `[var.name]` (a list of one)

locals { a = upper([var.names]) }
#>                 ^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list

locals { a = coalesce([var.names], "a") }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: The arguments of `coalesce` have different types

module "child" {
  source = "./child"
  rows   = [var.hosts]
#>          ^^^^^^^^^ error type-mismatch: This element must be a list of strings, not a list of objects
}
#- child/main.tf
variable "rows" { type = list(list(string)) }

locals { a = join(",", ["${var.host}"]) }
#>                     ^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of objects

### Two counts that may be the same
resource "aws_instance" "this" {
  count           = var.size
  security_groups = [terraform_data.three[*].id]
#>                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `terraform_data.three[*].id` (without the brackets)
#> manual: Use `terraform_data.three[count.index].id` instead of `terraform_data.three[*].id`
}

### `try` passes the nested list on
output "a" { value = try([terraform_data.three[*].id], []) }
#>                       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `terraform_data.three[*].id` (without the brackets)

### The brackets nest a list, whose elements are wrong too
locals { a = join(",", [var.hosts]) }
#>                     ^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists

### An interpolation in brackets isn't always a list
locals { a = join(",", ["${var.host}"]) }
#>                     ^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a list of strings, not a list of objects

### The fix keeps parentheses
resource "aws_instance" "this" { security_groups = [(var.names)] }
#>                                                 ^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `(var.names)` (without the brackets)

### The block's own element may be meant
resource "aws_instance" "this" {
  count           = length(var.hosts)
  security_groups = [var.hosts[*].name]
#>                  ^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `var.hosts[*].name` (without the brackets)
#> manual: Use `var.hosts[count.index].name` instead of `var.hosts[*].name`
}

### No item has a star in the place of an index
resource "aws_instance" "this" { security_groups = [aws_instance.web[0].security_groups, aws_instance.web[1].id] }
#>                                                 ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `flatten([aws_instance.web[0].security_groups, aws_instance.web[1].id])`

### `element` takes a list of lists, but then the code fails
locals { a = upper(element([terraform_data.three[*].id], 0)) }
#>                         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `terraform_data.three[*].id` (without the brackets)

### Brackets keep their code in a local
locals { nested = [var.names] }
output "a" {
  type  = list(string)
  value = local.nested
#>        ^^^^^^^^^^^^ warning bracketed-splat: The brackets in `local.nested` create a list of lists
#> unsafe: Use `var.names` in `local.nested` (without the brackets)
#> manual: Use `flatten(local.nested)`
}

### An optional block gets all elements at once
resource "other_thing" "this" {
  dynamic "network" {
    for_each = var.on ? [var.hosts[*].name] : []
    content { names = network.value }
  }
  dynamic "environment" {
    for_each = var.on ? var.tags[*] : []
    content { variables = environment.value }
  }
}

resource "other_thing" "this" {
  dynamic "user" {
    for_each = var.on ? [var.hosts[*].name] : []
    content { name = upper(user.value) }
#>                         ^^^^^^^^^^ warning bracketed-splat: The brackets in `for_each` create a list of lists
#> unsafe: Use `var.hosts[*].name` in `for_each` (without the brackets)
#> manual: Use `[for o in user.value : upper(o)]` for the whole call
  }
}

### Without its brackets, `for_each` would still get lists
resource "terraform_data" "this" { for_each = toset([var.teams[*].users]) }
#>                                                  ^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `flatten(var.teams[*].users)`

### Brackets that `flatten` removes later
locals { a = flatten([for host in var.hosts : [host.nics[*].ip]]) }

locals { ips = [for host in var.hosts : var.on ? [host.nics[*].ip] : []] }
output "a" { value = flatten(concat(local.ips, var.names)) }

locals { a = flatten([for host in var.hosts : { ips = [host.nics[*].ip] }]) }
#>                                                    ^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `host.nics[*].ip` (without the brackets)

output "a" { value = [for host in var.hosts : [host.nics[*].ip]] }
#>                                            ^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `host.nics[*].ip` (without the brackets)

### Two levels of lists too many
locals { a = join(",", [var.teams[*].users]) }
#>                     ^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `flatten(var.teams[*].users)`

### `coalescelist` returns a list, whatever is known of its arguments
resource "aws_lb" "this" { subnets = ["${coalescelist(var.any, terraform_data.three[*].id)}"] }
#>                                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `coalescelist(var.any, terraform_data.three[*].id)` (without the brackets)

### Without its brackets, the item still isn't a list of strings
resource "aws_instance" "this" { security_groups = [var.teams[*].users] }
#>                                                 ^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `flatten(var.teams[*].users)`

resource "aws_instance" "this" { security_groups = [var.hosts[*].nics] }
#>                                                 ^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists

### A block over lists in brackets
resource "other_thing" "this" {
  dynamic "user" {
    for_each = [var.names]
    content { name = upper(user.value) }
#>                         ^^^^^^^^^^ warning bracketed-splat: The brackets in `for_each` create a list of lists
#> unsafe: Use `var.names` in `for_each` (without the brackets)
#> manual: Use `[for o in user.value : upper(o)]` for the whole call
  }
}

resource "other_thing" "this" {
  dynamic "user" {
    for_each = [var.names, var.zones]
    content { name = upper(user.value) }
#>                         ^^^^^^^^^^ warning bracketed-splat: The brackets in `for_each` create a list of lists
#> unsafe: Use `flatten([var.names, var.zones])` in `for_each`
#> manual: Use `[for o in user.value : upper(o)]` for the whole call
  }
}

### A `for_each` that works today may rely on the nesting
locals { nested = [terraform_data.three[*].id] }
#>                ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> update: Use `terraform_data.three[*].id` (without the brackets)
resource "terraform_data" "this" {
  for_each = { ids = local.nested }
}

### The type of an argument decides
variable "groups" { default = ["a"] }
resource "aws_instance" "this" { security_groups = [var.groups] }
#>                                                 ^^^^^^^^^^^^ warning bracketed-splat: With the default of `var.groups`, the brackets create a list of lists
#> manual: Use `var.groups` (without the brackets)

### A list of several lines keeps its lines
resource "aws_instance" "this" {
  vpc_security_group_ids = [
#>                         ^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `flatten([terraform_data.three[*].id, terraform_data.maybe[*].id, "sg-1"])`
    terraform_data.three[*].id,
    terraform_data.maybe[*].id,
    "sg-1",
  ]
}

### `concat` would leave lists beside a string
locals { a = join(",", [var.teams[*].users, "a"]) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `flatten([var.teams[*].users, "a"])`

### An output has brackets around a local with a splat
locals { ids = terraform_data.three[*].id }
output "a" { value = [local.ids] }
#>                   ^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `local.ids` (without the brackets)

locals {
  ids  = compact(concat(terraform_data.maybe[*].id, [""]))
  same = local.ids
}
output "a" { value = [local.same] }
#>                   ^^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `local.same` (without the brackets)

locals { ids = concat(["a"], terraform_data.three[*].id) }
output "a" { value = [local.ids] }
#>                   ^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `local.ids` (without the brackets)

locals { ids = var.on ? terraform_data.three[*].id : var.names }
output "a" { value = [local.ids] }
#>                   ^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> manual: Use `local.ids` (without the brackets)

### A typed output fails with brackets around a local, so no caller relies on them
locals { ids = terraform_data.three[*].id }
output "a" {
  type  = list(string)
  value = [local.ids]
#>        ^^^^^^^^^^^ warning bracketed-splat: The brackets create a list of lists
#> unsafe: Use `local.ids` (without the brackets)
}

### Near misses: the local in an output's brackets is no list, or has no splat
locals {
  joined = join(",", terraform_data.three[*].id)
  first  = element(terraform_data.three[*].id, 0)
  names  = concat(var.names, ["a"])
  known  = [for name in var.names : name if contains(var.hosts[*].name, name)]
  lists  = var.hosts[*].nics
}
output "a" { value = [local.joined] }
output "b" { value = [local.first] }
output "c" { value = [local.names] }
output "d" { value = [local.known] }
output "e" { value = [local.lists[0]] }

### Near misses: a local with a splat is nested on purpose, or outside an output
locals {
  ids    = terraform_data.three[*].id
  groups = [local.ids]
}
output "a" { value = flatten([local.ids]) }
output "b" { value = [local.ids, var.names] }
output "c" { value = { groups = [local.ids] } }
output "d" {
  type  = list(list(string))
  value = [local.ids]
}
