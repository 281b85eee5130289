### Results that may be null
resource "terraform_data" "a" { for_each = yamldecode(file("site.yaml")) == null ? { basic = 1 } : { custom = 1 } }
output "a" { value = terraform_data.a["basic"].id }

resource "terraform_data" "a" { for_each = jsondecode(file("site.json")) == null ? { basic = 1 } : { custom = 1 } }
output "a" { value = terraform_data.a["basic"].id }

resource "terraform_data" "a" { for_each = templatefile("site.tftpl", {}) == null ? { basic = 1 } : { custom = 1 } }
output "a" { value = terraform_data.a["basic"].id }

resource "terraform_data" "a" { for_each = file("site.yaml") == null ? { basic = 1 } : { custom = 1 } }
output "a" { value = terraform_data.a["basic"].id }
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.a` has no instance `["basic"]`
#> update: Use `terraform_data.a["custom"].id`

### OpenTofu's `templatestring` returns any type
locals { a = [for row in templatestring(var.any, { rows = [1] }) : row] }

### Terraform 1.16 can search for null
locals { a = contains(var.names[*], null) }

### The number of arguments
locals { a = [for host in var.hosts : replace(host.name, "-")] }
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `replace` takes 3 arguments, not 2

locals { a = upper(var.hosts[0].name, "a") }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes 1 argument, not 2

locals { a = lookup(var.hosts[0]) }
#>           ^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `lookup` takes at least 2 arguments, not 1

locals { a = try(upper(var.hosts[0].name, "a"), "") }
#>               ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `upper` takes 1 argument, not 2 (the fallback always wins)

locals { a = [cidrsubnet(var.any[*]...), upper(var.names...), replace(var.name, ["-", "_"]...)] }

locals { a = [provider::other::upper(var.names[0], "a"), newer(var.names[0])] }

### The values of `format`
locals { a = [for host in var.hosts : format("%s-%s", host.name)] }
#>                                    ^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `format` has too few values for its format string

locals { a = format("%[2]s-%s", var.names[0], "b") }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `format` has too few values for its format string

locals { a = formatlist("%s:%d", var.hosts[*].name) }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning type-mismatch: `formatlist` has too few values for its format string

locals { a = [format("%s-%[1]s 100%%s", var.names[0]), format("%s%s%s", var.names...), formatlist("%s-%s", [])] }

locals { a = contains(var.hosts[*].name) }
#>           ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `contains` takes 2 arguments, not 1

### The arguments of `join` are swapped
locals {
  a = join(var.hosts[*].name, ",")
#>         ^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a string, not a list
#> manual: Use `join(",", var.hosts[*].name)` for the whole call
  b = join((var.names), /* separator */ var.name)
#>          ^^^^^^^^^ error type-mismatch: `join` takes a string, not a list
#> manual: Use `join(var.name, /* separator */ (var.names))` for the whole call
}

### `join` lacks its separator
resource "terraform_data" "joined" { count = 2 }
resource "terraform_data" "joining" {
  count = 2
  input = join(terraform_data.joined[*].id)
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a string, not a list
#> manual: Use `join(",", terraform_data.joined[*].id)` for the whole call
  triggers_replace = join(terraform_data.joined[count.index].id)
#>                   ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `join` takes a separator and a list
}

### `join` lacks its separator, and its argument lacks an index
resource "terraform_data" "joined" { count = 2 }
resource "terraform_data" "joining" {
  count = 2
  input = join(terraform_data.joined.id)
#>             ^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.joined` uses `count`, so it needs an index
}

### `join` lacks its separator, and its splat visits a map
resource "terraform_data" "joined" { for_each = toset(["a", "b"]) }
resource "terraform_data" "joining" {
  for_each = toset(["a", "b"])
  input = join(terraform_data.joined[*].id)
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `terraform_data.joined` uses `for_each`, so it's a map, not a list
#> guess: Use `values(terraform_data.joined)[*].id` (needs a second fix)
}

### `join` lacks its separator, and the type of its elements is unknown
resource "unknown_thing" "joined" { count = 2 }
resource "terraform_data" "joining" {
  count = 2
  input = join(unknown_thing.joined.label)
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `unknown_thing.joined` uses `count`, so it needs an index
#> manual: Use `unknown_thing.joined[count.index].label`
#> guess: Use `unknown_thing.joined[0].label` (only the first)
}

### `join` lacks its separator, and only a default shows the list
variable "joined" { default = ["a"] }
locals { a = join(var.joined) }
#>                ^^^^^^^^^^ warning type-mismatch: With the default of `var.joined`, `join` takes a string, not a list
#> manual: Use `join(",", var.joined)` for the whole call

### Swapping the arguments of `join` wouldn't help
locals {
  a = join(var.names, var.names)
#>         ^^^^^^^^^ error type-mismatch: `join` takes a string, not a list
#> guess: Use `[for o in var.names : join(o, var.names)]` (for each element)
  b = join(var.hosts, ",")
#>         ^^^^^^^^^ error type-mismatch: `join` takes a string, not a list
}
