### Any block that may have no instance
resource "terraform_data" "a" { count = var.size }
locals { a = try(terraform_data.a.id, "") }
#>               ^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.a` uses `count`, so it needs an index
#> manual: Use `terraform_data.a[*].id` (skips the fallback)
#> guess: Use `terraform_data.a[0].id` (only the first)

locals { a = try(terraform_data.site.id, var.names) }
#>               ^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.site` uses `for_each`, so it needs a key
#> manual: Use `{ for k, o in terraform_data.site : k => o.id }` (keeps the keys; skips the fallback)
#> manual: Use `values(terraform_data.site)[*].id` (skips the fallback)

locals { a = [for name in var.names : try(terraform_data.maybe.id, name)] }
#>                                        ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.maybe[0].id`
#> manual: Use `one(terraform_data.maybe[*].id)` (null while off; skips the fallback)
#> manual: Use `terraform_data.maybe[*].id` (a list; skips the fallback)

### A fix that needs a second one
locals { a = upper(try(terraform_data.site[*].id, var.names)) }
#>                     ^^^^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `terraform_data.site` uses `for_each`, so it's a map, not a list
#> guess: Use `values(terraform_data.site)[*].id` (needs a second fix; skips the fallback)

### A block that always has an instance
locals { a = try(terraform_data.one.id, "none") }
#>               ^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.one` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.one[0].id`
#> manual: Use `terraform_data.one[*].id` (a list)

resource "terraform_data" "a" { count = var.on ? 3 : 1 }
locals { a = try(terraform_data.a.id, var.names) }
#>               ^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.a` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.a[*].id`
#> guess: Use `terraform_data.a[0].id` (only the first)

### The code only runs while the block is on
locals { a = var.on ? try(terraform_data.maybe.id, var.any) : null }
#>                        ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.maybe[0].id`
#> manual: Use `terraform_data.maybe[*].id` (a list)

### Only the next argument of `try` counts
locals { a = try(var.host.name, terraform_data.maybe.id, null) }
#>                              ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.maybe[0].id`
#> manual: Use `one(terraform_data.maybe[*].id)` (null while off)
#> manual: Use `terraform_data.maybe[*].id` (a list)

locals { a = try(var.host.name, terraform_data.maybe.id) }
#>                              ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.maybe[0].id` (may fail while off)
#> manual: Use `one(terraform_data.maybe[*].id)` (null while off)
#> manual: Use `terraform_data.maybe[*].id` (a list)

locals { a = var.any ? try(terraform_data.maybe.id, null) : "none" }
#>                         ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.maybe[0].id`
#> manual: Use `one(terraform_data.maybe[*].id)` (null while off)

### An expanded argument is no fallback
locals { a = try(terraform_data.maybe.id, [null]...) }
#>               ^^^^^^^^^^^^^^^^^^^^^^^ error wrong-instance-key: `terraform_data.maybe` uses `count`, so it needs an index
#> unsafe: Use `terraform_data.maybe[0].id` (may fail while off)
#> manual: Use `one(terraform_data.maybe[*].id)` (null while off)
#> unsafe: Use `terraform_data.maybe[*].id` (empty while off)
