### A failure that the author allows for
locals { a = try(var.any.name, var.names.name, "") }

locals { a = can(var.any.name) ? var.names.name : "" }

resource "terraform_data" "this" {
  count = var.on ? 0 : 1
  input = tobool("Turn it on")
}

### A guard that only hides a mistake
locals { a = length(var.names) > 0 ? var.names.name : "" }
#>                                   ^^^^^^^^^^^^^^ warning missing-splat: `var.names` is a list, so it has no `name`

resource "terraform_data" "this" {
  count = can(var.any.name) ? 1 : 0
  input = var.on ? var.names.name : ""
#>                 ^^^^^^^^^^^^^^ warning missing-splat: `var.names` is a list, so it has no `name`
}

locals { a = var.on ? tostring(var.names) : "" }
#>                             ^^^^^^^^^ warning type-mismatch: `tostring` takes a string, not a list

locals { a = try(tostring(terraform_data.three[*].id), "") }
#>                        ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `tostring` takes a string, not a list (the fallback always wins)
#> guess: Use `[for o in terraform_data.three : tostring(o.id)]` (for each element)

locals { a = try(keys(var.names), []) }
#>                    ^^^^^^^^^ warning type-mismatch: `keys` takes a map, not a list (the fallback always wins)

locals { a = can(length(keys(var.names))) }
#>                           ^^^^^^^^^ warning type-mismatch: `keys` takes a map, not a list (`can` is always false)

locals { a = can(keys(terraform_data.three[*].id)) }
#>                    ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `keys` takes a map, not a list (`can` is always false)

locals { a = try(var.names.name) }
#>               ^^^^^^^^^^^^^^ warning missing-splat: `var.names` is a list, so it has no `name`

locals { a = var.on && terraform_data.three[5].id != "" }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning wrong-instance-key: `terraform_data.three` has no instance `[5]`

resource "aws_instance" "this" {
  for_each = { a = { size = 1 } }
  dynamic "ebs_block_device" {
    for_each = var.names
    content { iops = each.value.iops }
#>                   ^^^^^^^^^^^^^^^ error unknown-attribute: `each.value` has no `iops`
  }
}

locals {
  name = "a"
  a    = can(local.name) ? try(var.names.name, "") : ""
#>                             ^^^^^^^^^^^^^^ warning missing-splat: `var.names` is a list, so it has no `name` (the fallback always wins)
}

### `try` tells types apart
locals { a = try(tostring(var.names), "") }

### `one` always gets several elements
locals { a = try(one(terraform_data.three[*].id), "") }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `one` takes at most one element, but there are several (the fallback always wins)

### `can` may also be false for another reason
locals { a = can(var.on ? keys(var.names) : []) }
#>                             ^^^^^^^^^ warning type-mismatch: `keys` takes a map, not a list (`can` hides this)

### A loop may give its objects more attributes later
resource "terraform_data" "this" {
  for_each = { for key, site in var.sites : key => site }
  input    = try(each.value.size, 0)
}

### A provider's attribute is no optional key, even if its name is short
locals { a = [for web in aws_instance.web[*] : try(web.ip, web.arn)] }
#>                                                 ^^^^^^ warning unknown-attribute: The elements have no `ip` (the fallback always wins)
#> manual: Use `web.id`

### A block that always exists tests nothing
resource "other_thing" "this" {
  for_each = { a = { size = 1 } }
  dynamic "disk" {
    for_each = [each.key]
    content { iops = each.value.iops }
#>                   ^^^^^^^^^^^^^^^ error unknown-attribute: `each.value` has no `iops`
  }
}

### It's only a warning in a block that has no elements by default
resource "other_thing" "this" {
  dynamic "disk" {
    for_each = var.off ? [1] : []
    content { name = upper(var.names) }
#>                         ^^^^^^^^^ warning type-mismatch: `upper` takes a string, not a list
#> manual: Use `[for o in var.names : upper(o)]` for the whole call
  }
}

### An optional string is null by default, which fits a list
variable "pool" {
  type    = object({ group = optional(string) })
  default = {}
}
resource "aws_instance" "this" { security_groups = var.pool.group }
#>                                                 ^^^^^^^^^^^^^^ warning type-mismatch: `security_groups` takes a set, not a string
#> update: Use `var.pool.group[*]`
