### `can` isn't known before its argument is
resource "terraform_data" "a" { count = can(terraform_data.one[0].id) ? 0 : 1 }
#>                                      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning count-unknown: `count` must be known before apply

resource "terraform_data" "a" { count = can(terraform_data.single.input) ? 0 : 1 }

resource "terraform_data" "a" { count = can(terraform_data.off[0].id) ? 0 : 1 }

### Null in `for_each`
resource "terraform_data" "a" { for_each = null }
#>                                         ^^^^ error type-mismatch: `for_each` doesn't take null
#> manual: Use `{}`
#> manual: Use `toset([])`

resource "terraform_data" "a" { for_each = toset(["a", null]) }
#>                                         ^^^^^^^^^^^^^^^^^^ error type-mismatch: `toset(["a", null])` contains null

resource "terraform_data" "a" { for_each = { a = null } }

resource "other_thing" "a" {
  dynamic "disk" { for_each = toset(["a", null]) }
}

resource "other_thing" "a" {
  count = var.on ? 1 : 0
  dynamic "disk" { for_each = var.on ? [1] : null }
}

### A `null` that's written out
locals { a = upper(null) }
#>                 ^^^^ error type-mismatch: `upper` doesn't take null

locals { a = "${var.names[0]}-${null}" }
#>                              ^^^^ error type-mismatch: Can't insert null into a string

locals { a = null ? var.names[0] : "" }
#>           ^^^^ error type-mismatch: A condition can't be null

### A null that a condition excludes
variable "groups" { type = map(object({ options = optional(list(string)) })) }
locals { a = [for group in var.groups : try(group.options, null)[*] if try(group.options, null) != null] }

### Null as one result of `for_each`
resource "terraform_data" "a" { for_each = var.on ? toset(["a"]) : null }
#>                                                                 ^^^^ warning type-mismatch: `for_each` doesn't take null
#> manual: Use `toset([])`

resource "other_thing" "a" {
  dynamic "disk" { for_each = var.on ? [1] : null }
#>                                           ^^^^ warning type-mismatch: `for_each` doesn't take null
#> manual: Use `[]`
#> manual: Use `toset([])`
}

### A local is the null result of `for_each`
locals { hubs = var.on ? toset(["a"]) : null }
resource "terraform_data" "hub" { for_each = local.hubs }
#>                                           ^^^^^^^^^^ warning type-mismatch: `for_each` doesn't take null, but `local.hubs` can be

locals { hubs = var.off ? toset(["a"]) : null }
resource "terraform_data" "hub" { for_each = local.hubs }
#>                                           ^^^^^^^^^^ warning type-mismatch: `for_each` doesn't take null, but `local.hubs` can be

locals { disks = var.on ? [1] : null }
resource "aws_instance" "this" {
  count = var.on ? 1 : 0
  dynamic "ebs_block_device" {
    for_each = local.disks
    content {}
  }
}

locals { hubs = var.on ? toset(["a"]) : null }
resource "terraform_data" "hub" { for_each = local.hubs == null ? [] : local.hubs }

locals { hubs = var.on ? toset(["a"]) : null }
resource "terraform_data" "hub" { for_each = local.hubs }
#>                                           ^^^^^^^^^^ warning type-mismatch: `for_each` doesn't take null, but `local.hubs` can be
resource "terraform_data" "spoke" { for_each = local.hubs }
