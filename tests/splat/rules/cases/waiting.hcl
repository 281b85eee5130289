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
#>    ^^^^^^^^^^^^^^^^^^^ warning legacy-splat-index: `[0]` applies to the whole list, not to each element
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

### A computed index and an output's own list lose nothing
module "net" {
  source = "./net"
  count  = 2
}
locals {
  a = module.net.*.id[var.size]
#>    ^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `module.net[var.size].id`
  b = terraform_data.three.*.id[var.size]
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `terraform_data.three[var.size].id`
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
#> unsafe: Use `one(module.net[*].id)` (null while off)
#> manual: Use `module.net[0].id` (fails while off; only waits for that output)
#> manual: Use `[for o in module.net : upper(o.id)]` for the whole call
  b = try(upper(module.net[*].id), "none")
#>              ^^^^^^^^^^^^^^^^ warning type-mismatch: `upper` takes a string, not a list (the fallback always wins)
#> manual: Use `module.net[0].id` (only waits for that output)
#> update: Use `one(module.net[*].id)` (null while off)
#> manual: Use `[for o in module.net : upper(o.id)]` for the whole call (skips the fallback)
}
#- net/main.tf
output "id" { value = "a" }

### A literal index keeps waiting for every instance
data "aws_subnet" "two" { count = 2 }
locals {
  a = terraform_data.three.*.id[0]
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(terraform_data.three[*].id)[0]`
#> manual: Use `terraform_data.three[0].id` (only waits for that instance)
  b = resource.terraform_data.three.*[1].id
#>    ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(resource.terraform_data.three[*])[1].id`
#> manual: Use `resource.terraform_data.three[1].id` (only waits for that instance)
  c = data.aws_subnet.two.*.id[0]
#>    ^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(data.aws_subnet.two[*].id)[0]`
#> manual: Use `data.aws_subnet.two[0].id` (only waits for that instance)
}

### A local, one instance and failing code have no order to lose
locals {
  all = terraform_data.three
  a   = local.all.*.id[0]
#>      ^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `local.all[0].id`
  b   = terraform_data.one.*.id[0]
#>      ^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `terraform_data.one[0].id`
  c   = terraform_data.three[*].id[0]
#>      ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ error splat-index: `[0]` applies to each `id`, not to the list
#> unsafe: Use `terraform_data.three[0].id`
#> unsafe: Use `(terraform_data.three[*].id)[0]`
}

### A longer reference needs an attribute that surely exists
resource "aws_instance" "maybe" { count = var.on ? 1 : 0 }
resource "other_thing" "maybe" { count = var.on ? 1 : 0 }
locals {
  a = var.on ? aws_instance.maybe.*.tags.Name[0] : ""
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `aws_instance.maybe[0].tags.Name`
  b = var.on ? aws_instance.maybe.*.gone[0] : ""
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(aws_instance.maybe[*].gone)[0]`
#> manual: Use `aws_instance.maybe[0].gone`
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint unknown-attribute: `gone` isn't among the known attributes
  c = var.on ? aws_instance.maybe.*[0].gone : ""
#>             ^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(aws_instance.maybe[*])[0].gone`
#> manual: Use `aws_instance.maybe[0].gone`
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint unknown-attribute: `gone` isn't among the known attributes
  d = var.on ? other_thing.maybe.*.name[0] : ""
#>             ^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(other_thing.maybe[*].name)[0]`
#> manual: Use `other_thing.maybe[0].name`
  e = var.on ? aws_instance.web[0].root_block_device.*.volume_id[0] : ""
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `aws_instance.web[0].root_block_device[0].volume_id`
  f = var.on ? aws_instance.web[0].root_block_device.*.gone[0] : ""
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(aws_instance.web[0].root_block_device[*].gone)[0]`
#> manual: Use `aws_instance.web[0].root_block_device[0].gone`
#>             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ hint unknown-attribute: `gone` isn't among the known attributes
}

### No safe fix writes a reference that the engines refuse
locals {
  a = terraform_data.one.*[0]["id"]
#>    ^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(terraform_data.one[*])[0]["id"]`
  b = false ? terraform_data.maybe.*.gone[0] : ""
#>            ^^^^^^^^^^^^^^^^^^^^^^^^^^^ information legacy-splat-index: Legacy splat syntax
#> safe: Use `(terraform_data.maybe[*].gone)[0]`
#> manual: Use `terraform_data.maybe[0].gone`
}
