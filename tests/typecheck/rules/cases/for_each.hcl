### Keys from an attribute
resource "terraform_data" "this" { for_each = [{ id = terraform_data.single.id, zone = "a" }] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in [{ id = terraform_data.single.id, zone = "a" }] : o.zone => o }`

resource "terraform_data" "this" {
  for_each = flatten([for t in var.teams : [for u in t.users : { key = "${t.name}/${u}", team = t.name, user = u }]])
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in … : o.key => o }`
}

resource "terraform_data" "this" {
  for_each = flatten([for t in var.teams : [for u in t.users : { zones = t.zones, team = t.name, user = u }]])
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in … : "${o.team}/${o.user}" => o }`
#> guess: Use `{ for o in … : o.team => o }` (if it's unique)
#> guess: Use `{ for o in … : o.user => o }` (if it's unique)
}

### No keys will do
resource "terraform_data" "this" { for_each = [tomap({ name = "a" })] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

resource "terraform_data" "this" { for_each = [terraform_data.single.id, terraform_data.three[0].id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

resource "terraform_data" "this" { for_each = [terraform_data.site["eu"].id, terraform_data.sorted["eu"].id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

resource "terraform_data" "this" { for_each = { for o in terraform_data.three : o.id => o... } }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply

resource "terraform_data" "this" { for_each = [sensitive("a")] }
#>                                            ^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

resource "terraform_data" "this" { for_each = terraform_data.three[*].id }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
locals { a = terraform_data.this[var.name].id }

variable "open" { type = set(number) }
resource "terraform_data" "this" { for_each = var.open }
#>                                            ^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in var.open : o => o }`

provider "aws" {
  alias    = "by_port"
  for_each = var.ports
#>           ^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in var.ports : i => o }`
}

resource "terraform_data" "this" { for_each = [terraform_data.site["80"].id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

### Keys from positions
resource "terraform_data" "this" { for_each = toset(var.ports) }
#>                                            ^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in toset(var.ports) : o => o }`
#> manual: Use `{ for i, o in var.ports : i => o }`

resource "terraform_data" "this" { for_each = reverse(terraform_data.three[*].id) }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in reverse(terraform_data.three[*].id) : i => o }`

resource "terraform_data" "this" { for_each = [for i, site in values(terraform_data.site) : site.id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, site in values(terraform_data.site) : i => site.id }`

### Several attributes could be the key
variable "grants" { type = list(object({ role = string, user = string })) }
resource "terraform_data" "this" { for_each = var.grants }
#>                                            ^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in var.grants : o.role => o }`
#> manual: Use `{ for o in var.grants : o.user => o }`

### Secret names can't be offered as keys
resource "terraform_data" "this" { for_each = [var.on ? sensitive({ name = "a" }) : { name = "b" }] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

### Keys from the names of blocks and instances
resource "terraform_data" "other" {}
resource "terraform_data" "this" { for_each = [resource.terraform_data.single.id, terraform_data.other.id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ single = resource.terraform_data.single.id, other = terraform_data.other.id }`

resource "terraform_data" "this" { for_each = [terraform_data.sorted["eu"].id, terraform_data.sorted["us"].id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ eu = terraform_data.sorted["eu"].id, us = terraform_data.sorted["us"].id }`

### An item has no name
resource "terraform_data" "this" { for_each = [one(terraform_data.one).id, terraform_data.single.id] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

### The loop keeps its filter, and its variable isn't captured
resource "terraform_data" "this" { for_each = [for i in terraform_data.three : i.id if var.on] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o, i in terraform_data.three : o => i.id if var.on }`

### The number of elements may only be known after apply
resource "terraform_data" "this" { for_each = var.on ? compact(terraform_data.three[*].id) : [] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

### `each.key` was the ID, and becomes a position
resource "terraform_data" "this" {
  for_each = toset(terraform_data.three[*].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply
#> manual: Use `{ for i, o in terraform_data.three : i => o.id }` and `each.value` for `each.key` (changes the keys)
  input    = each.key
}

resource "terraform_data" "this" {
  for_each = { for o in terraform_data.three : o.id => o }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply
#> manual: Use `{ for i, o in terraform_data.three : i => o }` (changes the keys)
  input    = each.key
}

### A typo is a second mistake
resource "terraform_data" "this" { for_each = aws_instance.web[*].privat_ip }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `toset(aws_instance.web[*].privat_ip)`
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning unknown-attribute: The elements have no `privat_ip`

### It may be a list or a set of objects, or fail for another reason
resource "terraform_data" "this" { for_each = [var.hosts, toset(var.hosts)][var.size] }

variable "pick" { default = 2 }
resource "terraform_data" "this" { for_each = [var.names, var.zones][var.pick] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: With the default of `var.pick`, `[var.names, var.zones]` has no `[var.pick]`

### Swapped loop variables never gave any keys
resource "terraform_data" "this" {
  for_each = { for site, name in var.sites : name => site.name }
#>                                           ^^^^ warning type-mismatch: The key comes first, so `site` isn't the element
#> unsafe: Use `{ for name, site in var.sites : name => site.name }` for the whole loop
  input    = each.key
}

### Names that may be secret aren't offered as keys
resource "terraform_data" "this" { for_each = [lookup({ a = sensitive({ root = "a" }), b = { root = "b" } }, var.name)] }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings

### `each.key` would change, whatever else fails in the loop, and however it's written
resource "terraform_data" "this" {
  for_each = { for o in terraform_data.three : o.id => try(var.null_object.name, "none") }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply
#> manual: Use `{ for i, o in terraform_data.three : i => try(var.null_object.name, "none") }` (changes the keys)
  input    = each["key"]
}

### `merge` keeps the keys
variable "labels" {
  type    = map(string)
  default = null
}
resource "terraform_data" "this" {
  for_each = var.labels
#>           ^^^^^^^^^^ warning fails-by-default: Fails when `var.labels` is null
#> unsafe: Use `merge(var.labels, {})`
  input    = each.key
}

### A provisioner can't read `each.value` on destroy
resource "terraform_data" "this" {
  for_each = toset(terraform_data.three[*].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply
  provisioner "local-exec" {
    when    = destroy
    command = "echo ${each.key}"
  }
}

resource "terraform_data" "this" {
  for_each = toset(terraform_data.three[*].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply
  connection { host = each.key }
  provisioner "remote-exec" { when = destroy }
}

### Another provisioner can
resource "terraform_data" "this" {
  for_each = toset(terraform_data.three[*].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply
#> manual: Use `{ for i, o in terraform_data.three : i => o.id }` and `each.value` for `each.key` (changes the keys)
  provisioner "local-exec" { command = "echo ${each.key}" }
  provisioner "local-exec" {
    when    = create
    command = "echo ${each.key}"
  }
}

### `replace_triggered_by` can't read `each.value` either
resource "terraform_data" "this" {
  for_each = toset(terraform_data.three[*].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply
  lifecycle { replace_triggered_by = [terraform_data.named[each.key]] }
}

### A key that's used as a position stays one
resource "terraform_data" "this" {
  for_each = var.names
#>           ^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in var.names : i => o }`
  input    = var.names[each.key]
}

resource "terraform_data" "this" {
  for_each = var.names
#>           ^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in var.names : i => o }`
  input    = cidrsubnet("10.0.0.0/8", 8, each.key)
}

### A key that's converted or formatted as a number is a position, too
resource "terraform_data" "this" {
  for_each = var.names
#>           ^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in var.names : i => o }`
  input    = format("web-%02d", each.key)
}

resource "terraform_data" "this" {
  for_each = var.names
#>           ^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in var.names : i => o }`
  input    = tonumber(each.key) + 1
}

resource "terraform_data" "this" {
  for_each = var.names
#>           ^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `toset(var.names)`
  input    = format("%s-%02d", each.key, var.size)
}

### In a list of numbers, a key that's used as a number is the element
resource "terraform_data" "this" {
  for_each = ["80", "443"]
#>           ^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `toset(["80", "443"])`
  input    = tonumber(each.key)
}

resource "terraform_data" "this" {
  for_each = var.ports
#>           ^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in var.ports : i => o }` and `each.value` for `each.key`
  input    = format("port-%d", each.key)
}

resource "terraform_data" "this" {
  for_each = var.ports
#>           ^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in var.ports : i => o }`
  input    = var.names[each.key]
}

### A key of two attributes takes those that tell the elements apart
locals {
  rows = flatten([for h in var.hosts : [for t in var.teams : { ip = h.nics[0].ip, host = h.name, team = t.name }]])
}
resource "terraform_data" "this" { for_each = local.rows }
#>                                            ^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in local.rows : "${o.host}/${o.team}" => o }`
#> guess: Use `{ for o in local.rows : o.host => o }` (if it's unique)
#> guess: Use `{ for o in local.rows : o.ip => o }` (if it's unique)
#> guess: Use `{ for o in local.rows : o.team => o }` (if it's unique)

### A condition can read `each.value`
resource "terraform_data" "this" {
  for_each = toset(terraform_data.three[*].id)
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-unknown: `for_each` keys must be known before apply
#> manual: Use `{ for i, o in terraform_data.three : i => o.id }` and `each.value` for `each.key` (changes the keys)
  lifecycle {
    precondition {
      condition     = each.key != ""
      error_message = "The ID is empty."
    }
  }
}

### The result that's a set fails with the defaults
variable "role" {
  type    = object({ arns = optional(list(string)) })
  default = null
}
resource "terraform_data" "this" { for_each = var.role.arns != null ? toset(var.role.arns) : [] }
#>                                            ^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.role` is null

variable "role" { default = {} }
resource "terraform_data" "this" { for_each = try(toset(var.role.arns), []) }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning for-each-list: `for_each` requires a map or a set of strings
#> unsafe: Use `toset(try(toset(var.role.arns), []))`

### A set of numbers is keyed by its numbers, and `each.value` stays a number
resource "terraform_data" "this" { for_each = toset(var.hosts[*].port) }
#>                                            ^^^^^^^^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in toset(var.hosts[*].port) : o => o }`
#> manual: Use `{ for i, o in var.hosts : i => o.port }`

resource "terraform_data" "this" {
  for_each = toset([0, 1])
#>           ^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for o in toset([0, 1]) : o => o }` and `each.value` for `each.key`
  input    = each.key == 0 ? "primary" : "replica"
}

### A list of numbers keeps its duplicates
resource "terraform_data" "this" { for_each = var.hosts[*].port }
#>                                            ^^^^^^^^^^^^^^^^^ error for-each-list: `for_each` requires a map or a set of strings
#> manual: Use `{ for i, o in var.hosts : i => o.port }`
