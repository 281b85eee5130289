### A literal index keeps waiting for the whole module
module "net" {
  source = "./net"
  count  = 2
}
locals {
  a = module.net.*.id[0]
#>    ^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(module.net[*].id)[0]`
#> manual: Use `module.net[0].id` (only waits for that output)
  b = module.net.*[1].id
#>    ^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(module.net[*])[1].id`
#> manual: Use `module.net[1].id` (only waits for that output)
  c = module.net.*.ips[0]
#>    ^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[0]` applies to the whole list, not to each element
#> manual: Use `(module.net[*].ips)[0]`
#> manual: Use `module.net[*].ips[0]` (for each element)
#> manual: Use `module.net[0].ips` (only waits for that output)
  d = module.net.*[0]["id"]
#>    ^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(module.net[*])[0]["id"]`
  e = module.net[*].id[0]
#>    ^^^^^^^^^^^^^^^^^^^ error splat-index: `[0]` applies to each `id`, not to the list
#> unsafe: Use `(module.net[*].id)[0]`
#> manual: Use `module.net[0].id` (only waits for that output)
}
#- net/main.tf
output "id" { value = "a" }
output "ips" { value = ["a"] }

### A computed index, a resource and an output's own list lose nothing
module "net" {
  source = "./net"
  count  = 2
}
locals {
  a = module.net.*.id[var.size]
#>    ^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `module.net[var.size].id`
  b = terraform_data.three.*.id[0]
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `terraform_data.three[0].id`
  c = module.net[0].subnets.*.id[0]
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `module.net[0].subnets[0].id`
  d = module.net[var.size].subnets.*.id[0]
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `module.net[var.size].subnets[0].id`
}
#- net/main.tf
output "id" { value = "a" }
output "subnets" { value = [{ id = "a" }] }

### A single module
module "net" { source = "./net" }
locals {
  a = module.net[*].id
#>    ^^^^^^^^^^^^^^^^ hint single-value-splat: `module.net` is a single module
#> manual: Use `[module.net.id]` (only waits for that output)
  b = module.net.*.id[0]
#>    ^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(module.net[*].id)[0]`
#> manual: Use `module.net.id` (only waits for that output)
  c = element(module.net[*], 0).id
#>            ^^^^^^^^^^^^^ hint single-value-splat: `module.net` is a single module
#> manual: Use `module.net` for the whole call (only waits for that output)
  d = module.net.id[*]
#>    ^^^^^^^^^^^^^^^^ hint single-value-splat: `module.net.id` is a single value
#> unsafe: Use `[module.net.id]`
}
#- net/main.tf
output "id" { value = "a" }

### A module with for_each
module "net" {
  source   = "./net"
  for_each = toset(["us", "eu"])
}
locals {
  a = module.net[*]["eu"].id
#>    ^^^^^^^^^^^^^^^^^^^^^^ warning map-splat: `module.net` uses `for_each`, so it's a map, not a list
#> manual: Use `[module.net["eu"].id]` (only waits for that output)
  b = module.net[*].id["eu"]
#>    ^^^^^^^^^^^^^^^^^^^^^^ error map-splat: `module.net` uses `for_each`, so it's a map, not a list
#> manual: Use `module.net["eu"].id` (only waits for that output)
}
output "first" { value = module.net.*.id[0] }
#>                       ^^^^^^^^^^^^^^^ error map-splat: `module.net` uses `for_each`, so it's a map, not a list
#> update: Use `[for k in ["us", "eu"] : module.net[k].id][0]` (keeps the order)
#> manual: Use `(values(module.net)[*].id)[0]` (sorted by key)
#> manual: Use `[for o in module.net : o.id][0]` (sorted by key)
#- net/main.tf
output "id" { value = "a" }

### A module that's switched on or off
module "net" {
  source = "./net"
  count  = var.on ? 1 : 0
}
locals {
  a = upper(module.net[*].id)
#>          ^^^^^^^^^^^^^^^^ error type-mismatch: `upper` takes a string, not a list
#> unsafe: Use `one(module.net[*].id)`
#> manual: Use `module.net[0].id` (only waits for that output)
#> manual: Use `[for o in module.net : upper(o.id)]` for the whole call
  b = try(upper(module.net[*].id), "none")
#>              ^^^^^^^^^^^^^^^^ warning type-mismatch: `upper` takes a string, not a list (the fallback always wins)
#> manual: Use `module.net[0].id` (only waits for that output)
#> update: Use `one(module.net[*].id)`
#> manual: Use `[for o in module.net : upper(o.id)]` for the whole call
}
#- net/main.tf
output "id" { value = "a" }
