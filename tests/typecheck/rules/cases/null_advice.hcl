### A template isn't given null
output "a" { value = templatefile("a.tftpl", { id = terraform_data.off[0].id }) }
#>                                                  ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `terraform_data.off` has no instances

output "a" { value = templatestring(var.name, merge(var.tags, { id = element(terraform_data.off[*].id, 0) })) }
#>                                                                           ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `terraform_data.off[*].id` is empty

locals { id = terraform_data.off[0].id }
#>            ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false: `terraform_data.off` has no instances
output "a" { value = templatefile("a.tftpl", { id = local.id }) }

output "a" { value = templatefile("a.tftpl", { id = terraform_data.maybe.id }) }
#>                                                  ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> manual: Use `terraform_data.maybe[0].id` (fails while off)
#> guess: Use `terraform_data.maybe[*].id` (if the template takes a list; empty while off)

output "a" { value = templatefile("a.tftpl", { id = terraform_data.off.id }) }
#>                                                  ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.off` uses `count`, so it needs an index
#> manual: Use `terraform_data.off[0].id` (fails while off)
#> guess: Use `terraform_data.off[*].id` (if the template takes a list; empty while off)

locals { id = terraform_data.off.id }
#>            ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.off` uses `count`, so it needs an index
#> manual: Use `terraform_data.off[0].id` (fails while off)
#> guess: Use `terraform_data.off[*].id` (if the template takes a list; empty while off)
output "a" { value = templatefile("a.tftpl", { id = local.id }) }

output "a" { value = templatefile("a.tftpl", { id = terraform_data.enabled[0].id }) }
#>                                                  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.enabled` is a single resource, so it takes no index
#> unsafe: Use `terraform_data.enabled.id` (fails while off)

### The template is only rendered if the block is on
locals { id = terraform_data.off[0].id }
#>            ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> unsafe: Use `one(terraform_data.off[*].id)` (null while off)
output "a" { value = var.off ? templatefile("a.tftpl", { id = local.id }) : "" }

locals { id = terraform_data.maybe.id }
#>            ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> unsafe: Use `one(terraform_data.maybe[*].id)` (null while off)
#> manual: Use `terraform_data.maybe[0].id` (fails while off)
#> guess: Use `terraform_data.maybe[*].id` (if the template takes a list; empty while off)
output "a" { value = var.on ? templatefile("a.tftpl", { id = local.id }) : "" }

### The template gets a list, or something else takes the null
output "a" { value = templatefile("a.tftpl", { ids = concat(terraform_data.maybe.id, ["a"]) }) }
#>                                                          ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> manual: Use `terraform_data.maybe[*].id` (empty while off)

output "a" { value = templatefile("a.tftpl", { ids = [terraform_data.off[0].id] }) }
#>                                                    ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `terraform_data.off[*].id` without the brackets (empty while off)

output "a" { value = templatefile("a.tftpl", { ids = [terraform_data.maybe.id] }) }
#>                                                    ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> manual: Use `terraform_data.maybe[*].id` without the brackets (empty while off)
#> manual: Use `terraform_data.maybe[0].id` (fails while off)

output "a" { value = templatefile("a.tftpl", { json = jsonencode({ id = terraform_data.off[0].id }) }) }
#>                                                                      ^^^^^^^^^^^^^^^^^^^^^^^^ warning fails-by-default: Fails when `var.off` is false
#> manual: Use `one(terraform_data.off[*].id)` (null while off)

### Strings and most functions refuse null, too
output "a" { value = "id-${terraform_data.maybe[*].id}" }
#>                         ^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-in-string: Can't insert a list into a string
#> unsafe: Use `terraform_data.maybe[0].id` (fails while off)
#> unsafe: Use `one(terraform_data.maybe[*].id)` (null while off)
#> manual: Use `one(formatlist("id-%s", terraform_data.maybe[*].id))` for the whole string (null while off)
#> manual: Use `join(", ", terraform_data.maybe[*].id)`
#> guess: Use `jsonencode(terraform_data.maybe[*].id)` (as JSON)

output "a" { value = split("-", terraform_data.maybe[*].id) }
#>                              ^^^^^^^^^^^^^^^^^^^^^^^^^^ error type-mismatch: `split` takes a string, not a list
#> unsafe: Use `terraform_data.maybe[0].id` (fails while off)
#> unsafe: Use `one(terraform_data.maybe[*].id)` (null while off)
#> manual: Use `[for o in terraform_data.maybe : split("-", o.id)]` for the whole call

output "a" { value = upper(terraform_data.enabled[0].id) }
#>                         ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.enabled` is a single resource, so it takes no index
#> unsafe: Use `terraform_data.enabled.id` (fails while off)
